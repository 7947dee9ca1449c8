package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** The whole store stands still in the middle of its writes, as a virtual machine does that is moved. For bin/long-tests. */
@Tag("long")
class PausedProcessIT {
    /** Past the deadline of an I/O and the heartbeat timeout. */
    private static final Duration PAUSE = Duration.ofSeconds(35);
    private static final String BUCKET = "paused";
    private static final int WRITERS = 8;

    @TempDir
    Path folder;

    @Test
    @DisplayName("S5, D4: a pause of the process fails no disk, takes no OSD down, and the first read after it is served")
    void blamesNobodyForItsOwnPause() throws Exception {
        byte[] bytes = Deterministic.bytes("paused", 900_000);
        AtomicInteger written = new AtomicInteger();
        AtomicBoolean writing = new AtomicBoolean(true);
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"));
                S3Client client = Clients.once(store.endpoint(), store.accessKey(), store.secretKey(), Duration.ofMinutes(2))) {
            client.createBucket(request -> request.bucket(BUCKET));
            List<Thread> writers = IntStream.range(0, WRITERS).mapToObj(_ -> Thread.ofPlatform().start(() -> {
                while (writing.get()) {
                    written.addAndGet(Clients.putStatus(client, BUCKET, "key", bytes) == 200 ? 1 : 0);
                }
            })).toList();
            try {
                await().atMost(Duration.ofMinutes(2)).until(() -> written.get() > 100);
                store.freeze();
            } finally {
                writing.set(false);
            }
            await().during(PAUSE).atMost(PAUSE.multipliedBy(2)).until(() -> !store.endsWithin(Duration.ZERO));
            store.signal("CONT");

            assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key("key")).asByteArray()).isEqualTo(bytes);
            await().during(Duration.ofSeconds(10)).atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(store.text()).doesNotContain("after=FAILED", "after=DOWN"));
            for (Thread writer : writers) {
                writer.join();
            }
        }
    }
}
