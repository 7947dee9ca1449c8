package io.objectio.repair.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.osd.OsdResponse.Foreground;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PaceTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final String OSD = "osd1:9200";

    private final Pace pace = new Pace(8);

    private int requests;

    /** Of another request each time. */
    private Foreground p99(int millis) {
        return new Foreground(3, 500, 1000, millis * 1000 + requests++ % 300, false);
    }

    /** In the first minute. */
    private void climbToTheLimit() {
        pace.quiet(OSD, p99(10));
        for (int i = 0; i < 60; i++) {
            pace.answered(OSD, p99(12), i * SECOND);
        }
    }

    @Test
    void runsAtItsLimitWhileNobodyElseIsThere() {
        for (int i = 0; i < 100; i++) {
            pace.answered(OSD, new Foreground(0, 0, 0, 0, false), i * SECOND);
        }

        assertThat(pace.calls()).isEqualTo(8);
        assertThat(pace.rest(Duration.ofSeconds(1), false)).isZero();
        assertThat(pace.reason()).isEqualTo("at its limit of 8 calls at a time");
    }

    @Test
    void saysThatClientsGoFirstAtItsLimitToo() {
        climbToTheLimit();

        assertThat(pace.reason()).isEqualTo("at its limit of 8 calls at a time; clients' reads go first");
    }

    @Test
    @DisplayName("R23: gives way while clients wait longer than in quiet times, and comes back")
    void bendsToTheForegroundAndComesBack() {
        climbToTheLimit();
        for (int i = 60; i < 68; i++) {
            pace.answered(OSD, p99(40), i * SECOND);
        }
        assertThat(pace.calls()).isLessThan(3);
        assertThat(pace.reason()).contains("40.1 ms").contains("10.0 ms");

        for (int i = 70; i < 100; i++) {
            pace.answered(OSD, p99(12), i * SECOND);
        }
        assertThat(pace.calls()).isEqualTo(8);
    }

    @Test
    @DisplayName("R23: never reaches zero")
    void neverStops() {
        pace.quiet(OSD, p99(10));
        for (int i = 0; i < 1000; i++) {
            pace.answered(OSD, p99(5000), i * SECOND);
        }

        assertThat(pace.calls()).isEqualTo(1);
        assertThat(pace.rest(Duration.ofMillis(100), false)).isEqualTo(Duration.ofMillis(300));
        assertThat(pace.rest(Duration.ofSeconds(50), false)).as("after a call to a slow disk").hasSeconds(10);
    }

    @Test
    void whatCanLoseNothingMoreIsNotMadeToRest() {
        pace.quiet(OSD, p99(10));
        for (int i = 0; i < 1000; i++) {
            pace.answered(OSD, p99(5000), i * SECOND);
        }

        assertThat(pace.rest(Duration.ofMillis(100), true)).isZero();
    }

    @Test
    void fewRequestsAndFastOnesSayNothing() {
        pace.quiet(OSD, p99(1));
        for (int i = 0; i < 100; i++) {
            pace.answered(OSD, new Foreground(1, 3, 1000, 900_000, false), i * SECOND);
            pace.answered(OSD, p99(4), i * SECOND);
        }

        assertThat(pace.calls()).isEqualTo(8);
    }

    @Test
    @DisplayName("R23: what clients feel of a repair that begins is the beginning, so it begins with a third of its calls")
    void beginsWithAPart() {
        assertThat(pace.calls()).isEqualTo(2);
        assertThat(pace.reason()).isEqualTo("climbing as clients bear it; 2.7 of 8 calls at a time");

        pace.answered(OSD, p99(1), SECOND);

        assertThat(pace.calls()).isEqualTo(2);
    }

    @Test
    @DisplayName("R23: one slow second among the newest requests costs one step, not all the steps that its answers could be counted as")
    void fallsOnceForWhatItsMeasureShowsForSeconds() {
        climbToTheLimit();
        for (int i = 0; i < 100; i++) {
            pace.answered(OSD, p99(20), 60 * SECOND + i * SECOND / 100);
        }

        assertThat(pace.calls()).isEqualTo(6);
    }

    @Test
    @DisplayName("R23: a slow moment that an OSD with few requests remembers for ten seconds costs one step, not five")
    void fallsOnceForTheSameRequest() {
        climbToTheLimit();
        Foreground remembered = p99(20);
        for (int i = 0; i < 100; i++) {
            pace.answered(OSD, remembered, 60 * SECOND + i * SECOND / 10);
        }

        assertThat(pace.calls()).isEqualTo(6);
    }

    @Test
    @DisplayName("R23: gives way to the clients of one OSD of four")
    void oneSlowOsdIsNotOutvoted() {
        climbToTheLimit();
        for (int i = 0; i < 200; i++) {
            pace.answered("osd" + i % 4, p99(i % 4 == 0 ? 20 : 10), 60 * SECOND + i * SECOND / 10);
        }

        assertThat(pace.calls()).isOne();
    }

    @Test
    @DisplayName("R23: of a hundred OSDs some are always slow, and repair goes on")
    void fewOfManyDoNotBringItToItsSlowest() {
        climbToTheLimit();
        for (int i = 0; i < 6_000; i++) {
            pace.answered("osd" + i % 100, p99(i % 20 == 0 ? 20 : 10), 60 * SECOND + i * SECOND / 100);
        }

        assertThat(pace.calls()).isGreaterThanOrEqualTo(5);
    }

    @Test
    @DisplayName("R23: nor do they hold a large cluster to the calls of a small one")
    void fewOfManyDoNotSetTheLimit() {
        Pace wide = new Pace(100);
        wide.quiet(OSD, p99(10));
        for (int i = 0; i < 12_000; i++) {
            wide.answered("osd" + i % 100, new Foreground(3, 500, 1000, i % 50 == 0 ? 16_000 + i : 10_000, false), i * SECOND / 100);
        }

        assertThat(wide.calls()).isGreaterThan(50);
    }

    @Test
    @DisplayName("R23: an OSD whose disks are always slow does not keep repair at its slowest")
    void eachOsdIsHeldToItsOwnQuietTimes() {
        pace.quiet(OSD, p99(10));
        pace.quiet("spinning", p99(80));
        for (int i = 0; i < 60; i++) {
            pace.answered(OSD, p99(12), i * SECOND);
            pace.answered("spinning", p99(100), i * SECOND);
        }
        assertThat(pace.calls()).isEqualTo(8);

        pace.answered(OSD, p99(20), 60 * SECOND);
        assertThat(pace.calls()).isEqualTo(6);
    }

    @Test
    void anOsdWithoutClientsDoesNotSpeakForThoseWithSome() {
        pace.quiet(OSD, p99(10));
        for (int i = 0; i < 1000; i++) {
            pace.answered("osd" + i % 2, i % 2 == 0 ? p99(12) : new Foreground(0, 0, 0, 0, false), i * SECOND / 1000);
        }

        assertThat(pace.calls()).isEqualTo(3);
    }

    @Test
    void namesNoQuietTimeThatItDoesNotKnow() {
        pace.answered(OSD, p99(80), 0);

        assertThat(pace.reason()).isEqualTo("gives way to clients: their p99 is 80.0 ms; 2.0 of 8 calls at a time");
    }

    @Test
    void climbsByTimeAndNotByAnswersWhereClientsAre() {
        pace.quiet(OSD, p99(10));
        for (int i = 0; i < 1000; i++) {
            pace.answered(OSD, p99(12), i * SECOND / 1000);
        }

        assertThat(pace.calls()).isEqualTo(3);
    }

    private void answers(int fromSecond, int toSecond, int millis, boolean seeks) {
        for (int i = fromSecond; i < toSecond; i++) {
            pace.answered(OSD, new Foreground(3, 500, 1000, p99(millis).p99Micros(), seeks), i * SECOND);
        }
    }

    @Test
    @DisplayName("R23: that a client waits for one request of repair at a disk that seeks does not slow repair; more does")
    void allowsForSeeks() {
        climbToTheLimit();

        answers(60, 75, 40, true);
        assertThat(pace.calls()).isEqualTo(8);

        answers(75, 90, 80, true);
        assertThat(pace.calls()).isOne();
    }

    @Test
    @DisplayName("R23: a rebuild that began at night does not crawl through the day, and still gives way")
    void getsUsedToBusierClients() {
        climbToTheLimit();

        answers(60, 85, 40, false);
        assertThat(pace.rest(Duration.ofSeconds(1), false)).hasSeconds(3);

        answers(85, 120, 40, false);
        assertThat(pace.calls()).isEqualTo(8);

        answers(120, 135, 70, false);
        assertThat(pace.calls()).isOne();
    }

    @Test
    @DisplayName("R23: what clients bore in a busy hour is not asked of them for ever")
    void forgetsBusyTimes() {
        climbToTheLimit();

        answers(60, 680, 40, false);
        assertThat(pace.calls()).isEqualTo(8);

        answers(680, 700, 40, false);
        assertThat(pace.calls()).isOne();
    }
}
