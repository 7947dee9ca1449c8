package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.Stretch;
import io.objectio.it.linear.Histories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** What clients of two gateways are told of the same keys while the leader is killed, and while one is stopped, deposed, and goes on. For bin/long-tests. */
@Tag("long")
class LinearThroughLeaderLossIT {
    private static final String BUCKET = "registers";
    private static final Duration BETWEEN = Duration.ofSeconds(4);
    /** Longer than an election. */
    private static final Duration ASLEEP = Duration.ofSeconds(4);
    private static final int CLIENTS = 8;

    private final int rounds = Integer.getInteger("objectio.drill.trials", 6);

    @TempDir
    Path directory;

    @Test
    @DisplayName("S36, S47, D12: concurrent GET, PUT, DELETE and conditional PUT stay linearizable through leader kills and leaders that slept")
    void staysLinearizable() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 2, "--meta", "3", "--osd", "3", "--disks",
                "2", "--repair", "0"); S3Client one = cluster.clientWithoutRetries(0); S3Client two = cluster.clientWithoutRetries(1)) {
            cluster.client(0).createBucket(request -> request.bucket(BUCKET));
            List<S3Client> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(i % 2 == 0 ? one : two);
            }
            Histories histories = new Histories(BUCKET, 5, 6, clients);
            for (int round = 0; round < rounds; round++) {
                Stretch.of(BETWEEN);
                String leader = cluster.leader();
                if (round % 2 == 0) {
                    cluster.kill(leader);
                    Stretch.of(BETWEEN);
                    cluster.start(leader);
                } else {
                    cluster.silence(leader);
                    Stretch.of(ASLEEP);
                    cluster.wake(leader);
                }
                cluster.awaitCaughtUp(leader);
                Stretch.of(BETWEEN);
                histories.turnToNewKeys();
            }
            histories.close();
            System.out.println("calls " + histories.count() + ", of unknown effect " + histories.unknown());
            assertThat(histories.violations()).isEmpty();
            assertThat(histories.count()).isGreaterThan(1000);
        }
    }
}
