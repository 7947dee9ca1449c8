package io.objectio.gateway.write;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.cluster.Writability;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.DoubledGroups;
import io.objectio.common.time.RandomSource;
import io.objectio.gateway.cluster.DiskHealth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes the placement group for a blob: of the best class that has any, the less loaded of two at random. Load is the number of blobs that this
 * gateway is writing there. Small blobs stay with a choice for a {@link GroupRun}. Any thread.
 *
 * <p>Classes, best first: writable; writable but full; writable but {@link DoubledGroups doubled}; writable but moving; writable with one slot away (by the map, or by calls that failed or were late a
 * moment ago: that disk is not written then, another stands in if one is free); groups with more such slots, of which the map holds all but one for good, as when two hosts have just
 * lost their power. There other disks stand in; where too few can, the map's word is tried. Last come groups that the map holds for read-only, until their
 * slots have moved: only with disks that stand in.
 */
public final class PgChooser {
    /**
     * Where the shards of a blob go.
     *
     * @param absent   slots that are not to be written, at most one
     * @param standIns disks that take the shards of other slots in place of their own
     */
    public record Choice(PgRow pg, Set<Integer> absent, Map<Integer, DiskId> standIns) {
        public Choice {
            absent = Set.copyOf(absent);
            standIns = Map.copyOf(standIns);
        }

        Choice(PgRow pg, Set<Integer> absent) { this(pg, absent, Map.of()); }
    }

    /** So many blobs under way in a group end a run: a busy gateway needs more than six disks. */
    private static final int RUN_LOAD = 16;
    /** Of thousands of groups so many are judged for a blob; all open ones only if hardly any of these is well, and all full ones only if nothing else will do. */
    private static final int DRAWN = 32;
    private static final int WELL = 0;
    private static final int FULL = 1;
    private static final int DOUBLED = 2;
    private static final int MOVING = 3;
    private static final int ONE_AWAY = 4;
    private static final int SILENT = 5;
    private static final int READ_ONLY = 6;

    /** What is worked out once for a map. */
    private record Known(ClusterMap map, DoubledGroups doubled, StandIns standIns) {}

    private final RandomSource random;
    private final GroupRun run = new GroupRun();
    private final ConcurrentHashMap<PgId, AtomicInteger> load = new ConcurrentHashMap<>();
    private volatile Optional<Known> ofLastMap = Optional.empty();

    public PgChooser(RandomSource random) { this.random = random; }

    /** Empty if no group that is allowed can take a blob now. The choice counts as load until {@link #done}. */
    public Optional<Choice> choose(ClusterMap map, DiskHealth health, long blobBytes, Predicate<PgRow> allowed) {
        boolean small = blobBytes <= GroupRun.MAX_BLOB_BYTES;
        Optional<Choice> choice = (small ? run.next(blobBytes, map, health) : Optional.<Choice>empty())
                .filter(same -> allowed.test(same.pg()) && counter(same.pg().id()).get() < RUN_LOAD);
        if (choice.isEmpty()) {
            choice = best(map, health, allowed);
            choice.filter(_ -> small).ifPresent(first -> run.begin(first, blobBytes, map, health));
        }
        choice.ifPresent(taken -> counter(taken.pg().id()).incrementAndGet());
        return choice;
    }

    private Optional<Choice> best(ClusterMap map, DiskHealth health, Predicate<PgRow> allowed) {
        boolean many = map.open().size() > 2 * DRAWN;
        List<List<Choice>> classes = judged(many ? drawn(map.open()).toList() : map.open(), map, health, allowed);
        if (many && classes.get(WELL).size() < 2) {
            classes = judged(map.open(), map, health, allowed);
        }
        if (classes.get(WELL).isEmpty() && !map.full().isEmpty()) {
            classes = withFullOnes(map, health, allowed);
        }
        for (int i = 0; i < classes.size(); i++) {
            if (!classes.get(i).isEmpty()) {
                Choice taken = lessLoaded(classes.get(i));
                Choice served = i < ONE_AWAY ? taken : known(map).standIns().added(taken, health);
                return i == READ_ONLY && served.standIns().isEmpty() ? Optional.empty() : Optional.of(served);
            }
        }
        return Optional.empty();
    }

