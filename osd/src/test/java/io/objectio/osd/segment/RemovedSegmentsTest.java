package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskLayout;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Which segment a look finds first, and when it blames none. */
class RemovedSegmentsTest {
    /** A log with older segments open, whose file of the one that is written is gone. */
    private static ShardLog logWithoutItsCurrentSegment() throws Exception {
        LogHarness harness = LogHarness.fresh();
        harness.open();
        for (int number = 1; harness.log().currentSegment() < 3; number++) {
            assertThat(harness.group(LogHarness.put(number, 10_000))).singleElement().isInstanceOf(LogOutcome.Done.class);
        }
        harness.disk.unlink(new DiskLayout(LogHarness.ROOT).segment(3));
        assertThat(harness.log().segments().openNow().first()).isLessThan(3);
        return harness.log();
    }

    @Test
    @DisplayName("S14: the segment that takes acknowledged shards does not wait for its turn")
    void findsTheWrittenSegmentAtTheFirstLook() throws Exception {
        assertThat(logWithoutItsCurrentSegment().lookForRemovedSegment()).contains(3L);
    }

    @Test
    @DisplayName("S14: a disk that is away as a whole has lost no segment")
    void blamesNoSegmentOfADiskThatIsAway() throws Exception {
        ShardLog log = logWithoutItsCurrentSegment();
        assertThat(new RemovedSegments(log.segments(), log.writer(), () -> false).look()).isEmpty();
    }
}
