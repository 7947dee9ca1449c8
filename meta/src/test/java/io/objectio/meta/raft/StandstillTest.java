package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.meta.raft.Standstill.Look;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class StandstillTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Standstill standstill = new Standstill(0);

    private int lookedAt;

    /** Looks each second until then; the last that it sees. */
    private Look after(int seconds, long applied, long committed, double computedSeconds) {
        Look look = Look.GOES_ON;
        while (lookedAt < seconds) {
            look = standstill.look(++lookedAt * SECOND, applied, committed, Duration.ofNanos((long) (computedSeconds * SECOND)));
        }
        return look;
    }

    @Test
    @DisplayName("a process that was stopped with an entry on its way gets time to apply it")
    void doesNotEndAMemberForItsOwnPause() {
        assertThat(after(1, 5, 6, 1)).isEqualTo(Look.GOES_ON);
        lookedAt = 60;
        assertThat(after(61, 5, 6, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(66, 5, 6, 1)).isEqualTo(Look.STANDS);
    }

    @Test
    void leavesOneAloneThatGetsLittleOfACrowdedHost() {
        assertThat(after(1, 5, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(12, 5, 9, 1.2)).isEqualTo(Look.SLOW);
    }

    @Test
    void endsAMemberThatAppliesNothingOfWhatIsCommitted() {
        assertThat(after(1, 5, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(10, 5, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(12, 5, 9, 1)).isEqualTo(Look.STANDS);
    }

    @Test
    void countsFromTheLastEntryThatWasApplied() {
        assertThat(after(1, 5, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(9, 5, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(10, 6, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(19, 6, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(21, 6, 9, 1)).isEqualTo(Look.STANDS);
    }

    @Test
    void hasNothingAgainstAMemberWithNothingToDo() {
        assertThat(after(1, 9, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(99, 9, 9, 1)).isEqualTo(Look.GOES_ON);
    }

    @Test
    @DisplayName("a command that takes long does not end one member after another, and each again after its start")
    void leavesOneAloneThatIsAtWork() {
        assertThat(after(1, 5, 9, 1)).isEqualTo(Look.GOES_ON);
        assertThat(after(12, 5, 9, 8)).isEqualTo(Look.SLOW);
        assertThat(after(22, 5, 9, 15)).isEqualTo(Look.GOES_ON);
        assertThat(after(23, 5, 9, 16)).isEqualTo(Look.SLOW);
        assertThat(after(34, 5, 9, 16)).isEqualTo(Look.STANDS);
    }
}
