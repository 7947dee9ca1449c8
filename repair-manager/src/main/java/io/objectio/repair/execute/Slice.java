package io.objectio.repair.execute;

import io.objectio.common.id.CodingScheme;
import io.objectio.repair.plan.BlobPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** How much is rebuilt before meta is told. Queue and ETA know only of slices that have ended, and more urgent work waits for that end. */
final class Slice {
    /** Of shards to write: a slow disk has them in a few seconds. */
    private static final long MAX_BYTES = 64L << 20;
    /** Under a limit a slice is what that allows in this time. */
    private static final Duration LIMITED = Duration.ofSeconds(1);

    private Slice() {}

    /** The first plans; at least one, if there is any. May take one more from the iterator than it returns. */
    static List<BlobPlan> of(Iterator<BlobPlan> plans, CodingScheme scheme, Gate gate, boolean endangered) {
        long room = Math.min(MAX_BYTES, gate.bytesIn(LIMITED, endangered));
        List<BlobPlan> slice = new ArrayList<>();
        while (plans.hasNext()) {
            BlobPlan plan = plans.next();
            room -= Rebuilding.shardLength(plan, scheme) * plan.targets().size();
            if (room < 0 && !slice.isEmpty()) {
                break;
            }
            slice.add(plan);
        }
        return slice;
    }
}
