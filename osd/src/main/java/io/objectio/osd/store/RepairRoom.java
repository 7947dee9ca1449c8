package io.objectio.osd.store;

import io.objectio.common.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the bytes that repair has under way on one device, first come first served. Who leaves lets in those that fit, so a thread is woken once: a fair
 * semaphore also wakes the one behind it, for nothing. Threads: any.
 */
final class RepairRoom {
    /** Closed when the read or write has ended. */
    final class Turn implements AutoCloseable {
        private final long bytes;
        private final CountDownLatch begun = new CountDownLatch(1);
        private long since;

        private Turn(long bytes) { this.bytes = bytes; }

        @Override
        public void close() { leave(this); }
    }

    private final Ticker ticker;
    private final long roomBytes;
    private final long turnNanos;
    private final Queue<Turn> waiting = new ArrayDeque<>();
    /** The oldest first. */
    private final Queue<Turn> inside = new ArrayDeque<>();
    private long usedBytes;

    /** longestTurn: what is slow or hangs counts for so long. */
    RepairRoom(Ticker ticker, long roomBytes, Duration longestTurn) {
        this.ticker = ticker;
        this.roomBytes = roomBytes;
        this.turnNanos = longestTurn.toNanos();
    }

    /** Waits for room, for all of it at most; a thread that is interrupted goes on without. */
    Turn enter(long bytes) {
        Turn turn = new Turn(Math.min(bytes, roomBytes));
        join(turn);
        try {
            while (!turn.begun.await(turnNanos, TimeUnit.NANOSECONDS)) {
                letIn();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return turn;
    }

    private synchronized void join(Turn turn) {
        waiting.add(turn);
        letIn();
    }

    private synchronized void leave(Turn turn) {
        if (inside.remove(turn)) {
            usedBytes -= turn.bytes;
        } else {
            waiting.remove(turn);
        }
        letIn();
    }

    private synchronized void letIn() {
        long now = ticker.nanos();
        while (!inside.isEmpty() && now - inside.element().since >= turnNanos) {
            usedBytes -= inside.remove().bytes;
        }
        while (!waiting.isEmpty() && usedBytes + waiting.element().bytes <= roomBytes) {
            Turn turn = waiting.remove();
            turn.since = now;
            inside.add(turn);
            usedBytes += turn.bytes;
            turn.begun.countDown();
        }
    }
}
