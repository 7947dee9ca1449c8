package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** Disks of their own under a standalone store, with all that is on them, the names too, go two at a time. For bin/long-tests; needs root and loop devices. */
@Tag("long")
class WholeDisksGoIT {
    private static final int DISKS = 8;
    private static final int ROUNDS = Integer.getInteger("objectio.disks.rounds", 3);
    private static final long BYTES = 4L << 30;

    @TempDir
    Path folder;
    private final long seed = Long.getLong("objectio.disks.seed", new Random().nextLong());

    @Test
    @DisplayName("S2, S8, D1: any two whole disks go while it runs, and any two while it is stopped: everything reads and writes")
    void losesNothingWithAnyTwo() throws Exception {
        Optional<String> obstacle = CutDisks.obstacle(CutDisks.FileSystem.EXT4, folder.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "whole disks are not taken away: " + obstacle.orElseThrow());
        System.out.println("whole disks go with -Dobjectio.disks.seed=" + seed);
        Random random = new Random(seed);
        RememberingLoad load = new RememberingLoad();
        try (CutDisks disks = CutDisks.make(CutDisks.FileSystem.EXT4, Files.createDirectory(folder.resolve("disks")), DISKS, BYTES)) {
            for (int round = 0; round < ROUNDS; round++) {
                List<Integer> running = two(random);
                String when = "seed " + seed + ", round " + round + ", without disks " + running;
                System.out.println(when);
                try (StandaloneProcess store = start(disks); S3Client client = Clients.aws(store)) {
                    if (round == 0) {
                        client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                    }
                    load.runUntil(client, 60, random.nextLong(), store::text, () -> {});
                    for (int disk : running) {
                        disks.fail(disk);
                    }
                    load.runUntil(client, 60, random.nextLong(), store::text, () -> {});
                    load.verify(client, when, store::text);
                    assertThat(store.stop()).as(store.text()).isZero();
                }
                List<Integer> stopped = two(random);
                String stoppedWhen = "seed " + seed + ", round " + round + ", started without disks " + stopped;
                System.out.println(stoppedWhen);
                disks.powerOn();
                whole(disks, load, when + ", which are back");
                disks.powerOnWithout(Set.copyOf(stopped));
                try (StandaloneProcess store = start(disks); S3Client client = Clients.aws(store)) {
                    load.verify(client, stoppedWhen, store::text);
                    load.runUntil(client, 60, random.nextLong(), store::text, () -> {});
                    load.verify(client, stoppedWhen, store::text);
                    assertThat(store.stop()).as(store.text()).isZero();
                }
                disks.powerOn();
                whole(disks, load, stoppedWhen + ", which are back");
            }
        }
        System.out.println("acknowledged requests: " + load.acknowledged() + ", keys: " + load.keys());
    }

    @Test
    @DisplayName("S2, S73: the disk under the leader of the metadata hangs: writes go on, and its member is made anew on another disk")
    void goesOnWhileTheDiskOfTheLeaderHangs() throws Exception {
        Optional<String> obstacle = CutDisks.obstacle(CutDisks.FileSystem.EXT4, folder.resolve("trial"));
        assumeTrue(obstacle.isEmpty(), () -> "no disk is made to hang: " + obstacle.orElseThrow());
        RememberingLoad load = new RememberingLoad();
        try (CutDisks disks = CutDisks.make(CutDisks.FileSystem.EXT4, Files.createDirectory(folder.resolve("disks")), DISKS, BYTES)) {
            try (StandaloneProcess store = start(disks); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                load.runUntil(client, 60, seed, store::text, () -> {});
                String leader = OperatorCli.run(store, "meta", "status").out().lines().filter(line -> line.matches("meta\\d +Leader.*"))
                        .findFirst().orElseThrow().split(" ", 2)[0];
                try (AutoCloseable _ = disks.hang(diskOf(leader, disks))) {
                    load.runUntil(client, 60, seed + 1, store::text, () -> {});
                    await().atMost(Duration.ofMinutes(3))
                            .untilAsserted(() -> assertThat(store.text()).contains("metadata member made anew node=" + leader));
                    load.runUntil(client, 60, seed + 2, store::text, () -> {});
                    load.verify(client, "seed " + seed + ", while it hangs", store::text);
                }
                load.runUntil(client, 60, seed + 3, store::text, () -> {});
                assertThat(store.stop()).as(store.text()).isZero();
            }
            whole(disks, load, "seed " + seed + ", after it hung");
        }
    }

    private int diskOf(String member, CutDisks disks) throws IOException {
        String line = Files.readAllLines(folder.resolve("data/store")).stream().filter(one -> one.startsWith("member " + member))
                .findFirst().orElseThrow();
        return IntStream.range(0, DISKS).filter(i -> line.contains(disks.root(i) + "/")).findFirst().orElseThrow();
    }

    private static List<Integer> two(Random random) {
        List<Integer> all = new ArrayList<>(IntStream.range(0, DISKS).boxed().toList());
        Collections.shuffle(all, random);
        return all.subList(0, 2);
    }

    /** Everything is there, and all that was short of a shard is made good: the next two may go. */
    private void whole(CutDisks disks, RememberingLoad load, String when) throws Exception {
        try (StandaloneProcess store = start(disks); S3Client client = Clients.aws(store)) {
            load.verify(client, when, store::text);
            await(when).atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).until(() -> OperatorCli.verifies(store.data()));
            await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                assertThat(OperatorCli.run(store, "meta", "status").out().lines().filter(line -> line.startsWith("meta")))
                        .as("%s%n%s", when, store.text()).hasSize(5).allMatch(line -> line.contains("Healthy"));
            });
            assertThat(store.stop()).as(store.text()).isZero();
        }
    }

    private StandaloneProcess start(CutDisks disks) throws Exception {
        return StandaloneProcess.start(folder.resolve("data"), "--disks",
                IntStream.range(0, DISKS).mapToObj(i -> disks.root(i).toString()).collect(Collectors.joining(",")));
    }
}
