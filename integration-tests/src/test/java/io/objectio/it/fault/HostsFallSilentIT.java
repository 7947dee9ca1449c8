package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
}
