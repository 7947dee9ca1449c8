package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.MemoryIndexes;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The power goes while a disk is being closed, or right after. */
class CloseNoteTest extends FaultyStoreFixture {
    @ParameterizedTest
    @EnumSource(Loss.class)
    @DisplayName("S73: a power cut at any step of a close loses no shard; before the note it costs a comparison, after it nothing")
    void powerCutAtEachStep(Loss loss) throws Exception {
        boolean cut = true;
        for (int at = 1; cut; at++) {
            assertThat(at).as("steps of a close").isLessThan(100);
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            try (DiskStore store = open(copy, with)) {
                assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
                copy.cutPowerAt(at);
            }
            cut = copy.powerIsCut();
            copy.powerOn(loss, at);
            with.crash(at);

            try (DiskStore again = open(copy, with)) {
                assertThat(verify(again, 1)).as("cut at %d", at).isInstanceOf(ShardVerification.Intact.class);
                if (at == 1 || !cut) {
                    assertThat(again.replayStatus().asItWasClosed()).as("cut at %d", at).isEqualTo(at > 1);
                }
            }
        }
    }
}
