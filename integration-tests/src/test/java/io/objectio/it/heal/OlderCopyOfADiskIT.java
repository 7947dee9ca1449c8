package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Somebody restores a disk from a backup while the store is down: what it lacks is found by comparison, and rebuilt before it counts. For bin/long-tests. */
@Tag("long")
class OlderCopyOfADiskIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String BUCKET = "restored";

    @TempDir
    Path folder;

    @Test
    @DisplayName("A disk restored from an older copy is kept out until it was compared, what it lacks is rebuilt, and two others may go")
    void isComparedAndFilledUp() throws Exception {
        Path data = folder.resolve("data");
        Path disk = data.resolve("disk3");
        Path backup = folder.resolve("backup");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 0, 20);
            assertThat(store.stop()).isZero();
        }
        Trees.copy(disk, backup);
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            put(client, 20, 60);
            assertThat(store.stop()).isZero();
        }
        Files.move(disk, folder.resolve("newer"));
        Files.move(backup, disk);
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            await().atMost(PATIENCE).until(() -> store.text().contains("disk compared"));
            List<String> compared = store.text().lines().filter(line -> line.contains("disk compared")).toList();
            assertThat(compared.getFirst()).doesNotContain("lost=0");
            // a map that was on its way meanwhile still has it FAILED, and has it compared once more
            assertThat(compared.subList(1, compared.size())).allMatch(line -> line.endsWith("lost=0"));
            assertThat(store.text()).contains("its inventory is being compared");
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> OperatorCli.verifies(data));
            await().atMost(PATIENCE).until(() -> OperatorCli.run(store, "osd", "disk-status", "osd2").out().lines()
                    .anyMatch(line -> line.startsWith(disk + " ") && line.contains("HEALTHY")));
            Files.move(data.resolve("disk5"), data.resolve("disk5.gone"));
            Files.move(data.resolve("disk8"), data.resolve("disk8.gone"));
            for (int i = 0; i < 60; i++) {
                String key = "object" + i;
                assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe()).as(key)
                        .isEqualTo(Deterministic.bytes(key, size(i)));
            }
        }
    }

    private static int size(int number) { return number % 5 == 0 ? 4_500_000 : 30_000; }

    private static void put(S3Client client, int from, int to) {
        for (int i = from; i < to; i++) {
            String key = "object" + i;
            byte[] bytes = Deterministic.bytes(key, size(i));
            client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
        }
    }
}
