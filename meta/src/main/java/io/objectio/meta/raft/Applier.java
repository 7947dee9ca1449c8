package io.objectio.meta.raft;

import io.objectio.common.lifecycle.FaultHandler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Applies what is committed, in groups, on one thread: whatever queued while the last group was written is the next one.
 *
 * <p>Futures complete on this thread in the order of the log, after the group is in the state. Anything that goes wrong ends in the fault
 * handler: a state that missed an entry must not go on.
 *
 * @param <R> the answer to one command
 */
final class Applier<R> implements AutoCloseable {
    /** Groups of 13 to 70 entries were seen under load; more only adds latency. */
    static final int MAX_GROUP_ENTRIES = 128;
    /**
     * About a thousand commits. A member that has much to catch up with on a busy host has to be seen to go on: with 8 MiB a group took longer than the
     * ten seconds after which a state that stands still is taken for broken.
     */
    private static final long MAX_GROUP_BYTES = 512 << 10;
    /** Ratis hands over without looking back; a replay of a long log must not fill the heap. */
    private static final int MAX_QUEUED = 1024;
    /** Longer than the pause between two commands of one piece of work. */
    private static final long IDLE_NANOS = Duration.ofMillis(500).toNanos();

    private sealed interface Item<R> {
        record Apply<R>(LogEntry entry, CompletableFuture<List<R>> answers) implements Item<R> {}

        record Call<R>(Runnable action) implements Item<R> {}
    }

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final ReplicatedState<R> state;
    private final Consumer<LogPosition> onApplied;
    private final FaultHandler faults;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ArrayDeque<Item<R>> queue = new ArrayDeque<>();
    private boolean closing;
    /** Why nothing is applied any more. Whoever waits for an entry has to know, or a member that failed could not be closed. */
    private Optional<Throwable> broken = Optional.empty();

    /** onApplied hears of each group's last position before the group's futures complete. */
    Applier(String name, ReplicatedState<R> state, Consumer<LogPosition> onApplied, FaultHandler faults) {
        this.state = state;
        this.onApplied = onApplied;
        this.faults = faults;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
    }

    void start() { thread.start(); }

    /** Processor time that applying has taken since the start: it grows while a command is at work, and stands while the thread waits or hangs. */
    Duration computed() {
        return Duration.ofNanos(Math.max(0, THREADS.getThreadCpuTime(thread.threadId())));
    }

    /** Queues an entry; waits while the queue is full. */
    CompletableFuture<List<R>> apply(LogEntry entry) {
        CompletableFuture<List<R>> answers = new CompletableFuture<>();
        lock.lock();
        try {
            while (queue.size() >= MAX_QUEUED && !closing && broken.isEmpty()) {
                changed.awaitUninterruptibly();
            }
            if (broken.isPresent()) {
                answers.completeExceptionally(broken.get());
                return answers;
            }
            queue.add(new Item.Apply<>(entry, answers));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        return answers;
    }

    /** Runs the action on the applier's thread, after all that was queued before. */
    <T> CompletableFuture<T> call(Callable<T> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run = () -> {
            try {
                result.complete(action.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        };
        lock.lock();
        try {
            if (broken.isPresent()) {
                result.completeExceptionally(broken.get());
                return result;
            }
            queue.add(new Item.Call<>(run));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        return result;
    }

    private void run() {
        List<Item<R>> group = List.of();
        try {
            for (group = next(); !group.isEmpty(); group = next()) {
                if (group.getFirst() instanceof Item.Call<R>(Runnable action)) {
                    action.run();
                } else {
                    applyGroup(group);
                    if (staysIdle()) {
                        state.rest();
                    }
                }
            }
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            faults.fault("applying the metadata log failed behind " + state.applied(), e);
            failAll(group, e);
        }
    }

    private void failAll(List<Item<R>> group, Throwable cause) {
        List<Item<R>> left = new ArrayList<>(group);
        lock.lock();
        try {
            broken = Optional.of(cause);
            left.addAll(queue);
            queue.clear();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        for (Item<R> item : left) {
            switch (item) {
                case Item.Apply<R>(var _, CompletableFuture<List<R>> answers) -> answers.completeExceptionally(cause);
                case Item.Call<R>(Runnable action) -> action.run();
            }
        }
    }

    private void applyGroup(List<Item<R>> group) throws IOException {
        List<LogEntry> entries = new ArrayList<>(group.size());
        for (Item<R> item : group) {
            if (item instanceof Item.Apply<R>(LogEntry entry, var _)) {
                entries.add(entry);
            }
        }
        List<List<R>> answers = state.apply(entries);
        if (answers.size() != entries.size()) {
            throw new IllegalStateException(answers.size() + " lists of answers to " + entries.size() + " entries");
        }
        onApplied.accept(entries.getLast().position());
        for (int i = 0; i < entries.size(); i++) {
            if (group.get(i) instanceof Item.Apply<R>(var _, CompletableFuture<List<R>> future)) {
                future.complete(answers.get(i));
            }
        }
    }

    /** Waits until there is something to do; true if it gave up. */
    private boolean staysIdle() throws InterruptedException {
        lock.lock();
        try {
            for (long left = IDLE_NANOS; queue.isEmpty() && !closing; left = changed.awaitNanos(left)) {
                if (left <= 0) {
                    return true;
                }
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** A run of entries, or a single call; empty when closed and all is done. */
    private List<Item<R>> next() {
        List<Item<R>> group = new ArrayList<>();
        long bytes = 0;
        lock.lock();
        try {
            while (queue.isEmpty() && !closing) {
                changed.awaitUninterruptibly();
            }
            for (Item<R> item = queue.peek(); item != null && group.size() < MAX_GROUP_ENTRIES
                    && bytes < MAX_GROUP_BYTES; item = queue.peek()) {
                if (item instanceof Item.Call<R> && !group.isEmpty()) {
                    break;
                }
                group.add(queue.remove());
                if (item instanceof Item.Call<R>) {
                    break;
                }
                bytes += item instanceof Item.Apply<R>(LogEntry.Commands(var _, byte[] body), var _) ? body.length : 0;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        return group;
    }

    /** Applies what is queued, then ends the thread. */
    @Override
    public void close() {
        lock.lock();
        try {
            closing = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        boolean interrupted = false;
        while (thread.isAlive() && !thread.equals(Thread.currentThread())) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
