package io.objectio.osd.store;

import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.buffer.ReadBuffers;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Direct memory that reads of all disks of a process share; none free means busy.
 *
 * <p>Over a network an answer's memory is back as soon as it was sent. Inside one process whoever asked holds it until its client has taken the bytes:
 * there this has to have room for all that the askers may hold at one time, or they wait for each other.
 */
public final class ReadMemory {
    private final ReadBuffers buffers;

    /** bytes: of all reads together. */
    public ReadMemory(long bytes) { this.buffers = new ReadBuffers(bytes); }

    /** 96 MiB: 350 reads of a cell at one time. */
    public static ReadMemory standard() { return new ReadMemory(96L << 20); }

    /** A payload over a buffer of at least bytes, whose view may be cut later; empty if there is no room. */
    Optional<Taken> take(int bytes) {
        return buffers.take(bytes).map(buffer -> new Taken(buffers, buffer));
    }

    /** The same for a repair's reads, which go past the page cache one after another. */
    Optional<Taken> takeCold(int bytes) {
        return buffers.takeCold(bytes).map(buffer -> new Taken(buffers, buffer));
    }

    /** Bytes that are with takers now. */
    public long inUse() { return buffers.inUse(); }

    /** One buffer; ends as a payload or is given back. */
    record Taken(ReadBuffers from, ByteBuffer buffer) {
        Payload payload(int from, int length) { return new CountedPayload(buffer.slice(from, length), () -> this.from.give(buffer)); }

        void giveBack() { from.give(buffer); }
    }
}
