package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * R3, R4, R15, R32, R36, D3: the power fails while clients write. What was acknowledged is there, what was deleted stays deleted, and the store
 * starts by itself. Other than with a killed process, what was only in the page cache is lost: a missing sync shows. What was deleted is
 * removed meanwhile, a second name keeps what the first one had, and shards of a disk that was given up are rebuilt on the others.
 *
 * <p>Metadata and each disk have a file system of their own, so that no sync of one carries the other's names to the disk.
 */
@Order(1)
class PowerCutIT {
    private static final int DISKS = 7;
    /** From this cut on the first disk is given up, and its shards are rebuilt on the others while the power fails. */
    private static final int GIVE_UP_BEFORE_CUT = 2;
    /** In each so many, what is left of small objects in shared blobs is written anew while the power fails. */
    private static final int EACH_WITH_CRUMBS = 3;
    private static final long BYTES = 4L << 30;
    private static final int CUTS = 2;
    /** All is read after each, so the time grows with their square. */
    private static final int MANY_CUTS = Integer.getInteger("objectio.powercut.cuts", 60);

    @TempDir
    Path folder;
    /** Of the metadata: one in DIR, or five on the disks. */
    private int members = 1;
    private CutDisks.FileSystem fileSystem = CutDisks.FileSystem.EXT4;

    @Test
    void whatWasAcknowledgedSurvivesPowerCuts() throws Exception { cuts(CUTS, 0, seed()); }

    @Test
    @Tag("long")
    void whatWasAcknowledgedSurvivesManyPowerCuts() throws Exception { cuts(MANY_CUTS, 20, seed()); }

    @Test
    @Tag("long")
    void whatWasAcknowledgedSurvivesPowerCutsWithTheMetadataOnFiveDisks() throws Exception {
        members = 5;
        cuts(2, 0, seed());
    }

    @Test
    @Tag("long")
    void whatWasAcknowledgedSurvivesPowerCutsOnXfs() throws Exception {
        fileSystem = CutDisks.FileSystem.XFS;
        cuts(6, 0, seed());
    }

    /** Nothing aligned to 4 KiB can be written past the page cache there. */
    @Test
    @Tag("long")
    void disksWithBlocksLargerThanAPageServe() throws Exception {
        fileSystem = CutDisks.FileSystem.EXT4_LARGE_BLOCKS;
        cuts(1, 0, seed());
    }

    /** The Raft log cannot be written any more: the process ends by itself, with a failure, and what was acknowledged is there afterwards. */
    @Test
    @Tag("long")
    void metadataDiskThatFailsEndsTheProcessWithAFailure() throws Exception {
        Optional<String> obstacle = CutDisks.obstacle(fileSystem, folder.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "power cuts are not tried: " + obstacle.orElseThrow());
        RememberingLoad load = new RememberingLoad();
        try (CutDisks disks = CutDisks.make(fileSystem, Files.createDirectory(folder.resolve("fails")), DISKS + 1, BYTES)) {
            try (StandaloneProcess store = start(disks, "at first"); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                load.runUntil(client, 20, 1, store::text, () -> {
                    disks.fail(0);
                    assertThat(store.exitCode()).as(store.text()).isEqualTo(1);
                    assertThat(store.text()).contains("halting cause=");
                });
            }
            disks.powerOn();
            assertAllThere(disks, load, "after the metadata disk has failed");
        }
    }

    private static long seed() { return Long.getLong("objectio.powercut.seed", new Random().nextLong()); }

