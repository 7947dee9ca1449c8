package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.PgId;

/** The blobs of a group that have their shards in the same places. */
record Loss(PgId pg, Slots slots, BlobSum sum) {
    /** By the disks as this map has them; group: its row there. */
    GroupLoss judged(ClusterMap map, PgRow group) {
        int gone = slots.gone(map, group);
        return new GroupLoss(Integer.bitCount(gone), Integer.bitCount(slots.missing()), slots.elsewhere().size(),
                slots.settled(), sum.pairs(), sum.garbage(), slots.placeable(map, group, gone));
    }
}
