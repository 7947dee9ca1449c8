package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers that the request's thread writes to the socket itself, beside the event loop. Each long in them is its own number. */
@Timeout(60)
class LargeAnswersTest {
    private static final int PIECES = 128;
    private static final int PIECE_BYTES = 256 << 10;
    /** So much of each piece comes in memory that the socket cannot be given. */
    private static final int HEAP_BYTES = 64;
    private static final long LENGTH = (long) PIECES * PIECE_BYTES;

    /** How the last answer ended: exceptionally if the client was gone. */
    private volatile CompletableFuture<Void> ended = new CompletableFuture<>();

    /** The client's socket had no room. */
    private volatile boolean full;
    private final AtomicInteger held = new AtomicInteger();

    private final HttpServer server = new HttpServer(HttpConfig.defaults("127.0.0.1", 0), Optional.empty(), new RequestHandler() {
        @Override
        public void handle(S3Request request, S3Response response) throws IOException, InterruptedException {
            try {
                response.begin(200, LENGTH);
                for (int piece = 0; piece < PIECES; piece++) {
                    write(response, numbers((long) piece * PIECE_BYTES / Long.BYTES));
                }
                response.end();
                ended.complete(null);
            } catch (IOException e) {
                ended.completeExceptionally(e);
                throw e;
            }
        }

        @Override
        public void refuse(BadFraming why, String requestId, S3Response response) throws IOException { response.send(400, new byte[0]); }
    }, Clock.system(), RandomSource.seeded(1));

    /** In parts of odd lengths that are offered together, one of them in the heap. */
    private void write(S3Response response, ByteBuffer bytes) throws IOException, InterruptedException {
        Queue<Payload> parts = new ArrayDeque<>();
        for (ByteBuffer part : List.of(bytes.slice(0, 3), ByteBuffer.allocate(HEAP_BYTES).put(bytes.slice(3, HEAP_BYTES)).flip(),
                bytes.slice(3 + HEAP_BYTES, 1001 - HEAP_BYTES), bytes.slice(1004, 100_001), bytes.position(101_005).slice())) {
            held.incrementAndGet();
            parts.add(new CountedPayload(part, held::decrementAndGet));
        }
        try {
            while (!parts.isEmpty()) {
                while (!response.awaitRoom(Duration.ofMillis(10))) {
                    full = true;
                }
                response.writeSome(parts);
            }
        } finally {
            parts.forEach(Payload::release);
        }
    }

    private static ByteBuffer numbers(long first) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(PIECE_BYTES);
        for (int i = 0; i < PIECE_BYTES / Long.BYTES; i++) {
            bytes.putLong(i * Long.BYTES, first + i);
        }
        return bytes;
    }

    @BeforeEach
    void start() throws IOException {
        assumeTrue(Epoll.isAvailable());
        server.start();
    }

    @AfterEach
    void close() {
        server.close();
        assertThat(held).as("parts that were never released").hasValue(0);
    }

    /** With a buffer that does not grow: some kernels give a quick reader one that holds the whole answer. */
    private Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(PIECE_BYTES);
        socket.connect(server.address());
        return socket;
    }

    private DataInputStream ask(Socket socket) throws IOException {
        ended = new CompletableFuture<>();
        socket.getOutputStream().write("GET /b/k HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        DataInputStream in = new DataInputStream(new java.io.BufferedInputStream(socket.getInputStream(), 64 << 10));
        int end = 0;
        while (end != 0x0d0a0d0a) {
            end = end << 8 | in.readUnsignedByte();
        }
        return in;
    }

    private static void read(DataInputStream in, long from, long to) throws IOException {
        for (long number = from / Long.BYTES; number < to / Long.BYTES; number++) {
            long read = in.readLong();
            if (read != number) {
                assertThat(read).isEqualTo(number);
            }
        }
    }

    private void awaitFullSocket() {
        full = false;
        await().until(() -> full || ended.isDone());
    }

    private boolean isCutOff() {
        awaitFullSocket();
        for (int look = 0; look <= StalledClients.BORNE_LOOKS; look++) {
            server.cutOffStalled();
        }
        return ended.handle((_, failure) -> failure != null).completeOnTimeout(false, 200, TimeUnit.MILLISECONDS).join();
    }

    private static long sockets() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc/self/fd"))) {
            return all.filter(LargeAnswersTest::isSocket).count();
        }
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException closed) {
            return false;
        }
    }

    @Test
    void aClientThatPausesGetsEveryByteInItsPlaceAndTheNextAnswerToo() throws Exception {
        try (Socket socket = connect()) {
            for (int answer = 0; answer < 3; answer++) {
                DataInputStream in = ask(socket);
                for (long at = 0; at < LENGTH; at += LENGTH / 4) {
                    if (at < LENGTH / 2) {
                        awaitFullSocket();
                    }
                    read(in, at, at + LENGTH / 4);
                }
                ended.join();
            }
        }
    }

    @Test
    void aClientThatHasClosedItsSideGetsAllAtItsOwnPace() throws Exception {
        try (Socket socket = connect()) {
            DataInputStream in = ask(socket);
            socket.shutdownOutput();
            for (long at = 0; at < LENGTH; at += LENGTH / 4) {
                awaitFullSocket();
                read(in, at, at + LENGTH / 4);
            }
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void whoIsCutOffWhileBytesWaitGetsNoneOfThoseThatCameAfterThem() throws Exception {
        try (Socket socket = connect()) {
            DataInputStream in = ask(socket);
            long at = 0;
            // Who has next to nothing waiting is left alone. After whole pieces the socket would fill at the same place of one each time.
            int step = 4 * PIECE_BYTES + 90_000;
            for (; !isCutOff(); at += step) {
                assertThat(at + step).as("it is cut off before the answer ends").isLessThan(LENGTH);
                read(in, at, at + step);
            }
            long rest = at;
            assertThatThrownBy(() -> read(in, rest, LENGTH)).isInstanceOf(EOFException.class);
            assertThatThrownBy(ended::join).hasCauseInstanceOf(ClientGoneException.class);
        }
    }

    @Test
    void nothingIsLeftOfAClientThatGoes() throws Exception {
        // Java itself keeps one from the first connection on
        connect().close();
        long before = sockets();
        for (int i = 0; i < 20; i++) {
            try (Socket socket = connect()) {
                read(ask(socket), 0, 1 << 20);
                if (i % 2 == 0) {
                    awaitFullSocket();
                }
            }
            assertThatThrownBy(() -> ended.get(20, TimeUnit.SECONDS)).hasCauseInstanceOf(ClientGoneException.class);
        }
        await().untilAsserted(() -> assertThat(sockets()).isLessThanOrEqualTo(before));
    }
}
