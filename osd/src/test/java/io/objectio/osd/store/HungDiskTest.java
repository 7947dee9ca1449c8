package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.SlowCalls;
import io.objectio.osd.segment.LogConfig;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store on a disk whose calls do not come back. */
class HungDiskTest extends FaultyStoreFixture {
    /** Those for reads and files, and one each for the log, its index, its next segment, checkpoints, compaction and the look at the folder. */
    private static final long MOST_THREADS = CONFIG.readThreads() + CONFIG.fileThreads() + 6;

    /** Without marks of an idle log: one of those might hang in the place of the write that is meant to. */
    @Override
    DiskStoreConfig config() {
        LogConfig log = CONFIG.log();
        return CONFIG.withLog(new LogConfig(log.minSegmentBytes(), log.maxSegmentBytes(), log.maxGroupBytes(), log.maxGroupRecords(),
                log.maxQueueEntries(), log.maxQueueBytes(), Duration.ofHours(1), log.maxOpenSegments()));
    }

    @Test
    @DisplayName("a write that hangs past its deadline fails the disk, answers who waits, and costs no further thread")
    void hungWriteFailsTheDiskAtItsDeadline() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        disk.hang();
        CompletableFuture<WriteResult> hanging = put(store, 2);
        CompletableFuture<WriteResult> large = putLarge(store, 3);
        await().until(() -> disk.hangs("log-") && disk.hangs("file-"));
        store.tick();
        assertThat(store.stats().state()).as("before the deadline").isEqualTo(DiskState.HEALTHY);
        assertThat(hanging).isNotDone();
        passTheDeadline(store);
        assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        assertThat(get(hanging)).as("it may have happened").isInstanceOf(WriteResult.Indeterminate.class);
        assertThat(get(large)).isInstanceOf(WriteResult.Indeterminate.class);
        for (int i = 10; i < 500; i++) {
            assertThat(get(put(store, i))).isInstanceOf(WriteResult.Unavailable.class);
            store.tick();
        }
        assertThat(store.stats().errorCount()).as("for whoever sees it HEALTHY again").isEqualTo(1);
        assertThat(threadsOfTheDisk().count()).as("threads given up are not replaced").isBetween(2L, MOST_THREADS);
        assertThat(verify(store, 1)).as("what can be read is still a source").isInstanceOf(ShardVerification.Intact.class);
        disk.resume();
        store.close();
        disk.assertNothingOpen();
        assertThat(ledger.promised(1)).isZero();
    }

    @Test
    @DisplayName("S5: a rebuild's write that hangs, and no other, fails the disk at its deadline")
    void hungBackgroundWriteFailsTheDiskAtItsDeadline() throws Exception {
        DiskStore store = open();
        disk.hang();
        CompletableFuture<WriteResult> hanging = putLarge(store.openShardWriteInBackground("rebuild", Shards.head(Shards.id(3), LARGE)), 3);
        await().until(() -> disk.hangs("mend-"));
        passTheDeadline(store);
        assertThat(get(hanging)).isInstanceOf(WriteResult.Indeterminate.class);
        assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        disk.resume();
        store.close();
        disk.assertNothingOpen();
    }

    @Test
    @DisplayName("a read that hangs past its deadline is answered as unavailable")
    void hungReadIsAnsweredAtItsDeadline() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        disk.hangReads();
        CompletableFuture<ShardRead> hanging = store.read(Shards.id(1), 0, 3000);
        await().until(() -> disk.hangs("read-"));
        passTheDeadline(store);
        assertThat(get(hanging)).isInstanceOf(ShardRead.Unavailable.class);
        assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        disk.resume();
        store.close();
        disk.assertNothingOpen();
        assertThat(memory.inUse()).as("a read that comes back late gives its memory back").isZero();
    }

    @Test
    @DisplayName("S5: reads that wait behind hung ones are answered at the deadline too, and later ones at once: rebuilds would wait for ever")
    void whoWaitsBehindHungReadsIsAnswered() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
            disk.hangOnlyReads();
            try {
                List<CompletableFuture<ShardVerification>> asked = Stream.generate(() -> store.verify(Shards.id(1))).limit(20).toList();
                await().until(() -> {
                    if (disk.hangs("back-")) {
                        passTheDeadline(store);
                    }
                    return asked.stream().allMatch(CompletableFuture::isDone);
                });
                assertThat(store.verify(Shards.id(1))).isCompletedWithValueMatching(ShardVerification.Unavailable.class::isInstance);
            } finally {
                disk.resume();
            }
            await().until(() -> verify(store, 1) instanceof ShardVerification.Intact);
        }
    }

    @Test
    @DisplayName("a read that hangs on a disk that is FAILED already is answered at its deadline too")
    void hungReadOfAFailedDiskIsAnsweredAtItsDeadline() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        store.fail("a test");
        disk.hangReads();
        CompletableFuture<ShardRead> hanging = store.read(Shards.id(1), 0, 3000);
        await().until(() -> disk.hangs("read-"));
        passTheDeadline(store);
        assertThat(get(hanging)).isInstanceOf(ShardRead.Unavailable.class);
        disk.resume();
        store.close();
        disk.assertNothingOpen();
    }

    @Test
    @DisplayName("a disk is not opened again before its hung write has come back: landing late, it would cost an acknowledged group")
    void hungWriteKeepsTheDiskLocked() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        disk.hang();
        CompletableFuture<WriteResult> hanging = put(store, 2);
        await().until(() -> disk.hangs("log-"));
        passTheDeadline(store);
        assertThat(get(hanging)).isInstanceOf(WriteResult.Indeterminate.class);
        Runnable comeBack = disk.hangNoMore();
        // Closing does not wait on an interrupted thread.
        Thread.currentThread().interrupt();
        store.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThatThrownBy(this::open).isInstanceOfSatisfying(DiskRefused.class,
                refused -> assertThat(refused.reason()).isEqualTo(DiskRefused.Reason.IN_USE));
        comeBack.run();
        DiskStore again = await().ignoreExceptionsInstanceOf(DiskRefused.class).until(this::open, _ -> true);
        again.close();
        disk.assertNothingOpen();
    }

    @Test
    void largeWriteThatComesBackAfterTheCloseGivesAllBack() throws Exception {
        DiskStore store = open();
        disk.hang();
        CompletableFuture<WriteResult> hanging = putLarge(store, 1);
        await().until(() -> disk.hangs("file-"));
        passTheDeadline(store);
        assertThat(get(hanging)).isInstanceOf(WriteResult.Indeterminate.class);
        Runnable comeBack = disk.hangNoMore();
        Thread.currentThread().interrupt();
        store.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(ledger.promised(1)).isEqualTo(LARGE);

        comeBack.run();

        await().until(() -> ledger.promised(1) == 0);
        await().untilAsserted(disk::assertNothingOpen);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("S5: a disk that answers each read is not called hung, however many of them a scrub or a rebuild asks at once")
    void manySlowReadsAreNoHang(boolean scrub) throws Exception {
        SlowCalls slow = new SlowCalls(disk);
        try (DiskStore store = open(slow, indexes)) {
            for (int i = 0; i < 20; i++) {
                assertThat(get(put(store, i))).isInstanceOf(WriteResult.Stored.class);
            }
            int length = 4 << 20;
            assertThat(get(putLarge(store.openShardWrite("connection", Shards.head(Shards.id(99), length)), 99, length)))
                    .isInstanceOf(WriteResult.Stored.class);
            slow.beforeRead = () -> takePartOfTheDeadline(store);

            if (scrub) {
                assertThat(verify(store, 99)).isInstanceOf(ShardVerification.Intact.class);
            } else {
                get(store.readSmall(Stream.of(0, 5, 10, 15).map(Shards::id).toList())).bytes().release();
            }
            assertThat(Duration.ofNanos(nanos.get())).isGreaterThan(CONFIG.failures().ioDeadline());
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
        }
    }

    @Test
    @DisplayName("S5: nor is one that answers each of the calls that make a large shard's folder and file")
    void slowCallsForALargeShardAreNoHang() throws Exception {
        SlowCalls slow = new SlowCalls(disk);
        try (DiskStore store = open(slow, indexes)) {
            slow.beforeAny = () -> {
                if (Thread.currentThread().getName().startsWith("file-")) {
                    takePartOfTheDeadline(store);
                }
            };

            assertThat(get(putLarge(store, 1))).isInstanceOf(WriteResult.Stored.class);

            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
        }
    }

    /** Under half, as a durable write comes here twice. What the disk's other threads are doing ends first: time that jumps would make any of it seem to hang. */
    private void takePartOfTheDeadline(DiskStore store) {
        Thread slow = Thread.currentThread();
        Set<Thread.State> idle = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> threadsOfTheDisk().allMatch(thread -> thread.equals(slow) || idle.contains(thread.getState())));
        nanos.addAndGet(CONFIG.failures().ioDeadline().toNanos() * 2 / 5);
        store.tick();
    }

    /** Only for calls that stand still by now: one that reaches the disk later has a later deadline. */
    private void passTheDeadline(DiskStore store) {
        nanos.addAndGet(CONFIG.failures().ioDeadline().toNanos());
        store.tick();
    }

    private Stream<Thread> threadsOfTheDisk() {
        String ofThisDisk = "[a-z]+-" + root.getFileName() + "(-[0-9]+)?";
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().matches(ofThisDisk));
    }
}
