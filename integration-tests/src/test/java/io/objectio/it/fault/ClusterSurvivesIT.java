package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.common.tls.ClusterAuthority;
import io.objectio.common.tls.NodeName;
import io.objectio.common.tls.ServerIdentity;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.linear.Histories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A small cluster of processes with TLS between them: the metadata's leader is killed, then an OSD, and nothing that was acknowledged is gone.
 * While clients change and read the same keys through both gateways, each answer is one that a single copy could have given.
 * S36, S38, S40, S43, S44, S47, S48, S54, S56, D11, D12.
 */
@Isolated("eight processes, which are enough for a machine")
class ClusterSurvivesIT {
    private static final String BUCKET = "photos";
    private static final long SEED = 6;

    @TempDir
    Path directory;
    private final Map<String, byte[]> acknowledged = new LinkedHashMap<>();
    private final Random random = new Random(SEED);
    private final Ticker ticker = Ticker.system();

    @Test
    void goesOnWithoutItsLeaderAndReadsWithoutAnOsd() throws Exception {
        Path data = Files.createDirectory(directory.resolve("cluster"));
        ClusterAuthority yearsAgo = new ClusterAuthority(data.resolve("ca.pem"),
                () -> Clock.system().now().minus(Duration.ofDays(5 * 365 - 9)), RandomSource.secure());
        Files.writeString(data.resolve("ca.crt"), yearsAgo.certificate());
        try (DevClusterProcess cluster = DevClusterProcess.start(data, 2, "--meta", "3", "--osd", "3", "--disks",
                "2", "--repair", "0");
                S3Client one = cluster.client(0);
                S3Client two = cluster.client(1)) {
            replaceCertificate(data.resolve("osd1/osd1.pem"), yearsAgo);
            one.createBucket(request -> request.bucket(BUCKET));
            for (int i = 0; i < 8; i++) {
                put(one, "before/" + i);
            }
            readsEverything(two);

            // On a busy machine the leader may change while it is asked.
            Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> showsTheDocumentedMetrics(cluster, cluster.leader()));

            byte[] large = Deterministic.bytes("in parts", TwoParts.FIRST_BYTES + 1000);
            TwoParts upload = new TwoParts(one, BUCKET, "in parts", large);
            String leader = cluster.leader();
            try (S3Client third = cluster.clientWithoutRetries(0); S3Client fourth = cluster.clientWithoutRetries(1)) {
                Histories histories = new Histories(BUCKET, 3, SEED, List.of(third, fourth, third, fourth));
                await("histories have begun", () -> histories.count() > 40);
                cluster.kill(leader);
                long longest = 0;
                for (int i = 0; i < 12; i++) {
                    long begun = ticker.nanos();
                    put(i % 2 == 0 ? one : two, "without the leader/" + i);
                    longest = Math.max(longest, ticker.nanos() - begun);
                }
                System.out.println("longest write while the leader was lost: " + longest / 1_000_000 + " ms");
                int count = histories.count();
                await("histories go on", () -> histories.count() > count + 40);
                histories.close();
                assertThat(histories.violations()).isEmpty();
            }
            upload.sendSecond().complete();
            acknowledged.put("in parts", large);
            assertThat(OperatorCli.run(data, "osd", "list").out()).contains("osd1", "osd2", "osd3");
            String survivors = cluster.metaStatus();
            assertThat(cluster.leader()).as(survivors).isNotEqualTo(leader);
            await("the killed one is shown as down",
                    () -> cluster.metaStatus().lines().anyMatch(line -> line.startsWith(leader) && line.contains("Down")));
            readsEverything(two);

            assertThatIllegalStateException().as("a start that is refused is not called started")
                    .isThrownBy(() -> cluster.startAlone(leader));
            cluster.start(leader);
            cluster.awaitCaughtUp(leader);

            await("the new leader has heard of osd1's old certificate",
                    () -> OperatorCli.run(data, "cluster", "status").out().contains("The certificate of osd1 is valid until"));

            cluster.limitOpenFiles("osd2", 16);
            await("an OSD without descriptors says so",
                    () -> OperatorCli.run(data, "cluster", "status").out().contains("The process of osd2 has"));

            cluster.kill("osd2");
            readsEverything(one);
            readsEverything(two);
            assertThat(cluster.stop()).as(cluster.text()).isZero();
        }
        assertThat(ProcessHandle.allProcesses().filter(process -> process.info().commandLine().orElse("").contains(directory.toString())))
                .as("processes that were left behind").isEmpty();
    }

    private static void replaceCertificate(Path file, ClusterAuthority by) throws IOException {
        Files.writeString(file, by.newNode(NodeName.of(ServerIdentity.read(file, file).certificate()).orElseThrow()));
    }

    /** But for those of https, standalone and repair managers, none of which is here. */
    private void showsTheDocumentedMetrics(DevClusterProcess cluster, String leader) throws IOException, InterruptedException {
        List<String> documented = Pattern.compile("`(objectio_(?!gateway_certificate_|metadata_copies|repair_)\\w+)")
                .matcher(Files.readString(Path.of("..", "docs", "metrics.md"))).results().map(found -> "# TYPE " + found.group(1) + " ")
                .toList();
        assertThat(cluster.metrics("gateway1") + cluster.metrics("osd1") + cluster.metrics(leader)).contains(documented)
                .contains("objectio_blobs{missing=\"unrepairable\"} 0", "objectio_osd_up{osd=\"osd3\"} 1", "objectio_metadata_leading 1");
        assertThat(cluster.metrics(leader.equals("meta1") ? "meta2" : "meta1")).contains("objectio_metadata_leading 0");
    }

    private void put(S3Client client, String key) {
        byte[] bytes = new byte[1 + random.nextInt(300_000)];
        random.nextBytes(bytes);
        client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
        acknowledged.put(key, bytes);
    }

    private void readsEverything(S3Client client) {
        acknowledged.forEach(
                (key, bytes) -> assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArray()).as(key)
                        .isEqualTo(bytes));
        assertThat(client.listObjectsV2(request -> request.bucket(BUCKET)).contents().stream().map(S3Object::key)
                .filter(key -> !key.startsWith("register-"))).containsExactlyInAnyOrderElementsOf(acknowledged.keySet());
    }

    private void await(String what, BooleanSupplier condition) {
        long end = ticker.nanos() + Duration.ofSeconds(90).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(ticker.nanos()).as(what).isLessThan(end);
            LockSupport.parkNanos(200_000_000);
        }
    }
}
