package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {
    private final StartRefused refused = new StartRefused(ExitCode.FAILED, "no state");

    @TempDir
    Path folder;

    @BeforeEach
    void belongToADaemon() throws IOException { Files.createFile(folder.resolve("lock")); }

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

        assertThat(ForeignFiles.explained(refused, folder, "daemon", file -> !file.endsWith("lost+found"))).isSameAs(refused);
    }

    @Test
    void aFolderOfNoDaemonIsNotToBeTakenOver() throws IOException {
        assertThat(ForeignFiles.explained(refused, Files.createDirectory(folder.resolve("lib")), "daemon", _ -> false)).isSameAs(refused);
    }
}