    private void cuts(int cuts, int cutsOfFirstStart, long seed) throws Exception {
        Optional<String> obstacle = CutDisks.obstacle(fileSystem, folder.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "power cuts are not tried: " + obstacle.orElseThrow());
        System.out.println("power cuts with -Dobjectio.powercut.seed=" + seed);
        Random random = new Random(seed);
        for (int i = 0; i < cutsOfFirstStart; i++) {
            cutFirstStart(Files.createDirectory(folder.resolve("first" + i)), random);
        }
        RememberingLoad load = new RememberingLoad();
        try (CutDisks disks = CutDisks.make(fileSystem, Files.createDirectory(folder.resolve("cut")), DISKS + 1, BYTES)) {
            for (int cut = 1; cut <= cuts; cut++) {
                String when = "seed " + seed + ", before cut " + cut;
                if (cut > 1 && random.nextInt(3) == 0) {
                    cutStart(disks, random);
                }
                try (StandaloneProcess store = start(disks, when); S3Client client = Clients.aws(store)) {
                    if (cut == 1) {
                        client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                        load.fillFirstSegments(client);
                    }
                    load.verify(client, when, store::text);
                    System.out.println("before cut " + cut + " of " + cuts + " all is there, keys: " + load.keys());
                    if (cut == GIVE_UP_BEFORE_CUT) {
                        OperatorCli.Result given = OperatorCli.run(store, "osd", "disk-fail", "osd1", disks.root(1).toString(), "--yes");
                        assertThat(given.exitCode()).as("%s%n%s", given.out(), given.err()).isZero();
                    }
                    if (cut % EACH_WITH_CRUMBS == 0) {
                        load.leaveCrumbs(client);
                        await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("SparseBlobs rewritten"));
                    }
                    load.runUntil(client, 20 + random.nextInt(150), random.nextLong(), store::text, () -> cut(store, disks));
                }
                disks.powerOn();
            }
            assertAllThere(disks, load, "seed " + seed + ", after the last cut");
            assertAllThere(disks, load, "seed " + seed + ", after a clean stop");
        }
        System.out.println("power cuts survived: " + cuts + ", acknowledged requests: " + load.acknowledged() + ", keys: " + load.keys());
    }

    /** A store that never was ready has promised nothing, but it has to come up. */
    private void cutFirstStart(Path place, Random random) throws Exception {
        try (CutDisks disks = CutDisks.make(fileSystem, place, DISKS + 1, BYTES)) {
            cutStart(disks, random);
            try (StandaloneProcess store = start(disks, "after a cut in the first start")) {
                assertThat(store.stop()).isZero();
            }
        }
    }

    private void cutStart(CutDisks disks, Random random) throws Exception {
        try (StandaloneProcess starting = StandaloneProcess.begin(data(disks), options(disks))) {
            boolean ready = starting.readyWithin(Duration.ofMillis(500 + random.nextInt(3000)));
            cut(starting, disks);
            System.out.println("cut in a start ready=" + ready);
        }
        disks.powerOn();
    }

    private static void cut(StandaloneProcess store, CutDisks disks) throws Exception {
        store.freeze();
        disks.cutPower();
        store.kill();
    }

    private void assertAllThere(CutDisks disks, RememberingLoad load, String when) throws Exception {
        try (StandaloneProcess store = start(disks, when); S3Client client = Clients.aws(store)) {
            load.verify(client, when, store::text);
            await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                OperatorCli.Result verify = OperatorCli.run(store, "verify", "--full");
                assertThat(verify.exitCode()).as("%s%n%s%n%s", when, verify.out(), verify.err()).isZero();
            });
            assertThat(store.stop()).isZero();
        }
    }

    private StandaloneProcess start(CutDisks disks, String when) throws Exception {
        StandaloneProcess store = StandaloneProcess.launch(data(disks), options(disks));
        assertThat(store.ready()).as("%s: %s", when, store.text()).isTrue();
        return store;
    }

    private static Path data(CutDisks disks) { return disks.root(0).resolve("store"); }

    /** What is deleted is removed from the disks within the test. */
    private String[] options(CutDisks disks) {
        List<String> roots = IntStream.rangeClosed(1, DISKS).mapToObj(i -> disks.root(i).toString()).toList();
        return new String[]{"--disks", String.join(",", roots), "--gc-window", "2s", "--meta-members", Integer.toString(members)};
    }
}
