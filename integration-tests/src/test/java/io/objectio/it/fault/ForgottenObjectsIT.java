package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.InParallel;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.cluster.StoreNumbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The metadata is lost and all that is left of it is old: what was acknowledged since is still on the disks, which know whose it is. */
class ForgottenObjectsIT {
    private static final String BUCKET = "forgotten";

    @TempDir
    Path folder;

    private final Map<String, byte[]> acknowledged = new ConcurrentSkipListMap<>();

    private String put(S3Client client, String key, int size, String seed) {
        byte[] bytes = Deterministic.bytes(seed, size);
        acknowledged.put(key, bytes);
        return client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes)).eTag();
    }

    private String upload(S3Client client, String key) {
        byte[] bytes = Deterministic.bytes(key, TwoParts.FIRST_BYTES + 1000);
        acknowledged.put(key, bytes);
        return new TwoParts(client, BUCKET, key, bytes).sendSecond().complete();
    }

    /** The copies of the metadata on the disks. */
    private List<Path> copies() throws IOException {
        try (Stream<Path> disks = Files.list(folder.resolve("data"))) {
            return disks.map(disk -> disk.resolve("metadata")).filter(Files::exists).toList();
        }
    }

    private List<Path> keepCopies() throws IOException {
        List<Path> old = copies();
        Files.createDirectory(folder.resolve("old"));
        for (Path copy : old) {
            Trees.copy(copy, folder.resolve("old").resolve(copy.getParent().getFileName()));
        }
        return old;
    }

    private void loseAllBut(List<Path> old) throws IOException {
        Files.move(folder.resolve("data/meta"), folder.resolve("lost"));
        for (Path copy : copies()) {
            Files.move(copy, folder.resolve("newer-" + copy.getParent().getFileName()));
        }
        for (Path copy : old) {
            Trees.copy(folder.resolve("old").resolve(copy.getParent().getFileName()), copy);
        }
    }

    private void readsEverything(S3Client client) {
        acknowledged
                .forEach((key, bytes) -> assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe())
                        .as(key).isEqualTo(bytes));
    }

    @Test
    @Tag("long")
    @DisplayName("S76: the metadata has forgotten that small objects were written anew, three disks replaced and groups made: no object is lost for it")
    void whatTheStoreDidByItselfIsTakenInToo() throws Exception {
        Path data = folder.resolve("data");
        List<String> deleted = IntStream.range(0, 400).filter(i -> i % 4 != 0).mapToObj(i -> "small" + i).toList();
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            try (ExecutorService writers = Executors.newFixedThreadPool(32)) {
                IntStream.range(0, 400).forEach(i -> writers.execute(() -> put(client, "small" + i, 10_000, "small" + i)));
            }
            assertThat(acknowledged).hasSize(400);
            IntStream.range(0, 12).forEach(i -> put(client, "large" + i, 5_000_000, "large" + i));
            assertThat(store.stop()).as(store.text()).isZero();
        }
        List<Path> old = keepCopies();
        try (StandaloneProcess store = StandaloneProcess.start(data, "--gc-window", "1s"); S3Client client = Clients.aws(store)) {
            delete(client, deleted);
            await().atMost(Duration.ofMinutes(1)).until(() -> store.text().contains("rewritten blobs="));
            for (int osd = 2; osd <= 4; osd++) {
                replace(store, "osd" + osd, "disk" + 2 * osd);
            }
            IntStream.range(0, 24).forEach(i -> put(client, "later" + i, 5_000_000, "later" + i));
            store.kill();
        }
        loseAllBut(old);

        try (StandaloneProcess store = StandaloneProcess.start(data, "--bootstrap-single", "--force", "--gc-window", "1s");
                S3Client client = Clients.aws(store)) {
            OperatorCli.Result reconciled = OperatorCli.run(store, "meta", "reconcile");
            assertThat(reconciled.out()).doesNotContain(BUCKET + "/");
            await().atMost(Duration.ofSeconds(20)).ignoreExceptions().untilAsserted(() -> readsEverything(client));
            delete(client, deleted);
            assertThat(OperatorCli.run(store, "gc", "resume", "--yes").exitCode()).isZero();
            await().atMost(Duration.ofMinutes(2)).until(() -> OperatorCli.verifies(data));
            readsEverything(client);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("S76: a run with --uploads after one without: last parts that share a blob with what was taken in, and uploads over it")
    void aSecondRunTakesInWholeUploads() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            assertThat(store.stop()).as(store.text()).isZero();
        }
        List<Path> old = keepCopies();
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            put(client, "upload0", 100, "before the upload");
            AtomicBoolean uploading = new AtomicBoolean(true);
            AtomicInteger small = new AtomicInteger();
            try (ExecutorService writers = Executors.newFixedThreadPool(16)) {
                IntStream.range(0, 16).forEach(_ -> writers.execute(() -> {
                    while (uploading.get()) {
                        put(client, "small" + small.incrementAndGet(), 1000, "small");
                    }
                }));
                try {
                    IntStream.range(0, 8).forEach(i -> upload(client, "upload" + i));
                } finally {
                    uploading.set(false);
                }
            }
            store.kill();
        }
        loseAllBut(old);

        try (StandaloneProcess store = StandaloneProcess.start(data, "--bootstrap-single", "--force");
                S3Client client = Clients.aws(store)) {
            assertThat(OperatorCli.run(store, "meta", "reconcile").out()).contains("--uploads takes such in");
            assertThat(OperatorCli.run(store, "meta", "reconcile", "--uploads").out()).doesNotContain(BUCKET + "/");
            readsEverything(client);
            assertThat(OperatorCli.run(store, "meta", "reconcile", "--uploads").out()).as("once more").containsPattern("Taken in: +0 ");
            await().atMost(Duration.ofMinutes(1)).until(() -> OperatorCli.verifies(data));
        }
    }

    private void delete(S3Client client, List<String> keys) {
        keys.forEach(key -> client.deleteObject(request -> request.bucket(BUCKET).key(key)));
        keys.forEach(acknowledged::remove);
    }

    private void replace(StandaloneProcess store, String osd, String disk) throws IOException {
        String added = store.data().resolve("new-" + disk).toString();
        assertThat(OperatorCli.run(store, "osd", "disk-init", osd, added, "--yes").exitCode()).isZero();
        assertThat(OperatorCli.run(store, "osd", "disk-add", osd, added, "--yes").exitCode()).isZero();
        assertThat(OperatorCli.run(store, "osd", "disk-fail", osd, disk, "--yes").exitCode()).isZero();
        await().atMost(Duration.ofMinutes(1)).until(() -> OperatorCli.run(store, "osd", "remove", osd, disk, "--yes").exitCode() == 0);
        Files.move(store.data().resolve(disk), folder.resolve(disk));
    }

    @Test
    void aNewStoreThatIsStoppedAtOnceHasItsCopies() throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"))) {
            assertThat(store.stop()).as(store.text()).isZero();
            assertThat(copies()).as(store.text()).hasSize(3);
        }
    }

    @Test
    @DisplayName("After a recovery from old metadata, meta reconcile brings back every object that was acknowledged since, in packs, alone and in parts")
    void whatOnlyTheDisksKnowIsTakenInAgain() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            put(client, "replaced", 5000, "old");
            put(client, "kept", 70_000, "kept");
            assertThat(store.stop()).as(store.text()).isZero();
        }
        List<Path> old = keepCopies();
        Map<String, String> etags = new TreeMap<>();
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            put(client, "replaced", 6000, "newer");
            etags.put("replaced", put(client, "replaced", 7000, "newest"));
            InParallel.forEach(LongStream.range(0, 64), i -> client.putObject(request -> request.bucket(BUCKET).key("small" + i),
                    RequestBody.fromBytes(Deterministic.bytes("small" + i, 100 + (int) i))));
            IntStream.range(0, 64).forEach(i -> acknowledged.put("small" + i, Deterministic.bytes("small" + i, 100 + i)));
            etags.put("large", put(client, "large", 9_000_000, "large"));
            etags.put("parts", upload(client, "parts"));
            store.kill();
        }
        loseAllBut(old);

        try (StandaloneProcess store = StandaloneProcess.start(data, "--bootstrap-single", "--force");
                S3Client client = Clients.aws(store)) {
            assertThat(client.listObjectsV2(request -> request.bucket(BUCKET)).keyCount()).as("the rest is forgotten").isEqualTo(2);
            assertThat(OperatorCli.run(store, "gc", "resume", "--yes").err()).as("too soon").contains("first objectio-cli meta reconcile");
            OperatorCli.Result without = OperatorCli.run(store, "meta", "reconcile", "--dry-run");
            assertThat(without.exitCode()).as(without.out()).isEqualTo(8);
            assertThat(without.out()).contains("Would take:  66 objects").contains("forgotten/parts: an upload of 2 parts");

            OperatorCli.Result reconciled = OperatorCli.run(store, "meta", "reconcile", "--uploads");

            assertThat(reconciled.exitCode()).as(reconciled.out() + reconciled.err()).isZero();
            assertThat(reconciled.out()).contains("Taken in:    67 objects");
            readsEverything(client);
            etags.forEach((key, etag) -> assertThat(client.headObject(request -> request.bucket(BUCKET).key(key)).eTag()).as(key)
                    .isEqualTo(etag));
            assertThat(OperatorCli.run(store, "meta", "reconcile").out()).as("once").contains("Taken in:    0 objects");
            assertThat(new StoreNumbers(store).metric("objectio_removal_stopped")).isOne();
            assertThat(OperatorCli.run(store, "gc", "resume", "--yes").exitCode()).isZero();
            OperatorCli.Result over = OperatorCli.run(store, "meta", "reconcile");
            assertThat(over.out()).contains("There is nothing to reconcile");
        }
    }
}
