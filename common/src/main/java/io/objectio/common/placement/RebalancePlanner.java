package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Which good shards to move so that those of a group stand far apart, and all disks are about equally full for their size. A pure function of the map and of what groups hold.
 *
 * <p>First, each group that is crowded, as repair leaves it after a host was away, gives a slot to the emptiest disk that is further from its others.
 *
 * <p>Then again and again a slot of the fullest disk goes to the emptiest one that may have it: the largest slot after which the pair is more even than
 * before. A group is moved once in a plan. It ends when the fullest and the emptiest disk differ by less than a tenth of the middle, or nothing helps.
 * Shards come closer together only to relieve a disk that is short of room (docs/decisions/0026).
 */
public final class RebalancePlanner {
    /** Nobody gains from a perfect balance, and each move is work for three disks. */
    private static final double EVEN_ENOUGH = 0.1;
    private static final int MAX_MOVES = 2_000;
    /**
     * Shares of a disk. To spread a group it is filled up to the first, and further only where that evens out too. It is relieved by crowding a group above
     * the second. So no plan undoes the last.
     */
    private static final double ROOMY = 0.7;
    private static final double SHORT_OF_ROOM = 0.8;

    private final ClusterMap map;
    private final ToLongFunction<PgId> shardBytes;
    /** The groups that each disk may still give a slot of. None once it has found no taker: takers only get fuller. */
    private final Map<DiskId, Map<PgId, PgRow>> offered = new HashMap<>();
    private final Map<DiskId, Long> bytes = new HashMap<>();
    private final List<DiskRow> disks;
    private final Map<FailureDomain, List<DiskRow>> hosts;
    private final SpreadBounds bounds;
    private final List<SlotMove> moves = new ArrayList<>();

    private RebalancePlanner(ClusterMap map, ToLongFunction<PgId> shardBytes) {
        this.map = map;
        this.bounds = new SpreadBounds(map);
        this.shardBytes = shardBytes;
        this.disks = map.disks().stream().filter(disk -> inService(map, disk) && disk.capacityBytes() > 0).toList();
        this.hosts = disks.stream().collect(Collectors.groupingBy(DiskRow::domain));
        map.pgs().stream().filter(pg -> !pg.moving()).forEach(pg -> pg.slots().forEach(slot -> offeredBy(slot.current()).put(pg.id(), pg)));
        map.pgs().forEach(pg -> pg.slots().forEach(slot -> bytes.merge(slot.current(), shardBytes.applyAsLong(pg.id()), Long::sum)));
    }

    /** shardBytes: of all shards of one slot of the group. */
    public static List<SlotMove> plan(ClusterMap map, ToLongFunction<PgId> shardBytes) {
        RebalancePlanner planner = new RebalancePlanner(map, shardBytes);
        planner.spread(map.pgs(), _ -> true);
        while (planner.moves.size() < MAX_MOVES && planner.step()) {
            // one move more
        }
        return planner.moves.stream().limit(MAX_MOVES).toList();
    }

    /** The first part of a plan, for some of the groups: one of the allowed moves for each that can stand further apart. */
    public static List<SlotMove> spread(ClusterMap map, ToLongFunction<PgId> shardBytes, Predicate<PgId> groups,
            Predicate<SlotMove> allowed) {
        List<PgRow> some = map.pgs().stream().filter(pg -> groups.test(pg.id())).toList();
        if (some.isEmpty()) {
            return List.of();
        }
        RebalancePlanner planner = new RebalancePlanner(map, shardBytes);
        planner.spread(some, allowed);
        return List.copyOf(planner.moves);
    }

    /** Is the slot on its way to a disk that takes shards, and is further from the others of the group? */
    public static boolean spreads(ClusterMap map, PgRow pg, int slot) {
        Optional<DiskRow> from = pg.slots().get(slot).previous().flatMap(map::disk);
        Optional<DiskRow> to = map.disk(pg.slots().get(slot).current()).filter(disk -> map.writable(disk.id()));
        return from.isPresent() && to.isPresent()
                && TargetPlanner.lonelier(TargetPlanner.others(map, pg, slot), to.get().domain(), from.get().domain());
    }

