package io.objectio.common.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.placement.LayoutCheck.LevelLoss;
import io.objectio.common.placement.LayoutCheck.Outcome;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LayoutCheckTest {
    private static LayoutCheck check(ClusterMap map) { return new LayoutCheck(map, Topology.SCHEME, _ -> 10); }

    private static LayoutCheck check(Topology topology) { return check(topology.map()); }

    private static LevelLoss level(Topology topology, DomainLevel level) {
        return check(topology).levels().stream().filter(loss -> loss.level() == level).findFirst().orElseThrow();
    }

    @Test
    @DisplayName("S3: without one of three hosts of two disks reads go on and writes do not; of four hosts of two both do")
    void lossOfAHost() {
        Outcome ofThree = check(Topology.hosts(2, 2, 2)).without(Topology.host(2));
        assertThat(ofThree.reads()).isTrue();
        assertThat(ofThree.writes()).isFalse();
        assertThat(ofThree.disksLeft()).isEqualTo(4);
        assertThat(ofThree.shardsLeft()).isEqualTo(4);

        Outcome ofFour = check(Topology.hosts(2, 2, 2, 2)).without(Topology.host(2));
        assertThat(ofFour.reads() && ofFour.writes()).isTrue();
        assertThat(ofFour.disksLeft()).isEqualTo(6);
    }

    @Test
    @DisplayName("S4: three racks survive the loss of one, two racks do not, and it is said before it happens")
    void lossOfARack() {
        Topology three = new Topology().host("dc1", "a", 4).host("dc1", "b", 4).host("dc1", "c", 4);
        assertThat(level(three, DomainLevel.RACK).outcome().reads()).isTrue();
        assertThat(level(three, DomainLevel.RACK).outcome().writes()).isTrue();

        Topology two = new Topology().host("dc1", "a", 4).host("dc1", "a", 4).host("dc1", "b", 4).host("dc1", "b", 4);
        LevelLoss rack = level(two, DomainLevel.RACK);
        assertThat(rack.domains()).isEqualTo(2);
        assertThat(rack.outcome().reads()).isFalse();
        assertThat(rack.outcome().objects()).isEqualTo(10L * two.map().pgs().size());
        assertThat(level(two, DomainLevel.HOST).outcome().reads()).as("each host has two at most").isTrue();
    }

    @Test
    @DisplayName("one host that is far larger than the others cannot be spared, and is the one that is named")
    void namesTheWorstDomain() {
        LevelLoss host = level(Topology.hosts(9, 1, 1), DomainLevel.HOST);
        assertThat(host.worst()).containsExactly("dc1", "r1", "h1");
        assertThat(host.outcome().reads()).isFalse();
    }

    @Test
    void countsTheDisksThatMayStillBeLost() {
        assertThat(check(Topology.hosts(2, 2, 2, 2)).spares()).isEqualTo(new LayoutCheck.Spares(2, 3));
        ClusterMap lost = Topology.hosts(2, 2, 2, 2).map()
                .withDisks(disk -> Topology.host(1).test(disk) ? disk.withState(DiskState.FAILED) : disk);
        assertThat(check(lost).spares()).isEqualTo(new LayoutCheck.Spares(0, 1));
        assertThat(check(lost).obstacle()).isEmpty();
    }

    @Test
    @DisplayName("S4: a scheme that cannot be placed is said in numbers")
    void saysWhyNothingCanBePlaced() {
        assertThat(check(Topology.hosts(2, 3)).obstacle())
                .hasValueSatisfying(why -> assertThat(why).contains("on 6 different disks, and only 5"));
    }

    @Test
    void whatIsLostAlreadyCountsThoughTheNextLossDoesNotTouchIt() {
        ClusterMap whole = Topology.hosts(4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4).map();
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            ClusterMap map = whole.withDisks(disk -> random.nextInt(6) == 0 ? disk.withState(DiskState.AWAY) : disk);
            Predicate<DiskRow> lost = Topology.host(1 + random.nextInt(12));

            Outcome atOnce = check(whole).without(lost.or(disk -> !map.there(disk.id())));

            assertThat(check(map).without(lost)).as("seed " + seed).usingRecursiveComparison().ignoringFields("disks").isEqualTo(atOnce);
        }
    }

    @Test
    void objectsAreJudgedForTheHostsThatHaveThemAndNotForAll() {
        ClusterMap map = Topology.hosts(IntStream.generate(() -> 2).limit(100).toArray()).map();
        AtomicLong judged = new AtomicLong();
        LayoutCheck check = new LayoutCheck(map, Topology.SCHEME, map.pgs().stream()
                .map(pg -> new LayoutCheck.Holding(pg, 1, pg.disks().toList(), _ -> judged.incrementAndGet() > 0 ? 6 : 0)).toList());

        assertThat(check.levels()).hasSize(4);

        assertThat(judged.get() / map.pgs().size()).as("each of 100 hosts and 100 OSDs would be 200").isLessThan(25);
    }

    @Test
    void anEmptyGroupLosesNothing() {
        assertThat(new LayoutCheck(Topology.hosts(6).map(), Topology.SCHEME, _ -> 0).without(_ -> true).reads()).isTrue();
    }
}
