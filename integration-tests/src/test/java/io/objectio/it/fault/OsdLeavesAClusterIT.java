package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.Stretch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** An OSD of a cluster of processes is drained and removed, or dies, while clients write, replace, copy, delete and upload in parts. For bin/long-tests. */
@Tag("long")
class OsdLeavesAClusterIT {
    @TempDir
    Path directory;

    private DevClusterProcess fiveOsds() throws Exception {
        return DevClusterProcess.start(directory.resolve("cluster"), 1, "--meta", "1", "--osd", "5", "--disks", "2", "--repair", "1");
    }

    private static OperatorCli.Result ok(DevClusterProcess cluster, String... words) {
        OperatorCli.Result result = OperatorCli.run(cluster.data(), words);
        assertThat(result.exitCode()).as("%s%n%s%n%s", String.join(" ", words), result.out(), result.err()).isZero();
        return result;
    }

    private static Stream<String> movesBegun(DevClusterProcess cluster) throws IOException {
        return Files.readAllLines(cluster.data().resolve("meta1/log")).stream().filter(line -> line.contains("slot move begins"));
    }

    @Test
    @DisplayName("S18: an OSD that crashes and is started again keeps what it has: no shard is made anew")
    void isNotRebuiltAfterARestart() throws Exception {
        try (DevClusterProcess cluster = fiveOsds(); S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            RememberingLoad load = new RememberingLoad();
            load.runUntil(client, 300, 6, cluster::text, () -> {});
            cluster.awaitWhole();
            long moves = movesBegun(cluster).count();
            String made = shardsMade(cluster);

            cluster.kill("osd5");
            cluster.start("osd5");
            load.verify(client, "while osd5 starts", cluster::text);
            cluster.awaitReady("osd5");
            Stretch.of(Duration.ofSeconds(35));

            assertThat(OperatorCli.verifies(cluster.data())).isTrue();
            assertThat(movesBegun(cluster).skip(moves)).isEmpty();
            assertThat(shardsMade(cluster)).isEqualTo(made);
        }
    }

    private static String shardsMade(DevClusterProcess cluster) throws Exception {
        return cluster.metrics("repair1").lines().filter(line -> line.startsWith("objectio_repair_shards_total")).findFirst().orElseThrow();
    }

    @Test
    @DisplayName("D4, S23, S25: an OSD that dies for good is DOWN after 30 s; what it had is made anew without it, nothing else moves, and no request fails")
    void isRebuiltWhenItDies() throws Exception {
        try (DevClusterProcess cluster = fiveOsds(); S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            RememberingLoad load = new RememberingLoad();
            load.runUntil(client, 300, 6, cluster::text, () -> {});
            long earlier = movesBegun(cluster).count();
            Ticker ticker = Ticker.system();
            long died = ticker.nanos();
            cluster.kill("osd5");
            load.runDuring(client, CompletableFuture.runAsync(() -> {
                await().atMost(Duration.ofMinutes(1)).until(() -> ok(cluster, "osd", "list").out().contains("DOWN"));
                assertThat(Duration.ofNanos(ticker.nanos() - died)).isBetween(Duration.ofSeconds(26), Duration.ofSeconds(35));
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> ok(cluster, "repair", "status").out().contains("1 missing: 0 · 2 missing: 0"));
            }), cluster::text);
            load.verify(client, "without osd5", cluster::text);
            await().atMost(Duration.ofMinutes(1)).until(() -> OperatorCli.verifies(cluster.data()));
            assertThat(Files.readString(cluster.data().resolve("meta1/log"))).containsOnlyOnce("osd state osd=osd5 before=UP after=DOWN");
            assertThat(movesBegun(cluster).skip(earlier)).isNotEmpty().allMatch(line -> line.contains(" from=osd5:"));
            assertThat(cluster.metrics("meta1")).contains("objectio_osd_up{osd=\"osd5\"} 0", "objectio_osd_up{osd=\"osd4\"} 1");
            cluster.start("osd5");
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(Files.readString(cluster.data().resolve("meta1/log")))
                    .containsOnlyOnce("osd state osd=osd5 before=DOWN after=UP"));
        }
    }

    @Test
    @DisplayName("D6: an OSD is drained and removed under load, parts of uploads included: no request fails, and everything is whole without it")
    void leavesNothingBehind() throws Exception {
        try (DevClusterProcess cluster = fiveOsds(); S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            RememberingLoad load = new RememberingLoad();
            load.runUntil(client, 300, 6, cluster::text, () -> {});
            load.runDuring(client, CompletableFuture.runAsync(() -> {
                ok(cluster, "osd", "drain", "osd5", "--yes", "--wait");
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> OperatorCli.run(cluster.data(), "osd", "remove", "osd5", "--yes").exitCode() == 0);
            }), cluster::text);
            cluster.kill("osd5");
            assertThat(ok(cluster, "osd", "list").out()).contains("osd4").doesNotContain("osd5");
            load.verify(client, "without osd5", cluster::text);
            await().atMost(Duration.ofMinutes(1)).until(() -> OperatorCli.verifies(cluster.data()));
        }
    }
}
