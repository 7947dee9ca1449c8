package io.objectio.repair.plan;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.placement.Placer;
import io.objectio.common.placement.SpreadBound;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.repair.plan.BlobPlan.Purpose;
import io.objectio.repair.plan.BlobPlan.Stuck;
import io.objectio.repair.plan.BlobPlan.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans one blob by a map and its group's row. One thread.
 *
 * <pre>
 * the shard                                          is made on
 * its slot moves, the cursor is before the blob      the slot's new disk (told by the cursor)
 * the same, it is lost, that disk full or drained    a stand-in: the move cannot turn elsewhere, only that disk has what is settled
 * MISSING, or elsewhere and not readable there       the slot's disk; if that takes nothing now, a stand-in
 * elsewhere and readable                             the slot's disk, if that takes it: it goes home
 * the same, it cannot go home and is in the way      another stand-in
 * the same, its failure domain has too many          another stand-in, where that is not so
 * doubted (read and found bad)                       where it is; if that takes nothing now, as if it were MISSING
 * asked for, its disk is gone and its slot moves     the slot's new disk, ahead of the cursor
 * the same, the new disk is gone too                 a stand-in
 * </pre>
 *
 * <p>A target never has another shard of the blob, now or by its slots. Sources are asked from the blob's own starting point on, so that many
 * blobs of a group load its disks alike; a copy comes first, and a disk that is not well last, also with a copy. Where the rows name too few, shards that they have as MISSING are looked
 * for at their homes: the word that one was lost may have come late, after it was made anew. Then on other disks: a move that gave up on a target which
 * was away has left its shards there.
 */
public final class RepairPlanner {
    /** Small blobs lie in runs on the disks, and so many in a row, of which a group has its part, are read from the same ones: a change makes a call more. */
    private static final int SAME_SOURCES = 4096;
    /** Disks on which a MISSING shard is looked for in one attempt, beside its homes: a call names each of them for each blob. */
    private static final int MAX_SEARCHED = 128;
    /** The same of FAILED disks, which are named for every blob of a move. */
    private static final int MAX_FAILED = 4;

    /** All that the plan of a blob without exceptions depends on; settled: a bit for each slot whose cursor has passed it. */
    private record Likeness(int firstSource, long settled, boolean advance) {}

    private final Map<Likeness, BlobPlan> usual = new HashMap<>();
    private final ClusterMap map;
    private final SpreadBounds bounds;
    private final PgRow group;
    private final long attempt;
    /** Disks that can still be asked, and that the group does not name. */
    private final List<DiskId> failed;

    /** attempt: another number each time that the same blobs are planned; it draws the disks that are searched, where there are too many. */
    public RepairPlanner(ClusterMap map, PgRow group, long attempt) {
        this.map = map;
        this.bounds = new SpreadBounds(map);
        this.group = group;
        this.attempt = attempt;
        this.failed = map.disks().stream().map(DiskRow::id).filter(disk -> map.readable(disk) && !good(disk) && !group.names(disk))
                .sorted(Comparator.comparingLong(disk -> lot(disk, attempt))).limit(MAX_FAILED).toList();
    }

    /** doubted: shards that were read where they should be and are not good there. advance: are moving slots to be served too? */
    public BlobPlan plan(RepairBlob blob, Set<Integer> doubted, boolean advance) {
        if (!doubted.isEmpty() || !blob.row().exceptions().isEmpty()) {
            return planAnew(blob, doubted, advance, Set.of());
        }
        long settled = 0;
        for (Slot slot : group.slots()) {
            settled = settled << 1 | (slot.settled(blob.row().blob()) ? 1 : 0);
        }
        BlobPlan like = usual.computeIfAbsent(new Likeness(firstSource(blob), settled, advance),
                _ -> planAnew(blob, doubted, advance, Set.of()));
        return new BlobPlan(blob, like.sources(), like.away(), like.targets(), like.stuck());
    }

    /** For an operator: those of the asked shards that are gone with their disk do not wait for its rebuild to come to them. */
    public BlobPlan planAhead(RepairBlob blob, Set<Integer> doubted, Set<Integer> asked) {
        return planAnew(blob, doubted, false, asked);
    }

    /** What its rows ask for. Where no cursor can come to it, also what is gone with a disk: its stand-ins may be the sources that other blobs lack. */
    public BlobPlan planExceptions(RepairBlob blob) {
        return SlotAdvance.heldUp(group, blob.row().blob(), map::there) ? planAll(blob) : plan(blob, Set.of(), false);
    }

