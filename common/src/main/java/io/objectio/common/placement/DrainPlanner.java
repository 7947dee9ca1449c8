package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Where the shards of disks go that are to be emptied, before it is done: much as the leader will choose. Pure. */
public final class DrainPlanner {
    /** A slot that goes to another disk; without one there is none for it. fits: that disk has room for it beside the slots before. */
    public record Move(PgId pg, int slot, DiskId from, Optional<DiskId> to, boolean fits) {}

    private DrainPlanner() {}

    /** The map as it is when the disks drain; those that are FAILED stay so. */
    public static ClusterMap draining(ClusterMap map, Set<DiskId> leaving) {
        return map.withDisks(disk -> leaving.contains(disk.id()) && disk.state() != DiskState.FAILED
                ? disk.withState(DiskState.DRAINING)
                : disk);
    }

    /** The map when the moves are done and the disks are out; slots without a place stay where they are. */
    public static ClusterMap after(ClusterMap map, List<Move> moves, Set<DiskId> leaving) {
        Map<PgId, PgRow> groups = new LinkedHashMap<>();
        map.pgs().forEach(pg -> groups.put(pg.id(), pg));
        moves.forEach(move -> move.to().ifPresent(
                to -> groups.computeIfPresent(move.pg(), (_, pg) -> pg.with(move.slot(), Slot.of(to), pg.epoch()))));
        return new ClusterMap(map.cluster(), map.epoch(), map.osds(),
                map.disks().stream().filter(disk -> !leaving.contains(disk.id())).toList(),
                List.copyOf(groups.values()), map.full());
    }

    /** In order of group and slot. Slots that are on their way from such a disk already are not in it. */
    public static List<Move> plan(ClusterMap before, Set<DiskId> leaving) {
        return plan(before, leaving, _ -> Long.MAX_VALUE, _ -> 0);
    }

    /**
     * The same where sizes are known: disks with room for a slot come first.
     *
     * @param free      bytes that a disk can take
     * @param slotBytes of all shards of one slot of a group
     */
    public static List<Move> plan(ClusterMap before, Set<DiskId> leaving, ToLongFunction<DiskRow> free, ToLongFunction<PgId> slotBytes) {
        ClusterMap map = draining(before, leaving);
        SpreadBounds bounds = new SpreadBounds(map);
        Map<DiskId, Long> coming = new HashMap<>();
        Map<DiskId, Integer> load = new HashMap<>();
        map.pgs().forEach(pg -> pg.slots().forEach(slot -> load.merge(slot.current(), 1, Integer::sum)));
        List<Move> moves = new ArrayList<>();
        for (PgRow group : map.pgs()) {
            PgRow pg = group;
            for (int index = 0; index < group.slots().size(); index++) {
                DiskId from = group.slots().get(index).current();
                if (leaving.contains(from)) {
                    long bytes = slotBytes.applyAsLong(pg.id());
                    Predicate<DiskRow> hasRoom = disk -> coming.getOrDefault(disk.id(), 0L) + bytes <= free.applyAsLong(disk);
                    Optional<DiskId> target = TargetPlanner.target(bounds, pg, index, load, hasRoom);
                    moves.add(new Move(pg.id(), index, from, target, target.flatMap(map::disk).filter(hasRoom).isPresent()));
                    if (target.isPresent()) {
                        coming.merge(target.get(), bytes, Long::sum);
                        load.merge(target.get(), 1, Integer::sum);
                        pg = pg.with(index, Slot.moving(from, target.get()), pg.epoch());
                    }
                }
            }
        }
        return moves;
    }
}
