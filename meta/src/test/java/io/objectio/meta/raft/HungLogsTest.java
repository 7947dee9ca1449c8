package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HungLogsTest {
    private final HungLogs logs = new HungLogs("a", 0);
    private long now;

    /** The leader a has taken entries up to 100. */
    private boolean after(int seconds, Map<String, Long> synced) {
        boolean stepsDown = false;
        for (int i = 0; i < seconds; i++) {
            now += TimeUnit.SECONDS.toNanos(1);
            stepsDown = logs.look(now, 100, synced);
        }
        return stepsDown;
    }

    @Test
    void aLeaderStepsDownOnlyForAMajorityThatWrites() {
        assertThat(after(3, Map.of("a", 5L, "b", 100L, "c", 100L))).isFalse();
        assertThat(after(60, Map.of("a", 5L, "b", 100L, "c", 5L))).isFalse();
        assertThat(after(1, Map.of("a", 5L))).isFalse();
        assertThat(after(1, Map.of("a", 5L, "b", 100L, "c", 6L))).isTrue();
    }

    @Test
    void showsALogThatHangsUntilItMovesAndNoneThatIsIdle() {
        assertThat(after(10, Map.of("a", 100L, "b", 5L))).isFalse();
        assertThat(logs.millis("b", now)).isZero();
        assertThat(after(3, Map.of("a", 100L, "b", 5L))).isFalse();
        assertThat(logs.millis("b", now)).isEqualTo(12_000);
        assertThat(logs.millis("a", now)).isZero();
        assertThat(after(1, Map.of("a", 100L, "b", 6L))).isFalse();
        assertThat(logs.millis("b", now)).isZero();
    }

    @Test
    void blamesNoDiskForAPauseOfTheProcess() {
        assertThat(after(1, Map.of("a", 5L, "b", 100L, "c", 100L))).isFalse();
        now += TimeUnit.MINUTES.toNanos(1);
        assertThat(after(1, Map.of("a", 5L, "b", 100L, "c", 100L))).isFalse();
    }
}
