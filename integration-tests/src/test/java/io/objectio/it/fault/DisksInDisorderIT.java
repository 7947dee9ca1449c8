package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.heal.RepairFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * What no one plans: folders vanish and come back, disks fail for a while, in any order and up to two at a time, on a store that has been through it
 * before. objectio.disorder.seed and objectio.disorder.rounds say which and how much of it.
 */
@Tag("long")
class DisksInDisorderIT {
    private static final Duration WHOLE_WITHIN = Duration.ofMinutes(3);
    private static final int DISKS = 8;

    private final long seed = Long.getLong("objectio.disorder.seed", 1);
    private final int rounds = Integer.getInteger("objectio.disorder.rounds", 6);

    @TempDir
    Path folder;

    @Test
    @DisplayName("disks go and come back in any order: no request fails, each time all is whole again, and every key has what was acknowledged")
    void healsWhateverComesNext() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            RememberingLoad load = new RememberingLoad();
            load.runDuring(client, CompletableFuture.runAsync(() -> disorder(store, data)), store::text);
            load.verify(client, "after " + rounds + " rounds with seed " + seed, store::text);
            OperatorCli.Result verified = OperatorCli.run(store, "verify", "--full");
            assertThat(verified.exitCode()).as(verified.out() + verified.err() + store.text()).isZero();
        }
    }

    private void disorder(StandaloneProcess store, Path data) {
        Random random = new Random(seed);
        for (int round = 0; round < rounds; round++) {
            List<Integer> disks = new ArrayList<>(IntStream.rangeClosed(1, DISKS).boxed().toList());
            Collections.shuffle(disks, random);
            List<Path> gone = new ArrayList<>();
            for (int disk : disks.subList(0, 1 + random.nextInt(2))) {
                if (random.nextInt(3) > 0) {
                    gone.add(data.resolve("disk" + disk));
                    move(gone.getLast(), away(gone.getLast()));
                    awaitAway(store, gone.getLast());
                } else {
                    OperatorCli.Result failed = OperatorCli.run(store, "test", "fail-disk", "osd" + (disk + 1) / 2, "disk" + disk,
                            "--duration",
                            1 + random.nextInt(10) + "s");
                    assertThat(failed.exitCode()).as(failed.err()).isZero();
                }
            }
            if (random.nextBoolean()) {
                RepairFigures.awaitWhole(store, WHOLE_WITHIN);
            }
            gone.forEach(disk -> move(away(disk), disk));
            gone.forEach(disk -> awaitState(store, disk, () -> "HEALTHY|SUSPECT"));
            RepairFigures.awaitWhole(store, WHOLE_WITHIN);
        }
    }

    /** An index that was being written when its folder went has to be opened anew: then the disk is FAILED. */
    private static void awaitAway(StandaloneProcess store, Path disk) {
        awaitState(store, disk, () -> store.text().contains("after=FAILED cause=\"index " + disk) ? "AWAY|FAILED" : "AWAY");
    }

    private static void awaitState(StandaloneProcess store, Path disk, Supplier<String> states) {
        await().atMost(WHOLE_WITHIN).pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> assertThat(OperatorCli.run(store, "osd", "disk-status").out()).as(store::text)
                        .containsPattern(disk + " +(" + states.get() + ") "));
    }

    private static Path away(Path disk) { return disk.resolveSibling(disk.getFileName() + ".gone"); }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
