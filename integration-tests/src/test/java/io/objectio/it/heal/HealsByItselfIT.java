package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Trees;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.InParallel;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.cluster.StoreNumbers;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.protocol.meta.Mutation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Nobody orders a repair here: lost shards are rebuilt on the disks that are left, until any two of those may go. */
class HealsByItselfIT {
    /** Small ones are many, as what they cost is their number; every other form of shard is there too. */
    private static final int[] SIZES = {1, 4096, 65_536, 20_000, 100_000, 30_000, 262_145, 3, 50_000, 8192};
    private static final List<Integer> LARGE = List.of(1_048_577, 5_000_000, 9_000_001);
    private static final int OBJECTS = 300;
    private static final String BUCKET = "heals";
    /** From the failure to a clean verify. Promised is a minute on a machine that does nothing else; here others test beside it. */
    private static final Duration WHOLE_WITHIN = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    @Test
    @DisplayName("S10, S20, S25, S73: a folder vanishes, its shards are rebuilt elsewhere; then two more go and everything is read")
    void rebuildsWhatAFolderHad() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            Map<String, Integer> objects = fill(client);
            long failed = Ticker.system().nanos();
            Files.move(data.resolve("disk3"), data.resolve("disk3.gone"));
            RepairFigures.awaitLoss(store, "disk3", WHOLE_WITHIN);
            wholeWithin(store, failed, WHOLE_WITHIN);
            assertThat(store.text()).as("the loss is a warning").containsPattern(" WARN .*disk3 before=\\w+ after=AWAY");
            String metrics = new StoreNumbers(store).metrics();
            assertThat(StoreNumbers.value(metrics, "objectio_repair_read_bytes_total")).as("bytes read: k shards for each that was lost")
                    .isEqualTo(4 * StoreNumbers.value(metrics, "objectio_repair_written_bytes_total"));
            assertThat(metrics).contains("objectio_blobs{missing=\"0\"} " + OBJECTS, "objectio_blobs{missing=\"1\"} 0",
                    "objectio_blobs{missing=\"unrepairable\"} 0", "objectio_repair_paused 0", "objectio_removal_stopped 0");
            assertThat(metrics).as("the lost disk still shows").contains("objectio_disks{osd=\"osd2\",state=\"away\"} 1",
                    "objectio_disks{osd=\"osd2\",state=\"healthy\"} 1", "objectio_disks{osd=\"osd1\",state=\"away\"} 0");
            assertThat(metrics.lines().filter(
                    line -> line.startsWith("objectio_osd_disk_transitions_total") && line.contains("\"away\"") && !line.endsWith(" 0.0")))
                    .as("one loss is counted once").singleElement().asString().contains("after=\"away\"").endsWith("} 1.0");
            assertThat(metrics).contains("objectio_metadata_members{state=\"healthy\"} ",
                    "objectio_osd_scrub_ended_seconds{path=\"" + data.resolve("disk1") + "\"} ");
            assertThat(store.text()).contains("(fault switches are on)");
            readAfterTwoMore(data, store, client, objects, 5, 8);
        }
    }

    @Test
    @DisplayName("one disk after another is lost and comes back: what the last one kept is removed, and the next one's shards find room there")
    void healsWhereOneThatCameBackIsTheSpare() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            byte[] bytes = Deterministic.bytes("alone in its blob", 70_000);
            // More shards on each disk than one command removes.
            InParallel.forEach(LongStream.range(0, 2 * Mutation.ShardsDeleted.MAX_SHARDS),
                    i -> client.putObject(request -> request.bucket(BUCKET).key("object" + i), RequestBody.fromBytes(bytes)));
            for (String disk : List.of("disk1", "disk2", "disk3")) {
                Files.move(data.resolve(disk), data.resolve(disk + ".gone"));
                RepairFigures.awaitLoss(store, disk, WHOLE_WITHIN);
                RepairFigures.awaitWhole(store, WHOLE_WITHIN);
                Files.move(data.resolve(disk + ".gone"), data.resolve(disk));
            }
            verifiesClean(store);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("S13, S24, R24: an operator gives a disk up; killed in the middle of the repair, the next start goes on, and nobody orders it")
    void rebuildsWhatADiskHadThatAnOperatorGaveUp() throws Exception {
        Path data = folder.resolve("data");
        Map<String, Integer> objects;
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            objects = fill(client);
            OperatorCli.Result failed = OperatorCli.run(store, "osd", "disk-fail", "osd2", "disk4", "--yes");
            assertThat(failed.exitCode()).as(failed.out() + failed.err()).isZero();
            await().atMost(WHOLE_WITHIN).pollInterval(Duration.ofMillis(20)).until(() -> store.text().contains("slot move begins"));
            store.kill();
        }
        long started = Ticker.system().nanos();
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            wholeWithin(store, started, WHOLE_WITHIN);
            readAfterTwoMore(data, store, client, objects, 1, 6);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("S5, S10: a disk hangs for good while another one is rebuilt; both are made anew, and nothing waits for the one that hangs")
    void healsBesideADiskThatHangs() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            byte[] bytes = Deterministic.bytes("alone in its blob", 70_000);
            InParallel.forEach(LongStream.range(0, 3000),
                    i -> client.putObject(request -> request.bucket(BUCKET).key("object" + i), RequestBody.fromBytes(bytes)));
            assertThat(OperatorCli.run(store, "test", "fail-disk", "osd3", "disk5", "--mode", "hang", "--duration", "1h").exitCode())
                    .isZero();
            long failed = Ticker.system().nanos();
            Files.move(data.resolve("disk1"), data.resolve("disk1.gone"));
            RepairFigures.awaitLoss(store, "disk5", WHOLE_WITHIN);
            wholeWithin(store, failed, WHOLE_WITHIN);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("S5: a disk that hangs is FAILED at the deadline of the configuration")
    void failsADiskAtItsConfiguredDeadline() throws Exception {
        Path config = Files.writeString(folder.resolve("standalone.toml"), "[failed_disk]\nio_deadline = \"5s\"\n");
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"), "--config", config.toString());
                S3Client client = Clients.aws(store)) {
            assertThat(OperatorCli.run(store, "test", "fail-disk", "osd3", "disk5", "--mode", "hang", "--duration", "1h").exitCode())
                    .isZero();
            fill(client);
            RepairFigures.awaitLoss(store, "disk5", WHOLE_WITHIN);
            assertThat(store.text()).containsPattern("disk5 .*after=FAILED .* for more than 5 s");
        }
    }

    @Test
    @DisplayName("R9: a shard that a reader finds damaged or missing is mended in place without anyone asking")
    void mendsWhatReadersFind() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            byte[] bytes = Deterministic.bytes("large", 6_000_000);
            client.putObject(request -> request.bucket(BUCKET).key("large"), RequestBody.fromBytes(bytes));
            Path damaged = dataShard(data);
            byte[] shard = Files.readAllBytes(damaged);
            shard[shard.length / 2] ^= 1;
            Files.write(damaged, shard);
            readUntilMended(store, client, bytes, 1);
            Files.delete(dataShard(data));
            readUntilMended(store, client, bytes, 2);
            verifiesClean(store);
        }
    }

    /** No command that looks at shards is given meanwhile: it would be the finder. */
    private static void readUntilMended(StandaloneProcess store, S3Client client, byte[] bytes, int shards) {
        await().atMost(WHOLE_WITHIN).pollInterval(Duration.ofMillis(250)).until(() -> {
            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key("large")).asByteArrayUnsafe()).isEqualTo(bytes);
            return new StoreNumbers(store).metric("objectio_repair_shards_total") >= shards;
        });
    }

    private static Map<String, Integer> fill(S3Client client) {
        client.createBucket(request -> request.bucket(BUCKET));
        Map<String, Integer> objects = new LinkedHashMap<>();
        for (int i = 0; i < OBJECTS; i++) {
            int size = i < LARGE.size() ? LARGE.get(i) : SIZES[i % SIZES.length];
            objects.put("object" + i, size);
        }
        objects.entrySet().parallelStream().forEach(object -> client.putObject(request -> request.bucket(BUCKET).key(object.getKey()),
                RequestBody.fromBytes(Deterministic.bytes(object.getKey(), object.getValue()))));
        return objects;
    }

    /** Until the store says that nothing is missing, and every shard of everything is where the metadata says, and good. */
    private static void wholeWithin(StandaloneProcess store, long failedAt, Duration within) {
        RepairFigures.awaitWhole(store, within.minusNanos(Ticker.system().nanos() - failedAt));
        verifiesClean(store);
        assertThat(Duration.ofNanos(Ticker.system().nanos() - failedAt)).as("from the failure to a clean verify").isLessThan(within);
    }

    private static void verifiesClean(StandaloneProcess store) {
        OperatorCli.Result verified = OperatorCli.run(store, "verify", "--full");
        assertThat(verified.exitCode()).as(verified.out() + verified.err() + "the store said:\n" + store.text()).isZero();
    }

    private static void readAfterTwoMore(Path data, StandaloneProcess store, S3Client client, Map<String, Integer> objects, int first,
            int second) throws IOException {
        Files.move(data.resolve("disk" + first), data.resolve("disk" + first + ".gone"));
        Files.move(data.resolve("disk" + second), data.resolve("disk" + second + ".gone"));
        objects.forEach((key, size) -> assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe())
                .as("%s with two more disks gone; the store said:\n%s", key, store.text()).isEqualTo(Deterministic.bytes(key, size)));
    }

    /** A data shard of the large object: nobody reads parity as long as all data is good. */
    private static Path dataShard(Path data) throws IOException {
        return Trees.files(data).stream()
                .filter(file -> DiskLayout.LargeName.parse(file.getFileName().toString()).map(name -> name.shard().index())
                        .filter(index -> index < CodingScheme.RS_4_2.k()).isPresent())
                .findFirst().orElseThrow();
    }
}
