package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.SpreadBounds;

/** The blobs of a group that have their shards in the same places. */
record Loss(PgId pg, Slots slots, BlobSum sum) {
    /** By the disks as this map has them; group: its row there. */
    GroupLoss judged(ClusterMap map, SpreadBounds bounds, PgRow group) {
        int gone = slots.gone(map, group);
        // What was written to a moving slot keeps its row until after the move. Only a blob that lacks a shard is looked at for it.
        int elsewhere = (int) slots.elsewhere().stream()
                .filter(at -> gone != 0 || !at.disk().equals(group.slots().get(at.slot()).current()))
                .count();
        return new GroupLoss(Integer.bitCount(gone), Integer.bitCount(slots.missing()), elsewhere,
                slots.settled(), sum.pairs(), sum.garbage(), slots.placeable(map, bounds, group, gone));
    }
}
