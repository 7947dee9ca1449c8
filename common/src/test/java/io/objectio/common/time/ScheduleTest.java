package io.objectio.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    @ParameterizedTest
    @CsvSource({"0 3 * * 0,2026-11-21T12:00:00Z,2026-11-22T03:00:00Z", "0 3 * * 7,2026-11-22T03:00:00Z,2026-11-29T03:00:00Z",
            "*/15 * * * *,2026-11-21T12:00:00Z,2026-11-21T12:15:00Z", "30 2 1 * *,2026-12-31T23:59:59Z,2027-01-01T02:30:00Z",
            "0 0 29 2 *,2026-03-01T00:00:00Z,2028-02-29T00:00:00Z"})
    void findsTheNextTime(String expression, Instant from, Instant next) {
        assertThat(Schedule.cron(expression, ZoneOffset.UTC).after(from)).contains(next);
    }

    @Test
    void countsInItsZoneOverAChangeOfSummerTime() {
        Schedule nightly = Schedule.cron("0 3 * * *", ZoneId.of("Europe/Zurich"));
        assertThat(nightly.after(Instant.parse("2026-10-24T12:00:00Z"))).contains(Instant.parse("2026-10-25T02:00:00Z"));
        assertThat(nightly.after(Instant.parse("2026-10-25T02:00:00Z"))).contains(Instant.parse("2026-10-26T02:00:00Z"));
    }

    @Test
    void comesOnceOnTheDaysWhenItsHourIsSkippedOrRepeated() {
        Schedule weekly = Schedule.cron("30 2 * * 0", ZoneId.of("Europe/Zurich"));
        assertThat(weekly.after(Instant.parse("2027-03-27T12:00:00Z"))).contains(Instant.parse("2027-03-28T01:30:00Z"));
        assertThat(weekly.after(Instant.parse("2027-03-28T01:10:00Z"))).contains(Instant.parse("2027-03-28T01:30:00Z"));
        assertThat(weekly.after(Instant.parse("2027-03-28T01:30:00Z"))).contains(Instant.parse("2027-04-04T00:30:00Z"));
        assertThat(weekly.after(Instant.parse("2026-10-24T12:00:00Z"))).contains(Instant.parse("2026-10-25T00:30:00Z"));
        assertThat(weekly.after(Instant.parse("2026-10-25T01:10:00Z"))).contains(Instant.parse("2026-11-01T01:30:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "daily", "* * * *", "61 * * * *", "0 3 * * 0 2026 1"})
    void refusesWhatIsNoExpressionAndSaysWhatIsWanted(String expression) {
        assertThatThrownBy(() -> Schedule.cron(expression, ZoneOffset.UTC)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + expression + "' is no schedule").hasMessageContaining("minute hour");
    }

    @Test
    void refusesADayThatNeverComes() {
        assertThatThrownBy(() -> Schedule.cron("0 2 30 2 *", ZoneOffset.UTC)).hasMessageContaining("no year has such a day");
        assertThat(Schedule.cron("0 2 29 2 *", ZoneOffset.UTC).after(Instant.parse("2025-01-01T00:00:00Z")))
                .contains(Instant.parse("2028-02-29T02:00:00Z"));
    }
}