    /** What its rows ask for, and what is gone with the disks of moving slots. */
    public BlobPlan planAll(RepairBlob blob) {
        return planAhead(blob, Set.of(), IntStream.range(0, group.slots().size()).boxed().collect(Collectors.toSet()));
    }

    private int firstSource(RepairBlob blob) {
        boolean small = blob.row().length() < (long) group.scheme().k() * OsdRequest.LARGE_SHARD_BYTES;
        return Math.floorMod(blob.row().blob().counter() / (small ? SAME_SOURCES : 1), group.slots().size());
    }

    private BlobPlan planAnew(RepairBlob blob, Set<Integer> doubted, boolean advance, Set<Integer> ahead) {
        List<Target> targets = new ArrayList<>();
        List<Stuck> stuck = new ArrayList<>();
        Set<DiskId> taken = holders(blob);
        for (int index = 0; index < group.slots().size(); index++) {
            int shard = index;
            Optional<ShardException> exception = exception(blob, shard);
            Slot slot = group.slots().get(shard);
            if (exception.isPresent() && !doubted.contains(shard)) {
                planException(blob, shard, slot, exception.get().elsewhere(), taken, targets, stuck);
            } else if (doubted.contains(shard)) {
                planMending(blob, shard, slot, exception.flatMap(ShardException::elsewhere), taken, targets, stuck);
            } else if (ahead.contains(shard) && SlotAdvance.stranded(map, slot)) {
                planException(blob, shard, slot, Optional.empty(), taken, targets, stuck);
            } else if (slot.moving() && !slot.settled(blob.row().blob())
                    && (advance || (ahead.contains(shard) && !map.there(slot.home(blob.row().blob()))))) {
                if (map.writable(slot.current()) && (advance || !holdsOther(blob, shard, slot.current()))) {
                    targets.add(new Target(place(shard, slot.current()), advance ? Purpose.ADVANCE : Purpose.REPLACE));
                } else if (map.there(slot.current()) && !map.there(slot.home(blob.row().blob()))) {
                    planException(blob, shard, slot, Optional.empty(), taken, targets, stuck);
                } else {
                    stuck.add(new Stuck(shard, "disk " + path(slot.current()) + ", where it moves, takes nothing now"));
                }
            }
        }
        List<Place> sources = sources(blob, doubted, targets);
        targets.forEach(target -> sources.remove(target.place()));
        boolean away = away(blob, sources, targets);
        sources.addAll(onFailedTargets(blob));
        return new BlobPlan(blob, sources, away, targets, stuck);
    }

    /** A move whose new disk failed has turned to another, and no row says that the failed one has what was made until then. */
    private List<Place> onFailedTargets(RepairBlob blob) {
        List<Place> places = new ArrayList<>();
        for (int index = 0; index < group.slots().size(); index++) {
            int shard = index;
            if (group.slots().get(index).moving() && place(blob, index).filter(this::good).isEmpty()) {
                failed.forEach(disk -> places.add(place(shard, disk)));
            }
        }
        return places;
    }

    /** Where the state has the shard; empty: MISSING. */
    public Optional<DiskId> place(RepairBlob blob, int index) {
        return place(group, blob, index);
    }

    /** The same by any row of the group. */
    public static Optional<DiskId> place(PgRow group, RepairBlob blob, int index) {
        Optional<ShardException> exception = exception(blob, index);
        return exception.isPresent()
                ? exception.get().elsewhere().map(Elsewhere::disk)
                : Optional.of(group.slots().get(index).home(blob.row().blob()));
    }

    private void planException(RepairBlob blob, int index, Slot slot, Optional<Elsewhere> elsewhere, Set<DiskId> taken,
            List<Target> targets,
            List<Stuck> stuck) {
        boolean readable = elsewhere.map(Elsewhere::disk).filter(this::good).isPresent();
        DiskId home = slot.current();
        // It has a place, and the caller has left that out as bad.
        Purpose purpose = elsewhere.isEmpty() && place(blob, index).isPresent() ? Purpose.REPLACE : Purpose.PLACE;
        boolean held = elsewhere.map(Elsewhere::disk).filter(home::equals).isPresent();
        if (held && readable) {
            return;
        }
        if (map.writable(home) && !holdsOther(blob, index, home)) {
            targets.add(new Target(place(index, home), purpose));
        } else if (!readable || inTheWay(blob, index) || beyondTheBound(blob, index, targets)) {
            Optional<DiskId> standIn = standIn(blob, index, readable, taken, targets);
            standIn.ifPresent(disk -> {
                taken.add(disk);
                targets.add(new Target(place(index, disk), readable ? Purpose.REPLACE : purpose));
            });
            if (standIn.isEmpty() && !readable) {
                stuck.add(new Stuck(index, "disk " + path(home) + " takes nothing now, and no other disk is free of this blob"));
            }
        }
    }

