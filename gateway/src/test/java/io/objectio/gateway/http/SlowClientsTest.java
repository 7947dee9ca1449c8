package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import io.objectio.common.buffer.CountedPayload;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that send a byte a second, on a channel whose time the test moves: none of them holds its connection for longer than a silent one. */
class SlowClientsTest extends ChannelFixture {
    private static final class Ignored implements InboundBody.Flow {
        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public void sendContinue() {}
    }

    /** Sends one byte of the text, from the start again at its end, and lets a second pass; the seconds until the connection ends. */
    private long secondsHeld(String text, long limit) {
        for (int second = 0; second < limit; second++) {
            if (!channel.isOpen()) {
                return second;
            }
            channel.writeInbound(Unpooled.copiedBuffer(text.substring(second % text.length(), second % text.length() + 1),
                    StandardCharsets.US_ASCII));
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
            drainOutput();
        }
        return limit;
    }

    private static long seconds(Duration time) { return time.toSeconds() + 1; }

    @Test
    void aHeadOfAByteASecondEndsWithTheTimeOfAnIdleConnection() {
        assertThat(secondsHeld("GET / HTTP/1.1\r\nHost: h\r\n" + "x-a: b\r\n".repeat(1000), 100_000))
                .isLessThanOrEqualTo(seconds(CONFIG.idleTimeout()));
        assertThat(handled).doesNotContain("GET /");
    }

    @Test
    void silenceEndsWithTheTimeOfAnIdleConnection() {
        channel.advanceTimeBy(CONFIG.idleTimeout().toMillis() - 1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isTrue();
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void theRestOfARefusedBodyOfAByteASecondIsNotWaitedForLong() {
        channel.writeInbound(
                Unpooled.copiedBuffer("PUT /b/k HTTP/1.1\r\nHost: h\r\nContent-Length: 100000\r\n\r\n", StandardCharsets.US_ASCII));
        assertThat(handled).containsExactly("PUT /b/k");
        assertThat(secondsHeld("x", 100_000)).isLessThanOrEqualTo(seconds(CONFIG.bodyTimeout()));
    }

    @Test
    void aConnectionThatLingersAfterARefusalEndsSoon() {
        channel.writeInbound(
                Unpooled.copiedBuffer("PUT /b/k HTTP/1.1\r\nHost: h\nContent-Length: 100000\r\n\r\n", StandardCharsets.US_ASCII));
        assertThat(handled).containsExactly("MALFORMED");
        assertThat(secondsHeld("x", 100_000)).isLessThanOrEqualTo(10);
    }

    /** Keeps back what is written, as the socket of a client does that does not read yet. */
    private static final class KeptOutput extends ChannelOutboundHandlerAdapter {
        private final List<Runnable> writes = new ArrayList<>();

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            writes.add(() -> {
                ChannelFuture _ = context.writeAndFlush(message, promise);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"keep-alive,true", "keep-alive,false", "close,true", "close,false"})
    void aClientThatClosesItsSideHasTimeToTakeItsAnswer(String connection, boolean beforeTheAnswer) {
        String request = "GET /b/k HTTP/1.1\r\nHost: h\r\nConnection: " + connection + "\r\n\r\n";
        for (boolean takes : new boolean[]{true, false}) {
            open();
            KeptOutput output = new KeptOutput();
            channel.pipeline().addFirst(output);
            onRequest = beforeTheAnswer ? this::closeInput : () -> {};
            channel.writeInbound(Unpooled.copiedBuffer(request, StandardCharsets.US_ASCII));
            if (!beforeTheAnswer) {
                closeInput();
            }
            assertThat(channel.isOpen()).isTrue();
            if (takes) {
                output.writes.forEach(Runnable::run);
            } else {
                channel.advanceTimeBy(CONFIG.idleTimeout().toMillis(), TimeUnit.MILLISECONDS);
                channel.runScheduledPendingTasks();
            }
            assertThat(channel.isOpen()).isFalse();
            drainOutput();
        }
    }

    @Test
    void aBodyOfAByteASecondIsGivenUp() {
        // the pace of a body is PaceTest's; here: what is offered byte by byte is one body
        InboundBody body = new InboundBody(1000, false, false, 100, Duration.ofMillis(1), new Ignored(), new BodyMemory(1 << 20));
        body.offer(Unpooled.wrappedBuffer(new byte[1]));
        assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> {
            ByteBuffer target = ByteBuffer.allocate(10);
            body.read(target);
            body.read(target);
        })).isInstanceOf(BodyTimeoutException.class).hasMessageContaining("next to nothing");
    }

    @Test
    void whoWritesForAClientWithoutRoomHearsOfIt() throws Exception {
        EmbeddedChannel socket = new EmbeddedChannel(new FullSocket());
        socket.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 1 << 10));
        InboundBody none = new InboundBody(0, true, false, 1, CONFIG.bodyTimeout(), new Ignored(), new BodyMemory(1 << 20));
        OutboundResponse response = new OutboundResponse(socket, none, false, () -> true, () -> Instant.EPOCH,
                Duration.ofMillis(50));
        response.begin(200, 200_000);
        assertThat(response.awaitRoom(Duration.ofMillis(1))).isTrue();
        response.write(CountedPayload.unpooled(ByteBuffer.allocate(100_000)));
        assertThat(response.awaitRoom(Duration.ofMillis(1))).isFalse();
        socket.pipeline().firstContext().flush();
        assertThat(response.awaitRoom(Duration.ofMillis(1))).isTrue();
        response.write(CountedPayload.unpooled(ByteBuffer.allocate(100_000)));
        assertThatThrownBy(() -> response.awaitRoom(Duration.ofDays(1))).isInstanceOf(ClientGoneException.class)
                .hasMessageContaining("next to nothing");
        socket.finishAndReleaseAll();
    }

    @Test
    void whoHasAskedForRoomDoesNotWaitWhenItWrites() throws Exception {
        EmbeddedChannel socket = new EmbeddedChannel(new FullSocket());
        socket.config().setWriteBufferWaterMark(ClientOutput.ROOM);
        InboundBody none = new InboundBody(0, true, false, 1, CONFIG.bodyTimeout(), new Ignored(), new BodyMemory(1 << 20));
        OutboundResponse response = new OutboundResponse(socket, none, false, () -> true, () -> Instant.EPOCH, Duration.ofMillis(50));
        response.begin(200, 64 << 20);
        int cells = 0;
        while (response.awaitRoom(Duration.ofMillis(1))) {
            response.write(CountedPayload.unpooled(ByteBuffer.allocate(256 << 10)));
            cells++;
        }
        assertThat(cells).isBetween(4, 5);
        socket.finishAndReleaseAll();
    }
}
