package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.cluster.Writability;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Says which placement groups to create: a pure function of the map. Stateless, any thread.
 *
 * <ul>
 * <li>k+m or more writable disks: groups until each of these disks is in {@value #GROUPS_PER_DISK} that are WRITABLE, not moving, not full and not
 * {@link DoubledGroups doubled}. A slot that moves from a disk counts for it: a disk that is back gets its slots back, and no group is ever removed.
 * For that reason one will do for a disk that has {@value #PLENTY} or more that are not full: repair brings those back, and each outage of one of six
 * hosts takes them all.</li>
 * <li>One writable disk short: nothing while some WRITABLE_DEGRADED group has room. Else one such group, with its last slot on a disk that is known
 * but not writable now, preferably one that comes back by itself (AWAY or of a DOWN OSD, then DRAINING, FULL, FAILED): otherwise a cluster whose
 * groups are full would stop taking writes at the loss of the first disk, though five of six shards may be acknowledged.</li>
 * <li>Fewer: nothing, writes have to wait.</li>
 * </ul>
 */
public final class PgPlanner {
    /** Enough that the loss of one group leaves a disk in use, and that two can be compared by load. */
    public static final int GROUPS_PER_DISK = 4;
    private static final int PLENTY = 4 * GROUPS_PER_DISK;
    /** Groups in one plan, so that it fits in one command; the next plan goes on. */
    private static final int MAX_GROUPS = 200;
    /** How much more likely a disk that lacks groups is drawn, per group that it lacks. */
    private static final int LACK_WEIGHT = 3;

    private PgPlanner() {}

    /**
     * The groups to create now, numbered from firstNumber on; empty if none are needed or possible.
     *
     * @param room free bytes of a disk, as far as is known: one with more is in more groups
     */
    public static List<PgRow> plan(ClusterMap map, CodingScheme scheme, int generation, long firstNumber,
            ToLongFunction<DiskRow> room) {
        List<DiskRow> writable = map.writableDisks();
        List<PgRow> open = map.open().stream().filter(pg -> pg.scheme().equals(scheme)).toList();
        if (writable.size() >= scheme.shardCount()) {
            boolean most = map.pgs().size() >= GroupSize.MOST_GROUPS;
            return most && open.stream().anyMatch(pg -> map.writability(pg) == Writability.WRITABLE)
                    ? List.of()
                    : planWritable(map, open, writable, scheme, generation, firstNumber, room).stream().limit(most ? 1 : MAX_GROUPS)
                            .toList();
        }
        boolean degraded = open.stream().anyMatch(pg -> map.writability(pg) != Writability.READ_ONLY);
        if (writable.size() < scheme.shardCount() - 1 || scheme.m() < 2 || degraded) {
            return List.of();
        }
        Optional<DiskRow> absent = map.disks().stream().filter(disk -> !map.writable(disk.id()))
                .min(Comparator.<DiskRow>comparingInt(disk -> reluctance(disk.state())).thenComparing(DiskRow::id));
        return absent.map(disk -> List.of(group(new PgId(0, generation, firstNumber), scheme, generation,
                withLast(Placer.place(writable, SpreadBound.of(map.disks(), scheme), firstNumber, scheme.shardCount() - 1), disk.id()))))
                .orElse(List.of());
    }

    private static List<PgRow> planWritable(ClusterMap map, List<PgRow> open, List<DiskRow> writable, CodingScheme scheme, int generation,
            long firstNumber, ToLongFunction<DiskRow> room) {
        Map<DiskId, Integer> groups = new HashMap<>();
        writable.forEach(disk -> groups.put(disk.id(), 0));
        Map<DiskId, Integer> dataSlots = new HashMap<>();
        Consumer<PgRow> count = pg -> {
            pg.slots().forEach(slot -> groups.merge(slot.current(), 1, Integer::sum));
            pg.slots().subList(0, scheme.k()).forEach(slot -> dataSlots.merge(slot.current(), 1, Integer::sum));
        };
        List<PgRow> whole = open.stream().filter(pg -> map.writability(pg) == Writability.WRITABLE).toList();
        List<DiskId> left = whole.stream().flatMap(pg -> pg.slots().stream()).flatMap(slot -> slot.previous().stream())
                .filter(map::writable).toList();
        // Slots that go back to a host, or further apart by order, bring groups that are not doubled: those are waited for.
        DoubledGroups doubled = new DoubledGroups(map);
        whole.stream().filter(pg -> !pg.moving() && !(left.isEmpty() && doubled.contains(pg))).forEach(count);
        left.forEach(disk -> groups.merge(disk, 1, Integer::sum));
        open.stream().flatMap(pg -> pg.slots().stream()).collect(Collectors.groupingBy(Slot::current, Collectors.counting()))
                .forEach((disk, all) -> groups.merge(disk, all < PLENTY ? 0 : GROUPS_PER_DISK - 1, Integer::sum));
        SpreadBound bound = SpreadBound.of(writable, scheme);
        List<PgRow> plan = new ArrayList<>();
        while (plan.size() < MAX_GROUPS) {
            DiskRow neediest = writable.stream()
                    .min(Comparator.<DiskRow>comparingInt(disk -> groupsOf(groups, disk)).thenComparing(DiskRow::id)).orElseThrow();
            if (groupsOf(groups, neediest) >= GROUPS_PER_DISK) {
                break;
            }
            PgId id = new PgId(0, generation, firstNumber + plan.size());
            List<DiskId> disks = Placer.place(writable, List.of(neediest), bound,
                    disk -> weight(room.applyAsLong(disk), groupsOf(groups, disk)), id.value(),
                    scheme.shardCount());
            // The neediest disk would always be data shard 0: turn the slots so that every disk gets every index.
            List<DiskId> slots = turned(disks, (int) (id.number() % disks.size()));
            // Clients read data shards, so parity goes to the disks that have most of those.
            slots.sort(Comparator.comparingInt(disk -> dataSlots.getOrDefault(disk, 0)));
            plan.add(group(id, scheme, generation, slots));
            count.accept(plan.getLast());
        }
        return plan;
    }

    private static double weight(long room, int groups) {
        return (double) Math.max(1, room) * (1 + LACK_WEIGHT * Math.max(0, GROUPS_PER_DISK - groups));
    }

    private static int groupsOf(Map<DiskId, Integer> groups, DiskRow disk) { return groups.getOrDefault(disk.id(), 0); }

    private static PgRow group(PgId id, CodingScheme scheme, int generation, List<DiskId> disks) {
        return new PgRow(id, scheme, Epoch.of(generation, 1), disks.stream().map(Slot::of).toList());
    }

    private static List<DiskId> turned(List<DiskId> disks, int by) {
        List<DiskId> turned = new ArrayList<>(disks.subList(by, disks.size()));
        turned.addAll(disks.subList(0, by));
        return turned;
    }

    private static List<DiskId> withLast(List<DiskId> disks, DiskId last) {
        List<DiskId> all = new ArrayList<>(disks);
        all.add(last);
        return all;
    }

    /** In which order disks that take no writes are put in a group all the same; those of a DOWN OSD may say HEALTHY. */
    private static int reluctance(DiskState state) {
        return switch (state) {
            case HEALTHY, SUSPECT, AWAY -> 0;
            case DRAINING -> 1;
            case FULL -> 2;
            case FAILED -> 3;
        };
    }
}
