package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Which good shards to move so that all disks are about equally full for their size. A pure function of the map and of what groups hold.
 *
 * <p>Again and again a slot of the fullest disk goes to the emptiest one that may have it: the largest slot after which the pair is more even than
 * before. A group is moved once in a plan. It ends when the fullest and the emptiest disk differ by less than a tenth of the middle, or nothing helps.
 */
public final class RebalancePlanner {
    /** Nobody gains from a perfect balance, and each move is work for three disks. */
    private static final double EVEN_ENOUGH = 0.1;
    private static final int MAX_MOVES = 2_000;

    private final ToLongFunction<PgId> shardBytes;
    private final Map<PgId, PgRow> groups = new LinkedHashMap<>();
    private final Map<DiskId, Long> bytes = new HashMap<>();
    private final List<DiskRow> disks;
    private final SpreadBounds bounds;
    private final List<SlotMove> moves = new ArrayList<>();

    private RebalancePlanner(ClusterMap map, ToLongFunction<PgId> shardBytes) {
        this.bounds = new SpreadBounds(map);
        this.shardBytes = shardBytes;
        this.disks = map.disks().stream().filter(disk -> map.writable(disk.id()) && disk.capacityBytes() > 0).toList();
        map.pgs().forEach(pg -> groups.put(pg.id(), pg));
        map.pgs().forEach(pg -> pg.slots().forEach(slot -> bytes.merge(slot.current(), shardBytes.applyAsLong(pg.id()), Long::sum)));
    }

    /** shardBytes: of all shards of one slot of the group. */
    public static List<SlotMove> plan(ClusterMap map, ToLongFunction<PgId> shardBytes) {
        RebalancePlanner planner = new RebalancePlanner(map, shardBytes);
        while (planner.moves.size() < MAX_MOVES && planner.step()) {
            // one move more
        }
        return List.copyOf(planner.moves);
    }

    /** What each disk holds when the moves are done. */
    public static Map<DiskId, Long> bytesAfter(ClusterMap map, ToLongFunction<PgId> shardBytes, List<SlotMove> moves) {
        Map<DiskId, Long> after = new HashMap<>();
        map.pgs().forEach(pg -> pg.slots().forEach(slot -> after.merge(slot.current(), shardBytes.applyAsLong(pg.id()), Long::sum)));
        for (SlotMove move : moves) {
            after.merge(move.from(), -shardBytes.applyAsLong(move.pg()), Long::sum);
            after.merge(move.to(), shardBytes.applyAsLong(move.pg()), Long::sum);
        }
        return after;
    }

    private double fill(DiskRow disk, long more) { return (double) (bytes.getOrDefault(disk.id(), 0L) + more) / disk.capacityBytes(); }

    private boolean step() {
        List<DiskRow> emptiestFirst = disks.stream()
                .sorted(Comparator.<DiskRow>comparingDouble(disk -> fill(disk, 0)).thenComparing(DiskRow::id))
                .toList();
        if (emptiestFirst.size() < 2) {
            return false;
        }
        double middle = disks.stream().mapToDouble(disk -> fill(disk, 0)).average().orElse(0);
        for (DiskRow from : emptiestFirst.reversed()) {
            for (DiskRow to : emptiestFirst) {
                if (fill(from, 0) - fill(to, 0) < EVEN_ENOUGH * middle || middle == 0) {
                    break;
                }
                Optional<SlotMove> move = best(from, to);
                if (move.isPresent()) {
                    take(move.get());
                    return true;
                }
            }
        }
        return false;
    }

    private Optional<SlotMove> best(DiskRow from, DiskRow to) {
        Optional<SlotMove> best = Optional.empty();
        long most = 0;
        for (PgRow pg : groups.values()) {
            long size = shardBytes.applyAsLong(pg.id());
            boolean helps = size > most && fill(to, size) < fill(from, 0) && !pg.moving() && !pg.names(to.id());
            for (int index = 0; helps && index < pg.slots().size(); index++) {
                if (pg.slots().get(index).current().equals(from.id()) && allowed(pg, index, to)) {
                    best = Optional.of(new SlotMove(pg.id(), index, from.id(), to.id()));
                    most = size;
                }
            }
        }
        return best;
    }

    private boolean allowed(PgRow pg, int slot, DiskRow to) { return !bounds.misplaced(pg, slot, to.id()); }

    private void take(SlotMove move) {
        moves.add(move);
        long size = shardBytes.applyAsLong(move.pg());
        bytes.merge(move.from(), -size, Long::sum);
        bytes.merge(move.to(), size, Long::sum);
        groups.computeIfPresent(move.pg(), (_, pg) -> pg.with(move.slot(), Slot.moving(move.from(), move.to()), pg.epoch()));
    }
}
