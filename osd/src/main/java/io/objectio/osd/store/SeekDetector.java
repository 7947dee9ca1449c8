package io.objectio.osd.store;

/**
 * Finds out whether a device seeks, by the time that it takes for requests. Linux cannot say: it calls most virtual disks rotational.
 *
 * <p>A request counts from the end of the one before it, so a queue is no seek. Threads: any; {@link #seeks} takes no lock.
 */
final class SeekDetector {
    /** Half a turn of a platter. */
    private static final long SEEK_NANOS = 4_000_000;
    /** This and the next are of slow flash. */
    private static final long NANOS_PER_BYTE = 2;
    private static final long NANOS_PER_REQUEST = 250_000;
    /** Of the newest 32. A cache answers some at once, and on flash a thread wakes late for some. */
    private static final int SLOW_TO_BEGIN = 20;
    private static final int SLOW_TO_END = 4;
    private long endedAt;
    /** A bit for each of the newest. */
    private int slow;
    private volatile boolean seeks;

    /** Times are a ticker's. */
    SeekDetector(long now) { this.endedAt = now; }

    /** So many requests, one after the other and of so many bytes together, have ended now. True if that changed its mind. */
    synchronized boolean ended(long began, long now, long bytes, int requests) {
        long took = Math.min(now - began, now - endedAt);
        endedAt = now;
        slow = slow << 1 | (took > SEEK_NANOS + bytes * NANOS_PER_BYTE + requests * NANOS_PER_REQUEST ? 1 : 0);
        int count = Integer.bitCount(slow);
        boolean turns = seeks ? count <= SLOW_TO_END : count >= SLOW_TO_BEGIN;
        if (turns) {
            seeks = !seeks;
        }
        return turns;
    }

    boolean seeks() { return seeks; }
}
