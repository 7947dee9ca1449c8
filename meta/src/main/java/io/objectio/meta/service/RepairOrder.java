package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.PgId;
import io.objectio.meta.state.GroupLoss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What there is to repair, out of the map and the counts: a few rows for each group and no look at blobs. Pure.
 *
 * <pre>
 * a group has                           is a candidate
 * moving slots with blobs before them   Move(group), as urgent as its worst blob
 * blobs with exceptions that lack n     Exceptions(group, n), for each n that occurs; n = 0: shards that are elsewhere and may go home
 * </pre>
 *
 * <p>Fewest spares first, whatever came first (R22); then what somebody owns before what nobody does; then who waits longest; then by group. A group has one lease, so a move that only
 * its blobs with exceptions make so urgent comes after those: it does nothing for the ones that it has passed.
 */
final class RepairOrder {
    private static final int SEARCHES_AHEAD = 2;

    /** What a candidate is; equal as long as it is the same work. */
    sealed interface Work {
        PgId pg();

        record Move(PgId pg) implements Work {}

        record Exceptions(PgId pg, int gone) implements Work {}
    }

    /**
     * @param objects   (blob, owner) pairs that it is about, as far as the counts tell
     * @param lacksDisk it is listed and not leased: a worker would look through all its rows for nothing, and there may be millions
     */
    record Candidate(Work work, int spares, long objects, boolean lacksDisk) {
        boolean owned() { return objects > 0; }
    }

    private RepairOrder() {}

    /** unfinished: has the group a blob that its moving slots have not passed? firstSeen: when each work was seen first, any clock. */
    static List<Candidate> candidates(ClusterMap map, Function<PgRow, List<GroupLoss>> losses, Predicate<PgRow> unfinished,
            Function<Work, Long> firstSeen) {
        List<Candidate> found = new ArrayList<>();
        Set<Work> urgentByExceptions = new HashSet<>();
        for (PgRow group : map.pgs()) {
            List<GroupLoss> lacking = losses.apply(group);
            int m = group.scheme().m();
            if (moving(group) && unfinished.test(group)) {
                found.add(new Candidate(new Work.Move(group.id()), m - worst(lacking, m),
                        lacking.stream().filter(loss -> loss.gone() > 0).mapToLong(GroupLoss::pairs).sum(), false));
                if (worst(lacking, m) > worst(lacking.stream().filter(loss -> !loss.exceptions()).toList(), m)) {
                    urgentByExceptions.add(new Work.Move(group.id()));
                }
            }
            lacking.stream().filter(GroupLoss::exceptions).collect(Collectors.groupingBy(GroupLoss::gone)).forEach(
                    (gone, alike) -> found.add(new Candidate(new Work.Exceptions(group.id(), gone), m - gone,
                            alike.stream().mapToLong(GroupLoss::pairs).sum(),
                            gone <= m && alike.stream().noneMatch(GroupLoss::placeable))));
        }
        found.sort(Comparator.comparingInt(Candidate::spares).thenComparing(candidate -> !candidate.owned())
                .thenComparing(candidate -> urgentByExceptions.contains(candidate.work()))
                .thenComparingLong(candidate -> firstSeen.apply(candidate.work())).thenComparing(candidate -> candidate.work().pg()));
        return found;
    }

    /**
     * Searches for blobs that are lost by their rows, but for the first few that do not rest. Each may take long and seldom finds anything, so they get only tasks that
     * are left over. Not where a slot waits for its new disk: there that task also rebuilds the blobs that can be read.
     */
    static Set<Candidate> leftOver(ClusterMap map, List<Candidate> candidates, Predicate<Candidate> rests) {
        return candidates.stream().filter(candidate -> candidate.spares() < 0 && candidate.work() instanceof Work.Exceptions)
                .filter(candidate -> map.pg(candidate.work().pg()).stream().flatMap(group -> group.slots().stream())
                        .noneMatch(slot -> slot.moving() && !map.there(slot.current())))
                .filter(rests.negate()).skip(SEARCHES_AHEAD).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** A few blobs that are lost by their rows are a candidate of their own, and make the move of millions of others no more urgent. */
    private static int worst(List<GroupLoss> lacking, int m) {
        return lacking.stream().filter(loss -> loss.pairs() > 0 || loss.garbage() > 0)
                .max(Comparator.<GroupLoss, Boolean>comparing(loss -> loss.gone() <= m || !loss.exceptions())
                        .thenComparingInt(GroupLoss::gone))
                .map(GroupLoss::gone).orElse(0);
    }

    static boolean moving(PgRow group) { return group.slots().stream().anyMatch(slot -> slot.moving()); }
}
