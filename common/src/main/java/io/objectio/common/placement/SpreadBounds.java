package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import java.util.HashMap;
import java.util.Map;

/** The {@link SpreadBound}s of one map, for who goes through all its groups: each takes a look at every disk, and is worked out once. One thread. */
public final class SpreadBounds {
    private final ClusterMap map;
    private final Map<CodingScheme, SpreadBound> known = new HashMap<>();

    public SpreadBounds(ClusterMap map) { this.map = map; }

    /** As {@link TargetPlanner#bound}. */
    public SpreadBound of(CodingScheme scheme) {
        return known.computeIfAbsent(scheme, _ -> TargetPlanner.bound(map, scheme));
    }

    /**
     * Is a shard of the slot misplaced on that disk: are there so many others in its domain that the loss of it could not be survived, though the
     * disks allow better?
     */
    public boolean misplaced(PgRow pg, int slot, DiskId on) {
        return map.disk(on).filter(disk -> !of(pg.scheme()).allows(TargetPlanner.others(map, pg, slot), disk)).isPresent();
    }
}
