package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A standalone store whose power can be cut. Its directory and each disk have a file system of their own, so that no sync of one carries the other's
 * names to the disk.
 *
 * @param disks   number 0 has the directory
 * @param members of the metadata: one in the directory, or five on the disks
 */
record CutStore(CutDisks disks, int members) implements AutoCloseable {
    private static final int DISKS = 7;
    private static final long BYTES = 4L << 30;

    /** In a new folder. Skips the test where the power cannot be cut. */
    static CutStore make(CutDisks.FileSystem fileSystem, Path folder, int members) throws IOException, InterruptedException {
        Optional<String> obstacle = CutDisks.obstacle(fileSystem, folder.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "power cuts are not tried: " + obstacle.orElseThrow());
        return new CutStore(CutDisks.make(fileSystem, folder, DISKS + 1, BYTES), members);
    }

    /** Returns at once. */
    StandaloneProcess begin() throws Exception { return StandaloneProcess.begin(data(), options()); }

    StandaloneProcess start(String when) throws Exception {
        StandaloneProcess store = StandaloneProcess.launch(data(), options());
        assertThat(store.ready()).as("%s: %s", when, store.text()).isTrue();
        return store;
    }

    void cut(StandaloneProcess store) throws Exception {
        store.freeze();
        disks.cutPower();
        store.kill();
        assertNoShardWasLost(store);
    }

    /** Starts the store, reads everything, lets it heal and stops it. */
    void assertAllThere(RememberingLoad load, String when) throws Exception {
        try (StandaloneProcess store = start(when); S3Client client = Clients.aws(store)) {
            load.verify(client, when, store::text);
            await(when).atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1)).until(() -> OperatorCli.verifies(data()));
            assertThat(store.stop()).isZero();
            assertNoShardWasLost(store);
        }
    }

    /** Reads would not show one shard that was counted before it was synced, and repair would make it anew. The comparison after a start does. */
    private static void assertNoShardWasLost(StandaloneProcess store) {
        assertThat(comparisons(store)).allMatch(line -> line.endsWith(" lost=0"));
    }

    /** After a start that follows a kill or a cut. */
    static void awaitCompared(StandaloneProcess store) {
        await().atMost(Duration.ofMinutes(1)).until(() -> comparisons(store).count() >= DISKS);
    }

    private static Stream<String> comparisons(StandaloneProcess store) {
        return store.text().lines().filter(line -> line.contains("disk compared"));
    }

    private Path data() { return disks.root(0).resolve("store"); }

    /** What is deleted is removed from the disks within the test; a disk that is away keeps its slots. */
    private String[] options() {
        List<String> roots = IntStream.rangeClosed(1, DISKS).mapToObj(i -> disks.root(i).toString()).toList();
        return new String[]{"--disks", String.join(",", roots), "--gc-window", "2s", "--repair-after", "1h", "--meta-members",
                Integer.toString(members)};
    }

    @Override
    public void close() { disks.close(); }
}
