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
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.placement.SlotMove;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.GroupLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Eight disks, two on each of four hosts; the group is on disks 1 to 6. */
class MovePlanningTest {
    private static final PgId PG = new PgId(0, 1, 1);
    private static final Epoch EPOCH = Epoch.of(1, 4);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Set<DiskId> comparing = new HashSet<>();
    private final MovePlanning planning = new MovePlanning(Duration.ofSeconds(5), Duration.ofSeconds(30), Duration.ofMinutes(5),
            Duration.ofMinutes(2), disk -> !comparing.contains(disk.id()));
    private final Map<Integer, DiskState> states = new HashMap<>();
    private final Set<Integer> down = new HashSet<>();
    private Set<SlotMove> wanted = Set.of();
    private List<String> racks = List.of("a", "a", "a", "a", "a", "a", "a", "a");
    private final List<Slot> slots = new ArrayList<>(IntStream.rangeClosed(1, 6).mapToObj(number -> Slot.of(disk(number))).toList());
    private List<PgRow> otherGroups = List.of();
    private Set<PgId> full = Set.of();
    private int gone = 1;
    private long free = 1000;
    private int objects = 10;
    private boolean complete;
    private boolean removes = true;

    private static DiskId disk(int number) { return new DiskId(7, number); }

    private List<Command> plan(long seconds) {
        return planning.plan(map(), _ -> List.of(new GroupLoss(gone, 0, 0, -1, objects, 0, true)), (_, _) -> complete,
                new GoodMoves.Wishes(wanted, _ -> false), new MoveTargets.Sizes(_ -> free, _ -> 1), removes, seconds * SECOND);
    }

