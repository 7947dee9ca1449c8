package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.RebalancePlanner;
import io.objectio.common.placement.SlotMove;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which slots begin to move though their shards are good where they are. In this order:
 *
 * <ol>
 * <li>An operator wants it (rebalance).</li>
 * <li>It is misplaced, and there is a better disk. Or its group is empty, and a disk is further from the others: the first groups are made before all
 * hosts are there.</li>
 * <li>Its group is displaced, as after the outage of a host, and a disk that has been well for a while is further from the others (decision 0061).</li>
 * </ol>
 *
 * <p>They go to disks that have room for them, {@value #MAX_GROUPS} groups at a time, as new blobs avoid a group that moves, and none of a group in
 * which another slot is on its way. Moves that cannot go on do not count. Times are this leader's own, nanoseconds of its ticker. One thread.
 */
final class GoodMoves {
    private static final int MAX_GROUPS = 8;

    /** Disks get room without a change of the map. */
    private static final Duration JUDGE_AGAIN = Duration.ofMinutes(5);

    /** What the state has of them, and the map does not: an operator's orders, and which groups are displaced. */
    record Wishes(Set<SlotMove> ordered, Predicate<PgId> displaced) {
        /** Good while that reader is open. */
        static Wishes of(MetaReader reader) {
            return new Wishes(new LinkedHashSet<>(reader.rebalance().moves()), reader::displaced);
        }

        /** Is a slot that moves to go on, though the disk that it leaves is well? */
        boolean goesOn(ClusterMap map, PgRow pg, int index) {
            Slot slot = pg.slots().get(index);
            return ordered.contains(new SlotMove(pg.id(), index, slot.previous().orElseThrow(), slot.current()))
                    || (displaced.test(pg.id()) && RebalancePlanner.spreads(map, pg, index));
        }
    }

    private final Duration steadyAfter;
    private final Map<DiskId, Long> wellSince = new HashMap<>();
    private Set<DiskId> steady = Set.of();
    /** The map in which no good shard was found that could stand better. */
    private Optional<Epoch> wellPlaced = Optional.empty();
    private long judgedAt;

    /** steadyAfter: how long a disk is well before a displaced group moves to it. */
    GoodMoves(Duration steadyAfter) {
        this.steadyAfter = steadyAfter;
    }

    /** A new leader waits anew. */
    void forget() { wellSince.clear(); }

    /** In every round. */
    void see(ClusterMap map, long now) {
        Set<DiskId> well = map.disks().stream().filter(disk -> disk.state() == DiskState.HEALTHY && AwayDisks.up(map, disk))
                .map(DiskRow::id).collect(Collectors.toSet());
        wellSince.keySet().retainAll(well);
        well.forEach(disk -> wellSince.putIfAbsent(disk, now));
        Set<DiskId> before = steady;
        steady = well.stream().filter(disk -> now - wellSince.getOrDefault(disk, now) >= steadyAfter.toNanos()).collect(Collectors.toSet());
        if (!before.containsAll(steady) || Math.abs(now - judgedAt) > JUDGE_AGAIN.toNanos()) {
            judgedAt = now;
            wellPlaced = Optional.empty();
        }
    }

    /** empty: has the group no blobs, so that a move of that slot would end at once? */
    List<Command> begin(ClusterMap map, Wishes wishes, BiPredicate<PgRow, Integer> empty, MoveTargets targets) {
        Round round = new Round(map, targets);
        wishes.ordered().forEach(round::beginIfItCan);
        if (round.begun.isEmpty() && round.hasRoom() && wellPlaced.filter(map.epoch()::equals).isEmpty()) {
            // An order stays when it is carried out, and would undo each move back.
            Map<PgId, Integer> ordered = wishes.ordered().stream().collect(Collectors.toMap(SlotMove::pg, SlotMove::slot, Math::min));
            // Open groups first: new objects go there.
            Stream.concat(map.open().stream(), map.pgs().stream().filter(pg -> map.full().contains(pg.id())))
                    .forEach(pg -> round.placeBetter(pg, index -> !ordered.containsKey(pg.id()) && empty.test(pg, index)));
            if (round.begun.isEmpty()) {
                RebalancePlanner.spread(map, targets.slotBytes(), wishes.displaced(),
                        (pg, slot) -> !slot.equals(ordered.get(pg)), steady::contains)
                        .forEach(round::beginIfItCan);
            }
            wellPlaced = round.begun.isEmpty() ? Optional.of(map.epoch()) : Optional.empty();
        }
        return new ArrayList<>(round.begun.values());
    }

    private static final class Round {
        private final ClusterMap map;
        private final MoveTargets targets;
        private final SpreadBounds bounds;
        private final long room;
        private final Map<PgId, Command> begun = new LinkedHashMap<>();

        Round(ClusterMap map, MoveTargets targets) {
            this.map = map;
            this.targets = targets;
            this.bounds = targets.bounds();
            this.room = MAX_GROUPS - map.pgs().stream().filter(this::advances).count();
        }

        boolean hasRoom() { return begun.size() < room; }

        void beginIfItCan(SlotMove move) {
            map.pg(move.pg()).filter(pg -> mayBegin(pg) && move.stage(map, bounds) == SlotMove.Stage.WAITING && targets.takeIfItFits(move))
                    .ifPresent(pg -> begin(pg, move.slot(), move.to()));
        }

        void placeBetter(PgRow pg, Predicate<Integer> empty) {
            for (int index = 0; index < pg.slots().size() && mayBegin(pg); index++) {
                int slot = index;
                DiskId at = pg.slots().get(slot).current();
                if (map.there(at) && bounds.misplaced(pg, slot, at)) {
                    targets.takeWithRoom(pg, slot).ifPresent(to -> begin(pg, slot, to));
                } else if (map.there(at) && bounds.crowded(pg, slot, at) && empty.test(slot)) {
                    targets.takeFurtherApart(pg, slot).ifPresent(to -> begin(pg, slot, to));
                }
            }
        }

        private boolean mayBegin(PgRow pg) { return hasRoom() && !pg.moving() && !begun.containsKey(pg.id()) && readable(pg); }

        private void begin(PgRow pg, int slot, DiskId to) {
            begun.put(pg.id(), new Command.BeginMove(pg.id(), slot, pg.slots().get(slot).current(), to, pg.epoch()));
        }

        /** Not so where its shards wait at a FULL disk, or too few of its disks are there: that may last for good. */
        private boolean advances(PgRow pg) {
            return pg.slots().stream()
                    .anyMatch(slot -> slot.moving() && (map.writable(slot.current()) || slot.previous().filter(map::there).isEmpty()))
                    && readable(pg);
        }

        private boolean readable(PgRow pg) {
            return pg.slots().stream().filter(slot -> map.there(slot.previous().orElse(slot.current()))).count() >= pg.scheme().k();
        }
    }
}
