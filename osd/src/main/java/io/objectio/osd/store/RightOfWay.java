package io.objectio.osd.store;

import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIoException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets clients' reads of one device go before the work of repair, within milliseconds; the repair manager's own pace takes seconds (docs/decisions/0014, 0033, 0041, 0057, 0058).
 *
 * <pre>
 * a read or write for repair, where          does
 * no client has read for two seconds         go at once
 * the device seeks, and another is at work   wait for its end, or for half a second of it
 * it is a read, and 4 MiB are being read     wait for some of it to end; what is slow or hangs counts for a tenth of a second
 * it is a write, and two are not synced yet  wait for one of the syncs, for as long; go on with 704 KiB at most, if syncs are cheap
 * a client reads, or processors are short    wait, for at most 10 ms a MiB
 * </pre>
 *
 * <p>So clients cannot stop a repair, however many they are. At a device that seeks, those who write are clients too.
 *
 * <p>Threads: any. A client's read takes no lock here: a thread of low priority might hold it.
 */
final class RightOfWay {
    /** What a client finds before it in the device's queue; with one read the device waits for a thread after each, and four were no faster. */
    private static final int READ_ROOM_BYTES = 2 * DiskStore.MAX_READ_BYTES;
    /** With one, the device waits for threads between the steps of a sync, which cost a tenth of the rate. */
    private static final int WRITES_AT_ONCE = 2;
    /** A third of a piece, in whole granules. A device may answer no read while it flushes, which takes a virtual disk 1 to 1.5 ms a MiB, and two writes may share a flush. */
    private static final int SYNC_BYTES = 704 << 10;
    /** What the bytes of such a step take. Where an empty sync takes longer, as on flash without a capacitor, steps spare clients little and cost much of the rate. */
    private static final long DEAR_SYNC_NANOS = 1_000_000;
    private static final Duration ROOM_TURN = Duration.ofMillis(100);
    /** Some sixty seeks. */
    private static final Duration ARM_TURN = Duration.ofMillis(500);
    private static final long CLIENTS_NANOS = Duration.ofSeconds(2).toNanos();
    /** Longer than the pauses between a rebuild's writes, and than a tick of the disk. */
    private static final long REPAIR_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long PATIENCE_NANOS_PER_BYTE = 10;
    /** About a read of a small shard. */
    private static final long STEP_NANOS = 500_000;

    /** A device takes longer to write and flush a byte than to read it. */
    private static final long WRITE_WEIGHT = 2;

    private static final Logger log = LoggerFactory.getLogger(RightOfWay.class);

    interface Work<T, E extends Exception> {
        T get() throws E;
    }

    private final String disk;
    private final Ticker ticker;
    private final LongSupplier shortestSync;
    private final LongSupplier processorsRest;
    private final LongConsumer pause;
    private final RepairRoom reads;
    /** Counts writes, not their bytes. */
    private final RepairRoom writes;
    /** Of a device that seeks: a room for one. */
    private final RepairRoom arm;
    private final SeekDetector device;
    private final ReadAheadChoice ahead;
    private final AtomicInteger clientsReading = new AtomicInteger();
    private final AtomicInteger callsOfRepair = new AtomicInteger();
    private final AtomicBoolean compacting = new AtomicBoolean();
    private volatile long clientAt;
    private volatile long repairWroteAt;

    /**
     * @param disk           one on the device, for the log
     * @param shortestSync   of the device, in nanoseconds; zero while it is not known
     * @param processorsRest as {@link ProcessorShare#restNanos}
     * @param pause          holds its thread for about so many nanoseconds
     */
    RightOfWay(String disk, Ticker ticker, LongSupplier shortestSync, LongSupplier processorsRest, LongConsumer pause) {
        this.disk = disk;
        this.ticker = ticker;
        this.reads = new RepairRoom(ticker, READ_ROOM_BYTES, ROOM_TURN);
        this.writes = new RepairRoom(ticker, WRITES_AT_ONCE, ROOM_TURN);
        this.arm = new RepairRoom(ticker, 1, ARM_TURN);
        this.device = new SeekDetector(ticker.nanos());
        this.ahead = new ReadAheadChoice(ticker);
        this.shortestSync = shortestSync;
        this.processorsRest = processorsRest;
        this.pause = pause;
        this.clientAt = ticker.nanos() - CLIENTS_NANOS;
        this.repairWroteAt = ticker.nanos() - REPAIR_NANOS;
    }

    /** A client's read has begun; gives it back. */
    <T> CompletableFuture<T> ofClient(CompletableFuture<T> read) {
        clientAt = ticker.nanos();
        if (!read.isDone()) {
            clientsReading.incrementAndGet();
            CompletableFuture<T> _ = read.whenComplete((_, _) -> clientsReading.decrementAndGet());
        }
        return read;
    }

    void clientWrites() {
        if (seeks()) {
            clientAt = ticker.nanos();
        }
    }

    boolean seeks() { return device.seeks(); }

    ReadAheadChoice ahead() { return ahead; }

    /** Runs all that one call of repair does at the disk, on this thread: index, head and directory take seeks as the bytes do. */
    <T, E extends Exception> T withArm(Work<T, E> work) throws E {
        callsOfRepair.incrementAndGet();
        try {
            if (!seeks() || noClients()) {
                return work.get();
            }
            try (RepairRoom.Turn _ = arm.enter(1)) {
                return work.get();
            }
        } finally {
            callsOfRepair.decrementAndGet();
        }
    }

