package io.objectio.repair.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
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
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.repair.plan.BlobPlan.Purpose;
import io.objectio.repair.plan.BlobPlan.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Eight disks on four OSDs and hosts of two; the group is on disks 1 to 6. */
class RepairPlannerTest {
    private static final PgId PG = new PgId(0, 1, 1);
    private static final Incarnation LIFE = Incarnation.of(1, 1);
    private final Map<Integer, DiskState> states = new HashMap<>();
    private final List<Slot> slots = new ArrayList<>(IntStream.rangeClosed(1, 6).mapToObj(number -> Slot.of(disk(number))).toList());

    private static DiskId disk(int number) { return new DiskId(7, number); }

    private static BlobId id(long counter) { return new BlobId(SessionId.of(1, 1), counter); }

    private RepairPlanner planner() { return planner(n -> FailureDomain.ofHost("host" + (n + 1) / 2)); }

    private RepairPlanner planner(IntFunction<FailureDomain> domains) { return planner(8, 1, domains); }

    private RepairPlanner planner(int diskCount, long attempt, IntFunction<FailureDomain> domains) {
        List<OsdRow> osds = IntStream.rangeClosed(1, diskCount / 2)
                .mapToObj(n -> new OsdRow(new OsdId("osd" + n), "osd" + n + ":9200", OsdState.UP))
                .toList();
        List<DiskRow> disks = IntStream.rangeClosed(1, diskCount)
                .mapToObj(n -> new DiskRow(disk(n), new OsdId("osd" + (n + 1) / 2), "/disk" + n, LIFE,
                        states.getOrDefault(n, DiskState.HEALTHY), 1000, domains.apply(n)))
                .toList();
        PgRow group = new PgRow(PG, CodingScheme.RS_4_2, Epoch.of(1, 4), slots);
        return new RepairPlanner(new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 9), osds, disks, List.of(group)), group, attempt);
    }

    private static RepairBlob blob(long counter, ShardException... exceptions) {
        return new RepairBlob(
                new BlobRow(PG, Epoch.of(1, 4), id(counter), 4096, 1, CrcList.of(1, 2, 3, 4, 5, 6), Arrays.asList(exceptions)), 1);
    }

    private static ShardException missing(int index) { return new ShardException(index, Optional.empty()); }

    private static ShardException elsewhere(int index, int disk) {
        return new ShardException(index, Optional.of(new Elsewhere(disk(disk), LIFE)));
    }

    private static Target target(int index, int disk, Purpose purpose) {
        return new Target(new Place(index, disk(disk), "osd" + (disk + 1) / 2 + ":9200"), purpose);
    }

    private static List<Integer> sources(BlobPlan plan) { return plan.sources().stream().map(Place::index).toList(); }

    @ParameterizedTest
    @CsvSource({"4096, 1", "4000000, 1", "4194304, 6"})
    void neighboursInTheLogsShareTheirSourcesAndFilesTakeTurns(long length, int orders) {
        assertThat(IntStream.range(0, 12)
                .mapToObj(
                        i -> new RepairBlob(new BlobRow(PG, Epoch.of(1, 4), id(i), length, 1, CrcList.of(1, 2, 3, 4, 5, 6), List.of()), 1))
                .map(blob -> sources(planner().plan(blob, Set.of(), true))).distinct()).hasSize(orders);
    }

    @Test
    void planDoesNotDependOnWhatWasPlannedBefore() {
        slots.set(2, new Slot(disk(7), Optional.of(disk(3)), Optional.of(id(10))));
        slots.set(4, new Slot(disk(8), Optional.of(disk(5)), Optional.of(id(200))));
        RepairPlanner used = planner();
        for (int i = 1; i < 400; i++) {
            RepairBlob blob = i % 7 == 0 ? blob(i, missing(1)) : blob(i);
            Set<Integer> doubted = i % 5 == 0 ? Set.of(0) : Set.of();
            assertThat(used.plan(blob, doubted, i % 3 > 0)).isEqualTo(planner().plan(blob, doubted, i % 3 > 0));
        }
    }

    @Test
    @DisplayName("R22: places where a missing shard is only searched for make no rescue")
    void isHopefulWithFourKnownSources() {
        assertThat(planner().plan(blob(1, missing(0), missing(1), elsewhere(2, 7)), Set.of(), false).hopeful(CodingScheme.RS_4_2)).isTrue();
        BlobPlan searching = planner().plan(blob(1, missing(0), missing(1), missing(2)), Set.of(), false);
        assertThat(Set.copyOf(sources(searching))).hasSizeGreaterThanOrEqualTo(4);
        assertThat(searching.hopeful(CodingScheme.RS_4_2)).isFalse();
    }

    @Test
    @DisplayName("D20: a damaged shard on a full disk is the last source of its replacement")
    void damageOnAFullDiskGivesItsGoodParts() {
        states.put(1, DiskState.FULL);
        BlobPlan plan = planner().plan(blob(1), Set.of(0), false);
        assertThat(plan.firstTarget().disk()).isIn(disk(7), disk(8));
        assertThat(sources(plan)).containsExactly(1, 2, 3, 4, 5, 0);
    }

    @Test
    void movingSlotIsServedBeforeItsCursorAndNotBehindIt() {
        states.put(3, DiskState.FAILED);
        slots.set(2, new Slot(disk(7), Optional.of(disk(3)), Optional.of(id(10))));

        assertThat(planner().plan(blob(11), Set.of(), true).targets()).containsExactly(target(2, 7, Purpose.ADVANCE));
        assertThat(planner().plan(blob(10), Set.of(), true).targets()).isEmpty();
        assertThat(planner().plan(blob(11), Set.of(), false).targets()).isEmpty();
    }

    @Test
    @DisplayName("two lost shards of a blob are made in one reading")
    void severalSlotsInOnePlan() {
        states.put(3, DiskState.AWAY);
        states.put(5, DiskState.AWAY);
        slots.set(2, Slot.moving(disk(3), disk(7)));
        slots.set(4, Slot.moving(disk(5), disk(8)));

        BlobPlan plan = planner().plan(blob(6), Set.of(), true);

        assertThat(plan.targets()).containsExactly(target(2, 7, Purpose.ADVANCE), target(4, 8, Purpose.ADVANCE));
        assertThat(sources(plan)).containsExactly(0, 1, 3, 5);
    }

    @Test
    void readableDiskThatASlotLeavesIsASourceToCopyFrom() {
        slots.set(2, Slot.moving(disk(3), disk(7)));

        assertThat(planner().plan(blob(6), Set.of(), true).sources()).contains(new Place(2, disk(3), "osd2:9200"));
    }

    @Test
    @DisplayName("S13: a copy is asked first where its disk is well, and after all others where it is not")
    void aCopyComesFirstUnlessItsDiskIsIll() {
        slots.set(4, Slot.moving(disk(5), disk(7)));
        states.put(5, DiskState.DRAINING);
        assertThat(sources(planner().plan(blob(6), Set.of(), true))).containsExactly(4, 0, 1, 2, 3, 5);
        states.put(5, DiskState.FAILED);
        states.put(2, DiskState.SUSPECT);
        assertThat(sources(planner().plan(blob(6), Set.of(), true))).containsExactly(0, 2, 3, 5, 1, 4);
    }

    @Test
    void failedDisksAreAskedLast() {
        states.put(1, DiskState.FAILED);

        assertThat(sources(planner().plan(blob(6, missing(5)), Set.of(), false))).containsExactly(1, 2, 3, 4, 0);
    }

    @Test
    @DisplayName("S25: where too few shards are left, missing ones are looked for on all disks that are there")
    void looksEverywhereForMissingShardsWhereTooFewAreLeft() {
        states.put(8, DiskState.AWAY);

        List<Place> sources = planner().plan(blob(6, missing(0), missing(4), missing(5)), Set.of(), false).sources();

        assertThat(sources).doesNotHaveDuplicates().contains(new Place(0, disk(7), "osd4:9200"), new Place(5, disk(2), "osd1:9200"))
                .noneMatch(source -> source.disk().equals(disk(8)));
    }

    @Test
    @DisplayName("S25: of a thousand disks each attempt searches a part, and the attempts together all")
    void searchesOtherDisksInEachAttempt() {
        Set<DiskId> searched = new HashSet<>();
        for (int attempt = 0; attempt < 100; attempt++) {
            List<DiskId> disks = planner(1_000, attempt, _ -> FailureDomain.ofHost("host"))
                    .plan(blob(6, missing(0), missing(4), missing(5)), Set.of(), false).sources().stream()
                    .filter(source -> source.index() == 0).map(Place::disk).toList();
            assertThat(disks).hasSizeLessThanOrEqualTo(128);
            searched.addAll(disks);
        }

        assertThat(searched).as("all but its home, where it is to be made").hasSize(999);
    }

    @Test
    @DisplayName("R22: what a move had made on a disk that then failed is the last source, though no row names it")
    void asksAFailedTargetThatTheMoveHasLeft() {
        slots.set(0, Slot.moving(disk(1), disk(8)));
        states.put(1, DiskState.AWAY);
        states.put(7, DiskState.FAILED);
        assertThat(planner().plan(blob(1), Set.of(), true).sources().getLast()).returns(0, Place::index).returns(disk(7), Place::disk);
    }

    @Test
    void largeBlobsAndRunsOfSmallOnesBeginAtDifferentSources() {
        assertThat(sources(planner().plan(blob(6), Set.of(), false))).startsWith(0);
        assertThat(sources(planner().plan(blob(8), Set.of(), false))).startsWith(0);
        assertThat(sources(planner().plan(blob(9_000), Set.of(), false))).startsWith(2);
        BlobRow large = new BlobRow(PG, Epoch.of(1, 4), id(8), 8 << 20, 1, CrcList.of(1, 2, 3, 4, 5, 6), List.of());
        assertThat(sources(planner().plan(new RepairBlob(large, 1), Set.of(), false))).startsWith(2);
    }

    @Test
    void missingShardGoesHome() {
        BlobPlan plan = planner().plan(blob(6, missing(5)), Set.of(), false);

        assertThat(plan.targets()).containsExactly(target(5, 6, Purpose.PLACE));
        assertThat(sources(plan)).doesNotContain(5);
    }

    @Test
    @DisplayName("S10: a stand-in holds no other shard of the blob")
    void missingShardWhoseHomeTakesNothingGoesToAStandIn() {
        states.put(6, DiskState.FULL);
        for (int counter = 0; counter < 50; counter++) {
            List<Target> targets = planner().plan(blob(counter, missing(5)), Set.of(), false).targets();
            assertThat(targets).hasSize(1);
            assertThat(targets.getFirst().place().disk()).isIn(disk(7), disk(8));
            assertThat(targets.getFirst().purpose()).isEqualTo(Purpose.PLACE);
        }
    }

    @Test
    void aSuspectDiskStandsInLast() {
        states.put(6, DiskState.FULL);
        states.put(7, DiskState.SUSPECT);
        for (int counter = 0; counter < 50; counter++) {
            assertThat(planner().plan(blob(counter, missing(5)), Set.of(), false).targets()).containsExactly(target(5, 8, Purpose.PLACE));
        }
    }

    @Test
    void standInIsInARackThatMayHoldOneMoreThoughItsHostHasOne() {
        states.put(6, DiskState.FULL);
        // Racks of disks 1 2 7, 3 4 and 5 6 8: 7 has a host of its own, but the loss of its rack would be of three shards.
        int[] rack = {0, 1, 1, 2, 2, 3, 3, 1, 3};
        for (int counter = 0; counter < 20; counter++) {
            List<Target> targets = planner(n -> new FailureDomain("dc1", "rack" + rack[n], "host" + (n == 8 ? 5 : n)))
                    .plan(blob(counter, missing(5)), Set.of(), false).targets();
            assertThat(targets).singleElement().satisfies(target -> assertThat(target.place().disk()).isEqualTo(disk(8)));
        }
    }

    @Test
    void twoStandInsOfABlobAreTwoDisks() {
        states.put(5, DiskState.FULL);
        states.put(6, DiskState.FULL);

        assertThat(planner().plan(blob(1, missing(4), missing(5)), Set.of(), false).targets().stream().map(one -> one.place().disk()))
                .containsExactlyInAnyOrder(disk(7), disk(8));
    }

    @Test
    void withoutAnyDiskForItTheShardIsStuckAndSaysWhy() {
        states.put(6, DiskState.AWAY);
        states.put(7, DiskState.FULL);
        states.put(8, DiskState.FAILED);

        BlobPlan plan = planner().plan(blob(1, missing(5)), Set.of(), false);

        assertThat(plan.targets()).isEmpty();
        assertThat(plan.stuck()).singleElement().satisfies(stuck -> assertThat(stuck.why()).contains("/disk6"));
    }

    @Test
    void shardOnAStandInGoesHomeByCopyAsSoonAsHomeTakesIt() {
        BlobPlan plan = planner().plan(blob(6, elsewhere(5, 8)), Set.of(), false);
        assertThat(plan.targets()).containsExactly(target(5, 6, Purpose.PLACE));
        assertThat(plan.sources()).contains(new Place(5, disk(8), "osd4:9200"));

        states.put(6, DiskState.AWAY);
        assertThat(planner().plan(blob(6, elsewhere(5, 8)), Set.of(), false).targets()).isEmpty();
    }

    @Test
    void shardOnAStandInThatFailedIsMadeAnew() {
        states.put(6, DiskState.AWAY);
        states.put(8, DiskState.FAILED);

        assertThat(planner().plan(blob(6, elsewhere(5, 8)), Set.of(), false).targets()).containsExactly(target(5, 7, Purpose.PLACE));
    }

    @Test
    @DisplayName("D20: a damaged shard is made anew where it is, and is no source")
    void doubtedShardIsMendedInPlace() {
        BlobPlan plan = planner().plan(blob(6), Set.of(1), false);

        assertThat(plan.targets()).containsExactly(target(1, 2, Purpose.MEND));
        assertThat(sources(plan)).containsExactly(0, 2, 3, 4, 5);
    }

    @Test
    void homeThatHasAnotherShardOfTheBlobIsNoHome() {
        BlobPlan plan = planner().plan(blob(6, elsewhere(4, 6), missing(5)), Set.of(), false);

        assertThat(plan.targets()).filteredOn(one -> one.place().index() == 5).singleElement()
                .satisfies(one -> assertThat(one.place().disk()).isIn(disk(7), disk(8)));
    }

    @Test
    @DisplayName("S4: a third shard on a host leaves its stand-in for a new disk, though its home is still full")
    void aStandInBeyondTheBoundGivesItsShardAway() {
        states.putAll(Map.of(1, DiskState.FULL, 8, DiskState.FULL));
        IntFunction<FailureDomain> hosts = n -> FailureDomain.ofHost("host" + (n == 7 ? 2 : n == 8 ? 1 : (n + 1) / 2));
        assertThat(planner(hosts).plan(blob(1, elsewhere(0, 7)), Set.of(), false).targets()).isEmpty();

        states.remove(8);

        assertThat(planner(hosts).plan(blob(1, elsewhere(0, 7)), Set.of(), false).targets()).containsExactly(target(0, 8, Purpose.REPLACE));
        assertThat(planner(hosts).plan(blob(1, elsewhere(0, 8)), Set.of(), false).targets()).as("there it rests").isEmpty();
    }
}
