package io.objectio.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OwnPausesTest {
    private static List<Long> judgedAt(long... seconds) {
        OwnPauses pauses = new OwnPauses(0);
        return LongStream.of(seconds).filter(second -> pauses.mayJudge(Duration.ofSeconds(second).toNanos())).boxed().toList();
    }

    @Test
    void othersGetFiveSecondsAfterAPause() { assertThat(judgedAt(1, 2, 6, 60, 61, 64, 65, 66)).containsExactly(1L, 2L, 6L, 65L, 66L); }

    @Test
    void aWatcherThatIsAlwaysLateJudgesEverySecondTime() { assertThat(judgedAt(10, 20, 30, 40)).containsExactly(20L, 40L); }
}
