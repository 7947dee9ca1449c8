package io.objectio.meta.service;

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
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.TargetPlanner;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.GroupLoss;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Twenty hosts of twelve disks, with as many groups as fill disks of 4 TiB. */
class LargeMapPlanningTest {
    private static final int HOSTS = 20;
    private static final int DISKS = 12 * HOSTS;
    private static final int GROUPS = 2_500;
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final MovePlanning planning = new MovePlanning(WAIT, WAIT, WAIT, WAIT, _ -> true);

    private static OsdId osd(int host) { return new OsdId("osd" + host); }

    private static DiskRow disk(int number) {
        return new DiskRow(new DiskId(7, number), osd(number % HOSTS), "/disk" + number, Incarnation.of(1, 1),
                number == 0 ? DiskState.AWAY : DiskState.HEALTHY, 4L << 40, FailureDomain.ofHost("host" + number % HOSTS));
    }

    private static PgRow group(int number) {
        return new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.range(number, number + 6).mapToObj(at -> Slot.of(new DiskId(7, at % DISKS))).toList());
    }

    private List<Command> plan(ClusterMap map, Duration now) {
        return planning.plan(map, _ -> List.of(new GroupLoss(1, 0, 0, 0, 10, 0, true)), (_, _) -> false,
                new GoodMoves.Wishes(Set.of(), _ -> false),
                new MoveTargets.Sizes(DiskRow::capacityBytes, _ -> 1), true, now.toNanos());
    }

    @Test
    @DisplayName("S13: the leader's look at a new map, behind which a repair waits, does not go through all disks for each slot")
    void repairIsNotHeldUpByTheSearchForBetterPlaces() {
        ClusterMap map = new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9),
                IntStream.range(0, HOSTS).mapToObj(host -> new OsdRow(osd(host), "host" + host, OsdState.UP)).toList(),
                IntStream.range(0, DISKS).mapToObj(LargeMapPlanningTest::disk).toList(),
                IntStream.rangeClosed(1, GROUPS).mapToObj(LargeMapPlanningTest::group).toList());
        long boundOfEachGroup = processorNanos(() -> map.pgs().forEach(pg -> TargetPlanner.bound(map, pg.scheme())));

        long look = processorNanos(() -> assertThat(plan(map, Duration.ZERO)).as("the disk is waited for").isEmpty());

        assertThat(look).as("a bound for each slot would be six").isLessThan(2 * boundOfEachGroup);
        assertThat(plan(map, WAIT)).isNotEmpty().hasOnlyElementsOfType(Command.BeginMove.class);
    }

    @Test
    @DisplayName("S13: nor does it while all groups wait for the sixth of six large hosts to be steady")
    void repairIsNotHeldUpByDisplacedGroups() {
        List<DiskRow> disks = IntStream.range(0, DISKS).mapToObj(number -> new DiskRow(new DiskId(7, number), osd(number % 6),
                "/disk" + number, Incarnation.of(1, 1), DiskState.HEALTHY, 4L << 40, FailureDomain.ofHost("host" + number % 6))).toList();
        List<PgRow> doubled = IntStream.rangeClosed(1, GROUPS).mapToObj(number -> new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2,
                Epoch.of(1, 1), IntStream.of(0, 1, 2, 3, 4, 6).mapToObj(at -> Slot.of(new DiskId(7, (6 * number + at) % DISKS))).toList()))
                .toList();
        ClusterMap map = new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9),
                IntStream.range(0, 6).mapToObj(host -> new OsdRow(osd(host), "host" + host, OsdState.UP)).toList(), disks, doubled);
        assertThat(look(map, true, Duration.ZERO)).hasSize(8);

        long others = 0;
        long waiting = 0;
        for (int i = 0; i < 3; i++) {
            others += processorNanos(() -> assertThat(look(map, false, Duration.ZERO)).isEmpty());
            waiting += processorNanos(() -> assertThat(look(map, true, WAIT)).isEmpty());
        }

        assertThat(waiting).as("a judgement of every disk for each group would be more than ten").isLessThan(7 * others);
    }

    @Test
    @DisplayName("S13: nor while all groups wait for the third of three racks")
    void repairIsNotHeldUpByMisplacedGroups() {
        ClusterMap away = twoRacksOfThree(DiskState.AWAY);
        ClusterMap gone = twoRacksOfThree(DiskState.FAILED);
        assertThat(look(twoRacksOfThree(DiskState.HEALTHY), false, WAIT)).hasSize(8);

        long wellPlaced = 0;
        long misplaced = 0;
        for (int i = 0; i < 3; i++) {
            wellPlaced += processorNanos(() -> assertThat(look(gone, false, WAIT)).isEmpty());
            misplaced += processorNanos(() -> assertThat(look(away, false, WAIT)).isEmpty());
        }

        assertThat(misplaced).as("a judgement of every disk for each slot would be more than ten").isLessThan(7 * wellPlaced);
    }

    @Test
    @DisplayName("R22: where a round cannot begin all moves, those of a group that has lost two disks do not wait behind the others")
    void theMostEndangeredGroupMovesInTheFirstRound() {
        PgRow last = new PgRow(new PgId(0, 1, GROUPS + 1), CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.of(0, 1, 2, 3, 4, HOSTS).mapToObj(at -> Slot.of(new DiskId(7, at))).toList());
        ClusterMap map = new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9),
                IntStream.range(0, HOSTS).mapToObj(host -> new OsdRow(osd(host), "host" + host, host == 0 ? OsdState.DOWN : OsdState.UP))
                        .toList(),
                IntStream.range(0, DISKS).mapToObj(LargeMapPlanningTest::disk).toList(),
                Stream.concat(IntStream.rangeClosed(1, GROUPS).mapToObj(LargeMapPlanningTest::group), Stream.of(last)).toList());

        assertThat(plan(map, Duration.ZERO)).hasSize(256).first()
                .isInstanceOfSatisfying(Command.BeginMove.class, move -> assertThat(move.pg()).isEqualTo(last.id()));
    }

    /** Each group has three shards in the first rack and three in the second. */
    private static ClusterMap twoRacksOfThree(DiskState third) {
        List<DiskRow> disks = IntStream.range(0, DISKS).mapToObj(number -> new DiskRow(new DiskId(7, number), osd(number % 24),
                "/disk" + number, Incarnation.of(1, 1), number % 3 == 2 ? third : DiskState.HEALTHY, 4L << 40,
                new FailureDomain("dc1", "rack" + number % 3, "host" + number % 24))).toList();
        List<PgRow> groups = IntStream.rangeClosed(1, GROUPS).mapToObj(number -> new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2,
                Epoch.of(1, 1), IntStream.of(0, 1, 3, 4, 6, 7).mapToObj(at -> Slot.of(new DiskId(7, (3 * number + at) % DISKS))).toList()))
                .toList();
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9),
                IntStream.range(0, 24).mapToObj(host -> new OsdRow(osd(host), "host" + host, OsdState.UP)).toList(), disks, groups);
    }

    private static List<Command> look(ClusterMap map, boolean displaced, Duration steadyAfter) {
        return new MovePlanning(WAIT, WAIT, WAIT, steadyAfter, _ -> true).plan(map, _ -> List.of(new GroupLoss(0, 0, 0, 0, 10, 0, true)),
                (_, _) -> false, new GoodMoves.Wishes(Set.of(), _ -> displaced), new MoveTargets.Sizes(DiskRow::capacityBytes, _ -> 1),
                true, 0);
    }
}
