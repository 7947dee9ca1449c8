package io.objectio.osd.store;

import com.sun.management.OperatingSystemMXBean;
import io.objectio.common.time.Ticker;
import java.lang.management.ManagementFactory;

/**
 * Says when this process has lately used more than {@value #SHARE} of its processors: all of it, compilers and collector too. A low priority is not enough
 * to keep out of clients' way, as a container or a virtual machine that uses up its quota is stopped as a whole (docs/decisions/0014). Threads: any.
 */
final class ProcessorShare {
    /** The rest is for what is charged to the same quota and not to us: the kernel's threads, a virtual disk. */
    private static final double SHARE = 0.75;
    /** Either way, of all processors. Linux counts in hundredths of a second, and a quota holds for a tenth. */
    private static final long REMEMBERED_NANOS = 10_000_000;
    /** A look adds up all threads. */
    private static final long LOOK_NANOS = 3_000_000;

    private final Ticker ticker;
    private final Ticker used;
    private final int processors;
    private long lookedAt;
    private long usedThen;
    private double overNanos;

    /** used: the processor time of the process. */
    ProcessorShare(Ticker ticker, Ticker used, int processors) {
        this.ticker = ticker;
        this.used = used;
        this.processors = processors;
        this.lookedAt = ticker.nanos();
    }

    static ProcessorShare ofThisProcess(Ticker ticker) {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new ProcessorShare(ticker, system::getProcessCpuTime, system.getAvailableProcessors());
    }

    /** How long the process would have to rest to be within its share again; zero if it is. */
    synchronized long restNanos() {
        long now = ticker.nanos();
        if (now - lookedAt >= LOOK_NANOS) {
            long usedNow = used.nanos();
            double more = (double) (usedNow - usedThen) / processors - SHARE * (now - lookedAt);
            overNanos = Math.clamp(overNanos + more, -REMEMBERED_NANOS, REMEMBERED_NANOS);
            lookedAt = now;
            usedThen = usedNow;
        }
        return (long) Math.max(0, overNanos / SHARE);
    }
}
