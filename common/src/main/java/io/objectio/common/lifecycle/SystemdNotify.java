package io.objectio.common.lifecycle;

import io.objectio.common.time.SystemScheduler;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd that the service is ready, alive, and stopping ({@code Type=notify}, {@code WatchdogSec=}); nothing at all where systemd did not
 * ask for it. The JDK has no datagram sockets of this kind, hence the C library.
 *
 * <p>Source: sd_notify(3).
 */
final class SystemdNotify implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SystemdNotify.class);
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int PATH_BYTES = 108;

    private final Optional<String> socket;
    private final Optional<Duration> watchdog;
    private final Optional<SystemScheduler> beats;

    /** environment: NOTIFY_SOCKET and WATCHDOG_USEC, as systemd sets them. */
    SystemdNotify(Map<String, String> environment) {
        this.socket = Optional.ofNullable(environment.get("NOTIFY_SOCKET")).filter(path -> !path.isEmpty());
        this.watchdog = socket.isPresent()
                ? Optional.ofNullable(environment.get("WATCHDOG_USEC")).map(micros -> Duration.ofNanos(Long.parseLong(micros) * 1000 / 4))
                : Optional.empty();
        this.beats = watchdog.map(_ -> new SystemScheduler("watchdog"));
    }

    /** The service serves; from now on the watchdog hears of it while it is alive. Four times in its time, so that one beat left out is not the end. */
    void ready(BooleanSupplier alive) {
        send("READY=1");
        beats.ifPresent(scheduler -> scheduler.repeat(watchdog.orElseThrow(), () -> {
            if (alive.getAsBoolean()) {
                send("WATCHDOG=1");
            }
        }));
    }

    /** The service has begun to stop. */
    void stopping() { send("STOPPING=1"); }

    @Override
    public void close() { beats.ifPresent(SystemScheduler::close); }

    private void send(String state) {
        socket.ifPresent(path -> {
            try (Arena arena = Arena.ofConfined()) {
                long sent = send(arena, path, state.getBytes(StandardCharsets.UTF_8));
                if (sent < 0) {
                    log.warn("systemd was not told state={} socket={}", state, path);
                }
            }
        });
    }

    /** sockaddr_un: 0 2 family | 2 108 path; a leading @ stands for a zero byte (a name without a file). */
    private static long send(Arena arena, String path, byte[] text) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        if (name.length > PATH_BYTES) {
            return -1;
        }
        MemorySegment address = arena.allocate(2 + PATH_BYTES, 2);
        address.set(ValueLayout.JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(name, 0, address, ValueLayout.JAVA_BYTE, 2, name.length);
        if (name[0] == '@') {
            address.set(ValueLayout.JAVA_BYTE, 2, (byte) 0);
        }
        MemorySegment message = arena.allocateFrom(ValueLayout.JAVA_BYTE, text);
        try {
            int file = (int) function("socket", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT)).invokeExact((int) AF_UNIX, SOCK_DGRAM_CLOEXEC, 0);
            if (file < 0) {
                return -1;
            }
            long sent = (long) function("sendto", FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS,
                    ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT)).invokeExact(file, message,
                            (long) text.length, MSG_NOSIGNAL, address, 2 + name.length);
            int _ = (int) function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT)).invokeExact(file);
            return sent;
        } catch (Throwable e) {
            throw new IllegalStateException("the C library cannot be called", e);
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor form) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), form);
    }
}
