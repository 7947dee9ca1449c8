package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdNotifyTest {
    private static final FunctionDescriptor SOCKET = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT,
            ValueLayout.JAVA_INT);
    private static final FunctionDescriptor BIND = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS,
            ValueLayout.JAVA_INT);
    private static final FunctionDescriptor RECV = FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS,
            ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);

    @TempDir
    Path directory;

    private static MethodHandle function(String name, FunctionDescriptor form) {
        return Linker.nativeLinker().downcallHandle(Linker.nativeLinker().defaultLookup().find(name).orElseThrow(), form);
    }

    @Test
    void saysWhatItIsAskedForAndBeatsOnlyWhileAlive() throws Throwable {
        String path = directory.resolve("n").toString();
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        try (Arena arena = Arena.ofConfined()) {
            int socket = (int) function("socket", SOCKET).invokeExact(1, 2, 0);
            MemorySegment address = arena.allocate(110, 2);
            address.set(ValueLayout.JAVA_SHORT, 0, (short) 1);
            MemorySegment.copy(name, 0, address, ValueLayout.JAVA_BYTE, 2, name.length);
            assertThat((int) function("bind", BIND).invokeExact(socket, address, 2 + name.length)).isZero();

            try (SystemdNotify notify = new SystemdNotify(Map.of("NOTIFY_SOCKET", path, "WATCHDOG_USEC", "20000"))) {
                AtomicInteger asked = new AtomicInteger();
                notify.ready(() -> {
                    if (asked.incrementAndGet() == 3) {
                        // A mark between the beats that are left out and those that are due.
                        notify.stopping();
                    }
                    return asked.get() >= 3;
                });
                assertThat(receive(arena, socket)).isEqualTo("READY=1");
                assertThat(receive(arena, socket)).isEqualTo("STOPPING=1");
                assertThat(receive(arena, socket)).isEqualTo("WATCHDOG=1");
            }
        }
    }

    private static String receive(Arena arena, int socket) throws Throwable {
        MemorySegment buffer = arena.allocate(100);
        long length = (long) function("recv", RECV).invokeExact(socket, buffer, 100L, 0);
        return new String(buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
    }

    @Test
    void saysNothingWhereNobodyAsked() {
        try (SystemdNotify notify = new SystemdNotify(Map.of())) {
            notify.ready(() -> true);
            notify.stopping();
        }
    }
}
