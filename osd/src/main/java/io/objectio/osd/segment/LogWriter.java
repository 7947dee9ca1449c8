package io.objectio.osd.segment;

import io.objectio.common.buffer.Payload;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.ReplayPosition;
import io.objectio.osd.segment.LogQueue.Waiting;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one writer of a disk's log. What queued while the last sync ran is the next group: one gathering write, one sync, then the table in
 * memory, then the acknowledgements. There is no timer in that path.
 *
 * <p>Invariants: a group is written only after the one before it is synced, so at most the last group of a log is torn; nothing is published
 * or acknowledged before its group is synced; after a failed write or sync nothing is ever written again.
 *
 * <p>Threads: {@link #submit} from any; {@link #runOnce} on one thread, which {@link #start} makes. Futures complete on that thread.
 */
public final class LogWriter implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogWriter.class);
    private static final long CLOSE_MILLIS = 30_000;
    private static final long NOT_WORKING = Long.MIN_VALUE;
    /** With nothing to do at all; {@link LogQueue#wake} ends it. */
    private static final long IDLE_MILLIS = 10_000;

    private final String disk;
    private final LogConfig config;
    private final SegmentSet segments;
    private final SegmentMaker maker;
    private final DiskHealth health;
    private final Ticker ticker;
    private final BooleanSupplier present;
    private final LogQueue queue;
    private final GroupDraft group;
    /** Who waits for the group in the making. Only the writer changes it; {@link #giveUp} reads it while the writer hangs. */
    private final Queue<Waiting> taken = new ConcurrentLinkedQueue<>();
    /** What they are told once the group is synced, in the same order. */
    private final List<LogOutcome> decided = new ArrayList<>();
    private final Thread thread;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private Optional<Segment> current = Optional.empty();
    private long offset;
    private long nextGroup;
    private boolean markDue;
    private volatile long currentSegment = -1;
    private volatile long currentBytes;
    private volatile long currentFileBytes;
    private volatile boolean rollDue;
    private final AtomicLong syncedBytes = new AtomicLong();
    private volatile long workingSince = NOT_WORKING;
    private volatile Optional<String> broken = Optional.empty();

    /** @param present asked before a segment is opened: whether the directory is still the one that was opened */
    public LogWriter(String disk, LogConfig config, SegmentSet segments, SegmentMaker maker, ShardTable table, SegmentUse use,
            ReplayPosition end, DiskHealth health, Ticker ticker, BooleanSupplier present) {
        this.disk = disk;
        this.config = config;
        this.segments = segments;
        this.maker = maker;
        this.health = health;
        this.ticker = ticker;
        this.present = present;
        this.queue = new LogQueue(config);
        this.nextGroup = end.nextGroup();
        this.group = new GroupDraft(table, use, end.nextSequence());
        this.thread = Thread.ofPlatform().name("log-" + disk).daemon().unstarted(this::run);
    }

    public void start() { thread.start(); }

    /** Puts entries in the queue, for the same group as far as it has room. No outcomes if the queue is full, and then their payloads stay the caller's. */
    public List<CompletableFuture<LogOutcome>> submit(List<? extends LogEntry> entries) {
        List<Waiting> together = new ArrayList<>(entries.size());
        List<CompletableFuture<LogOutcome>> outcomes = new ArrayList<>(entries.size());
        for (LogEntry entry : entries) {
            outcomes.add(new CompletableFuture<>());
            together.add(new Waiting(entry, outcomes.getLast()));
        }
        return queue.offer(together) ? outcomes : List.of();
    }

    public Optional<CompletableFuture<LogOutcome>> submit(LogEntry entry) {
        Waiting waiting = new Waiting(entry, new CompletableFuture<>());
        return queue.offer(List.of(waiting)) ? Optional.of(waiting.outcome()) : Optional.empty();
    }

    private void run() {
        try {
            writeUntilClosed();
            endSegment();
        } finally {
            ended.complete(null);
        }
    }

    private void writeUntilClosed() {
        while (!queue.isClosed() || !queue.isEmpty()) {
            try {
                runOnce(marksNow() || rollDue ? config.idleMark().toMillis() : IDLE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                breakOff("the writer was interrupted");
                return;
            }
        }
    }

    /** After ENOSPC the mark waits for space or the next group: for its sake segment after segment would be begun, each taking what is left. */
    private boolean marksNow() {
        return markDue && broken.isEmpty() && (current.isPresent() || health.state().takesShards());
    }

    /** Cuts the open segment to what it holds. */
    private void endSegment() {
        try {
            maker.finish();
            if (current.isPresent()) {
                if (broken.isEmpty()) {
                    segments.truncate(current.get(), offset);
                }
                current.get().letGo();
            }
        } catch (DiskIoException e) {
            health.writeFailed(e);
        }
    }

    /** Writes one group of what waits, waiting for a first entry at most so long; with none, the empty group that carries the mark. */
    void runOnce(long waitMillis) throws InterruptedException {
        Optional<Waiting> first = queue.poll(waitMillis);
        workingSince = ticker.nanos();
        try {
            if (first.isEmpty() && !marksNow() && rollDue) {
                rollNow();
            }
            if (first.isEmpty() && (!marksNow() || queue.isClosed())) {
                return;
            }
            if (broken.isPresent()) {
                refuse(first, broken.get());
                return;
            }
            collect(first);
            if (!group.isEmpty() || first.isEmpty()) {
                writeGroup();
            }
            finishAll();
        } catch (DiskIoException e) {
            ioFailed(e);
        } catch (IndexException | RuntimeException | OutOfMemoryError e) {
            log.error("log writer failed disk={}", disk, e);
            health.report(DiskEvent.WRITE_ERROR, "log writer: " + e.getMessage());
            breakOff("log writer failed: " + e.getMessage());
        } finally {
            workingSince = NOT_WORKING;
        }
    }

    /**
     * With nothing to do and the mark written: cuts the segment to what it holds; the next group begins another. Not before that one is ready: who
     * writes meanwhile does not wait for it, as the segment in use still has room.
     */
    private void rollNow() throws DiskIoException {
        if (current.isPresent() && broken.isEmpty()) {
            if (!maker.startSmall()) {
                return;
            }
            segments.truncate(current.get(), offset);
            current.get().letGo();
            currentSegment = current.get().sequence() + 1;
            current = Optional.empty();
            currentBytes = 0;
            currentFileBytes = 0;
        }
        rollDue = false;
    }

    private void refuse(Optional<Waiting> first, String why) {
        for (Optional<Waiting> next = first; next.isPresent(); next = queue.poll()) {
            answer(next.get(), new LogOutcome.Refused(why));
        }
    }

    private void collect(Optional<Waiting> first) throws IndexException {
        // Taken before anything can fail, so that it gets an answer.
        first.ifPresent(taken::add);
        group.clear();
        Optional<Waiting> next = first;
        while (next.isPresent()) {
            LogEntry entry = next.get().entry();
            if (!group.knows(entry.shard())) {
                group.lookUp(queue.shardsAhead());
            }
            decided.add(group.decide(entry));
            next = queue.poll();
            if (next.isPresent() && !group.takes(next.get().entry(), config)) {
                queue.putBack(next.get());
                return;
            }
            next.ifPresent(taken::add);
        }
    }

    private void writeGroup() throws DiskIoException {
        int length = group.length();
        if (current.isEmpty() || offset + length > current.get().fileBytes()) {
            if (!present.getAsBoolean()) {
                throw new DiskIoException(DiskIoException.Kind.NOT_FOUND, "open a segment on", java.nio.file.Path.of(disk),
                        "the directory is away");
            }
            Segment next = maker.take(length);
            if (current.isPresent()) {
                current.get().letGo();
            }
            current = Optional.of(next);
            currentSegment = next.sequence();
            offset = SegmentHeader.GROUPS_AT;
            currentBytes = offset;
        }
        Segment segment = current.get();
        ByteBuffer[] buffers = group.finish(nextGroup, segment.seed(), offset);
        segment.file().writeDurably(buffers, offset);
        if (broken.isPresent()) {
            throw new DiskIoException(DiskIoException.Kind.FAILED, "write to", java.nio.file.Path.of(disk), broken.get());
        }
        long groupAt = offset;
        offset += length;
        syncedBytes.addAndGet(length);
        currentBytes = offset;
        currentFileBytes = segment.fileBytes();
        maker.inUse(offset, segment.fileBytes(), length);
        nextGroup++;
        // An empty group needs no mark after it.
        markDue = !group.isEmpty();
        group.publish(segment.sequence(), groupAt, offset, nextGroup);
    }

    private void finishAll() {
        for (LogOutcome outcome : decided) {
            answer(taken.remove(), outcome);
        }
        decided.clear();
    }

    private void answer(Waiting waiting, LogOutcome outcome) {
        waiting.entry().data().forEach(Payload::release);
        waiting.outcome().complete(outcome);
    }

    /** Out of space cuts the group back and goes on when there is space; away, or without a descriptor for a segment, nothing is written; anything else is the end of this log's writes. */
    private void ioFailed(DiskIoException failure) {
        if (failure.kind() == DiskIoException.Kind.NO_DESCRIPTOR
                || (failure.kind() == DiskIoException.Kind.NOT_FOUND && !present.getAsBoolean())) {
            answerAll(new LogOutcome.Refused(String.valueOf(failure.getMessage())));
            return;
        }
        health.writeFailed(failure);
        if (failure.kind() == DiskIoException.Kind.NO_SPACE) {
            try {
                if (current.isPresent()) {
                    segments.truncate(current.get(), offset);
                    current.get().letGo();
                    current = Optional.empty();
                }
                answerAll(new LogOutcome.NoSpace(String.valueOf(failure.getMessage())));
                return;
            } catch (DiskIoException e) {
                health.report(DiskEvent.WRITE_ERROR, "cutting back after ENOSPC: " + e.getMessage());
            }
        }
        breakOff(String.valueOf(failure.getMessage()));
    }

    private void breakOff(String why) {
        broken = Optional.of(why);
        answerAll(new LogOutcome.Unknown(why));
        refuse(queue.poll(), why);
    }

    private void answerAll(LogOutcome outcome) {
        while (!taken.isEmpty()) {
            answer(taken.remove(), outcome);
        }
        decided.clear();
    }

    /**
     * Ends this log from outside, because its thread hangs in the kernel: what is under way is answered as Unknown, what waits is refused. The
     * payloads that the writer has taken are released only if the call ever comes back.
     */
    public void giveUp(String why) {
        broken = Optional.of(why);
        taken.forEach(waiting -> waiting.outcome().complete(new LogOutcome.Unknown(why)));
        refuse(queue.poll(), why);
    }

    /** Since when the writer is at work on a group or on its segment, in ticker nanoseconds; empty while it waits for work. */
    public Optional<Long> workingSince() {
        long since = workingSince;
        return since == NOT_WORKING ? Optional.empty() : Optional.of(since);
    }

    /** The segment that is written now: all lower ones are closed. -1 before the first group of this start. */
    public long currentSegment() {
        return currentSegment;
    }

    /** Bytes of the segment that is written now; 0 before its first group. */
    public long currentBytes() { return currentBytes; }

    /** Bytes of its file; 0 before its first group. */
    public long currentFileBytes() { return currentFileBytes; }

    /** Asks the writer to end its segment when it has nothing to do. */
    public void roll() {
        rollDue = true;
        queue.wake();
    }

    /** Bytes of groups synced since start. */
    public long syncedBytes() { return syncedBytes.get(); }

    /** Completes when the writer's thread has ended after {@link #close}: from then on nothing is written. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Writes what waits, cuts the open segment to what it holds, and ends the thread. One that hangs in the kernel is left behind. */
    @Override
    public void close() {
        if (queue.isClosed()) {
            return;
        }
        queue.close();
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            giveUp("the log was closed while a write hung");
        } else {
            ended.complete(null); // also if it never began
        }
    }
}