    /**
     * Is its stand-in being drained, or is it the first of a ring of shards that each stand on the home of another? Slots that move to the disks that stood
     * in for them make such rings, and as no disk takes two shards of a blob, none of them could ever go home.
     */
    private boolean inTheWay(RepairBlob blob, int index) {
        List<DiskId> homes = group.slots().stream().map(Slot::current).toList();
        int displaced = index;
        int steps = 0;
        do {
            displaced = place(blob, displaced).map(homes::indexOf).orElse(-1);
        } while (displaced > index && ++steps < homes.size());
        return displaced == index || place(blob, index).flatMap(map::disk).filter(disk -> disk.state() == DiskState.DRAINING).isPresent();
    }

    private void planMending(RepairBlob blob, int index, Slot slot, Optional<Elsewhere> elsewhere, Set<DiskId> taken, List<Target> targets,
            List<Stuck> stuck) {
        DiskId place = elsewhere.map(Elsewhere::disk).orElse(slot.home(blob.row().blob()));
        if (map.writable(place)) {
            targets.add(new Target(place(index, place), Purpose.MEND));
        } else {
            planException(blob, index, slot, Optional.empty(), taken, targets, stuck);
        }
    }

    private List<Place> sources(RepairBlob blob, Set<Integer> doubted, List<Target> targets) {
        List<Place> sources = new ArrayList<>();
        int shards = group.slots().size();
        int start = firstSource(blob);
        for (int i = 0; i < shards; i++) {
            int index = (start + i) % shards;
            Optional<ShardException> exception = exception(blob, index);
            List<DiskId> disks = new ArrayList<>();
            if (exception.isPresent()) {
                exception.get().elsewhere().map(Elsewhere::disk).ifPresent(disks::add);
            } else {
                disks.addAll(group.slots().get(index).homes(blob.row().blob()));
            }
            if (doubted.contains(index)) {
                disks.removeIf(place(blob, index).map(Set::of).orElse(Set.of())::contains);
            }
            disks.stream().filter(map::readable).filter(disk -> address(disk).isPresent()).forEach(disk -> sources.add(place(index, disk)));
        }
        sources.sort(Comparator.<Place>comparingInt(source -> reluctance(map, source.disk()))
                .thenComparing(source -> targets.stream().noneMatch(target -> target.place().index() == source.index())));
        if (sources.stream().map(Place::index).distinct().count() < group.scheme().k()) {
            missingAtHome(blob, sources);
            missingElsewhere(blob, sources);
        }
        // A damaged shard gives its good parts. Where it is mended in place, it does so as the target.
        doubted.stream().sorted().forEach(index -> place(blob, index).filter(disk -> map.readable(disk) && !map.writable(disk))
                .ifPresent(disk -> sources.add(place(index, disk))));
        return sources;
    }

    /** May plans by the older map count on a disk that is ill or gone in the newer one? */
    public static boolean outdated(ClusterMap older, ClusterMap newer) {
        return older.disks().stream().anyMatch(disk -> reluctance(newer, disk.id()) > reluctance(older, disk.id()));
    }

    /** Four shards from disks that are well come sooner than one from a disk that is slow or hangs (docs/decisions/0020). */
    private static int reluctance(ClusterMap map, DiskId disk) {
        return switch (map.disk(disk).filter(_ -> map.readable(disk)).map(DiskRow::state).orElse(DiskState.AWAY)) {
            case HEALTHY, FULL, DRAINING -> 0;
            case SUSPECT -> 1;
            case FAILED, AWAY -> 2;
        };
    }

    private void missingAtHome(RepairBlob blob, List<Place> sources) {
        blob.row().exceptions().stream().filter(row -> row.elsewhere().isEmpty())
                .forEach(row -> group.slots().get(row.index()).homes(blob.row().blob()).stream().filter(map::readable)
                        .filter(disk -> address(disk).isPresent()).forEach(disk -> sources.add(place(row.index(), disk))));
    }

    private void missingElsewhere(RepairBlob blob, List<Place> sources) {
        List<DiskId> disks = map.disks().stream().map(DiskRow::id).filter(disk -> good(disk) && address(disk).isPresent())
                .sorted(Comparator.comparingLong(disk -> lot(disk, attempt))).limit(MAX_SEARCHED).toList();
        blob.row().exceptions().stream().filter(row -> row.elsewhere().isEmpty()).forEach(row -> disks.stream()
                .filter(disk -> !group.slots().get(row.index()).homes(blob.row().blob()).contains(disk))
                .forEach(disk -> sources.add(place(row.index(), disk))));
    }

