package io.objectio.common.buffer;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Memory that Linux is asked to make of transparent huge pages. A cell in ordinary memory is up to 64 scattered pages: each is pinned by itself and takes a
 * place in the device's queue. In a huge page it is one piece (docs/decisions/0009). Where the system gives none, the memory is ordinary and as right.
 * Threads: any.
 */
public final class HugePages {
    private static final Logger log = LoggerFactory.getLogger(HugePages.class);
    private static final long PAGE_BYTES = 2 << 20;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_PRIVATE_ANONYMOUS = 0x22;
    private static final long MAP_FAILED = -1;
    private static final int MADV_HUGEPAGE = 14;

    private HugePages() {}

    /**
     * So many zeros from the beginning of a page on. They take memory only where they are touched, 2 MiB at a time, and go back to the system when neither
     * the segment nor a buffer of it is reachable any more. The JVM does not count them as direct memory: the caller's bound is the only one.
     *
     * @throws OutOfMemoryError if the system refuses the addresses
     */
    public static MemorySegment reserve(long bytes) {
        if (!System.getProperty("os.name", "").equals("Linux")) {
            return Arena.ofAuto().allocate(bytes, PAGE_BYTES);
        }
        long length = wholePages(bytes) + PAGE_BYTES;
        long address = Linux.map(length);
        if (address == MAP_FAILED) {
            throw new OutOfMemoryError("the system refused " + length + " bytes for buffers; see ulimit -v and vm.overcommit_memory");
        }
        return MemorySegment.ofAddress(wholePages(address)).reinterpret(bytes, Arena.ofAuto(), _ -> Linux.unmap(address, length));
    }

    private static long wholePages(long bytes) { return Math.ceilDiv(bytes, PAGE_BYTES) * PAGE_BYTES; }

    /** The C library's functions, as x86-64 and AArch64 have them. */
    private static final class Linux {
        private static final ValueLayout INT = ValueLayout.JAVA_INT;
        private static final ValueLayout LONG = ValueLayout.JAVA_LONG;
        private static final MethodHandle MMAP = function("mmap", LONG, LONG, LONG, INT, INT, INT, LONG);
        private static final MethodHandle MADVISE = function("madvise", INT, LONG, LONG, INT);
        private static final MethodHandle MUNMAP = function("munmap", INT, LONG, LONG);

        private static MethodHandle function(String name, ValueLayout result, ValueLayout... arguments) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
        }

        static long map(long length) {
            try {
                long address = (long) MMAP.invokeExact(0L, length, PROT_READ_WRITE, MAP_PRIVATE_ANONYMOUS, -1, 0L);
                if (address != MAP_FAILED && (int) MADVISE.invokeExact(address, length, MADV_HUGEPAGE) != 0) {
                    log.debug("this kernel has no transparent huge pages bytes={}", length);
                }
                return address;
            } catch (Throwable e) {
                throw new IllegalStateException("mmap(2) or madvise(2) cannot be called", e);
            }
        }

        static void unmap(long address, long length) {
            try {
                if ((int) MUNMAP.invokeExact(address, length) != 0) {
                    log.warn("memory of buffers not given back bytes={}", length);
                }
            } catch (Throwable e) {
                throw new IllegalStateException("munmap(2) cannot be called", e);
            }
        }
    }
}
