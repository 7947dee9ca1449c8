package io.objectio.common.files;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A folder under a name that leads to it wherever it is moved, and whatever is mounted in its place: {@code /proc/self/fd/N}. For RocksDB, which makes, overwrites and removes
 * files by path, also at its close (decision 0059). Where the system has no such names, it is the plain path. Any thread.
 */
public final class PinnedFolder implements AutoCloseable {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    /** RocksDB keeps a second user in the same process out by the folder's name, and here each would have another. */
    private static final Set<Object> PINNED = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final OptionalInt descriptor;
    private final Object key;
    private final AtomicBoolean closed = new AtomicBoolean();

    private PinnedFolder(Path folder, OptionalInt descriptor) throws IOException {
        this.folder = folder;
        this.descriptor = descriptor;
        this.key = FileLookup.key(path()).orElseThrow(() -> new IOException(folder + " is gone"));
        if (!PINNED.add(key)) {
            throw new IOException(folder + " is in use in this process");
        }
    }

    /**
     * Makes the folder if it is not there, but not the one above it. The caller closes the answer after whoever uses its {@link #path}: the name then goes to other files.
     *
     * @throws IOException with the system's words, as {@link Shortage} needs them; also if it is pinned already
     */
    public static PinnedFolder of(Path folder) throws IOException {
        if (!FileLookup.isDirectory(folder)) {
            Files.createDirectory(folder);
        }
        OptionalInt descriptor = Files.isDirectory(DESCRIPTORS) ? OptionalInt.of(Linux.open(folder)) : OptionalInt.empty();
        try {
            return new PinnedFolder(folder, descriptor);
        } catch (IOException e) {
            descriptor.ifPresent(Linux::close);
            throw e;
        }
    }

    /** Not for people, and of no use to another process. */
    public Path path() {
        return descriptor.isPresent() ? DESCRIPTORS.resolve(Integer.toString(descriptor.getAsInt())) : folder;
    }

    /** A message that names files by {@link #path}, with the folder's own path in its place. */
    public String forPeople(@Nullable String message) {
        return String.valueOf(message).replace(path().toString(), folder.toString());
    }

    /** Throws unless the next start would find this very folder at the path where it was pinned. */
    public void checkInPlace() throws IOException {
        if (!FileLookup.key(folder).equals(Optional.of(key))) {
            throw new IOException(folder + " is gone or is another one");
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            PINNED.remove(key);
            descriptor.ifPresent(Linux::close);
        }
    }

    /** The C library's functions, as x86-64 and AArch64 have them. */
    private static final class Linux {
        private static final int O_PATH_CLOEXEC = 0x280000;
        private static final int MAX_ERROR_BYTES = 256;
        private static final ValueLayout INT = ValueLayout.JAVA_INT;
        private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
        private static final long ERRNO = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
        private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(INT, ValueLayout.ADDRESS, INT),
                Linker.Option.captureCallState("errno"));
        private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(INT, INT));

        private static MethodHandle function(String name, FunctionDescriptor shape, Linker.Option... options) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), shape, options);
        }

        static int open(Path folder) throws IOException {
            String error;
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment state = arena.allocate(STATE);
                int descriptor = (int) OPEN.invokeExact(state, arena.allocateFrom(folder.toString()), O_PATH_CLOEXEC);
                if (descriptor >= 0) {
                    return descriptor;
                }
                MemorySegment text = (MemorySegment) function("strerror", FunctionDescriptor.of(ValueLayout.ADDRESS, INT))
                        .invokeExact(state.get(ValueLayout.JAVA_INT, ERRNO));
                error = text.reinterpret(MAX_ERROR_BYTES).getString(0);
            } catch (Throwable e) {
                throw new IllegalStateException("open(2) cannot be called", e);
            }
            throw new FileSystemException(folder.toString(), null, error);
        }

        static void close(int descriptor) {
            try {
                // Nothing was written through it, so nothing can fail.
                int _ = (int) CLOSE.invokeExact(descriptor);
            } catch (Throwable e) {
                throw new IllegalStateException("close(2) cannot be called", e);
            }
        }
    }
}