    /** Is the disk part of plans? One that is FULL or SUSPECT only gives. */
    public static boolean inService(ClusterMap map, DiskRow disk) {
        return map.there(disk.id()) && disk.state() != DiskState.DRAINING;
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

    private Map<PgId, PgRow> offeredBy(DiskId disk) { return offered.computeIfAbsent(disk, _ -> new LinkedHashMap<>()); }

    private double fill(DiskRow disk, long more) { return (double) (bytes.getOrDefault(disk.id(), 0L) + more) / disk.capacityBytes(); }

    private void spread(List<PgRow> groups, Predicate<SlotMove> allowed) {
        for (PgRow pg : groups) {
            List<DiskRow> own = pg.slots().stream().flatMap(slot -> map.disk(slot.current()).stream()).filter(disk -> inService(map, disk))
                    .toList();
            if (shardBytes.applyAsLong(pg.id()) > 0 && !pg.moving() && own.size() == pg.slots().size()) {
                own.stream().filter(from -> bounds.crowded(pg, own.indexOf(from), from.id())).sorted(byFill().reversed())
                        .flatMap(from -> furtherApart(pg, own.indexOf(from), from, allowed).stream()).findFirst()
                        .ifPresent(this::take);
            }
        }
    }

    /** To the emptiest disk. What is dear is asked last, and of a host once. */
    private Optional<SlotMove> furtherApart(PgRow pg, int slot, DiskRow from, Predicate<SlotMove> allowed) {
        long size = shardBytes.applyAsLong(pg.id());
        List<DiskRow> others = TargetPlanner.others(map, pg, slot);
        Function<DiskRow, SlotMove> moveTo = to -> new SlotMove(pg.id(), slot, from.id(), to.id());
        return hosts.entrySet().stream().filter(host -> TargetPlanner.lonelier(others, host.getKey(), from.domain()))
                .flatMap(host -> host.getValue().stream())
                .filter(to -> to.state() != DiskState.SUSPECT && map.writable(to.id()) && allowed.test(moveTo.apply(to))
                        && (fill(to, size) <= ROOMY || fill(to, size) < fill(from, 0)))
                .sorted(byFill()).filter(to -> bounds.mayTake(pg, slot, to.id())).findFirst().map(moveTo);
    }

    private Comparator<DiskRow> byFill() { return Comparator.<DiskRow>comparingDouble(disk -> fill(disk, 0)).thenComparing(DiskRow::id); }

    private boolean step() {
        List<DiskRow> emptiestFirst = disks.stream().sorted(byFill()).toList();
        if (emptiestFirst.size() < 2) {
            return false;
        }
        double middle = disks.stream().mapToDouble(disk -> fill(disk, 0)).average().orElse(0);
        for (DiskRow from : emptiestFirst.reversed()) {
            for (DiskRow to : emptiestFirst) {
                if (offeredBy(from.id()).isEmpty() || fill(from, 0) - fill(to, 0) < EVEN_ENOUGH * middle || middle == 0) {
                    break;
                }
                Optional<SlotMove> move = best(from, to);
                if (move.isPresent()) {
                    take(move.get());
                    return true;
                }
            }
            offeredBy(from.id()).clear();
        }
        return false;
    }

    private Optional<SlotMove> best(DiskRow from, DiskRow to) {
        Optional<SlotMove> best = Optional.empty();
        long most = 0;
        for (PgRow pg : offeredBy(from.id()).values()) {
            long size = shardBytes.applyAsLong(pg.id());
            boolean helps = to.state() != DiskState.SUSPECT && size > most && fill(to, size) < fill(from, 0);
            for (int index = 0; helps && index < pg.slots().size(); index++) {
                if (pg.slots().get(index).current().equals(from.id()) && (fill(from, 0) > SHORT_OF_ROOM || !crowds(pg, index, from, to))
                        && bounds.mayTake(pg, index, to.id())) {
                    best = Optional.of(new SlotMove(pg.id(), index, from.id(), to.id()));
                    most = size;
                }
            }
        }
        return best;
    }

    private boolean crowds(PgRow pg, int slot, DiskRow from, DiskRow to) {
        return TargetPlanner.lonelier(TargetPlanner.others(map, pg, slot), from.domain(), to.domain());
    }

    private void take(SlotMove move) {
        moves.add(move);
        long size = shardBytes.applyAsLong(move.pg());
        bytes.merge(move.from(), -size, Long::sum);
        bytes.merge(move.to(), size, Long::sum);
        map.pg(move.pg()).orElseThrow().slots().forEach(slot -> offeredBy(slot.current()).remove(move.pg()));
    }
}
