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
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.protocol.client.MapAnswers;
import io.objectio.protocol.meta.MetaResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ServedMapTest {
    private final List<OsdRow> osds = new ArrayList<>(IntStream.range(0, 4).mapToObj(number -> osd(number, OsdState.UP)).toList());
    private final List<DiskRow> disks = new ArrayList<>(IntStream.range(0, 8).mapToObj(ServedMapTest::disk).toList());
    private final List<PgRow> groups = new ArrayList<>(IntStream.rangeClosed(1, 20).mapToObj(ServedMapTest::group).toList());
    private final Set<PgId> full = new HashSet<>();
    private Epoch epoch = Epoch.of(1, 1);

    private static OsdRow osd(int number, OsdState state) { return new OsdRow(new OsdId("osd" + number), "host" + number, state); }

    private static DiskRow disk(int number) {
        return new DiskRow(new DiskId(1, number), new OsdId("osd" + number % 4), "/disk" + number, Incarnation.of(1, 1), DiskState.HEALTHY,
                1L << 40, FailureDomain.ofHost("host" + number % 4));
    }

    private static PgRow group(int number) {
        return new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.range(0, 6).mapToObj(slot -> Slot.of(disk(slot).id())).toList());
    }

    private ClusterMap nextMap() {
        epoch = epoch.next();
        return new ClusterMap(new ClusterId(1, 2), epoch, osds, disks, groups, full);
    }

    private void move(int at) {
        PgRow group = groups.get(at);
        groups.set(at, group.with(0, group.moving() ? Slot.of(disk(0).id()) : Slot.moving(disk(0).id(), disk(7).id()),
                group.epoch().next()));
    }

    private void changeAnything(Random random) {
        int osd = random.nextInt(osds.size());
        int disk = random.nextInt(disks.size());
        int group = random.nextInt(groups.size());
        switch (random.nextInt(8)) {
            case 0 -> osds.set(osd, osd(osd, random.nextBoolean() ? OsdState.UP : OsdState.DOWN));
            case 1 -> osds.add(osd(osds.size(), OsdState.UP));
            case 2 -> disks.set(disk, disks.get(disk).withState(random.nextBoolean() ? DiskState.HEALTHY : DiskState.AWAY));
            case 3 -> disks.add(disk(disks.size()));
            case 4 -> groups.add(group(groups.size() + 1));
            case 5 -> full.add(groups.get(group).id());
            case 6 -> full.clear();
            default -> move(group);
        }
    }

    private static List<Object> rows(ClusterMap map) { return List.of(map.epoch(), map.osds(), map.disks(), map.pgs(), map.full()); }

    @Test
    void whoHasAnyEarlierMapMakesThePresentOneOfTheChangesAlone() throws Exception {
        Random random = new Random(1);
        List<ClusterMap> earlier = new ArrayList<>(List.of(nextMap()));
        ServedMap served = new ServedMap(earlier.getFirst());
        for (int step = 0; step < 100; step++) {
            IntStream.rangeClosed(0, random.nextInt(3)).forEach(_ -> changeAnything(random));
            ClusterMap present = nextMap();
            served = served.next(present);
            ServedMap now = served;

            for (ClusterMap known : earlier) {
                assertThat(rows(MapAnswers.fetch(known, asked -> {
                    assertThat(now.answer(asked)).isInstanceOf(MetaResponse.MapChanged.class);
                    return now.answer(asked);
                }))).isEqualTo(rows(present));
            }
            earlier.add(present);
        }
    }

    @Test
    @DisplayName("S13: the end of one move costs each daemon one row, however many groups there are and whatever has changed before")
    void onlyWhatIsNewIsSent() {
        ServedMap first = new ServedMap(nextMap());
        move(3);
        disks.set(0, disks.getFirst().withState(DiskState.AWAY));
        osds.set(0, osd(0, OsdState.DOWN));
        ServedMap known = first.next(nextMap());
        move(4);

        assertThat(known.next(nextMap()).answer(Optional.of(known.epoch()))).isInstanceOfSatisfying(MetaResponse.MapChanged.class,
                changed -> assertThat(rows(changed.rows()))
                        .containsExactly(epoch, List.of(), List.of(), List.of(groups.get(4)), Set.of()));
    }

    @Test
    void theWholeMapGoesToWhoHasNoneOrOneThatThisNodeCannotCompareWith() {
        Epoch ofAnEarlierLeader = nextMap().epoch();
        ServedMap served = new ServedMap(nextMap()).next(nextMap());

        assertThat(List.of(Optional.<Epoch>empty(), Optional.of(ofAnEarlierLeader), Optional.of(Epoch.of(2, 1)))).map(served::answer)
                .hasOnlyElementsOfType(MetaResponse.MapIs.class);
        assertThat(served.answer(Optional.of(epoch))).isEqualTo(new MetaResponse.MapUnchanged());
    }

    @Test
    void theWholeMapGoesWhenARowWasRemoved() {
        for (List<?> rows : List.of(osds, disks, groups)) {
            ServedMap known = new ServedMap(nextMap());
            rows.removeLast();

            assertThat(known.next(nextMap()).next(nextMap()).answer(Optional.of(known.epoch()))).isInstanceOf(MetaResponse.MapIs.class);
        }
    }

    @Test
    @DisplayName("a daemon whose map is not the one that the changes were made for notices, and takes the whole one")
    void changesThatDoNotFitAreNotBelieved() throws Exception {
        ServedMap first = new ServedMap(nextMap());
        move(3);
        ClusterMap ofAnotherLeader = nextMap();
        groups.set(3, group(4));
        ClusterMap present = nextMap();

        assertThat(rows(MapAnswers.fetch(ofAnotherLeader, first.next(present)::answer))).isEqualTo(rows(present));
    }
}
