package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {
    private final StartRefused refused = new StartRefused(ExitCode.FAILED, "no state");

    @TempDir
    Path folder;

    @Test
    void namesWhatAnotherUserLeftAndTheWayOut() throws IOException {
        Path table = Files.createFile(Files.createDirectory(folder.resolve("state")).resolve("000081.sst"));

        StartRefused explained = ForeignFiles.explained(refused, folder, "daemon", file -> !file.equals(table));

        assertThat(explained).hasMessageContainingAll("no state", table + " belongs to", "chown -R daemon: " + folder);
        assertThat(explained.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aReadOnlyFileSystemIsNotBlamedOnTheOwner() throws IOException {
        assertThat(ForeignFiles.explained(refused, folder, Files.getOwner(folder).getName(), _ -> false)).isSameAs(refused);
    }

    @Test
    void lostAndFoundMayBeRoots() throws IOException {
        Files.createDirectory(folder.resolve("lost+found"));

        assertThat(ForeignFiles.explained(refused, folder, "daemon", folder::equals)).isSameAs(refused);
    }

    @Test
    void aFolderThatIsGoneChangesNothing() {
        assertThat(ForeignFiles.explained(refused, folder.resolve("gone"), "daemon", _ -> false)).isSameAs(refused);
    }
}
