package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Rot;
import io.objectio.common.files.Trees;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.SessionId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.net.FreePorts;
import io.objectio.meta.store.Compaction;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bit flips in the table of RocksDB that has an object's name. Checkpoints link that very file, so they rot with it. */
class RottenStateTest {
    private static final String KEY = "Zq7Xw";

    @TempDir
    Path directory;

    @AutoClose
    private final NodeFixture fixture = new NodeFixture();
    private BucketId bucket;

    private NodeFixture.Node start(Path... copies) throws Exception {
        NodeFixture.Node node = fixture
                .start(MetaConfig.alone(new NodeId("meta1"), directory.resolve("meta"), FreePorts.one()).withCopies(List.of(copies)));
        node.node().whenReady().get(20, TimeUnit.SECONDS);
        return node;
    }

    @BeforeEach
    void writeBehindACheckpoint() throws Exception {
        try (NodeFixture.Node node = start()) {
            SessionId session = fixture.openSession(node.address());
            bucket = fixture.createBucket(node.address(), session, 1, "photos");
            node.node().checkpoint().get(20, TimeUnit.SECONDS);
            fixture.submit(node.address(), session, 2, NodeFixture.emptyObject(bucket, KEY, session, 1));
        }
    }

    private List<Path> tables() throws IOException {
        List<Path> tables = new ArrayList<>();
        for (Path file : Trees.files(directory.resolve("meta/state"))) {
            if (file.toString().endsWith(".sst") && Files.readString(file, StandardCharsets.ISO_8859_1).contains(KEY)) {
                tables.add(file);
            }
        }
        assertThat(tables).isNotEmpty();
        return tables;
    }

    private void rot() throws IOException {
        for (Path table : tables()) {
            Rot.early(table);
        }
    }

    private void shareTablesWithBothCheckpoints() throws Exception {
        Compaction.finish(directory.resolve("meta/state"));
        start().close();
        start().close();
        for (Path table : tables()) {
            assertThat(Files.getAttribute(table, "unix:nlink")).isEqualTo(3);
        }
    }

    private Message list(NodeFixture.Node node) throws Exception {
        return fixture.ask(node.address(), new MetaRequest.ListObjects(bucket, "", "", "", 10));
    }

    private void assertStartsWithTheObject(Path... copies) throws Exception {
        try (NodeFixture.Node node = start(copies)) {
            assertThat(list(node)).isInstanceOfSatisfying(MetaResponse.ObjectPage.class,
                    page -> assertThat(page.objects()).extracting(MetaResponse.ListedObject::key).containsExactly(KEY));
        }
        assertThat(fixture.faults).isEmpty();
    }

    @Test
    @DisplayName("R6: a table that rots before its first checkpoint is made anew from the log")
    void noCheckpointVouchesForRot() throws Exception {
        rot();

        assertStartsWithTheObject();
    }

    @Test
    @DisplayName("R6: a table that all checkpoints share comes back from a copy")
    void rotThatAReadFindsIsMendedAtTheNextStart() throws Exception {
        shareTablesWithBothCheckpoints();
        Path copy = directory.resolve("copy");
        try (NodeFixture.Node node = start()) {
            node.node().folderCopy().refresh(copy);
        }
        rot();
        try (NodeFixture.Node node = start()) {
            assertThatThrownBy(() -> list(node)).hasMessageContaining("ListObjects failed");
            assertThat(fixture.firstFault.get(20, TimeUnit.SECONDS)).contains("failed under a read");
        }
        fixture.faults.clear();

        assertThatThrownBy(this::start).isInstanceOf(StartRefused.class).hasMessageContaining("no whole checkpoint");
        assertStartsWithTheObject(directory.resolve("gone"), copy);
    }

    @Test
    void aMemberThatFindsRotAtACheckpointTakesNoneAndEnds() throws Exception {
        shareTablesWithBothCheckpoints();
        try (NodeFixture.Node node = start()) {
            // So no table is in a checkpoint yet.
            Trees.remove(directory.resolve("meta/snapshots"));
            rot();

            // Ratis leaves the order unanswered.
            var _ = node.node().checkpoint();
            assertThat(fixture.firstFault.get(20, TimeUnit.SECONDS)).contains("the metadata state is damaged");
        }
        assertThat(directory.resolve("meta/snapshots")).isEmptyDirectory();
    }

    @Test
    void afterAnErrorOfTheDiskAllIsReadOnce() throws Exception {
        shareTablesWithBothCheckpoints();
        Path doubt = Files.createFile(directory.resolve("meta/state/doubted"));
        assertStartsWithTheObject();
        assertThat(doubt).doesNotExist();
        assertThat(directory.resolve("meta/state.damaged")).doesNotExist();

        rot();
        Files.createFile(doubt);
        assertThatThrownBy(this::start).isInstanceOf(StartRefused.class).hasMessageContaining("checksum");
    }
}
