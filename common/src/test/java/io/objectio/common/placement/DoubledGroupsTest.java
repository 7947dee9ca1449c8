package io.objectio.common.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What an outage has brought together must not get the objects that come after it. */
class DoubledGroupsTest {
    private static final ClusterMap SIX_HOSTS = Topology.hosts(2, 2, 2, 2, 2, 2).map();

    private static List<PgRow> plan(ClusterMap map) {
        return PgPlanner.plan(map, Topology.SCHEME, 1, map.pgs().size() + 1, DiskRow::capacityBytes);
    }

    private static ClusterMap without(ClusterMap map, Predicate<DiskRow> away) {
        return map.withDisks(disk -> away.test(disk) ? disk.withState(DiskState.AWAY) : disk);
    }

    private static ClusterMap with(ClusterMap map, List<PgRow> groups) {
        return new ClusterMap(map.cluster(), map.epoch(), map.osds(), map.disks(), groups);
    }

    /** With the groups that were made while those disks were away. */
    private static ClusterMap after(ClusterMap map, Predicate<DiskRow> away) {
        return with(map, Stream.concat(map.pgs().stream(), plan(without(map, away)).stream()).toList());
    }

    private static ClusterMap afterEachHostWasAway(ClusterMap before) {
        ClusterMap map = before;
        for (int host = 1; host <= 6; host++) {
            map = after(map, Topology.host(host));
        }
        return map;
    }

    private static List<PgRow> doubled(ClusterMap map) { return map.pgs().stream().filter(new DoubledGroups(map)::contains).toList(); }

    @Test
    void groupsOfAnOutageAreDoubledOnceTheSixthHostIsBack() {
        ClusterMap back = after(SIX_HOSTS, Topology.host(1));

        assertThat(doubled(back)).isNotEmpty().isEqualTo(back.pgs().stream().skip(SIX_HOSTS.pgs().size()).toList());
        assertThat(doubled(without(back, Topology.host(1)))).isEmpty();
        assertThat(doubled(after(Topology.hosts(2, 2, 2, 2, 2).map(), Topology.host(1)))).as("five hosts never spare two").isEmpty();
    }

    @Test
    void sixRacksCountBeforeTheirHosts() {
        Topology racks = new Topology();
        IntStream.range(0, 12).forEach(host -> racks.host("dc1", "r" + host / 2, 1));

        assertThat(doubled(after(racks.map(), Topology.rack("r0")))).isNotEmpty();
    }

    @Test
    void othersAreMadeWhereOnlyDoubledOnesAreLeft() {
        ClusterMap map = afterEachHostWasAway(with(SIX_HOSTS, List.of()));

        assertThat(doubled(map)).isEqualTo(map.pgs());
        assertThat(plan(map).stream().flatMap(pg -> pg.slots().stream()).distinct()).hasSameSizeAs(map.disks());
    }

    @Test
    void outagesThatComeAgainFindTheirGroups() {
        ClusterMap once = afterEachHostWasAway(SIX_HOSTS);

        assertThat(afterEachHostWasAway(once).pgs()).isEqualTo(once.pgs());
        assertThat(plan(once)).isEmpty();
    }

    /** Groups that were spread again have every host, and are of no use in the next outage. */
    @Test
    void anOutageAddsFewWhereThereArePlenty() {
        ClusterMap plenty = with(SIX_HOSTS, IntStream.range(0, 40).mapToObj(number -> {
            PgRow like = SIX_HOSTS.pgs().get(number % SIX_HOSTS.pgs().size());
            return new PgRow(new PgId(0, 1, number + 1), like.scheme(), like.epoch(), like.slots());
        }).toList());

        List<PgRow> made = plan(without(plenty, Topology.host(1)));

        assertThat(made).hasSizeLessThanOrEqualTo(3);
        assertThat(made.stream().flatMap(pg -> pg.slots().stream()).distinct()).as("every disk that is left takes writes").hasSize(10);
    }

    @Test
    void noneAreMadeWhileSlotsWaitToGoBack() {
        List<PgRow> groups = new ArrayList<>(after(SIX_HOSTS, Topology.host(1)).pgs());
        groups.replaceAll(pg -> new PgRow(pg.id(), pg.scheme(), pg.epoch(), pg.slots().stream().map(slot -> slot.current().low() > 2
                ? slot
                : Slot.moving(slot.current(), Stream.of(new DiskId(1, 3), new DiskId(1, 4)).filter(disk -> !pg.names(disk)).findFirst()
                        .orElseThrow()))
                .toList()));

        assertThat(plan(with(SIX_HOSTS, groups))).isEmpty();
    }

    /** Else the leader would make groups without end. */
    @Test
    void noGroupIsDoubledWhenItIsMade() {
        Random random = new Random(1);
        for (int layout = 0; layout < 500; layout++) {
            Topology topology = new Topology();
            int datacenters = 1 + random.nextInt(random.nextBoolean() ? 2 : 8);
            int racks = 1 + random.nextInt(7);
            for (int hosts = 6 + random.nextInt(8); hosts > 0; hosts--) {
                topology.host("dc" + random.nextInt(datacenters), "r" + random.nextInt(racks), 1 + random.nextInt(3));
            }
            ClusterMap map = topology.map();

            assertThat(doubled(map)).as("layout %d", layout).isEmpty();
            assertThat(plan(map)).as("layout %d", layout).isEmpty();
        }
    }
}
