package io.objectio.common.time;

import java.lang.management.ManagementFactory;

/** For tests of what something costs: other threads and processes do not count. */
public final class ProcessorTime {
    private ProcessorTime() {}

    /** That this thread spends on the work. */
    public static long processorNanos(Runnable work) {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.run();
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    }
}
