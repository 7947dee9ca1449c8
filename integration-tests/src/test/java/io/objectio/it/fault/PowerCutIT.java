package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * R3, R4, R15, R32, R36, D3: the power fails while clients write. What was acknowledged is there, what was deleted stays deleted, and the store
 * starts by itself. Other than with a killed process, what was only in the page cache is lost: a missing sync shows. What was deleted is
 * removed meanwhile, a second name keeps what the first one had, and shards of a disk that was given up are rebuilt on the others.
 */
@Order(1)
class PowerCutIT {
    /** From this cut on the first disk is given up, and its shards are rebuilt on the others while the power fails. */
    private static final int GIVE_UP_BEFORE_CUT = 2;
    /** In each so many, what is left of small objects in shared blobs is written anew while the power fails. */
    private static final int EACH_WITH_CRUMBS = 3;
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
        RememberingLoad load = new RememberingLoad();
        try (CutStore machine = CutStore.make(fileSystem, folder.resolve("fails"), members)) {
            try (StandaloneProcess store = machine.start("at first"); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                load.runUntil(client, 20, 1, store::text, () -> {
                    machine.disks().fail(0);
                    assertThat(store.exitCode()).as(store.text()).isEqualTo(1);
                    assertThat(store.text()).contains("halting cause=");
                });
            }
            machine.disks().powerOn();
            machine.assertAllThere(load, "after the metadata disk has failed");
        }
    }

    private static long seed() { return Long.getLong("objectio.powercut.seed", new Random().nextLong()); }

    private void cuts(int cuts, int cutsOfFirstStart, long seed) throws Exception {
        System.out.println("power cuts with -Dobjectio.powercut.seed=" + seed);
        Random random = new Random(seed);
        for (int i = 0; i < cutsOfFirstStart; i++) {
            cutFirstStart(folder.resolve("first" + i), random);
        }
        RememberingLoad load = new RememberingLoad();
        try (CutStore machine = CutStore.make(fileSystem, folder.resolve("cut"), members)) {
            for (int cut = 1; cut <= cuts; cut++) {
                String when = "seed " + seed + ", before cut " + cut;
                if (cut > 1 && random.nextInt(3) == 0) {
                    cutStart(machine, random);
                }
                try (StandaloneProcess store = machine.start(when); S3Client client = Clients.aws(store)) {
                    if (cut == 1) {
                        client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                        load.fillFirstSegments(client);
                    }
                    load.verify(client, when, store::text);
                    System.out.println("before cut " + cut + " of " + cuts + " all is there, keys: " + load.keys());
                    if (cut == GIVE_UP_BEFORE_CUT) {
                        OperatorCli.Result given = OperatorCli.run(store, "osd", "disk-fail", "osd1", machine.disks().root(1).toString(),
                                "--yes");
                        assertThat(given.exitCode()).as("%s%n%s", given.out(), given.err()).isZero();
                    }
                    if (cut % EACH_WITH_CRUMBS == 0) {
                        load.leaveCrumbs(client);
                        await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("SparseBlobs rewritten"));
                    }
                    load.runUntil(client, 20 + random.nextInt(150), random.nextLong(), store::text, () -> machine.cut(store));
                }
                machine.disks().powerOn();
            }
            machine.assertAllThere(load, "seed " + seed + ", after the last cut");
            machine.assertAllThere(load, "seed " + seed + ", after a clean stop");
        }
        System.out.println("power cuts survived: " + cuts + ", acknowledged requests: " + load.acknowledged() + ", keys: " + load.keys());
    }

    /** A store that never was ready has promised nothing, but it has to come up. */
    private void cutFirstStart(Path place, Random random) throws Exception {
        try (CutStore machine = CutStore.make(fileSystem, place, members)) {
            cutStart(machine, random);
            try (StandaloneProcess store = machine.start("after a cut in the first start")) {
                assertThat(store.stop()).isZero();
            }
        }
    }

    private void cutStart(CutStore machine, Random random) throws Exception {
        try (StandaloneProcess starting = machine.begin()) {
            boolean ready = starting.readyWithin(Duration.ofMillis(500 + random.nextInt(3000)));
            machine.cut(starting);
            System.out.println("cut in a start ready=" + ready);
        }
        machine.disks().powerOn();
    }
}
