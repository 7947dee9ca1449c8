package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.RepairPlanner;
import java.util.List;
import java.util.Set;

/**
 * What {@code repair status} counts as completed: the objects of blobs that lacked a shard and are known to lack none now. Several tasks may work on
 * a blob, and only the last counts it; what a drain moves was whole before.
 *
 * @param group as it was before the work
 * @param bad   shards that were found damaged or absent
 * @param good  shards that were made, and are where meta has them now
 */
record Completed(ClusterMap map, PgRow group, Set<ShardId> bad, Set<ShardId> good) {
    void count(List<BlobPlan> plans, WorkerFigures figures) {
        plans.stream().map(BlobPlan::blob).filter(this::madeWhole).forEach(blob -> figures.whole(blob.owners()));
    }

    private boolean madeWhole(RepairBlob blob) {
        boolean lacked = false;
        for (int index = 0; index < group.slots().size(); index++) {
            ShardId shard = new ShardId(group.id(), blob.row().blob(), index);
            if (bad.contains(shard) || RepairPlanner.place(group, blob, index).filter(map::there).isEmpty()) {
                if (!good.contains(shard)) {
                    return false;
                }
                lacked = true;
            }
        }
        return lacked;
    }
}
