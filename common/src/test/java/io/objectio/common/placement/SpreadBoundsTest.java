package io.objectio.common.placement;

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
import io.objectio.common.id.PgId;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpreadBoundsTest {
    private static final PgRow GROUP = new PgRow(new PgId(0, 1, 1), CodingScheme.RS_4_2, Epoch.of(1, 1),
            IntStream.range(0, 6).mapToObj(number -> Slot.of(new DiskId(3, number))).toList());

    @Test
    void aLookAtDomainsFindsWhatALookAtEachDiskWould() {
        for (int seed = 0; seed < 500; seed++) {
            ClusterMap map = anyCluster(new Random(seed * 7_919L));
            SpreadBounds bounds = new SpreadBounds(map);
            int slot = seed % 6;
            DiskRow here = map.disks().get(slot);
            List<DiskRow> others = TargetPlanner.others(map, GROUP, slot);

            assertThat(bounds.takers(GROUP, slot)).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(
                    map.disks().stream().filter(disk -> bounds.mayTake(GROUP, slot, disk.id())).toList());
            assertThat(bounds.crowded(GROUP, slot, here.id())).as("seed %d", seed)
                    .isEqualTo(map.disks().stream().anyMatch(disk -> TargetPlanner.lonelier(others, disk.domain(), here.domain())));
        }
    }

    private static ClusterMap anyCluster(Random random) {
        int datacenters = 1 + random.nextInt(3);
        int racks = 1 + random.nextInt(3);
        int hosts = 1 + random.nextInt(6);
        List<DiskRow> disks = IntStream.range(0, 6 + random.nextInt(20))
                .mapToObj(number -> PlacerTest.disk(number, "osd1", new FailureDomain("dc" + random.nextInt(datacenters),
                        "rack" + random.nextInt(racks), "host" + random.nextInt(hosts)), 1L << 40)
                        .withState(random.nextInt(4) == 0 ? DiskState.AWAY : DiskState.HEALTHY))
                .toList();
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), List.of(new OsdRow(new OsdId("osd1"), "local", OsdState.UP)), disks,
                List.of(GROUP));
    }
}
