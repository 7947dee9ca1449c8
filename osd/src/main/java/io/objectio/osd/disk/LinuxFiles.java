package io.objectio.osd.disk;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Calls of the C library that Java has no word for, as x86-64 and AArch64 have them. They are shortcuts: a negative result says only that the usual way has
 * to be taken, which tells what is the matter. Threads: any.
 */
final class LinuxFiles {
    static final int O_RDONLY = 0;
    private static final int O_WRONLY = 1;
    private static final int O_CLOEXEC = 0x80000;
    private static final int RWF_NOWAIT = 8;
    private static final int POSIX_FADV_WILLNEED = 3;
    private static final int F_OFD_SETLK = 37;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;
    /** Of a struct flock, which begins with the type; zeros in the rest are the whole file. */
    private static final int FLOCK_BYTES = 32;
    /** Of a struct statvfs, with room to spare, and where it has f_files and f_favail. */
    private static final int STATVFS_BYTES = 256;
    private static final int TOTAL_INODES = 40;
    private static final int FREE_INODES = 56;
    private static final ValueLayout INT = ValueLayout.JAVA_INT;
    private static final ValueLayout LONG = ValueLayout.JAVA_LONG;
    /** Empty on other systems. */
    static final Optional<LinuxFiles> CALLS = System.getProperty("os.name", "").equals("Linux")
            ? Linker.nativeLinker().defaultLookup().find("preadv2").map(_ -> new LinuxFiles())
            : Optional.empty();

    private final MethodHandle open = function("open", INT, ValueLayout.ADDRESS, INT);
    private final MethodHandle preadv2 = function("preadv2", LONG, INT, ValueLayout.ADDRESS, INT, LONG, INT);
    private final MethodHandle fallocate = function("fallocate", INT, INT, INT, LONG, LONG);
    private final MethodHandle fadvise = function("posix_fadvise", INT, INT, LONG, LONG, INT);
    private final MethodHandle statvfs = function("statvfs", INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS);
    private final MethodHandle close = function("close", INT, INT);
    private final MethodHandle fcntl = function("fcntl", FunctionDescriptor.of(INT, INT, INT, ValueLayout.ADDRESS),
            Linker.Option.firstVariadicArg(2));

    private LinuxFiles() {}

    private static MethodHandle function(String name, ValueLayout result, ValueLayout... arguments) {
        return function(name, FunctionDescriptor.of(result, arguments));
    }

    private static MethodHandle function(String name, FunctionDescriptor shape, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), shape, options);
    }

    /** A descriptor for the caller to close. */
    int open(Path path, int access) {
        try (Arena arena = Arena.ofConfined()) {
            return (int) open.invokeExact(arena.allocateFrom(path.toString()), access | O_CLOEXEC);
        } catch (Throwable e) {
            throw new IllegalStateException("open(2) cannot be called", e);
        }
    }

    /** How many bytes the page cache had for target, which the caller keeps reachable. */
    long readWithoutWaiting(int descriptor, MemorySegment target, long offset) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment vector = arena.allocateFrom(ValueLayout.JAVA_LONG, target.address(), target.byteSize());
            return (long) preadv2.invokeExact(descriptor, vector, 1, offset, RWF_NOWAIT);
        } catch (Throwable e) {
            throw new IllegalStateException("preadv2(2) cannot be called", e);
        }
    }

    void willNeed(int descriptor, long offset, long length) {
        try {
            int _ = (int) fadvise.invokeExact(descriptor, offset, length, POSIX_FADV_WILLNEED);
        } catch (Throwable e) {
            throw new IllegalStateException("posix_fadvise(2) cannot be called", e);
        }
    }

    /** Whether the file has blocks for its first length bytes now. */
    boolean allocate(Path path, long length) {
        int descriptor = open(path, O_WRONLY);
        if (descriptor < 0) {
            return false;
        }
        try {
            return (int) fallocate.invokeExact(descriptor, 0, 0L, length) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("fallocate(2) cannot be called", e);
        } finally {
            close(descriptor);
        }
    }

    /** Empty also where the file system does not count them: btrfs has 0 in all, CephFS -1 free. */
    Optional<DiskSpace.Inodes> inodes(Path path) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment figures = arena.allocate(STATVFS_BYTES, Long.BYTES);
            int result = (int) statvfs.invokeExact(arena.allocateFrom(path.toString()), figures);
            long total = figures.get(ValueLayout.JAVA_LONG, TOTAL_INODES);
            long free = figures.get(ValueLayout.JAVA_LONG, FREE_INODES);
            return result == 0 && total > 0 && free >= 0 ? Optional.of(new DiskSpace.Inodes(total, free)) : Optional.empty();
        } catch (Throwable e) {
            throw new IllegalStateException("statvfs(3) cannot be called", e);
        }
    }

    /** A descriptor that holds the file's exclusive lock, for {@link #unlock}. Unlike the JDK's, this lock outlasts the closing of other descriptors. */
    int lock(Path path) {
        int descriptor = open(path, O_WRONLY);
        if (descriptor >= 0 && !setLock(descriptor, F_WRLCK)) {
            close(descriptor);
            return -1;
        }
        return descriptor;
    }

    /** Closing alone would leave the lock to a child process that is just being started. */
    void unlock(int descriptor) {
        boolean _ = setLock(descriptor, F_UNLCK);
        close(descriptor);
    }

    private boolean setLock(int descriptor, short type) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment flock = arena.allocate(FLOCK_BYTES, Long.BYTES);
            flock.set(ValueLayout.JAVA_SHORT, 0, type);
            return (int) fcntl.invokeExact(descriptor, F_OFD_SETLK, flock) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("fcntl(2) cannot be called", e);
        }
    }

    void close(int descriptor) {
        try {
            int _ = (int) close.invokeExact(descriptor);
        } catch (Throwable e) {
            throw new IllegalStateException("close(2) cannot be called", e);
        }
    }
}
