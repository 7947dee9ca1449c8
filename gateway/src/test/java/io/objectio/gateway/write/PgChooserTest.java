package io.objectio.gateway.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.cluster.Writability;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.time.RandomSource;
import io.objectio.gateway.cluster.CalmHealth;
import io.objectio.gateway.cluster.TestCluster;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slow disk must not set the pace of writes, and never costs more than one shard. */
class PgChooserTest {
    private static final int SMALL = 64 << 10;
    private static final ClusterMap EIGHT = TestCluster.map(8, 8, CodingScheme.RS_4_2);

    private final CalmHealth health = new CalmHealth();
    private final PgChooser chooser = new PgChooser(RandomSource.seeded(1));

    private PgChooser.Choice choose(ClusterMap map) { return chooser.choose(map, health, SMALL, _ -> true).orElseThrow(); }

    /** The groups of blobs that are written one after another. */
    private List<PgId> written(int blobs, long bytes) {
        return IntStream.range(0, blobs).mapToObj(_ -> writeOne(EIGHT, bytes, _ -> true).pg().id()).toList();
    }

    private static long changes(List<PgId> groups) {
        return IntStream.range(1, groups.size()).filter(i -> !groups.get(i).equals(groups.get(i - 1))).count();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void passesOverFullGroupsUnlessNoOtherWillDo(int open) {
        ClusterMap all = TestCluster.map(60, 500, CodingScheme.RS_4_2);
        ClusterMap map = new ClusterMap(all.cluster(), all.epoch(), all.osds(), all.disks(), all.pgs(),
                all.pgs().stream().skip(open).map(PgRow::id).collect(Collectors.toSet()));
        for (int blob = 0; blob < 1000; blob++) {
            assertThat(map.open()).contains(choose(map).pg());
        }
        assertThat(chooser.choose(map, health, SMALL, pg -> map.full().contains(pg.id()))).isPresent();
    }

    @Test
    void takesSixShardsInAFullGroupBeforeFiveInAnother() {
        PgRow only = EIGHT.pgs().getFirst();
        ClusterMap map = new ClusterMap(EIGHT.cluster(), EIGHT.epoch(), EIGHT.osds(), EIGHT.disks(), EIGHT.pgs(),
                EIGHT.pgs().stream().skip(1).map(PgRow::id).collect(Collectors.toSet()))
                .withDisks(disk -> disk.id().equals(only.slots().getFirst().current()) ? disk.withState(DiskState.AWAY) : disk);

        assertThat(map.writability(choose(map).pg())).isEqualTo(Writability.WRITABLE);
    }

    @Test
    void manySmallBlobsGoInRunsButNeitherTheFirstNorLargeOnes() {
        assertThat(changes(written(100, SMALL))).isGreaterThan(70);
        assertThat(Set.copyOf(written(5000, SMALL))).hasSize(8);
        assertThat(changes(written(6400, SMALL))).isBetween(70L, 100L);
        assertThat(changes(written(100, 8 << 20))).isGreaterThan(70);
    }

    @Test
    void judgesFewOfManyGroupsAndKeepsItsRuns() {
        ClusterMap map = TestCluster.map(60, 2000, CodingScheme.RS_4_2);
        AtomicLong judged = new AtomicLong();
        List<PgId> groups = IntStream.range(0, 10_000).mapToObj(_ -> writeOne(map, SMALL, _ -> judged.incrementAndGet() > 0).pg().id())
                .toList();

        assertThat(judged.get() / groups.size()).isLessThan(40);
        assertThat(changes(groups.subList(5000, 10_000))).isBetween(60L, 80L);
        assertThat(chooser.choose(map, health, SMALL, pg -> pg.id().equals(TestCluster.pg(7)))).as("the only one that will do is found")
                .hasValueSatisfying(choice -> assertThat(choice.pg().id()).isEqualTo(TestCluster.pg(7)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void judgesFewOfManyFullGroupsThoughNoneIsWell(int silent) {
        ClusterMap six = TestCluster.map(6, 2000, CodingScheme.RS_4_2);
        ClusterMap map = new ClusterMap(six.cluster(), six.epoch(), six.osds(), six.disks(), six.pgs(),
                six.pgs().stream().skip(4).map(PgRow::id).collect(Collectors.toSet()));
        IntStream.rangeClosed(1, silent).forEach(number -> health.suspect(TestCluster.disk(number), "a test"));
        AtomicLong judged = new AtomicLong();

        assertThat(chooser.choose(map, health, SMALL, _ -> judged.incrementAndGet() > 0)).isPresent();
        assertThat(judged).hasValueLessThan(50);
        assertThat(chooser.choose(map, health, SMALL, pg -> pg.id().equals(TestCluster.pg(77)))).as("the only one that will do")
                .isPresent();
    }

    @Test
    void runOfLongerBlobsEndsAtSixteenMiB() {
        List<PgId> _ = written(5000, SMALL);

        assertThat(changes(written(800, 2 << 20))).isBetween(70L, 100L);
        assertThat(changes(written(100, 4 << 20))).as("their shards are files").isGreaterThan(70);
    }

    @Test
    void runEndsWhenADiskOfItsGroupIsSlow() {
        DiskId slow = EIGHT.pg(written(5000, SMALL).getLast()).orElseThrow().slots().getFirst().current();
        health.slowToWrite.add(slow);
        assertThat(choose(EIGHT).pg().names(slow)).isFalse();
    }

    @Test
    void runEndsWhenItsBlobsPileUp() {
        List<PgId> _ = written(5000, SMALL);
        assertThat(IntStream.range(0, 64).mapToObj(_ -> choose(EIGHT).pg().id()).distinct()).hasSizeGreaterThan(3);
    }

    @Test
    void takesAGroupWithoutTheSlowDiskWhereThereIsOne() {
        // Of eight groups on eight disks two do without any given one.
        ClusterMap map = TestCluster.map(8, 8, CodingScheme.RS_4_2);
        health.slowToWrite.add(TestCluster.disk(1));
        for (int i = 0; i < 50; i++) {
            PgChooser.Choice choice = choose(map);
            assertThat(choice.pg().names(TestCluster.disk(1))).isFalse();
            assertThat(choice.absent()).isEmpty();
        }
    }

    @Test
    void leavesOneSlowDiskOutWhereAllGroupsHaveItButNotTwo() {
        ClusterMap map = TestCluster.map(6, 1, CodingScheme.RS_4_2);
        health.slowToWrite.add(TestCluster.disk(3));
        assertThat(choose(map).absent()).isEqualTo(Set.of(2));
        health.slowToWrite.add(TestCluster.disk(5));
        assertThat(choose(map).absent()).isEmpty();
    }

    @Test
    @DisplayName("R11: a disk that no group needs stands in for one that is away, so that the blob is whole at once")
    void anotherDiskStandsInForOneThatIsAway() {
        ClusterMap map = TestCluster.map(7, 1, CodingScheme.RS_4_2).withDisks(disk -> disk.id().equals(TestCluster.disk(3))
                ? disk.withState(DiskState.AWAY)
                : disk);
        PgChooser.Choice choice = choose(map);
        assertThat(choice.absent()).isEmpty();
        assertThat(choice.standIns()).hasSize(1).containsKey(2);
    }

    /** Twelve disks; each group has as many of one host as of another. */
    private static ClusterMap hosts(int count) {
        return TestCluster.map(12, 6, CodingScheme.RS_4_2).withDisks(disk -> new DiskRow(disk.id(), disk.osd(), disk.path(),
                disk.incarnation(), disk.state(), disk.capacityBytes(), FailureDomain.ofHost("host" + disk.id().low() % count)));
    }

    @Test
    void takesAGroupWithTwoShardsOnAHostOnlyWhileTheSixthHostIsNotThere() {
        PgRow first = hosts(6).pgs().getFirst();
        PgRow doubled = new PgRow(first.id(), first.scheme(), first.epoch(),
                IntStream.of(1, 2, 3, 4, 5, 7).mapToObj(disk -> Slot.of(TestCluster.disk(disk))).toList());
        ClusterMap back = TestCluster.withGroup(hosts(6), doubled);
        ClusterMap outage = back.withDisks(disk -> disk.id().low() % 6 == 0 ? disk.withState(DiskState.AWAY) : disk);

        assertThat(choose(outage).pg()).isEqualTo(doubled);
        assertThat(IntStream.range(0, 100).mapToObj(_ -> choose(back).pg())).doesNotContain(doubled);
        health.suspect(TestCluster.disk(6), "test");
        health.suspect(TestCluster.disk(12), "test");
        assertThat(choose(back)).as("better than stand-ins").isEqualTo(new PgChooser.Choice(doubled, Set.of()));
    }

    @Test
    void aStandInGoesToAHostThatHasNoShardYet() {
        health.suspect(TestCluster.disk(1), "test");
        for (int i = 0; i < 50; i++) {
            assertThat(chooser.choose(hosts(7), health, SMALL, pg -> pg.names(TestCluster.disk(1))).orElseThrow().standIns().values())
                    .singleElement().isIn(TestCluster.disk(7), TestCluster.disk(8));
        }
    }

    private void assertOthersStandIn(ClusterMap map) {
        for (int i = 0; i < 50; i++) {
            PgChooser.Choice choice = choose(map);
            assertThat(choice.absent()).isEmpty();
            assertThat(choice.standIns()).hasSize(2);
            List<DiskId> disks = IntStream.range(0, 6)
                    .mapToObj(slot -> choice.standIns().getOrDefault(slot, choice.pg().slots().get(slot).current())).toList();
            assertThat(disks).doesNotHaveDuplicates().noneMatch(health::suspect).allMatch(map::writable);
            assertThat(disks.stream().collect(Collectors.groupingBy(disk -> disk.low() % 6, Collectors.counting())).values())
                    .allMatch(shards -> shards <= 2);
        }
    }

    @Test
    void otherDisksStandInForTwoSilentHostsAndNoHostHasMoreThanCanBeSpared() {
        for (int disk : new int[]{2, 4, 8, 10}) {
            health.suspect(TestCluster.disk(disk), "test");
        }
        assertOthersStandIn(hosts(6));
    }

    @Test
    void otherDisksStandInUntilTheSlotsOfTwoHostsThatAreDownHaveMoved() {
        assertOthersStandIn(hosts(6).withDisks(disk -> disk.id().low() % 6 == 2 || disk.id().low() % 6 == 4
                ? disk.withState(DiskState.AWAY)
                : disk));
    }

    @Test
    void nothingIsWrittenToAGroupThatIsReadOnlyWhereNobodyCanStandIn() {
        ClusterMap map = TestCluster.map(6, 1, CodingScheme.RS_4_2).withDisks(disk -> disk.id().low() < 3
                ? disk.withState(DiskState.AWAY)
                : disk);
        assertThat(new PgChooser(RandomSource.seeded(1)).choose(map, health, SMALL, _ -> true)).isEmpty();
    }

    @Test
    void triesTheMapsWordWhereNobodyCanStandIn() {
        ClusterMap map = TestCluster.map(6, 1, CodingScheme.RS_4_2);
        health.suspect(TestCluster.disk(3), "test");
        health.suspect(TestCluster.disk(5), "test");
        assertThat(choose(map)).isEqualTo(new PgChooser.Choice(map.pgs().getFirst(), Set.of()));
    }

    private static List<DiskId> ofHostAmongThree(int host) {
        return IntStream.of(0, 3, 6, 9).mapToObj(i -> TestCluster.disk(host + i)).toList();
    }

    @Test
    @DisplayName("S3: two of three hosts take three shards each before the metadata knows of the loss, but one does not take all")
    void writesGoOnWithoutOneOfThreeHosts() {
        ofHostAmongThree(1).forEach(disk -> health.suspect(disk, "test"));
        for (int i = 0; i < 50; i++) {
            assertThat(choose(hosts(3)).standIns().values()).map(disk -> disk.low() % 3).containsExactlyInAnyOrder(0L, 2L);
        }
        ofHostAmongThree(2).forEach(disk -> health.suspect(disk, "test"));
        assertThat(choose(hosts(3)).standIns()).isEmpty();
    }

    @Test
    @DisplayName("S3: without one of three hosts, slow disks of the others stand in where too few are left")
    void slowDisksStandInRatherThanNone() {
        ofHostAmongThree(1).forEach(disk -> health.suspect(disk, "test"));
        health.slowToWrite.addAll(ofHostAmongThree(2).subList(0, 3));
        for (int i = 0; i < 50; i++) {
            assertThat(choose(hosts(3)).standIns().values()).map(disk -> disk.low() % 3).containsExactlyInAnyOrder(0L, 2L);
        }
    }

    /** Three racks of a hundred disks, the first of them silent. */
    private ClusterMap withoutOneOfThreeRacks(int groups) {
        ClusterMap map = TestCluster.map(300, groups, CodingScheme.RS_4_2).withDisks(disk -> new DiskRow(disk.id(), disk.osd(), disk.path(),
                disk.incarnation(), disk.state(), disk.capacityBytes(),
                new FailureDomain("dc1", "rack" + disk.id().low() % 3, "host" + disk.id().low() % 30)));
        map.disks().stream().filter(disk -> disk.domain().rack().equals("rack0")).forEach(disk -> health.suspect(disk.id(), "test"));
        return map;
    }

    private PgChooser.Choice writeOne(ClusterMap map, long bytes, Predicate<PgRow> allowed) {
        PgChooser.Choice choice = chooser.choose(map, health, bytes, allowed).orElseThrow();
        chooser.done(choice.pg().id());
        return choice;
    }

    @Test
    @DisplayName("R11: however many disks could stand in, the blobs of a group lie in few ways, each of which costs the leader a row")
    void blobsOfAGroupShareTheirStandIns() {
        ClusterMap map = withoutOneOfThreeRacks(1);

        assertThat(IntStream.range(0, 300).mapToObj(_ -> writeOne(map, 8 << 20, _ -> true).standIns()).distinct()).hasSizeBetween(8, 16);
    }

    @Test
    @DisplayName("R11: while a rack is silent, not every small blob pays for a look at all groups and disks")
    void runGoesOnWithStandIns() {
        ClusterMap map = withoutOneOfThreeRacks(200);
        List<PgId> _ = written(5000, SMALL);
        AtomicLong judged = new AtomicLong();

        for (int blob = 0; blob < 1000; blob++) {
            assertThat(writeOne(map, SMALL, _ -> judged.incrementAndGet() > 0).standIns()).hasSize(2);
        }

        assertThat(judged.get() / 1000).isLessThan(10);
    }

    @Test
    void runWithStandInsEndsWhenOneOfThemFailsOrADiskIsBack() {
        ClusterMap map = TestCluster.map(9, 1, CodingScheme.RS_4_2);
        List<PgId> _ = written(5000, SMALL);
        health.silent.add(TestCluster.disk(3));
        List<DiskId> failed = List.copyOf(writeOne(map, SMALL, _ -> true).standIns().values());

        health.silent.addAll(failed);
        assertThat(writeOne(map, SMALL, _ -> true).standIns().values()).hasSize(1).doesNotContainAnyElementsOf(failed);

        health.silent.clear();
        assertThat(writeOne(map, SMALL, _ -> true).standIns()).isEmpty();
    }

    @Test
    void noRunKeepsBlobsAtFiveShardsOnceADiskCanStandIn() {
        ClusterMap map = TestCluster.map(7, 1, CodingScheme.RS_4_2)
                .withDisks(disk -> disk.id().equals(TestCluster.disk(3)) ? disk.withState(DiskState.AWAY) : disk);
        List<PgId> _ = written(5000, SMALL);
        health.silent.add(TestCluster.disk(7));
        assertThat(writeOne(map, SMALL, _ -> true).absent()).hasSize(1);

        health.silent.remove(TestCluster.disk(7));

        assertThat(writeOne(map, SMALL, _ -> true).absent()).isEmpty();
    }

    @Test
    void hostThatIsOnlySlowIsNoReasonToCrowdTheOthers() {
        health.slowToWrite.addAll(ofHostAmongThree(1));
        assertThat(choose(hosts(3)).standIns()).isEmpty();
    }

    @Test
    void whatCanWaitIsNotWrittenWithoutOneOfThreeHosts() {
        List<DiskId> host = List.copyOf(ofHostAmongThree(1));
        health.suspect(host.getFirst(), "test");
        assertThat(chooser.anyLacksOneAtMost(hosts(3), health)).isTrue();
        host.forEach(disk -> health.suspect(disk, "test"));
        assertThat(chooser.anyLacksOneAtMost(hosts(3), health)).isFalse();
    }
}