    private Stream<PgRow> drawn(List<PgRow> groups) {
        return Stream.generate(() -> groups.get(random.nextInt(groups.size()))).limit(DRAWN);
    }

    /** One slow host of six, or a silent rack of three, is in every group: then thousands are no better than some of them. */
    private List<List<Choice>> withFullOnes(ClusterMap map, DiskHealth health, Predicate<PgRow> allowed) {
        if (map.full().size() > 2 * DRAWN) {
            List<List<Choice>> some = judged(Stream.concat(map.open().stream(), drawn(map.pgs())).toList(), map, health, allowed);
            if (some.subList(0, READ_ONLY).stream().anyMatch(choices -> !choices.isEmpty())) {
                return some;
            }
        }
        return judged(map.pgs(), map, health, allowed);
    }

    private List<List<Choice>> judged(List<PgRow> groups, ClusterMap map, DiskHealth health, Predicate<PgRow> allowed) {
        List<List<Choice>> classes = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>(), new ArrayList<>());
        for (PgRow pg : groups) {
            if (allowed.test(pg)) {
                judge(pg, map, health, classes);
            }
        }
        return classes;
    }

    boolean anyLacksOneAtMost(ClusterMap map, DiskHealth health) {
        return map.pgs().stream().flatMap(pg -> judged(List.of(pg), map, health, _ -> true).subList(0, SILENT).stream())
                .anyMatch(choices -> !choices.isEmpty());
    }

    /** The blob of a choice is durable or given up. */
    public void done(PgId pg) { counter(pg).decrementAndGet(); }

    private void judge(PgRow pg, ClusterMap map, DiskHealth health, List<List<Choice>> classes) {
        Set<Integer> away = new HashSet<>();
        Set<Integer> suspect = new HashSet<>();
        boolean moving = false;
        for (int i = 0; i < pg.slots().size(); i++) {
            Slot slot = pg.slots().get(i);
            DiskId disk = slot.current();
            moving |= slot.moving();
            if (!map.writable(disk)) {
                away.add(i);
            } else if (health.suspect(disk) || health.slowToWrite(disk)) {
                suspect.add(i);
            }
        }
        if (map.writability(pg) == Writability.READ_ONLY) {
            classes.get(READ_ONLY).add(new Choice(pg, away));
        } else if (away.isEmpty() && suspect.isEmpty()) {
            classes.get(moving ? MOVING : known(map).doubled().contains(pg) ? DOUBLED : map.full().contains(pg.id()) ? FULL : WELL)
                    .add(new Choice(pg, Set.of()));
        } else if (away.size() + suspect.size() == 1 && pg.scheme().m() > 1) {
            classes.get(ONE_AWAY).add(new Choice(pg, away.isEmpty() ? suspect : away));
        } else {
            classes.get(SILENT).add(new Choice(pg, away));
        }
    }

    private Known known(ClusterMap map) {
        return ofLastMap.filter(last -> last.map().equals(map)).orElseGet(() -> {
            Known anew = new Known(map, new DoubledGroups(map), new StandIns(map, random));
            ofLastMap = Optional.of(anew);
            return anew;
        });
    }

    private Choice lessLoaded(List<Choice> candidates) {
        Choice one = candidates.get(random.nextInt(candidates.size()));
        Choice other = candidates.get(random.nextInt(candidates.size()));
        return counter(one.pg().id()).get() <= counter(other.pg().id()).get() ? one : other;
    }

    private AtomicInteger counter(PgId pg) { return load.computeIfAbsent(pg, _ -> new AtomicInteger()); }
}
