package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.GroupLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which slots begin to move, go on to another disk, end or turn back. One command for a group at a time, as each raises its epoch.
 *
 * <pre>
 * the slot             its disk                                                  then
 * at rest on A         FAILED or DRAINING                                        BeginMove, at once
 * at rest on A         AWAY, or its OSD DOWN, for a while                        BeginMove
 * A to B               one of the two is there, and not compared yet             nothing: the other may have the only copy of a shard
 * A to B, all settled  B is there, and not misplaced while A is well again       EndMove
 * A to B               A is HEALTHY or FULL again, and as good a place as B      CancelMove
 * A to B               B FAILED, or away for a while                             RetargetMove
 * A to B               B DRAINING or FULL, A is there                            RetargetMove; else the rest goes to stand-ins, as only B has what is settled
 * A to B               one of these two, A is there, no other disk (with room)   CancelMove; a drain waits for its FULL target
 * at rest on A         it would stand better on B, and nothing else begins       BeginMove: see {@link GoodMoves}
 * </pre>
 *
 * <p>While removal is stopped, a move neither ends nor turns unless one of its disks has FAILED: that may have happened in a part of the log that is lost, and the disk
 * that it would let go of has the only copies.
 *
 * <p>{@link AwayDisks} says for how long, and {@link MoveTargets} chooses the disk. Where there is none the slot waits. One thread, except for {@link #resting}.
 */
final class MovePlanning {
    /** A round of the leader's work has so many at most: the next is half a second later. */
    private static final int MAX_COMMANDS = 256;

    /**
     * Why slots are at rest on disks that are not there.
     *
     * @param waitEnds      until the first of those whose disks are waited for moves
     * @param withoutTarget how many are due, and no disk can take them
     */
    record Resting(Epoch map, Optional<Duration> waitEnds, int withoutTarget) {}

    private final AwayDisks away;
    private final GoodMoves good;
    private final Predicate<DiskRow> compared;
    private volatile Optional<Resting> resting = Optional.empty();

    /** The waits as for {@link AwayDisks} and {@link GoodMoves}. compared: of a disk that is there, do the rows know what it lacks? */
    MovePlanning(Duration shortWait, Duration flapWait, Duration longWait, Duration steadyAfter, Predicate<DiskRow> compared) {
        this.away = new AwayDisks(shortWait, flapWait, longWait);
        this.good = new GoodMoves(steadyAfter);
        this.compared = compared;
    }

    /** This node begins to lead. */
    void begin() {
        away.forget();
        good.forget();
        resting = Optional.empty();
    }

    /** As of the last plan; empty unless that was made for this map and left it as it is. */
    Optional<Resting> resting(ClusterMap map) {
        return resting.filter(last -> last.map().equals(map.epoch()));
    }

    /**
     * The next commands.
     *
     * @param losses   what blobs of a group lack
     * @param complete has the move of that slot nothing left to do, or would it have none?
     * @param wishes   why good shards may have to move
     * @param removes  removal is not stopped
     * @param now      nanoseconds of a ticker
     */
    List<Command> plan(ClusterMap map, Function<PgRow, List<GroupLoss>> losses, BiPredicate<PgRow, Integer> complete,
            GoodMoves.Wishes wishes,
            MoveTargets.Sizes sizes, boolean removes, long now) {
        away.see(map, now);
        good.see(map, now);
        MoveTargets targets = new MoveTargets(map, sizes);
        List<Command> commands = new ArrayList<>();
        for (PgRow group : mostEndangeredFirst(map)) {
            if (commands.size() < MAX_COMMANDS) {
                plan(map, group, losses, complete, wishes, targets, removes, now).ifPresent(commands::add);
            }
        }
        resting = commands.isEmpty() ? Optional.of(whyAtRest(map, losses, now)) : Optional.empty();
        if (commands.isEmpty()) {
            commands.addAll(good.begin(map, wishes, (pg, slot) -> holdsNothing(losses.apply(pg)) && complete.test(pg, slot), targets));
        }
        return commands;
    }

    /** By how many of their disks are not there. After the loss of a rack it takes many rounds until all moves have begun. */
    private static List<PgRow> mostEndangeredFirst(ClusterMap map) {
        return map.pgs().stream()
                .collect(Collectors.groupingBy(
                        group -> group.slots().stream().filter(slot -> !map.there(slot.previous().orElse(slot.current()))).count(),
                        TreeMap::new, Collectors.toList()))
                .reversed().values().stream().flatMap(List::stream).toList();
    }

    private static boolean holdsNothing(List<GroupLoss> losses) {
        return losses.stream().allMatch(loss -> loss.pairs() == 0 && loss.garbage() == 0);
    }

    private Resting whyAtRest(ClusterMap map, Function<PgRow, List<GroupLoss>> losses, long now) {
        List<Duration> waits = map.pgs().stream()
                .flatMap(group -> group.slots().stream().filter(slot -> !slot.moving() && !map.there(slot.current()))
                        .flatMap(slot -> away.waitLeft(map, group, slot.current(), losses, now).stream()))
                .toList();
        return new Resting(map.epoch(), waits.stream().filter(Duration::isPositive).min(Duration::compareTo),
                (int) waits.stream().filter(wait -> !wait.isPositive()).count());
    }

    private Optional<Command> plan(ClusterMap map, PgRow group, Function<PgRow, List<GroupLoss>> losses,
            BiPredicate<PgRow, Integer> complete, GoodMoves.Wishes wishes, MoveTargets targets, boolean removes, long now) {
        for (int index = 0; index < group.slots().size(); index++) {
            Slot slot = group.slots().get(index);
            if (slot.previous().isPresent()) {
                DiskId before = slot.previous().get();
                if (!Stream.of(before, slot.current()).filter(map::there).flatMap(disk -> map.disk(disk).stream()).allMatch(compared)
                        || (!removes && mayHaveTheOnlyCopies(map, before, slot.current()))) {
                    continue;
                }
                boolean mayGoBack = isWell(map, before) && !wishes.goesOn(map, group, index)
                        && !targets.bounds().misplaced(group, index, before);
                if (map.there(slot.current()) && !(mayGoBack && targets.bounds().misplaced(group, index, slot.current()))
                        && complete.test(group, index)) {
                    return Optional.of(new Command.EndMove(group.id(), index, slot.current(), before, group.epoch()));
                }
                if (mayGoBack) {
                    return Optional.of(new Command.CancelMove(group.id(), index, slot.current(), before, group.epoch()));
                }
            }
            boolean onlyCopies = slot.previous().filter(before -> !map.there(before)).isPresent()
                    && (map.there(slot.current()) || waitedFor(map, group, index, losses));
            boolean full = slot.moving() && map.disk(slot.current()).filter(disk -> disk.state() == DiskState.FULL).isPresent();
            if (!onlyCopies && (full || leaves(map, group, slot.current(), losses, now))) {
                Optional<Command> command = elsewhere(map, group, index, full, targets);
                if (command.isPresent()) {
                    return command;
                }
            }
        }
        return Optional.empty();
    }

    /** Where neither is there the move has to turn, and nothing is deleted for that. */
    private static boolean mayHaveTheOnlyCopies(ClusterMap map, DiskId one, DiskId other) {
        return (map.there(one) || map.there(other))
                && Stream.of(one, other).allMatch(id -> map.disk(id).filter(disk -> disk.state() != DiskState.FAILED).isPresent());
    }

    /** A move that leaves a full disk frees it again: without a look at the room it would go back and forth for ever. */
    private static Optional<Command> elsewhere(ClusterMap map, PgRow group, int index, boolean full, MoveTargets targets) {
        Slot slot = group.slots().get(index);
        Optional<DiskRow> source = slot.previous().filter(map::there).flatMap(map::disk);
        Optional<DiskId> target = full && source.isPresent() ? targets.takeWithRoom(group, index) : targets.take(group, index);
        if (target.isPresent()) {
            return Optional.of(slot.moving()
                    ? new Command.RetargetMove(group.id(), index, slot.current(), target.get(), group.epoch())
                    : new Command.BeginMove(group.id(), index, slot.current(), target.get(), group.epoch()));
        }
        return source.filter(disk -> !(full && disk.state() == DiskState.DRAINING))
                .map(disk -> new Command.CancelMove(group.id(), index, slot.current(), disk.id(), group.epoch()));
    }

    /** The slot's new disk is away with a shard of a blob that cannot be read. */
    private static boolean waitedFor(ClusterMap map, PgRow group, int slot, Function<PgRow, List<GroupLoss>> losses) {
        return map.disk(group.slots().get(slot).current()).filter(disk -> disk.state() != DiskState.FAILED).isPresent()
                && losses.apply(group).stream().anyMatch(loss -> loss.needsSettled(group, slot));
    }

    private boolean leaves(ClusterMap map, PgRow group, DiskId id, Function<PgRow, List<GroupLoss>> losses, long now) {
        return away.waitLeft(map, group, id, losses, now).filter(left -> !left.isPositive()).isPresent();
    }

    /** A FULL disk keeps what it has as well as any, and the others may be short of room too. */
    private static boolean isWell(ClusterMap map, DiskId disk) {
        return map.disk(disk).filter(row -> (row.state() == DiskState.HEALTHY || row.state() == DiskState.FULL) && AwayDisks.up(map, row))
                .isPresent();
    }
}
