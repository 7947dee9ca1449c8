package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.Trees;
import io.objectio.common.id.Incarnation;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.Mutation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** At a start a disk has less than it acknowledged, and all that it has is in good order. */
class DisksThatLostShardsTest extends OsdNodeFixture {
    /** A disk without one is compared in any case, as its index is made anew. */
    @BeforeEach
    void leaveACheckpoint() throws Exception { writeAndStop(1); }

    @Test
    @DisplayName("S30: a disk restored from a snapshot of its last run is compared, and meta hears what it lacks")
    void snapshotOfTheLastRun() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            Trees.copy(disk("a"), disk("snapshot"));
            write(node, first, Shards.id(2));
        }
        replace(disk("a"), disk("snapshot"));

        assertStartReportsLost(2);
    }

    @Test
    @DisplayName("S30: so is one with an older log and index under its newest superblock")
    void olderLogAndIndex() throws Exception {
        Trees.copy(disk("a"), disk("backup"));
        writeAndStop(2);
        replace(disk("a/log"), disk("backup/log"));
        replace(disk("a/index"), disk("backup/index"));

        assertStartReportsLost(2);
    }

    @Test
    @DisplayName("S30: so is one that lacks a segment from before its checkpoint")
    void removedSegment() throws Exception {
        writeAndStop(2);
        Files.delete(new DiskLayout(disk("a")).segment(1));

        assertStartReportsLost(1);
    }

    private void writeAndStop(int shard) throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(shard));
            write(node, second, Shards.id(100 + shard));
        }
    }

    private static void replace(Path folder, Path by) throws Exception {
        Trees.remove(folder);
        Files.move(by, folder);
    }

    private void assertStartReportsLost(int shard) throws Exception {
        meta.lacking = List.of(Shards.id(shard));
        meta.compares = false;
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(state(node, 0)).isEqualTo(DiskState.SUSPECT);
            assertThat(state(node, 1)).as("the one that nobody touched").isEqualTo(DiskState.HEALTHY);

            meta.compares = true;
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.ShardsLost.class))
                    .containsOnly(new Mutation.ShardsLost(first, Incarnation.of(1, 1), meta.lacking));
        }
    }
}
