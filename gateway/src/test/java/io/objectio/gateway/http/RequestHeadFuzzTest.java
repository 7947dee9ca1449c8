package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Any bytes on a connection: refused or understood in one way only, however the packets are cut. */
class RequestHeadFuzzTest {
    private static final HttpConfig CONFIG = HttpConfig.defaults("127.0.0.1", 0);

    @FuzzTest
    void isReadTheSameInOnePieceAndByteByByte(byte[] bytes) {
        assertThat(read(bytes, 1)).isEqualTo(read(bytes, Math.max(1, bytes.length)));
    }

    @FuzzTest
    void whatIsAcceptedLeavesNoDoubt(byte[] bytes) {
        EmbeddedChannel channel = new EmbeddedChannel(new StrictRequestDecoder(CONFIG, Admission.ofThisProcess().headMemory()));
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        for (Object message = channel.readInbound(); message != null; message = channel.readInbound()) {
            if (message instanceof HttpRequest request && request.decoderResult().isSuccess()) {
                assertThat(request.headers().getAll("host").size()).isLessThanOrEqualTo(1);
                boolean framed = request.headers().contains("transfer-encoding");
                assertThat(framed && request.headers().contains("content-length")).isFalse();
                assertThat(request.headers().getAll("content-length").size()).isLessThanOrEqualTo(1);
                for (Map.Entry<String, String> field : request.headers()) {
                    assertThat(field.getKey()).doesNotContain(" ", "\t", "\r", "\n", ":", "\0").isNotEmpty();
                    assertThat(field.getValue()).doesNotContain("\r", "\n", "\0");
                }
            }
            ReferenceCountUtil.release(message);
        }
        channel.finishAndReleaseAll();
    }

    /** What comes out up to the first failure, bodies joined. */
    private static List<String> read(byte[] bytes, int pieceBytes) {
        EmbeddedChannel channel = new EmbeddedChannel(new StrictRequestDecoder(CONFIG, Admission.ofThisProcess().headMemory()));
        for (int at = 0; at < bytes.length; at += pieceBytes) {
            channel.writeInbound(Unpooled.copiedBuffer(bytes, at, Math.min(pieceBytes, bytes.length - at)));
        }
        List<String> seen = new ArrayList<>();
        StringBuilder body = new StringBuilder();
        boolean failed = false;
        for (Object message = channel.readInbound(); message != null; message = channel.readInbound()) {
            if (!failed && message instanceof HttpRequest request) {
                failed = request.decoderResult().isFailure();
                seen.add(failed ? "refused" : request.method() + " " + request.uri() + " " + request.headers().entries());
            }
            if (!failed && message instanceof HttpContent content) {
                failed = content.decoderResult().isFailure();
                body.append(content.content().toString(StandardCharsets.ISO_8859_1));
                if (failed || content instanceof LastHttpContent) {
                    seen.add(failed ? "refused in the body" : "body " + body);
                    body.setLength(0);
                }
            }
            ReferenceCountUtil.release(message);
        }
        channel.finishAndReleaseAll();
        return seen;
    }
}
