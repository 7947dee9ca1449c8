package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.MemoryIndexes;
import io.objectio.osd.segment.LogConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A store on a disk that hangs, is full, loses its power in a bad moment, or is not to be trusted. */
class DiskFaultsTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final Path ROOT = Path.of("/disk");
    private static final LogConfig LOG = new LogConfig(128 << 10, 512 << 10, 256 << 10, 64, 200, 8 << 20, Duration.ofMillis(1), 3);
    private static final DiskStoreConfig CONFIG = new DiskStoreConfig(LOG, 2, 64, 2, 64, 16, 5, 8L << 30, FailureLimits.DEFAULT, 1000,
            64 << 20,
            Duration.ofMinutes(5), 10, 1L << 40, 4);
    private static final int LARGE = 1_200_000;
    private static final int CELL = 256 << 10;

    private FaultyDisk disk = new FaultyDisk();
    private final MemoryIndexes indexes = new MemoryIndexes();
    private final ReadMemory memory = new ReadMemory(8L << 20);
    private final SpaceLedger ledger = new SpaceLedger();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong mounts = new AtomicLong();

    @BeforeEach
    void format() throws DiskRefused {
        new DiskFormatter(disk, Clock.system(), RandomSource.seeded(1)).format(ROOT, CLUSTER, new OsdId("osd1"), Incarnation.of(1, 1));
    }

    private DiskStore open() throws DiskRefused { return open(disk, indexes); }

    private DiskStore open(FaultyDisk on, MemoryIndexes with) throws DiskRefused {
        return new DiskStoreOpener(on, with, Clock.system(), nanos::get, RandomSource.seeded(mounts.incrementAndGet()), memory, ledger)
                .open(ROOT, CLUSTER, CONFIG, (_, _, _) -> {});
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception { return future.get(20, TimeUnit.SECONDS); }

    private static CompletableFuture<WriteResult> put(DiskStore store, long number) {
        return store.put(Shards.put(Shards.id(number), Shards.bytes(number, 3000)));
    }

    private static CompletableFuture<WriteResult> putLarge(DiskStore store, long number) {
        return putLarge(store.openShardWrite("connection", Shards.head(Shards.id(number), LARGE)), number);
    }

    private static CompletableFuture<WriteResult> putLarge(WriteOpening opening, long number) {
        ShardId shard = Shards.id(number);
        ByteBuffer bytes = Shards.bytes(number, LARGE);
        ShardWrite write = ((WriteOpening.Opened) opening).write();
        for (int at = 0; at < LARGE; at += CELL) {
            ByteBuffer part = bytes.slice(at, Math.min(CELL, LARGE - at));
            CompletableFuture<WriteResult> taken = write.append(Shards.crcs(shard, at, part), Shards.payload(part));
            assertThat(taken).isNotNull();
        }
        return write.finish(Crc.of(bytes), Shards.head(shard, LARGE).manifest());
    }

    private static ShardVerification verify(DiskStore store, long number) throws Exception { return get(store.verify(Shards.id(number))); }

    // ---- superblock alarm

    @Test
    @DisplayName("R70: under a superblock alarm nothing on the disk changes, and what can be read is served")
    void superblockAlarmChangesNothing() throws Exception {
        byte[] formatted = disk.content(ROOT.resolve("superblock.a"));
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        assertThat(get(putLarge(store, 2))).isInstanceOf(WriteResult.Stored.class);
        disk.cutPowerAt(1);
        store.close();
        disk.powerOn(Loss.KEPT, 1);
        indexes.crash(1);
        Path segment = onlySegment();
        byte[] log = disk.content(segment);
        int end = log.length;
        while (log[end - 1] == 0) {
            end--;
        }
        // A torn group, a half-made segment and a large file without completion: a start would cut and remove all three.
        int next = (end + 4095) & -4096;
        log = Arrays.copyOf(log, Math.max(log.length, next + 8192));
        log[next + 100] = 1;
        disk.plant(segment, log);
        disk.open(ROOT.resolve("log/0000000000000009.tmp"), DiskIo.Mode.CREATE_NEW).close();
        DiskLayout layout = new DiskLayout(ROOT);
        disk.createDirectory(layout.largeDirectory(Shards.id(3)));
        disk.open(layout.largeFile(Shards.id(3), 77), DiskIo.Mode.CREATE_NEW).close();
        disk.plant(ROOT.resolve("superblock.a"), formatted);

        long before = disk.changes();
        DiskStore alarmed = open();
        assertThat(alarmed.stats().state()).isEqualTo(DiskState.FAILED);
        assertThat(verify(alarmed, 1)).isInstanceOf(ShardVerification.Intact.class);
        assertThat(verify(alarmed, 2)).isInstanceOf(ShardVerification.Intact.class);
        assertThat(get(put(alarmed, 5))).isInstanceOf(WriteResult.Unavailable.class);
        assertThat(get(alarmed.delete(List.of(Shards.id(1)))).getFirst()).isInstanceOf(DeleteResult.Unavailable.class);
        alarmed.tick();
        alarmed.close();
        assertThat(disk.changes()).as("writes, syncs, cuts, renames and removals").isEqualTo(before);
        assertThat(disk.content(segment)).isEqualTo(log);
        disk.assertNothingOpen();
    }

    private Path onlySegment() throws DiskIoException {
        List<String> written = new ArrayList<>();
        for (String name : disk.list(ROOT.resolve("log"))) {
            byte[] content = disk.content(ROOT.resolve("log").resolve(name));
            boolean used = false;
            for (int i = 8192; i < content.length && !used; i++) {
                used = content[i] != 0;
            }
            if (used) {
                written.add(name);
            }
        }
        assertThat(written).hasSize(1);
        return ROOT.resolve("log").resolve(written.getFirst());
    }

    // ---- failed opening

    @Test
    @DisplayName("an opening that fails at any call leaves no file open and nothing locked")
    void failedOpeningLeavesNothingOpen() throws Exception {
        DiskStore store = open();
        for (int i = 0; i < 30; i++) {
            assertThat(get(put(store, i))).isInstanceOf(WriteResult.Stored.class);
        }
        assertThat(get(putLarge(store, 100))).isInstanceOf(WriteResult.Stored.class);
        store.close();
        disk.assertNothingOpen();
        Predicate<Path> anywhere = _ -> true;
        int failures = 0;
        for (Call call : Call.values()) {
            for (int skip = 0; skip < 60; skip++) {
                FaultyDisk copy = disk.copy();
                copy.failOn(call, anywhere, skip, DiskIoException.Kind.FAILED, true);
                String outcome = "opened";
                try {
                    open(copy, indexes.copy()).close();
                } catch (DiskRefused e) {
                    failures++;
                    outcome = String.valueOf(e.getMessage());
                }
                String when = call + " fails after " + skip + ": " + outcome;
                assertThatCode(copy::assertNothingOpen).as(when).doesNotThrowAnyException();
            }
        }
        assertThat(failures).isGreaterThan(10);
    }

    @Test
    @DisplayName("a bad sector in what a start replays costs the shard on it: the disk opens at the second try, to be compared with the metadata")
    void badSectorInTheReplayedLogIsDamageAndNotTheLossOfTheDisk() throws Exception {
        DiskStore store = open();
        for (int i = 1; i <= 3; i++) {
            assertThat(get(put(store, i))).isInstanceOf(WriteResult.Stored.class);
        }
        disk.cutPowerAt(1);
        store.close();
        disk.powerOn(Loss.KEPT, 1);
        indexes.crash(1);
        disk.spoil(onlySegment(), 8192 + 100);
        DiskStoreOpener opener = new DiskStoreOpener(disk, indexes, Clock.system(), nanos::get, RandomSource.seeded(9), memory, ledger);
        assertThatThrownBy(() -> opener.open(ROOT, CLUSTER, CONFIG, (_, _, _) -> {})).isInstanceOfSatisfying(DiskRefused.class,
                refused -> assertThat(refused.reason()).isEqualTo(DiskRefused.Reason.IO_ERROR));
        try (DiskStore again = opener.open(ROOT, CLUSTER, CONFIG, (_, _, _) -> {})) {
            assertThat(again.replayStatus().needsComparison()).isTrue();
            assertThat(verify(again, 1)).isInstanceOf(ShardVerification.Absent.class);
            assertThat(verify(again, 2)).isInstanceOf(ShardVerification.Intact.class);
            assertThat(verify(again, 3)).isInstanceOf(ShardVerification.Intact.class);
            assertThat(get(put(again, 1))).as("its repair").isInstanceOf(WriteResult.Stored.class);
        }
        disk.assertNothingOpen();
    }

    @Test
    @DisplayName("an index that does not open because the disk is full is kept, and opens when there is space")
    void keepsTheIndexOfAFullDisk() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        store.close();
        indexes.full(true);
        assertThatThrownBy(this::open).isInstanceOf(DiskRefused.class).hasMessageContaining("is full");
        assertThat(disk.list(new DiskLayout(ROOT).quarantine())).isEmpty();
        indexes.full(false);
        store = open();
        assertThat(store.replayStatus().indexRebuilt()).isFalse();
        store.close();
    }

    // ---- hung I/O

    @Test
    @DisplayName("a write that hangs past its deadline fails the disk, answers who waits, and costs no further thread")
    void hungWriteFailsTheDiskAtItsDeadline() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        disk.hang();
        CompletableFuture<WriteResult> hanging = put(store, 2);
        CompletableFuture<WriteResult> large = putLarge(store, 3);
        store.tick();
        assertThat(store.stats().state()).as("before the deadline").isEqualTo(DiskState.HEALTHY);
        assertThat(hanging).isNotDone();
        tickPastDeadlineUntil(store, hanging, large);
        assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        assertThat(get(hanging)).as("it may have happened").isInstanceOf(WriteResult.Indeterminate.class);
        assertThat(get(large)).isInstanceOf(WriteResult.Indeterminate.class);
        long threads = 0;
        for (int i = 10; i < 500; i++) {
            assertThat(get(put(store, i))).isInstanceOf(WriteResult.Unavailable.class);
            store.tick();
            // Each of the disk's tasks has begun by then, on a thread that it keeps.
            threads = i == 100 ? threadsOfTheDisk() : threads;
        }
        assertThat(threadsOfTheDisk()).as("threads given up are not replaced").isLessThanOrEqualTo(threads);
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
        tickPastDeadlineUntil(store, hanging);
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
        tickPastDeadlineUntil(store, hanging);
        assertThat(get(hanging)).isInstanceOf(ShardRead.Unavailable.class);
        assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        disk.resume();
        store.close();
        disk.assertNothingOpen();
        assertThat(memory.inUse()).as("a read that comes back late gives its memory back").isZero();
    }

    @Test
    @DisplayName("a read that hangs on a disk that is FAILED already is answered at its deadline too")
    void hungReadOfAFailedDiskIsAnsweredAtItsDeadline() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        store.fail("a test");
        disk.hangReads();
        CompletableFuture<ShardRead> hanging = store.read(Shards.id(1), 0, 3000);
        tickPastDeadlineUntil(store, hanging);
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
        // Time alone does not do: a writer that is late at the disk would find it well again.
        await().until(() -> disk.hangs("log-"));
        tickPastDeadlineUntil(store, hanging);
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

    /** The disk's threads take what they are given a moment later: time goes on until the deadline has struck for all. */
    private void tickPastDeadlineUntil(DiskStore store, CompletableFuture<?>... answered) {
        for (int i = 0; i < 1_000_000 && !CompletableFuture.allOf(answered).isDone(); i++) {
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            store.tick();
            Thread.onSpinWait();
        }
    }

    private static long threadsOfTheDisk() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("(log|read|file|feed|make|care|watch)-disk.*"))
                .count();
    }

    // ---- quarantine of a large shard

    @Test
    @DisplayName("D20: a power cut at any moment of the quarantine of a large shard leaves it damaged or quarantined, and it can be repaired")
    void powerCutInTheQuarantineOfALargeShard() throws Exception {
        prepareDamagedLargeShard();
        int cuts = 0;
        for (Loss loss : Loss.values()) {
            for (int at = 1; at < 40; at++) {
                FaultyDisk copy = disk.copy();
                MemoryIndexes with = indexes.copy();
                DiskStore store = open(copy, with);
                copy.cutPowerAt(at);
                QuarantineResult result = get(store.quarantine(Shards.id(7)));
                boolean cut = copy.powerIsCut();
                if (!cut) {
                    copy.cutPowerAt(1);
                }
                store.close();
                copy.powerOn(loss, at);
                with.crash(at);
                String when = "loss " + loss + ", cut at " + at;
                assertRepairable(copy, with, when, result instanceof QuarantineResult.Quarantined);
                cuts += cut ? 1 : 0;
            }
        }
        assertThat(cuts).isGreaterThan(3 * Loss.values().length);
    }

    private void assertRepairable(FaultyDisk on, MemoryIndexes with, String when, boolean acknowledged) throws Exception {
        DiskStore again = open(on, with);
        assertThat(again.stats().state()).as(when).isEqualTo(DiskState.HEALTHY);
        assertThat(again.replayStatus().damage()).as(when).isEmpty();
        ShardVerification found = verify(again, 7);
        assertThat(found).as(when).isNotInstanceOf(ShardVerification.Intact.class);
        if (found instanceof ShardVerification.Corrupt && again.stats().quarantinedCount() == 0) {
            assertThat(acknowledged).as(when + ": an acknowledged quarantine holds").isFalse();
            assertThat(get(again.quarantine(Shards.id(7)))).as(when).isInstanceOf(QuarantineResult.Quarantined.class);
        }
        assertThat(get(putLarge(again, 7))).as(when).isInstanceOf(WriteResult.Stored.class);
        assertThat(verify(again, 7)).as(when).isInstanceOf(ShardVerification.Intact.class);
        assertThat(verify(again, 8)).as(when).isInstanceOf(ShardVerification.Intact.class);
        again.close();
        on.assertNothingOpen();
    }

    @Test
    @DisplayName("D20: a full disk in the quarantine of a large shard loses nothing, and it is repaired when there is space")
    void fullDiskInTheQuarantineOfALargeShard() throws Exception {
        prepareDamagedLargeShard();
        for (Call call : List.of(Call.WRITE, Call.OPEN_NEW, Call.RENAME, Call.SYNC_DIRECTORY)) {
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            DiskStore store = open(copy, with);
            copy.failOn(call, path -> !path.toString().endsWith(".tmp"), 0, DiskIoException.Kind.NO_SPACE, false);
            QuarantineResult result = get(store.quarantine(Shards.id(7)));
            copy.noFault();
            assertThat(verify(store, 8)).as("%s: %s", call, result).isInstanceOf(ShardVerification.Intact.class);
            assertThat(store.stats().state()).as("%s: %s", call, result).isNotEqualTo(DiskState.FAILED);
            store.close();
            assertRepairable(copy, with, "no space for " + call, result instanceof QuarantineResult.Quarantined);
        }
    }

    /** Shard 7 is large and damaged, shard 8 large and whole. */
    private void prepareDamagedLargeShard() throws Exception {
        DiskStore store = open();
        assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
        assertThat(get(putLarge(store, 8))).isInstanceOf(WriteResult.Stored.class);
        store.close();
        Path file = largeFile(7);
        byte[] content = disk.content(file);
        content[LARGE / 2] ^= 1;
        disk.plant(file, content);
    }

    private Path largeFile(int number) throws DiskIoException {
        for (String made : disk.list(new DiskLayout(ROOT).large())) {
            Path directory = new DiskLayout(ROOT).large().resolve(made);
            for (String name : disk.list(directory)) {
                if (name.startsWith(DiskLayout.name(Shards.id(number)))) {
                    return directory.resolve(name);
                }
            }
        }
        throw new AssertionError("no file of shard " + number);
    }

    @Test
    @DisplayName("A large shard whose file somebody removed is lost in the inventory, before anyone reads it")
    void inventoryHasShardsWithoutTheirFilesAsLost() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
            assertThat(get(putLarge(store, 8))).isInstanceOf(WriteResult.Stored.class);
            assertThat(get(put(store, 9))).isInstanceOf(WriteResult.Stored.class);
            disk.unlink(largeFile(7));

            assertThat(get(store.list(Optional.empty(), 100))).filteredOn(ShardEntry::lost).extracting(ShardEntry::shard)
                    .containsExactly(Shards.id(7));
        }
    }
}