    boolean seeksForRepair() { return seeks() && callsOfRepair.get() > 0; }

    /** {@link #forRepair(int, int, Work)} of one request. */
    <T, E extends Exception> T forRepair(int bytes, Work<T, E> read) throws E {
        return forRepair(bytes, 1, read);
    }

    /**
     * Runs requests for at most {@link DiskStore#MAX_READ_BYTES} on this thread, when their turn has come. It should be the disk's part alone: the device is idle
     * while those whose turn it is look something up.
     */
    <T, E extends Exception> T forRepair(int bytes, int requests, Work<T, E> read) throws E {
        if (noClients()) {
            return timed(bytes, requests, read);
        }
        try (RepairRoom.Turn _ = reads.enter(bytes)) {
            giveWay(bytes * PATIENCE_NANOS_PER_BYTE);
            return timed(bytes, requests, read);
        }
    }

    private <T, E extends Exception> T timed(long bytes, int requests, Work<T, E> work) throws E {
        long began = ticker.nanos();
        T result = work.get();
        if (device.ended(began, ticker.nanos(), bytes, requests)) {
            log.info("repair's requests beside clients go {} disk={}", seeks() ? "one at a time" : "several at a time", disk);
        }
        if (seeks()) {
            ahead.deviceSeeks();
        }
        return result;
    }

    /** Whether shards are being rebuilt onto the device. */
    boolean repairWrites() { return ticker.nanos() - repairWroteAt < REPAIR_NANOS; }

    /** How many rebuilt bytes may share a sync now: any number where a sync costs more than its bytes do. */
    int syncBytes() {
        return noClients() || seeks() || shortestSync.getAsLong() > DEAR_SYNC_NANOS ? Integer.MAX_VALUE : SYNC_BYTES;
    }

    /**
     * Writes a piece of a rebuilt shard on this thread. Beside clients it goes in steps of {@link #syncBytes}, each synced in its turn:
     * else the next flush of the device, whoever asks for it, would take as long as all such pieces together.
     *
     * @return whether the file was synced after the piece
     */
    boolean writeForRepair(DiskFile file, ByteBuffer piece, long offset) throws DiskIoException {
        repairWroteAt = ticker.nanos();
        if (noClients()) {
            file.write(piece, offset);
            return false;
        }
        for (int done = 0; done < piece.remaining();) {
            ByteBuffer step = piece.slice(piece.position() + done, Math.min(syncBytes(), piece.remaining() - done));
            long at = offset + done;
            done += withArm(() -> writeAndSync(file, step, at));
        }
        return true;
    }

    private int writeAndSync(DiskFile file, ByteBuffer step, long offset) throws DiskIoException {
        int bytes = step.remaining();
        try (RepairRoom.Turn _ = writes.enter(1)) {
            giveWay(bytes * PATIENCE_NANOS_PER_BYTE);
            return timed(WRITE_WEIGHT * bytes, 1, () -> {
                file.write(step, offset);
                file.sync();
                return bytes;
            });
        }
    }

    /**
     * Gives rebuilt shards to a log on this thread, when their turn has come. It lasts until all of them are answered in any way, which is not waited for.
     *
     * @param bytes of all of them, about {@link #syncBytes} at most
     */
    <T> List<CompletableFuture<T>> logForRepair(long bytes, Supplier<List<CompletableFuture<T>>> append) {
        repairWroteAt = ticker.nanos();
        if (noClients()) {
            return append.get();
        }
        RepairRoom.Turn turn = (seeks() ? arm : writes).enter(1);
        List<CompletableFuture<T>> answers = List.of();
        try {
            giveWay(bytes * PATIENCE_NANOS_PER_BYTE);
            answers = append.get();
            return answers;
        } finally {
            CompletableFuture<Void> _ = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                    .whenComplete((_, _) -> turn.close());
        }
    }

    /** Before compaction moves so many bytes. It takes no room: its own pace is far below what a device can do. */
    void beforeCompaction(int bytes) {
        if (!noClients()) {
            giveWay(bytes * PATIENCE_NANOS_PER_BYTE);
        }
    }

    /** Runs a compaction that needs most of a segment's size before it gives any back, or leaves it out: the disks of a device share one reserve. */
    void unlessAnotherDiskDoes(Runnable compaction) {
        if (compacting.compareAndSet(false, true)) {
            try {
                compaction.run();
            } finally {
                compacting.set(false);
            }
        }
    }

    private boolean noClients() { return ticker.nanos() - clientAt >= CLIENTS_NANOS; }

    /** For processors in one pause: each waking costs some of what it waits for. */
    private void giveWay(long patienceNanos) {
        long left = patienceNanos;
        while (left >= STEP_NANOS) {
            long rest = processorsRest.getAsLong();
            if (rest == 0 && clientsReading.get() == 0) {
                return;
            }
            long nanos = Math.clamp(rest, STEP_NANOS, left);
            long before = ticker.nanos();
            pause.accept(nanos);
            left -= Math.max(nanos, ticker.nanos() - before);
        }
    }
}
