package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatsTest {
    private final Heartbeats heartbeats = new Heartbeats(Duration.ofSeconds(30));

    private void heard(int osd, int read, int sync) { heard(osd, read, sync, 0); }

    private void heard(int osd, int read, int sync, long now) {
        heartbeats.heard(new OsdId("osd" + osd),
                List.of(new DiskReport(new DiskId(0, osd), "/d", Incarnation.of(1, 1), DiskState.HEALTHY, 1, 0,
                        1, 0, 0, "", Optional.empty(), new DiskPace(read, sync))),
                now);
    }

    @Test
    void whatADeadOsdSaidLastCountsForNothingNow() {
        long timeout = Duration.ofSeconds(30).toNanos();
        heard(1, 0, 0, 0);
        heard(2, 0, 0, 1);
        assertThat(heartbeats.reportsNow(timeout)).hasSize(2);
        assertThat(heartbeats.reportsNow(timeout + 1)).extracting(DiskReport::disk).containsExactly(new DiskId(0, 2));
        assertThat(heartbeats.reports()).as("but people may see it").hasSize(2);
    }

    @Test
    void aReignHasItsFirstHeartbeatsAndNoneOfAnEarlierOne() {
        heartbeats.begin(0);
        heard(1, 0, 0);
        heartbeats.end();
        heard(2, 0, 0);
        heartbeats.begin(0);
        assertThat(heartbeats.reports()).containsOnlyKeys(new DiskId(0, 2));

        heartbeats.begin(0);
        assertThat(heartbeats.reports()).as("another term between two looks").isEmpty();
    }

    @Test
    void knowsTheMiddleOfAllDisksThatHaveDoneEnough() {
        heard(1, 100, 0);
        heard(2, 90_000, 7_000);
        heard(3, 120, 5_000);
        assertThat(heartbeats.pace(0)).as("of three nobody can say which is the slow one").isEqualTo(DiskPace.UNKNOWN);
        heard(4, 110, 6_000);
        assertThat(heartbeats.pace(0)).isEqualTo(new DiskPace(110, 0));
        heard(5, 0, 8_000);
        assertThat(heartbeats.pace(0)).as("the lower middle, which a slow disk does not move").isEqualTo(new DiskPace(110, 6_000));
        assertThat(heartbeats.pace(Duration.ofSeconds(31).toNanos())).as("of OSDs that are gone").isEqualTo(DiskPace.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY, HEALTHY, '', true", "HEALTHY, SUSPECT, comparing, false",
            "HEALTHY, SUSPECT, slow, true", "SUSPECT, SUSPECT, slow, true", "SUSPECT, SUSPECT, comparing, false",
            "SUSPECT, HEALTHY, '', false", "FULL, FULL, full, true", "FULL, FULL, comparing, false", "DRAINING, HEALTHY, '', true",
            "DRAINING, FULL, full, true", "DRAINING, SUSPECT, comparing, false", "DRAINING, AWAY, not there, false"})
    void aDiskIsComparedIfAFittingReportSaysSo(DiskState inTheMap, DiskState reported, String text, boolean compared) {
        DiskRow row = new DiskRow(new DiskId(0, 1), new OsdId("osd1"), "/d", Incarnation.of(1, 1), inTheMap, 1, FailureDomain.ofHost("h"));
        heartbeats.heard(row.osd(), List.of(new DiskReport(row.id(), "/d", row.incarnation(), reported, 1, 0, 1, 0, 0, text)), 0);

        assertThat(heartbeats.compared(row)).isEqualTo(compared);
    }
}
