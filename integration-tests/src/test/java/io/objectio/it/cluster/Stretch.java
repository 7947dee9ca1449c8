package io.objectio.it.cluster;

import io.objectio.common.time.Ticker;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** How long a fault or a measurement lasts. Not for waiting until something is so. */
public final class Stretch {
    private Stretch() {}

    /** All of it, unless the thread is interrupted: a single park ends at once where an earlier wait has left its permit. */
    public static void of(Duration time) {
        Ticker ticker = Ticker.system();
        long end = ticker.nanos() + time.toNanos();
        for (long left = time.toNanos(); left > 0 && !Thread.currentThread().isInterrupted(); left = end - ticker.nanos()) {
            LockSupport.parkNanos(left);
        }
    }
}
