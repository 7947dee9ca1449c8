package io.objectio.osd.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.protocol.meta.DiskReport;
import org.junit.jupiter.api.Test;

class DiskReportsTest {
    @Test
    void aDiskThatCannotBeWrittenIsNotCalledAbsent() {
        assertThat(DiskReports.text(DiskState.AWAY, "disk /d cannot be used: Read-only file system" + DiskRefused.MAKE_WRITABLE))
                .isEqualTo("read-only");
        assertThat(DiskReports.text(DiskState.AWAY, "disk /d is an empty directory")).isEqualTo("not there");
    }

    @Test
    void norIsOneThatIsBeingOpened() { assertThat(DiskReports.text(DiskState.AWAY, DiskReport.OPENING)).isEqualTo("opening"); }
}
