package io.objectio.osd.disk;

import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the faster way to make a group of a log durable, by writing small ones both ways in turn to a file of the disk. All directories of one device
 * go the way that was found first, so that noise does not make them differ. It also tells what a sync costs there at least. Threads: any; the caller's may hang with the disk.
 */
public final class SyncProbe {
    private static final Logger log = LoggerFactory.getLogger(SyncProbe.class);
    private static final String FILE = "sync-probe.tmp";
    /** What some small shards take. */
    private static final int GROUP_BYTES = 16 << 10;
    private static final int ROUNDS = 32;
    /** A disk that turns takes 10 ms each time: a start does not wait for all rounds. */
    private static final long ENOUGH_NANOS = Duration.ofMillis(200).toNanos();
    /** What was written past the page cache has to be read from the disk: that has to be worth it. */
    private static final double CLEARLY = 1.25;

    private final DiskIo io;
    private final Ticker ticker;
    private final Map<Long, SyncMethod> found = new ConcurrentHashMap<>();
    private final Map<Long, Long> shortest = new ConcurrentHashMap<>();

    public SyncProbe(DiskIo io, Ticker ticker) {
        this.io = io;
        this.ticker = ticker;
    }

    /** For logs in this folder. Without space to measure it is the plain way: a full disk has to open. */
    public SyncMethod choose(Path folder) throws DiskIoException {
        try {
            return probe(folder.resolve(FILE));
        } catch (DiskIoException e) {
            if (e.kind() != DiskIoException.Kind.NO_SPACE) {
                throw e;
            }
            log.warn("log syncs not measured path={} cause=\"{}\"", folder, e.getMessage());
            return SyncMethod.FDATASYNC;
        }
    }

    /** Of all syncs that were measured on the device: the others may have waited for those of disks that opened at the same time. Zero if there was none. */
    public long shortestNanos(long device) {
        return shortest.getOrDefault(device, 0L);
    }

    private SyncMethod probe(Path path) throws DiskIoException {
        if (io.identify(path).isPresent()) {
            io.unlink(path);
        }
        DiskFile file = io.open(path, DiskIo.Mode.CREATE_NEW);
        try (file) {
            SyncMethod known = found.get(file.identity().device());
            return known != null ? known : measure(path, file);
        } finally {
            io.unlink(path);
        }
    }

    private SyncMethod measure(Path path, DiskFile cached) throws DiskIoException {
        ByteBuffer group = ByteBuffer.allocateDirect(GROUP_BYTES);
        for (int i = 0; i < ROUNDS; i++) {
            cached.write(group.duplicate(), (long) i * GROUP_BYTES);
        }
        cached.sync();
        long[] plain = new long[ROUNDS];
        long[] direct = new long[ROUNDS];
        int rounds = 0;
        try (DiskFile past = io.open(path, DiskIo.Mode.READ_WRITE_DIRECT)) {
            long began = ticker.nanos();
            do {
                long at = (long) rounds * GROUP_BYTES;
                plain[rounds] = time(cached, group, at);
                direct[rounds++] = time(past, group, at);
            } while (rounds < ROUNDS && ticker.nanos() - began < ENOUGH_NANOS);
        }
        long plainNanos = middle(plain, rounds);
        long directNanos = middle(direct, rounds);
        SyncMethod chosen = plainNanos > CLEARLY * directNanos ? SyncMethod.DIRECT : SyncMethod.FDATASYNC;
        long device = cached.identity().device();
        SyncMethod first = found.putIfAbsent(device, chosen);
        log.info("log syncs measured path={} fdatasyncMicros={} directMicros={} shortestMicros={} chosen={}", path.getParent(),
                plainNanos / 1000, directNanos / 1000, shortestNanos(device) / 1000, first == null ? chosen : first);
        return first == null ? chosen : first;
    }

    private long time(DiskFile file, ByteBuffer group, long at) throws DiskIoException {
        long began = ticker.nanos();
        file.writeDurably(new ByteBuffer[]{group.duplicate()}, at);
        long nanos = ticker.nanos() - began;
        shortest.merge(file.identity().device(), nanos, Math::min);
        return nanos;
    }

    private static long middle(long[] nanos, int count) {
        long[] sorted = Arrays.copyOf(nanos, count);
        Arrays.sort(sorted);
        return sorted[count / 2];
    }
}
