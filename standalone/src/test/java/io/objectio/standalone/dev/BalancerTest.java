package io.objectio.standalone.dev;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private static final int PATIENCE_MILLIS = 30_000;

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
    void theGatewayLearnsOfAClientThatWasReset() throws IOException {
        client.setSoLinger(true, 0);
        client.close();

        assertThat(served.getInputStream().read()).isEqualTo(-1);
    }
}
