package io.objectio.common.metrics;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * How many platform threads there are, under the names of the Prometheus client. Its own collector also looks for deadlocks, and that stops all threads
 * twice in each scrape: for up to 6 ms on busy processors.
 */
final class ThreadCounts {
    private ThreadCounts() {}

    static void addTo(MetricsRegistry metrics) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        metrics.gauge("jvm_threads_current", "Platform threads that are alive.", sample -> sample.is(threads.getThreadCount()));
        metrics.gauge("jvm_threads_daemon", "Daemon threads among them.", sample -> sample.is(threads.getDaemonThreadCount()));
        metrics.gauge("jvm_threads_peak", "The most that were alive at one time.", sample -> sample.is(threads.getPeakThreadCount()));
        metrics.counted("jvm_threads_started_total", "Platform threads that were started.",
                sample -> sample.is((double) threads.getTotalStartedThreadCount()));
    }
}
