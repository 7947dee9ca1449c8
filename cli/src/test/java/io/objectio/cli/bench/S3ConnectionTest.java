package io.objectio.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.tls.ServerTrust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class S3ConnectionTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));

    /** Answers one request on each connection, and closes it without a word. */
    private static void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                int read = socket.getInputStream().read(new byte[4096]);
                if (read > 0) {
                    socket.getOutputStream().write("HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                }
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    @Test
    void anErrorIsToldInOneLineWithoutItsMarkup() {
        assertThat(S3Connection.reason("<?xml version=\"1.0\"?>\n<Error><Code>SlowDown</Code><Message>Too many.</Message><RequestId>8F"))
                .isEqualTo("SlowDown: Too many.");
        assertThat(S3Connection.reason("Bad Gateway\r\nno upstream\n")).isEqualTo("Bad Gateway no upstream");
    }

    @Test
    @DisplayName("After a run of a minute the connection that was to clean up had been closed by the server, and the bench failed")
    void aConnectionThatRestedIsNotUsedAgain() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> serve(server));
            try (S3Connection connection = new S3Connection(URI.create("http://127.0.0.1:" + server.getLocalPort()),
                    ServerTrust.of(Optional.empty()), new SigV4Signer("AK", "SK", "us-east-1"), now::get)) {
                assertThat(connection.request("GET", "/", Map.of()).ok()).isTrue();
                now.updateAndGet(before -> before.plus(Duration.ofMinutes(1)));
                assertThat(connection.request("GET", "/", Map.of()).ok()).isTrue();
            }
        }
    }
}
