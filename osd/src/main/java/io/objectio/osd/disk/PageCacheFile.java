package io.objectio.osd.disk;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/** Linux' preadv2 with RWF_NOWAIT, which Java has no word for. Where the system or the file system has it not, nothing is ever there at once. */
final class PageCacheFile implements CachedFile {
    /** Linux drops what is asked beyond the device's longest request, and joins neighbours again. */
    private static final int FETCH_BYTES = 256 << 10;

    private final LinuxFiles calls;
    private final int descriptor;

    private PageCacheFile(LinuxFiles calls, int descriptor) {
        this.calls = calls;
        this.descriptor = descriptor;
    }

    /** Empty if it cannot be opened, for whatever reason: the usual way will tell it. */
    static Optional<CachedFile> open(Path path) {
        return LinuxFiles.CALLS.flatMap(calls -> {
            int descriptor = calls.open(path, LinuxFiles.O_RDONLY);
            return descriptor < 0 ? Optional.empty() : Optional.of(new PageCacheFile(calls, descriptor));
        });
    }

    @Override
    public boolean read(ByteBuffer target, long offset) {
        MemorySegment memory = MemorySegment.ofBuffer(target);
        for (long total = 0; total < memory.byteSize();) {
            long count = calls.readWithoutWaiting(descriptor, memory.asSlice(total), offset + total);
            if (count <= 0) {
                return false;
            }
            total += count;
        }
        return true;
    }

    @Override
    public void fetch(long from, long to) {
        for (long at = from; at < to; at += FETCH_BYTES) {
            calls.willNeed(descriptor, at, Math.min(FETCH_BYTES, to - at));
        }
    }

    @Override
    public void close() { calls.close(descriptor); }
}
