package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.DiskFills.Fill;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.DoublePredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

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

    /** A slot that could leave its disk. others: where the rest of its group is. */
    private record Offer(PgRow pg, int slot, Fill from, long size, List<DiskRow> others) {}

    private record Deal(Offer offer, Fill to) {}

    private final ClusterMap map;
    private final ToLongFunction<PgId> shardBytes;
    private final SpreadBounds bounds;
    private final DiskFills fills;
    private final Map<PgId, SlotMove> moves = new LinkedHashMap<>();

    private RebalancePlanner(ClusterMap map, ToLongFunction<PgId> shardBytes, Predicate<DiskId> takers) {
        this.map = map;
        this.shardBytes = shardBytes;
        this.bounds = new SpreadBounds(map);
        Map<DiskId, Long> bytes = bytesAfter(map, shardBytes, List.of());
        this.fills = new DiskFills(map.disks().stream().filter(disk -> inService(map, disk) && disk.capacityBytes() > 0).toList(),
                disk -> bytes.getOrDefault(disk, 0L),
                disk -> disk.state() != DiskState.SUSPECT && map.writable(disk.id()) && takers.test(disk.id()));
    }

    /** shardBytes: of all shards of one slot of the group. */
    public static List<SlotMove> plan(ClusterMap map, ToLongFunction<PgId> shardBytes) {
        RebalancePlanner planner = new RebalancePlanner(map, shardBytes, _ -> true);
        planner.spread(map.pgs(), (_, _) -> true, MAX_MOVES);
        planner.evenOut();
        return List.copyOf(planner.moves.values());
    }

    /** The first part of a plan, for some of the groups: a move for each that can stand further apart. */
    public static List<SlotMove> spread(ClusterMap map, ToLongFunction<PgId> shardBytes, Predicate<PgId> groups) {
        return spread(map, shardBytes, groups, (_, _) -> true, _ -> true);
    }

    /** The same where only some of their slots may move, and only to some disks. */
    public static List<SlotMove> spread(ClusterMap map, ToLongFunction<PgId> shardBytes, Predicate<PgId> groups,
            BiPredicate<PgId, Integer> slots, Predicate<DiskId> takers) {
        List<PgRow> some = map.pgs().stream().filter(pg -> groups.test(pg.id())).toList();
        if (some.isEmpty()) {
            return List.of();
        }
        RebalancePlanner planner = new RebalancePlanner(map, shardBytes, takers);
        planner.spread(some, slots, some.size());
        return List.copyOf(planner.moves.values());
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

    private boolean movable(PgRow pg) { return !pg.moving() && shardBytes.applyAsLong(pg.id()) > 0 && !moves.containsKey(pg.id()); }

    private Offer offer(PgRow pg, Fill from) {
        int slot = pg.slots().indexOf(Slot.of(from.disk().id()));
        return new Offer(pg, slot, from, shardBytes.applyAsLong(pg.id()), TargetPlanner.others(map, pg, slot));
    }

    private void spread(List<PgRow> groups, BiPredicate<PgId, Integer> slots, int maxMoves) {
        for (PgRow pg : groups) {
            List<Fill> own = pg.slots().stream().flatMap(slot -> fills.of(slot.current()).stream()).sorted(Comparator.reverseOrder())
                    .toList();
            if (moves.size() < maxMoves && movable(pg) && own.size() == pg.slots().size()) {
                own.stream().map(from -> offer(pg, from)).filter(offer -> slots.test(pg.id(), offer.slot()))
                        .flatMap(offer -> furtherApart(offer).stream()).findFirst().ifPresent(this::take);
            }
        }
    }

    private Optional<Deal> furtherApart(Offer offer) {
        DoublePredicate hasRoom = share -> share <= ROOMY || share < offer.from().share();
        return deal(offer, closer -> closer < 0, hasRoom, hasRoom);
    }

    private void evenOut() {
        // The groups that each disk may still give a slot of. None once it has found no taker: takers only get fuller.
        Map<DiskId, List<PgRow>> offered = new HashMap<>();
        map.pgs().forEach(pg -> pg.slots().forEach(slot -> offered.computeIfAbsent(slot.current(), _ -> new ArrayList<>()).add(pg)));
        while (moves.size() < MAX_MOVES && relieveTheFullest(offered)) {
            // one move more
        }
    }

    private boolean relieveTheFullest(Map<DiskId, List<PgRow>> offered) {
        double gap = EVEN_ENOUGH * fills.meanShare();
        for (Fill from : fills.fullestFirst()) {
            IntPredicate mayStand = closer -> closer <= 0 || from.share() > SHORT_OF_ROOM;
            Optional<Deal> best = offered.getOrDefault(from.disk().id(), List.of()).stream().filter(this::movable)
                    .flatMap(pg -> deal(offer(pg, from), mayStand, now -> from.share() - now >= gap, then -> then < from.share()).stream())
                    .min(Comparator.comparing(Deal::to).thenComparingLong(deal -> -deal.offer().size()));
            if (best.isPresent()) {
                take(best.get());
                return true;
            }
            offered.remove(from.disk().id());
        }
        return false;
    }

    /**
     * With the emptiest disk that keeps to the bound.
     *
     * @param mayStand asked with {@link TargetPlanner#closer}
     * @param now      asked with the share of the disk that is full; then: the same once it has the slot
     */
    private Optional<Deal> deal(Offer offer, IntPredicate mayStand, DoublePredicate now, DoublePredicate then) {
        SpreadBound bound = bounds.of(offer.pg().scheme());
        FailureDomain here = offer.from().disk().domain();
        return fills.emptiestTaker(
                (level, disk) -> mayStand.test(TargetPlanner.closer(offer.others(), level, disk.domain(), here))
                        && bound.mayAllowIn(level, offer.others(), disk),
                to -> now.test(to.share()),
                to -> then.test(to.shareWith(offer.size())) && !offer.pg().names(to.disk().id()) && bound.allows(offer.others(), to.disk()))
                .map(to -> new Deal(offer, to));
    }

    private void take(Deal deal) {
        Offer offer = deal.offer();
        moves.put(offer.pg().id(), new SlotMove(offer.pg().id(), offer.slot(), offer.from().disk().id(), deal.to().disk().id()));
        fills.move(offer.from(), deal.to(), offer.size());
    }
}
