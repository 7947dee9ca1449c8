package io.objectio.it.fault;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Serves an image file as slowly as a hard disk, one request at a time, for bin/model-disks. A program without libraries: its standard input is /dev/fuse, mounted on a single
 * file, and it ends when that is unmounted. Numbers and offsets are those of Linux's include/uapi/linux/fuse.h, version 7.31.
 *
 * <pre>
 * request    takes, beside 200 MB/s for its bytes
 * read       a seek, or the way there if it begins in the last block of the read before it or a little behind that
 * write      nothing, as there is a cache
 * flush      half a turn, and as much for each run of blocks in the cache; a cache that is full is flushed
 * </pre>
 *
 * <p>A real disk orders its queue and has short seeks too, so it does more for many clients. Nothing here is synced: this is no place for data.
 */
final class SeekingDisk {
    private static final long SEEK_NANOS = 8_000_000;
    private static final long HALF_TURN_NANOS = 4_000_000;
    private static final long NANOS_PER_BYTE = 5;
    private static final int CACHED_RUNS = 64;
    private static final int BLOCK = 4096;
    private static final int MAX_BYTES = 1 << 20;

    private static final int GETATTR = 3;
    private static final int OPEN = 14;
    private static final int READ = 15;
    private static final int WRITE = 16;
    private static final int FSYNC = 20;
    private static final int INIT = 26;
    private static final int ENOSYS = 38;
    private static final int BIG_WRITES_AND_MAX_PAGES = 1 << 5 | 1 << 22;
    private static final int DIRECT_IO = 1;
    private static final int REGULAR_FILE = 0x8180;
    /** Where arguments and results begin. */
    private static final int IN = 40;
    private static final int OUT = 16;

    private final ByteBuffer request = ByteBuffer.allocateDirect(MAX_BYTES + BLOCK).order(ByteOrder.nativeOrder());
    private final ByteBuffer answer = ByteBuffer.allocateDirect(MAX_BYTES + BLOCK).order(ByteOrder.nativeOrder());
    private final Set<Long> endsOfRuns = new HashSet<>();
    private final FileChannel image;
    private long head;
    /** When the request will have taken its time. */
    private long due;

    private SeekingDisk(FileChannel image) { this.image = image; }

    /** The image, and a file that takes all waiting away while it exists. */
    static void main(String[] arguments) throws IOException {
        try (FileChannel image = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileChannel in = new FileInputStream(FileDescriptor.in).getChannel();
                FileChannel out = new FileOutputStream(FileDescriptor.in).getChannel()) {
            new SeekingDisk(image).serve(in, out, Path.of(arguments[1]));
        } catch (IOException e) {
            if (!"No such device".equals(e.getMessage())) {
                throw e;
            }
        }
    }

    private void serve(FileChannel in, FileChannel out, Path fast) throws IOException {
        while (in.read(request.clear()) > 0) {
            due = System.nanoTime();
            answer.clear().put(OUT, new byte[128]);
            int result = handle(request.getInt(4), request.getLong(IN + 8), request.getInt(IN + 16));
            while (due - System.nanoTime() > 0 && !Files.exists(fast)) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            int length = OUT + Math.max(0, result);
            out.write(answer.putInt(0, length).putInt(4, Math.min(0, result)).putLong(8, request.getLong(8)).limit(length));
        }
    }

    /** The length of the result, or a negative errno. */
    private int handle(int operation, long offset, int bytes) throws IOException {
        return switch (operation) {
            case INIT -> {
                answer.putInt(OUT, 7).putInt(OUT + 4, 31).putInt(OUT + 12, BIG_WRITES_AND_MAX_PAGES).putInt(OUT + 20, MAX_BYTES)
                        .putShort(OUT + 28, (short) (MAX_BYTES / BLOCK));
                yield 64;
            }
            case GETATTR -> {
                answer.putLong(OUT, Integer.MAX_VALUE).putLong(OUT + 24, image.size()).putInt(OUT + 76, REGULAR_FILE).putInt(OUT + 80, 1);
                yield 104;
            }
            case OPEN -> {
                answer.putInt(OUT + 8, DIRECT_IO);
                yield 16;
            }
            case READ -> read(offset, bytes);
            case WRITE -> write(offset, bytes);
            case FSYNC -> {
                flush();
                yield 0;
            }
            default -> -ENOSYS;
        };
    }

    private int read(long offset, int bytes) throws IOException {
        long gap = offset - head;
        due += bytes * NANOS_PER_BYTE + (gap < -BLOCK ? SEEK_NANOS : Math.min(SEEK_NANOS, gap * NANOS_PER_BYTE));
        head = offset + bytes;
        return Math.max(0, image.read(answer.slice(OUT, bytes), offset));
    }

    private int write(long offset, int bytes) throws IOException {
        if (!endsOfRuns.remove(offset) && endsOfRuns.size() == CACHED_RUNS) {
            flush();
        }
        endsOfRuns.add(offset + bytes);
        due += bytes * NANOS_PER_BYTE;
        answer.putInt(OUT, image.write(request.slice(IN + 40, bytes), offset));
        return 8;
    }

    private void flush() {
        due += (1 + endsOfRuns.size()) * HALF_TURN_NANOS;
        head = endsOfRuns.stream().max(Long::compare).orElse(head);
        endsOfRuns.clear();
    }
}
