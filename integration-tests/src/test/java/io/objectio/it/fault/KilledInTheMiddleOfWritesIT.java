package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.SideBySide;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/** R3, R4, R15, R32, S34, D3: SIGKILL at any moment keeps every acknowledged object, whole and listed; torn logs do not stop the start. */
@Order(1)
class KilledInTheMiddleOfWritesIT {
    private static final int ROUNDS = Integer.getInteger("objectio.kills", 3);
    private static final int WRITERS = 6;
    private static final int ACKNOWLEDGED_PER_ROUND = 15;
    private static final int[] SIZES = {0, 1, 1000, 4096, 70_000, 300_000, 1_100_000, 5_000_000};

    @TempDir
    Path folder;

    @Test
    @DisplayName("R15, R26: after a SIGKILL in the middle of writes what was acknowledged is whole and listed, and nothing is there in part")
    void findsEveryAcknowledgedObjectWholeAndListedAfterEachKill() throws Exception {
        Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
        Map<String, Integer> before = Map.of();
        Set<String> tried = ConcurrentHashMap.newKeySet();
        for (int round = 1; round <= ROUNDS; round++) {
            try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data")); S3Client client = Clients.aws(store)) {
                if (round == 1) {
                    client.createBucket(request -> request.bucket("kept"));
                }
                Map<String, Integer> ofLastRound = new TreeMap<>(acknowledged);
                ofLastRound.keySet().removeAll(before.keySet());
                assertAllThere(client, acknowledged, ofLastRound, tried);
                before = Map.copyOf(acknowledged);
                writeUntilKilled(store, client, round, acknowledged, tried);
            }
        }
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data")); S3Client client = Clients.aws(store)) {
            assertAllThere(client, acknowledged, acknowledged, tried);
            assertThat(store.stop()).isZero();
        }
    }

    private static void writeUntilKilled(StandaloneProcess store, S3Client client, int round, Map<String, Integer> acknowledged,
            Set<String> tried)
            throws InterruptedException {
        CountDownLatch enough = new CountDownLatch(ACKNOWLEDGED_PER_ROUND);
        AtomicBoolean killed = new AtomicBoolean();
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            for (int w = 0; w < WRITERS; w++) {
                int writer = w;
                writers.execute(() -> {
                    for (int i = 0; !killed.get(); i++) {
                        String key = "round" + round + "/writer" + writer + "/" + i;
                        int size = SIZES[(i + writer) % SIZES.length];
                        tried.add(key);
                        try {
                            client.putObject(request -> request.bucket("kept").key(key),
                                    RequestBody.fromBytes(Deterministic.bytes(key, size)));
                            acknowledged.put(key, size);
                            enough.countDown();
                        } catch (SdkException e) {
                            if (!killed.get() && store.ready() && enough.getCount() > 0 && ProcessHandle.of(store.pid()).isPresent()) {
                                throw e;
                            }
                        }
                    }
                });
            }
            boolean reached = enough.await(300, TimeUnit.SECONDS);
            killed.set(true);
            store.kill();
            assertThat(reached).as("writers got %d acknowledgements in 300 s\n%s", ACKNOWLEDGED_PER_ROUND, store.text()).isTrue();
        }
    }

    /** All is listed; what is in toRead is read and compared, and whatever else came to be visible. */
    private static void assertAllThere(S3Client client, Map<String, Integer> acknowledged, Map<String, Integer> toRead, Set<String> tried)
            throws Exception {
        Map<String, Long> listed = client.listObjectsV2Paginator(request -> request.bucket("kept")).contents().stream()
                .collect(Collectors.toMap(S3Object::key, S3Object::size));
        acknowledged.forEach((key, size) -> assertThat(listed).containsEntry(key, (long) size));
        SideBySide.each(Map.copyOf(toRead).entrySet(), object -> {
            String key = object.getKey();
            ResponseBytes<GetObjectResponse> read = client.getObjectAsBytes(request -> request.bucket("kept").key(key));
            assertThat(read.asByteArrayUnsafe()).as(key).isEqualTo(Deterministic.bytes(key, object.getValue()));
        });
        assertThat(tried).as("what is listed was at least tried").containsAll(listed.keySet());
        listed.keySet().stream().filter(key -> !acknowledged.containsKey(key)).forEach(key -> {
            byte[] read = client.getObjectAsBytes(request -> request.bucket("kept").key(key)).asByteArrayUnsafe();
            assertThat(read).as("an unacknowledged object is whole if it is visible: %s", key)
                    .isEqualTo(Deterministic.bytes(key, read.length));
        });
    }
}
