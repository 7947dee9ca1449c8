package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.lifecycle.StartRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {
    @TempDir
    Path folder;

    @Test
    void namesWhatAnotherUserLeftAndTheWayOut() throws IOException {
        Path table = Files.createFile(Files.createDirectory(folder.resolve("state")).resolve("000081.sst"));

        assertThatThrownBy(() -> ForeignFiles.refuse(folder, "daemon", file -> !file.equals(table))).isInstanceOf(StartRefused.class)
                .hasMessageContainingAll(table + " belongs to", "chown -R daemon: " + folder);
    }

    @Test
    void aReadOnlyFileSystemIsNotBlamedOnTheOwner() throws IOException {
        String owner = Files.getOwner(Files.createFile(folder.resolve("lock"))).getName();

        assertThatCode(() -> ForeignFiles.refuse(folder, owner, _ -> false)).doesNotThrowAnyException();
    }

    @Test
    void lostAndFoundMayBeRoots() throws IOException {
        Files.createDirectory(folder.resolve("lost+found"));

        assertThatCode(() -> ForeignFiles.refuse(folder, "daemon", _ -> false)).doesNotThrowAnyException();
    }
}