    private ClusterMap map() {
        List<OsdRow> osds = IntStream.rangeClosed(1, 4)
                .mapToObj(n -> new OsdRow(new OsdId("osd" + n), "osd" + n, down.contains(n) ? OsdState.DOWN : OsdState.UP)).toList();
        List<DiskRow> disks = IntStream.rangeClosed(1, 8)
                .mapToObj(n -> new DiskRow(disk(n), new OsdId("osd" + (n + 1) / 2), "/disk" + n, Incarnation.of(1, 1),
                        states.getOrDefault(n, DiskState.HEALTHY), 1000, new FailureDomain("dc1", racks.get(n - 1), "host" + (n + 1) / 2)))
                .toList();
        PgRow group = new PgRow(PG, CodingScheme.RS_4_2, EPOCH, slots);
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9), osds, disks,
                Stream.concat(Stream.of(group), otherGroups.stream()).toList(), full);
    }

    @Test
    @DisplayName("R23: a slot that rests on a disk that is not there is known to wait for it, or to have nowhere to go")
    void whySlotsRestIsKnown() {
        states.putAll(Map.of(3, DiskState.AWAY, 7, DiskState.FAILED, 8, DiskState.FAILED));
        plan(0);
        plan(2);
        assertThat(planning.resting(map())).contains(new MovePlanning.Resting(map().epoch(), Optional.of(Duration.ofSeconds(3)), 0));

        assertThat(plan(5)).isEmpty();
        assertThat(planning.resting(map())).contains(new MovePlanning.Resting(map().epoch(), Optional.empty(), 1));

        states.remove(7);
        assertThat(plan(6)).hasSize(1);
        assertThat(planning.resting(map())).isEmpty();
    }

    @Test
    void healthySlotsStay() {
        gone = 0;
        assertThat(plan(0)).isEmpty();
        assertThat(plan(1000)).isEmpty();
    }

    @Test
    @DisplayName("S13: a failed disk is left at once, for a disk that the group does not name")
    void failedDiskIsLeftAtOnce() {
        states.put(3, DiskState.FAILED);

        assertThat(plan(0)).singleElement().isInstanceOfSatisfying(Command.BeginMove.class, begin -> {
            assertThat(begin.slot()).isEqualTo(2);
            assertThat(begin.from()).isEqualTo(disk(3));
            assertThat(begin.to()).isIn(disk(7), disk(8));
            assertThat(begin.pgEpoch()).isEqualTo(EPOCH);
        });
    }

    @Test
    @DisplayName("a group that was made on the first three hosts takes the fourth in while it is empty, and then rests")
    void emptyGroupSpreadsOut() {
        objects = 0;
        complete = true;
        assertThat(plan(0)).singleElement().isInstanceOfSatisfying(Command.BeginMove.class, begin -> {
            assertThat(begin.to()).isIn(disk(7), disk(8));
            slots.set(begin.slot(), Slot.of(begin.to()));
        });
        assertThat(plan(1)).isEmpty();
    }

    @Test
    @DisplayName("S50: metadata that may have lost its memory heals, and lets no disk delete what may be the only copies")
    void noMoveEndsOrTurnsWhileRemovalIsStopped() {
        slots.set(2, Slot.moving(disk(3), disk(7)));
        removes = false;
        assertThat(plan(0)).isEmpty();
        complete = true;
        assertThat(plan(1)).isEmpty();
        states.put(3, DiskState.AWAY);
        assertThat(plan(1)).isEmpty();
        states.put(3, DiskState.FAILED);
        assertThat(plan(2)).singleElement().isInstanceOf(Command.EndMove.class);
    }

    @Test
    void diskThatIsAwayIsWaitedFor() {
        states.put(3, DiskState.AWAY);

        assertThat(plan(100)).isEmpty();
        assertThat(plan(104)).isEmpty();
        assertThat(plan(105)).hasSize(1);
    }

    @Test
    void diskThatFlapsIsWaitedForAnewAndLonger() {
        states.put(3, DiskState.AWAY);
        assertThat(plan(0)).isEmpty();
        states.put(3, DiskState.HEALTHY);
        assertThat(plan(4)).isEmpty();
        states.put(3, DiskState.AWAY);
        assertThat(plan(25)).isEmpty();
        assertThat(plan(40)).isEmpty();
        assertThat(plan(55)).hasSize(1);
    }

    @Test
    void osdThatFlapsIsWaitedForLonger() {
        down.add(2);
        plan(0);
        down.clear();
        assertThat(plan(4)).isEmpty();
        down.add(2);
        assertThat(plan(5)).isEmpty();
        assertThat(plan(34)).isEmpty();
        assertThat(plan(35)).hasSize(1);
    }

    @Test
    void diskThatFlappedLongAgoIsLikeAnyOther() {
        states.put(3, DiskState.AWAY);
        plan(0);
        states.put(3, DiskState.HEALTHY);
        plan(4);
        plan(605);
        states.put(3, DiskState.AWAY);

        assertThat(plan(606)).isEmpty();
        assertThat(plan(611)).hasSize(1);
    }

    @Test
    void newLeaderWaitsAnew() {
        states.put(3, DiskState.AWAY);
        plan(0);
        planning.begin();

        assertThat(plan(31)).isEmpty();
    }

    @Test
    @DisplayName("D4: an OSD that is DOWN was silent for its timeout: its slots move, and at two spares after five minutes")
    void slotsOfAnOsdThatIsDownMove() {
        down.add(2);
        assertThat(plan(0)).hasSize(1);
        gone = 0;
        assertThat(plan(200)).isEmpty();
        assertThat(plan(301)).hasSize(1);
    }

    @Test
    void doneMoveEnds() {
        states.put(3, DiskState.FAILED);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        complete = true;

        assertThat(plan(0)).containsExactly(new Command.EndMove(PG, 2, disk(7), disk(3), EPOCH));
    }

    @Test
    @DisplayName("S4: a disk that is back keeps its shards, however far their copies in a crowded rack have got")
    void doneMoveIsGivenUpForABetterPlace() {
        racks = List.of("a", "a", "b", "b", "c", "c", "a", "a");
        slots.set(2, Slot.moving(disk(3), disk(7)));
        complete = true;

        assertThat(plan(0)).containsExactly(new Command.CancelMove(PG, 2, disk(7), disk(3), EPOCH));
    }

    @Test
    void moveUnderWayIsLeftAlone() {
        states.put(3, DiskState.FAILED);
        slots.set(2, Slot.moving(disk(3), disk(7)));

        assertThat(plan(0)).isEmpty();
    }

    @Test
    void moveIsGivenUpWhenItsDiskIsBack() {
        slots.set(2, Slot.moving(disk(3), disk(7)));

        states.put(3, DiskState.SUSPECT);
        assertThat(plan(0)).as("it is slow, has read errors, or is being compared").isEmpty();
        for (DiskState well : List.of(DiskState.HEALTHY, DiskState.FULL)) {
            states.put(3, well);
            assertThat(plan(0)).as("%s", well).containsExactly(new Command.CancelMove(PG, 2, disk(7), disk(3), EPOCH));
        }
    }

    @Test
    @DisplayName("rebalance: a good shard that an operator wants elsewhere moves, is not turned back, and is when he has changed his mind")
    void movesGoodShardsWhereAnOperatorWantsIt() {
        gone = 0;
        wanted = Set.of(new SlotMove(PG, 2, disk(3), disk(7)));
        assertThat(plan(0)).containsExactly(new Command.BeginMove(PG, 2, disk(3), disk(7), EPOCH));

        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(1)).isEmpty();
        wanted = Set.of();
        assertThat(plan(2)).containsExactly(new Command.CancelMove(PG, 2, disk(7), disk(3), EPOCH));
    }

    @Test
    @DisplayName("S4: a rack that holds three shards though others have room gives one away by itself, and it does not come back")
    void movesAShardWhoseRackHoldsMoreThanCanBeSpared() {
        gone = 0;
        racks = List.of("a", "a", "a", "b", "b", "c", "d", "d");
        assertThat(plan(0)).singleElement().isInstanceOfSatisfying(Command.BeginMove.class, begin -> {
            assertThat(begin.from()).isEqualTo(disk(1));
            assertThat(begin.to()).isIn(disk(7), disk(8));
        });
        slots.set(0, Slot.moving(disk(1), disk(7)));
        assertThat(plan(1)).isEmpty();
        slots.set(0, Slot.of(disk(7)));
        assertThat(plan(2)).isEmpty();
    }

    @Test
    void whatIsLostComesBeforeWhatAnOperatorWantsElsewhere() {
        wanted = Set.of(new SlotMove(PG, 2, disk(3), disk(7)));
        states.put(5, DiskState.FAILED);
        assertThat(plan(0)).singleElement().isInstanceOfSatisfying(Command.BeginMove.class,
                begin -> assertThat(begin.from()).isEqualTo(disk(5)));
    }

    @Test
    @DisplayName("D6: a target that got full holds nothing up: its shards go on to another disk")
    void moveTurnsToAnotherDiskWhenItsTargetIsFull() {
        states.put(3, DiskState.DRAINING);
        states.put(7, DiskState.FULL);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).containsExactly(new Command.RetargetMove(PG, 2, disk(7), disk(8), EPOCH));
    }

    @Test
    void moveTurnsToAnotherDiskWhenItsTargetFails() {
        states.put(3, DiskState.FAILED);
        states.put(7, DiskState.FAILED);
        slots.set(2, Slot.moving(disk(3), disk(7)));

        assertThat(plan(0)).containsExactly(new Command.RetargetMove(PG, 2, disk(7), disk(8), EPOCH));
    }

    @Test
    @DisplayName("a target that failed just when all was settled: the move does not end there, the old disk's copies are needed")
    void moveDoesNotEndOnALostDisk() {
        states.put(3, DiskState.DRAINING);
        states.put(7, DiskState.FAILED);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        complete = true;

        assertThat(plan(0)).containsExactly(new Command.RetargetMove(PG, 2, disk(7), disk(8), EPOCH));
    }

    @Test
    void targetThatDrainsIsFilledFirstWhereTheOldDiskIsLost() {
        states.put(3, DiskState.FAILED);
        states.put(7, DiskState.DRAINING);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).isEmpty();
        states.put(3, DiskState.DRAINING);
        assertThat(plan(0)).containsExactly(new Command.RetargetMove(PG, 2, disk(7), disk(8), EPOCH));
    }

    @Test
    void drainingDiskIsLeftAndNotComeBackTo() {
        states.put(3, DiskState.DRAINING);
        assertThat(plan(0)).singleElement().isInstanceOf(Command.BeginMove.class);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).isEmpty();
    }

    @Test
    void withoutATargetTheSlotWaits() {
        states.put(3, DiskState.FAILED);
        states.put(7, DiskState.FULL);
        states.put(8, DiskState.AWAY);

        assertThat(plan(0)).isEmpty();
    }

    @Test
    @DisplayName("one command for a group at a time: each raises its epoch")
    void slotsOfAGroupBeginOneAfterAnother() {
        states.put(3, DiskState.FAILED);
        states.put(5, DiskState.FAILED);

        assertThat(plan(0)).hasSize(1);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).singleElement()
                .isInstanceOfSatisfying(Command.BeginMove.class, begin -> assertThat(begin.to()).isEqualTo(disk(8)));
    }

    @Test
    @DisplayName("S4: an old plan of a rebalance puts no third shard into a rack")
    void anOvertakenMoveIsNotMade() {
        gone = 0;
        racks = List.of("a", "a", "b", "b", "c", "c", "a", "a");
        wanted = Set.of(new SlotMove(PG, 2, disk(3), disk(7)));

        assertThat(plan(0)).isEmpty();
    }

    @Test
    @DisplayName("D6: good shards do not go back and forth between disks that are too full for them")
    void aDrainWaitsAtItsFullTargetWhileNoOtherHasRoom() {
        free = 60;
        states.put(3, DiskState.DRAINING);
        states.put(7, DiskState.FULL);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).isEmpty();
    }

    @Test
    void aRebalanceTurnsBackFromAFullTargetAndDoesNotBeginAgain() {
        free = 60;
        wanted = Set.of(new SlotMove(PG, 2, disk(3), disk(7)));
        assertThat(plan(0)).isEmpty();
        states.put(7, DiskState.FULL);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).containsExactly(new Command.CancelMove(PG, 2, disk(7), disk(3), EPOCH));
    }

    @Test
    void aMisplacedSlotMovesOnceThereIsRoomThoughTheMapIsTheSame() {
        racks = List.of("a", "a", "a", "b", "b", "c", "d", "d");
        free = 60;
        assertThat(plan(0)).isEmpty();
        free = 1000;
        assertThat(plan(301)).singleElement().isInstanceOf(Command.BeginMove.class);
    }

    @Test
    void goodShardsStayWhereTheyWereWhenTheirOnlyTargetFails() {
        states.putAll(Map.of(3, DiskState.DRAINING, 7, DiskState.FAILED, 8, DiskState.FAILED));
        slots.set(2, Slot.moving(disk(3), disk(7)));
        assertThat(plan(0)).containsExactly(new Command.CancelMove(PG, 2, disk(7), disk(3), EPOCH));
    }

    @Test
    void anEmptiedGroupIsNotSpreadAgainstAnOrderThatWouldMoveItBack() {
        objects = 0;
        complete = true;
        assertThat(plan(0)).singleElement().isInstanceOfSatisfying(Command.BeginMove.class,
                begin -> wanted = Set.of(new SlotMove(PG, begin.slot(), begin.to(), begin.from())));
        assertThat(plan(1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, FAILED, CancelMove", "3, HEALTHY, RetargetMove", "7, HEALTHY, EndMove"})
    @DisplayName("D4: no copies are given up for those of a disk that is not compared yet")
    void aMoveWaitsForTheComparisonOfItsDisks(int uncompared, DiskState spare, String afterwards) {
        states.putAll(Map.of(3, DiskState.SUSPECT, 7, DiskState.FULL, 8, spare));
        slots.set(2, new Slot(disk(7), Optional.of(disk(3)), Optional.of(new BlobId(SessionId.of(1, 1), 1))));
        complete = uncompared == 7;
        comparing.add(disk(uncompared));
        assertThat(plan(0)).isEmpty();

        comparing.clear();
        assertThat(plan(1)).extracting(command -> command.getClass().getSimpleName()).containsExactly(afterwards);
    }

    @Test
    void anEmptiedGroupStaysWhileItsMoveCouldNotEndAtOnce() {
        objects = 0;
        assertThat(plan(0)).isEmpty();
    }

    /** As the one group is now. */
    private List<PgRow> moreGroups(int count) {
        return IntStream.range(2, 2 + count).mapToObj(number -> new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2, EPOCH, slots))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY, 0, 0", "FULL, 0, 1", "HEALTHY, 3, 1"})
    @DisplayName("a rebalance waits for eight moves, but not for those that stand at a full disk or lack too many disks")
    void movesThatCannotGoOnHoldNoOthersUp(DiskState target, int lost, int begun) {
        // The others name every disk that takes shards, so they have none to turn to.
        slots.set(2, Slot.moving(disk(3), disk(7)));
        slots.set(5, Slot.of(disk(8)));
        List.of(0, 1, 3).subList(0, lost).forEach(index -> slots.set(index, Slot.moving(Slot.NOWHERE, slots.get(index).current())));
        otherGroups = moreGroups(8);
        slots.clear();
        IntStream.of(1, 2, 7, 4, 5, 6).forEach(number -> slots.add(Slot.of(disk(number))));
        states.putAll(Map.of(3, DiskState.DRAINING, 6, DiskState.FULL, 7, target));
        wanted = Set.of(new SlotMove(PG, 5, disk(6), disk(8)));

        assertThat(plan(0)).hasSize(begun).allMatch(Command.BeginMove.class::isInstance);
    }

    @Test
    @DisplayName("S4: groups that take new objects are spread before those that are full")
    void openGroupsAreSpreadFirst() {
        gone = 0;
        racks = List.of("a", "a", "a", "b", "b", "c", "d", "d");
        otherGroups = moreGroups(8);
        full = Set.of(PG);

        assertThat(plan(0)).hasSize(8).noneMatch(command -> ((Command.BeginMove) command).pg().equals(PG));
    }
}
