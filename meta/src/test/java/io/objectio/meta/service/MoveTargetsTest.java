package io.objectio.meta.service;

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
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Six hosts with two disks of 1,000 bytes, 400 of them free. All groups are on the first disk of each host, with 100 bytes a slot; disk 0 has failed. */
class MoveTargetsTest {
    private static final DiskId SIBLING = disk(1);

    private static DiskId disk(int number) { return new DiskId(7, number); }

    private static PgRow group(int number, Slot first) {
        return new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.range(0, 6).mapToObj(host -> host == 0 ? first : Slot.of(disk(2 * host))).toList());
    }

    /** For so many groups, beside others that move to the sibling already. */
    private static List<DiskId> targets(int groups, int underWay) {
        List<OsdRow> osds = IntStream.range(0, 6).mapToObj(n -> new OsdRow(new OsdId("osd" + n), "osd" + n, OsdState.UP)).toList();
        List<DiskRow> disks = IntStream.range(0, 12)
                .mapToObj(n -> new DiskRow(disk(n), osds.get(n / 2).id(), "/d" + n, Incarnation.of(1, 1),
                        n == 0 ? DiskState.FAILED : DiskState.HEALTHY, 1000, FailureDomain.ofHost("host" + n / 2)))
                .toList();
        List<PgRow> all = IntStream.rangeClosed(1, groups + underWay)
                .mapToObj(n -> group(n, n <= groups ? Slot.of(disk(0)) : Slot.moving(disk(0), SIBLING))).toList();
        MoveTargets targets = new MoveTargets(new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), osds, disks, all),
                new MoveTargets.Sizes(_ -> 400, _ -> 100));
        return all.subList(0, groups).stream().map(pg -> targets.take(pg, 0).orElseThrow()).toList();
    }

    @Test
    @DisplayName("S25, D6: the other disk of the host gets as many slots as it has room for, and no more")
    void fillsNoDisk() {
        assertThat(targets(6, 0)).startsWith(SIBLING, SIBLING, SIBLING).filteredOn(SIBLING::equals).hasSize(3);
        assertThat(targets(6, 2)).containsOnlyOnce(SIBLING);
    }

    @Test
    void aSlotThatFitsNowhereStillGetsADisk() { assertThat(targets(19, 0)).endsWith(SIBLING); }
}
