package io.objectio.common.lifecycle;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.exit.Halt;
import io.objectio.common.time.SystemScheduler;
import java.io.PrintStream;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of a process that serves: started, announced, closed in order by SIGTERM or Ctrl-C, and ended with a code that says how.
 *
 * <pre>
 * event                                       exit code
 * closed after a signal                       0
 * the start was refused                       the refusal's (usage 2, a guard 4, port or disk 1 ...)
 * something in it called System.exit          1, after the close
 * anything unforeseen                         1
 * </pre>
 */
public final class DaemonProcess {
    private static final Logger log = LoggerFactory.getLogger(DaemonProcess.class);
    private static final CompletableFuture<ProcessEnd> stopAsked = new CompletableFuture<>();

    /** What runs. */
    public interface Service extends AutoCloseable {
        /** Tells people and scripts on stdout that it serves, with a line that begins with READY; once. */
        void announce(PrintStream out);

        @Override
        void close();
    }

    /** Starts it; closes what it has begun before it throws. */
    public interface Starter {
        Service start() throws StartRefused, InterruptedException;
    }

    private DaemonProcess() {}

    /** Runs the service on this thread until the process is told to end; never returns. program: how messages to people begin. */
    public static void run(String program, Starter starter) {
        CountDownLatch never = new CountDownLatch(1);
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(() -> {
            ProcessEnd end = ProcessEnd.find();
            if (!end.signal()) {
                log.error("stopping cause=exit thread={}", end.thread(), end.asThrowable());
            }
            if (end.thread().equals(main.getName())) {
                // It was called on the thread that would have to close: nothing can be closed any more.
                Halt.now(end.code());
            }
            stopAsked.complete(end);
            awaitQuietly(never);
        }));
        ExitCode code = ExitCode.FAILED;
        try {
            code = serve(program, starter);
        } finally {
            // Everything is closed by now. Halting gives the exit code that is meant, also after a signal.
            System.out.flush();
            Runtime.getRuntime().halt(code.code());
        }
    }

    /** For a start that waits for other nodes. Its thread is not interrupted by a signal: that would close the files that it works on. */
    public static void throwIfStopping() throws InterruptedException {
        if (stopAsked.isDone()) {
            throw new InterruptedException("the process is stopping");
        }
    }

    private static ExitCode serve(String program, Starter starter) {
        ExitCode code;
        Liveness liveness = Liveness.ofThisProcess();
        try (SystemdNotify systemd = new SystemdNotify(System.getenv());
                Service service = starter.start();
                SystemScheduler looks = new SystemScheduler("liveness")) {
            looks.repeat(Liveness.PERIOD, liveness::look);
            if (!stopAsked.isDone()) {
                service.announce(System.out);
                System.out.flush();
                systemd.ready(() -> liveness.obstacles().isEmpty());
            }
            code = awaitStop();
            systemd.stopping();
        } catch (StartRefused e) {
            System.err.println(program + ": " + e.getMessage() + noexecAdvice(e));
            log.debug("start refused", e);
            return e.exitCode();
        } catch (IllegalArgumentException e) {
            System.err.println(program + ": " + e.getMessage());
            log.debug("start refused", e);
            return ExitCode.USAGE;
        } catch (RuntimeException | InterruptedException | Error e) {
            if (e instanceof InterruptedException && stopAsked.isDone()) {
                return awaitStop();
            }
            System.err.println(program + ": cannot start: " + e + noexecAdvice(e));
            log.error("start failed", e);
            return ExitCode.FAILED;
        }
        log.info("stopped");
        return code;
    }

    /** Empty unless a native library could not be run where it was unpacked. The text is glibc's. */
    static String noexecAdvice(Throwable failure) {
        boolean unmapped = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("failed to map segment from shared object"));
        return unmapped ? "\nIs that folder mounted noexec? Then name one that is not, and that this user may write to, in TMPDIR." : "";
    }

    private static ExitCode awaitStop() {
        ProcessEnd end = stopAsked.join();
        log.info("stopping cause={}", end.signal() ? "signal" : "exit");
        return end.code();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
