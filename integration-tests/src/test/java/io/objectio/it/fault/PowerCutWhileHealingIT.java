package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * R32: the power fails just when the metadata has begun to count on shards that repair has made. No client writes meanwhile, whose sync would
 * cover one that repair forgot.
 */
@Tag("long")
class PowerCutWhileHealingIT {
    private final RememberingLoad load = new RememberingLoad();

    @TempDir
    Path folder;

    /** Returns at the moment for the cut. */
    private interface Healing {
        void run(StandaloneProcess store, S3Client client) throws Exception;
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk-fail", "drain"})
    void atTheEndOfAMove(String verb) throws Exception {
        cutAfter((store, _) -> {
            order(store, "repair", "pause");
            order(store, "osd", verb, "osd1", "mount1", "--yes");
            // Those of empty groups end without a task.
            Future<Void> ends = store.says("repair task move").thenCompose(_ -> store.says("slot move ends"));
            order(store, "repair", "resume");
            ends.get(1, TimeUnit.MINUTES);
        });
    }

    @Test
    void whenADamagedShardLeftAFullDisk() throws Exception {
        cutAfter((store, client) -> {
            Path shard = Trees.files(folder.resolve("mount1/large")).getFirst();
            failDisk(store, 1, "enospc", "1h");
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                load.fill(client, 9);
                return OperatorCli.run(store, "osd", "disk-status", "osd1").out().contains("FULL");
            });
            Files.write(shard, new byte[8192], StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Future<Void> repaired = store.says("repaired blob");
            assertThat(OperatorCli.run(store, "verify", "--full").out()).contains("CORRUPT");
            repaired.get(1, TimeUnit.MINUTES);
        });
    }

    /** With two of seven disks away, no group is whole. */
    @Test
    void whenDegradedWritesGotTheirSixthShards() throws Exception {
        cutAfter((store, client) -> {
            failDisk(store, 1, "vanish", "1h");
            failDisk(store, 2, "vanish", "1h");
            load.fill(client, 30);
            Future<Void> made = store.says("repair task exceptions pg=");
            failDisk(store, 1, "vanish", "1s");
            made.get(1, TimeUnit.MINUTES);
        });
    }

    private static void failDisk(StandaloneProcess store, int disk, String mode, String duration) {
        order(store, "test", "fail-disk", "osd1", "mount" + disk, "--mode", mode, "--duration", duration);
    }

    private void cutAfter(Healing healing) throws Exception {
        try (CutStore machine = CutStore.make(CutDisks.FileSystem.EXT4, folder, 1)) {
            try (StandaloneProcess store = machine.start("at first"); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                load.fill(client, 60);
                healing.run(store, client);
                machine.cut(store);
            }
            machine.disks().powerOn();
            machine.assertAllThere(load, "after the cut");
        }
    }

    private static void order(StandaloneProcess store, String... words) {
        OperatorCli.Result result = OperatorCli.run(store, words);
        assertThat(result.exitCode()).as("%s%n%s", result.out(), result.err()).isZero();
    }
}
