package io.objectio.meta.state;

import io.objectio.common.id.PgId;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * What is counted in the batches that change the rows.
 *
 * @param missing missing.get(n): (blob, owner) pairs of which n shards are MISSING, or on a disk that is FAILED, AWAY or of a DOWN OSD; n = 0..m.
 *                Where a slot moves, a shard counts as there if either disk has it and is there
 * @param lost    pairs with more than m such shards
 * @param garbage blobs without owner
 * @param groups  load of each group
 */
public record Counts(long buckets, long objects, long bytes, List<Long> missing, long lost, long garbage, Map<PgId, Load> groups) {
    public Counts {
        missing = List.copyOf(missing);
        groups = Map.copyOf(groups);
    }

    /** The same, with the damaged shards of these blobs taken for missing ones. */
    public Counts with(List<DamagedBlob> damaged) {
        CountCatalog.Tally tally = new CountCatalog.Tally(missing.size() - 1);
        Collections.copy(tally.missing, missing);
        for (DamagedBlob blob : damaged) {
            tally.add(blob.gone(), blob.m(), new BlobSum(-blob.owners(), 0, 0, 0));
            tally.add(blob.bad(), blob.m(), new BlobSum(blob.owners(), 0, 0, 0));
        }
        return new Counts(buckets, objects, bytes, tally.missing, lost + tally.lost, garbage, groups);
    }

    /** Blobs of a group and their plain bytes. */
    public record Load(long blobs, long bytes) {}
}
