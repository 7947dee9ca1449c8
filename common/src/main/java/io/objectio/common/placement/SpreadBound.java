package io.objectio.common.placement;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.id.CodingScheme;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How many shards of a group one failure domain may hold, so that the loss of any one is survived: m, at the widest level at which disks stand in so
 * many domains that this is possible. Narrower domains lie within the wider ones and keep to it by themselves. Pure.
 *
 * <p>Worked example, 4+2: three racks of many disks: two shards in each. Two racks of two hosts: no rack can be spared, so at most two on each host.
 *
 * @param level where it binds; empty: there are too few domains of every kind
 */
public record SpreadBound(Optional<DomainLevel> level, int most) {
    /** For groups on these disks. */
    public static SpreadBound of(Collection<DiskRow> disks, CodingScheme scheme) {
        for (DomainLevel level : DomainLevel.values()) {
            Map<List<String>, Long> inDomain = disks.stream().collect(Collectors.groupingBy(level::of, Collectors.counting()));
            if (inDomain.values().stream().mapToLong(count -> Math.min(count, scheme.m())).sum() >= scheme.shardCount()) {
                return new SpreadBound(Optional.of(level), scheme.m());
            }
        }
        return new SpreadBound(Optional.empty(), scheme.m());
    }

    /** For writes that would fail otherwise: one shard more in each domain, none of which can be spared then. */
    public SpreadBound loosened() {
        return new SpreadBound(level, most + 1);
    }

    /** May the disk take one more shard, where the others are on those disks? */
    public boolean allows(Collection<DiskRow> others, DiskRow disk) {
        if (level.isEmpty()) {
            return true;
        }
        int there = 0;
        for (DiskRow other : others) {
            there += level.get().together(other, disk) ? 1 : 0;
        }
        return there < most;
    }

    /** False only if it {@link #allows} none of the disks that stand together with this one at that level. */
    boolean mayAllowIn(DomainLevel domain, Collection<DiskRow> others, DiskRow disk) {
        return level.filter(own -> own.compareTo(domain) > 0).isPresent() || allows(others, disk);
    }

    /** How many shards on these disks would have to move for each domain to keep to it. */
    public long excess(Collection<DiskRow> disks) {
        return level.isEmpty()
                ? 0
                : disks.stream().collect(Collectors.groupingBy(level.get()::of, Collectors.counting())).values().stream()
                        .mapToLong(count -> Math.max(0, count - most)).sum();
    }
}
