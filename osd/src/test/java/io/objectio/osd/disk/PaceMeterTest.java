package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PaceMeterTest {
    private final AtomicLong nanos = new AtomicLong();
    private final PaceMeter meter = new PaceMeter(nanos::get);

    private void calls(int count, long micros) {
        for (int i = 0; i < count; i++) {
            long began = nanos.get();
            nanos.addAndGet(micros * 1000);
            meter.ended(began);
        }
    }

    @Test
    void knowsTheMiddleOfEnoughCallsOfTheLastMinute() {
        calls(19, 100);
        assertThat(meter.middle()).as("too few").isZero();
        calls(1, 100);
        calls(15, 5_000);
        assertThat(meter.middle()).isEqualTo(100);
        calls(10, 5_000);
        assertThat(meter.middle()).isEqualTo(5_000);
        calls(300, 200);
        assertThat(meter.middle()).as("the newest 256").isEqualTo(200);
        nanos.addAndGet(61_000_000_000L);
        assertThat(meter.middle()).as("long ago").isZero();
    }

    @Test
    @DisplayName("a disk that is too slow for twenty calls in a minute has a pace, and one that had to spin up has none")
    void aFewLongCallsInARowAreEnough() {
        nanos.addAndGet(8_000_000_000L);
        for (int i = 0; i < 4; i++) {
            meter.ended(0);
        }
        assertThat(meter.middle()).isZero();

        for (int i = 0; i < 3; i++) {
            calls(1, 1_500_000);
            calls(1, 100);
        }
        assertThat(meter.middle()).as("with quick ones in between").isZero();

        calls(10, 15_000_000);
        assertThat(meter.middle()).isEqualTo(15_000_000);
    }
}
