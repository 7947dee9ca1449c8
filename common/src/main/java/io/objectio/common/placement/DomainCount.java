package io.objectio.common.placement;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import java.util.List;

/**
 * In how many datacenters and racks, and on how many hosts, the shards of a group stand.
 *
 * <p>Worked example: six shards on five hosts of one rack are (1, 1, 5).
 */
public record DomainCount(int datacenters, int racks, int hosts) {
    /** The most that so many shards can have on those disks. */
    public static DomainCount of(List<DiskRow> disks, int shards) {
        return new DomainCount(count(disks, DomainLevel.DATACENTER, shards), count(disks, DomainLevel.RACK, shards),
                count(disks, DomainLevel.HOST, shards));
    }

    private static int count(List<DiskRow> disks, DomainLevel level, int shards) {
        return (int) disks.stream().map(level::of).distinct().limit(shards).count();
    }

    /** The greater one at each level. */
    public DomainCount max(DomainCount other) {
        return new DomainCount(Math.max(datacenters, other.datacenters), Math.max(racks, other.racks), Math.max(hosts, other.hosts));
    }

    /** At any level. */
    public boolean fewerThan(DomainCount other) { return !max(other).equals(this); }
}
