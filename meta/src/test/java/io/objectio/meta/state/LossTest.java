package io.objectio.meta.state;

import static io.objectio.common.time.ProcessorTime.processorNanos;
import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.Mutation;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Blobs whose row names a disk for shard 0. The slot is on disk 1; disks 7 and 8 are free. */
class LossTest {
    private final StateDriver driver = new StateDriver();

    private GroupLoss withShardOn(int disk) { return withShardOn(disk, driver.reading(MetaReader::map)); }

    private static GroupLoss withShardOn(int disk, ClusterMap map) {
        return new Loss(PG, new Slots(0, 0, List.of(new Slots.At(0, disk(disk), LIFE))), BlobSum.NONE).judged(map, new SpreadBounds(map),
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

    @Test
    @DisplayName("S4: a third shard on a host is work for repair as soon as a disk elsewhere takes shards")
    void aStandInBeyondTheBoundIsPlaceableWhereItCanBeSpread() {
        turn(1, DiskState.FULL);
        turn(8, DiskState.FULL);
        assertThat(onThreeHosts().placeable()).isFalse();

        turn(8, DiskState.HEALTHY);
        assertThat(onThreeHosts().placeable()).isTrue();
    }

    @Test
    @DisplayName("S13: while a rack of three is away, the leader does not ask every disk of the others whether it could take a stand-in")
    void crowdedStandInsCostNoMoreInALargeCluster() {
        long large = judgingCrowdedStandIns(3_000);
        long small = judgingCrowdedStandIns(30);

        assertThat(large).as("a hundred times the disks").isLessThan(10 * small);
    }

    /** Processor time, the least of some rounds. The first two slots are in the rack that is away, and their shards in the two others. */
    private static long judgingCrowdedStandIns(int disks) {
        OsdId osd = new OsdId("osd1");
        PgRow pg = new PgRow(PG, CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.of(3, 6, 1, 2, 4, 5).mapToObj(at -> Slot.of(disk(at))).toList());
        ClusterMap map = new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), List.of(new OsdRow(osd, "host", OsdState.UP)),
                IntStream.rangeClosed(1, disks).mapToObj(at -> new DiskRow(disk(at), osd, "/disk" + at, LIFE,
                        at % 3 == 0 ? DiskState.AWAY : DiskState.HEALTHY, 1L << 40, new FailureDomain("dc1", "rack" + at % 3, "host")))
                        .toList(),
                List.of(pg));
        SpreadBounds bounds = new SpreadBounds(map);
        Loss loss = new Loss(PG, new Slots(0, 0, List.of(new Slots.At(0, disk(7), LIFE), new Slots.At(1, disk(8), LIFE))), BlobSum.NONE);
        return IntStream.range(0, 10).mapToLong(_ -> processorNanos(
                () -> assertThat(IntStream.range(0, 200).filter(_ -> loss.judged(map, bounds, pg).placeable())).isEmpty())).min()
                .orElseThrow();
    }

    /** The shard is on disk 7, beside 3 and 4; disk 8 stands beside 1 and 2. */
    private GroupLoss onThreeHosts() {
        Map<DiskId, String> hosts = Map.of(disk(1), "a", disk(2), "a", disk(8), "a", disk(3), "b", disk(4), "b", disk(7), "b");
        return withShardOn(7,
                driver.reading(MetaReader::map).withDisks(row -> new DiskRow(row.id(), row.osd(), row.path(), row.incarnation(),
                        row.state(), row.capacityBytes(), FailureDomain.ofHost(hosts.getOrDefault(row.id(), "c")))));
    }
}
