package io.objectio.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.codec.digest.Md5Lanes;
import io.objectio.common.buffer.CountedPayload;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SideBySideMd5Test {
    private static final long LARGE = SideBySideMd5.LEAST_BYTES;

    /** Fast enough at its first try, as one that has to be compiled first would make the test wait. */
    private final SideBySideMd5 digests = new SideBySideMd5(Md5Lanes::find, Duration.ofMinutes(1), 0, Duration.ofMillis(1));
    private final AtomicInteger held = new AtomicInteger();

    private SideBySideMd5.Body open() {
        await().atMost(Duration.ofMinutes(1)).until(() -> digests.open(LARGE).isPresent());
        return digests.open(LARGE).orElseThrow();
    }

    private byte[] digest(SideBySideMd5.Body body, byte[] bytes, Random random) throws InterruptedException {
        for (int at = 0; at < bytes.length;) {
            int length = Math.min(bytes.length - at, 1 + random.nextInt(random.nextBoolean() ? 100 : 100_000));
            held.incrementAndGet();
            body.add(new CountedPayload(ByteBuffer.allocateDirect(length).put(bytes, at, length).flip(), held::decrementAndGet));
            at += length;
        }
        return body.value();
    }

    @Test
    @DisplayName("Forty bodies at one time, in pieces of any length, have the MD5 that the JDK gives them; all memory is given back")
    void digestsManyAtOneTime() throws Exception {
        open();
        List<Future<Boolean>> same = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 40; i++) {
                Random random = new Random(i);
                byte[] bytes = new byte[random.nextInt(500_000)];
                random.nextBytes(bytes);
                same.add(threads.submit(() -> MessageDigest.isEqual(digest(open(), bytes, random),
                        MessageDigest.getInstance("MD5").digest(bytes))));
            }
        }
        for (Future<Boolean> one : same) {
            assertThat(one.get()).isTrue();
        }
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(held).hasValue(0));
    }

    /** Who has nothing to digest waits without an end. */
    private static boolean oneWaitsForCompany() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("md5") && thread.getState() == Thread.State.TIMED_WAITING);
    }

    @Test
    void waitsForCompanyOnlyWhereLanesAreFreeAndNobodyWaitsForAValue() throws Exception {
        SideBySideMd5 patient = new SideBySideMd5(Md5Lanes::find, Duration.ofMinutes(1), 0, Duration.ofDays(1));
        await().atMost(Duration.ofMinutes(1)).until(() -> patient.open(LARGE).isPresent());
        int lanes = Md5Lanes.find().orElseThrow().count();
        for (int i = 0; i < lanes; i++) {
            held.incrementAndGet();
            patient.open(LARGE).orElseThrow().add(new CountedPayload(ByteBuffer.allocateDirect(64), held::decrementAndGet));
            if (i == 0) {
                await().atMost(Duration.ofMinutes(1)).until(SideBySideMd5Test::oneWaitsForCompany);
                assertThat(held).hasValue(1);
            }
        }
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(held).hasValue(0));
        assertThat(digest(patient.open(LARGE).orElseThrow(), new byte[100], new Random(1)))
                .isEqualTo(MessageDigest.getInstance("MD5").digest(new byte[100]));
    }

    @Test
    void leavesSmallBodiesAndTheFirstLargeOnesToTheJdk() {
        for (int i = 0; i < 100; i++) {
            assertThat(digests.open(LARGE - 1)).isEmpty();
        }
        assertThat(digests.open(LARGE)).isEmpty();
    }

    @Test
    void goesOnTryingInAProcessThatWasTooBusyAtFirst() {
        AtomicInteger trials = new AtomicInteger();
        SideBySideMd5 busy = new SideBySideMd5(() -> {
            trials.incrementAndGet();
            return Md5Lanes.find();
        }, Duration.ZERO, 0, Duration.ofMillis(1));
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).untilAsserted(() -> {
            assertThat(busy.open(LARGE)).isEmpty();
            assertThat(trials).hasValueGreaterThan(SideBySideMd5.TRIALS);
        });
    }

    @Test
    void leavesAllToTheJdkWhereThereAreNoVectors() {
        AtomicInteger asked = new AtomicInteger();
        SideBySideMd5 none = new SideBySideMd5(() -> {
            asked.incrementAndGet();
            return Optional.empty();
        }, Duration.ofMinutes(1), 0, Duration.ofMillis(1));
        for (int i = 0; i < SideBySideMd5.TRY_AFTER; i++) {
            assertThat(none.open(LARGE)).isEmpty();
        }
        await().untilAsserted(() -> assertThat(asked).hasValue(1));
        assertThat(none.open(LARGE)).isEmpty();
    }
}
