package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProcessorShareTest {
    private static final long MILLI = 1_000_000;

    private final AtomicLong now = new AtomicLong();
    private final AtomicLong used = new AtomicLong();
    private final ProcessorShare share = new ProcessorShare(now::get, used::get, 4);

    /** In how many of these milliseconds it said so. */
    private int exceededIn(int millis, double busyProcessors) {
        int times = 0;
        for (int i = 0; i < millis; i++) {
            now.addAndGet(MILLI);
            used.addAndGet((long) (busyProcessors * MILLI));
            times += share.restNanos() > 0 ? 1 : 0;
        }
        return times;
    }

    @Test
    void isNeverExceededBelowItsShareOfAllProcessors() { assertThat(exceededIn(1000, 2.9)).isZero(); }

    @Test
    void isExceededAboveThat() { assertThat(exceededIn(1000, 3.1)).isGreaterThan(990); }

    @Test
    void idleHourBuysLessThanHalfOfAQuotasPeriod() {
        now.addAndGet(3_600_000 * MILLI);
        assertThat(share.restNanos()).isZero();

        assertThat(exceededIn(100, 4)).isBetween(55, 65);
    }

    @Test
    void saysHowLongTheProcessHasToRest() {
        assertThat(exceededIn(12, 4)).isPositive();
        int rest = (int) (share.restNanos() / MILLI);
        assertThat(rest).isPositive();

        assertThat(exceededIn(100, 0)).isBetween(rest, rest + 3);
    }

    @Test
    void busyMinuteIsForgottenWithinMilliseconds() {
        assertThat(exceededIn(60_000, 4)).isGreaterThan(59_990);

        assertThat(exceededIn(100, 0)).isBetween(10, 18);
    }
}
