package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client closes its side behind the last byte of its request, as {@code nc -N} and some proxies do. */
@Timeout(60)
class HalfClosedUploadTest {
    private static final int BUFFER_BYTES = 16 << 10;
    /** More than the server reads before it pauses, and less than its socket holds. */
    private static final int BODY_BYTES = 60_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Behind its client, as with slow disks. Answers how many bytes it has got. */
    private static final class LateReader implements RequestHandler {
        @Override
        public void handle(S3Request request, S3Response response) throws IOException, InterruptedException {
            await().until(((InboundBody) request.body())::isComplete);
            ByteBuffer body = ByteBuffer.allocate(BODY_BYTES + 1);
            while (request.body().read(body) >= 0) {
                // to its end
            }
            response.send(200, ("got " + body.position()).getBytes(StandardCharsets.US_ASCII));
        }

        @Override
        public void refuse(BadFraming why, String requestId, S3Response response) throws IOException { response.send(400, new byte[0]); }
    }

    @Test
    void isAnsweredThoughReadingWasPausedThen() throws IOException {
        HttpConfig config = new HttpConfig("127.0.0.1", 0, 16 << 10, 64 << 10, PATIENCE, PATIENCE, PATIENCE, BUFFER_BYTES, 1);
        try (HttpServer server = new HttpServer(config, Optional.empty(), new LateReader(), Clock.system(), RandomSource.seeded(1));
                Socket socket = new Socket()) {
            server.start();
            socket.connect(server.address());

            socket.getOutputStream().write(("PUT /b/k HTTP/1.1\r\nHost: h\r\nContent-Length: " + BODY_BYTES + "\r\n\r\n"
                    + "x".repeat(BODY_BYTES)).getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 200")
                    .endsWith("got " + BODY_BYTES);
        }
    }
}
