package io.objectio.common.placement;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Chooses the disks of a placement group: a pure function of candidates, seed and number of shards. Stateless, any thread.
 *
 * <p>Weighted rendezvous hashing: each disk draws a number from (seed, its id), scaled so that over many seeds a disk is drawn first in proportion to
 * its weight; a disk that comes or goes changes only the groups that it wins or leaves. On top of it the shards are spread: each next one goes to the
 * datacenter that has the fewest so far and a disk left, in it to such a rack, in that to such a host, then OSD, and there to the disk with the best
 * draw. So at every level the shards are as even as the disks allow, and no disk is taken twice. Before all that a disk is taken where the
 * {@link SpreadBound} allows it: even datacenters do not help if a host in one of them then holds more than can be spared.
 *
 * <p>Worked example: six shards on three hosts of two disks: two on each; on four hosts of two: two hosts with two, two with one.
 *
 * <p>Source: Thaler and Ravishankar, "Using name-based mappings to increase hit rates" (1998); the weighted score is -weight / ln(u).
 */
public final class Placer {
    private static final double DRAW_STEPS = 0x1p53;
    private static final int STAND_IN_SEEDS = 16;
    /** In digits of twelve bits, by the number of levels that two disks share. */
    private static final long[] NEIGHBOUR = {0, 0x001_000_000_000L, 0x001_001_000_000L, 0x001_001_001_000L, 0x001_001_001_001L};
    private static final long BEYOND_BOUND = 0x001_000_000_000_000L;

    private Placer() {}

    /**
     * The disks for slots 0 to shards - 1, weighted by capacity.
     *
     * @throws IllegalArgumentException if there are fewer candidates than shards
     */
    public static List<DiskId> place(List<DiskRow> candidates, SpreadBound bound, long seed, int shards) {
        return place(candidates, List.of(), bound, disk -> (double) Math.max(1, disk.capacityBytes()), seed, shards);
    }

    /**
     * As above with weights of the caller's, and with disks that have to be in it, which take the first slots; they need not be candidates.
     */
    public static List<DiskId> place(List<DiskRow> candidates, List<DiskRow> required, SpreadBound bound, ToDoubleFunction<DiskRow> weight,
            long seed, int shards) {
        List<DiskRow> chosen = new ArrayList<>(required);
        Set<DiskId> taken = required.stream().map(DiskRow::id).collect(Collectors.toSet());
        List<DiskRow> left = candidates.stream().filter(disk -> !taken.contains(disk.id()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (left.size() + chosen.size() < shards) {
            throw new IllegalArgumentException(shards + " shards need as many disks, there are " + (left.size() + chosen.size()));
        }
        while (chosen.size() < shards) {
            DiskRow next = leastCrowded(left, chosen, bound).stream()
                    .map(disk -> new Draw(disk, score(seed, disk.id(), weight.applyAsDouble(disk)))).min(Draw.BEST_FIRST).orElseThrow()
                    .disk();
            left.removeIf(disk -> disk.id().equals(next.id()));
            chosen.add(next);
        }
        return chosen.stream().map(DiskRow::id).toList();
    }

    /**
     * The seed for the stand-ins of a blob, by any number. A group has few of them: meta keeps a row of counts for each way in which its blobs lie, and
     * the leader reads all those rows at each look.
     */
    public static long standInSeed(PgId group, long number) {
        return group.value() * STAND_IN_SEEDS + Math.floorMod(number, STAND_IN_SEEDS);
    }

    private static List<DiskRow> leastCrowded(List<DiskRow> disks, List<DiskRow> chosen, SpreadBound bound) {
        List<DiskRow> best = new ArrayList<>();
        long least = Long.MAX_VALUE;
        for (DiskRow disk : disks) {
            long crowding = crowding(disk, chosen, bound);
            if (crowding < least) {
                least = crowding;
                best.clear();
            }
            if (crowding == least) {
                best.add(disk);
            }
        }
        return best;
    }

    /** Five digits: whether the bound forbids the disk, and how many of the chosen ones are in its datacenter, rack, host and OSD. */
    private static long crowding(DiskRow disk, List<DiskRow> chosen, SpreadBound bound) {
        long crowding = bound.allows(chosen, disk) ? 0 : BEYOND_BOUND;
        for (DiskRow other : chosen) {
            crowding += NEIGHBOUR[DomainLevel.sharedLevels(disk, other)];
        }
        return crowding;
    }

    /** Larger is better; grows with the weight. StrictMath: the same bits on every machine. */
    private static double score(long seed, DiskId disk, double weight) {
        long hash = mix(mix(mix(seed) ^ disk.high()) ^ disk.low());
        double draw = ((hash >>> 11) + 0.5) / DRAW_STEPS;
        return -weight / StrictMath.log(draw);
    }

    /** A bijection of 64 bits in which each input bit moves about half of the output bits (the finalizer of SplitMix64). */
    private static long mix(long value) {
        long z = value + 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    private record Draw(DiskRow disk, double score) {
        static final Comparator<Draw> BEST_FIRST = Comparator.comparingDouble(Draw::score).reversed()
                .thenComparing(draw -> draw.disk().id());
    }
}
