package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files are known by their paths: what a disk's store does while another disk is at its path would be done to that one. On real files. */
class DisksChangePlacesTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final ByteBuffer LARGE = Shards.bytes(1, 1 << 20);
    private static final ByteBuffer SMALL = Shards.bytes(2, 5000);

    private final IndexMemory indexMemory = new IndexMemory(8 << 20);

    @TempDir
    private Path folder;

    @AfterEach
    void freeMemory() { indexMemory.close(); }

    private DiskStore open(Path root) throws DiskRefused {
        return new DiskStoreOpener(new FileDiskIo(), path -> new RocksShardIndex(path, indexMemory), Clock.system(), Ticker.system(),
                RandomSource.seeded(2), new ReadMemory(12L << 20), new SpaceLedger())
                .open(root, CLUSTER, DiskStoreConfig.DEFAULT, (_, _, _) -> {});
    }

    /** A new disk with the one shard of that number. */
    private DiskStore diskWith(Path root, int number, ByteBuffer bytes) throws DiskRefused {
        new DiskFormatter(new FileDiskIo(), Clock.system(), RandomSource.seeded(number)).format(root, CLUSTER, new OsdId("osd1"),
                Incarnation.of(1, 1));
        DiskStore store = open(root);
        assertThat(write(store, number, bytes)).isInstanceOf(WriteResult.Stored.class);
        return store;
    }

    private WriteResult write(DiskStore store, int number, ByteBuffer bytes) {
        ShardId shard = Shards.id(number);
        ShardWrite write = ((WriteOpening.Opened) store.openShardWrite(this, Shards.head(shard, bytes.remaining()))).write();
        WriteResult appended = write.append(Shards.crcs(shard, 0, bytes), Shards.payload(bytes)).join();
        WriteResult finished = write.finish(Crc.of(bytes), Bytes.empty()).join();
        return appended instanceof WriteResult.Taken ? finished : appended;
    }

    private void assertHasOnly(Path root, int number) throws DiskRefused {
        try (DiskStore store = open(root)) {
            assertThat(store.list(Optional.empty(), 10, true).join()).extracting(ShardEntry::shard).containsExactly(Shards.id(number));
            assertThat(store.verify(Shards.id(number)).join()).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @Test
    @DisplayName("S14: a disk that is closed while another one is at its path costs neither of them a shard")
    void survivesDisksThatChangePlaces() throws Exception {
        Path root = folder.resolve("disk1");
        diskWith(folder.resolve("other"), 1, LARGE).close();
        // After a second opening the files of its index have other names than those of a new one.
        assertHasOnly(folder.resolve("other"), 1);
        try (DiskStore _ = diskWith(root, 2, SMALL)) {
            Files.move(root, folder.resolve("pulled"));
            Files.move(folder.resolve("other"), root);
        }

        assertHasOnly(root, 1);
        assertHasOnly(folder.resolve("pulled"), 2);
    }

    @Test
    @DisplayName("S14: a compaction that ends when another disk is at the path does not remove that one's segment of the same number")
    void removesNoSegmentOfTheOtherDisk() throws Exception {
        Path root = folder.resolve("disk1");
        diskWith(folder.resolve("other"), 1, SMALL).close();
        diskWith(root, 2, SMALL).close();
        try (DiskStore store = open(root)) {
            // Both segments are open from here on.
            assertThat(store.verify(Shards.id(2)).join()).isInstanceOf(ShardVerification.Intact.class);
            assertThat(write(store, 3, SMALL)).isInstanceOf(WriteResult.Stored.class);
            store.delete(List.of(Shards.id(3))).join();
            Files.move(root, folder.resolve("pulled"));
            Files.move(folder.resolve("other"), root);

            store.compact(1).join();
        }

        assertHasOnly(root, 1);
        assertHasOnly(folder.resolve("pulled"), 2);
    }

    @Test
    @DisplayName("S14: a large shard whose file went to the other disk is not acknowledged")
    void storesNothingOnTheOtherDisk() throws Exception {
        Path root = folder.resolve("disk1");
        diskWith(folder.resolve("other"), 1, SMALL).close();
        try (DiskStore store = diskWith(root, 2, SMALL)) {
            Files.move(root, folder.resolve("pulled"));
            Files.move(folder.resolve("other"), root);

            assertThat(write(store, 3, LARGE)).isInstanceOf(WriteResult.Unavailable.class);
            assertThat(store.stats().state()).isEqualTo(DiskState.AWAY);
        }
    }

    @Test
    @DisplayName("S14: the whole index of another disk is not believed, and no file is removed because that does not name it")
    void makesItsOwnIndexAnew() throws Exception {
        Path one = folder.resolve("disk1");
        Path other = folder.resolve("disk2");
        diskWith(one, 1, LARGE).close();
        diskWith(other, 2, SMALL).close();
        Files.move(one.resolve("index"), folder.resolve("unused"));
        Files.move(other.resolve("index"), one.resolve("index"));

        assertHasOnly(one, 1);
    }
}