    private boolean away(RepairBlob blob, List<Place> sources, List<Target> targets) {
        for (int index = 0; index < group.slots().size(); index++) {
            int shard = index;
            boolean known = sources.stream().anyMatch(source -> source.index() == shard)
                    || targets.stream().anyMatch(target -> target.place().index() == shard);
            if (!known && place(blob, shard).filter(disk -> !map.readable(disk)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Does the disk count as having what the state says? */
    private boolean good(DiskId disk) {
        return map.readable(disk) && map.disk(disk).filter(row -> row.state() != DiskState.FAILED).isPresent();
    }

    private boolean holdsOther(RepairBlob blob, int index, DiskId disk) {
        for (int other = 0; other < group.slots().size(); other++) {
            if (other != index && place(blob, other).filter(disk::equals).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Disks that have a shard of the blob or are to have one. */
    private Set<DiskId> holders(RepairBlob blob) {
        Set<DiskId> disks = new HashSet<>();
        group.slots().forEach(slot -> {
            disks.add(slot.current());
            slot.previous().ifPresent(disks::add);
        });
        blob.row().exceptions().forEach(row -> row.elsewhere().map(Elsewhere::disk).ifPresent(disks::add));
        return disks;
    }

    /**
     * A disk that takes shards and has nothing to do with the blob: where each failure domain keeps to its bound if there is one, then on the host that has the fewest
     * of its shards, then one that is well; which one, the blob decides. A shard that is good goes nowhere beyond the bound.
     */
    private Optional<DiskId> standIn(RepairBlob blob, int index, boolean good, Set<DiskId> taken, List<Target> targets) {
        Map<String, Integer> onHost = new HashMap<>();
        taken.forEach(disk -> map.disk(disk).ifPresent(row -> onHost.merge(host(row), 1, Integer::sum)));
        List<DiskRow> others = others(blob, index, targets);
        SpreadBound bound = bounds.of(group.scheme());
        BlobId id = blob.row().blob();
        // The disk that its slot leaves is kept for this very shard.
        Optional<DiskId> left = group.slots().get(index).previous().filter(disk -> !good && !holdsOther(blob, index, disk));
        return map.writableDisks().stream().filter(row -> !taken.contains(row.id()) || left.equals(Optional.of(row.id())))
                .min(Comparator.<DiskRow, Boolean>comparing(row -> !bound.allows(others, row))
                        .thenComparingInt(row -> onHost.getOrDefault(host(row), 0))
                        .thenComparingInt(row -> reluctance(map, row.id()))
                        .thenComparingLong(row -> lot(row.id(), Placer.standInSeed(group.id(), id.counter()))))
                .filter(row -> !good || bound.allows(others, row)).map(DiskRow::id);
    }

    /** Has the failure domain of its disk more of the blob's shards than can be spared? */
    private boolean beyondTheBound(RepairBlob blob, int index, List<Target> targets) {
        return place(blob, index).flatMap(map::disk).filter(disk -> !bounds.of(group.scheme()).allows(others(blob, index, targets), disk))
                .isPresent();
    }

    /** Where the blob's other shards are, and are to be. */
    private List<DiskRow> others(RepairBlob blob, int index, List<Target> targets) {
        return Stream.concat(
                IntStream.range(0, group.slots().size()).filter(other -> other != index).boxed()
                        .flatMap(other -> place(blob, other).stream()),
                targets.stream().map(target -> target.place().disk())).distinct().flatMap(disk -> map.disk(disk).stream()).toList();
    }

    private static String host(DiskRow row) { return row.domain().datacenter() + "/" + row.domain().rack() + "/" + row.domain().host(); }

    /** Each number puts the disks in another order. */
    private static long lot(DiskId disk, long number) {
        long value = disk.low() ^ disk.high() ^ (number * 0x9e3779b97f4a7c15L);
        long mixed = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
        return mixed ^ (mixed >>> 33);
    }

    private Place place(int index, DiskId disk) { return new Place(index, disk, address(disk).orElse("")); }

    private Optional<String> address(DiskId disk) { return map.disk(disk).flatMap(row -> map.osd(row.osd())).map(OsdRow::address); }

    private String path(DiskId disk) { return map.disk(disk).map(row -> row.osd() + " " + row.path()).orElse(disk.toString()); }

    /** Empty where the shard is where its slot says. Asked for each blob of a move, so it allocates nothing for those. */
    public static Optional<ShardException> exception(RepairBlob blob, int index) {
        List<ShardException> rows = blob.row().exceptions();
        return rows.isEmpty() ? Optional.empty() : rows.stream().filter(row -> row.index() == index).findFirst();
    }
}
