package io.objectio.common.buffer;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Direct buffers that shards are read into, from the beginning of a page on, under one bound in bytes. Threads: any; nobody waits here. */
public final class ReadBuffers {
    /** Beside the data a record has a head: header, CRCs, manifest. */
    private static final int HEAD_ROOM = 16 << 10;
    private static final int MAX_DATA_BYTES = 2 << 20;

    private final BufferRegion region;
    private final long bound;
    private final AtomicLong inUse = new AtomicLong();

    /** bound: bytes of all buffers together. */
    public ReadBuffers(long bound) {
        this.bound = bound;
        this.region = new BufferRegion(bound);
    }

    /** What a read of so much data of a shard (at most 2 MiB) takes at most, in bytes. Whoever holds what it reads counts with it. */
    public static int held(int dataBytes) {
        int data = Math.clamp(dataBytes, HEAD_ROOM, MAX_DATA_BYTES);
        return HEAD_ROOM + (Integer.highestOneBit(data - 1) << 1);
    }

    /** A buffer of at least bytes, cleared; empty if the bound does not allow it now. To be given back once. */
    public Optional<ByteBuffer> take(int bytes) {
        return admits(bytes) ? Optional.of(region.take(bytes)) : Optional.empty();
    }

    /** The same for a stream of reads past the page cache: {@link BufferRegion#takeCold}. */
    public Optional<ByteBuffer> takeCold(int bytes) {
        return admits(bytes) ? Optional.of(region.takeCold(bytes)) : Optional.empty();
    }

    private boolean admits(int bytes) {
        if (bytes > HEAD_ROOM + MAX_DATA_BYTES) {
            throw new IllegalArgumentException("no read is as large as " + bytes + " bytes");
        }
        int capacity = BufferRegion.capacity(bytes);
        if (inUse.addAndGet(capacity) > bound) {
            inUse.addAndGet(-capacity);
            return false;
        }
        return true;
    }

    public void give(ByteBuffer buffer) {
        region.give(buffer);
        inUse.addAndGet(-buffer.capacity());
    }

    /** Bytes that are with takers now; zero when nothing runs, which is what leak tests ask. */
    public long inUse() { return inUse.get(); }
}
