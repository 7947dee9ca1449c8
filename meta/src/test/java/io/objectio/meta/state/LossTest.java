package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.Mutation;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Blobs whose row names a disk for shard 0. The slot is on disk 1; disks 7 and 8 are free. */
class LossTest {
    private final StateDriver driver = new StateDriver();

    private GroupLoss withShardOn(int disk) {
        ClusterMap map = driver.reading(MetaReader::map);
        return new Loss(PG, new Slots(0, 0, List.of(new Slots.At(0, disk(disk), LIFE))), BlobSum.NONE).judged(map,
                map.pg(PG).orElseThrow());
    }

    private void turn(int disk, DiskState state) { driver.submitWithout(new Mutation.DiskChanged(disk(disk), LIFE, state, "a test")); }

    @Test
    @DisplayName("S24: a shard that came to its slot's disk during a move is neither misplaced nor work, until that disk is gone")
    void aRowThatNamesTheDiskOfItsSlotIsNoStandIn() {
        assertThat(withShardOn(7).elsewhere()).isOne();
        assertThat(withShardOn(1).exceptions()).isFalse();

        turn(1, DiskState.AWAY);
        assertThat(withShardOn(1).exceptions()).isTrue();
    }

    @Test
    @DisplayName("R11: a shard rests on its stand-in while its home is full, unless the stand-in is drained")
    void aGoodShardIsPlaceableOnlyWhereItIsDueToLeave() {
        assertThat(withShardOn(7).placeable()).isTrue();

        turn(1, DiskState.FULL);
        assertThat(withShardOn(7).placeable()).isFalse();

        driver.lead(new Command.DrainDisk(disk(7), LIFE, true, 0));
        assertThat(withShardOn(7).placeable()).isTrue();
    }
}
