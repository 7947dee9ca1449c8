package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** One reader hardly shows this: while it waits, the whole OSD is silent, and the gateway sees that. */
@Tag("long")
class ReadsBesideAHungDiskIT {
    private static final String BUCKET = "hung";
    private static final int OBJECTS = 600;
    private static final int READERS = 8;
    private static final byte[] BYTES = Deterministic.bytes(BUCKET, 70_000);

    @TempDir
    Path folder;

    @Test
    @DisplayName("S5: no GET takes a second while a disk hangs that is not FAILED yet")
    void readersDoNotWaitForIt() throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data")); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            for (int i = 0; i < OBJECTS; i++) {
                assertThat(Clients.putStatus(client, BUCKET, "object" + i, BYTES)).isEqualTo(200);
            }
            Duration _ = slowestOfAll(client, Duration.ofSeconds(5));

            assertThat(OperatorCli.run(store, "test", "fail-disk", "osd3", "disk5", "--mode", "hang", "--duration", "1h").exitCode())
                    .isZero();

            assertThat(slowestOfAll(client, Duration.ofSeconds(25))).isLessThan(Duration.ofSeconds(1));
        }
    }

    private static Duration slowestOfAll(S3Client client, Duration time) {
        long end = Ticker.system().nanos() + time.toNanos();
        try (ExecutorService threads = Executors.newFixedThreadPool(READERS)) {
            List<CompletableFuture<Long>> readers = IntStream.range(0, READERS)
                    .mapToObj(seed -> CompletableFuture.supplyAsync(() -> slowest(client, RandomSource.seeded(seed), end), threads))
                    .toList();
            return Duration.ofNanos(readers.stream().mapToLong(CompletableFuture::join).max().orElseThrow());
        }
    }

    private static long slowest(S3Client client, RandomSource random, long end) {
        long slowest = 0;
        for (long began = Ticker.system().nanos(); began - end < 0; began = Ticker.system().nanos()) {
            String key = "object" + random.nextInt(OBJECTS);
            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe()).isEqualTo(BYTES);
            slowest = Math.max(slowest, Ticker.system().nanos() - began);
        }
        return slowest;
    }
}
