package io.objectio.standalone.dev;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private static final int PATIENCE_MILLIS = 30_000;
    private static final int AT_ONCE = 48;

    private ServerSocket gateway;
    private Balancer balancer;
    private Socket client;
    private Socket served;

    @BeforeEach
    void connect() throws IOException {
        gateway = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        gateway.setSoTimeout(PATIENCE_MILLIS);
        balancer = new Balancer(List.of(URI.create("http://127.0.0.1:" + gateway.getLocalPort())));
        client = new Socket(InetAddress.getLoopbackAddress(), balancer.endpoint().getPort());
        client.setSoTimeout(PATIENCE_MILLIS);
        served = gateway.accept();
        served.setSoTimeout(PATIENCE_MILLIS);
    }

    @AfterEach
    void close() throws IOException {
        served.close();
        client.close();
        balancer.close();
        gateway.close();
    }

    @Test
    void aClientThatHasClosedItsSideGetsItsAnswer() throws IOException {
        client.getOutputStream().write("request".getBytes(US_ASCII));
        client.shutdownOutput();
        assertThat(served.getInputStream().readAllBytes()).asString(US_ASCII).isEqualTo("request");

        served.getOutputStream().write("answer".getBytes(US_ASCII));
        served.close();

        assertThat(client.getInputStream().readAllBytes()).asString(US_ASCII).isEqualTo("answer");
    }

    @Test
    void clientsThatComeAtOnceAllFindTheGatewayThatIsLeft() throws IOException {
        List<Closeable> open = new ArrayList<>();
        try (ServerSocket left = new ServerSocket(0, AT_ONCE, InetAddress.getLoopbackAddress());
                Socket notListening = new Socket()) {
            left.setSoTimeout(PATIENCE_MILLIS);
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (Balancer two = new Balancer(Stream.of(notListening.getLocalPort(), left.getLocalPort())
                    .map(port -> URI.create("http://127.0.0.1:" + port)).toList())) {
                for (int i = 0; i < AT_ONCE; i++) {
                    open.add(new Socket(InetAddress.getLoopbackAddress(), two.endpoint().getPort()));
                }

                for (int i = 0; i < AT_ONCE; i++) {
                    assertThatCode(() -> open.add(left.accept())).as("client %d of %d", i + 1, AT_ONCE).doesNotThrowAnyException();
                }
            }
        } finally {
            for (Closeable socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void theGatewayLearnsOfAClientThatWasReset() throws IOException {
        client.setSoLinger(true, 0);
        client.close();

        assertThat(served.getInputStream().read()).isEqualTo(-1);
    }
}
