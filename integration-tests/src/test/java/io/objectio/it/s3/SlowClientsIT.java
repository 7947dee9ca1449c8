package io.objectio.it.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.RandomSource;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Clients that pause in the middle of a body take nothing from others, and get or send the rest later. */
class SlowClientsIT {
    private static final byte[] LARGE = RandomSource.seeded(1).bytes(20 << 20);
    private static final byte[] SMALL = RandomSource.seeded(2).bytes(4 << 10);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;
    @SuppressWarnings("NullAway.Init")
    private StandaloneProcess store;
    @SuppressWarnings("NullAway.Init")
    private S3Client client;

    @BeforeEach
    void start() throws Exception {
        store = StandaloneProcess.start(folder.resolve("data"));
        client = Clients.aws(store);
        client.createBucket(request -> request.bucket("slow"));
        put("large", LARGE);
        put("small", SMALL);
    }

    @AfterEach
    void stop() {
        client.close();
        store.close();
    }

    private void put(String key, byte[] bytes) {
        client.putObject(request -> request.bucket("slow").key(key), RequestBody.fromBytes(bytes));
    }

    private ResponseInputStream<GetObjectResponse> open(String key) { return client.getObject(request -> request.bucket("slow").key(key)); }

    @ParameterizedTest(name = "after {0} bytes")
    @ValueSource(ints = {0, 10 << 20})
    void pausedDownloadsStopNoOthers(int taken) throws Exception {
        List<ResponseInputStream<GetObjectResponse>> paused = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            ResponseInputStream<GetObjectResponse> one = open("large");
            assertThat(one.readNBytes(taken)).isEqualTo(Arrays.copyOf(LARGE, taken));
            paused.add(one);
        }
        assertThat(open("small").readAllBytes()).isEqualTo(SMALL);
        assertThat(open("large").readAllBytes()).isEqualTo(LARGE);
        for (ResponseInputStream<GetObjectResponse> one : paused) {
            assertThat(one.readAllBytes()).isEqualTo(Arrays.copyOfRange(LARGE, taken, LARGE.length));
        }
    }

    /** Each keeps a MiB of the 70 that large reads have. */
    @Test
    void pausedDownloadsThatHoldAllMemoryAreCutOffForOthers() throws Exception {
        List<ResponseInputStream<GetObjectResponse>> paused = new ArrayList<>();
        for (int i = 0; i < 80; i++) {
            paused.add(open("large"));
        }
        assertThat(open("large").readAllBytes()).isEqualTo(LARGE);
        paused.forEach(ResponseInputStream::abort);
    }

    /** Gives a few bytes, and the others when the test says so. */
    private static final class PausingStream extends InputStream {
        private final InputStream bytes = new ByteArrayInputStream(LARGE);
        private final CountDownLatch paused;
        private final CountDownLatch goOn;
        private int first;

        PausingStream(int first, CountDownLatch paused, CountDownLatch goOn) {
            this.first = first;
            this.paused = paused;
            this.goOn = goOn;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (first <= 0) {
                paused.countDown();
                try {
                    goOn.await();
                } catch (InterruptedException e) {
                    throw new InterruptedIOException();
                }
            }
            int count = bytes.read(target, offset, length);
            first -= count;
            return count;
        }
    }

    /** In the first stripe; and behind it, when OSDs have a part of shards that they write whole. */
    @ParameterizedTest(name = "after {0} of {1} KiB")
    @CsvSource({"64, 1024", "1088, 2048"})
    void pausedUploadsStopNoOthers(int sent, int length) throws Exception {
        CountDownLatch paused = new CountDownLatch(64);
        CountDownLatch goOn = new CountDownLatch(1);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> uploads = new ArrayList<>();
            for (int i = 0; i < 70; i++) {
                String key = "paused" + i;
                uploads.add(threads.submit(() -> client.putObject(request -> request.bucket("slow").key(key),
                        RequestBody.fromInputStream(new PausingStream(sent << 10, paused, goOn), length << 10))));
            }
            try {
                assertThat(paused.await(30, TimeUnit.SECONDS)).isTrue();
                put("other", LARGE);
            } finally {
                goOn.countDown();
            }
            for (Future<?> upload : uploads) {
                upload.get();
            }
        }
        assertThat(open("other").readAllBytes()).isEqualTo(LARGE);
        for (int i = 0; i < 70; i++) {
            assertThat(Arrays.mismatch(open("paused" + i).readAllBytes(), LARGE)).isEqualTo(length << 10);
        }
        assertThat(store.text()).doesNotContain("request not served");
    }
}
