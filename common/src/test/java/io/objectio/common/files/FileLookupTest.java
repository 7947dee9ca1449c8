package io.objectio.common.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLookupTest {
    @TempDir
    Path directory;

    @Test
    void tellsFilesFromDirectoriesAndFromNothing() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(FileLookup.exists(file)).isTrue();
        assertThat(FileLookup.exists(directory.resolve("no/file"))).isFalse();
        assertThat(FileLookup.isDirectory(file)).isFalse();
        assertThat(FileLookup.isDirectory(directory)).isTrue();
        assertThat(FileLookup.list(directory)).containsExactly(file);
    }

    @Test
    void aLookThatFailsIsNotTakenForAbsence() throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

        assertThatIOException().isThrownBy(() -> FileLookup.exists(loop));
        assertThatIOException().isThrownBy(() -> FileLookup.isDirectory(loop));
    }
}
