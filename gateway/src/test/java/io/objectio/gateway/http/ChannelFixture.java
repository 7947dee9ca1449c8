package io.objectio.gateway.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.objectio.common.time.RandomSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;

/** Connections on channels whose time the test moves, to a handler that refuses everybody. */
abstract class ChannelFixture {
    static final HttpConfig CONFIG = HttpConfig.defaults("127.0.0.1", 0);
    static final int CONNECTIONS = 20;
    static final int SHARED_HEAD_BYTES = 256 << 10;

    final List<String> handled = new ArrayList<>();
    Runnable onRequest = () -> {};
    /** The one that was opened last. */
    @SuppressWarnings("NullAway.Init")
    EmbeddedChannel channel;

    /** Runs on the caller's thread, as the channel has none of its own, and once the channel has read all that came. */
    private final class Here extends AbstractExecutorService {
        @Override
        public void execute(Runnable work) { channel.eventLoop().execute(work); }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() { return List.of(); }

        @Override
        public boolean isShutdown() { return false; }

        @Override
        public boolean isTerminated() { return false; }

        @Override
        public boolean awaitTermination(long time, TimeUnit unit) { return true; }
    }

    /** What is written stays in the channel until the test lets it go. */
    static final class FullSocket extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(ChannelHandlerContext context) {}
    }

    private final RequestHandler handler = new RequestHandler() {
        @Override
        public void handle(S3Request request, S3Response response) throws IOException {
            handled.add(request.method() + " " + request.rawPath());
            onRequest.run();
            response.send(403, new byte[0]);
        }

        @Override
        public void refuse(BadFraming why, String requestId, S3Response response) throws IOException {
            handled.add(why.toString());
            response.send(400, new byte[0]);
        }
    };

    private final HttpServer.Shared shared = new HttpServer.Shared(CONFIG, handler, () -> Instant.EPOCH,
            new RequestIds(RandomSource.seeded(1)),
            new Here(), ConcurrentHashMap.newKeySet(), new Admission(CONNECTIONS, SHARED_HEAD_BYTES, 1 << 20), new AtomicBoolean());

    @BeforeEach
    void open() {
        channel = new EmbeddedChannel();
        channel.freezeTime();
        Connection.serve(channel, shared);
        channel.pipeline().fireChannelActive();
    }

    void send(String text) { channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII)); }

    void closeInput() { channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE); }

    void drainOutput() {
        for (Object out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            ReferenceCountUtil.release(out);
        }
    }
}
