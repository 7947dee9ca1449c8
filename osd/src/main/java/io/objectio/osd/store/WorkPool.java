package io.objectio.osd.store;

import io.objectio.common.lifecycle.LowPriority;
import io.objectio.common.lifecycle.ShortSlices;
import io.objectio.common.lifecycle.VitalPool;
import io.objectio.common.time.Ticker;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A disk's own bounded platform threads (file I/O holds its thread, and nobody interrupts them: that would close channels). A full queue says
 * so at once. Knows what runs since when, so that a call that hangs in the kernel can be given up: its thread stays lost, its caller does not.
 */
final class WorkPool implements AutoCloseable {
    /** For work that is bounded elsewhere. */
    static final int UNBOUNDED = 0;
    /** On a pool's thread: that pool. */
    private static final ScopedValue<WorkPool> OWN = ScopedValue.newInstance();

    private record Running(long since, Consumer<String> giveUp) {}

    /** Work whose caller waits for an answer. */
    private record Call(Runnable work, Consumer<String> giveUp) implements Runnable {
        @Override
        public void run() { work.run(); }
    }

    private final Ticker ticker;
    private final ThreadPoolExecutor executor;
    private final ConcurrentHashMap<Thread, Running> running = new ConcurrentHashMap<>();
    /** Why all threads were given up, until one of them comes back. */
    private volatile Optional<String> allHang = Optional.empty();

    WorkPool(String name, int threads, int maxQueued, Ticker ticker) {
        this(threads, maxQueued, ticker, Thread.ofPlatform().name(name + "-", 0).daemon().factory());
    }

    /** For the short reads that clients wait for. */
    static WorkPool foreground(String name, int threads, int maxQueued, Ticker ticker) {
        return new WorkPool(threads, maxQueued, ticker, ShortSlices.threads(Thread.ofPlatform().name(name + "-", 0).daemon().factory()));
    }

    /** For what may wait while clients are served. Its slices are short too, or the disk would be idle while other work in the background computes. */
    static WorkPool background(String name, int threads, int maxQueued, Ticker ticker) {
        return new WorkPool(threads, maxQueued, ticker, ShortSlices.threads(LowPriority.threads(name + "-")));
    }

    private WorkPool(int threads, int maxQueued, Ticker ticker, ThreadFactory factory) {
        this.ticker = ticker;
        this.executor = new VitalPool(threads, maxQueued == UNBOUNDED ? new LinkedBlockingQueue<>() : new ArrayBlockingQueue<>(maxQueued),
                worker -> factory.newThread(() -> ScopedValue.where(OWN, this).run(worker)));
    }

    /** Runs the work and completes with what it returns, or with what hung makes of the reason when it is given up; empty if the queue is full. */
    <T> Optional<CompletableFuture<T>> submit(Supplier<T> work, Function<String, T> hung) {
        Optional<String> inVain = allHang;
        if (inVain.isPresent() && allAtWork()) {
            return Optional.of(CompletableFuture.completedFuture(hung.apply(inVain.get())));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        Consumer<String> giveUp = why -> result.complete(hung.apply(why));
        try {
            executor.execute(new Call(() -> {
                running.put(Thread.currentThread(), new Running(ticker.nanos(), giveUp));
                try {
                    T value = work.get();
                    if (!result.complete(value)) {
                        release(value);
                    }
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(e);
                    throw e;
                } finally {
                    running.remove(Thread.currentThread());
                    allHang = Optional.empty();
                }
            }, giveUp));
            return Optional.of(result);
        } catch (RejectedExecutionException e) {
            return Optional.empty();
        }
    }

    /** Nobody waits for it any more. */
    private static void release(Object value) {
        if (value instanceof ShardRead.Found found) {
            found.bytes().release();
        } else if (value instanceof ShardsRead shards) {
            shards.bytes().release();
        }
    }

    /** Runs work whose callers have their own way to be given up. Its number is bounded by whoever submits it. */
    void execute(Runnable work) {
        executor.execute(() -> {
            running.put(Thread.currentThread(), new Running(ticker.nanos(), _ -> {}));
            try {
                work.run();
            } finally {
                running.remove(Thread.currentThread());
            }
        });
    }

    /** As {@link #execute}, for the next step of something that has to come to its end: once the pool is closed, on the caller's thread. */
    void goOnWith(Runnable step) {
        try {
            execute(step);
        } catch (RejectedExecutionException e) {
            step.run();
        }
    }

    /** The work on this thread, if it is a pool's, does not hang: its time counts from now. Each call to the disk says so. */
    static void goesOn() {
        if (OWN.isBound()) {
            WorkPool pool = OWN.get();
            pool.running.computeIfPresent(Thread.currentThread(), (_, work) -> new Running(pool.ticker.nanos(), work.giveUp()));
        }
    }

    /** When the work that has stood still the longest last went on, in ticker nanoseconds. */
    Optional<Long> oldest() {
        return running.values().stream().map(Running::since).min(Long::compare);
    }

    private boolean allAtWork() { return running.size() == executor.getMaximumPoolSize(); }

    /** Answers the callers of all that runs now. Where no thread is left, also those that wait for one, and new ones at once. */
    void giveUp(String why) {
        if (allAtWork()) {
            allHang = Optional.of(why);
            for (Runnable queued : executor.getQueue()) {
                if (queued instanceof Call call && executor.remove(call)) {
                    call.giveUp().accept(why);
                }
            }
        }
        running.values().forEach(one -> one.giveUp().accept(why));
    }

    /** Runs what is queued and ends; what hangs is left behind after the wait. */
    void close(long waitMillis) {
        executor.shutdown();
        try {
            executor.awaitTermination(waitMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() { close(TimeUnit.SECONDS.toMillis(30)); }
}
