package io.objectio.protocol.osd;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import java.util.List;

/**
 * A blob of which shards are to be made anew.
 *
 * @param blobLength bytes of the blob, 1 to 64 MiB
 * @param pgEpoch    of the group's row that the sender has; older than the OSD knows: STALE_EPOCH
 * @param shardCrcs  of the commit, one for each of the k + m shards; what is rebuilt must have them, and so must what it is rebuilt from
 * @param sources    where shards may be readable, those to ask first in front; several of one index are tried one after another. One with a
 *                   target's index is copied instead of decoded, if it can be read and is among the first k indexes
 * @param targets    where shards are to be, at least one; the OSD asked passes on those that are not for the disk of the request. No
 *                   index twice
 */
public record RebuildBlob(PgId pg, BlobId blob, long blobLength, Epoch pgEpoch, CrcList shardCrcs, CodingScheme scheme, List<Place> sources,
        List<Place> targets) {
    /** Shard index on a disk of the OSD at that address. */
    public record Place(int index, DiskId disk, String address) {}

    public RebuildBlob {
        sources = List.copyOf(sources);
        targets = List.copyOf(targets);
    }
}
