package io.objectio.protocol.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.protocol.wire.FrameHeader;
import io.objectio.protocol.wire.WireException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Puts frames together from whatever pieces a connection delivers. Each payload is copied once, into direct memory of its own and of its own size:
 * who keeps one, for a slow client or a slow disk, keeps the bytes that its budget has counted. Between frames nothing is held. Event loop only;
 * payloads are released on any thread.
 */
final class FrameReader {

    /** The longest frame of a peer that has not proven itself: one of the handshake. */
    static final int STRANGER_BYTES = 4 << 10;

    /** Whole, its fields checked. The payload's reference is the receiver's. */
    record Frame(FrameHeader header, ByteBuffer fields, Payload payload) {}

    private record Begun(FrameHeader header, ByteBuffer fields, ByteBuf payload) {}

    private final ByteBufAllocator allocator;
    private final ByteBuffer head = ByteBuffer.allocate(FrameHeader.BYTES);
    private @Nullable Begun begun;
    private boolean proven;

    FrameReader(ByteBufAllocator allocator) { this.allocator = allocator; }

    /** The other side has proven itself: the frames that follow may have any length. */
    void proven() { proven = true; }

    /**
     * Reads the piece up to the end of the next frame; empty if the piece ends first. The piece stays the caller's.
     *
     * @throws WireException if the bytes are damaged; only {@link #close} is of use then
     */
    Optional<Frame> read(ByteBuf piece) {
        Begun frame = begun;
        if (frame == null) {
            if (!fill(head, piece)) {
                return Optional.empty();
            }
            frame = begin(FrameHeader.read(head.flip()));
            begun = frame;
            head.clear();
        }
        if (!fill(frame.fields, piece) || !fill(frame.payload, piece)) {
            return Optional.empty();
        }
        frame.header.checkFields(frame.fields.flip());
        begun = null;
        ByteBuf bytes = frame.payload;
        return Optional.of(new Frame(frame.header, frame.fields,
                bytes.isReadable() ? new CountedPayload(bytes.nioBuffer(), bytes::release) : Payload.empty()));
    }

    private Begun begin(FrameHeader header) {
        if (!proven && header.frameLength() > STRANGER_BYTES) {
            throw new WireException("a frame of " + header.frameLength() + " bytes before the handshake was done");
        }
        int length = header.payloadLength();
        return new Begun(header, ByteBuffer.allocate(header.fieldsLength()),
                length == 0 ? Unpooled.EMPTY_BUFFER : allocator.directBuffer(length, length));
    }

    private static boolean fill(ByteBuffer into, ByteBuf piece) {
        int count = Math.min(into.remaining(), piece.readableBytes());
        piece.readBytes(into.array(), into.arrayOffset() + into.position(), count);
        return !into.position(into.position() + count).hasRemaining();
    }

    private static boolean fill(ByteBuf into, ByteBuf piece) {
        return !into.writeBytes(piece, Math.min(into.writableBytes(), piece.readableBytes())).isWritable();
    }

    /** Drops the frame that has begun. */
    void close() {
        if (begun != null) {
            begun.payload.release();
            begun = null;
        }
    }
}
