package io.objectio.common.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.placement.DrainPlanner.Move;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DrainPlannerTest {
    private static Set<DiskId> disks(ClusterMap map, Predicate<DiskRow> which) {
        return map.disks().stream().filter(which).map(DiskRow::id).collect(Collectors.toSet());
    }

    @Test
    @DisplayName("every slot of a host that leaves finds a disk of its own, on many topologies, and the loss of a domain stays survivable")
    void everySlotFindsADisk() {
        List<Topology> topologies = List.of(Topology.hosts(2, 2, 2, 2), Topology.hosts(3, 3, 3), Topology.hosts(1, 1, 1, 1, 1, 1, 1),
                Topology.hosts(2, 12, 2, 2, 2),
                new Topology().host("dc1", "a", 4).host("dc1", "a", 4).host("dc1", "b", 4).host("dc1", "b", 4)
                        .host("dc1", "c", 4).host("dc1", "c", 4));
        for (Topology topology : topologies) {
            ClusterMap map = topology.map();
            Set<DiskId> leaving = disks(map, Topology.host(1));
            List<Move> moves = DrainPlanner.plan(map, leaving);

            assertThat(moves).isNotEmpty().allMatch(move -> move.to().isPresent() && !leaving.contains(move.to().get()));
            ClusterMap after = DrainPlanner.after(map, moves, leaving);
            assertThat(after.pgs()).noneMatch(pg -> leaving.stream().anyMatch(pg::names));
            LayoutCheck check = new LayoutCheck(after, Topology.SCHEME, _ -> 1);
            assertThat(check.spares().reads()).isEqualTo(2);
            SpreadBound.of(after.disks(), Topology.SCHEME).level().ifPresent(level -> assertThat(
                    check.levels().stream().filter(loss -> loss.level() == level).findFirst().orElseThrow().outcome().reads()).isTrue());
        }
    }

    @Test
    @DisplayName("six disks have no room to empty one; seven have room for one and not for two")
    void saysWhichSlotsHaveNoPlace() {
        assertThat(stuck(Topology.hosts(1, 1, 1, 1, 1, 1), Topology.host(1))).isPositive();
        assertThat(stuck(Topology.hosts(1, 1, 1, 1, 1, 1, 1), Topology.host(1))).isZero();
        assertThat(stuck(Topology.hosts(1, 1, 1, 1, 1, 1, 1), Topology.host(1).or(Topology.host(2)))).isPositive();
    }

    @Test
    @DisplayName("a rack of three leaves: the two others take three shards each, as nothing else is left")
    void theLastSpareRackMayLeave() {
        Topology racks = new Topology().host("dc1", "a", 4).host("dc1", "b", 4).host("dc1", "c", 4);
        assertThat(stuck(racks, Topology.rack("c"))).isZero();
    }

    private static long stuck(Topology topology, Predicate<DiskRow> leaving) {
        ClusterMap map = topology.map();
        return DrainPlanner.plan(map, disks(map, leaving)).stream().map(Move::to).filter(Optional::isEmpty).count();
    }

    @Test
    @DisplayName("the room of other hosts is of no use to a drain where each has its two shards of every group")
    void saysWhichSlotsDoNotFit() {
        ClusterMap map = Topology.hosts(3, 3, 3).map();
        Set<DiskId> leaving = Set.of(disks(map, Topology.host(1)).iterator().next());

        assertThat(DrainPlanner.plan(map, leaving, disk -> Topology.host(1).test(disk) ? 100 : 100_000, _ -> 100))
                .anyMatch(move -> !move.fits());
        assertThat(DrainPlanner.plan(map, leaving, disk -> Topology.host(1).test(disk) ? 100_000 : 0, _ -> 100)).allMatch(Move::fits);
    }
}
