package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.store.Shards;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Segments double until one finds no space, and begin anew: the power is cut at each change on the way. */
class NoSpaceCrashTest {
    private static final int SHARDS = 24;
    private static final int LENGTH = 9000;

    @ParameterizedTest
    @EnumSource(Loss.class)
    @DisplayName("D7: what a log has acknowledged in the small segments of a full disk survives a power cut")
    void keepsWhatItAcknowledged(Loss loss) throws Exception {
        boolean cut = true;
        for (int change = 1; cut; change++) {
            LogHarness harness = LogHarness.fresh();
            harness.open();
            harness.disk.noSpaceBeyond(LogHarness.SMALL.minSegmentBytes());
            harness.disk.cutPowerAt(change);
            List<Integer> acknowledged = new ArrayList<>();
            for (int number = 1; number <= SHARDS; number++) {
                if (harness.group(LogHarness.put(number, LENGTH)).getFirst() instanceof LogOutcome.Done) {
                    acknowledged.add(number);
                }
            }
            cut = harness.disk.powerIsCut();
            if (!cut) {
                assertThat(acknowledged).as("more than the first segments hold").hasSize(SHARDS);
            }
            harness.disk.powerOn(loss, change);
            harness.indexes.crash(change);

            assertThat(harness.open().damage()).as("cut at change %d", change).isEmpty();
            for (int number : acknowledged) {
                assertThat(harness.read(number)).as("shard %d, cut at change %d", number, change).contains(Shards.bytes(number, LENGTH));
            }
        }
    }
}
