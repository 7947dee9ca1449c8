package io.objectio.osd.rebuild;

import io.objectio.common.buffer.BufferRegion;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Direct memory of all rebuilds of a process, and how many of them may be at work at a time. A rebuild asks once, in front, for all that it will ever
 * hold at the same time, so that two of them never wait for each other. Threads: any; {@link #lease} waits, the longest waiting first.
 */
public final class RebuildMemory {
    /** Of {@link #standard}. */
    public static final int STANDARD_BYTES = 64 << 20;
    private static final int UNIT = 1 << 10;

    private final BufferRegion region;
    private final int units;
    private final Semaphore free;
    private final Semaphore places;

    /** atOnce: leases at a time. */
    public RebuildMemory(int bytes, int atOnce) {
        this.region = new BufferRegion(bytes);
        this.units = Math.max(1, bytes / UNIT);
        this.free = new Semaphore(units, true);
        this.places = new Semaphore(atOnce, true);
    }

    /**
     * 64 MiB: five shards of 2 MiB or calls of small ones, or two of the longest shards, are read while others are synced. What is read counts too, though others hold it. Three more at a time than there are
     * processors: while some wait for their disks, others compute. With one more, two cores made 122 to 170 MiB a second of a lost disk, with three 191 to
     * 203, and clients waited no longer.
     */
    public static RebuildMemory standard(int processors) { return new RebuildMemory(STANDARD_BYTES, processors + 3); }

    /** Bytes that rebuilds have been given; zero when none runs. */
    public long inUse() {
        return (long) (units - free.availablePermits()) * UNIT;
    }

    /** What a buffer for so many bytes takes. */
    long cost(int bytes) { return BufferRegion.capacity(bytes); }

    /**
     * So much and no more. What is larger than all gets all.
     *
     * @throws TimeoutException if it did not come free in time; nothing is held then
     */
    Lease lease(long bytes, Duration patience) throws InterruptedException, TimeoutException {
        int wanted = Math.clamp(Math.ceilDiv(bytes, (long) UNIT), 1, units);
        if (!places.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new TimeoutException("no place among the rebuilds of this process came free in " + patience.toSeconds() + " s");
        }
        boolean leased = false;
        try {
            leased = free.tryAcquire(wanted, patience.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            if (!leased) {
                places.release();
            }
        }
        if (!leased) {
            throw new TimeoutException("no " + bytes + " bytes of memory for a rebuild came free in " + patience.toSeconds() + " s");
        }
        return new Lease(wanted);
    }

    /** Memory of one rebuild; buffers that are still on their way when it ends find back by themselves. */
    final class Lease implements AutoCloseable {
        private int held;
        private boolean working = true;

        Lease(int held) { this.held = held; }

        /** A buffer with that limit, to be filled by the caller and then owned by whoever has the payload made of it. */
        ByteBuffer take(int bytes) {
            return region.take(bytes).limit(bytes);
        }

        /** Hands a buffer of {@link #take} on. */
        Payload payload(ByteBuffer filled) {
            return new CountedPayload(filled, () -> give(filled));
        }

        void give(ByteBuffer buffer) { region.give(buffer); }

        /** Nothing more is read or computed: the place and all but keptBytes go to the next rebuild, while this one waits for its syncs. */
        void onlyWrites(long keptBytes) {
            int kept = (int) Math.min(held, Math.ceilDiv(keptBytes, (long) UNIT));
            free.release(held - kept);
            held = kept;
            leavePlace();
        }

        /** Keeps the memory, and lets the next rebuild begin. */
        void leavePlace() {
            if (working) {
                working = false;
                places.release();
            }
        }

        @Override
        public void close() { onlyWrites(0); }
    }
}
