package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.FaultyDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("R23: clients' reads go before those of repair")
@Timeout(60)
class RightOfWayTest {
    private static final int MIB = 1 << 20;
    private static final long MILLI = 1_000_000;

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger begun = new AtomicInteger();
    private final List<CompletableFuture<Void>> held = new ArrayList<>();
    private final AtomicInteger pauses = new AtomicInteger();
    private volatile long shortestSync;
    private volatile long processorsFreeAt;
    private volatile Runnable afterPause = () -> {};
    private final RightOfWay way = new RightOfWay("disk", now::get, () -> shortestSync, () -> Math.max(0, processorsFreeAt - now.get()),
            nanos -> {
                pauses.incrementAndGet();
                now.addAndGet(nanos);
                afterPause.run();
            });

    @AfterEach
    void endReads() { held.forEach(read -> read.complete(null)); }

    private double millisWaited(int bytes) {
        long before = now.get();
        return (double) (way.forRepair(bytes, now::get) - before) / MILLI;
    }

    private void clientHasRead() { CompletableFuture<String> _ = way.ofClient(CompletableFuture.completedFuture("")); }

    /** Reads that go on until they are completed, each on a thread; returns when each has begun or waits for room. */
    private void beginReads(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            CompletableFuture<Void> end = new CompletableFuture<>();
            held.add(end);
            begin(() -> way.withArm(() -> way.forRepair(bytes, () -> {
                begun.incrementAndGet();
                return end.join();
            })));
        }
    }

    /** The same of two shards for a log; gives their answers. */
    private List<CompletableFuture<Void>> beginLog() {
        List<CompletableFuture<Void>> answers = List.of(new CompletableFuture<>(), new CompletableFuture<>());
        held.addAll(answers);
        begin(() -> way.logForRepair(MIB, () -> {
            begun.incrementAndGet();
            return answers;
        }));
        return answers;
    }

    private void begin(Runnable work) {
        int before = begun.get();
        Thread thread = Thread.ofPlatform().daemon().start(work);
        await().pollInterval(Duration.ofMillis(1)).until(() -> begun.get() > before || thread.getState() == Thread.State.TIMED_WAITING);
    }

    @Test
    void withoutClientsRepairHasTheWholeMachine() {
        processorsFreeAt = Long.MAX_VALUE;
        beginReads(12, MIB);

        assertThat(begun).hasValue(12);
        assertThat(now).hasValue(0);
    }

    @Test
    void clientsAreForgottenAfterTwoSeconds() {
        processorsFreeAt = Long.MAX_VALUE;
        clientHasRead();
        now.addAndGet(1900 * MILLI);
        assertThat(millisWaited(MIB)).isPositive();

        now.addAndGet(100 * MILLI);
        assertThat(millisWaited(MIB)).isZero();
    }

    @Test
    void repairWaitsUntilAClientsReadHasEnded() {
        CompletableFuture<String> read = way.ofClient(new CompletableFuture<>());
        afterPause = () -> {
            if (now.get() >= 3 * MILLI) {
                read.completeExceptionally(new IllegalStateException("one that fails has ended, too"));
            }
        };

        assertThat(millisWaited(MIB)).isEqualTo(3);
        assertThat(millisWaited(MIB)).isZero();
    }

    @Test
    void repairWaitsForProcessorsInOnePause() {
        clientHasRead();
        processorsFreeAt = 4 * MILLI;

        assertThat(millisWaited(MIB)).isEqualTo(4);
        assertThat(pauses).hasValue(1);
    }

    @Test
    void processorsThatStayShortCostTenMillisecondsAMiB() {
        clientHasRead();
        processorsFreeAt = Long.MAX_VALUE;

        assertThat(millisWaited(MIB)).isBetween(9.0, 11.0);
    }

    @Test
    void clientsThatNeverEndCostTenMillisecondsAMiB() {
        CompletableFuture<String> _ = way.ofClient(new CompletableFuture<>());

        assertThat(millisWaited(MIB)).isBetween(9.0, 11.0);
        assertThat(millisWaited(MIB / 4)).isBetween(2.0, 3.0);
        assertThat(millisWaited(4096)).isZero();
    }

    @Test
    @DisplayName("D7: compaction gives way to clients as repair does, and only to them")
    void compactionWaitsForClients() {
        processorsFreeAt = 4 * MILLI;
        way.beforeCompaction(MIB);
        assertThat(now).hasValue(0);

        clientHasRead();
        way.beforeCompaction(MIB);
        assertThat(now).hasValue(4 * MILLI);
    }

    @Test
    void rebuiltPieceIsWrittenWhenAClientsReadHasEnded() throws DiskIoException {
        try (DiskFile file = new FaultyDisk().open(Path.of("/shard"), DiskIo.Mode.CREATE_LARGE)) {
            CompletableFuture<String> read = way.ofClient(new CompletableFuture<>());
            afterPause = () -> read.complete("");

            assertThat(way.writeForRepair(file, ByteBuffer.allocateDirect(MIB), 0)).as("synced").isTrue();

            assertThat(pauses).hasValue(1);
            assertThat(file.length()).isEqualTo(MIB);
        }
    }

    @Test
    void pauseThatTakesLongerUsesUpThePatience() {
        CompletableFuture<String> _ = way.ofClient(new CompletableFuture<>());
        afterPause = () -> now.addAndGet(20 * MILLI);

        assertThat(millisWaited(MIB)).isLessThan(21);
    }

    @Test
    void besideClientsFourMiBAreReadAtATime() {
        clientHasRead();
        beginReads(10, MIB / 2);
        assertThat(begun).hasValue(8);

        held.getFirst().complete(null);
        await().until(() -> begun.get() == 9);
    }

    @Test
    void aThirdWriteWaitsUntilAllShardsOfAnotherAreAnswered() {
        clientHasRead();
        List<CompletableFuture<Void>> first = beginLog();
        List<CompletableFuture<Void>> _ = beginLog();
        first.getLast().complete(null);
        List<CompletableFuture<Void>> _ = beginLog();
        assertThat(begun).hasValue(2);

        first.getFirst().completeExceptionally(new IllegalStateException("one that fails has ended, too"));
        await().until(() -> begun.get() == 3);
    }

    @Test
    void pieceOfAFileWaitsForTheSyncOfALogAndReadsDoNot() throws Exception {
        clientHasRead();
        List<CompletableFuture<Void>> logged = beginLog();
        List<CompletableFuture<Void>> _ = beginLog();
        beginReads(4, MIB);
        assertThat(begun).hasValue(6);
        try (DiskFile file = new FaultyDisk().open(Path.of("/shard"), DiskIo.Mode.CREATE_LARGE)) {
            FutureTask<Boolean> write = new FutureTask<>(() -> way.writeForRepair(file, ByteBuffer.allocateDirect(MIB), 0));
            begin(write);
            assertThat(file.length()).isZero();

            logged.forEach(answer -> answer.complete(null));
            assertThat(write.get()).as("synced").isTrue();
        }
    }

    @Test
    void logThatHangsDoesNotStopTheOtherDisksOfTheDevice() {
        clientHasRead();
        List<CompletableFuture<Void>> _ = beginLog();
        List<CompletableFuture<Void>> _ = beginLog();
        List<CompletableFuture<Void>> _ = beginLog();
        assertThat(begun).hasValue(2);

        now.addAndGet(100 * MILLI);
        await().until(() -> begun.get() == 3);
    }

    @Test
    void logThatThrowsGivesItsTurnBack() {
        clientHasRead();
        assertThatThrownBy(() -> way.logForRepair(MIB, () -> {
            throw new IllegalStateException("broken");
        })).hasMessage("broken");
        List<CompletableFuture<Void>> _ = beginLog();
        List<CompletableFuture<Void>> _ = beginLog();

        assertThat(begun).hasValue(2);
    }

    @ParameterizedTest(name = "clients: {0}, seeks: {1}, a sync takes {2} us")
    @CsvSource({"true, false, 0, 6", "true, false, 900, 6", "true, false, 1100, 2", "true, true, 0, 2", "false, false, 0, 1",
            "false, false, 1100, 1"})
    void pieceIsSyncedInStepsOnlyBesideClientsWhereSyncsAreCheap(boolean clients, boolean seeks, int syncMicros, int writesAndSyncs)
            throws DiskIoException {
        shortestSync = syncMicros * 1000L;
        if (seeks) {
            deviceHasSought();
        }
        if (clients) {
            clientHasRead();
        }
        FaultyDisk disk = new FaultyDisk();
        ByteBuffer piece = Shards.bytes(1, 2 * MIB + 5000).position(1000);
        byte[] expected = new byte[4096 + piece.remaining()];
        piece.get(piece.position(), expected, 4096, piece.remaining());
        try (DiskFile file = disk.open(Path.of("/shard"), DiskIo.Mode.CREATE_NEW)) {
            long before = disk.changes();

            assertThat(way.writeForRepair(file, piece, 4096)).as("synced").isEqualTo(clients);

            assertThat(disk.changes() - before).isEqualTo(writesAndSyncs);
        }
        assertThat(disk.content(Path.of("/shard"))).isEqualTo(expected);
    }

    @Test
    void readsThatHangDoNotStopTheOtherDisksOfTheDevice() {
        clientHasRead();
        beginReads(5, MIB);
        assertThat(begun).hasValue(4);

        now.addAndGet(100 * MILLI);
        await().until(() -> begun.get() == 5);
    }

    @Test
    void readThatWasLateGivesItsRoomBackOnce() {
        clientHasRead();
        long _ = way.forRepair(MIB, () -> {
            now.addAndGet(100 * MILLI);
            return way.forRepair(MIB, now::get);
        });
        beginReads(5, MIB);

        assertThat(begun).hasValue(4);
    }

    @Test
    void readThatFailsGivesItsRoomBack() {
        clientHasRead();
        assertThatThrownBy(() -> way.forRepair(MIB, () -> {
            throw new IllegalStateException("broken");
        })).hasMessage("broken");
        beginReads(4, MIB);

        assertThat(begun).hasValue(4);
    }

    private void deviceHasSought() {
        for (int i = 0; i < 32; i++) {
            long _ = way.forRepair(4096, () -> now.addAndGet(8 * MILLI));
        }
    }

    @Test
    void deviceThatSeeksTakesOneAtATimeAndIsNotHeldUpByOneThatHangs() {
        deviceHasSought();
        clientHasRead();
        beginReads(3, 4096);
        assertThat(begun).hasValue(1);

        held.getFirst().complete(null);
        await().until(() -> begun.get() == 2);

        now.addAndGet(500 * MILLI);
        await().until(() -> begun.get() == 3);
    }

    @Test
    void withoutClientsADeviceThatSeeksMayOrderManyRequests() {
        deviceHasSought();
        beginReads(3, 4096);

        assertThat(begun).hasValue(3);
    }

    @Test
    void writersAreClientsOnlyOfADeviceThatSeeks() {
        processorsFreeAt = Long.MAX_VALUE;
        way.clientWrites();
        assertThat(millisWaited(MIB)).isZero();

        deviceHasSought();
        way.clientWrites();
        assertThat(millisWaited(MIB)).isPositive();
    }

    @Test
    void syncOfRebuiltShardsHasTheArm() {
        deviceHasSought();
        clientHasRead();
        List<CompletableFuture<Void>> logged = beginLog();
        beginReads(1, 4096);
        assertThat(begun).hasValue(1);

        logged.forEach(answer -> answer.complete(null));
        await().until(() -> begun.get() == 2);
    }
}
