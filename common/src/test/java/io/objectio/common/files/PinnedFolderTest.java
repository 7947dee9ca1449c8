package io.objectio.common.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinnedFolderTest {
    @TempDir
    Path root;

    @Test
    void followsItsFolderAndSaysThatItHasLeft() throws IOException {
        Path folder = root.resolve("folder");
        try (PinnedFolder pinned = PinnedFolder.of(folder)) {
            pinned.checkInPlace();
            Trees.exchange(folder, Files.createDirectory(root.resolve("other")));

            Path file = Files.createFile(pinned.path().resolve("file"));

            assertThat(folder).isEmptyDirectory();
            assertThat(root.resolve("other/file")).exists();
            assertThat(pinned.forPeople("no " + file)).isEqualTo("no " + folder.resolve("file"));
            assertThatThrownBy(pinned::checkInPlace).hasMessage(folder + " is gone or is another one");
        }
    }

    @Test
    void hasOneUserAtATimeByWhateverName() throws IOException {
        Path folder = root.resolve("folder");
        Path link = Files.createSymbolicLink(root.resolve("link"), folder);
        try (PinnedFolder _ = PinnedFolder.of(folder)) {
            assertThatThrownBy(() -> PinnedFolder.of(link)).hasMessage(link + " is in use in this process");
        }
        PinnedFolder.of(link).close();
    }

    /** That would be the file system below a disk that is not mounted. */
    @Test
    void makesNoFolderAboveItsOwn() {
        assertThatThrownBy(() -> PinnedFolder.of(root.resolve("disk/index"))).isInstanceOf(IOException.class);
        assertThat(root).isEmptyDirectory();
    }
}
