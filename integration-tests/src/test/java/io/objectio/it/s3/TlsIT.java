package io.objectio.it.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.LocalAuthority;
import io.objectio.common.tls.ServerTrust;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** The whole store over https: a certificate of its own making, one that an operator brings, and its replacement. */
class TlsIT {
    @TempDir
    Path folder;

    private Path data() { return folder.resolve("data"); }

    private Path caFile() { return data().resolve("tls/ca.crt"); }

    @Test
    void autoMakesACertificateThatClientsTrustOnceAndTheSdkStoresWithItsDefaults() throws Exception {
        String ca;
        try (StandaloneProcess store = StandaloneProcess.start(data(), "--tls", "auto")) {
            assertThat(store.endpoint().getScheme()).isEqualTo("https");
            assertThat(store.credential("endpoint")).isEqualTo(store.endpoint().toString());
            assertThat(store.text()).contains(caFile().toString()).contains("AWS_CA_BUNDLE");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data().resolve("tls/ca.pem")))).isEqualTo("rw-------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data().resolve("tls/server.pem"))))
                    .isEqualTo("rw-------");
            ca = Files.readString(caFile());
            try (S3Client client = Clients.aws(store)) {
                storeAndReadBack(client);
            }
            try (S3Client distrusting = Clients.awsTrusting(store, Optional.empty())) {
                assertThatThrownBy(distrusting::listBuckets).isInstanceOf(SdkClientException.class);
            }
            OperatorCli.Result bench = OperatorCli.run(store, "bench", "--size", "4096:3,100KiB", "--concurrency", "2", "--duration", "1s",
                    "--warm-up",
                    "100ms", "--objects", "4");
            assertThat(bench.exitCode()).as(bench.out() + bench.err()).isZero();
            assertThat(store.stop()).as(store.text()).isZero();
            assertThat(store.text()).doesNotContain(" ERROR ").doesNotContain(store.secretKey());
        }
        try (StandaloneProcess store = StandaloneProcess.start(data(), "--tls", "auto"); S3Client client = Clients.aws(store)) {
            assertThat(Files.readString(caFile())).as("what clients trust").isEqualTo(ca);
            assertThat(client.headObject(request -> request.bucket("secure").key("large")).contentLength()).isEqualTo(9_000_001);
        }
    }

    /** Over https the SDK frames bodies as STREAMING-UNSIGNED-PAYLOAD-TRAILER. */
    private static void storeAndReadBack(S3Client client) {
        client.createBucket(request -> request.bucket("secure"));
        for (int size : new int[]{0, 1, 70_000, 9_000_001}) {
            String key = size == 9_000_001 ? "large" : "size" + size;
            byte[] bytes = Deterministic.bytes(key, size);
            client.putObject(request -> request.bucket("secure").key(key), RequestBody.fromBytes(bytes));
            assertThat(client.getObjectAsBytes(request -> request.bucket("secure").key(key)).asByteArrayUnsafe()).as(key).isEqualTo(bytes);
        }
        String upload = client.createMultipartUpload(request -> request.bucket("secure").key("parts")).uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int number = 1; number <= 2; number++) {
            int part = number;
            byte[] bytes = Deterministic.bytes("part" + part, 5 << 20);
            String etag = client.uploadPart(request -> request.bucket("secure").key("parts").uploadId(upload).partNumber(part),
                    RequestBody.fromBytes(bytes)).eTag();
            parts.add(CompletedPart.builder().partNumber(part).eTag(etag).build());
        }
        client.completeMultipartUpload(
                request -> request.bucket("secure").key("parts").uploadId(upload).multipartUpload(all -> all.parts(parts)));
        assertThat(client.getObjectAsBytes(request -> request.bucket("secure").key("parts").range("bytes=5242875-5242884"))
                .asByteArrayUnsafe())
                .hasSize(10);
    }

    private X509Certificate shown(URI endpoint, Path trust) throws IOException {
        try (SSLSocket socket = ServerTrust.of(Optional.of(trust))
                .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), endpoint.getPort()), "127.0.0.1")) {
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    @Test
    void certificateOfTheOperatorIsReplacedWithoutARestartAndABadOneIsNotTaken() throws Exception {
        Path first = certificate("first", Duration.ofDays(350));
        Path second = certificate("second", Duration.ZERO);
        Path shown = folder.resolve("shown.pem");
        Files.copy(first, shown);
        try (StandaloneProcess store = StandaloneProcess.start(data(), "--tls-cert", shown.toString(), "--tls-key", shown.toString());
                S3Client client = Clients.awsTrusting(store, Optional.of(shown))) {
            client.createBucket(request -> request.bucket("kept-open"));
            java.math.BigInteger before = shown(store.endpoint(), first).getSerialNumber();
            Files.writeString(shown, "half a cert");
            await().atMost(Duration.ofSeconds(30)).until(() -> store.text().contains("tls certificate not replaced"));
            assertThat(shown(store.endpoint(), first).getSerialNumber()).isEqualTo(before);
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(OperatorCli.run(store, "cluster", "status").out())
                    .contains("YELLOW", "The https certificate of"));
            Files.copy(second, shown, StandardCopyOption.REPLACE_EXISTING);
            await().atMost(Duration.ofSeconds(30)).until(() -> store.text().contains("tls certificate replaced"));
            assertThat(shown(store.endpoint(), second).getSerialNumber()).isNotEqualTo(before);
            assertThat(client.listBuckets().buckets()).as("over the connection of before").hasSize(1);
        }
    }

    private Path certificate(String name, Duration age) throws Exception {
        LocalAuthority authority = new LocalAuthority(folder.resolve(name), () -> Clock.system().now().minus(age), RandomSource.secure());
        authority.ensure(List.of("localhost"), List.of(InetAddress.getLoopbackAddress()));
        return authority.serverFile();
    }

    @Test
    void optionsThatContradictAndFilesThatCannotBeUsedAreRefused() throws Exception {
        refused(2, "go together", "--tls-cert", "x.pem");
        refused(2, "contradict", "--tls", "auto", "--tls-cert", "x.pem", "--tls-key", "x.pem");
        refused(2, "auto or off", "--tls", "on");
        refused(4, "absent.pem", "--tls-cert", folder.resolve("absent.pem").toString(), "--tls-key",
                folder.resolve("absent.pem").toString());
    }

    private void refused(int exitCode, String says, String... arguments) throws Exception {
        try (StandaloneProcess store = StandaloneProcess.launch(data(), arguments)) {
            assertThat(store.ready()).as(store.text()).isFalse();
            assertThat(store.text()).contains(says);
            assertThat(store.exitCode()).as(store.text()).isEqualTo(exitCode);
        }
    }
}
