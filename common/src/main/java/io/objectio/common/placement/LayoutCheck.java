package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What the loss of disks means for reads and writes, by the layout as it is: which groups would have too few shards, and whether enough disks are
 * left to write to. Groups that are needed for writing are made as soon as disks are lost, so it is the disks that count. Pure.
 *
 * <p>Worked example, 4+2 on three hosts of two disks: a lost host leaves four shards of each group and four disks: reads go on, writes need five.
 */
public final class LayoutCheck {
    private final ClusterMap map;
    private final CodingScheme scheme;
    private final Map<DiskId, List<Holding>> onDisk = new HashMap<>();
    /** What counts whichever disks are lost: those that are unreadable already, and one of the worst. */
    private final List<Holding> worstNow;

    /** Objects whose shards lie in the same places. shardsLeft: with the disks as a map has them, of which only these matter. */
    public record Holding(PgRow pg, long objects, List<DiskId> disks, ToIntFunction<ClusterMap> shardsLeft) {}

    /** Of the shards as they lie. */
    public LayoutCheck(ClusterMap map, CodingScheme scheme, List<Holding> holdings) {
        this.map = map;
        this.scheme = scheme;
        List<Holding> held = holdings.stream().filter(holding -> holding.objects() > 0).toList();
        held.forEach(holding -> holding.disks().forEach(disk -> onDisk.computeIfAbsent(disk, _ -> new ArrayList<>()).add(holding)));
        this.worstNow = Stream.concat(held.stream().filter(holding -> holding.shardsLeft().applyAsInt(map) < holding.pg().scheme().k()),
                held.stream().min(Comparator.comparingInt(holding -> holding.shardsLeft().applyAsInt(map))).stream()).toList();
    }

    /** As if every shard were where its group says. objects: how many a group has; one without any cannot lose them. */
    public LayoutCheck(ClusterMap map, CodingScheme scheme, ToLongFunction<PgId> objects) {
        this(map, scheme,
                map.pgs().stream()
                        .map(pg -> new Holding(pg, objects.applyAsLong(pg.id()), pg.disks().toList(), after -> shardsLeft(after, pg)))
                        .toList());
    }

    /**
     * What a loss leaves.
     *
     * @param disks      lost, as far as they were there
     * @param unreadable groups with objects that have fewer than k shards left
     * @param objects    that have so few
     * @param shardsLeft that the worst object has
     * @param disksLeft  that take new shards
     * @param disksNeeded so many are needed for writes
     */
    public record Outcome(int disks, int unreadable, long objects, int shardsLeft, int disksLeft, int disksNeeded) {
        public boolean reads() { return unreadable == 0; }

        public boolean writes() { return disksLeft >= disksNeeded; }
    }

    /** The worst loss of one domain of a level. domains: how many there are. */
    public record LevelLoss(DomainLevel level, int domains, List<String> worst, Outcome outcome) {}

    /** How many disks more may be lost, whichever they are; below 0: too many are gone already. */
    public record Spares(int reads, int writes) {}

    /** These disks are gone. */
    public Outcome without(Predicate<DiskRow> lost) {
        ClusterMap after = map.withDisks(disk -> lost.test(disk) ? disk.withState(DiskState.AWAY) : disk);
        Set<PgId> unreadable = new HashSet<>();
        long inThem = 0;
        int worst = scheme.shardCount();
        Set<Holding> concerned = Collections.newSetFromMap(new IdentityHashMap<>());
        concerned.addAll(worstNow);
        map.disks().stream().filter(lost).forEach(disk -> concerned.addAll(onDisk.getOrDefault(disk.id(), List.of())));
        for (Holding holding : concerned) {
            int left = holding.shardsLeft().applyAsInt(after);
            worst = Math.min(worst, left);
            if (left < holding.pg().scheme().k()) {
                unreadable.add(holding.pg().id());
                inThem += holding.objects();
            }
        }
        int disks = (int) map.disks().stream().filter(disk -> lost.test(disk) && map.there(disk.id())).count();
        return new Outcome(disks, unreadable.size(), inThem, worst, after.writableDisks().size(), scheme.ackShards());
    }

    /** For each level of domains the worst that can happen; the widest level first. */
    public List<LevelLoss> levels() {
        return List.of(DomainLevel.values()).stream().flatMap(level -> level(level).stream()).toList();
    }

    private Optional<LevelLoss> level(DomainLevel level) {
        Map<String, List<String>> domains = new TreeMap<>();
        map.disks().stream().filter(disk -> disk.state() != DiskState.FAILED)
                .forEach(disk -> domains.put(String.join("/", level.of(disk)), level.of(disk)));
        return domains.values().stream()
                .map(domain -> new LevelLoss(level, domains.size(), domain, without(disk -> level.of(disk).equals(domain))))
                .min(Comparator.<LevelLoss>comparingLong(loss -> -loss.outcome().objects())
                        .thenComparingInt(loss -> loss.outcome().shardsLeft()).thenComparingInt(loss -> loss.outcome().disksLeft()));
    }

    public Spares spares() {
        Outcome now = without(_ -> false);
        return new Spares(now.shardsLeft() - scheme.k(), now.disksLeft() - now.disksNeeded());
    }

    /** Could new groups be placed at all? Else why not, in numbers. */
    public Optional<String> obstacle() {
        int disks = map.writableDisks().size();
        return disks >= scheme.shardCount()
                ? Optional.empty()
                : Optional.of("an object is " + scheme.k() + " data and " + scheme.m() + " parity shards on " + scheme.shardCount()
                        + " different disks, and only " + disks + " take shards now");
    }

    /** While a slot moves its shards are where it leaves: that disk keeps all of them until the end. */
    private static int shardsLeft(ClusterMap after, PgRow pg) {
        int left = 0;
        for (Slot slot : pg.slots()) {
            left += after.there(slot.previous().orElse(slot.current())) ? 1 : 0;
        }
        return left;
    }
}
