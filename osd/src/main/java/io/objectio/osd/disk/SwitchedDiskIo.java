package io.objectio.osd.disk;

import io.objectio.protocol.osd.OsdRequest.DiskFault;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The disk with switches for drills: below a directory that is switched, calls fail, hang or crawl, those on open files too.
 *
 * <pre>
 * EIO     every call is an I/O error
 * ENOSPC  what would take space finds none; everything else works
 * HANG    every call waits until the switch is off, and then does its work
 * SLOW    each read and each sync of a file takes {@value #SLOW_MILLIS} ms longer
 * </pre>
 *
 * <p>Threads: any. What a call costs while nothing is switched is a look at an empty map.
 */
public final class SwitchedDiskIo extends ForwardingDiskIo {
    /** Above the floor below which nobody calls a disk slow, and tens of times what disks take. */
    private static final long SLOW_MILLIS = 250;

    private record Armed(DiskFault fault, CountDownLatch over) {}

    private final Map<Path, Armed> armed = new ConcurrentHashMap<>();

    public SwitchedDiskIo(DiskIo io) { super(io); }

    /** From now on; only what calls can do. */
    public void switchOn(Path root, DiskFault fault) {
        if (fault.closes()) {
            throw new IllegalArgumentException("a disk that is closed has no calls that could fail");
        }
        end(armed.put(root.normalize(), new Armed(fault, new CountDownLatch(1))));
    }

    /** Calls work again, and those that hung go on. Whoever met an error in between has to draw its own conclusions. */
    public void switchOff(Path root) {
        end(armed.remove(root.normalize()));
    }

    /** All of them, for the end of the process. */
    public void switchOff() { armed.keySet().forEach(this::switchOff); }

    private static void end(@org.jspecify.annotations.Nullable Armed before) {
        if (before != null) {
            before.over().countDown();
        }
    }

    @Override
    long before(Call call, Path path) throws DiskIoException {
        if (!armed.isEmpty()) {
            Path where = path.normalize();
            for (Map.Entry<Path, Armed> entry : armed.entrySet()) {
                if (where.startsWith(entry.getKey())) {
                    meet(entry.getValue(), call, path);
                }
            }
        }
        return 0;
    }

    /** While anything is switched, no byte comes past the look. */
    @Override
    public Optional<CachedFile> openCached(Path path) {
        return super.openCached(path).map(file -> new CachedFile() {
            @Override
            public boolean read(ByteBuffer target, long offset) { return armed.isEmpty() && file.read(target, offset); }

            @Override
            public void fetch(long from, long to) { file.fetch(from, to); }

            @Override
            public void close() { file.close(); }
        });
    }

    private static void meet(Armed armed, Call call, Path path) throws DiskIoException {
        switch (armed.fault()) {
            case EIO -> throw new DiskIoException(DiskIoException.Kind.FAILED, call.words(), path, "Input/output error (fault switch)");
            case ENOSPC -> {
                if (call == Call.WRITE || call == Call.MAKE) {
                    throw new DiskIoException(DiskIoException.Kind.NO_SPACE, call.words(), path, "No space left on device (fault switch)");
                }
            }
            case HANG -> hang(armed, call, path);
            case SLOW -> {
                if (call == Call.READ || call == Call.SYNC) {
                    linger(armed, call, path);
                }
            }
            case VANISH, DEAD -> throw new IllegalStateException("refused by switchOn");
        }
    }

    private static void hang(Armed armed, Call call, Path path) throws DiskIoException {
        try {
            armed.over().await();
        } catch (InterruptedException e) {
            throw interrupted(call, path, e);
        }
    }

    /** Shorter if the switch goes off meanwhile. */
    private static void linger(Armed armed, Call call, Path path) throws DiskIoException {
        try {
            boolean _ = armed.over().await(SLOW_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw interrupted(call, path, e);
        }
    }

    private static DiskIoException interrupted(Call call, Path path, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new DiskIoException(DiskIoException.Kind.FAILED, call.words(), path, "interrupted (fault switch)", cause);
    }

    @Override
    void after(Call call, long before) {}
}
