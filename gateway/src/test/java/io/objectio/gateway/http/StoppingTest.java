package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** S60: a gateway that is stopped fails no request that it could have answered or sent elsewhere. */
@Timeout(60)
class StoppingTest {
    /** More than the sockets on the way hold. */
    private static final int LARGE_BYTES = 32 << 20;

    private final CountDownLatch slowBegan = new CountDownLatch(1);
    private final CountDownLatch slowMayEnd = new CountDownLatch(1);
    private final CountDownLatch earlyMayEnd = new CountDownLatch(1);
    private final CountDownLatch largeSent = new CountDownLatch(1);
    private final HttpServer server = new HttpServer(HttpConfig.defaults("127.0.0.1", 0), Optional.empty(), new RequestHandler() {
        @Override
        public void handle(S3Request request, S3Response response) throws IOException, InterruptedException {
            if (request.rawPath().equals("/slow")) {
                slowBegan.countDown();
                slowMayEnd.await();
            }
            boolean large = request.rawPath().equals("/large");
            response.send(200, new byte[large ? LARGE_BYTES : 0]);
            if (large) {
                largeSent.countDown();
            }
            if (request.rawPath().equals("/early")) {
                earlyMayEnd.await();
            }
        }

        @Override
        public void refuse(BadFraming why, String requestId, S3Response response) throws IOException { response.send(400, new byte[0]); }
    }, Clock.system(), RandomSource.seeded(1));

    private InetSocketAddress address = new InetSocketAddress(0);

    @BeforeEach
    void start() throws IOException {
        server.start();
        address = server.address();
    }

    @AfterEach
    void stop() {
        slowMayEnd.countDown();
        server.close();
    }

    @Test
    void whileItDrainsARequestIsAnsweredAndToldThatItWasTheLast() throws IOException {
        try (Socket kept = asking("/")) {
            assertThat(head(kept)).doesNotContain("Connection: close");
            CompletableFuture<Void> _ = stopping(server::drain);

            ask(kept, "/");

            assertThat(head(kept)).startsWith("HTTP/1.1 200").contains("Connection: close");
        }
    }

    @Test
    void anIdleConnectionIsClosedWhileAnotherOnesRequestStillRuns() throws Exception {
        try (Socket idle = asking("/"); Socket busy = asking("/slow")) {
            head(idle);
            slowBegan.await();
            CompletableFuture<Void> closed = stopping(server::close);

            assertThat(idle.getInputStream().read()).isEqualTo(-1);

            slowMayEnd.countDown();
            assertThat(head(busy)).startsWith("HTTP/1.1 200").contains("Connection: close");
            closed.join();
        }
    }

    @Test
    void aConnectionWhoseAnswerBeganBeforeTheStopIsClosedBehindIt() throws Exception {
        try (Socket early = asking("/early"); Socket busy = asking("/slow"); Socket idle = asking("/")) {
            head(idle);
            assertThat(head(early)).doesNotContain("Connection: close");
            slowBegan.await();
            CompletableFuture<Void> closed = stopping(server::close);
            assertThat(idle.getInputStream().read()).isEqualTo(-1);

            earlyMayEnd.countDown();

            assertThat(early.getInputStream().read()).isEqualTo(-1);
            slowMayEnd.countDown();
            assertThat(head(busy)).startsWith("HTTP/1.1 200");
            closed.join();
        }
    }

    @Test
    void anAnswerThatItsClientHasNotTakenYetIsNotCutOff() throws Exception {
        try (Socket late = asking("/large")) {
            largeSent.await();
            CompletableFuture<Void> closed = stopping(server::close);

            head(late);

            assertThat(late.getInputStream().readAllBytes().length).isEqualTo(LARGE_BYTES);
            closed.join();
        }
    }

    /** Returns once the server takes no more connections. */
    private CompletableFuture<Void> stopping(Runnable how) {
        CompletableFuture<Void> over = CompletableFuture.runAsync(how, Thread.ofVirtual()::start);
        await().until(this::refusesConnections);
        return over;
    }

    private boolean refusesConnections() throws IOException {
        try (Socket _ = new Socket(address.getAddress(), address.getPort())) {
            return false;
        } catch (ConnectException e) {
            return true;
        }
    }

    private Socket asking(String path) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        ask(socket, path);
        return socket;
    }

    private static void ask(Socket socket, String path) throws IOException {
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static String head(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("closed after \"%s\"", head).isNotNegative();
            head.append((char) next);
        }
        return head.toString();
    }
}
