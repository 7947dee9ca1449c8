package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transition table, event by event. */
class DiskConditionTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private static DiskCondition after(DiskEvent... events) {
        DiskCondition condition = DiskCondition.GOOD;
        long now = 0;
        for (DiskEvent event : events) {
            condition = condition.after(event, event.name(), now += MINUTE, 3);
        }
        return condition;
    }

    @Test
    void firstReadErrorIsSuspectThirdWithinAnHourIsFailed() {
        assertThat(after(DiskEvent.READ_ERROR).state()).isEqualTo(DiskState.SUSPECT);
        assertThat(after(DiskEvent.READ_ERROR, DiskEvent.READ_ERROR).state()).isEqualTo(DiskState.SUSPECT);
        assertThat(after(DiskEvent.READ_ERROR, DiskEvent.READ_ERROR, DiskEvent.READ_ERROR).state()).isEqualTo(DiskState.FAILED);
    }

    @Test
    void readErrorsAreForgottenAfterAnHour() {
        DiskCondition two = after(DiskEvent.READ_ERROR, DiskEvent.READ_ERROR);
        assertThat(two.after(DiskEvent.READ_ERROR, "", 63 * MINUTE, 3).state()).isEqualTo(DiskState.SUSPECT);
        assertThat(two.after(DiskEvent.TIME_PASSED, "", 63 * MINUTE, 3).state()).isEqualTo(DiskState.HEALTHY);
    }

    @Test
    void writeErrorHangAndOrderFailAtOnceAndNothingLeadsBack() {
        for (DiskEvent fatal : new DiskEvent[]{DiskEvent.WRITE_ERROR, DiskEvent.SUPERBLOCK_ERROR, DiskEvent.INDEX_DAMAGED, DiskEvent.HUNG,
                DiskEvent.FAILED_BY_ORDER}) {
            for (DiskEvent later : DiskEvent.values()) {
                DiskCondition condition = after(fatal, later);
                assertThat(condition.state()).as("%s then %s", fatal, later).isEqualTo(DiskState.FAILED);
                assertThat(condition.cause()).isEqualTo((later == DiskEvent.FAILED_BY_ORDER ? later : fatal).name());
            }
        }
    }

    @Test
    void awayAndFullComeAndGoByThemselves() {
        assertThat(after(DiskEvent.VANISHED).state()).isEqualTo(DiskState.AWAY);
        assertThat(after(DiskEvent.SPACE_LOW, DiskEvent.VANISHED, DiskEvent.RETURNED).state()).isEqualTo(DiskState.FULL);
        assertThat(after(DiskEvent.VANISHED, DiskEvent.RETURNED).state()).as("some of it may be gone").isEqualTo(DiskState.SUSPECT);
        assertThat(after(DiskEvent.VANISHED, DiskEvent.RETURNED, DiskEvent.COMPARED).state()).isEqualTo(DiskState.HEALTHY);
        assertThat(after(DiskEvent.RETURNED).state()).as("it was never away").isEqualTo(DiskState.HEALTHY);
        assertThat(after(DiskEvent.SPACE_LOW, DiskEvent.SPACE_BACK).state()).isEqualTo(DiskState.HEALTHY);
        assertThat(after(DiskEvent.SPACE_LOW, DiskEvent.READ_ERROR, DiskEvent.SPACE_BACK).state()).isEqualTo(DiskState.SUSPECT);
    }

    @Test
    void isHeldBackUntilItWasCompared() {
        DiskCondition held = DiskCondition.GOOD.held(DiskState.FAILED, "to be compared");
        assertThat(held.state()).isEqualTo(DiskState.FAILED);
        assertThat(held.cause()).isEqualTo("to be compared");
        assertThat(held.after(DiskEvent.VANISHED, "gone", 1, 3).state()).isEqualTo(DiskState.AWAY);
        assertThat(held.after(DiskEvent.COMPARED, "compared", 1, 3).state()).isEqualTo(DiskState.HEALTHY);
        assertThat(held.after(DiskEvent.WRITE_ERROR, "again", 1, 3).after(DiskEvent.COMPARED, "compared", 2, 3).state())
                .isEqualTo(DiskState.FAILED);
        assertThat(DiskCondition.GOOD.held(DiskState.SUSPECT, "").after(DiskEvent.SPACE_LOW, "full", 1, 3).state())
                .isEqualTo(DiskState.FULL);
    }

    @Test
    void isSuspectWhileItIsSlow() {
        assertThat(after(DiskEvent.SLOW).state()).isEqualTo(DiskState.SUSPECT);
        assertThat(after(DiskEvent.SLOW, DiskEvent.QUICK).state()).isEqualTo(DiskState.HEALTHY);
        assertThat(after(DiskEvent.SLOW, DiskEvent.READ_ERROR, DiskEvent.QUICK).state()).isEqualTo(DiskState.SUSPECT);
        assertThat(after(DiskEvent.SLOW, DiskEvent.WRITE_ERROR, DiskEvent.QUICK).state()).isEqualTo(DiskState.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"VANISHED RETURNED SLOW COMPARED, SLOW", "VANISHED RETURNED READ_ERROR COMPARED, READ_ERROR",
            "SLOW READ_ERROR QUICK, READ_ERROR", "SLOW SPACE_LOW SPACE_BACK, SLOW", "SPACE_LOW VANISHED RETURNED COMPARED, SPACE_LOW"})
    @DisplayName("S5: when one trouble ends, the cause is that of the one which is left")
    void tellsNoCauseThatIsOver(String events, String cause) {
        assertThat(after(Stream.of(events.split(" ")).map(DiskEvent::valueOf).toArray(DiskEvent[]::new)).cause()).isEqualTo(cause);
    }

    @Test
    void saysThatItIsComparedAlsoWhileItIsFull() {
        assertThat(after(DiskEvent.VANISHED, DiskEvent.RETURNED, DiskEvent.SPACE_LOW).comparing()).isTrue();
        assertThat(after(DiskEvent.VANISHED, DiskEvent.RETURNED, DiskEvent.HUNG).comparing()).isFalse();
    }
}
