package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.index.MemoryIndexes;
import io.objectio.osd.segment.LogConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A formatted faulty disk, a clock that the test moves, and stores that are opened on them. */
abstract class FaultyStoreFixture {
    static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final LogConfig LOG = new LogConfig(128 << 10, 512 << 10, 256 << 10, 64, 200, 8 << 20, Duration.ofMillis(1), 3);
    static final DiskStoreConfig CONFIG = new DiskStoreConfig(LOG, 2, 64, 2, 64, 16, 5, 8L << 30, FailureLimits.DEFAULT, 1000,
            64 << 20,
            Duration.ofMinutes(5), 10, 1L << 40, 4);
    /** For the longest records, and many open writes. */
    static final DiskStoreConfig ROOMY = DiskStoreConfig.DEFAULT
            .withLog(new LogConfig(2 << 20, 2 << 20, 1 << 20, 64, 200, 64 << 20, Duration.ofMillis(1), 3));
    static final int LARGE = 1_200_000;
    static final int CELL = 256 << 10;
    private static final AtomicLong DISKS = new AtomicLong();

    /** The threads of a disk are named after its folder, and other tests run in this process at the same time. */
    final Path root = Path.of("/disk" + DISKS.incrementAndGet());
    final FaultyDisk disk = new FaultyDisk();
    final MemoryIndexes indexes = new MemoryIndexes();
    final ReadMemory memory = new ReadMemory(12L << 20);
    final SpaceLedger ledger = new SpaceLedger();
    final AtomicLong nanos = new AtomicLong();
    private final AtomicLong mounts = new AtomicLong();

    @BeforeEach
    void format() throws DiskRefused {
        new DiskFormatter(disk, Clock.system(), RandomSource.seeded(1)).format(root, CLUSTER, new OsdId("osd1"), Incarnation.of(1, 1));
    }

    DiskStore open() throws DiskRefused { return open(disk, indexes); }

    DiskStore open(DiskIo on, MemoryIndexes with) throws DiskRefused {
        return new DiskStoreOpener(on, with, Clock.system(), nanos::get, RandomSource.seeded(mounts.incrementAndGet()), memory, ledger)
                .open(root, CLUSTER, config(), (_, _, _) -> {});
    }

    DiskStoreConfig config() { return CONFIG; }

    static <T> T get(CompletableFuture<T> future) throws Exception { return future.get(20, TimeUnit.SECONDS); }

    static CompletableFuture<WriteResult> put(DiskStore store, long number) {
        return store.put(Shards.put(Shards.id(number), Shards.bytes(number, 3000)));
    }

    static CompletableFuture<WriteResult> putLarge(DiskStore store, long number) {
        return putLarge(store.openShardWrite("connection", Shards.head(Shards.id(number), LARGE)), number);
    }

    static CompletableFuture<WriteResult> putLarge(WriteOpening opening, long number) { return putLarge(opening, number, LARGE); }

    static CompletableFuture<WriteResult> putLarge(WriteOpening opening, long number, int length) {
        ShardId shard = Shards.id(number);
        ByteBuffer bytes = Shards.bytes(number, length);
        ShardWrite write = ((WriteOpening.Opened) opening).write();
        for (int at = 0; at < length; at += CELL) {
            ByteBuffer part = bytes.slice(at, Math.min(CELL, length - at));
            CompletableFuture<WriteResult> taken = write.append(Shards.crcs(shard, at, part), Shards.payload(part));
            assertThat(taken).isNotNull();
        }
        return write.finish(Crc.of(bytes), Shards.head(shard, length).manifest());
    }

    static ShardVerification verify(DiskStore store, long number) throws Exception { return get(store.verify(Shards.id(number))); }

    static void release(CompletableFuture<ShardRead> read) throws Exception {
        assertThat(get(read)).isInstanceOfSatisfying(ShardRead.Found.class, found -> found.bytes().release());
    }

    static long waitingForRoom(Path folder) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().contains("-" + folder.getFileName() + "-"))
                .filter(thread -> Stream.of(thread.getValue()).anyMatch(frame -> frame.getClassName().equals(RepairRoom.class.getName())))
                .count();
    }
}
