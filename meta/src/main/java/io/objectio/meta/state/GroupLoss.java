package io.objectio.meta.state;

import io.objectio.common.cluster.PgRow;

/**
 * Blobs of a group that lack the same: out of the counts, not of a scan.
 *
 * @param gone      shards that each of them lacks: MISSING rows, and slots whose disk does not count as there
 * @param missing   of these, those with a MISSING row
 * @param elsewhere shards that each has on another disk than its group says
 * @param settled   a bit for each moving slot that has passed them, and of which they have no row
 * @param pairs     (blob, owner) pairs
 * @param garbage   blobs without owner
 * @param placeable false where no disk could take a shard that they lack or have on a stand-in
 */
public record GroupLoss(int gone, int missing, int elsewhere, int settled, long pairs, long garbage, boolean placeable) {
    public boolean exceptions() { return missing > 0 || elsewhere > 0; }

    /** Are they unreadable now, and would a move of that slot to yet another disk forget one of their shards? */
    public boolean needsSettled(PgRow group, int slot) {
        return (pairs > 0 || garbage > 0) && gone > group.scheme().m() && (settled >>> slot & 1) != 0;
    }
}
