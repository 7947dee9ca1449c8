package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Rot;
import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Standalone mode on disks of their own: five of them have a metadata member each, and any two may be lost with all that is on them. */
class MetadataOnDisksIT {
    private static final String BUCKET = "named";

    @TempDir
    Path folder;
    private final List<String> keys = new ArrayList<>();

    @Test
    @DisplayName("Two disks with metadata are lost while it runs and two more while it is stopped: everything reads and writes")
    void losesNoNameWithTwoDisks() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "5"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 5);
            Files.move(data.resolve("disk1"), folder.resolve("gone1"));
            Files.move(data.resolve("disk2"), folder.resolve("gone2"));
            put(client, 5);
            readsEverything(client);
            await().atMost(Duration.ofMinutes(2)).until(() -> Files.readString(data.resolve("store")),
                    places -> !places.contains("disk1/metadata") && !places.contains("disk2/metadata"));
            assertThat(OperatorCli.run(store, "meta", "status").out().lines().filter(line -> line.startsWith("meta"))).hasSize(5)
                    .allMatch(line -> line.contains("Healthy"));
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Files.move(folder.resolve("gone1"), data.resolve("disk1"));
        Files.move(data.resolve("disk3"), folder.resolve("gone3"));
        Files.move(data.resolve("disk4"), folder.resolve("gone4"));
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            readsEverything(client);
            put(client, 1);
            readsEverything(client);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("S2: it ends just as a member made anew is taken in, and starts without two others: the new one is found, and counts")
    void knowsThePlaceOfAMemberAsSoonAsTheGroupCountsIt() throws Exception {
        Path data = folder.resolve("data");
        Map<Path, String> whileItJoined = new HashMap<>();
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "5"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 3);
            var joins = store.says("metadata group changes: take in meta5");
            var noted = store.says("metadata member made anew node=meta5");
            Files.move(home(data).getParent(), folder.resolve("gone"));
            // A kill here might also come before it has the last entry of the change, without which Ratis does not let it vote.
            joins.get(1, TimeUnit.MINUTES);
            for (String place : List.of("disk6/metadata", "disk7/metadata", "disk8/metadata", "")) {
                Path file = data.resolve(place).resolve("store");
                if (Files.exists(file)) {
                    whileItJoined.put(file, Files.readString(file));
                }
            }
            noted.get(1, TimeUnit.MINUTES);
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Files.deleteIfExists(home(data).resolve("store"));
        for (Map.Entry<Path, String> file : whileItJoined.entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
        for (Path home : homes(data).subList(0, 2)) {
            Trees.remove(home);
        }
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            readsEverything(client);
        }
    }

    @Test
    @DisplayName("A stop of all members looks for no next leader, and does not warn that they lose each other")
    void stopsQuietly() throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"), "--meta-members", "3")) {
            assertThat(store.stop()).as(store.text()).isZero();

            assertThat(store.text().split("stopping cause=signal", 2)[1]).contains("DaemonProcess stopped")
                    .doesNotContain("not handed over", "GrpcLogAppender", "GrpcServerProtocolService");
        }
    }

    @Test
    @DisplayName("Disks are mounted at each other's paths while it is stopped: their members are found there")
    void findsMembersAtOtherPaths() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "3"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 3);
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Files.move(data.resolve("disk8"), data.resolve("disk0"));
        for (int disk = 8; disk >= 1; disk--) {
            Files.move(data.resolve("disk" + (disk - 1)), data.resolve("disk" + disk));
        }
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            readsEverything(client);
            assertThat(store.text().lines().filter(line -> line.contains("metadata member found at another path"))).hasSize(3);
            assertThat(homes(data)).doesNotContain(data.resolve("disk1/metadata")).allMatch(Files::isDirectory);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("Members that were made anew on disks that are not mounted yet: the start can be tried again, and their earlier lives do not stand in")
    void doesNotTakeEarlierLivesForMembersThatMoved() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "3")) {
            await().until(() -> homes(data).stream().allMatch(home -> Files.exists(home.resolve("store"))));
            assertThat(store.stop()).as(store.text()).isZero();
        }
        // As version 1, which has no CRC.
        Files.writeString(data.resolve("store"), Files.readString(data.resolve("store")).replace("disk1/metadata", "disk7/metadata")
                .replace("disk2/metadata", "disk8/metadata").replace("-store 2", "-store 1").replaceAll("crc32c .*\n", ""));
        try (StandaloneProcess store = StandaloneProcess.launch(data)) {
            assertThat(store.ready()).as(store.text()).isFalse();
            assertThat(store.text()).contains("only 1 of them are there");
            assertThat(store.exitCode()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    @DisplayName("A member and its earlier life change paths while it is stopped: the later life is started, if it has caught up")
    void takesTheLatestLifeWhereverItIs(boolean caughtUp) throws Exception {
        Path data = folder.resolve("data");
        Path first;
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "5")) {
            first = home(data);
            await().until(() -> Files.exists(first.resolve("store")));
            Files.move(first, folder.resolve("earlier"));
            await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("metadata member made anew node=meta5"));
            await().until(() -> Files.exists(home(data).resolve("store")));
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Path noted = home(data);
        Path later = Files.move(noted, data.resolve(noted.startsWith(data.resolve("disk8")) ? "disk7" : "disk8").resolve("metadata"));
        Files.move(folder.resolve("earlier"), noted);
        if (!caughtUp) {
            Trees.remove(later.resolve("snapshots"));
            Trees.remove(later.resolve("raft"));
        }
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            assertThat(home(data)).as(store.text()).isEqualTo(caughtUp ? later : noted);
            assertThat(store.text()).doesNotContain("made anew");
        }
    }

    @Test
    @Tag("long")
    @DisplayName("A member whose log is written while its folder is away for a moment goes on with that, and is not made anew")
    void aFolderThatBlinksUnderAWriteIsNoFault() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "3"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 3);
            Path home = homes(data).getLast();
            // The store's look at the folder may come before the write.
            for (int blinks = 0; !store.text().contains("was removed or moved while it was in use"); blinks++) {
                assertThat(blinks).as(store.text()).isLessThan(10);
                long before = blinks;
                Path away = Files.move(home, home.resolveSibling("away"));
                put(client, 1);
                await().atMost(Duration.ofMinutes(1)).until(() -> lines(store, "metadata member stopped") > before);
                Files.move(away, home);
                await().atMost(Duration.ofMinutes(1)).until(() -> lines(store, "member is back") + lines(store, "made anew") > before);
                put(client, 3);
            }

            assertThat(store.text()).doesNotContain("made anew", "a metadata member has failed");
            readsEverything(client);
        }
    }

    @Test
    @DisplayName("All folders of metadata vanish while it runs and are back a moment later: it goes on with them")
    void goesOnWhenAllMetadataWasAwayForAMoment() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "3"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 3);
            List<Path> homes = homes(data);
            for (Path home : homes) {
                Files.move(home, home.resolveSibling("away"));
            }
            await().atMost(Duration.ofMinutes(1)).until(
                    () -> lines(store, "metadata member stopped") == homes.size());
            for (Path home : homes) {
                Files.move(home.resolveSibling("away"), home);
            }
            await().atMost(Duration.ofMinutes(1)).until(
                    () -> lines(store, "metadata member is back") == homes.size());
            // On a busy machine the moment is longer than five seconds; then the gateway answers 503 until it has the accounts again.
            await().atMost(Duration.ofSeconds(20))
                    .ignoreExceptionsMatching(failure -> failure instanceof S3Exception refusal && refusal.statusCode() == 503)
                    .until(() -> client.listBuckets().hasBuckets());
            readsEverything(client);
            put(client, 1);
            assertThat(homes(data)).isEqualTo(homes);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("A disk comes back with a metadata member whose place another life has taken: it is made anew, and all five count")
    void replacesAMemberThatTheGroupHasForgotten() throws Exception {
        Path data = folder.resolve("data");
        Path former = folder.resolve("former");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "5")) {
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Trees.copy(home(data), former);
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            Files.move(home(data), folder.resolve("gone"));
            await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("metadata member made anew node=meta5"));
            assertThat(store.stop()).as(store.text()).isZero();
        }
        Files.move(home(data), folder.resolve("gone too"));
        Files.move(former, home(data));
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("metadata member made anew node=meta5"));
            assertThat(store.text()).as("started again in the folder that is of no use").doesNotContain("metadata member is back");
            assertThat(OperatorCli.run(store, "meta", "status").out().lines().filter(line -> line.startsWith("meta"))).hasSize(5)
                    .allMatch(line -> line.contains("Healthy"));
        }
    }

    @Test
    @Tag("long")
    @DisplayName("R6: a member with rot that nobody reads is made anew without being asked")
    void replacesAMemberWhoseTableHasRotted() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "5"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 3);
            assertThat(store.stop()).as(store.text()).isZero();
        }
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            // The start has taken a checkpoint, and the scrub comes ten seconds later. RocksDB has read the footer for good.
            Path table = Trees.files(home(data).resolve("snapshots")).stream().filter(file -> file.toString().endsWith(".sst")).findFirst()
                    .orElseThrow();
            Rot.at(table, Files.size(table) - 1);

            await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("metadata member made anew node=meta5"));

            assertThat(store.text()).containsOnlyOnce("damaged, and stopped");
            await().atMost(Duration.ofSeconds(20)).until(() -> OperatorCli.verifies(data));
            readsEverything(client);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("Two folders of metadata change places while it runs: their members do not go on in each other's, and are made anew")
    void stopsMembersWhoseFoldersHaveChangedPlaces() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "5"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 3);
            List<Path> homes = homes(data);
            Path aside = Files.move(homes.get(3), folder.resolve("aside"));
            Files.move(homes.get(4), homes.get(3));
            Files.move(aside, homes.get(4));
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> lines(store, "metadata member made anew") == 2);
            put(client, 1);
            assertThat(store.stop()).as(store.text()).isZero();
        }
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            readsEverything(client);
            assertThat(store.text()).doesNotContain("does not start");
        }
    }

    @Test
    @Tag("long")
    @DisplayName("A failed and a drained disk are removed only when their members have left: with them and one more gone, all names are there")
    void movesMembersOffDisksThatAreRetired() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data, "--meta-members", "3"); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, 5);
            List<Path> before = homes(data);
            retireFirstTwoDisks(store);
            await().atMost(Duration.ofMinutes(2)).until(() -> OperatorCli.run(store, "osd", "remove", "osd1", "--yes").exitCode() == 0);
            assertThat(store.text().lines().filter(line -> line.contains("metadata member leaves"))).hasSize(2);
            Files.move(data.resolve("disk1"), folder.resolve("gone1"));
            Files.move(data.resolve("disk2"), folder.resolve("gone2"));
            readsEverything(client);
            await().atMost(Duration.ofMinutes(1)).until(() -> Collections.disjoint(homes(data), before.subList(0, 2)));
            Files.move(data.resolve("disk3"), folder.resolve("gone3"));
            readsEverything(client);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("A copy of the metadata on a failed or drained disk is none of the three")
    void keepsCopiesOnDisksThatStay() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(data.resolve("disk3/metadata/store")));
            assertThat(data.resolve("disk4/metadata")).doesNotExist();
            retireFirstTwoDisks(store);
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(data.resolve("disk5/metadata/store")));
        }
    }

    private static void retireFirstTwoDisks(StandaloneProcess store) throws Exception {
        assertThat(OperatorCli.run(store, "osd", "disk-fail", "osd1", "disk1", "--yes").exitCode()).isZero();
        assertThat(OperatorCli.run(store, "osd", "drain", "osd1", "disk2", "--yes").exitCode()).isZero();
    }

    /** Where the fifth member lives. */
    private static Path home(Path data) throws IOException { return homes(data).get(4); }

    private static List<Path> homes(Path data) throws IOException {
        return Files.readAllLines(data.resolve("store")).stream().filter(line -> line.startsWith("member ")).sorted()
                .map(line -> data.resolve(line.split(" ", 4)[3])).toList();
    }

    private void put(S3Client client, int count) {
        for (int i = 0; i < count; i++) {
            String key = "object" + keys.size();
            client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(Deterministic.bytes(key, 50_000)));
            keys.add(key);
        }
    }

    private static long lines(StandaloneProcess store, String with) {
        return store.text().lines().filter(line -> line.contains(with)).count();
    }

    private void readsEverything(S3Client client) {
        for (String key : keys) {
            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe()).as(key)
                    .isEqualTo(Deterministic.bytes(key, 50_000));
        }
    }
}
