package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.heal.RepairFigures;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** A store on eight small file systems, its metadata too, of which one and then all get full. For bin/long-tests; needs root and loop devices. */
@Tag("long")
class FullDisksIT {
    private static final String BUCKET = "full";
    private static final int OBJECTS = 40;
    private static final int OBJECT_BYTES = 5 << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    @DisplayName("S25, D6, D7: a rebuild goes on when its target gets full, and a store that is full starts, reads and deletes")
    void healsAndStarts() throws Exception {
        try (CutDisks disks = disks()) {
            List<Path> roots = IntStream.range(0, 8).mapToObj(disks::root).toList();
            try (StandaloneProcess store = start(roots); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(BUCKET));
                for (String key : keys()) {
                    assertThat(Clients.putStatus(client, BUCKET, key, Deterministic.bytes(key, OBJECT_BYTES))).isEqualTo(200);
                }
                healWithAFullTarget(store, roots.getFirst());
                for (Path root : roots.subList(1, roots.size())) {
                    fill(store, root);
                }
                assertThat(store.stop()).as(store.text()).isZero();
            }
            try (StandaloneProcess store = start(roots); S3Client client = Clients.aws(store)) {
                for (String key : keys()) {
                    assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArray())
                            .isEqualTo(Deterministic.bytes(key, OBJECT_BYTES));
                    client.deleteObject(request -> request.bucket(BUCKET).key(key));
                }
                assertThat(store.stop()).as(store.text()).isZero();
            }
        }
    }

    @Test
    @DisplayName("D7: a store that has run out of inodes says so, starts, and takes objects again when some are deleted")
    void outlastsItsInodes() throws Exception {
        try (CutDisks disks = disks("-N", "512")) {
            List<Path> roots = IntStream.range(0, 8).mapToObj(disks::root).toList();
            byte[] bytes = Deterministic.bytes("inodes", OBJECT_BYTES);
            int written = 0;
            try (StandaloneProcess store = start(roots); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(BUCKET));
                while (Clients.putStatus(client, BUCKET, "object" + written, bytes) == 200) {
                    written++;
                }
                await().atMost(PATIENCE).untilAsserted(
                        () -> assertThat(OperatorCli.run(store, "cluster", "status").out()).contains("is FULL (no inodes)", "df -i"));
                assertThat(store.text()).contains("may be FULL early");
                assertThat(store.stop()).as(store.text()).isZero();
            }
            try (StandaloneProcess store = start(roots); S3Client client = Clients.aws(store)) {
                IntStream.range(0, written)
                        .forEach(number -> client.deleteObject(request -> request.bucket(BUCKET).key("object" + number)));
                await().atMost(PATIENCE).until(() -> Clients.putStatus(client, BUCKET, "again", bytes) == 200);
            }
        }
    }

    private CutDisks disks(String... mkfsOptions) throws Exception {
        Optional<String> obstacle = CutDisks.obstacle(CutDisks.FileSystem.EXT4, directory.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "full disks are not tried: " + obstacle.orElseThrow());
        return CutDisks.make(CutDisks.FileSystem.EXT4, Files.createDirectory(directory.resolve("disks")), 8, 2L << 30, mkfsOptions);
    }

    private static List<String> keys() { return IntStream.range(0, OBJECTS).mapToObj(number -> "object" + number).toList(); }

    private StandaloneProcess start(List<Path> roots) throws Exception {
        return StandaloneProcess.start(directory.resolve("data"), "--gc-window", "5s", "--disks",
                roots.stream().map(Path::toString).collect(Collectors.joining(",")));
    }

    private static void healWithAFullTarget(StandaloneProcess store, Path lost) throws Exception {
        assertThat(OperatorCli.run(store, "repair", "pause").exitCode()).isZero();
        assertThat(OperatorCli.run(store, "osd", "disk-fail", "osd1", lost.toString(), "--yes").exitCode()).isZero();
        Pattern move = Pattern.compile("slot [1-6] to (.*?/mount[0-9])");
        String target = await().atMost(PATIENCE).until(() -> move.matcher(OperatorCli.run(store, "repair", "list").out()), Matcher::find)
                .group(1);
        fill(store, Path.of(target));

        assertThat(OperatorCli.run(store, "repair", "resume").exitCode()).isZero();

        RepairFigures.awaitWhole(store, PATIENCE);
        assertThat(OperatorCli.verifies(store.data())).isTrue();
    }

    /** A little beyond its reserve, as shards do. */
    private static void fill(StandaloneProcess store, Path root) throws Exception {
        FileStore disk = Files.getFileStore(root);
        Path ballast = root.resolve("ballast");
        if (!Files.exists(ballast)) {
            long bytes = disk.getUsableSpace() - disk.getTotalSpace() / 25;
            assertThat(new ProcessBuilder("fallocate", "-l", Long.toString(bytes), ballast.toString()).start().waitFor()).isZero();
        }
        await().atMost(PATIENCE).untilAsserted(
                () -> assertThat(OperatorCli.run(store, "osd", "disk-status").out()).containsPattern(root.getFileName() + " +FULL "));
    }
}
