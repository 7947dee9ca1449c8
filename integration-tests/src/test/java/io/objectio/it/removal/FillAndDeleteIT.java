package io.objectio.it.removal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.cluster.StoreNumbers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/** Row D7: fill, delete, fill again ten times; by the store's own figures and by those of the file system. */
class FillAndDeleteIT {
    private static final String BUCKET = "waves";
    private static final int ROUNDS = 10;
    private static final int SMALL = 60;
    private static final int SMALL_BYTES = 20_000;
    private static final int MIDDLE = 4;
    private static final int MIDDLE_BYTES = 3 << 20;
    /** Shards of a mebibyte and more are files. */
    private static final int LARGE = 1;
    private static final int LARGE_BYTES = 9 << 20;
    private static final int KEPT = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    private record Used(long shards, long bytes) {}

    @Test
    @Tag("long")
    @DisplayName("D7: the space of deleted objects comes back, ten times over")
    void returnsToItsBaseTenTimes() throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"), "--gc-window", "1s");
                S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            for (int i = 0; i < KEPT; i++) {
                put(client, "kept" + i, SMALL_BYTES);
            }
            await().atMost(PATIENCE).until(() -> used(store).shards() == KEPT * 6L);
            Used base = used(store);
            long baseOnDisk = onDisk(store);
            for (int round = 0; round < ROUNDS; round++) {
                List<String> keys = fill(client, round);
                await().atMost(PATIENCE).until(() -> used(store).shards() == (KEPT + keys.size()) * 6L);
                assertThat(used(store).bytes()).isGreaterThan(base.bytes() + MIDDLE * MIDDLE_BYTES);
                client.deleteObjects(request -> request.bucket(BUCKET)
                        .delete(delete -> delete.objects(keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList())));
                await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> used(store).equals(base));
            }
            // a little for the index and its files
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).until(() -> onDisk(store) <= baseOnDisk + (16L << 20));
            for (int i = 0; i < KEPT; i++) {
                String key = "kept" + i;
                assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArray())
                        .isEqualTo(Deterministic.bytes(key, SMALL_BYTES));
            }
            OperatorCli.Result verified = OperatorCli.run(store, "verify", "--full");
            assertThat(verified.exitCode()).as(verified.out() + verified.err()).isZero();
            assertThat(OperatorCli.run(store, "gc", "status").out()).contains("Removal:  going on").contains("Garbage:  0 blobs");
        }
    }

    @Test
    @Tag("long")
    @DisplayName("D7: the space of small objects that were put together comes back, though one of ten stays")
    void whatStaysInSharedBlobsIsWrittenAnew() throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"), "--gc-window", "1s");
                S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            List<String> keys = IntStream.range(0, 400).mapToObj(i -> "together" + i).toList();
            try (ExecutorService clients = Executors.newFixedThreadPool(40)) {
                keys.forEach(key -> clients.execute(() -> put(client, key, 4096)));
            }
            // The figures are those of the last heartbeats, which may be older than all of these.
            await().atMost(PATIENCE).until(() -> used(store).bytes() >= keys.size() * 4096L * 6 / 4);
            Used full = used(store);
            assertThat(full.shards()).as("shards of 400 objects").isLessThan(400 * 6);

            List<String> kept = keys.stream().filter(key -> key.endsWith("7")).toList();
            List<String> gone = keys.stream().filter(key -> !key.endsWith("7")).toList();
            client.deleteObjects(request -> request.bucket(BUCKET)
                    .delete(delete -> delete.objects(gone.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList())));
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> used(store).bytes() < full.bytes() / 4);
            for (String key : kept) {
                assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArray()).as(key)
                        .isEqualTo(Deterministic.bytes(key, 4096));
            }
            OperatorCli.Result verified = OperatorCli.run(store, "verify", "--full");
            assertThat(verified.exitCode()).as(verified.out() + verified.err()).isZero();
        }
    }

    private static List<String> fill(S3Client client, int round) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < SMALL; i++) {
            keys.add(put(client, "small" + round + "-" + i, SMALL_BYTES));
        }
        for (int i = 0; i < MIDDLE; i++) {
            keys.add(put(client, "middle" + i, MIDDLE_BYTES));
        }
        for (int i = 0; i < LARGE; i++) {
            keys.add(put(client, "large" + i, LARGE_BYTES));
        }
        return keys;
    }

    private static String put(S3Client client, String key, int length) {
        client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(Deterministic.bytes(key, length)));
        return key;
    }

    /** As the disks report it. */
    private static Used used(StandaloneProcess store) throws Exception {
        StoreNumbers numbers = new StoreNumbers(store);
        return new Used(numbers.shards(), numbers.usedBytes());
    }

    /** What du says of the eight disks. */
    private static long onDisk(StandaloneProcess store) throws Exception {
        List<String> command = new ArrayList<>(List.of("du", "-sck"));
        for (int disk = 1; disk <= 8; disk++) {
            command.add(store.data().resolve("disk" + disk).toString());
        }
        // files that go while du looks at them are no failure
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return 1024 * Long.parseLong(out.lines().filter(line -> line.endsWith("total")).findFirst().orElseThrow().split("\\s+", 2)[0]);
    }
}
