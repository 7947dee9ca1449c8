package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link SpreadBound}s of one map, for who goes through all its groups: each takes a look at every disk, and is worked out once. One thread. */
public final class SpreadBounds {
    private final ClusterMap map;
    private final Map<CodingScheme, SpreadBound> known = new HashMap<>();
    /** Disks that take shards, by the domains in which the bound of a scheme binds. */
    private final Map<CodingScheme, Collection<List<DiskRow>>> writable = new HashMap<>();
    private final Set<FailureDomain> hosts = new HashSet<>();
    private final Map<List<String>, FailureDomain> hostOfEachRack = new HashMap<>();

    public SpreadBounds(ClusterMap map) { this.map = map; }

    public ClusterMap map() { return map; }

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

    /** May a good shard of the slot move to that disk now? */
    public boolean mayTake(PgRow pg, int slot, DiskId disk) {
        return map.writable(disk) && !pg.names(disk) && !misplaced(pg, slot, disk);
    }

    /** All disks that {@link #mayTake} it, in no order. */
    List<DiskRow> takers(PgRow pg, int slot) {
        return takers(pg, TargetPlanner.others(map, pg, slot)).toList();
    }

    /** The same for a shard of one blob, whose others are on those disks. A domain is judged once, not each of its disks. */
    public Stream<DiskRow> takers(PgRow pg, List<DiskRow> others) {
        SpreadBound bound = of(pg.scheme());
        return writable.computeIfAbsent(pg.scheme(), _ -> map.writableDisks().stream()
                .collect(Collectors.groupingBy(disk -> bound.level().map(level -> level.of(disk)))).values())
                .stream().filter(domain -> bound.allows(others, domain.getFirst())).flatMap(List::stream)
                .filter(disk -> !pg.names(disk.id()));
    }

    /** Is there any host on which the shard would stand {@link TargetPlanner#furtherApart}? Mostly none, which is found out without a look at the disks. */
    public boolean crowded(PgRow pg, int slot, DiskId on) {
        if (hosts.isEmpty()) {
            map.disks().forEach(disk -> hosts.add(disk.domain()));
            map.disks().forEach(disk -> hostOfEachRack.put(DomainLevel.RACK.of(disk), disk.domain()));
        }
        List<DiskRow> others = TargetPlanner.others(map, pg, slot);
        return map.disk(on).map(DiskRow::domain).filter(here -> {
            // For a shard that is alone on its host only racks and datacenters make a difference.
            boolean alone = others.stream().noneMatch(other -> other.domain().equals(here));
            return (alone ? hostOfEachRack.values() : hosts).stream().anyMatch(host -> TargetPlanner.lonelier(others, host, here));
        }).isPresent();
    }
}
