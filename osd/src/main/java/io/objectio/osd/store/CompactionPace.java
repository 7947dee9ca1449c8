package io.objectio.osd.store;

import io.objectio.osd.segment.CopyPace;
import java.util.function.BooleanSupplier;

/**
 * Bytes that compaction may move, filled by the disk's tick with so many a second. What one record takes beyond what is there is owed, and the next one
 * waits for it. Threads: any.
 */
final class CompactionPace implements CopyPace {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final long bytesPerSecond;
    private final BooleanSupplier allowed;
    private long allowance;
    private long filledAt;
    private boolean stopped;

    /** @param allowed whether the disk still takes writes */
    CompactionPace(long bytesPerSecond, long now, BooleanSupplier allowed) {
        this.allowed = allowed;
        this.bytesPerSecond = bytesPerSecond;
        this.filledAt = now;
    }

    /** Time has passed; times: of the usual, more where space is short and 0 to stand still. Never more than two seconds' worth is there. */
    synchronized void fill(long now, int times) {
        long elapsed = Math.min(now - filledAt, 2 * NANOS_PER_SECOND);
        filledAt = now;
        allowance = Math.min(2 * bytesPerSecond * times,
                allowance + Math.round(elapsed / (double) NANOS_PER_SECOND * bytesPerSecond * times));
        notifyAll();
    }

    @Override
    public synchronized boolean await(int bytes) {
        try {
            while (allowance <= 0 && !stopped && allowed.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        allowance -= bytes;
        return !stopped && allowed.getAsBoolean();
    }

    /** Whoever waits is sent away, and everybody after. */
    synchronized void stop() {
        stopped = true;
        notifyAll();
    }
}
