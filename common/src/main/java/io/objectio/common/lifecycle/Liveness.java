package io.objectio.common.lifecycle;

import io.objectio.common.time.Scheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices what only a restart mends (R48): threads in a deadlock, and an event loop or a scheduler that takes up no work. It ends nothing itself: health
 * probes fail and systemd's watchdog hears no more, so whoever supervises the process decides (decision 0054). Threads: any.
 *
 * <p>It counts looks, not time: a process that was paused as a whole blames none of its threads.
 */
public final class Liveness {
    private static final Logger log = LoggerFactory.getLogger(Liveness.class);
    private static final Liveness OF_THIS_PROCESS = new Liveness(Deadlocks::threads);
    static final Duration PERIOD = Duration.ofSeconds(2);
    /** Twenty seconds: a metadata leader is to be gone before requests are given up and OSDs are DOWN, which takes thirty. */
    static final int LOOKS = 10;

    private final Supplier<Set<Long>> deadlocked;
    private final Set<Loop> loops = ConcurrentHashMap.newKeySet();
    private final List<Runnable> reactions = new CopyOnWriteArrayList<>();
    /** By the id of a thread, at how many looks in a row it has stood. Of the thread that looks. */
    private Map<Long, Integer> stood = Map.of();
    private volatile List<String> stuck = List.of();

    Liveness(Supplier<Set<Long>> deadlocked) { this.deadlocked = deadlocked; }

    public static Liveness ofThisProcess() { return OF_THIS_PROCESS; }

    /** Why the process should be started anew, as a word for probes; empty if it should not. From memory. */
    public List<String> obstacles() {
        return stuck.isEmpty() ? List.of() : List.of("threads-stuck");
    }

    /** The names of the threads that were stuck at the last look, sorted. From memory. */
    public List<String> stuckThreads() {
        return stuck;
    }

    /** Until the result is cancelled. Each executor has one thread for good, which never waits for a disk or a peer and is not of {@link LowPriority}. */
    public Scheduler.Cancellable watch(Iterable<? extends Executor> executors) {
        List<Loop> added = new ArrayList<>();
        executors.forEach(executor -> added.add(new Loop(executor)));
        added.forEach(Loop::ask);
        loops.addAll(added);
        return () -> added.forEach(loops::remove);
    }

    /** As {@link #watch(Iterable)}. */
    public Scheduler.Cancellable watch(Scheduler scheduler) {
        return watch(List.<Executor>of(work -> scheduler.schedule(Duration.ZERO, work)));
    }

    /** The reaction runs at each look that finds a thread stuck, on the thread that looks, for the rest of the process. */
    public void whileStuck(Runnable reaction) {
        reactions.add(reaction);
    }

    /** Every {@link #PERIOD}, on a thread that does nothing else. */
    void look() {
        Set<Long> standing = new HashSet<>(deadlocked.get());
        for (Loop loop : loops) {
            if (loop.asked) {
                standing.add(loop.thread);
            } else {
                loop.ask();
            }
        }
        stood = standing.stream().collect(Collectors.toMap(thread -> thread, thread -> stood.getOrDefault(thread, 0) + 1));
        boolean wasStuck = !stuck.isEmpty();
        // Before anything is logged: the log may be what they wait for.
        stuck = stood.entrySet().stream().filter(one -> one.getValue() >= LOOKS).map(one -> name(one.getKey())).sorted().toList();
        standing.stream().filter(thread -> stood.getOrDefault(thread, 0) == LOOKS).forEach(Liveness::report);
        if (!stuck.isEmpty()) {
            reactions.forEach(Runnable::run);
        } else if (wasStuck) {
            log.info("no thread is stuck any more");
        }
    }

    private static @Nullable ThreadInfo thread(long id, int frames) {
        return id == Loop.UNKNOWN ? null : ManagementFactory.getThreadMXBean().getThreadInfo(id, frames);
    }

    private static String name(long id) {
        ThreadInfo thread = thread(id, 0);
        return thread == null ? "an event loop" : thread.getThreadName();
    }

    private static void report(long id) {
        ThreadInfo thread = thread(id, Integer.MAX_VALUE);
        if (thread == null) {
            log.error("an event loop has no thread, restart this process");
            return;
        }
        Throwable place = new Throwable("where it stands");
        place.setStackTrace(thread.getStackTrace());
        log.error("a thread is stuck, restart this process and report the lines below thread={} seconds={} state={} waitsFor={}",
                thread.getThreadName(), PERIOD.toSeconds() * LOOKS, thread.getThreadState(),
                thread.getLockOwnerName() == null ? "-" : thread.getLockOwnerName(), place);
    }

    private static final class Loop {
        static final long UNKNOWN = 0;

        private final Executor executor;
        private volatile long thread = UNKNOWN;
        private volatile boolean asked;

        Loop(Executor executor) { this.executor = executor; }

        void ask() {
            asked = true;
            try {
                executor.execute(() -> {
                    thread = Thread.currentThread().threadId();
                    asked = false;
                });
            } catch (RejectedExecutionException e) {
                // It stays asked: a loop that has ended while it is watched serves nobody either.
                log.debug("a watched loop takes no work", e);
            }
        }
    }
}
