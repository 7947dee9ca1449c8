package io.objectio.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.config.HostPort;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.NodeId;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.net.FreePorts;
import io.objectio.common.time.Clock;
import io.objectio.gateway.GatewayConfig;
import io.objectio.gateway.GatewayNode;
import io.objectio.gateway.fake.TestClient;
import io.objectio.gateway.fake.TestClient.Reply;
import io.objectio.protocol.meta.Account;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways over one metadata: clients may come to either with each request, and what must be atomic is so across both. */
class TwoGatewaysIT {
    private static final int PART = 5 << 20;

    @TempDir
    static Path folder;

    @SuppressWarnings("NullAway.Init")
    private static Standalone store;
    @SuppressWarnings("NullAway.Init")
    private static TestClient one;
    @SuppressWarnings("NullAway.Init")
    private static TestClient other;

    @BeforeAll
    static void start() throws Exception {
        StandaloneConfig config = new StandaloneConfig(folder.resolve("data"), List.of(), new HostPort("127.0.0.1", 0), FreePorts.inARow(4),
                StandaloneTuning.read(Optional.empty(), Map.of(), Map.of("meta.repair_after", "1m")), new TlsChoice.Off(), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty());
        store = Standalone.start(config, Clock.system());
        GatewayNode second = store.openGateway(new NodeId("gateway2"), GatewayConfig.defaults("127.0.0.1", 0), new MetricsRegistry());
        assertThat(second.awaitReady(Duration.ofSeconds(60))).isTrue();
        Account root = new Account(new AccountId("0".repeat(64)), "root", "root", "root@example.com", Account.Policy.ADMIN,
                store.credentials().accessKey(), store.credentials().secretKey());
        String endpoint = store.credentials().endpoint();
        one = new TestClient(Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1)), root, Clock.system().now());
        other = new TestClient(second.address().getPort(), root, Clock.system().now());
        assertThat(one.send("PUT", "/shared").status()).isEqualTo(200);
    }

    @AfterAll
    static void stop() { store.close(); }

    private static byte[] part(int number, int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    private static String put(TestClient client, String upload, int number, byte[] bytes) throws IOException {
        Reply reply = client.request("PUT", "/shared/key?partNumber=" + number + "&uploadId=" + upload).body(bytes).send();
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        return reply.header("etag");
    }

    private static Reply complete(TestClient client, String upload, List<String> etags) throws IOException {
        StringBuilder xml = new StringBuilder("<CompleteMultipartUpload>");
        for (int i = 0; i < etags.size(); i++) {
            xml.append("<Part><PartNumber>").append(i + 1).append("</PartNumber><ETag>").append(etags.get(i)).append("</ETag></Part>");
        }
        return client.request("POST", "/shared/key?uploadId=" + upload).body(xml.append("</CompleteMultipartUpload>").toString()).send();
    }

    @Test
    void oneUploadGoesOverBoth() throws Exception {
        String upload = one.send("POST", "/shared/key?uploads").element("UploadId");
        String replaced = put(other, upload, 1, part(9, PART));
        List<String> etags = List.of(put(one, upload, 1, part(1, PART)), put(other, upload, 2, part(2, PART)),
                put(one, upload, 3, part(3, 7)));
        assertThat(replaced).isNotEqualTo(etags.getFirst());
        assertThat(other.send("GET", "/shared/key?uploadId=" + upload).text().split("<Part>", -1)).hasSize(4);
        assertThat(complete(other, upload, List.of(replaced, etags.get(1), etags.get(2))).code()).isEqualTo("InvalidPart");

        Reply completed = complete(other, upload, etags);
        assertThat(completed.status()).as(completed.text()).isEqualTo(200);
        Reply repeated = complete(one, upload, etags);
        assertThat(repeated.status()).as("the repeat of a client that lost the answer: " + repeated.text()).isEqualTo(200);
        assertThat(repeated.element("ETag")).isEqualTo(completed.element("ETag"));

        for (TestClient client : List.of(one, other)) {
            byte[] back = client.send("GET", "/shared/key").bytes();
            assertThat(back).hasSize(2 * PART + 7);
            assertThat(Arrays.copyOfRange(back, 0, PART)).isEqualTo(part(1, PART));
            assertThat(Arrays.copyOfRange(back, PART, 2 * PART)).isEqualTo(part(2, PART));
            assertThat(client.send("GET", "/shared?uploads").text()).doesNotContain(upload);
        }
        assertThat(one.put("/shared/key?partNumber=1&uploadId=" + upload, "late").code()).isEqualTo("NoSuchUpload");
    }

    @Test
    void anUploadThatOneAbortsIsGoneAtTheOther() throws Exception {
        String upload = one.send("POST", "/shared/aborted?uploads").element("UploadId");
        assertThat(other.send("DELETE", "/shared/aborted?uploadId=" + upload).status()).isEqualTo(204);
        assertThat(one.put("/shared/aborted?partNumber=1&uploadId=" + upload, "late").code()).isEqualTo("NoSuchUpload");
    }

    @Test
    void ofManyWhoMakeTheSameKeyExactlyOneDoes() throws Exception {
        for (int round = 0; round < 5; round++) {
            String target = "/shared/lock" + round;
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<Reply>> racing = new ArrayList<>();
                for (int i = 0; i < 8; i++) {
                    TestClient client = i % 2 == 0 ? one : other;
                    String body = "writer " + i;
                    racing.add(threads.submit(() -> client.request("PUT", target).header("if-none-match", "*").body(body).send()));
                }
                List<Reply> made = new ArrayList<>();
                for (Future<Reply> one : racing) {
                    Reply reply = one.get();
                    if (reply.status() == 200) {
                        made.add(reply);
                    } else {
                        assertThat(reply.code()).isEqualTo("PreconditionFailed");
                    }
                }
                assertThat(made).hasSize(1);
                assertThat(other.send("HEAD", target).header("etag")).isEqualTo(made.getFirst().header("etag"));
            }
        }
    }

    @Test
    void whatOneWritesTheOtherReadsListsAndDeletesAtOnce() throws Exception {
        for (int i = 0; i < 20; i++) {
            TestClient writer = i % 2 == 0 ? one : other;
            TestClient reader = i % 2 == 0 ? other : one;
            assertThat(writer.put("/shared/seen" + i, "body " + i).status()).isEqualTo(200);
            assertThat(reader.send("GET", "/shared/seen" + i).text()).isEqualTo("body " + i);
            assertThat(reader.send("GET", "/shared?list-type=2&prefix=seen" + i).element("Key")).isEqualTo("seen" + i);
            assertThat(reader.send("DELETE", "/shared/seen" + i).status()).isEqualTo(204);
            assertThat(writer.send("GET", "/shared/seen" + i).code()).isEqualTo("NoSuchKey");
        }
    }
}
