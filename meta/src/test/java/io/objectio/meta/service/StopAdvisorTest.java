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
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.state.Counts;
import io.objectio.protocol.admin.AdminResponse.StopCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("cluster ok-to-stop: hosts h1, h2 and so on with two disks each and two in a rack, metadata on the first three")
class StopAdvisorTest {
    private final List<GroupStatus.Member> members = new ArrayList<>(List.of(member(1, 0), member(2, 100), member(3, 200)));
    private Set<String> gateways = Set.of("gateway1", "gateway2");
    private List<DiskRow> comparing = List.of();
    private int hosts = 4;
    private long free = 1L << 39;

    private static GroupStatus.Member member(int number, long silentMillis) {
        return new GroupStatus.Member("meta" + number, "h" + number + ":9101", number == 1, 100, silentMillis);
    }

    private ClusterMap map() {
        List<OsdRow> osds = new ArrayList<>();
        List<DiskRow> disks = new ArrayList<>();
        for (int host = 1; host <= hosts; host++) {
            osds.add(new OsdRow(new OsdId("osd" + host), "h" + host + ":9200", OsdState.UP));
            for (int disk = 1; disk <= 2; disk++) {
                disks.add(new DiskRow(new DiskId(host, disk), new OsdId("osd" + host), "/d" + disk, Incarnation.of(1, 1), DiskState.HEALTHY,
                        1L << 40, new FailureDomain("dc1", "rack" + (host + 1) / 2, "h" + host)));
            }
        }
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), osds, disks, List.of(new PgRow(new PgId(0, 1, 1), CodingScheme.RS_4_2,
                Epoch.of(1, 1), disks.stream().limit(6).map(disk -> Slot.of(disk.id())).toList())));
    }

    /** Each object has a shard on every disk of the first three hosts. */
    private static Counts counts(ClusterMap map) {
        int gone = (int) map.disks().stream().filter(disk -> disk.id().high() <= 3 && !map.there(disk.id())).count();
        List<Long> missing = new ArrayList<>(List.of(0L, 0L, 0L));
        if (gone <= 2) {
            missing.set(gone, 10L);
        }
        return new Counts(1, 10, 100, missing, gone > 2 ? 10 : 0, 0, Map.of());
    }

    private StopAdvisor advisor() {
        return new StopAdvisor(map(), members, gateways, StopAdvisorTest::counts, comparing,
                new MoveTargets.Sizes(_ -> free, _ -> 1L << 38), 3_000);
    }

    private StopCheck check(String... targets) { return advisor().check(List.of(targets)); }

    @Test
    void warnsWhereTheRebuildOfAHostWouldFillTheOthers() {
        assertThat(check("h1").effects()).noneMatch(effect -> effect.startsWith("Space"));
        free = 1L << 38;
        assertThat(check("h1").ok()).isTrue();
        assertThat(check("h1").effects()).anyMatch(effect -> effect.startsWith("Space runs out") && effect.contains("100 %"));
        hosts = 3;
        assertThat(check("h1").effects()).as("no disk would take them").noneMatch(effect -> effect.startsWith("Space"));
    }

    @Test
    @DisplayName("S3: one host of four may be stopped, with the metadata node on it; one of three stops writes")
    void aHost() {
        StopCheck ofFour = check("h1");
        assertThat(ofFour.ok()).isTrue();
        assertThat(ofFour.parts()).isEqualTo("osd1, meta1");
        assertThat(ofFour.effects()).containsExactly("Reads go on: up to 2 shards of an object would be missing, and no more could be lost",
                "Writes go on: 6 disks would take shards, 5 are needed",
                "Metadata goes on: 2 of 3 metadata nodes would be left, and a majority is 2; another one leads after a moment",
                "Gateways there are not known, nor metadata nodes at an address that no OSD has: name them too");
        hosts = 3;
        StopCheck ofThree = check("osd2");
        assertThat(ofThree.ok()).isFalse();
        assertThat(ofThree.effects()).contains("Writes stop until it is back: 4 disks would take shards, 5 are needed");
    }

    @Test
    void aMetadataNode() {
        assertThat(check("meta2").ok()).isTrue();
        members.set(2, member(3, 60_000));
        assertThat(check("meta2").ok()).as("one is down already").isFalse();
        assertThat(check("meta2").effects()).singleElement().asString().startsWith("Everything stops until it is back: 1 of 3");
        assertThat(check("meta3").ok()).as("the one that is down").isTrue();
    }

    @Test
    void aGateway() {
        assertThat(check("gateway1").ok()).isTrue();
        gateways = Set.of("gateway1");
        assertThat(check("gateway1").ok()).isFalse();
    }

    @Test
    void severalThatMayGoEachByItselfAreJudgedTogether() {
        hosts = 6;
        for (List<String> two : List.of(List.of("osd1", "osd2"), List.of("meta1", "meta3"), List.of("gateway1", "gateway2"))) {
            assertThat(two).allMatch(one -> check(one).ok());
            assertThat(advisor().check(two).ok()).as("%s", two).isFalse();
        }
        assertThat(check("h4", "osd1", "meta2", "gateway1")).matches(StopCheck::ok).extracting(StopCheck::parts)
                .as("the metadata node beside an OSD goes on").isEqualTo("osd1, osd4, meta2, gateway1");
    }

    @Test
    void aRackOrADatacenterIsItsHosts() {
        hosts = 6;
        assertThat(check("rack2")).matches(StopCheck::ok).extracting(StopCheck::parts).isEqualTo("osd3, osd4, meta3");
        assertThat(check("rack1").ok()).isFalse();
        assertThat(check("dc1").parts()).isEqualTo("osd1, osd2, osd3, osd4, osd5, osd6, meta1, meta2, meta3");
    }

    @Test
    void aNameThatNothingHasIsNotPassedOver() {
        assertThat(advisor().unknown(List.of("osd1", "osd 9"))).contains("osd 9");
        assertThat(advisor().unknown(List.of("osd1", "h2", "rack1", "dc1", "meta1", "gateway1"))).isEmpty();
    }

    @Test
    void doesNotCountOnADiskThatIsStillBeingCompared() {
        comparing = List.of(map().disks().getFirst());

        assertThat(check("osd2")).matches(check -> !check.ok()).extracting(check -> check.effects().getFirst())
                .isEqualTo("Reads: 10 objects would need disks that are still being compared, as osd1 /d1; wait for that");
        assertThat(check("osd1").ok()).isTrue();
        assertThat(check("osd4").ok()).isTrue();
    }
}
