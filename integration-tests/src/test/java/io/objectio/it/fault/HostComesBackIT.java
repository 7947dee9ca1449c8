package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** Six hosts survive the loss of two, and do so again after an outage, without an order. For bin/long-tests. */
@Tag("long")
class HostComesBackIT {
    @TempDir
    Path directory;

    private static void awaitStatus(DevClusterProcess cluster, String... words) {
        await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(OperatorCli.run(cluster.data(), "cluster", "status").out()).contains(words));
    }

    @Test
    @DisplayName("D4: what was rebuilt or written while a host was DOWN is spread again under load, and then two other hosts can go")
    void getsItsShardsBack() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--meta", "1", "--osd", "6", "--disks",
                "2",
                "--repair", "1", "--heartbeat-timeout", "6s"); S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            RememberingLoad load = new RememberingLoad();
            load.runUntil(client, 300, 6, cluster::text, () -> {});
            load.runDuring(client, CompletableFuture.runAsync(() -> {
                cluster.kill("osd6");
                awaitStatus(cluster, "DOWN");
                cluster.awaitWhole();
                cluster.start("osd6");
                awaitStatus(cluster, "repair spreads them again");
                await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofSeconds(1)).untilAsserted(
                        () -> assertThat(OperatorCli.run(cluster.data(), "cluster", "status").out()).contains("GREEN")
                                .doesNotContain("share hosts"));
            }), cluster::text);
            await().atMost(Duration.ofMinutes(1)).until(() -> OperatorCli.verifies(cluster.data()));

            cluster.kill("repair1");
            cluster.kill("osd1");
            cluster.kill("osd2");

            load.verify(client, "without two hosts", cluster::text);
        }
    }
}
