package io.objectio.gateway.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.objectio.gateway.http.RequestHandler.BadFraming;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: requests one after the other, each answered by a virtual thread. All fields belong to the event loop.
 *
 * <pre>
 * from      event                          to        why
 * idle      request head                   busy      a thread is started for it
 * idle      the same, last answer not out  idle      kept until it is: who takes no answers gets no more
 * idle      idle timeout, input closed     closed    nobody is waiting, once the last answer is out
 * idle      the server stops               closed    the same
 * busy      bytes of a next request        busy      kept, reading stops until this one is answered
 * busy      answered, body read, kept      idle      next request, perhaps from what was kept
 * busy      answered, little body left     busy      the rest is swallowed, then idle
 * busy      answered with close            lingering output is shut; input is swallowed so that no reset destroys the answer
 * busy      thread ended without answer    closed    half an answer must not look whole
 * lingering input closed, time or too much closed
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close shows as an inactive channel
final class Connection extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(Connection.class);
    private static final long LINGER_SECONDS = 5;
    private static final long LINGER_BYTES = 64L << 20;
    private static final String PLAIN_HTTP = "HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain\r\nconnection: close\r\n"
            + "content-length: 48\r\n\r\nThis port speaks https; begin the URL with that\n";
    private static final Object SERVER_STOPS = new Object();

    private record Exchange(InboundBody body, OutboundResponse response) {}

    private final HttpServer.Shared shared;
    private final HeadMemory heads;
    private final ArrayDeque<Object> kept = new ArrayDeque<>();
    private @Nullable Exchange current;
    private boolean answered;
    private boolean answerNotOut;
    private boolean bodyPaused;
    private boolean inputClosed;
    private boolean lingering;
    private long lingeredBytes;
    private @Nullable Future<?> timer;

    private Connection(HttpServer.Shared shared, HeadMemory heads) {
        this.shared = shared;
        this.heads = heads;
    }

    /** Makes a new channel one of these. */
    static void serve(Channel channel, HttpServer.Shared shared) {
        HeadMemory heads = shared.admission().headMemory();
        channel.pipeline().addLast(new StrictRequestDecoder(shared.config(), heads), new HttpResponseEncoder(),
                new Connection(shared, heads));
    }

    /** The server stops: a client that sees this one closed does not send a request on it. Any thread. */
    static void closeIfIdle(Channel channel) {
        channel.pipeline().fireUserEventTriggered(SERVER_STOPS);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (shared.channels().size() >= shared.admission().connections()) {
            turnAway(context, shared.admission().connections() + " are open, as many as heap (-Xmx) and descriptors (ulimit -n) allow");
            return;
        }
        shared.channels().add(context.channel());
        becomeIdle(context);
    }

    private void turnAway(ChannelHandlerContext context, String why) {
        shared.admission().turnedAway(address(context.channel().remoteAddress()), why);
        context.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (lingering) {
            swallow(context, message);
        } else if (!kept.isEmpty() || hasToWait()) {
            kept.add(message);
            updateReading(context);
        } else {
            process(context, message);
        }
        if (kept.isEmpty()) {
            heads.noneWaits();
        }
    }

    private boolean hasToWait() { return current == null ? answerNotOut : current.body.isComplete(); }

    private void process(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request) {
            cancelTimer();
            if (request.decoderResult().isFailure()) {
                ReferenceCountUtil.release(message);
                refuse(context, request.decoderResult().cause());
                return;
            }
            begin(context, request);
        }
        if (message instanceof HttpContent content) {
            takeContent(context, content);
        }
    }

    private void takeContent(ChannelHandlerContext context, HttpContent content) {
        Exchange exchange = current;
        if (exchange == null) {
            content.release();
            return;
        }
        if (content.decoderResult().isFailure()) {
            content.release();
            exchange.response.closeAfterwards();
            exchange.body.fail(new IOException("the body's chunks are malformed", content.decoderResult().cause()));
            return;
        }
        exchange.body.offer(content.content());
        if (content instanceof LastHttpContent) {
            exchange.body.complete();
            if (answered) {
                next(context);
            }
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest request) {
        Headers headers = new Headers();
        for (Map.Entry<String, String> field : request.headers()) {
            headers.add(field.getKey(), field.getValue());
        }
        boolean chunked = HttpUtil.isTransferEncodingChunked(request);
        long length = chunked ? RequestBody.CHUNKED : HttpUtil.getContentLength(request, 0L);
        boolean absent = !chunked && !headers.has("content-length");
        boolean expectsContinue = HttpUtil.is100ContinueExpected(request);
        InboundBody body = new InboundBody(length, absent, length != 0 && expectsContinue, shared.config().bodyBufferBytes(),
                shared.config().bodyTimeout(), new ChannelFlow(context), shared.admission().bodies());
        if (length == 0 && expectsContinue) {
            // Nothing is to be spared, but botocore would take a final answer in its place for that of its next upload, too.
            new ChannelFlow(context).sendContinue();
        }
        String target = request.uri();
        int mark = target.indexOf('?');
        S3Request s3 = new S3Request(shared.ids().next(), request.method().name(), mark < 0 ? target : target.substring(0, mark),
                mark < 0 ? "" : target.substring(mark + 1), headers, body, address(context.channel().remoteAddress()));
        OutboundResponse response = response(context.channel(), body, s3.isHead(), HttpUtil.isKeepAlive(request));
        run(context, s3.id(), new Exchange(body, response), () -> shared.handler().handle(s3, response));
    }

    private OutboundResponse response(Channel channel, InboundBody body, boolean head, boolean keepAlive) {
        return new OutboundResponse(channel, body, head, () -> keepAlive && !shared.draining().get(), shared.clock(),
                shared.config().writeTimeout());
    }

    private void refuse(ChannelHandlerContext context, Throwable cause) {
        BadFraming why = cause instanceof TooLongHttpHeaderException || cause instanceof TooLongHttpLineException
                ? BadFraming.HEADERS_TOO_LARGE
                : BadFraming.MALFORMED;
        log.debug("request refused remote={} framing={} cause={}", context.channel().remoteAddress(), why, cause.toString());
        InboundBody body = new InboundBody(0, true, false, 1, shared.config().bodyTimeout(), new ChannelFlow(context),
                shared.admission().bodies());
        body.complete();
        OutboundResponse response = response(context.channel(), body, false, false);
        String id = shared.ids().next();
        run(context, id, new Exchange(body, response), () -> shared.handler().refuse(why, id, response));
    }

    /** What a request's thread does. */
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void run(ChannelHandlerContext context, String id, Exchange exchange, Work work) {
        current = exchange;
        answered = false;
        exchange.response.headers().set("x-amz-request-id", id).set("x-amz-id-2", shared.ids().hostId());
        try {
            shared.threads().execute(() -> {
                try {
                    work.run();
                } catch (IOException e) {
                    log.debug("answer broken off request={} cause={}", id, e.toString());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    log.debug("answer broken off request={} cause=shutdown", id);
                } catch (RuntimeException e) {
                    log.error("request failed request={}", id, e);
                } finally {
                    exchange.response.close();
                    exchange.body.discard();
                    context.executor().execute(() -> finished(context, exchange));
                }
            });
        } catch (RejectedExecutionException e) {
            log.debug("request refused, the server stops request={} cause={}", id, e.toString());
            context.close();
        }
    }

    private void finished(ChannelHandlerContext context, Exchange exchange) {
        if (!exchange.response.ended()) {
            context.close();
        } else if (exchange.response.closes() || shared.threads().isShutdown()) {
            linger(context);
        } else if (exchange.body.isComplete()) {
            next(context);
        } else {
            answered = true;
            startTimer(context, shared.config().bodyTimeout().toMillis());
        }
    }

    private void next(ChannelHandlerContext context) {
        becomeIdle(context);
        answerNotOut = StalledClients.pendingOutput(context.channel()) > 0;
        if (!answerNotOut) {
            takeKept(context);
            return;
        }
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(write -> {
            if (write.isSuccess()) {
                answerNotOut = false;
                takeKept(context);
            }
        });
    }

    private void takeKept(ChannelHandlerContext context) {
        while (!kept.isEmpty() && !lingering && !hasToWait()) {
            process(context, kept.remove());
        }
        if (kept.isEmpty()) {
            heads.noneWaits();
        }
        updateReading(context);
        if (inputClosed && current == null && kept.isEmpty()) {
            closeOnceWritten(context);
        }
    }

    /** A client that has closed its side may still be taking its answer; the timer ends that. */
    private static void closeOnceWritten(ChannelHandlerContext context) {
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> context.close());
    }

    private void becomeIdle(ChannelHandlerContext context) {
        current = null;
        answered = false;
        cancelTimer();
        startTimer(context, shared.config().idleTimeout().toMillis());
    }

    private void linger(ChannelHandlerContext context) {
        lingering = true;
        startTimer(context, TimeUnit.SECONDS.toMillis(LINGER_SECONDS));
        releaseKept();
        bodyPaused = false;
        updateReading(context);
        if (inputClosed || !(context.channel() instanceof DuplexChannel duplex)) {
            closeOnceWritten(context);
            return;
        }
        SslHandler tls = context.pipeline().get(SslHandler.class);
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
            if (tls == null) {
                duplex.shutdownOutput();
            } else { // the end has to be said in TLS too, or it looks like an attack
                tls.closeOutbound().addListener(_ -> duplex.shutdownOutput());
            }
        });
    }

    private void swallow(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpContent content) {
            lingeredBytes += content.content().readableBytes();
        }
        ReferenceCountUtil.release(message);
        if (lingeredBytes > LINGER_BYTES) {
            context.close();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (current != null) {
            current.response.signal();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (SERVER_STOPS.equals(event) && current == null) {
            if (answerNotOut) {
                closeOnceWritten(context);
            } else {
                context.close();
            }
        }
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.cause() instanceof NotSslRecordException) {
            log.debug("plain http refused remote={}", context.channel().remoteAddress());
            // behind the TLS handler, which closes next: it goes out as it is
            context.pipeline().context(SslHandler.class).writeAndFlush(Unpooled.copiedBuffer(PLAIN_HTTP, StandardCharsets.US_ASCII));
            return;
        }
        if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
            inputClosed = true;
            if (lingering || (current == null && kept.isEmpty())) {
                closeOnceWritten(context);
            } else if (current != null) {
                current.body.fail(new ClientGoneException("the client closed the connection within the body"));
                if (answered) {
                    closeOnceWritten(context);
                }
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        shared.channels().remove(context.channel());
        cancelTimer();
        releaseKept();
        heads.close();
        if (current != null) {
            current.body.fail(new ClientGoneException("the client closed the connection"));
            current.response.signal();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof StrictRequestDecoder.NoRoomForHeads) {
            turnAway(context, "large or pipelined request heads have taken all memory that there is for them");
            return;
        }
        if (cause instanceof IOException || (cause instanceof DecoderException && cause.getCause() instanceof IOException)) {
            log.debug("connection lost remote={} cause={}", context.channel().remoteAddress(), cause.toString());
        } else {
            log.warn("connection closed after an unexpected failure remote={}", context.channel().remoteAddress(), cause);
        }
        context.close();
    }

    private void updateReading(ChannelHandlerContext context) { context.channel().config().setAutoRead(!bodyPaused && kept.isEmpty()); }

    private void releaseKept() {
        for (Object message = kept.poll(); message != null; message = kept.poll()) {
            ReferenceCountUtil.release(message);
        }
    }

    /** Closes after that time, unless the client is still taking what was written for it. */
    private void startTimer(ChannelHandlerContext context, long millis) {
        cancelTimer();
        long pending = StalledClients.pendingOutput(context.channel());
        timer = context.executor().schedule(() -> {
            if (pending > 0
                    && pending - StalledClients.pendingOutput(context.channel()) >= Math.max(1,
                            millis * Pace.LEAST_BYTES_PER_SECOND / 1000)) {
                startTimer(context, millis);
            } else {
                context.close();
            }
        }, millis, TimeUnit.MILLISECONDS);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private static String address(@Nullable SocketAddress address) { return address == null ? "" : address.toString(); }

    /** A body's wishes, brought to the event loop. Those of an older body that come late do no harm: the next one starts unpaused. */
    private final class ChannelFlow implements InboundBody.Flow {
        private final ChannelHandlerContext context;

        ChannelFlow(ChannelHandlerContext context) { this.context = context; }

        @Override
        public void pause() {
            bodyPaused = true;
            updateReading(context);
        }

        @Override
        public void resume() {
            context.executor().execute(() -> {
                bodyPaused = false;
                updateReading(context);
            });
        }

        @Override
        public void sendContinue() {
            context.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
    }
}
