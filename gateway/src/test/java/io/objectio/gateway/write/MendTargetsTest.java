package io.objectio.gateway.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.SessionId;
import io.objectio.gateway.cluster.CalmHealth;
import io.objectio.gateway.cluster.TestCluster;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Disks are dealt to three hosts in turn; the group has the first six, and the blob lacks its shards on disks 1 and 4. */
class MendTargetsTest {
    private final CalmHealth health = new CalmHealth();

    private List<Long> targets(int disks, int blobNumber) {
        ClusterMap map = TestCluster.map(disks, 1, CodingScheme.RS_4_2)
                .withDisks(disk -> new DiskRow(disk.id(), disk.osd(), disk.path(), disk.incarnation(), disk.state(), 1L << 40,
                        FailureDomain.ofHost("host" + disk.id().low() % 3)));
        List<WrittenBlob.Place> good = Stream.of(2, 3, 5, 6)
                .map(disk -> new WrittenBlob.Place(disk - 1, TestCluster.disk(disk), Incarnation.of(1, disk))).toList();
        WrittenBlob blob = new WrittenBlob(TestCluster.pg(0), new BlobId(SessionId.of(1, 1), blobNumber), 1, 0, CrcList.of(new int[6]),
                good);
        return MendTargets.choose(map, map.pgs().getFirst(), blob, good, Set.of(), health).stream().map(place -> place.disk().low())
                .toList();
    }

    private void silent(int... disks) { IntStream.of(disks).mapToObj(TestCluster::disk).forEach(health.silent::add); }

    private List<List<Long>> ofManyBlobs() { return IntStream.rangeClosed(1, 60).mapToObj(blob -> targets(12, blob)).toList(); }

    @Test
    void noHostGetsAThirdShardWhileAnotherHasRoom() {
        silent(1, 4);

        assertThat(ofManyBlobs()).allSatisfy(disks -> assertThat(disks).containsExactlyInAnyOrder(7L, 10L));
    }

    @Test
    void twoHostsShareWhatTheThirdHadOnAllOfTheirDisks() {
        silent(1, 4, 7, 10);

        assertThat(ofManyBlobs()).allSatisfy(disks -> assertThat(disks).extracting(disk -> disk % 3).containsExactlyInAnyOrder(0L, 2L));
        assertThat(ofManyBlobs().stream().flatMap(List::stream)).containsOnly(8L, 9L, 11L, 12L);
    }

    @Test
    void silentDiskIsTriedForAFifthShardAndNotForASixth() {
        silent(1, 4);

        assertThat(targets(6, 1)).hasSize(1);
        assertThat(targets(7, 1)).containsExactly(7L);
    }
}
