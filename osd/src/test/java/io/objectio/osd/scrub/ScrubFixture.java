package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Schedule;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.index.MemoryIndexes;
import io.objectio.osd.segment.LogConfig;
import io.objectio.osd.service.Disks;
import io.objectio.osd.service.MemoryStore;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.DiskStoreConfig;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.osd.store.ReadMemory;
import io.objectio.osd.store.ShardWrite;
import io.objectio.osd.store.Shards;
import io.objectio.osd.store.SpaceLedger;
import io.objectio.osd.store.WriteOpening;
import io.objectio.osd.store.WriteResult;
import io.objectio.protocol.meta.MetaRequest.CompareInventory;
import io.objectio.protocol.meta.MetaResponse.InventoryCompared;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Timeout;

/** Scrubs of one disk, in memory or a real store on a faulty disk, in time that leaps. */
@Timeout(60)
abstract class ScrubFixture {
    static final Path ROOT = Path.of("/disk");
    static final ClusterId CLUSTER = new ClusterId(1, 2);
    static final DiskStoreConfig CONFIG = new DiskStoreConfig(
            new LogConfig(256 << 10, 1 << 20, 1 << 20, 256, 1024, 8 << 20, LogConfig.DEFAULT.idleMark(), 16), 4, 256, 2, 256, 1024, 5,
            8L << 30, FailureLimits.DEFAULT, 100_000, 256L << 20, Duration.ofMinutes(5), 65_536, 48L << 20, 256);

    final LeapingTime time = new LeapingTime();
    final List<BlobId> blobs = new CopyOnWriteArrayList<>();
    final BlobId wrong = Shards.id(6).blob();
    int wholeBlobs;
    final AtomicInteger failures = new AtomicInteger();
    final List<ShardId> found = new CopyOnWriteArrayList<>();
    volatile CompletableFuture<Void> taken = CompletableFuture.completedFuture(null);
    /** What the metadata has on the disk, as far as a test cares. */
    volatile List<ShardId> expected = List.of();
    volatile boolean metaIsAway;
    volatile Runnable beforeComparing = () -> {};
    final FaultyDisk disk = new FaultyDisk();
    final MemoryIndexes indexes = new MemoryIndexes();
    final ReadMemory memory = new ReadMemory(8L << 20);

    /** Whether the OSD has the disk open. */
    final AtomicBoolean served = new AtomicBoolean(true);

    /** What it has open in place of the first store. */
    final AtomicReference<Optional<DiskStore>> reopened = new AtomicReference<>(Optional.empty());

    private record Only(DiskStore store, AtomicBoolean served, AtomicReference<Optional<DiskStore>> reopened) implements Disks {
        @Override
        public Optional<DiskStore> find(DiskId disk) { return Optional.of(store); }

        @Override
        public List<DiskStore> open() { return served.get() ? List.of(reopened.get().orElse(store)) : List.of(); }

        @Override
        public boolean isAway(DiskId disk) { return false; }
    }

    /** Names two missing shards in an answer at most. */
    private final class Meta implements Findings {
        @Override
        public CompletableFuture<InventoryCompared> compare(CompareInventory page) {
            beforeComparing.run();
            if (metaIsAway) {
                return CompletableFuture.failedFuture(new IllegalStateException("no leader"));
            }
            List<ShardId> missing = expected.stream().sorted().filter(shard -> !page.present().contains(shard) && !found.contains(shard)
                    && page.after().filter(after -> shard.compareTo(after) <= 0).isEmpty()
                    && page.upTo().filter(upTo -> shard.compareTo(upTo) > 0).isEmpty()).limit(2).toList();
            return CompletableFuture.completedFuture(new InventoryCompared(missing, missing.stream().skip(1).findFirst()));
        }

        @Override
        public CompletableFuture<Void> damaged(DiskStore store, List<ShardId> shards) {
            found.addAll(shards);
            return taken;
        }

        @Override
        public CompletableFuture<?> doubted(DiskStore store, List<ShardId> shards) {
            throw new AssertionError("nothing is named that the disk has listed");
        }
    }

    Scrubs scrubs(DiskStore store, long bytesPerSecond, Schedule... schedules) {
        return new Scrubs(new Only(store, served, reopened), new ScrubSettings(bytesPerSecond, wholeBlobs, List.of(schedules)),
                new Meta(), (_, blob) -> {
                    if (failures.getAndDecrement() > 0) {
                        throw new IllegalStateException("a fault of the program");
                    }
                    blobs.add(blob);
                    return blob.equals(wrong) ? new BlobCheck.Outcome.Wrong("parity") : new BlobCheck.Outcome.Good();
                }, new ScrubWatch() {
                    @Override
                    public void checked(int shards, long bytes, boolean bad) {}

                    @Override
                    public void blobChecked(boolean bad) {}

                    @Override
                    public void lastPass(Path disk, Instant ended) {}

                    @Override
                    public void closed(Path disk) {}
                }, time, time, time);
    }

    static ScrubStatus order(Scrubs scrubs, DiskStore store, ScrubOrder order) throws Exception {
        return scrubs.control(store, order).get(10, TimeUnit.SECONDS);
    }

    ScrubStatus awaitEnd(Scrubs scrubs, DiskStore store) throws Exception {
        for (int i = 0; i < 4000; i++) {
            ScrubStatus status = order(scrubs, store, ScrubOrder.STATUS);
            if (!status.running()) {
                return status;
            }
            LockSupport.parkNanos(5_000_000);
        }
        throw new AssertionError("the scrub does not end: " + order(scrubs, store, ScrubOrder.STATUS));
    }

    static MemoryStore memoryStore() { return new MemoryStore(new DiskId(0, 1), new OsdId("osd1"), ROOT); }

    static void put(DiskStore store, long number, int length) throws Exception {
        assertThat(store.put(Shards.put(Shards.id(number), Shards.bytes(number, length))).get(10, TimeUnit.SECONDS))
                .isInstanceOf(WriteResult.Stored.class);
    }

    DiskStore open(long seed) throws DiskRefused {
        return new DiskStoreOpener(disk, indexes, Clock.system(), Ticker.system(), RandomSource.seeded(seed), memory, new SpaceLedger())
                .open(ROOT, CLUSTER, CONFIG, (_, _, _) -> {});
    }

    DiskStore formatted() throws DiskRefused {
        new DiskFormatter(disk, Clock.system(), RandomSource.seeded(1)).format(ROOT, CLUSTER, new OsdId("osd1"), Incarnation.of(1, 1));
        return open(1);
    }

    static void putLarge(DiskStore store, long number, int length) throws Exception {
        ByteBuffer bytes = Shards.bytes(number, length);
        if (!(store.openShardWrite("test", Shards.head(Shards.id(number), length)) instanceof WriteOpening.Opened(ShardWrite write))) {
            throw new AssertionError("not opened");
        }
        for (int at = 0; at < length; at += 256 << 10) {
            ByteBuffer piece = bytes.slice(at, Math.min(256 << 10, length - at));
            write.append(Shards.crcs(Shards.id(number), at, piece), Shards.payload(piece)).get(10, TimeUnit.SECONDS);
        }
        assertThat(write.finish(Crc.of(bytes), Shards.manifest(Shards.id(number))).get(10, TimeUnit.SECONDS))
                .isInstanceOf(WriteResult.Stored.class);
    }
}
