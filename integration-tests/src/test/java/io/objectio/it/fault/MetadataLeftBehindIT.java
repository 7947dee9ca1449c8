package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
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

/** The metadata has gone on with one member of three, and then the two that were given up come back. */
@Tag("long")
class MetadataLeftBehindIT {
    private static final String BUCKET = "named";

    @TempDir
    Path folder;

    private Path data() { return folder.resolve("data"); }

    @Test
    @DisplayName("S50-S52: standalone makes the other members anew, and their earlier lives do not start from an old store file")
    void growsAgainAfterARecovery() throws Exception {
        loseTwoOfThree();
        String before = Files.readString(data().resolve("store"));
        try (StandaloneProcess store = StandaloneProcess.start(data(), "--bootstrap-single"); S3Client client = Clients.aws(store)) {
            put(client, "after");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> store.text().lines().filter(line -> line.contains("member made anew")).count() == 2);
            assertThat(store.stop()).as(store.text()).isZero();
        }
        bringBack("disk1", "disk2");
        takeAway("disk3");
        try (StandaloneProcess store = StandaloneProcess.start(data()); S3Client client = Clients.aws(store)) {
            reads(client, "before", "after");
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Files.writeString(data().resolve("store"), before);
        assertThat(refused(4)).contains("has generation 2: put");
    }

    @Test
    @DisplayName("S50, S76: their majority does not start; where the member that went on is lost too, the disks give back what it knew")
    void doesNotStartTheGroupThatWasGivenUp() throws Exception {
        loseTwoOfThree();
        try (StandaloneProcess store = StandaloneProcess.start(data(), "--bootstrap-single"); S3Client client = Clients.aws(store)) {
            put(client, "after");
            assertThat(store.stop()).as(store.text()).isZero();
            assertThat(store.text()).doesNotContain("member made anew");
        }
        bringBack("disk1", "disk2");
        takeAway("disk3");
        assertThat(refused(1)).contains("Bring back the disks that have generation 2");
        assertThat(refused(1, "--bootstrap-single")).contains("--force");

        try (StandaloneProcess store = StandaloneProcess.start(data(), "--bootstrap-single", "--force");
                S3Client client = Clients.aws(store)) {
            assertThat(OperatorCli.run(store, "gc", "status").out()).contains("generation 3");
            assertThat(OperatorCli.run(store, "meta", "reconcile").out()).contains("Taken in:    1 object");
            reads(client, "before", "after");
        }
    }

    @Test
    @DisplayName("S50: in a cluster the OSDs say that another node has gone on alone before")
    void asksTheOsds() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(data(), 1, "--meta", "3", "--osd", "3", "--disks", "2", "--repair", "0");
                S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(BUCKET));
            List.of("meta1", "meta2", "meta3").forEach(cluster::kill);
            String first = cluster.latestMetadata();
            cluster.startAlone(first);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Files.readString(data().resolve("osd1/log")).contains("the metadata has begun anew"));
            cluster.kill(first);

            String second = first.equals("meta1") ? "meta2" : "meta1";
            assertThatThrownBy(() -> cluster.startAlone(second)).isInstanceOf(IllegalStateException.class);
            assertThat(data().resolve(second).resolve("log")).content().contains("the disks have seen generation 2");
            cluster.tell("start", second, "--bootstrap-single", "--force");
            cluster.awaitReady(second);
            assertThat(OperatorCli.run(data(), "gc", "status").out()).contains("generation 3");
        }
    }

    private void loseTwoOfThree() throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(data(), "--meta-members", "3"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, "before");
            assertThat(store.stop()).as(store.text()).isZero();
        }
        takeAway("disk1", "disk2");
    }

    private String refused(int exitCode, String... arguments) throws Exception {
        try (StandaloneProcess store = StandaloneProcess.launch(data(), arguments)) {
            assertThat(store.ready()).as(store.text()).isFalse();
            assertThat(store.exitCode()).as(store.text()).isEqualTo(exitCode);
            return store.text();
        }
    }

    private void takeAway(String... disks) throws IOException {
        for (String disk : disks) {
            Files.move(data().resolve(disk), folder.resolve(disk));
        }
    }

    private void bringBack(String... disks) throws IOException {
        for (String disk : disks) {
            Files.move(folder.resolve(disk), data().resolve(disk));
        }
    }

    private static void put(S3Client client, String key) {
        client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(Deterministic.bytes(key, 200_000)));
    }

    private static void reads(S3Client client, String... keys) {
        for (String key : keys) {
            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe()).as(key)
                    .isEqualTo(Deterministic.bytes(key, 200_000));
        }
    }
}
