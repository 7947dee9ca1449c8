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
import io.objectio.common.cluster.Writability;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PgPlannerTest {
    private static final CodingScheme SCHEME = CodingScheme.RS_4_2;

    @Test
    void putsEachDiskInFourGroupsAndThenStops() {
        for (int disks : new int[]{6, 7, 8, 13, 50}) {
            ClusterMap map = cluster(disks, List.of());
            List<PgRow> plan = plan(map, Set.of());
            ClusterMap after = cluster(disks, plan);
            assertThat(groups(plan)).hasSize(disks);
            assertThat(groups(plan).values()).allMatch(count -> count >= 4);
            assertThat(plan.size()).isLessThanOrEqualTo(Math.ceilDiv(disks * 4, 6) * 2);
            assertThat(PgPlanner.plan(after, SCHEME, 1, plan.size() + 1, DiskRow::capacityBytes)).isEmpty();
        }
    }

    @Test
    void aDiskThatIsBackWaitsForItsSlotsAndGetsNoNewGroups() {
        List<PgRow> groups = new ArrayList<>(plan(cluster(13, List.of()), Set.of()));
        DiskId away = new DiskId(3, 0);
        groups.replaceAll(pg -> new PgRow(pg.id(), SCHEME, pg.epoch(), pg.slots().stream().map(slot -> slot.current().equals(away)
                ? Slot.moving(away,
                        IntStream.range(0, 13).mapToObj(i -> new DiskId(3, i)).filter(disk -> !pg.names(disk)).findFirst().orElseThrow())
                : slot).toList()));
        groups.addAll(PgPlanner.plan(with(cluster(13, groups), Map.of(0, DiskState.AWAY)), SCHEME, 1, 100, DiskRow::capacityBytes));

        assertThat(PgPlanner.plan(cluster(13, groups), SCHEME, 1, 200, DiskRow::capacityBytes)).isEmpty();
    }

    @Test
    void theMapGrowsBeyondTheMostGroupsOnlyWhereNoneTakesWrites() {
        List<Slot> slots = plan(cluster(6, List.of()), Set.of()).getFirst().slots();
        ClusterMap map = cluster(7, IntStream.rangeClosed(1, GroupSize.MOST_GROUPS)
                .mapToObj(number -> new PgRow(new PgId(0, 1, number), SCHEME, Epoch.of(1, 1), slots)).toList());

        assertThat(PgPlanner.plan(map, SCHEME, 1, 50_000, DiskRow::capacityBytes)).isEmpty();
        assertThat(PgPlanner.plan(with(map, Map.of(0, DiskState.AWAY)), SCHEME, 1, 50_000, DiskRow::capacityBytes)).hasSize(1);
    }

    @Test
    void numbersGroupsOneAfterTheOther() {
        List<PgRow> plan = PgPlanner.plan(cluster(8, List.of()), SCHEME, 3, 17, DiskRow::capacityBytes);
        for (int i = 0; i < plan.size(); i++) {
            assertThat(plan.get(i).id()).isEqualTo(new PgId(0, 3, 17 + i));
            assertThat(plan.get(i).epoch()).isEqualTo(Epoch.of(3, 1));
        }
    }

    @Test
    void replacesFullGroups() {
        List<PgRow> old = plan(cluster(6, List.of()), Set.of());
        Set<PgId> full = old.stream().map(PgRow::id).collect(Collectors.toSet());
        assertThat(PgPlanner.plan(withFull(cluster(6, old), full), SCHEME, 1, old.size() + 1, DiskRow::capacityBytes)).hasSize(4);
    }

    @Test
    void aGroupIsFullAtEitherBoundUntilAQuarterIsFreeAndNoneGetsFullAmongTooMany() {
        assertThat(GroupSize.full(false, 0, 256L << 30, 4)).isTrue();
        assertThat(GroupSize.full(false, 4_000_000, 0, 4)).isTrue();
        assertThat(GroupSize.full(false, 3_999_999, (256L << 30) - 1, 4)).isFalse();
        assertThat(GroupSize.full(true, 3_000_000, 0, GroupSize.MANY_GROUPS)).isTrue();
        assertThat(GroupSize.full(true, 2_999_999, (192L << 30) - 1, 4)).isFalse();
        assertThat(GroupSize.full(false, 0, 1L << 40, GroupSize.MANY_GROUPS)).isFalse();
    }

    @Test
    void usesOnlyWritableDisks() {
        ClusterMap map = with(cluster(9, List.of()), Map.of(0, DiskState.FAILED, 1, DiskState.DRAINING, 2, DiskState.FULL));
        assertThat(groups(plan(map, Set.of())).keySet()).extracting(DiskId::low).containsExactlyInAnyOrder(3L, 4L, 5L, 6L, 7L, 8L);
    }

    @Test
    void makesNothingWhileADegradedGroupHasRoom() {
        List<PgRow> old = plan(cluster(6, List.of()), Set.of());
        assertThat(plan(with(cluster(6, old), Map.of(5, DiskState.AWAY)), Set.of())).isEmpty();
    }

    @Test
    void makesOneDegradedGroupWhenAllAreFullAndOneDiskIsMissing() {
        List<PgRow> old = plan(cluster(7, List.of()), Set.of());
        Set<PgId> full = old.stream().map(PgRow::id).collect(Collectors.toSet());
        ClusterMap map = with(cluster(7, old), Map.of(2, DiskState.FAILED, 5, DiskState.AWAY));

        List<PgRow> plan = PgPlanner.plan(withFull(map, full), SCHEME, 1, 100, DiskRow::capacityBytes);

        assertThat(plan).hasSize(1);
        assertThat(map.writability(plan.getFirst())).isEqualTo(Writability.WRITABLE_DEGRADED);
        assertThat(plan.getFirst().slots().getLast()).isEqualTo(Slot.of(new DiskId(3, 5)));
    }

    @Test
    void makesNothingWithTwoDisksMissing() {
        ClusterMap map = with(cluster(6, List.of()), Map.of(2, DiskState.AWAY, 5, DiskState.AWAY));
        assertThat(plan(map, Set.of())).isEmpty();
        assertThat(plan(cluster(5, List.of()), Set.of())).isEmpty();
    }

    @Test
    void givesEveryDiskEveryIndexOverTime() {
        List<PgRow> plan = new ArrayList<>();
        for (int round = 0; round < 30; round++) {
            plan.addAll(PgPlanner.plan(cluster(6, List.of()), SCHEME, 1, plan.size() + 1, DiskRow::capacityBytes));
        }
        Set<List<Object>> seen = new HashSet<>();
        plan.forEach(pg -> {
            for (int i = 0; i < 6; i++) {
                seen.add(List.of(pg.slots().get(i).current(), i));
            }
        });
        assertThat(seen).hasSize(36);
    }

    @Test
    void disksWithLittleRoomAreInFewerGroups() {
        Map<DiskId, Integer> groups = new HashMap<>();
        for (int round = 0; round < 30; round++) {
            groups(PgPlanner.plan(cluster(12, List.of()), SCHEME, 1, round * 100L, disk -> disk.id().low() < 6 ? 1_000 : 100_000))
                    .forEach((disk, count) -> groups.merge(disk, count, Integer::sum));
        }
        int mostOfTheFull = groups.entrySet().stream().filter(disk -> disk.getKey().low() < 6).mapToInt(Map.Entry::getValue).max()
                .orElseThrow();
        assertThat(groups.entrySet().stream().filter(disk -> disk.getKey().low() >= 6)).hasSize(6)
                .allMatch(disk -> disk.getValue() > 1.5 * mostOfTheFull);
    }

    private static List<PgRow> plan(ClusterMap map, Set<PgId> full) {
        return PgPlanner.plan(withFull(map, full), SCHEME, 1, 1, DiskRow::capacityBytes);
    }

    private static ClusterMap withFull(ClusterMap map, Set<PgId> full) {
        return new ClusterMap(map.cluster(), map.epoch(), map.osds(), map.disks(), map.pgs(), full);
    }

    private static Map<DiskId, Integer> groups(List<PgRow> plan) {
        Map<DiskId, Integer> groups = new HashMap<>();
        plan.forEach(pg -> pg.slots().forEach(slot -> groups.merge(slot.current(), 1, Integer::sum)));
        return groups;
    }

    private static ClusterMap cluster(int count, List<PgRow> pgs) {
        List<OsdRow> osds = new ArrayList<>();
        List<DiskRow> disks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            osds.add(new OsdRow(new OsdId("osd" + i), "local", OsdState.UP));
            disks.add(PlacerTest.disk(i, "osd" + i, FailureDomain.ofHost("h"), 1L << 40));
        }
        return new ClusterMap(new ClusterId(1, 1), Epoch.of(1, 1), osds, disks, pgs);
    }

    private static ClusterMap with(ClusterMap map, Map<Integer, DiskState> states) {
        List<DiskRow> disks = map.disks().stream().map(disk -> disk.withState(states.getOrDefault((int) disk.id().low(), disk.state())))
                .toList();
        return new ClusterMap(map.cluster(), map.epoch(), map.osds(), disks, map.pgs());
    }

    /** Healthy reads ask only for data shards. */
    @Test
    void disksShareTheDataSlots() {
        for (int disks : new int[]{6, 8, 12, 50}) {
            DoubleSummaryStatistics busiestToMean = new DoubleSummaryStatistics();
            for (int firstNumber = 1; firstNumber < 500; firstNumber += 10) {
                Map<DiskId, Long> data = PgPlanner.plan(cluster(disks, List.of()), SCHEME, 1, firstNumber, DiskRow::capacityBytes)
                        .stream().flatMap(pg -> pg.slots().stream().limit(SCHEME.k()))
                        .collect(Collectors.groupingBy(Slot::current, Collectors.counting()));

                assertThat(data.values()).as("%d disks", disks).hasSize(disks);
                LongSummaryStatistics slots = data.values().stream().mapToLong(Long::longValue).summaryStatistics();
                busiestToMean.accept(slots.getMax() / slots.getAverage());
            }
            assertThat(busiestToMean.getAverage()).as("%d disks", disks).isLessThan(1.4);
        }
    }
}
