package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeekDetectorTest {
    private static final long MICRO = 1_000;

    private final SeekDetector device = new SeekDetector(0);
    private long now;

    private void serve(int times, long micros, int kib, int requests, int queue) {
        for (int i = 0; i < times; i++) {
            now += micros * MICRO;
            device.ended(now - queue * micros * MICRO, now, kib << 10, requests);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            pieces from a platter,           18000, 2048,   1,  1, true
            the same in a queue,             14000, 2048,   1,  4, true
            small shards from a platter,      8000,   16,   1,  1, true
            pieces from SATA flash,           4000, 2048,   1,  1, false
            the same in a queue,              4000, 2048,   1, 16, false
            scattered shards from flash,     24000, 2048, 120,  1, false
            """)
    void tellsPlattersFromFlash(String what, long micros, int kib, int requests, int queue, boolean seeks) {
        serve(100, micros, kib, requests, queue);

        assertThat(device.seeks()).as(what).isEqualTo(seeks);
    }

    @Test
    void timeBetweenRequestsIsNoSeek() {
        for (int i = 0; i < 100; i++) {
            now += 100_000 * MICRO;
            serve(1, 100, 16, 1, 1);
        }

        assertThat(device.seeks()).isFalse();
    }

    @Test
    void neitherAStallNorSomeAnswersOfACacheChangeItsMind() {
        serve(10, 500_000, 16, 1, 1);
        assertThat(device.seeks()).isFalse();

        serve(32, 8_000, 16, 1, 1);
        serve(20, 100, 16, 1, 1);
        assertThat(device.seeks()).isTrue();

        serve(12, 100, 16, 1, 1);
        assertThat(device.seeks()).isFalse();
    }
}
