package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Says to which disk a slot of a placement group moves: a pure function of the map, whose {@link SpreadBounds} the caller keeps from slot to slot.
 *
 * <ul>
 * <li>A disk that takes new shards and that no slot of the group names, now or before a move.</li>
 * <li>One that keeps the loss of a datacenter, rack or host survivable, as far as the disks that stay in the cluster allow ({@link SpreadBound}).
 * Where there is none, shards that are lost go to any other disk all the same: two of them in one rack are better than one of them nowhere.</li>
 * <li>One that has room for the slot, if there is one among those.</li>
 * <li>One that is not SUSPECT, if there is one among those: it is slow, or may be the next to fail.</li>
 * <li>Of those, as {@link Placer}: the datacenter, rack, host and OSD with the fewest other shards of the group; then the disk with the fewest slots
 * for its size; then by draw.</li>
 * </ul>
 */
public final class TargetPlanner {
    /** How much more than in proportion to its room a disk is drawn. */
    private static final double SHARPNESS = 4;

    private TargetPlanner() {}

    /**
     * The disk for a slot; empty if there is none.
     *
     * @param bounds of the map
     * @param load   slots that disks have or will have; a disk that is not in it has none
     */
    public static Optional<DiskId> target(SpreadBounds bounds, PgRow pg, int slot, Map<DiskId, Integer> load, Predicate<DiskRow> hasRoom) {
        return best(bounds, pg, slot, load, preferring(candidates(bounds, pg, slot), hasRoom));
    }

    /** The same for shards that can stay where they are: empty, too, if no disk has room. */
    public static Optional<DiskId> targetWithRoom(SpreadBounds bounds, PgRow pg, int slot, Map<DiskId, Integer> load,
            Predicate<DiskRow> hasRoom) {
        return best(bounds, pg, slot, load, candidates(bounds, pg, slot).stream().filter(hasRoom).toList());
    }

    private static List<DiskRow> candidates(SpreadBounds bounds, PgRow pg, int slot) {
        ClusterMap map = bounds.map();
        List<DiskRow> within = bounds.takers(pg, slot);
        return within.isEmpty() && !map.there(pg.slots().get(slot).current())
                ? map.writableDisks().stream().filter(disk -> !pg.names(disk.id())).toList()
                : within;
    }

    private static Optional<DiskId> best(SpreadBounds bounds, PgRow pg, int slot, Map<DiskId, Integer> load, List<DiskRow> among) {
        List<DiskRow> candidates = preferring(among, disk -> disk.state() == DiskState.HEALTHY);
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        List<DiskRow> others = others(bounds.map(), pg, slot);
        double roomiest = candidates.stream().mapToDouble(disk -> room(disk, load)).max().orElseThrow();
        // Much emptier disks win by far, about equal ones by draw, so that a lost disk's slots go to all others.
        return Optional
                .of(Placer.place(candidates, others, bounds.of(pg.scheme()), disk -> Math.pow(room(disk, load) / roomiest, SHARPNESS),
                        pg.id().value() * 31 + slot, others.size() + 1).getLast());
    }

    private static List<DiskRow> preferring(List<DiskRow> disks, Predicate<DiskRow> better) {
        List<DiskRow> some = disks.stream().filter(better).toList();
        return some.isEmpty() ? disks : some;
    }

    /** The {@link #target}, if the shard has fewer others in its datacenter there, or as many and fewer in its rack, or then on its host. */
    public static Optional<DiskId> furtherApart(SpreadBounds bounds, PgRow pg, int slot, Map<DiskId, Integer> load) {
        ClusterMap map = bounds.map();
        List<DiskRow> others = others(map, pg, slot);
        FailureDomain now = map.disk(pg.slots().get(slot).current()).orElseThrow().domain();
        return target(bounds, pg, slot, load, _ -> true).filter(disk -> lonelier(others, map.disk(disk).orElseThrow().domain(), now));
    }

    static boolean lonelier(List<DiskRow> others, FailureDomain there, FailureDomain than) {
        return closer(others, DomainLevel.HOST, there, than) < 0;
    }

    /**
     * Above zero if a shard has more of the others near it there, below zero if fewer. At a level wider than the host: the least that this can be for any host of
     * that domain.
     */
    static int closer(List<DiskRow> others, DomainLevel level, FailureDomain there, FailureDomain than) {
        int[] near = neighbours(others, there);
        Arrays.fill(near, Math.min(level.ordinal() + 1, near.length), near.length, 0);
        return Arrays.compare(near, neighbours(others, than));
    }

    private static int[] neighbours(List<DiskRow> others, FailureDomain of) {
        int[] counts = new int[3];
        for (DiskRow other : others) {
            boolean datacenter = other.domain().datacenter().equals(of.datacenter());
            counts[0] += datacenter ? 1 : 0;
            counts[1] += datacenter && other.domain().rack().equals(of.rack()) ? 1 : 0;
            counts[2] += other.domain().equals(of) ? 1 : 0;
        }
        return counts;
    }

    private static double room(DiskRow disk, Map<DiskId, Integer> load) {
        return (double) Math.max(1, disk.capacityBytes()) / (1 + load.getOrDefault(disk.id(), 0));
    }

    /** Where the group's other shards are, or go. */
    static List<DiskRow> others(ClusterMap map, PgRow pg, int slot) {
        List<DiskRow> others = new ArrayList<>();
        for (int index = 0; index < pg.slots().size(); index++) {
            if (index != slot) {
                map.disk(pg.slots().get(index).current()).ifPresent(others::add);
            }
        }
        return others;
    }

    /** What the disks allow that stay: those that are given up or drained are on their way out. */
    public static SpreadBound bound(ClusterMap map, CodingScheme scheme) {
        return SpreadBound.of(map.disks().stream().filter(disk -> disk.state() != DiskState.FAILED && disk.state() != DiskState.DRAINING)
                .toList(), scheme);
    }
}
