package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Two of six hosts lose their power at once, or one of three. Writes go on within seconds: long before the metadata knows, when it learns of it, and afterwards. For
 * bin/long-tests.
 */
@Tag("long")
class HostsFallSilentIT {
    private static final String BUCKET = "bucket";
    private static final double LONGEST_PAUSE_SECONDS = 5;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{2} of {0} hosts with {1} disks")
    @CsvSource({"6, 2, osd2 osd5", "3, 4, osd2"})
    void writesGoOn(String hosts, String disks, String names) throws Exception {
        List<String> silent = List.of(names.split(" ", -1));
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--meta", "1", "--osd", hosts, "--disks",
                disks, "--repair", "0"); S3Client client = cluster.clientWithoutRetries(0)) {
            client.createBucket(request -> request.bucket(BUCKET));
            try (AckedWrites load = new AckedWrites(BUCKET, List.of(client, client))) {
                await().atMost(Duration.ofMinutes(1)).until(() -> load.written() > 200);
                long since = Ticker.system().nanos();
                silent.forEach(cluster::silence);
                await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1)).until(() -> OperatorCli
                        .run(cluster.data(), "osd", "list").out().toUpperCase(Locale.ROOT).split("DOWN", -1).length > silent.size());
                int known = load.written();
                await().atMost(Duration.ofMinutes(1)).until(() -> load.written() > known + 200);
                assertThat(load.longestWritePause(since)).isLessThan(LONGEST_PAUSE_SECONDS);
                assertThat(load.failures()).as("what had five shards when the hosts fell silent waits for one of them").noneMatch(
                        failure -> failure.startsWith("PUT"));
                silent.forEach(cluster::wake);
                await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> load.verifyAll(client));
            }
        }
    }

    @ParameterizedTest(name = "killed: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("S3, S4: an upload outlives one of three hosts, and the cluster is not called well until its shards are spread again")
    void uploadUnderWayEndsWell(boolean killed) throws Exception {
        byte[] bytes = Deterministic.bytes("large", 60 << 20);
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--meta", "1", "--osd", "3", "--disks",
                "4");
                S3Client client = cluster.clientWithoutRetries(0)) {
            client.createBucket(request -> request.bucket(BUCKET));
            // The first groups may have been made of two hosts. They spread within seconds, but only while they are empty.
            // That takes two moves, with a round of the leader between them, and no status counts an empty group.
            AtomicLong ended = new AtomicLong();
            await().atMost(Duration.ofMinutes(1)).during(Duration.ofSeconds(3))
                    .until(() -> ended.getAndSet(moves(cluster, "ends")) == moves(cluster, "begins"));
            assertThat(OperatorCli.run(cluster.data(), "repair", "pause").exitCode()).isZero();
            Runnable fault = killed ? () -> cluster.kill("osd2") : () -> cluster.silence("osd2");

            client.putObject(request -> request.bucket(BUCKET).key("large"),
                    RequestBody.fromContentProvider(() -> halfWay(bytes, fault), bytes.length, "video/mp4"));

            assertThat(cluster.data().resolve("gateway1/log")).content().contains("blob mended before its commit");
            assertThat(OperatorCli.run(cluster.data(), "cluster", "status").out()).contains("Too many shards of 1 object share a host");
            assertThat(OperatorCli.run(cluster.data(), "cluster", "topology").out()).contains("1 object of 1 group cannot be read");
            assertThat(cluster.metrics("meta1")).contains("objectio_objects_exposed 1.0", "objectio_repair_paused 1.0");
            if (killed) {
                cluster.start("osd2");
            } else {
                cluster.wake("osd2");
            }
            assertThat(OperatorCli.run(cluster.data(), "repair", "resume").exitCode()).isZero();
            await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(OperatorCli.run(cluster.data(), "cluster", "status").out()).contains("GREEN"));
            assertThat(cluster.metrics("meta1")).contains("objectio_objects_exposed 0.0");
            cluster.kill("osd1");
            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key("large")).asByteArrayUnsafe()).isEqualTo(bytes);
        }
    }

    private static long moves(DevClusterProcess cluster, String step) throws IOException {
        return Files.readAllLines(cluster.data().resolve("meta1/log")).stream().filter(line -> line.contains("slot move " + step)).count();
    }

    private static InputStream halfWay(byte[] bytes, Runnable fault) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int at, int length) {
                if (pos < count / 2 && pos + length >= count / 2) {
                    fault.run();
                }
                return super.read(into, at, length);
            }
        };
    }
}
