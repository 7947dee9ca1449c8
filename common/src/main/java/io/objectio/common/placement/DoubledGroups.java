package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The groups of a map that have two shards in one datacenter, rack or host, where a group that is made now has each in another. They survive the loss
 * of fewer such domains than the disks allow, so new blobs avoid them (decision 0060). Any thread.
 *
 * <p>Worked example, 4+2: a group that was made while one of six hosts was away is doubled once that host takes shards again. On five hosts none is.
 */
public final class DoubledGroups {
    private final ClusterMap map;
    private final Map<CodingScheme, Optional<DomainLevel>> apartAt = new ConcurrentHashMap<>();
    /** A gateway asks for dozens of groups with each blob. */
    private final Map<PgId, Boolean> known = new ConcurrentHashMap<>();

    /** The first question takes a look at every disk, the others at the group alone. */
    public DoubledGroups(ClusterMap map) {
        this.map = map;
    }

    public ClusterMap map() { return map; }

    /** pg: as the map has it. */
    public boolean contains(PgRow pg) {
        return known.computeIfAbsent(pg.id(), _ -> apartAt.computeIfAbsent(pg.scheme(), this::widestLevelApart)
                .filter(level -> !apart(pg.slots().stream().map(Slot::current).toList(), level)).isPresent());
    }

    /** Any one group of the placer tells: the seed decides which domains it takes, not how many. */
    private Optional<DomainLevel> widestLevelApart(CodingScheme scheme) {
        List<DiskRow> writable = map.writableDisks();
        if (writable.size() < scheme.shardCount()) {
            return Optional.empty();
        }
        List<DiskId> fresh = Placer.place(writable, SpreadBound.of(writable, scheme), 0, scheme.shardCount());
        return Stream.of(DomainLevel.DATACENTER, DomainLevel.RACK, DomainLevel.HOST).filter(level -> apart(fresh, level)).findFirst();
    }

    private boolean apart(List<DiskId> disks, DomainLevel level) {
        return disks.stream().flatMap(disk -> map.disk(disk).stream()).map(level::of).distinct().count() == disks.size();
    }
}
