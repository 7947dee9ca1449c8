package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** A client that asks about sixty times a second, whatever else happens, and keeps how long each answer took. */
final class LatencyProbe implements AutoCloseable {
    private static final long PAUSE_NANOS = 15_000_000;

    private final LongConsumer get;
    private final List<Long> micros = new ArrayList<>();
    private final Thread thread;
    private volatile boolean stopped;

    /** get: reads the object of this number. */
    LatencyProbe(LongConsumer get) {
        this.get = get;
        this.thread = Thread.ofPlatform().daemon().name("latency-probe").start(this::run);
    }

    private void run() {
        for (long number = 0; !stopped; number++) {
            long before = Ticker.system().nanos();
            get.accept(number * 7919);
            synchronized (micros) {
                micros.add((Ticker.system().nanos() - before) / 1000);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** The 99th percentile of what was measured since the last call, in milliseconds. Fails if a request has. */
    double p99() {
        assertThat(thread.isAlive()).as("all GETs were answered; the failure of one is printed above").isTrue();
        synchronized (micros) {
            List<Long> sorted = micros.stream().sorted().toList();
            micros.clear();
            return sorted.isEmpty() ? 0 : sorted.get((int) (sorted.size() * 0.99)) / 1000.0;
        }
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
