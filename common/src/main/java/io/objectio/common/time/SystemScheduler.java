package io.objectio.common.time;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.exit.Halt;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The real scheduler: one daemon thread. A repeated action that finds no memory or no thread ends the process, as a full heap does: it would never run again, and
 * the daemon would look well while it notices nothing.
 */
public final class SystemScheduler implements Scheduler {
    private static final Logger log = LoggerFactory.getLogger(SystemScheduler.class);

    private final ScheduledExecutorService executor;
    private final Runnable halt;

    public SystemScheduler(String name) { this(name, () -> Halt.now(ExitCode.FAILED)); }

    SystemScheduler(String name, Runnable halt) {
        this.halt = halt;
        ScheduledThreadPoolExecutor one = new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name(name).daemon().factory());
        // most timers are cancelled: without this the thread wakes up for each of them all the same
        one.setRemoveOnCancelPolicy(true);
        this.executor = one;
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable action) {
        ScheduledFuture<?> future = executor.schedule(guarded(action), delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    @Override
    public Cancellable repeat(Duration delay, Runnable action) {
        ScheduledFuture<?> future = executor.scheduleWithFixedDelay(guarded(vital(action)), delay.toNanos(), delay.toNanos(),
                TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    /** Like {@link #schedule}, for whoever may still be at work when this is closed: false if it was, and nothing will run. */
    public boolean later(Duration delay, Runnable action) {
        try {
            var _ = executor.schedule(guarded(action), delay.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            log.debug("closed, nothing runs any more", e);
            return false;
        }
    }

    @Override
    public void close() { executor.shutdownNow(); }

    private Runnable vital(Runnable action) {
        return () -> {
            try {
                action.run();
            } catch (OutOfMemoryError e) {
                log.error("halting cause=a repeated action found no memory or thread", e);
                halt.run();
            }
        };
    }

    private Runnable guarded(Runnable action) {
        return () -> {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                // The close does not wait for it, and what it works on is closed next.
                log.atLevel(executor.isShutdown() ? Level.DEBUG : Level.ERROR).setCause(e).log("scheduled action failed");
            }
        };
    }
}
