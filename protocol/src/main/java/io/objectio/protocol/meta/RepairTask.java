package io.objectio.protocol.meta;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import java.util.List;

/**
 * A piece of repair work that is leased to a repair manager. It only says where to look: the worker reads the rows anew, and each of its results
 * is compared with the state, so that a task done twice or late does no harm.
 */
public sealed interface RepairTask {
    /** Names the lease; never given out twice by one leader. */
    long lease();

    /** How many more shards the most endangered blob of it can lose; 0: the next loss is data. Below 0: fewer than k are counted as good. */
    int spares();

    /** The next stretch of a group's moving slots, from their cursors on. */
    record Move(long lease, int spares, PgId pg) implements RepairTask {}

    /** Blobs of a group that lack at least this many shards, behind no cursor. gone = 0: also those that only have shards elsewhere. */
    record Exceptions(long lease, int spares, PgId pg, int gone) implements RepairTask {}

    /** Shards that somebody doubts: read them where they should be, rebuild what is not good. */
    record Check(long lease, int spares, List<CheckedBlob> blobs) implements RepairTask {
        /** The spares of a check that an operator waits for. */
        public static final int ASKED = -1;
        /** The spares of a pass's check. */
        public static final int OF_PASS = Integer.MAX_VALUE;

        public Check { blobs = List.copyOf(blobs); }

        /** Then the leader remembers the doubt until the shards are good. */
        public boolean ofFindings() {
            return spares != ASKED && spares != OF_PASS;
        }
    }

    /** indexes: the doubted shards. */
    record CheckedBlob(PgId pg, BlobId blob, List<Integer> indexes) {
        public CheckedBlob { indexes = List.copyOf(indexes); }

        public List<ShardId> shards() { return indexes.stream().map(index -> new ShardId(pg, blob, index)).toList(); }
    }
}
