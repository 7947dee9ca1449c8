package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskState;
import io.objectio.protocol.meta.DiskReport;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DiskSlotTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void diskThatTakesLongToOpenIsNotCalledAbsent() {
        DiskSlot slot = new DiskSlot(Path.of("/disk"));
        slot.refused(DiskState.AWAY, "empty", 0);
        slot.reading(0);
        assertThat(slot.shown(SECOND).cause()).as("an empty path is looked at every second").isEqualTo("empty");
        assertThat(slot.shown(2 * SECOND).cause()).isEqualTo(DiskReport.OPENING);
        slot.refused(DiskState.AWAY, "of another cluster", 0);
        assertThat(slot.shown(3 * SECOND).cause()).isEqualTo("of another cluster");
    }
}
