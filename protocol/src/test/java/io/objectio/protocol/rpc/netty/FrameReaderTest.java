package io.objectio.protocol.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.objectio.common.buffer.Payload;
import io.objectio.common.time.RandomSource;
import io.objectio.protocol.wire.FrameHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(LeakWatch.class)
class FrameReaderTest {

    private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(true);
    private final FrameReader reader = new FrameReader(memory);
    private final RandomSource random = RandomSource.seeded(11);

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    private ByteBuf frame(int fieldsLength, int payloadLength) {
        byte[] fields = bytes(fieldsLength);
        FrameHeader header = FrameHeader.of(1, false, 7, 0, fields, payloadLength);
        ByteBuffer whole = ByteBuffer.allocate(header.frameLength());
        header.write(whole);
        return Unpooled.wrappedBuffer(whole.put(fields).put(bytes(payloadLength)).array());
    }

    private long held() { return memory.metric().usedDirectMemory(); }

    /** None, a few, or many. */
    private int upTo(int most) { return random.nextInt(List.of(1, 40, most).get(random.nextInt(3))); }

    @Test
    void keepsAllBytesHoweverTheStreamIsCut() {
        reader.proven();
        ByteBuf stream = Unpooled.buffer();
        for (int i = 0; i < 400; i++) {
            stream.writeBytes(frame(upTo(5_000), upTo(400_000)));
        }
        List<FrameReader.Frame> frames = new ArrayList<>();
        while (stream.isReadable()) {
            ByteBuf piece = stream.readSlice(Math.min(stream.readableBytes(), 1 + upTo(30_000)));
            while (piece.isReadable()) {
                reader.read(piece).ifPresent(frames::add);
            }
            piece.setZero(0, piece.capacity());
        }
        assertThat(frames).hasSize(400).allSatisfy(frame -> {
            assertThat(frame.fields()).isEqualTo(ByteBuffer.wrap(bytes(frame.header().fieldsLength())));
            assertThat(frame.payload().bytes()).isEqualTo(ByteBuffer.wrap(bytes(frame.header().payloadLength())));
        });
        frames.forEach(frame -> frame.payload().release());
        assertThat(held()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0,0", "5,0", "0,5", "5,5"})
    void frameIsWholeWithItsLastByte(int fields, int payload) {
        ByteBuf frame = frame(fields, payload);
        while (frame.readableBytes() > 1) {
            assertThat(reader.read(frame.readSlice(1))).isEmpty();
        }
        reader.read(frame).orElseThrow().payload().release();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 16 << 10, 256 << 10})
    void payloadThatIsKeptHoldsNoMoreThanBudgetsCount(int length) {
        reader.proven();
        try (Payload _ = reader.read(frame(50, length)).orElseThrow().payload()) {
            assertThat(held()).isEqualTo(length);
        }
        assertThat(held()).isZero();
    }

    @Test
    void strangerGetsNoMoreThanAHandshakeNeeds() {
        assertThatThrownBy(() -> reader.read(frame(0, FrameReader.STRANGER_BYTES))).hasMessageContaining("before the handshake");
        assertThat(held()).isZero();
    }

    @Test
    void damagedFrameIsNotDeliveredAndLeavesNothing() {
        ByteBuf frame = frame(50, 1000);
        frame.setByte(FrameHeader.BYTES, ~frame.getByte(FrameHeader.BYTES));
        assertThatThrownBy(() -> reader.read(frame)).hasMessageContaining("damaged");
        reader.close();
        assertThat(held()).isZero();
    }
}
