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
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB knows its files by their paths: what it writes while another disk is at its disk's path lands on that one. On real files. */
class IndexOfAnotherDiskTest {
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
        ShardId shard = Shards.id(number);
        ShardWrite write = ((WriteOpening.Opened) store.openShardWrite(this, Shards.head(shard, bytes.remaining()))).write();
        assertThat(write.append(Shards.crcs(shard, 0, bytes), Shards.payload(bytes)).join()).isInstanceOf(WriteResult.Taken.class);
        assertThat(write.finish(Crc.of(bytes), Bytes.empty()).join()).isInstanceOf(WriteResult.Stored.class);
        return store;
    }

    private void assertHasOnly(Path root, int number) throws DiskRefused {
        try (DiskStore store = open(root)) {
            assertThat(store.list(Optional.empty(), 10).join()).extracting(ShardEntry::shard).containsExactly(Shards.id(number));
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
