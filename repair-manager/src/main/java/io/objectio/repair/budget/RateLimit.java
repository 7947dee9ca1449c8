package io.objectio.repair.budget;

/**
 * Bytes per second, as a debt: whoever goes takes its bytes at once, and the next waits until they are paid. So a piece larger than a second's worth
 * passes too, and nothing is saved up while nobody goes. 0: no limit. Times are nanoseconds of a ticker. Under its owner's lock.
 */
public final class RateLimit {
    private long bytesPerSecond;
    /** The limit under which the last bytes went. */
    private long wentUnder;
    private long freeAt;
    private boolean used;

    public RateLimit(long bytesPerSecond) { this.bytesPerSecond = bytesPerSecond; }

    /** The bytes that are owed are paid at the new rate, but no slower than they were let through; without a limit none are owed. */
    public void limit(long perSecond, long now) {
        long wait = waitNanos(now);
        if (wait > 0 && perSecond != bytesPerSecond) {
            freeAt = perSecond == 0
                    ? now
                    : now + (long) ((double) wait * Math.max(wentUnder, bytesPerSecond) / Math.max(wentUnder, perSecond));
        }
        bytesPerSecond = perSecond;
    }

    public long limit() { return bytesPerSecond; }

    /** Was there a debt at any time since then? */
    public boolean usedSince(long then) { return used && freeAt - then > 0; }

    /** Nanoseconds until somebody may go; 0: now. */
    public long waitNanos(long now) {
        return bytesPerSecond == 0 || !used ? 0 : Math.max(0, freeAt - now);
    }

    /** Bytes that were let through have not gone after all. */
    public void refund(long bytes) {
        if (bytesPerSecond > 0) {
            freeAt -= (long) (bytes * 1e9 / Math.max(wentUnder, bytesPerSecond));
        }
    }

    public void went(long bytes, long now) {
        if (bytesPerSecond > 0) {
            long from = used ? Math.max(now, freeAt) : now;
            freeAt = from + (long) (bytes * 1e9 / bytesPerSecond);
            wentUnder = bytesPerSecond;
            used = true;
        }
    }
}
