package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.Slot;
import io.objectio.common.config.ByteRate;
import io.objectio.common.config.ByteSize;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import io.objectio.repair.budget.RepairConfig;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class WorkerTest {
    private static final RepairConfig CONFIG = new RepairConfig(2, 4, 2, 16, new ByteSize(1 << 20), new ByteRate(0), new ByteRate(0),
            Duration.ofSeconds(5), Duration.ofMillis(2));
    private static final AtomicInteger RUNS = new AtomicInteger();

    private static Worker start(FakeCluster cluster) { return start(cluster, CONFIG); }

    private static Worker start(FakeCluster cluster, RepairConfig config) {
        Worker worker = new Worker(config, new NodeId("repair1"), RUNS.incrementAndGet(),
                new MetaDoor(cluster, List.of(FakeCluster.META), Ticker.system()), cluster, Ticker.system());
        worker.start();
        return worker;
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        while (!condition.getAsBoolean()) {
            assertThat(never.await(2, TimeUnit.MILLISECONDS)).isFalse();
        }
    }

    private static FakeCluster filled(long seed, double lossRate, int blobs) {
        FakeCluster cluster = new FakeCluster(seed, lossRate);
        for (int i = 1; i <= blobs; i++) {
            cluster.put(i);
        }
        return cluster;
    }

    @Test
    @DisplayName("S25: every shard of a lost disk is made anew on the slot's new disk")
    void rebuildsALostDisk() throws Exception {
        FakeCluster cluster = filled(1, 0, 1_000);
        cluster.lose(3, 7);

        try (Worker worker = start(cluster)) {
            await(cluster::moved);
            await(() -> worker.figures().objects() == 1_000);
            assertThat(worker.figures().shards()).isEqualTo(1_000);
        }
        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.problems).isEmpty();
        assertThat(cluster.shardsRead).isEqualTo(4_000);
    }

    @Test
    @DisplayName("S25: a task for which there is no thread is not kept from other workers")
    void holdsNoTaskThatItCannotBegin() {
        FakeCluster cluster = filled(1, 0, 10);
        cluster.lose(3, 7);
        ExecutorService noThreads = Executors.newCachedThreadPool(_ -> {
            throw new OutOfMemoryError("unable to create native thread, says a test");
        });
        try (Worker worker = new Worker(CONFIG, new NodeId("repair1"), RUNS.incrementAndGet(),
                new MetaDoor(cluster, List.of(FakeCluster.META), Ticker.system()), cluster, Ticker.system(), noThreads)) {
            assertThatThrownBy(worker::report).isInstanceOf(OutOfMemoryError.class);
            assertThat(worker.tasks()).isZero();
        }
    }

    @Test
    @DisplayName("R9: a source that a rebuild finds absent is made anew too, and no disk is blamed for what it is only about to get")
    void reportsAnAbsentSource() throws Exception {
        FakeCluster cluster = filled(1, 0, 10);
        cluster.on(FakeCluster.disk(1)).remove(new ShardId(FakeCluster.PG, FakeCluster.blob(4), 0));
        cluster.lose(3, 7);

        new MoveRun(new RepairTask.Move(1, 1, FakeCluster.PG), cluster.tools()).run();

        assertThat(cluster.doubted).containsExactly(new RepairTask.CheckedBlob(FakeCluster.PG, FakeCluster.blob(4), List.of(0)));
    }

    @ParameterizedTest
    @CsvSource({"64, 120, 5", "96, 85, 40", "256, 64, 61"})
    @DisplayName("R23: a call takes more than 64 blobs only as long as they are one sync")
    void callsGrowOnlyForTheSmallestShards(int blobKiB, int first, int second) throws Exception {
        FakeCluster cluster = filled(1, 0, 125);
        cluster.blobBytes = blobKiB << 10;
        cluster.lose(3, 7);

        try (Worker _ = start(cluster, RepairConfig.DEFAULT)) {
            await(cluster::moved);
        }
        assertThat(cluster.callSizes).containsExactly(first, second);
    }

    @Test
    @DisplayName("R23, S30: under a low limit calls are small, and meta hears of each second's work")
    void goesInSmallStepsUnderALowLimit() throws Exception {
        FakeCluster cluster = filled(1, 0, 10);
        cluster.throttle = 8 << 10;
        cluster.lose(3, 7);

        try (Worker _ = start(cluster)) {
            await(cluster::moved);
        }
        // Shards of 1 KiB.
        assertThat(cluster.callSizes).containsExactly(2, 2, 2, 2, 2);
        assertThat(cluster.advanceSizes).containsExactly(8, 2);
    }

    @Test
    @DisplayName("R23: a manager that is stopped gives its task back, and not as a failed try")
    void givesItsTasksBackWhenStopped() throws Exception {
        FakeCluster cluster = filled(1, 0, 1_000);
        cluster.throttle = 1 << 10;
        cluster.lose(3, 7);

        try (Worker worker = start(cluster)) {
            await(() -> worker.inTouch() && worker.figures().shards() > 0);
            worker.leave();
        }

        assertThat(cluster.ended).allMatch(RepairReport.Ended::progress);
        assertThat(cluster.left).isTrue();
    }

    @Test
    @DisplayName("R9, D20: a damaged source that a rebuild meets is mended too, without a read or a scrub")
    void mendsADamagedSource() throws Exception {
        FakeCluster cluster = filled(1, 0, 10);
        ShardId rotten = new ShardId(FakeCluster.PG, FakeCluster.blob(4), 0);
        cluster.on(FakeCluster.disk(1)).remove(rotten);
        cluster.damaged.put(FakeCluster.disk(1), new HashSet<>(List.of(rotten)));
        cluster.lose(3, 7);

        try (Worker _ = start(cluster)) {
            await(() -> cluster.moved() && cluster.lacking().isEmpty());
        }
        assertThat(cluster.rebuilds).isEqualTo(11);
        assertThat(cluster.problems).isEmpty();
    }

    @Test
    void aMoveThatIsGivenUpDoesNotGoBackToACopyThatItFoundDamaged() throws Exception {
        FakeCluster cluster = filled(1, 0, 10);
        ShardId rotten = new ShardId(FakeCluster.PG, FakeCluster.blob(4), 0);
        cluster.on(FakeCluster.disk(1)).remove(rotten);
        cluster.damaged.put(FakeCluster.disk(1), new HashSet<>(List.of(rotten)));
        cluster.states.put(1, DiskState.DRAINING);
        cluster.slots.set(0, Slot.moving(FakeCluster.disk(1), FakeCluster.disk(7)));

        var _ = new MoveRun(new RepairTask.Move(1, 2, FakeCluster.PG), cluster.tools()).run();
        assertThat(cluster.moved()).isTrue();
        cluster.slots.set(0, Slot.of(FakeCluster.disk(1)));

        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"osd1", "osd3", "worker"})
    @DisplayName("R25: one cut link of the target's OSD stops no rebuild, and is not tried for each slice")
    void healsAroundACutLink(String otherEnd) throws Exception {
        FakeCluster cluster = filled(1, 0, 1_000);
        cluster.cut.addAll(List.of("osd4", otherEnd));
        cluster.lose(3, 7);
        try (Worker _ = start(cluster)) {
            await(() -> cluster.moved() && cluster.lacking().isEmpty());
        }
        assertThat(cluster.problems).isEmpty();
        assertThat(cluster.rebuilds).isLessThan(1_500);
    }

    @Test
    @DisplayName("R25: a blob that nobody can make does not hide the way around a cut link")
    void findsADetourBehindAnUnrepairableBlob() throws Exception {
        FakeCluster cluster = filled(1, 0, CONFIG.batchBlobs());
        BlobId first = cluster.blobs.firstKey();
        cluster.on(FakeCluster.disk(5)).removeIf(shard -> shard.blob().equals(first));
        cluster.on(FakeCluster.disk(6)).removeIf(shard -> shard.blob().equals(first));
        cluster.cut.addAll(List.of("osd4", "worker"));
        cluster.lose(3, 7);
        try (Worker _ = start(cluster)) {
            await(() -> cluster.lacking().stream().allMatch(shard -> shard.blob().equals(first)));
        }
        assertThat(cluster.problems).isEmpty();
    }

    @Test
    @DisplayName("S67: an object is not called healthy while a shard of it is on a FAILED disk")
    void aShardOfAFailedDiskIsNotReportedGood() throws Exception {
        FakeCluster cluster = filled(1, 0, 1);
        cluster.states.put(2, DiskState.FAILED);
        cluster.doubted.add(new CheckedBlob(PG, blob(1), List.of(0, 1)));
        try (Worker _ = start(cluster)) {
            await(() -> !cluster.ended.isEmpty());
        }
        assertThat(cluster.ended.getFirst().shards()).extracting(RepairReport.Shard::good).containsExactly(true, false);
    }

    @Test
    @DisplayName("S29: an object that is mended and still lacks the shard of a FAILED disk is not completed")
    void aHalfMendedObjectIsNotCompleted() throws Exception {
        FakeCluster cluster = filled(1, 0, 1);
        cluster.states.put(2, DiskState.FAILED);
        cluster.on(disk(1)).remove(new ShardId(PG, blob(1), 0));
        cluster.doubted.add(new CheckedBlob(PG, blob(1), List.of(0)));
        try (Worker worker = start(cluster)) {
            await(() -> !cluster.ended.isEmpty());
            assertThat(worker.figures().shards()).isEqualTo(1);
            assertThat(worker.figures().objects()).isZero();
        }
    }

    @Test
    @DisplayName("S30: under a limit missing shards are told as they are made, and the next turn goes on in the middle of the page")
    void tellsExceptionsSliceBySlice() throws Exception {
        FakeCluster cluster = filled(1, 0, 24);
        cluster.throttle = 4 << 10;
        cluster.on(disk(1)).clear();
        cluster.blobs.values().forEach(rows -> rows.put(0, Optional.empty()));
        try (Worker worker = start(cluster)) {
            await(() -> worker.figures().shards() == 24 && cluster.idle());
        }
        assertThat(cluster.ended).hasSizeGreaterThan(1);
        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.shardsRead).isEqualTo(4 * 24);
    }

    @Test
    void makesTwoLostShardsOfABlobInOneReading() throws Exception {
        FakeCluster cluster = filled(1, 0, 100);
        cluster.lose(3, 7);
        cluster.lose(5, 8);

        try (Worker worker = start(cluster)) {
            await(cluster::moved);
            await(() -> worker.figures().objects() == 100);
        }
        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.rebuilds).isEqualTo(100);
    }

    @Test
    @DisplayName("R21: every message twice, or some of them, and every tenth answer lost")
    void messagesMayBeRepeatedAndLost() throws Exception {
        for (int seed = 0; seed < 5; seed++) {
            FakeCluster cluster = filled(seed, 0.1, 200);
            cluster.repeats = seed % 2 == 0;
            cluster.lose(3, 7);
            cluster.lose(5, 8);
            try (Worker _ = start(cluster)) {
                await(() -> cluster.moved() && cluster.lacking().isEmpty() && cluster.idle());
            }
            assertThat(cluster.problems).isEmpty();
        }
    }

    @RepeatedTest(5)
    @DisplayName("R24, R27: killed at any point, the next worker goes on from the cursor, and what was half moved is moved")
    void resumesAfterAKillAnywhere() throws Exception {
        FakeCluster cluster = filled(7, 0, 2_000);
        cluster.lose(3, 7);
        Random random = new Random(RUNS.get());
        for (int kill = 0; kill < 8; kill++) {
            AtomicInteger left = new AtomicInteger(1 + random.nextInt(12));
            CountDownLatch dead = new CountDownLatch(1);
            synchronized (cluster) {
                cluster.down = _ -> {
                    if (left.decrementAndGet() < 0) {
                        dead.countDown();
                        return true;
                    }
                    return false;
                };
            }
            // Until its last thread has ended: one that lingers would reach the cluster beside the next worker.
            try (ExecutorService threads = Executors.newCachedThreadPool();
                    Worker worker = new Worker(CONFIG, new NodeId("repair1"), RUNS.incrementAndGet(),
                            new MetaDoor(cluster, List.of(FakeCluster.META), Ticker.system()), cluster, Ticker.system(), threads)) {
                worker.start();
                dead.await();
            }
            cluster.forgetLeases();
        }
        synchronized (cluster) {
            cluster.down = _ -> false;
        }
        try (Worker _ = start(cluster)) {
            await(cluster::moved);
        }
        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.problems).isEmpty();
        assertThat(cluster.behindTheCursor).as("blobs that were asked for again").isZero();
    }

    @Test
    @DisplayName("a blob with fewer than k good shards is an exception, and stops nothing")
    void unrepairableBlobStopsNothing() throws Exception {
        FakeCluster cluster = filled(1, 0, 300);
        cluster.lose(3, 7);
        for (int index : new int[]{0, 1}) {
            cluster.on(disk(index + 1)).remove(new ShardId(PG, blob(150), index));
        }

        try (Worker worker = start(cluster)) {
            await(cluster::moved);
            await(() -> worker.figures().unrepairableCount() >= 2);
        }
        assertThat(cluster.blobs.get(blob(150))).containsEntry(2, Optional.empty());
        assertThat(cluster.lacking()).containsExactlyInAnyOrder(new ShardId(PG, blob(150), 0), new ShardId(PG, blob(150), 1),
                new ShardId(PG, blob(150), 2));
    }

    @Test
    @DisplayName("a target that takes nothing is left alone for a while, and no blob is passed")
    void failingTargetIsBackedOffFrom() throws Exception {
        FakeCluster cluster = filled(1, 0, 300);
        cluster.lose(3, 7);
        cluster.refusing.add(7);

        try (Worker _ = start(cluster)) {
            await(() -> !cluster.ended.isEmpty());
            assertThat(cluster.ended.getFirst()).satisfies(ended -> {
                assertThat(ended.progress()).isFalse();
                assertThat(ended.cause()).contains("no room");
            });
            synchronized (cluster) {
                assertThat(cluster.slots.get(2).settled()).isEmpty();
                assertThat(cluster.blobs.values()).allMatch(rows -> rows.isEmpty());
                cluster.refusing.clear();
            }
            await(cluster::moved);
        }
        assertThat(cluster.lacking()).isEmpty();
    }

    @Test
    @DisplayName("with sources away nothing becomes an exception: they come back")
    void waitsForSourcesThatAreAway() throws Exception {
        FakeCluster cluster = filled(1, 0, 50);
        cluster.lose(3, 7);
        cluster.states.put(1, DiskState.AWAY);
        cluster.states.put(2, DiskState.AWAY);

        try (Worker _ = start(cluster)) {
            await(() -> cluster.ended.size() >= 2);
            synchronized (cluster) {
                assertThat(cluster.slots.get(2).settled()).isEmpty();
                assertThat(cluster.blobs.values()).allMatch(rows -> rows.isEmpty());
            }
        }
    }

    @Test
    @DisplayName("R9, D20: doubted shards are read where they are, and made anew in place if they are not good")
    void mendsDoubtedShardsInPlace() throws Exception {
        FakeCluster cluster = filled(1, 0, 10);
        ShardId corrupt = new ShardId(PG, blob(4), 1);
        ShardId absent = new ShardId(PG, blob(5), 2);
        cluster.on(disk(2)).remove(corrupt);
        cluster.damaged.put(disk(2), new HashSet<>(Set.of(corrupt)));
        cluster.on(disk(3)).remove(absent);
        cluster.doubted.addAll(List.of(new CheckedBlob(PG, blob(4), List.of(0, 1)), new CheckedBlob(PG, blob(5), List.of(2))));

        try (Worker worker = start(cluster)) {
            await(() -> !cluster.ended.isEmpty());
            assertThat(worker.figures().objects()).as("completed").isEqualTo(2);
        }
        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.ended.getFirst().shards()).containsExactly(
                new RepairReport.Shard(PG, blob(4), 0, List.of(), Optional.of(disk(1)), "", false),
                new RepairReport.Shard(PG, blob(4), 1, List.of(0, 2, 3, 4), Optional.of(disk(2)), "", false),
                new RepairReport.Shard(PG, blob(5), 2, List.of(0, 1, 3, 4), Optional.of(disk(3)), "", false));
    }

    @Test
    @DisplayName("an absent shard that nobody can make is told to meta as lost, so that it is counted")
    void tellsMetaOfAbsentShardsThatCannotBeMade() throws Exception {
        FakeCluster cluster = filled(1, 0, 1);
        for (int index = 0; index < 3; index++) {
            cluster.on(disk(index + 1)).remove(new ShardId(PG, blob(1), index));
        }
        cluster.doubted.add(new CheckedBlob(PG, blob(1), List.of(0, 1, 2, 3, 4, 5)));

        try (Worker _ = start(cluster)) {
            await(() -> !cluster.ended.isEmpty());
        }
        assertThat(cluster.blobs.get(blob(1))).containsOnlyKeys(0, 1, 2);
        assertThat(cluster.ended.getFirst().shards()).filteredOn(shard -> !shard.good()).hasSize(3);
    }

    @Test
    void nothingIsToldToMetaBeforeItIsDurable() throws Exception {
        FakeCluster cluster = filled(3, 0.2, 100);
        cluster.lose(3, 7);
        try (Worker _ = start(cluster)) {
            await(cluster::moved);
        }
        assertThat(cluster.problems).as("each advance names only shards that the disk has").isEmpty();
    }
}
