package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.time.Clock;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.LocalAuthority;
import io.objectio.common.tls.ServerTrust;
import io.objectio.gateway.GatewayConfig;
import io.objectio.gateway.fake.FakeGateway;
import io.objectio.gateway.fake.TestClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S3 over TLS: what is shown, what is spoken, and how a certificate is replaced. */
class TlsTest {
    private static final Clock CLOCK = Clock.system();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;
    @SuppressWarnings("NullAway.Init")
    private Path ca;
    @SuppressWarnings("NullAway.Init")
    private TlsFiles files;
    @SuppressWarnings("NullAway.Init")
    private FakeGateway gateway;
    @SuppressWarnings("NullAway.Init")
    private TestClient client;

    /** A new server certificate, in the file of that name; all but the old one are signed by one authority. */
    private void issue(String name, Instant now) throws IOException {
        String owner = name.equals("old") ? "old-ca" : "ca";
        LocalAuthority authority = new LocalAuthority(folder.resolve(owner), () -> now, RandomSource.secure());
        Files.deleteIfExists(authority.serverFile());
        authority.ensure(List.of(name, "localhost"), List.of());
        ca = authority.certificateFile();
        Files.copy(authority.serverFile(), folder.resolve(name + ".pem"), StandardCopyOption.REPLACE_EXISTING);
    }

    private void show(String name) throws IOException {
        Files.copy(folder.resolve(name + ".pem"), folder.resolve("shown.pem"), StandardCopyOption.REPLACE_EXISTING);
    }

    @BeforeEach
    void start() throws IOException {
        issue("first", CLOCK.now());
        show("first");
        files = new TlsFiles(folder.resolve("shown.pem"), folder.resolve("shown.pem"));
        gateway = new FakeGateway(GatewayConfig.defaults("127.0.0.1", 0).withTls(Optional.of(files)), CLOCK);
        client = new TestClient(gateway.port(), FakeGateway.MAIN, CLOCK.now());
    }

    @AfterEach
    void stop() {
        gateway.close();
        assertThat(gateway.objects().openPayloads()).isZero();
    }

