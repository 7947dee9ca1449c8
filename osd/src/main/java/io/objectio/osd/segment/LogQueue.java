package io.objectio.osd.segment;

import io.objectio.common.id.ShardId;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What waits for the writer of a log, bounded by count and by bytes. Entries that are offered together arrive together: one by one, the first would wake the writer and
 * get a sync of its own. Threads: any; each entry is given out once.
 */
final class LogQueue {
    record Waiting(LogEntry entry, CompletableFuture<LogOutcome> outcome) {}

    private final long maxBytes;
    /** An empty list only ends a wait. */
    private final BlockingQueue<List<Waiting>> offered;
    /** Out of offered, and not given out yet. */
    private final Deque<Waiting> ahead = new ConcurrentLinkedDeque<>();
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean closed;

    LogQueue(LogConfig config) {
        this.maxBytes = config.maxQueueBytes();
        this.offered = new ArrayBlockingQueue<>(config.maxQueueEntries());
    }

    /** All of them or, where it is full or closed, none. */
    boolean offer(List<Waiting> together) {
        long more = 0;
        for (Waiting waiting : together) {
            more += waiting.entry().waitingBytes();
        }
        boolean taken = bytes.getAndAdd(more) <= maxBytes && !closed && offered.offer(together) && !(closed && offered.remove(together));
        if (!taken) {
            bytes.addAndGet(-more);
        }
        return taken;
    }

    /** The next one, if there is any now. */
    Optional<Waiting> poll() {
        Waiting next = ahead.poll();
        while (next == null) {
            List<Waiting> together = offered.poll();
            if (together == null) {
                return Optional.empty();
            }
            ahead.addAll(together);
            next = ahead.poll();
        }
        bytes.addAndGet(-next.entry().waitingBytes());
        return Optional.of(next);
    }

    /** The same, after waiting for one at most so long, or until {@link #wake}. */
    Optional<Waiting> poll(long millis) throws InterruptedException {
        if (ahead.isEmpty()) {
            Optional.ofNullable(offered.poll(millis, TimeUnit.MILLISECONDS)).ifPresent(ahead::addAll);
        }
        return poll();
    }

    /** Of the next ones, which were offered together with the last that was given out. */
    List<ShardId> shardsAhead() {
        return ahead.stream().map(waiting -> waiting.entry().shard()).toList();
    }

    /** It is the next one again. */
    void putBack(Waiting waiting) {
        bytes.addAndGet(waiting.entry().waitingBytes());
        ahead.addFirst(waiting);
    }

    /** A full queue needs no waking. */
    void wake() { boolean _ = offered.offer(List.of()); }

    /** It takes no more; what it has is still given out. */
    void close() {
        closed = true;
        wake();
    }

    boolean isClosed() { return closed; }

    boolean isEmpty() { return ahead.isEmpty() && offered.isEmpty(); }
}
