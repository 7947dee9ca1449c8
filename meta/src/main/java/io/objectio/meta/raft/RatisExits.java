package io.objectio.meta.raft;

import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.FaultHandler;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the end of the process in our hands. Left alone, Ratis calls {@code System.exit}, and from the moment on at which its class for that is
 * loaded it does so for every exception that any thread of the process does not catch, its own or not.
 *
 * <p>Here an exit that Ratis wants, and an exception that ends one of its threads, go to the fault handler of the member whose name the thread or the
 * message has, or of all members that run; an exception of another thread goes where it went before, or to the log.
 *
 * <p>Static, as Ratis' switch is. Threads: any.
 */
final class RatisExits {
    private static final Logger log = LoggerFactory.getLogger(RatisExits.class);
    private static final Map<FaultHandler, String> MEMBERS = new ConcurrentHashMap<>();
    private static final ReentrantReadWriteLock STARTS = new ReentrantReadWriteLock();

    static {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        BiConsumer<Thread, Throwable> others = before == null
                ? (thread, failure) -> log.error("thread ended by an exception thread={}", thread.getName(), failure)
                : before::uncaughtException;
        // Loads Ratis' class, which puts a handler of its own in place.
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> uncaught(thread, failure, others));
    }

    private RatisExits() {}

    /** node: its threads and messages in Ratis begin with the peer's name, which is the node's and its incarnation. */
    static void register(NodeId node, FaultHandler faults) {
        MEMBERS.put(faults, node + "@");
    }

    static void unregister(FaultHandler faults) { MEMBERS.remove(faults); }

    /**
     * For the threads of one server. Its close does not wait for all of them, and one that is left finds the log closed: from the moment on at which the end is
     * wanted, their exceptions are nobody's fault.
     */
    static ThreadGroup threads(String peer, BooleanSupplier endWanted) {
        return new ThreadGroup(peer) {
            @Override
            public void uncaughtException(Thread thread, Throwable failure) {
                if (endWanted.getAsBoolean()) {
                    log.warn("a thread of Ratis ended by an exception after its member had ended thread={}", thread.getName(), failure);
                } else {
                    super.uncaughtException(thread, failure);
                }
            }
        };
    }

    /** Starts it. That it cannot, say for a port in use, is the caller's matter alone and no fault of the members that run. */
    static void start(RaftServer server) throws IOException {
        STARTS.readLock().lock();
        try {
            server.start();
        } catch (ExitUtils.ExitException e) {
            ExitUtils.clear();
            throw new IOException("Ratis does not start: " + e.getMessage(), e);
        } catch (CompletionException e) {
            Throwable root = e;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            if (root instanceof IOException) {
                throw new IOException("Ratis does not start: " + root.getMessage(), e);
            }
            throw e;
        } finally {
            STARTS.readLock().unlock();
        }
    }

    /** Has Ratis wanted to end the process since the last call? While a member starts that is not asked: the next call will. */
    static void watch() {
        if (!STARTS.writeLock().tryLock()) {
            return;
        }
        ExitUtils.ExitException wanted;
        try {
            wanted = ExitUtils.getFirstExitException();
            if (wanted == null || !ExitUtils.clear()) {
                return;
            }
        } finally {
            STARTS.writeLock().unlock();
        }
        fault("Ratis wanted to end the process with status " + wanted.getStatus() + ": " + wanted.getMessage(), wanted);
    }

    private static void uncaught(Thread thread, Throwable failure, BiConsumer<Thread, Throwable> others) {
        if (!(failure instanceof ExitUtils.ExitException) && isOfRatis(thread, failure)) {
            fault("thread " + thread.getName() + " of Ratis ended by an exception", failure);
        } else {
            others.accept(thread, failure);
        }
    }

    private static boolean isOfRatis(Thread thread, Throwable failure) {
        return thread instanceof Daemon || Arrays.stream(failure.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("org.apache.ratis."));
    }

    private static void fault(String what, Throwable cause) {
        log.error("{} membersRunning={}", what, MEMBERS.size(), cause);
        List<FaultHandler> named = MEMBERS.entrySet().stream().filter(member -> what.contains(member.getValue())).map(Map.Entry::getKey)
                .toList();
        (named.isEmpty() ? MEMBERS.keySet() : named).forEach(member -> member.fault(what, cause));
    }
}
