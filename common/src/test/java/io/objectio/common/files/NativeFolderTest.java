package io.objectio.common.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeFolderTest {
    /** Any resource on the class path does. */
    private static final String LIBRARY = "META-INF/MANIFEST.MF";

    @TempDir
    Path temporary;

    @Test
    void unpacksOnceAndAgainWhenWhatIsThereIsNotWhole() throws Exception {
        Path folder = temporary.resolve("native");
        Path file = folder.resolve("library.so");

        assertThat(NativeFolder.with(LIBRARY, "library.so", folder)).contains(folder);
        byte[] whole = Files.readAllBytes(file);
        assertThat(whole).isNotEmpty();

        FileTime longAgo = FileTime.fromMillis(0);
        Files.setLastModifiedTime(file, longAgo);
        assertThat(NativeFolder.with(LIBRARY, "library.so", folder)).contains(folder);
        assertThat(Files.getLastModifiedTime(file)).as("not unpacked again").isEqualTo(longAgo);

        Files.write(file, new byte[whole.length]);
        assertThat(NativeFolder.with(LIBRARY, "library.so", folder)).contains(folder);
        assertThat(file).as("a hole that a power cut left").hasBinaryContent(whole);

        Files.write(file, new byte[]{1});
        assertThat(NativeFolder.with(LIBRARY, "library.so", folder)).contains(folder);
        assertThat(file).hasBinaryContent(whole);
        assertThat(folder).isDirectoryNotContaining(path -> path.toString().endsWith(".tmp"));
    }

    @Test
    void leavesTheLibraryToItselfWhereNothingCanBeKept() throws Exception {
        Path file = Files.createFile(temporary.resolve("file"));

        assertThat(NativeFolder.with(LIBRARY, "library.so", file)).as("a file where the folder should be").isEmpty();
        assertThat(NativeFolder.with("no-such-library.so", "library.so", temporary)).isEmpty();
        assertThat(NativeFolder.with(LIBRARY, "library.so")).as("no folder is named").isEmpty();
    }
}
