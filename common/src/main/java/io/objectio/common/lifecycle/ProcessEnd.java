package io.objectio.common.lifecycle;

import io.objectio.common.exit.ExitCode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells, in a shutdown hook, why the process ends: by a signal, which somebody sent on purpose, or because something in it called
 * {@code System.exit}, which in a daemon is a failure.
 *
 * @param signal whether it was a signal
 * @param thread the thread that ends the process, as far as it can be told
 * @param trace  where that thread stands; empty if it is not known (a virtual thread's is not)
 */
public record ProcessEnd(boolean signal, String thread, List<StackTraceElement> trace) {
    /** The JDK runs its own handler of a signal on a thread of this name. */
    private static final Pattern SIGNAL_THREAD = Pattern.compile("SIG[A-Z0-9]+ handler");

    public ProcessEnd { trace = List.copyOf(trace); }

    /** Looks at the threads; only meaningful in a shutdown hook. */
    public static ProcessEnd find() {
        ProcessEnd found = new ProcessEnd(false, "unknown", List.of());
        for (Map.Entry<Thread, StackTraceElement[]> one : Thread.getAllStackTraces().entrySet()) {
            String name = one.getKey().getName();
            if (SIGNAL_THREAD.matcher(name).matches() && stands(one.getValue(), "java.lang.Shutdown")) {
                return new ProcessEnd(true, name, List.of(one.getValue()));
            }
            if (stands(one.getValue(), "java.lang.Runtime")) {
                found = new ProcessEnd(false, name, List.of(one.getValue()));
            }
        }
        return found;
    }

    private static boolean stands(StackTraceElement[] trace, String className) {
        return Arrays.stream(trace).anyMatch(frame -> frame.getClassName().equals(className) && frame.getMethodName().equals("exit"));
    }

    /** What the process should return after a clean close: whoever supervises it starts it again unless it was told to end. */
    public ExitCode code() {
        return signal ? ExitCode.OK : ExitCode.FAILED;
    }

    /** For a log: an exception that was never thrown, with the stack of who called exit. */
    public Throwable asThrowable() {
        IllegalStateException called = new IllegalStateException("thread '" + thread + "' ended the process");
        called.setStackTrace(trace.toArray(StackTraceElement[]::new));
        return called;
    }
}
