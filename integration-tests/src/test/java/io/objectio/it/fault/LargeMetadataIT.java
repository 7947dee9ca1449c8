package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** More metadata than a daemon has heap, as a few million objects have. For bin/long-tests. */
@Tag("long")
class LargeMetadataIT {
    private static final String BUCKET = "named";
    private static final int WRITERS = 16;

    @TempDir
    Path directory;

    @Test
    @DisplayName("S52: a node that has lost its folder gets 600 MB of metadata, and the leader survives sending them")
    void replacesANode() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.startAsUsersDo(directory.resolve("cluster"), 1, "--meta", "3", "--osd", "1",
                "--disks", "6");
                S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 112_000);
            String lost = cluster.leader().equals("meta3") ? "meta2" : "meta3";
            cluster.kill(lost);
            await().atMost(Duration.ofMinutes(1)).until(() -> cluster.metaStatus().contains("Down"));
            Trees.remove(cluster.data().resolve(lost + "/data"));

            cluster.start(lost);

            List.of(lost, "meta1", "meta2", "meta3").forEach(cluster::awaitCaughtUp);
            assertThat(OperatorCli.verifies(cluster.data())).as("which also compares the members").isTrue();
            assertThat(client.headObject(request -> request.bucket(BUCKET).key("k7")).contentDisposition()).isEqualTo(header(7));
        }
    }

    @Test
    @DisplayName("Five members share one heap; one is made anew under load, though the first disk chosen for it goes meanwhile")
    void standaloneReplacesAMember() throws Exception {
        Path data = directory.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.startAsUsersDo(data, "--meta-members", "5");
                S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 30_000);

            Files.move(data.resolve("disk1"), directory.resolve("gone1"));
            await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("changes: take in meta1"));
            assertThat(data.resolve("disk6/metadata")).exists();
            Files.move(data.resolve("disk6"), directory.resolve("gone6"));

            await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
                put(client, 3_000);
                assertThat(store.text()).contains("made anew node=meta1");
            });
            put(client, 3_000);
            assertThat(store.text().split("made anew node=meta1", 2)[1]).doesNotContain("metadata member stopped");
            assertThat(OperatorCli.run(store, "meta", "status").out().lines().filter(line -> line.contains("Healthy"))).hasSize(5);
        }
    }

    private static void put(S3Client client, int count) {
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            IntStream.range(0, count).mapToObj(i -> CompletableFuture.runAsync(() -> client.putObject(
                    request -> request.bucket(BUCKET).key("k" + i).contentDisposition(header(i)), RequestBody.empty()), threads))
                    .toList().forEach(CompletableFuture::join);
        }
    }

    private static String header(int number) { return Base64.getEncoder().encodeToString(Deterministic.bytes("k" + number, 3900)); }
}
