package io.objectio.osd.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.common.id.CodingScheme;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.segment.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scrub and verify judge what the disk has. */
class WholeShardCheckTest extends FaultyStoreFixture {
    private final DiskLayout layout = new DiskLayout(root);

    @ParameterizedTest(name = "a shard of {0} bytes, {1} bytes behind the start of its manifest")
    @CsvSource({"3000, 0", "3000, 2000", "600000, 599000", "1200000, 0"})
    @DisplayName("S7: rot in a log is found while the page cache still has the good bytes, and the shard can be replaced")
    void findsRotInALogBeneathTheCache(int length, int behind) throws Exception {
        try (DiskStore store = open()) {
            write(store, length);
            Path segment = segment();

            disk.rotBeneathTheCache(segment, manifestAt(segment) + behind);

            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Corrupt.class);
            write(store, length);
            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @Test
    @DisplayName("R9: a client's read calls a bad sector damage too, so that it is reported, and the other granules are given")
    void aBadSectorIsDamageToAClient() throws Exception {
        try (DiskStore store = open()) {
            write(store, LARGE);
            Path directory = layout.largeDirectory(Shards.id(1));

            disk.spoil(directory.resolve(disk.names(directory).getFirst()), 5);

            assertThat(get(store.read(Shards.id(1), 0, CELL))).isInstanceOf(ShardRead.Corrupt.class);
            release(store.read(Shards.id(1), CELL, CELL));
        }
    }

    @Test
    void findsRotInALargeFileBeneathTheCache() throws Exception {
        try (DiskStore store = open()) {
            write(store, LARGE);
            Path directory = layout.largeDirectory(Shards.id(1));

            disk.rotBeneathTheCache(directory.resolve(disk.names(directory).getFirst()), LARGE - 1);

            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Corrupt.class);
        }
    }

    @Test
    void hasRoomForTheLongestRecord() throws Exception {
        ByteBuffer bytes = Shards.bytes(1, DiskStore.LARGE_SHARD_BYTES - 1);
        Bytes manifest = Bytes.of(new byte[RecordHeader.MAX_MANIFEST_BYTES]);
        ShardHead head = new ShardHead(Shards.id(1), CodingScheme.RS_4_2, bytes.remaining(), manifest);
        try (DiskStore store = open()) {
            get(store.put(new ShardPut(head, Shards.crcs(head.shard(), 0, bytes), Crc.of(bytes), Shards.payload(bytes))));

            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    /** As when compaction has just removed it, or two disks were swapped. */
    @Test
    void takesNeitherNoFileNorAnotherAtTheSegmentsNameForDamage() throws Exception {
        try (DiskStore store = open()) {
            write(store, 3000);
            Path segment = segment();

            disk.rename(segment, root.resolve("aside"));
            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);

            disk.open(segment, DiskIo.Mode.CREATE_NEW).close();
            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);
        }
        disk.assertNothingOpen();
    }

    private static void write(DiskStore store, int length) throws Exception {
        WriteOpening opening = store.openShardWrite("connection", Shards.head(Shards.id(1), length));
        assertThat(get(putLarge(opening, 1, length))).isInstanceOf(WriteResult.Stored.class);
    }

    /** The one that has the shard's record. */
    private Path segment() throws Exception {
        for (String name : disk.names(layout.log())) {
            if (name.endsWith(".seg") && manifestAt(layout.log().resolve(name)) >= 0) {
                return layout.log().resolve(name);
            }
        }
        throw new AssertionError("no segment has the record");
    }

    private int manifestAt(Path segment) throws Exception {
        return new String(disk.content(segment), ISO_8859_1).indexOf(new String(Shards.manifest(Shards.id(1)).toArray(), ISO_8859_1));
    }
}
