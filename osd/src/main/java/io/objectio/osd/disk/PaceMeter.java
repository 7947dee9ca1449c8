package io.objectio.osd.disk;

import io.objectio.common.time.Ticker;
import java.time.Duration;
import java.util.Arrays;

/** How long one kind of call took: the middle of the newest 256 of the last minute. Threads: any. */
public final class PaceMeter {
    private static final int KEPT = 256;
    /** Fewer say nothing. */
    static final int MIN_SAMPLES = 20;
    /** But for so many of a second or more, one after the other: no minute holds many such. Calls at one time may have waited for a disk to spin up. */
    private static final int LONG_IN_A_ROW = 3;
    private static final int LONG_MICROS = 1_000_000;
    private static final long RECENT_NANOS = Duration.ofMinutes(1).toNanos();

    private final Ticker ticker;
    private final long[] endedAt = new long[KEPT];
    private final int[] micros = new int[KEPT];
    private long count;

    public PaceMeter(Ticker ticker) { this.ticker = ticker; }

    /** A call that began then has ended now. */
    void ended(long beganNanos) {
        long now = ticker.nanos();
        synchronized (this) {
            int place = (int) (count++ % KEPT);
            endedAt[place] = now;
            micros[place] = Math.clamp((now - beganNanos) / 1000, 1, Integer.MAX_VALUE);
        }
    }

    /** In microseconds; 0 if there were too few. */
    public synchronized int middle() {
        long now = ticker.nanos();
        int filled = (int) Math.min(count, KEPT);
        int[] recent = new int[filled];
        int kept = 0;
        int inARow = 0;
        long lastEnd = 0;
        for (long number = count - filled; number < count; number++) {
            int i = (int) (number % KEPT);
            if (now - endedAt[i] < RECENT_NANOS) {
                recent[kept++] = micros[i];
                if (micros[i] < LONG_MICROS) {
                    inARow = 0;
                } else if (inARow == 0 || endedAt[i] - lastEnd >= micros[i] * 1000L) {
                    inARow++;
                    lastEnd = endedAt[i];
                }
            }
        }
        if (kept < MIN_SAMPLES && inARow < LONG_IN_A_ROW) {
            return 0;
        }
        Arrays.sort(recent, 0, kept);
        return recent[kept / 2];
    }
}
