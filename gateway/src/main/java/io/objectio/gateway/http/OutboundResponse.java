package io.objectio.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.objectio.common.buffer.Payload;
import io.objectio.common.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes one answer to the channel. The request's thread calls; the event loop only signals that the channel takes more or is gone. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows as an inactive channel
final class OutboundResponse implements S3Response {
    /** A remainder of an unread body up to this is swallowed to keep the connection; AWS does about the same. */
    private static final int MAX_SWALLOWED_BYTES = 128 << 10;

    /** As AWS spells them: old clients look for these letters. */
    private static final Map<String, String> SPELLED = Stream
            .of("ETag", "Last-Modified", "Content-Type", "Content-Range", "Accept-Ranges", "Content-Encoding",
                    "Content-Disposition", "Content-Language", "Cache-Control", "Expires", "Location")
            .collect(Collectors.toUnmodifiableMap(name -> name.toLowerCase(Locale.ROOT), name -> name));

    private final Channel channel;
    private final ClientOutput output;
    private final InboundBody body;
    private final boolean head;
    private final BooleanSupplier keepAlive;
    private final Clock clock;
    private final Headers headers = new Headers();
    private boolean begun;
    private boolean ended;
    private boolean close;
    private long announced;

    /** keepAlive: asked when the answer begins. */
    OutboundResponse(Channel channel, InboundBody body, boolean head, BooleanSupplier keepAlive, Clock clock, Duration writeTimeout) {
        this.channel = channel;
        this.output = new ClientOutput(channel, writeTimeout);
        this.body = body;
        this.head = head;
        this.keepAlive = keepAlive;
        this.clock = clock;
    }

    @Override
    public Headers headers() { return headers; }

    @Override
    public boolean begun() { return begun; }

    boolean ended() { return ended; }

    boolean closes() { return close; }

    @Override
    public void closeAfterwards() { close = true; }

    @Override
    public void send(int status, byte[] bytes) throws IOException {
        start();
        HttpResponseStatus line = HttpResponseStatus.valueOf(status);
        boolean bodiless = status == 204 || status == 304;
        ByteBuf content = head || bodiless ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(bytes);
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, line, content);
        fill(response);
        if (!bodiless) {
            response.headers().set("Content-Length", bytes.length);
        }
        begun = true;
        ended = true;
        channel.writeAndFlush(response);
    }

    @Override
    public void begin(int status, long length) throws IOException {
        start();
        announced = length;
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        fill(response);
        response.headers().set("Content-Length", length);
        begun = true;
        output.begin(response, head ? 0 : length);
    }

    @Override
    public void writeSome(Queue<Payload> pieces) throws IOException, InterruptedException {
        long length = 0;
        for (Payload piece : pieces) {
            length += piece.length();
        }
        if (!begun || ended || (!head && output.written() + length > announced)) {
            throw new IllegalStateException(length + " bytes more for an answer of " + announced + " that has " + output.written());
        }
        if (head || pieces.element().length() == 0) {
            pieces.remove().release();
        } else {
            output.writeSome(pieces);
        }
    }

    @Override
    public boolean awaitRoom(Duration atMost) throws IOException, InterruptedException { return output.awaitRoom(atMost); }

    @Override
    public void end() throws IOException {
        if (!begun || ended) {
            throw new IllegalStateException("end without begin");
        }
        if (output.written() != announced && !head) {
            throw new IOException("answer of " + announced + " bytes ended after " + output.written());
        }
        ended = true;
        output.end();
    }

    /** The request is over, whatever became of it. */
    void close() { output.close(); }

    /** The channel takes more, or is gone. Any thread. */
    void signal() { output.signal(); }

    private void start() throws IOException {
        if (begun) {
            throw new IllegalStateException("a second answer to one request");
        }
        if (!channel.isActive()) {
            throw new ClientGoneException("the client closed the connection before its answer");
        }
        close = close || !keepAlive.getAsBoolean() || !body.endsWithin(MAX_SWALLOWED_BYTES);
    }

    private void fill(HttpResponse response) {
        HttpHeaders out = response.headers();
        for (String name : headers.names()) {
            out.set(SPELLED.getOrDefault(name, name), headers.all(name));
        }
        out.set("Date", HttpDates.format(clock.now()));
        out.set("Server", "ObjectIO");
        if (close) {
            out.set("Connection", "close");
        }
    }
}
