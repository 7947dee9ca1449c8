package io.objectio.common.buffer;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * Buffers of any size for disks to read and write past the page cache, cut out of one run of {@link HugePages}. Each gets the first gap that holds it, so the
 * memory in use stays at the front: it is likely in the processor's caches, and the rest is never touched. {@link #takeCold} does the opposite. Nothing is zeroed
 * between uses.
 *
 * <p>It bounds nothing: where no gap is long enough the buffer is ordinary memory, left to the garbage collector. Threads: any; nobody waits for memory.
 */
public final class BufferRegion {
    /** Capacities are multiples of this. */
    private static final int UNIT_BYTES = 16 << 10;
    /** Cold buffers go round in so much: more than the 32 MiB that cores of today's servers share as their last cache. */
    static final int ROUND_BYTES = 48 << 20;
    /** The round begins behind this. From the front it drove the other takers to memory that nobody had touched, and each new page held a client up for milliseconds. */
    static final int WARM_BYTES = 8 << 20;

    private final MemorySegment memory;
    private final int units;
    private final BitSet taken = new BitSet();
    private int nextCold;

    /** bytes: what its takers hold together at most. As much again is there for the gaps between them. */
    public BufferRegion(long bytes) {
        this.units = Math.toIntExact(2 * Math.ceilDiv(bytes, UNIT_BYTES));
        this.memory = HugePages.reserve((long) units * UNIT_BYTES);
    }

    /** Of the buffer that is given for so many bytes. */
    public static int capacity(int bytes) {
        return Math.max(1, Math.ceilDiv(bytes, UNIT_BYTES)) * UNIT_BYTES;
    }

    /** A cleared buffer of that {@link #capacity} which begins at a page. To be given back once. */
    public ByteBuffer take(int bytes) {
        return buffer(claim(0, capacity(bytes) / UNIT_BYTES), capacity(bytes));
    }

    /**
     * The same, of memory that has not been used for long: for a stream of reads past the page cache. A virtual disk is filled by another processor, which has to
     * take each line out of our caches first, and is half as fast then (docs/decisions/0012).
     */
    public ByteBuffer takeCold(int bytes) { return buffer(claimCold(capacity(bytes) / UNIT_BYTES), capacity(bytes)); }

    private ByteBuffer buffer(int first, int capacity) {
        return first < 0 ? PageAligned.allocate(capacity) : memory.asSlice((long) first * UNIT_BYTES, capacity).asByteBuffer();
    }

    /**
     * Takes back the very buffer that {@link #take} gave; no view of it may be used afterwards.
     *
     * @throws IllegalStateException if its memory is free already
     */
    public void give(ByteBuffer buffer) {
        long offset = MemorySegment.ofBuffer(buffer).address() - buffer.position() - memory.address();
        if (offset >= 0 && offset < memory.byteSize()) {
            free((int) (offset / UNIT_BYTES), buffer.capacity() / UNIT_BYTES);
        }
    }

    /** Bytes that are taken now; zero when nothing runs, which is what leak tests ask. */
    public synchronized long inUse() {
        return (long) taken.cardinality() * UNIT_BYTES;
    }

    private synchronized int claimCold(int count) {
        boolean roundEnds = nextCold + count > Math.min(units, (WARM_BYTES + ROUND_BYTES) / UNIT_BYTES);
        int first = claim(Math.max(WARM_BYTES / UNIT_BYTES, roundEnds ? 0 : nextCold), count);
        if (first < 0) {
            first = claim(0, count);
        }
        nextCold = first + count;
        return first;
    }

    /** The first of so many units in a row, from that one on; -1 if there are none. */
    private synchronized int claim(int from, int count) {
        int first = taken.nextClearBit(from);
        for (int end = taken.nextSetBit(first); end >= 0 && end - first < count; end = taken.nextSetBit(first)) {
            first = taken.nextClearBit(end);
        }
        if (first + count > units) {
            return -1;
        }
        taken.set(first, first + count);
        return first;
    }

    private synchronized void free(int first, int count) {
        if (taken.nextClearBit(first) < first + count) {
            throw new IllegalStateException("a buffer of " + count * UNIT_BYTES + " bytes was given back twice");
        }
        taken.clear(first, first + count);
    }
}
