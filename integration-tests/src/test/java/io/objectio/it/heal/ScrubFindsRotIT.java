package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Trees;
import io.objectio.common.id.ClusterId;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.Shards;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Bytes rot under the running store and no client reads them: the scrub finds them, and repair mends them in place. */
class ScrubFindsRotIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String BUCKET = "rots";
    private static final List<String> ROTTEN = List.of("small7", "large");

    @TempDir
    Path folder;

    @Test
    @DisplayName("S7, S62, D20: scrub start finds flipped bytes in a segment and in a large file, and they are mended without a client's read")
    void findsAndMendsWhatNobodyReads() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            for (int i = 0; i < 20; i++) {
                put(client, "small" + i, 60_000);
            }
            put(client, "large", 6_000_000);
            assertThat(scrub(store, "status")).contains("Running:    0 of 8 disks", "never");

            flip(find(data, Deterministic.bytes("small7", 60_000)));
            flip(new Place(largeFile(data), 500_000));
            assertThat(ROTTEN).noneMatch(key -> isWhole(store, key));
            String started = scrub(store, "start");
            assertThat(started).startsWith("SCRUB STATUS\n");

            awaitEnd(store);
            String ended = scrub(store, "status");
            assertThat(ended).contains("Damaged:    2 shards, given to repair").doesNotContain("never");
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> ROTTEN.stream().allMatch(key -> isWhole(store, key)));
            assertThat(OperatorCli.verifies(data)).isTrue();

            scrub(store, "start");
            awaitEnd(store);
            assertThat(scrub(store, "status")).as("the next pass finds nothing").contains("Damaged:    0 shards\n");
            assertThat(OperatorCli.run(store, "scrub", "status", "-o", "json").out()).contains("\"schema\" : \"scrub.status/v1\"")
                    .contains("\"passes\" : 2");
            for (int i = 0; i < 20; i++) {
                assertReads(client, "small" + i, 60_000);
            }
            assertReads(client, "large", 6_000_000);
        }
    }

    @Test
    @DisplayName("R8, R10: a shard of which its disk knows nothing, and one that is sound and not the committed one, are found by the scrub or a read, and made anew")
    void findsWhatIsNotThere() throws Exception {
        Path data = folder.resolve("data");
        ClusterId cluster;
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            cluster = ClusterId.parse(store.credential("cluster_id"));
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, "large", 6_000_000);
            put(client, "small", 60_000);
            put(client, "read", 400_000);
            await().atMost(PATIENCE).until(() -> isWhole(store, "large") && isWhole(store, "small") && isWhole(store, "read"));
            assertThat(store.stop()).isZero();
        }
        for (int i = 1; i <= 8; i++) {
            try (OfflineDisk disk = new OfflineDisk(data.resolve("disk" + i), cluster)) {
                for (ShardEntry entry : disk.store().list(Optional.empty(), 10, false).join()) {
                    if (entry.shard().index() == (entry.length() < 60_000 ? 5 : 0)) {
                        disk.store().delete(List.of(entry.shard())).join();
                    }
                    if (entry.length() < 1_000_000 && entry.shard().index() == (entry.length() < 60_000 ? 5 : 0)) {
                        disk.store().put(Shards.put(entry.shard(), Shards.bytes(1, (int) entry.length()))).join();
                    }
                }
            }
        }
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            assertThat(isWhole(store, "read")).isFalse();
            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key("read").range("bytes=0-999")).asByteArray())
                    .as("a range of the wrong shard, which no CRC of the whole would notice")
                    .isEqualTo(Arrays.copyOf(Deterministic.bytes("read", 400_000), 1_000));
            await().atMost(PATIENCE).until(() -> isWhole(store, "read"));

            assertThat(OperatorCli.run(store, "object", "verify", BUCKET + "/large").out()).contains("5 healthy shards");
            assertThat(isWhole(store, "small")).isFalse();

            scrub(store, "start");
            awaitEnd(store);
            assertThat(scrub(store, "status")).contains("Damaged:    2 shards");
            await().atMost(PATIENCE).until(() -> isWhole(store, "large") && isWhole(store, "small"));
        }
    }

    /** Unlike verify --full, this tells repair nothing. */
    private static boolean isWhole(StandaloneProcess store, String key) {
        return OperatorCli.run(store, "object", "verify", BUCKET + "/" + key).out().contains("6 healthy shards");
    }

    private static void put(S3Client client, String key, int size) {
        client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(Deterministic.bytes(key, size)));
    }

    private static void assertReads(S3Client client, String key, int size) {
        assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe()).as(key)
                .isEqualTo(Deterministic.bytes(key, size));
    }

    /** A busy machine may not answer in time now and then. */
    private static void awaitEnd(StandaloneProcess store) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500))
                .until(() -> OperatorCli.run(store, "scrub", "status").out().contains("Running:    0 of 8 disks"));
    }

    private static String scrub(StandaloneProcess store, String verb) {
        OperatorCli.Result result = OperatorCli.run(store, "scrub", verb);
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private record Place(Path file, long offset) {}

    private static void flip(Place place) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(place.file().toFile(), "rw")) {
            file.seek(place.offset());
            int now = file.read();
            file.seek(place.offset());
            file.write(now ^ 0x10);
        }
    }

    /** Where the first data shard of an object lies: the code is systematic, so that its bytes are the object's. */
    private static Place find(Path data, byte[] object) throws IOException {
        String wanted = new String(Arrays.copyOf(object, 1000), StandardCharsets.ISO_8859_1);
        for (Path segment : files(data, "/log/")) {
            int at = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(wanted);
            if (at >= 0) {
                return new Place(segment, at + 500L);
            }
        }
        throw new AssertionError("no segment has the object");
    }

    private static Path largeFile(Path data) throws IOException { return files(data, "/large/").getFirst(); }

    private static List<Path> files(Path data, String part) throws IOException {
        return Trees.files(data).stream().filter(file -> file.toString().contains(part)).toList();
    }
}
