package io.objectio.meta.state;

import io.objectio.meta.command.Command.DamagedShard;
import io.objectio.common.id.BlobId;
import java.util.List;

/**
 * A blob with shards that could not be made again, as the disks are now.
 *
 * @param shards those that have not come to another disk since
 * @param gone   how many shards are not there at all, as the counts of the state have it
 * @param bad    how many are not there or damaged
 * @param m      how many it can spare
 * @param owners objects that have bytes in it
 */
public record DamagedBlob(BlobId blob, List<DamagedShard> shards, int gone, int bad, int m, int owners) {
    public DamagedBlob { shards = List.copyOf(shards); }

    boolean lost() { return bad > m; }

    /** Does something damaged lie beside as many shards as it takes, of which nothing bad is known? */
    public boolean mayBeMended() {
        return bad > gone && !lost();
    }
}
