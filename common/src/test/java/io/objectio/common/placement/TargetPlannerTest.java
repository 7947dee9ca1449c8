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
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TargetPlannerTest {
    private final Map<Integer, DiskState> states = new HashMap<>();
    private int disksPerHost = 100;
    private int disks = 8;

    @Test
    void takesAWritableDiskThatTheGroupDoesNotName() {
        assertThat(target(1, Map.of())).isIn(Optional.of(disk(7)), Optional.of(disk(8)));
        states.put(7, DiskState.FULL);
        assertThat(target(1, Map.of())).contains(disk(8));
        states.put(8, DiskState.DRAINING);
        assertThat(target(1, Map.of())).isEmpty();
    }

    @Test
    void takesASuspectDiskOnlyWhereThereIsNoOther() {
        states.put(7, DiskState.SUSPECT);
        assertThat(target(1, Map.of(disk(8), 100))).contains(disk(8));
        states.put(8, DiskState.FULL);
        assertThat(target(1, Map.of())).contains(disk(7));
    }

    @Test
    void neverTakesTheDiskThatAnotherSlotIsLeaving() {
        List<Slot> slots = slots();
        slots.set(1, Slot.moving(disk(2), disk(7)));
        assertThat(TargetPlanner.target(new SpreadBounds(map()), new PgRow(new PgId(0, 1, 1), CodingScheme.RS_4_2, Epoch.of(1, 1), slots),
                0, Map.of(), _ -> true))
                .contains(disk(8));
    }

    @Test
    void keepsTheLossOfAHostSurvivable() {
        disksPerHost = 2;
        // four hosts: slot 0 of host 1 is lost; hosts 2 and 3 hold two each, so only host 4 (disks 7, 8) and host 1 are left
        states.put(7, DiskState.FAILED);
        states.put(8, DiskState.FAILED);
        assertThat(target(1, Map.of())).isEmpty();
        states.put(8, DiskState.HEALTHY);
        assertThat(target(1, Map.of())).contains(disk(8));
    }

    @Test
    void bindsNothingWhereHostsAreTooFew() {
        disksPerHost = 4;
        assertThat(target(1, Map.of())).isPresent();
    }

    @Test
    void spreadsTheSlotsOfALostDiskOverTheOthers() {
        disks = 14;
        Map<DiskId, Integer> load = new HashMap<>();
        for (int group = 1; group <= 80; group++) {
            PgRow pg = new PgRow(new PgId(0, 1, group), CodingScheme.RS_4_2, Epoch.of(1, 1), slots());
            TargetPlanner.target(new SpreadBounds(map()), pg, 0, load, _ -> true).ifPresent(disk -> load.merge(disk, 1, Integer::sum));
        }
        assertThat(load).hasSize(8).allSatisfy((_, slots) -> assertThat(slots).isBetween(6, 16));
    }

    private Optional<DiskId> target(int group, Map<DiskId, Integer> load) {
        return TargetPlanner.target(new SpreadBounds(map()), new PgRow(new PgId(0, 1, group), CodingScheme.RS_4_2, Epoch.of(1, 1), slots()),
                0, load, _ -> true);
    }

    private static List<Slot> slots() {
        return new ArrayList<>(IntStream.rangeClosed(1, 6).mapToObj(number -> Slot.of(disk(number))).toList());
    }

    private ClusterMap map() {
        List<DiskRow> rows = IntStream.rangeClosed(1, disks)
                .mapToObj(number -> new DiskRow(disk(number), new OsdId("osd" + (number + 1) / 2), "/disk" + number, Incarnation.of(1, 1),
                        states.getOrDefault(number, DiskState.HEALTHY), 1L << 40,
                        FailureDomain.ofHost("host" + (number - 1) / disksPerHost)))
                .toList();
        List<OsdRow> osds = IntStream.rangeClosed(1, 7).mapToObj(number -> new OsdRow(new OsdId("osd" + number), "local", OsdState.UP))
                .toList();
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9), osds, rows, List.of());
    }

    private static DiskId disk(int number) { return new DiskId(7, number); }
}
