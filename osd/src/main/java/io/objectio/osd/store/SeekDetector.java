package io.objectio.osd.store;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a device seeks, by the time that it takes for the requests of repair. Linux cannot say: it calls most virtual disks rotational.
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
    private static final Logger log = LoggerFactory.getLogger(SeekDetector.class);

    private final String disk;
    private long endedAt;
    /** A bit for each of the newest. */
    private int slow;
    private volatile boolean seeks;

    /** disk: one on the device, for the log. Times are a ticker's. */
    SeekDetector(String disk, long now) {
        this.disk = disk;
        this.endedAt = now;
    }

    /** So many requests, one after the other and of so many bytes together, have ended now. */
    synchronized void ended(long began, long now, long bytes, int requests) {
        long took = Math.min(now - began, now - endedAt);
        endedAt = now;
        slow = slow << 1 | (took > SEEK_NANOS + bytes * NANOS_PER_BYTE + requests * NANOS_PER_REQUEST ? 1 : 0);
        int count = Integer.bitCount(slow);
        if (seeks ? count <= SLOW_TO_END : count >= SLOW_TO_BEGIN) {
            seeks = !seeks;
            log.info("repair's requests beside clients go {} disk={} slowRequests={} of={}", seeks ? "one at a time" : "several at a time",
                    disk, count, Integer.SIZE);
        }
    }

    boolean seeks() { return seeks; }
}
