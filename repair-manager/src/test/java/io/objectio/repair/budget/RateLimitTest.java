package io.objectio.repair.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RateLimitTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    @Test
    @DisplayName("R23: bytes per second are kept to, whatever the size of the pieces")
    void keepsToItsRate() {
        RateLimit limit = new RateLimit(1000);
        long now = 5 * SECOND;
        long went = 0;
        int[] pieces = {100, 3000, 1, 999, 250, 5000};
        long begin = now;
        for (int round = 0; round < 20; round++) {
            for (int piece : pieces) {
                now += limit.waitNanos(now);
                limit.went(piece, now);
                went += piece;
            }
        }
        now += limit.waitNanos(now);

        assertThat(went / ((now - begin) / 1e9)).isBetween(990.0, 1010.0);
    }

    @Test
    void aLowerLimitDoesNotPunishWhatWentBeforeAndSwingingForgivesNothing() {
        RateLimit limit = new RateLimit(1000);
        limit.went(1000, 0);
        limit.limit(10, 0);
        assertThat(limit.waitNanos(0)).isEqualTo(SECOND);
        limit.limit(4000, 0);
        limit.limit(1000, 0);
        assertThat(limit.waitNanos(0)).isEqualTo(SECOND);
    }

    @Test
    void savesNothingUp() {
        RateLimit limit = new RateLimit(1000);
        limit.went(1000, 0);
        limit.went(1000, 100 * SECOND);

        assertThat(limit.waitNanos(100 * SECOND)).isEqualTo(SECOND);
    }

    @Test
    void zeroIsNoLimit() {
        RateLimit limit = new RateLimit(0);
        limit.went(Long.MAX_VALUE, 0);

        assertThat(limit.waitNanos(0)).isZero();
    }
}
