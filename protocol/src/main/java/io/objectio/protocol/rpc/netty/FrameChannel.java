package io.objectio.protocol.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.objectio.common.buffer.Payload;
import io.objectio.common.ops.LimitedLog;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.handshake.Handshake;
import io.objectio.protocol.rpc.handshake.Handshake.Outcome;
import io.objectio.protocol.rpc.transport.Frames;
import io.objectio.protocol.wire.ControlMessage;
import io.objectio.protocol.wire.FrameHeader;
import io.objectio.protocol.wire.WireException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection, either side: cuts the stream into frames, leads the handshake, and after it gives every frame to the side's own
 * behaviour. Event loop only.
 *
 * <pre>
 * OPENING --connected, caller sends HELLO--> SHAKING --both proven--> OPEN --anything wrong, or the end--> CLOSED
 *                                            SHAKING --refused, damaged, too long, the end--> CLOSED
 * </pre>
 */
final class FrameChannel extends ChannelInboundHandlerAdapter {
    /** What a side does with its connection. All on the event loop. */
    interface Side {
        /** Where the connection goes on, if not on its present event loop. Only for the side that answers. */
        default Optional<EventLoop> loopFor(Outcome.Proven peer) {
            return Optional.empty();
        }

        /** Both have proven themselves; frames may flow. */
        void opened(Outcome.Proven peer);

        /** A frame has come, its fields checked; payload's reference is taken over. The fields are valid during this call only. */
        void frame(FrameHeader header, ByteBuffer fields, Payload payload);

        /** The socket takes bytes again. */
        void writable();

        /** Nothing comes or goes any more. refused: the handshake's reason, null if it was something else. */
        void closed(@Nullable String refused, String why);
    }

    private static final Logger log = LoggerFactory.getLogger(FrameChannel.class);
    private static final LimitedLog limited = new LimitedLog(log);

    private final FrameReader reader;
    private final Handshake handshake;
    private final boolean caller;
    private final Side side;
    private boolean open;
    private boolean closed;
    private @Nullable String refused;
    private String why = "the other side closed the connection";

    FrameChannel(ByteBufAllocator allocator, Handshake handshake, boolean caller, Side side) {
        this.reader = new FrameReader(allocator);
        this.handshake = handshake;
        this.caller = caller;
        this.side = side;
    }

    /** Is the handshake done? */
    boolean isOpen() { return open && !closed; }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (caller) {
            send(context.channel(), handshake.start());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf piece = (ByteBuf) message;
        try {
            while (!closed && piece.isReadable()) {
                reader.read(piece).ifPresent(frame -> take(context.channel(), frame));
            }
        } catch (WireException e) {
            log.warn("event=connection-damaged peer={} reason=\"{}\"", context.channel().remoteAddress(), e.getMessage());
            close(context.channel(), "damaged bytes came: " + e.getMessage());
        } finally {
            piece.release();
        }
    }

    private void take(Channel channel, FrameReader.Frame frame) {
        if (open) {
            side.frame(frame.header(), frame.fields(), frame.payload());
        } else {
            shake(channel, frame.header(), frame.fields(), frame.payload());
        }
    }

    private void shake(Channel channel, FrameHeader header, ByteBuffer fields, Payload payload) {
        Message message;
        try {
            message = Frames.decode(header, fields, Payload.empty());
        } catch (RpcException e) {
            throw new WireException(String.valueOf(e.getMessage()));
        } finally {
            payload.release();
        }
        Handshake.Step step = handshake.receive(message);
        Optional<EventLoop> other = step.outcome() instanceof Outcome.Proven proven ? side.loopFor(proven) : Optional.empty();
        if (other.isPresent()) {
            move(channel, other.get(), () -> goOn(channel, step));
        } else {
            goOn(channel, step);
        }
    }

    /** Nothing is under way meanwhile: the caller waits for our proof, which is sent from there. */
    private static void move(Channel channel, EventLoop to, Runnable then) {
        var _ = channel.deregister().addListener(_ -> {
            if (channel.isOpen()) {
                // Netty closes a channel that it cannot register.
                var _ = to.register(channel).addListener(registered -> {
                    if (registered.isSuccess()) {
                        then.run();
                    }
                });
            }
        });
    }

    private void goOn(Channel channel, Handshake.Step step) {
        step.send().forEach(answer -> send(channel, answer));
        switch (step.outcome()) {
            case Outcome.Going() -> {
            }
            case Outcome.Proven proven -> {
                open = true;
                reader.proven();
                side.opened(proven);
            }
            case Outcome.Refused(var reason) -> {
                limited.warn("event=handshake-refused peer={} reason=\"{}\"", channel.remoteAddress(), reason);
                refused = reason;
                closed = true;
                var _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    private static void send(Channel channel, ControlMessage message) {
        var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(Frames.control(message)), channel.voidPromise());
    }

    /** Closes for a reason of ours. */
    void close(Channel channel, String reason) {
        why = reason;
        closed = true;
        var _ = channel.close();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) { side.writable(); }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closed = true;
        open = false;
        reader.close();
        side.closed(refused, why);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof DecoderException && cause.getCause() instanceof SSLException unbelieved) {
            if (!caller && !open && isPlainFarewell(unbelieved)) {
                limited.info("event=handshake-abandoned peer={} reason=\"it left before TLS was set up\"",
                        context.channel().remoteAddress());
                close(context.channel(), "the other side gave up");
                return;
            }
            // BoringSSL says "General OpenSslEngine problem" where a certificate was found wanting
            String words = (unbelieved.getCause() instanceof CertificateException judged ? judged : unbelieved).getMessage();
            String reason = "no TLS with " + context.channel().remoteAddress() + ": " + words;
            limited.warn("event=tls-refused peer={} reason=\"{}\"", context.channel().remoteAddress(), words);
            refused = caller ? reason : null;
            close(context.channel(), reason);
            return;
        }
        if (cause instanceof IOException) {
            log.info("event=connection-broken peer={} reason=\"{}\"", context.channel().remoteAddress(), cause.getMessage());
        } else {
            log.error("event=connection-failed peer={}", context.channel().remoteAddress(), cause);
        }
        close(context.channel(), "the connection broke: " + cause.getMessage());
    }

    /** A caller's farewell is not encrypted if it had no answer of ours yet. The JDK and BoringSSL tell that by words alone. */
    private static boolean isPlainFarewell(SSLException failure) {
        return String.valueOf(failure.getCause()).contains("Alert: user_canceled")
                || String.valueOf(failure.getMessage()).contains("BAD_PACKET_LENGTH");
    }
}