    private SSLSocket connect() throws IOException {
        SSLSocket socket = ServerTrust.of(Optional.of(ca)).connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()),
                "localhost");
        socket.setSoTimeout(20_000);
        return socket;
    }

    private TestClient.Reply send(TestClient.Request request) throws IOException {
        try (SSLSocket socket = connect()) {
            OutputStream out = socket.getOutputStream();
            out.write(request.bytes());
            out.flush();
            return TestClient.read(socket.getInputStream(), false);
        }
    }

    @Test
    void storesAndReadsBackObjectsLargerThanAllBuffers() throws IOException {
        byte[] bytes = new byte[9_000_001];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (i * 31 + (i >> 10));
        }
        assertThat(send(client.request("PUT", "/bucket")).status()).isEqualTo(200);
        assertThat(send(client.request("PUT", "/bucket/large").body(bytes).payload("UNSIGNED-PAYLOAD")).status()).isEqualTo(200);
        assertThat(send(client.request("GET", "/bucket/large")).bytes()).isEqualTo(bytes);
        byte[] chunked = "hello".getBytes(StandardCharsets.US_ASCII);
        assertThat(send(client.request("PUT", "/bucket/trailer").body(chunked).header("x-amz-trailer", "x-amz-checksum-crc32").chunked(3,
                "STREAMING-UNSIGNED-PAYLOAD-TRAILER", "x-amz-checksum-crc32:NhCmhg==")).status()).isEqualTo(200);
        assertThat(send(client.request("GET", "/bucket/trailer")).text()).isEqualTo("hello");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void speaksBothVersionsAndAgreesOnHttp11(String version) throws IOException {
        try (Socket plain = client.connect();
                SSLSocket socket = (SSLSocket) TrustAll.context().getSocketFactory().createSocket(plain, "localhost", gateway.port(),
                        true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setProtocols(new String[]{version});
            parameters.setApplicationProtocols(new String[]{"h2", "http/1.1"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            assertThat(socket.getSession().getProtocol()).isEqualTo(version);
            assertThat(socket.getApplicationProtocol()).isEqualTo("http/1.1");
        }
    }

    @Test
    void refusesOldVersions() throws IOException {
        try (Socket plain = client.connect();
                SSLSocket socket = (SSLSocket) TrustAll.context().getSocketFactory().createSocket(plain, "localhost", gateway.port(),
                        true)) {
            socket.setEnabledProtocols(new String[]{"TLSv1.1"});
            assertThatThrownBy(socket::startHandshake).isInstanceOf(IOException.class);
        }
    }

    @Test
    void tellsAClientThatSpeaksPlainHttpWhatIsWrong() throws IOException {
        TestClient.Reply reply = client.request("GET", "/").send();
        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.text()).contains("https").endsWith("\n");
    }

    @Test
    void closingAfterAnAnswerIsSaidInTlsToo() throws IOException {
        try (SSLSocket socket = connect()) {
            socket.getOutputStream().write("GET /health HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            // without a close_notify this throws
            String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(all).startsWith("HTTP/1.1 200").endsWith("}\n");
        }
    }

    @Test
    void newConnectionsAreShownTheNewCertificateAndOldOnesGoOn() throws IOException {
        TlsCertificates certificates = new TlsCertificates(files, CLOCK);
        assertThat(certificates.reloads()).isZero();
        certificates.reload();
        assertThat(certificates.reloads()).as("nothing has changed").isZero();
        issue("second", CLOCK.now());
        show("second");
        certificates.reload();
        assertThat(certificates.reloads()).isOne();
        assertThat(certificates.failures()).isZero();
    }

    @Test
    void badFilesKeepTheOldCertificateAndAreSaidOnceEach() throws IOException {
        TlsCertificates certificates = new TlsCertificates(files, CLOCK);
        Instant expires = certificates.expires();
        Files.writeString(files.key(), "nonsense");
        certificates.reload();
        certificates.reload();
        assertThat(certificates.failures()).isOne();
        Files.delete(files.key());
        certificates.reload();
        certificates.reload();
        assertThat(certificates.failures()).isEqualTo(2);
        issue("old", CLOCK.now().minus(Duration.ofDays(366)));
        show("old");
        certificates.reload();
        assertThat(certificates.failures()).as("expired").isEqualTo(3);
        assertThat(certificates.expires()).isEqualTo(expires);
        assertThat(certificates.reloads()).isZero();
        show("first");
        certificates.reload();
        assertThat(certificates.reloads()).isOne();
    }

    @Test
    void certificateWhoseKeyComesLaterIsTakenWithIt() throws IOException {
        TlsFiles apart = new TlsFiles(folder.resolve("server.crt"), folder.resolve("server.key"));
        Files.copy(folder.resolve("first.pem"), apart.certificates());
        Files.copy(folder.resolve("first.pem"), apart.key());
        TlsCertificates certificates = new TlsCertificates(apart, CLOCK);
        issue("second", CLOCK.now());
        Files.copy(folder.resolve("second.pem"), apart.certificates(), StandardCopyOption.REPLACE_EXISTING);
        certificates.reload();
        assertThat(certificates.failures()).isOne();
        Files.copy(folder.resolve("second.pem"), apart.key(), StandardCopyOption.REPLACE_EXISTING);
        certificates.reload();
        assertThat(certificates.reloads()).isOne();
    }

    @Test
    void firstFilesHaveToBeGood() {
        TlsFiles absent = new TlsFiles(folder.resolve("absent"), files.key());
        assertThatThrownBy(() -> new TlsCertificates(absent, CLOCK)).isInstanceOf(IOException.class).hasMessageContaining("absent");
    }

    @Test
    void looksAtTheFilesNowAndThen() throws Exception {
        ManualTime time = new ManualTime();
        try (TlsCertificates certificates = new TlsCertificates(files, CLOCK)) {
            certificates.watch(time);
            issue("second", CLOCK.now());
            show("second");
            time.advance(Duration.ofSeconds(6));
            for (int i = 0; i < 1000 && certificates.reloads() == 0; i++) {
                Thread.onSpinWait();
                java.util.concurrent.locks.LockSupport.parkNanos(10_000_000);
            }
            assertThat(certificates.reloads()).isOne();
        }
    }

    private static X509Certificate shownBy(SSLSocket socket) throws IOException {
        return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }

    @Test
    void showsTheServersOwnCertificate() throws IOException {
        try (SSLSocket socket = connect()) {
            assertThat(shownBy(socket).getSubjectX500Principal().getName()).isEqualTo("CN=first");
        }
    }

    @Test
    void aCertificateOfSixDaysIsNotOverdueFromItsFirst() {
        Instant from = Instant.parse("2027-01-01T00:00:00Z");

        assertThat(TlsCertificates.overdue(from, Instant.parse("2027-01-07T00:00:00Z"))).isEqualTo("2027-01-06T09:36:00Z");
    }
}
