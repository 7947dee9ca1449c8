package io.objectio.gateway.stripe;

import io.objectio.common.buffer.BufferPool;
import io.objectio.common.buffer.BufferRegion;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.BlobId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One stripe in direct memory: k + m cells, one after another, so that the data cells are the plain bytes in order.
 *
 * <p>Ownership: made with one reference, the maker's; each payload of a cell holds one more; the memory goes back after the last release.
 * Threads: the bytes are written by one thread before the first payload is made; CRCs and loans are asked by one thread at a time.
 */
public final class Stripe {
    /** Touched only while OSDs sit on loans. The queues of disks and connections bound what they hold of it. */
    private static final BufferRegion COPIES = new BufferRegion(256L << 20);

    private final BufferPool pool;
    private final ByteBuffer buffer;
    private final int cellBytes;
    private final int shardCount;
    private final CountedPayload memory;
    private final @Nullable CrcList[] granuleCrcs;
    private @Nullable BlobId crcsFor;
    private volatile Optional<Payload> loan = Optional.empty();

    Stripe(BufferPool pool, ByteBuffer buffer, int cellBytes, int shardCount) {
        this.pool = pool;
        this.buffer = buffer;
        this.cellBytes = cellBytes;
        this.shardCount = shardCount;
        this.memory = new CountedPayload(buffer, this::giveBack);
        this.granuleCrcs = new CrcList[shardCount];
    }

    public int cellBytes() { return cellBytes; }

    /** The first length bytes, to be filled with the plain bytes. */
    public ByteBuffer plain(int length) { return buffer.slice(0, length); }

    /** The same with a reference of their own. */
    public Payload plainPayload(int length) {
        memory.retain();
        return new CountedPayload(plain(length), memory::release);
    }

    /** Fills the rest of the data cells with zeros. */
    public void zeroFrom(int length, int k) {
        for (int i = length; i < k * cellBytes; i++) {
            buffer.put(i, (byte) 0);
        }
    }

    public ByteBuffer cell(int index) { return buffer.slice(index * cellBytes, cellBytes); }

    /** The cells from..to-1, as the codec wants them. */
    public ByteBuffer[] cells(int from, int to) {
        ByteBuffer[] cells = new ByteBuffer[to - from];
        for (int i = from; i < to; i++) {
            cells[i - from] = cell(i);
        }
        return cells;
    }

    public int shardCount() { return shardCount; }

    /** CRCs of the cell's granules as a part of this blob's shard; computed once for a blob. offset: of the cell in the shard. */
    public CrcList crcs(BlobId blob, int index, long offset) {
        if (!blob.equals(crcsFor)) {
            Arrays.fill(granuleCrcs, null);
            crcsFor = blob;
        }
        CrcList known = granuleCrcs[index];
        if (known == null) {
            known = CrcList.of(Crc.granules(blob, index, offset, cell(index)));
            granuleCrcs[index] = known;
        }
        return known;
    }

    /** The cell's bytes with a reference of their own. */
    public Payload payload(int index) {
        memory.retain();
        return new CountedPayload(cell(index), memory::release);
    }

    /** The same for an OSD, which may hang: however long it is kept, no other write waits for that (decision 0036). A copy where too many stripes are kept so. */
    public Payload lend(int index) {
        loan = loan.or(() -> pool.lend(buffer));
        if (loan.isPresent()) {
            return new CountedPayload(cell(index), loan.get().retain()::release);
        }
        ByteBuffer copy = COPIES.take(cellBytes);
        return new CountedPayload(copy.put(cell(index)).flip(), () -> COPIES.give(copy));
    }

    public void release() { memory.release(); }

    private void giveBack() {
        if (loan.isPresent()) {
            loan.get().release();
            pool.leave();
        } else {
            pool.give(buffer);
        }
    }
}
