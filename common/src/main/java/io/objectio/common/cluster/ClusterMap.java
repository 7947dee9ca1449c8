package io.objectio.common.cluster;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All OSDs, disks and placement groups as of one epoch. Readers may work with an old one; a commit is judged by meta's own. */
public final class ClusterMap {
    private final ClusterId cluster;
    private final Epoch epoch;
    private final Map<OsdId, OsdRow> osds;
    private final Map<DiskId, DiskRow> disks;
    private final List<OsdRow> osdsById;
    private final List<DiskRow> disksById;
    private final List<DiskRow> writableDisks;
    private final Groups groups;

    /** They are many, and are shared by the maps of {@link #withDisks}. */
    private record Groups(Map<PgId, PgRow> byId, List<PgRow> inOrder, Set<PgId> full, List<PgRow> open) {
        static Groups of(List<PgRow> pgs, Set<PgId> full) {
            List<PgRow> inOrder = pgs.stream().sorted(Comparator.comparing(PgRow::id)).toList();
            return new Groups(pgs.stream().collect(Collectors.toUnmodifiableMap(PgRow::id, Function.identity())), inOrder, Set.copyOf(full),
                    full.isEmpty() ? inOrder : inOrder.stream().filter(pg -> !full.contains(pg.id())).toList());
        }
    }

    /** None of the groups is full. */
    public ClusterMap(ClusterId cluster, Epoch epoch, List<OsdRow> osds, List<DiskRow> disks, List<PgRow> pgs) {
        this(cluster, epoch, osds, disks, pgs, Set.of());
    }

    public ClusterMap(ClusterId cluster, Epoch epoch, List<OsdRow> osds, List<DiskRow> disks, List<PgRow> pgs, Set<PgId> full) {
        this(cluster, epoch, osds, disks, Groups.of(pgs, full));
    }

    private ClusterMap(ClusterId cluster, Epoch epoch, List<OsdRow> osds, List<DiskRow> disks, Groups groups) {
        this.cluster = cluster;
        this.epoch = epoch;
        this.osds = osds.stream().collect(Collectors.toUnmodifiableMap(OsdRow::id, Function.identity()));
        this.disks = disks.stream().collect(Collectors.toUnmodifiableMap(DiskRow::id, Function.identity()));
        this.osdsById = osds.stream().sorted(Comparator.comparing(OsdRow::id)).toList();
        this.disksById = disks.stream().sorted(Comparator.comparing(DiskRow::id)).toList();
        this.writableDisks = disksById.stream().filter(disk -> writable(disk.id())).toList();
        this.groups = groups;
    }

    public ClusterId cluster() { return cluster; }

    public Epoch epoch() { return epoch; }

    public List<OsdRow> osds() { return osdsById; }

    public List<DiskRow> disks() { return disksById; }

    /** Those that are {@link #writable}. */
    public List<DiskRow> writableDisks() { return writableDisks; }

    public List<PgRow> pgs() { return groups.inOrder(); }

    /** Groups that get new blobs only where no other will do. */
    public Set<PgId> full() { return groups.full(); }

    /** The others. */
    public List<PgRow> open() { return groups.open(); }

    public Optional<OsdRow> osd(OsdId id) { return Optional.ofNullable(osds.get(id)); }

    public Optional<DiskRow> disk(DiskId id) { return Optional.ofNullable(disks.get(id)); }

    public Optional<PgRow> pg(PgId id) { return Optional.ofNullable(groups.byId().get(id)); }

    /** Is the disk there for new shards: known, in a writable state, on an OSD that is UP? */
    public boolean writable(DiskId id) {
        DiskRow disk = disks.get(id);
        return disk != null && disk.state().writable() && osdUp(disk);
    }

    /** Is it worth asking the disk for a shard? */
    public boolean readable(DiskId id) {
        DiskRow disk = disks.get(id);
        return disk != null && disk.state().readable() && osdUp(disk);
    }

    /** Do the bytes that a disk has count as there at this moment? Those of a FAILED one may lack what it acknowledged last. */
    public boolean there(DiskId id) {
        DiskRow disk = disks.get(id);
        return disk != null && disk.state() != DiskState.FAILED && readable(id);
    }

    /** What if: the same map with disks as the function makes them. */
    public ClusterMap withDisks(UnaryOperator<DiskRow> change) {
        return new ClusterMap(cluster, epoch, osds(), disks().stream().map(change).toList(), groups);
    }

    /** This map at the epoch of the other one, whose rows are added or take the place of those with their ids. That says which of its groups are full. */
    public ClusterMap withRowsOf(ClusterMap newer) {
        return new ClusterMap(newer.cluster, newer.epoch,
                Stream.concat(osds().stream().filter(osd -> newer.osd(osd.id()).isEmpty()), newer.osds().stream()).toList(),
                Stream.concat(disks().stream().filter(disk -> newer.disk(disk.id()).isEmpty()), newer.disks().stream()).toList(),
                Stream.concat(pgs().stream().filter(pg -> newer.pg(pg.id()).isEmpty()), newer.pgs().stream()).toList(),
                Stream.concat(full().stream().filter(pg -> newer.pg(pg).isEmpty()), newer.full().stream()).collect(Collectors.toSet()));
    }

    public Writability writability(PgRow pg) {
        long away = pg.slots().stream().filter(slot -> !writable(slot.current())).count();
        return away == 0 ? Writability.WRITABLE : away == 1 && pg.scheme().m() > 1 ? Writability.WRITABLE_DEGRADED : Writability.READ_ONLY;
    }

    private boolean osdUp(DiskRow disk) {
        OsdRow osd = osds.get(disk.osd());
        return osd != null && osd.state() == OsdState.UP;
    }
}
