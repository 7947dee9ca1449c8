package io.objectio.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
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
import io.objectio.common.placement.GroupSize;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeMapTest {
    /** Groups are still made for disks that are added or away: a quarter more. */
    @Test
    void theMostGroupsFitInAFrameThoughEachOfThemMoves() {
        List<DiskRow> disks = IntStream.range(0, 2_000)
                .mapToObj(number -> new DiskRow(new DiskId(1, number), new OsdId("osd" + number / 20),
                        "/srv/objectio/disk" + number, Incarnation.of(1, 1), DiskState.HEALTHY, 1L << 44,
                        FailureDomain.ofHost("host" + number / 20)))
                .toList();
        Slot moving = new Slot(disks.get(6).id(), Optional.of(disks.get(7).id()), Optional.of(new BlobId(SessionId.of(1, 1), 1)));
        List<Slot> slots = IntStream.range(0, 6).mapToObj(index -> index == 0 ? moving : Slot.of(disks.get(index).id())).toList();
        List<PgRow> groups = IntStream.rangeClosed(1, GroupSize.MOST_GROUPS)
                .mapToObj(number -> new PgRow(new PgId(0, 1, number), CodingScheme.RS_4_2, Epoch.of(1, 1), slots)).toList();
        FieldWriter out = new FieldWriter();

        ClusterCodec.putMap(out, new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), List.of(), disks, groups,
                groups.stream().map(PgRow::id).collect(Collectors.toSet())));

        assertThat(out.length()).isLessThan(FrameHeader.MAX_FIELDS_BYTES);
    }
}
