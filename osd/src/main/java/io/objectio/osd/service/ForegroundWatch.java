package io.objectio.osd.service;

import io.objectio.common.time.Ticker;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Foreground;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * How long gateways' requests took of late: the newest {@value #KEPT} of the last ten seconds. Few, so that who gives way to clients soon sees what that
 * has done. Threads: any.
 */
final class ForegroundWatch {
    private static final int KEPT = 256;
    /** Of few requests the slowest says nothing: it may be the only one, and repair would give way for as long as it is remembered. */
    private static final int SLOWEST_LEFT_OUT = 2;
    private static final long RECENT_NANOS = Duration.ofSeconds(10).toNanos();

    private final Ticker ticker;
    private final long[] endedAt = new long[KEPT];
    private final int[] micros = new int[KEPT];
    private final AtomicInteger running = new AtomicInteger();
    private long count;

    ForegroundWatch(Ticker ticker) { this.ticker = ticker; }

    /** Measures until the answer is there. What hung until its disk failed is no reason to rebuild that disk more slowly, and is left out. */
    <T> CompletableFuture<T> measured(CompletableFuture<T> answer) {
        long began = ticker.nanos();
        running.incrementAndGet();
        return answer.whenComplete((response, _) -> {
            running.decrementAndGet();
            if (!(response instanceof OsdResponse.Refused(var reason, _) && reason == OsdResponse.Reason.DISK_FAILED)) {
                ended(began);
            }
        });
    }

    private void ended(long began) {
        long now = ticker.nanos();
        synchronized (this) {
            int place = (int) (count++ % KEPT);
            endedAt[place] = now;
            micros[place] = (int) Math.min(Integer.MAX_VALUE, (now - began) / 1000);
        }
    }

    Foreground now(boolean seeks) {
        long now = ticker.nanos();
        int[] recent;
        synchronized (this) {
            int filled = (int) Math.min(count, KEPT);
            recent = new int[filled];
            int kept = 0;
            for (int i = 0; i < filled; i++) {
                if (now - endedAt[i] < RECENT_NANOS) {
                    recent[kept++] = micros[i];
                }
            }
            recent = Arrays.copyOf(recent, kept);
        }
        Arrays.sort(recent);
        int samples = recent.length;
        int p99 = Math.max(samples / 2, Math.min((int) (samples * 99L / 100), samples - 1 - SLOWEST_LEFT_OUT));
        return samples == 0
                ? new Foreground(running.get(), 0, 0, 0, seeks)
                : new Foreground(running.get(), samples, recent[samples / 2], recent[p99], seeks);
    }
}
