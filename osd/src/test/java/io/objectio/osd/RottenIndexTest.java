package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.Trees;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.osd.OsdResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A bit rots among the rows of an index, which opens all the same. The log has everything. */
class RottenIndexTest extends OsdNodeFixture {
    private static final int SHARDS = 40;

    @BeforeEach
    void writeAndRot() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            for (int i = 0; i < SHARDS; i++) {
                write(node, first, Shards.id(i));
            }
        }
        Path rows = Trees.files(disk("a/index")).stream().filter(file -> file.toString().endsWith(".sst"))
                .max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
        byte[] bytes = Files.readAllBytes(rows);
        bytes[100] ^= 1;
        Files.write(rows, bytes);
    }

    @Test
    @DisplayName("D20, R43: rot in the index that a read meets fails the disk, and it returns by itself with all of its shards")
    void metByARead() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(read(node, first, Shards.id(0))).isInstanceOf(OsdResponse.Refused.class);
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);

            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertReadsAll(node);
        }
    }

    @Test
    @DisplayName("D20: rot in the index that the opening meets does not keep the disk closed")
    void metByTheOpening() throws Exception {
        // An opening that finds its log damaged looks up each file of a large shard.
        Files.write(new DiskLayout(disk("a")).segment(99), new byte[16 << 10]);
        Path unfinished = new DiskLayout(disk("a")).largeFile(Shards.id(0), 1);
        Files.createDirectories(unfinished.getParent());
        Files.createFile(unfinished);
        Files.createFile(Files.createDirectory(disk("a/quarantine/index-1")).resolve("CURRENT"));

        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertReadsAll(node);
        }
        assertThat(files.list(disk("a/quarantine"))).as("only the last index is kept").filteredOn(name -> name.startsWith("index-"))
                .singleElement().isNotEqualTo("index-1");
    }

    private void assertReadsAll(OsdNode node) {
        for (int i = 0; i < SHARDS; i++) {
            assertThat(read(node, first, Shards.id(i))).isInstanceOf(OsdResponse.CellData.class);
        }
    }
}
