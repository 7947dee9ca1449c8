package io.objectio.common.lifecycle;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.objectio.common.time.Ticker;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * For threads that a client waits for and that work for a moment at a time. From Linux 6.12 on, one that asks for shorter slices than the running thread has gets
 * the processor when it wakes, and not at the next tick some milliseconds later. Its share stays the same, so nobody starves and no privilege is needed
 * (docs/decisions/0057). Elsewhere, and under another policy than the usual one, nothing changes. Threads: any.
 */
public final class ShortSlices {
    /** Just below the shortest that Linux gives by itself. Still shorter ones helped no client, and cost a busy store more switches. */
    static final long SLICE_NANOS = 600_000;
    /** A call for each request cost a busy store 1.5 % of its GETs. */
    static final long BETWEEN_CARRIERS_NANOS = 10_000_000;

    private static final Logger log = LoggerFactory.getLogger(ShortSlices.class);
    /** Of struct sched_attr in its first version, as sched_setattr(2) has it. */
    private static final int ATTRIBUTE_BYTES = 48;
    private static final int POLICY_AT = 4;
    private static final int FLAGS_AT = 8;
    private static final int RUNTIME_AT = 24;
    private static final int SCHED_OTHER = 0;
    /** Threads that it starts have the usual slices. */
    private static final long RESET_ON_FORK = 1;
    private static final long THIS_THREAD = 0;
    /** The C library has functions for these only from glibc 2.41 on. Zero: not known here. */
    private static final long SCHED_SETATTR = switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
        case "Linux amd64" -> 314;
        case "Linux aarch64" -> 274;
        default -> 0;
    };
    private static final long SCHED_GETATTR = SCHED_SETATTR + 1;
    private static final Optional<MethodHandle> SYSCALL = SCHED_SETATTR == 0 ? Optional.empty() : find();

    private ShortSlices() {}

    private static Optional<MethodHandle> find() {
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup().find("syscall")
                .map(place -> linker.downcallHandle(place,
                        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG),
                        Linker.Option.firstVariadicArg(1)));
    }

    /** The threads of another factory, each of which asks as it begins. Virtual ones ask for their few carriers, so where they are many only some do. */
    public static ThreadFactory threads(ThreadFactory plain) {
        return threads(plain, Ticker.system(), ShortSlices::ask);
    }

    static ThreadFactory threads(ThreadFactory plain, Ticker ticker, Runnable ask) {
        AtomicLong due = new AtomicLong(ticker.nanos());
        return work -> plain.newThread(() -> {
            long now = ticker.nanos();
            if (!Thread.currentThread().isVirtual() || now - due.get() >= 0) {
                due.set(now + BETWEEN_CARRIERS_NANOS);
                ask.run();
            }
            work.run();
        });
    }

    /** For the calling thread or its carrier, for good. */
    private static void ask() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(ATTRIBUTE_BYTES, Long.BYTES);
            if (call(SCHED_GETATTR, attributes, ATTRIBUTE_BYTES) && attributes.get(JAVA_INT, POLICY_AT) == SCHED_OTHER
                    && attributes.get(JAVA_LONG, RUNTIME_AT) > SLICE_NANOS) {
                attributes.set(JAVA_LONG, FLAGS_AT, RESET_ON_FORK);
                attributes.set(JAVA_LONG, RUNTIME_AT, SLICE_NANOS);
                if (!call(SCHED_SETATTR, attributes, 0)) {
                    log.debug("the thread keeps its slices");
                }
            }
        }
    }

    private static boolean call(long number, MemorySegment attributes, long third) {
        try {
            return SYSCALL.isPresent() && (long) SYSCALL.get().invokeExact(number, THIS_THREAD, attributes, third, 0L) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("syscall(2) cannot be called", e);
        }
    }
}
