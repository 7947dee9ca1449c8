package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.SideBySide;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The disk under the Raft log of a metadata node is full. For bin/long-tests; needs root and loop devices. */
@Tag("long")
class FullMetadataDiskIT {
    private static final String BUCKET = "load";
    private static final long BYTES = 2L << 30;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path directory;
    private final Ticker ticker = Ticker.system();

    @Test
    @DisplayName("S36: a metadata node whose disk is full ends by itself, the others go on, and it comes back when there is space again")
    void endsByItselfAndComesBackWhenThereIsSpace() throws Exception {
        Optional<String> obstacle = CutDisks.obstacle(CutDisks.FileSystem.EXT4, directory.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "full disks are not tried: " + obstacle.orElseThrow());
        Path data = Files.createDirectory(directory.resolve("cluster"));
        try (CutDisks disks = CutDisks.make(CutDisks.FileSystem.EXT4, Files.createDirectory(directory.resolve("disks")), 1, BYTES)) {
            Path own = Files.createDirectories(disks.root(0).resolve("data"));
            Files.createSymbolicLink(Files.createDirectory(data.resolve("meta1")).resolve("data"), own);
            try (DevClusterProcess cluster = DevClusterProcess.start(data, 1, "--meta", "3", "--osd", "3", "--disks", "2", "--repair", "0");
                    S3Client client = cluster.client(0)) {
                client.createBucket(request -> request.bucket(BUCKET));
                Path ballast = disks.root(0).resolve("ballast");
                try (AckedWrites load = new AckedWrites(BUCKET, List.of(client, client))) {
                    await("writes flow", cluster, () -> load.written() > 50);
                    fill(ballast, BYTES / 30);
                    await("the status warns", cluster,
                            () -> OperatorCli.run(data, "cluster", "status").out().contains("Metadata node meta1 has"));
                    fill(ballast, -1);
                    long end = ticker.nanos() + PATIENCE.toNanos();
                    while (!cluster.text().contains("node ended node=meta1")) {
                        assertThat(ticker.nanos()).as(cluster.text()).isLessThan(end);
                        fillTheLog(client);
                    }
                    int before = load.written();
                    await("the others go on", cluster, () -> load.written() > before + 100);

                    assertThatIllegalStateException().isThrownBy(() -> cluster.start("meta1"));
                    assertThat(log(data)).as("a start says what is wrong").contains("free space");
                    Files.delete(ballast);
                    cluster.start("meta1");
                    cluster.awaitCaughtUp("meta1");
                    assertThat(load.failures()).isEmpty();
                    assertThat(load.verifyAll(client)).isGreaterThan(100);
                }
                assertThat(cluster.stop()).as(cluster.text()).isZero();
            }
        }
    }

    /** The log takes space in steps of 4 MiB, which small entries do not fill soon. */
    private static void fillTheLog(S3Client client) throws Exception {
        SideBySide.each(IntStream.range(0, 200).boxed().toList(), number -> client.putObject(
                request -> request.bucket(BUCKET).key("wordy" + number).metadata(Map.of("words", "x".repeat(2000))), RequestBody.empty()));
    }

    private static String log(Path data) {
        try {
            return Files.readString(data.resolve("meta1").resolve("log"));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Until so many bytes are left; -1: to the last byte. */
    private static void fill(Path file, long left) throws IOException {
        byte[] megabyte = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            FileStore disk = Files.getFileStore(file);
            while (disk.getUsableSpace() > left) {
                out.write(megabyte);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }

    private void await(String what, DevClusterProcess cluster, BooleanSupplier condition) {
        long end = ticker.nanos() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(ticker.nanos()).as("%s%n%s", what, cluster.text()).isLessThan(end);
            LockSupport.parkNanos(200_000_000);
        }
    }
}
