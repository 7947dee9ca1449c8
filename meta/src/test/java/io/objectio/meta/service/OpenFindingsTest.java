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
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenFindingsTest {
    private static final DiskId DISK = new DiskId(1, 1);
    private static final long REST = OpenFindings.REST.toNanos();

    private final OpenFindings open = new OpenFindings();

    private static ClusterMap map(DiskState state, PgRow... groups) {
        OsdId osd = new OsdId("osd1");
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), List.of(new OsdRow(osd, "h:9200", OsdState.UP)),
                List.of(new DiskRow(DISK, osd, "/d", Incarnation.of(1, 1), state, 1L << 40, FailureDomain.ofHost("h"))), List.of(groups));
    }

    private ShardId resting(int blob) {
        ShardId shard = new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 1), blob), 0);
        open.add(new Finding(shard, DISK, Finding.Kind.CORRUPT));
        open.rest(shard, "no answer", 0);
        return shard;
    }

    @Test
    void isTriedAgainAfterARestWhenItsDiskIsThere() {
        ShardId shard = resting(1);
        assertThat(open.wake(map(DiskState.HEALTHY), REST - 1)).isEmpty();
        assertThat(open.wake(map(DiskState.AWAY), REST)).isEmpty();
        assertThat(open.wake(map(DiskState.HEALTHY), 2 * REST)).containsExactly(shard);
        assertThat(open.wake(map(DiskState.HEALTHY), 3 * REST)).isEmpty();
        assertThat(open.size()).isEqualTo(1);
    }

    @Test
    void noRestIsWaitedForWhileTheWokenAreMended() {
        List<ShardId> all = IntStream.rangeClosed(0, OpenFindings.MAX_WOKEN).mapToObj(this::resting).toList();
        List<ShardId> woken = open.wake(map(DiskState.HEALTHY), REST);
        assertThat(open.wake(map(DiskState.HEALTHY), REST)).isEmpty();
        woken.forEach(open::settle);
        assertThat(open.wake(map(DiskState.HEALTHY), REST)).containsExactly(all.getLast());
    }

    @Test
    void doesNotWaitForADiskThatItsSlotHasLeft() {
        ShardId shard = resting(1);
        assertThat(open.wake(withFirstSlotOn(DISK), REST)).isEmpty();
        assertThat(open.wake(withFirstSlotOn(new DiskId(1, 2)), 2 * REST)).containsExactly(shard);
        open.rest(shard, "no answer", 2 * REST);
        assertThat(open.wake(withFirstSlotOn(new DiskId(1, 2)), 3 * REST)).as("it lies on a stand-in").isEmpty();
    }

    private static ClusterMap withFirstSlotOn(DiskId disk) {
        ClusterMap away = map(DiskState.AWAY);
        return new ClusterMap(away.cluster(), away.epoch(), away.osds(), away.disks(), List.of(new PgRow(new PgId(0, 1, 1),
                CodingScheme.RS_4_2, away.epoch(),
                IntStream.range(0, 6).mapToObj(index -> Slot.of(index == 0 ? disk : new DiskId(2, index))).toList())));
    }

    @Test
    void goesWhenItsSlotHasLeftAFailedDisk() {
        resting(1);
        open.settleRebuilt(map(DiskState.FAILED, groupWith(Slot.of(new DiskId(2, 0)))));
        assertThat(open.all()).isEmpty();
    }

    @Test
    void isTriedAgainWhenAFailedDiskComesBackBeforeThat() {
        ShardId shard = resting(1);
        assertThat(open.wake(map(DiskState.FAILED, groupWith(Slot.moving(DISK, new DiskId(2, 0)))), REST)).isEmpty();
        assertThat(open.wake(map(DiskState.HEALTHY, groupWith(Slot.of(DISK))), 2 * REST)).containsExactly(shard);
    }

    private static PgRow groupWith(Slot first) {
        return new PgRow(new PgId(0, 1, 1), CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.range(0, 6).mapToObj(index -> index == 0 ? first : Slot.of(new DiskId(2, index))).toList());
    }

    @Test
    void thoseThatFailForGoodTakeTurns() {
        List<ShardId> all = IntStream.rangeClosed(0, OpenFindings.MAX_WOKEN).mapToObj(this::resting).toList();
        open.wake(map(DiskState.HEALTHY), REST).forEach(shard -> open.rest(shard, "no answer", REST));
        assertThat(open.wake(map(DiskState.HEALTHY), 2 * REST)).hasSize(OpenFindings.MAX_WOKEN).startsWith(all.getLast());
    }
}
