package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.FileLookup;
import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** Mishaps with the one metadata folder of a standalone store, and with its copies. */
@Tag("long")
class MetadataFolderIT {
    @TempDir
    Path folder;

    @Test
    @DisplayName("R32: what a log that was exchanged for an older copy had acknowledged is saved, and survives a power cut")
    void theSavedEndOfTheLogSurvivesAPowerCut() throws Exception {
        RememberingLoad load = new RememberingLoad();
        try (CutStore machine = CutStore.make(CutDisks.FileSystem.EXT4, folder, 1)) {
            try (StandaloneProcess store = machine.start("at first"); S3Client client = Clients.aws(store)) {
                Path meta = store.data().resolve("meta");
                Path aside = machine.disks().root(0);
                client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                load.fill(client, 9);
                behindItsBack(machine, store, () -> Trees.copy(meta, aside.resolve("older")));
                load.fill(client, 18);
                behindItsBack(machine, store, () -> {
                    Files.move(meta, aside.resolve("newer"));
                    Files.move(aside.resolve("older"), meta);
                    Trees.remove(aside.resolve("newer"));
                });
                assertThat(store.exitCode()).as(store.text()).isEqualTo(1);
                machine.disks().cutPower();
            }
            machine.disks().powerOn();
            machine.assertAllThere(load, "after the cut");
        }
    }

    /** Freezing a file system syncs it: the cut is to lose only what the store has not synced. */
    private static void behindItsBack(CutStore machine, StandaloneProcess store, RememberingLoad.ThrowingRunnable change) throws Exception {
        store.freeze();
        change.run();
        machine.disks().hang(0).close();
        store.signal("CONT");
    }

    @Test
    void theStatusTellsOfMissingCopiesWhileAnotherStoresAreInTheirPlace() throws Exception {
        try (StandaloneProcess other = StandaloneProcess.start(folder.resolve("other"))) {
            assertThat(other.stop()).isZero();
        }
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"))) {
            List<Path> copies = IntStream.rangeClosed(2, 8).mapToObj(i -> store.data().resolve("disk" + i).resolve("metadata")).toList();
            awaitIdle(store);
            store.freeze();
            for (Path copy : copies) {
                Trees.remove(copy);
                Trees.copy(folder.resolve("other/meta"), copy);
            }
            store.signal("CONT");
            awaitStatus(store, "YELLOW", "1 of 3 copies of the metadata are up to date");
            assertThat(store.text()).containsPattern("cannot be copied to this disk disk=\\S+ cause=\".+\"").doesNotContain("\tat ");

            for (Path copy : copies) {
                Files.move(copy, folder.resolve(copy.getParent().getFileName()));
            }
            awaitStatus(store, "GREEN");
        }
    }

    /** A write would have the copies looked at anyway. The name of a link says where the log ends. */
    private static void awaitIdle(StandaloneProcess store) {
        Set<List<Path>> seen = new HashSet<>();
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(10))
                .until(() -> !seen.add(FileLookup.list(store.data().resolve("meta/raft"))));
    }

    private static void awaitStatus(StandaloneProcess store, String... words) {
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(OperatorCli.run(store, "cluster", "status").out()).contains(words));
    }
}
