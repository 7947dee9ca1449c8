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
final class ReadRoom {
    /** What a client finds before it in the device's queue; enough that the device works while bytes are checked. */
    private static final int ROOM_BYTES = 3 * DiskStore.MAX_READ_BYTES;
    /** A read that is slow or hangs counts for so long. */
    private static final long TURN_NANOS = Duration.ofMillis(100).toNanos();

    /** Closed when the read has ended. */
    final class Turn implements AutoCloseable {
        private final int bytes;
        private final CountDownLatch begun = new CountDownLatch(1);
        private long since;

        private Turn(int bytes) { this.bytes = bytes; }

        @Override
        public void close() { leave(this); }
    }

    private final Ticker ticker;
    private final Queue<Turn> waiting = new ArrayDeque<>();
    /** The oldest first. */
    private final Queue<Turn> inside = new ArrayDeque<>();
    private int usedBytes;

    ReadRoom(Ticker ticker) { this.ticker = ticker; }

    /** Waits for room for at most {@link DiskStore#MAX_READ_BYTES}; a thread that is interrupted goes on without. */
    Turn enter(int bytes) {
        Turn turn = new Turn(bytes);
        join(turn);
        try {
            while (!turn.begun.await(TURN_NANOS, TimeUnit.NANOSECONDS)) {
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
        while (!inside.isEmpty() && now - inside.element().since >= TURN_NANOS) {
            usedBytes -= inside.remove().bytes;
        }
        while (!waiting.isEmpty() && usedBytes + waiting.element().bytes <= ROOM_BYTES) {
            Turn next = waiting.remove();
            next.since = now;
            inside.add(next);
            usedBytes += next.bytes;
            next.begun.countDown();
        }
    }
}
