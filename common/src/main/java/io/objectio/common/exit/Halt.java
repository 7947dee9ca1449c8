package io.objectio.common.exit;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a process that must not go on, by the C library's {@code _exit}. {@link Runtime#halt} first does what the JVM has left for its end, and all threads
 * serve meanwhile: after a first start that is the writing of the class archive, which takes seconds. Threads: any.
 */
public final class Halt {
    private static final Logger log = LoggerFactory.getLogger(Halt.class);

    private Halt() {}

    /** Never returns. Nothing is closed or flushed. */
    public static void now(ExitCode code) {
        try {
            Linker linker = Linker.nativeLinker();
            linker.downcallHandle(linker.defaultLookup().findOrThrow("_exit"), FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT))
                    .invokeExact(code.code());
        } catch (Throwable e) {
            log.warn("the JVM ends this process, as the C library cannot be called", e);
        } finally {
            Runtime.getRuntime().halt(code.code());
        }
    }
}
