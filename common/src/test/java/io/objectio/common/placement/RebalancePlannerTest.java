package io.objectio.common.placement;

import static io.objectio.common.time.ProcessorTime.processorNanos;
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
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.SlotMove.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RebalancePlannerTest {
    private static long equal(PgId ignored) { return 1L << 30; }

    private static double spread(ClusterMap map, Map<DiskId, Long> bytes) {
        List<Double> fill = map.disks().stream().map(disk -> (double) bytes.getOrDefault(disk.id(), 0L) / disk.capacityBytes()).sorted()
                .toList();
        return fill.getLast() - fill.getFirst();
    }

    private static ClusterMap after(ClusterMap map, List<SlotMove> moves) {
        return DrainPlanner.after(map,
                moves.stream().map(move -> new DrainPlanner.Move(move.pg(), move.slot(), move.from(), Optional.of(move.to()), true))
                        .toList(),
                Set.of());
    }

    /** After as many plans as find something to do. */
    private static ClusterMap atRest(ClusterMap first, long slotBytes) {
        ClusterMap map = first;
        for (int plans = 0; plans < 5; plans++) {
            map = after(map, RebalancePlanner.plan(map, _ -> slotBytes));
        }
        assertThat(RebalancePlanner.plan(map, _ -> slotBytes)).isEmpty();
        return map;
    }

    private static List<Long> hostsOfEachGroup(ClusterMap map) {
        return map.pgs().stream()
                .map(pg -> pg.slots().stream().map(slot -> map.disk(slot.current()).orElseThrow().domain()).distinct().count())
                .toList();
    }

    /** Groups that were made before the last host came, so that its disks hold nothing. */
    private static ClusterMap withANewHost(int hosts) {
        ClusterMap before = Topology.hosts(IntStream.generate(() -> 2).limit(hosts - 1L).toArray()).map();
        ClusterMap all = Topology.hosts(IntStream.generate(() -> 2).limit(hosts).toArray()).map();
        return new ClusterMap(all.cluster(), all.epoch(), all.osds(), all.disks(), before.pgs());
    }

    @Test
    void aSuspectDiskGetsNothingHoweverEmptyItIs() {
        ClusterMap well = withANewHost(5);
        DiskId ill = RebalancePlanner.plan(well, RebalancePlannerTest::equal).getFirst().to();
        ClusterMap map = new ClusterMap(well.cluster(), well.epoch(), well.osds(),
                well.disks().stream().map(disk -> disk.id().equals(ill) ? disk.withState(DiskState.SUSPECT) : disk).toList(), well.pgs());

        assertThat(RebalancePlanner.plan(map, RebalancePlannerTest::equal)).isNotEmpty().noneMatch(move -> move.to().equals(ill));
    }

    @Test
    @DisplayName("a new host gets its share, no group is touched twice, and the loss of a host stays survivable")
    void fillsANewHost() {
        for (int hosts = 4; hosts < 9; hosts++) {
            ClusterMap map = withANewHost(hosts);
            List<SlotMove> moves = RebalancePlanner.plan(map, RebalancePlannerTest::equal);

            assertThat(moves).isNotEmpty().doesNotHaveDuplicates();
            assertThat(moves.stream().map(SlotMove::pg).distinct()).hasSameSizeAs(moves);
            assertThat(spread(map, RebalancePlanner.bytesAfter(map, RebalancePlannerTest::equal, moves)))
                    .isLessThan(spread(map, RebalancePlanner.bytesAfter(map, RebalancePlannerTest::equal, List.of())));
            assertThat(new LayoutCheck(after(map, moves), Topology.SCHEME, _ -> 1).without(Topology.host(1)).reads()).isTrue();
        }
    }

    @Test
    void leavesAloneWhatIsEvenOrEmpty() {
        assertThat(RebalancePlanner.plan(Topology.hosts(1, 1, 1, 1, 1, 1).map(), RebalancePlannerTest::equal)).isEmpty();
        assertThat(RebalancePlanner.plan(withANewHost(5), _ -> 0)).isEmpty();
    }

    @Test
    @DisplayName("disks that are drained get no shards")
    void usesOnlyDisksInService() {
        ClusterMap map = withANewHost(5).withDisks(disk -> Topology.host(5).test(disk) ? disk.withState(DiskState.DRAINING) : disk);
        List<DiskId> draining = map.disks().stream().filter(Topology.host(5)).map(DiskRow::id).toList();
        assertThat(RebalancePlanner.plan(map, RebalancePlannerTest::equal)).noneMatch(move -> draining.contains(move.to()));
    }

    @Test
    @DisplayName("S4: after a host was away, one plan gives each group six hosts again")
    void spreadsWhatRepairHasCrowded() {
        ClusterMap map = withANewHost(6);
        assertThat(RebalancePlanner.spread(map, RebalancePlannerTest::equal, _ -> true)).hasSameSizeAs(map.pgs());

        ClusterMap after = after(map, RebalancePlanner.plan(map, RebalancePlannerTest::equal));

        assertThat(hostsOfEachGroup(after)).containsOnly(6L);
        assertThat(RebalancePlanner.spread(after, RebalancePlannerTest::equal, _ -> true)).isEmpty();
    }

    @Test
    @DisplayName("S4: a large host gets two shards of a group only where a small one is short of room, and keeps them")
    void crowdsOnlyForRoom() {
        ClusterMap map = Topology.hosts(1, 2, 2, 2, 2, 6).map();
        long allOfADisk = map.disks().getFirst().capacityBytes() / map.pgs().size();

        assertThat(hostsOfEachGroup(atRest(map, allOfADisk / 2))).containsOnly(6L);
        assertThat(hostsOfEachGroup(atRest(map, allOfADisk))).containsOnly(5L, 6L);
    }

    @Test
    @DisplayName("D4: a cluster that is more than 70 % full is spread as long as that evens it out")
    void spreadsOntoDisksThatAreEmptierThanTheirSources() {
        ClusterMap map = manyGroups(withANewHost(6));
        long slotBytes = map.disks().getFirst().capacityBytes() * 78 / 100 / (map.pgs().size() / 2);

        ClusterMap after = after(map, RebalancePlanner.spread(map, _ -> slotBytes, _ -> true));

        assertThat(hostsOfEachGroup(after)).filteredOn(hosts -> hosts == 6).hasSizeGreaterThan(map.pgs().size() * 97 / 100);
    }

    @Test
    void noPlanUndoesTheLastHoweverFullTheDisksAre() {
        ClusterMap map = manyGroups(Topology.hosts(1, 2, 2, 3, 2, 4).map());
        for (int percent = 50; percent <= 90; percent += 5) {
            long slotBytes = map.disks().getFirst().capacityBytes() * map.disks().size() * percent / 100 / (6L * map.pgs().size());
            ClusterMap _ = atRest(map, slotBytes);
        }
    }

    /** 200 groups on the disks that have any. */
    private static ClusterMap manyGroups(ClusterMap map) {
        List<DiskRow> used = map.disks().stream().filter(disk -> map.pgs().stream().anyMatch(pg -> pg.names(disk.id()))).toList();
        return new ClusterMap(map.cluster(), map.epoch(), map.osds(), map.disks(),
                IntStream.rangeClosed(1, 200).mapToObj(number -> new PgRow(new PgId(0, 1, number), Topology.SCHEME, map.epoch(),
                        Placer.place(used, SpreadBound.of(used, Topology.SCHEME), number, 6).stream().map(Slot::of).toList())).toList());
    }

    @Test
    @DisplayName("D7: full disks give shards to a new host")
    void relievesFullDisks() {
        ClusterMap map = withANewHost(7).withDisks(disk -> Topology.host(7).test(disk) ? disk : disk.withState(DiskState.FULL));

        assertThat(RebalancePlanner.plan(map, RebalancePlannerTest::equal)).isNotEmpty().allMatch(move -> map.writable(move.to()));
    }

    @Test
    void aMoveIsOvertakenWhenOneOfItsDisksIsGone() {
        ClusterMap map = withANewHost(6);
        SlotMove move = RebalancePlanner.plan(map, RebalancePlannerTest::equal).getFirst();
        Function<DiskId, ClusterMap> without = id -> map.withDisks(disk -> disk.id().equals(id) ? disk.withState(DiskState.FAILED) : disk);

        assertThat(Stream.of(map, after(map, List.of(move)), without.apply(move.from()), without.apply(move.to())))
                .map(then -> move.stage(then, new SpreadBounds(then)))
                .containsExactly(Stage.WAITING, Stage.DONE, Stage.OVERTAKEN, Stage.OVERTAKEN);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void plansForTenThousandGroupsWhereTheFullestHostCanGiveNothing() {
        ClusterMap all = Topology.hosts(20, 40, 40, 40, 40, 60).map();
        List<List<DiskRow>> hosts = IntStream.rangeClosed(1, 6)
                .mapToObj(host -> all.disks().stream().filter(Topology.host(host)).limit(40).toList())
                .toList();
        List<PgRow> groups = IntStream.rangeClosed(1, 10_000)
                .mapToObj(number -> new PgRow(new PgId(0, 1, number), Topology.SCHEME, all.epoch(),
                        hosts.stream().map(disks -> Slot.of(disks.get(number % disks.size()).id())).toList()))
                .toList();

        assertThat(RebalancePlanner.plan(new ClusterMap(all.cluster(), all.epoch(), all.osds(), all.disks(), groups),
                RebalancePlannerTest::equal))
                .hasSize(2_000);
    }

    @Test
    @DisplayName("S4: a large rack that may take nothing of the others, however empty it is, does not make a plan slow")
    void leavesOutRacksThatCanTakeNothing() {
        ClusterMap map = oneLargeRackOfThree();
        SpreadBounds bounds = new SpreadBounds(map);
        long everyPair = 0;
        long plan = 0;

        for (int i = 0; i < 3; i++) {
            everyPair += processorNanos(() -> assertThat(map.pgs().stream()
                    .mapToLong(pg -> map.disks().stream().filter(disk -> bounds.mayTake(pg, 0, disk.id())).count()).sum()).isPositive());
            plan += processorNanos(() -> assertThat(RebalancePlanner.plan(map, pg -> (1 + pg.value() * 7_919 % 9) << 30)).isNotEmpty());
        }

        assertThat(plan).as("against one judgement of each disk for each group").isLessThan(3 * everyPair);
    }

    /** Of 100 hosts with a disk each; those of the first rack are twice as large. Each group has two shards in each rack. */
    private static ClusterMap oneLargeRackOfThree() {
        List<DiskRow> disks = IntStream.range(0, 300).mapToObj(number -> PlacerTest.disk(number, "osd1",
                new FailureDomain("dc1", "rack" + number / 100, "host" + number), (number < 100 ? 2L : 1L) << 40)).toList();
        Random random = new Random(1);
        List<PgRow> groups = IntStream.rangeClosed(1, 2_000).mapToObj(number -> new PgRow(new PgId(0, 1, number), Topology.SCHEME,
                Epoch.of(1, 1), IntStream.range(0, 6).mapToObj(slot -> Slot.of(disks.get(50 * slot + random.nextInt(50)).id())).toList()))
                .toList();
        return new ClusterMap(new ClusterId(1, 1), Epoch.of(1, 1), List.of(new OsdRow(new OsdId("osd1"), "local", OsdState.UP)), disks,
                groups);
    }
}
