package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.meta.service.RepairOrder.Candidate;
import io.objectio.meta.service.RepairOrder.Work;
import io.objectio.meta.state.GroupLoss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RepairOrderTest {
    private static final int M = CodingScheme.RS_4_2.m();

    private static PgId pg(int number) { return new PgId(0, 1, number); }

    private static DiskId disk(int number) { return new DiskId(7, number); }

    private static PgRow group(int number, boolean moving) {
        List<Slot> slots = new ArrayList<>(IntStream.rangeClosed(1, 6).mapToObj(disk -> Slot.of(disk(disk))).toList());
        if (moving) {
            slots.set(2, Slot.moving(disk(3), disk(8)));
        }
        return new PgRow(pg(number), CodingScheme.RS_4_2, Epoch.of(1, 1), slots);
    }

    private static GroupLoss loss(int gone, int missing, int elsewhere, long pairs, long garbage) {
        return new GroupLoss(gone, missing, elsewhere, 0, pairs, garbage, true);
    }

    /** None of its disks is there. */
    private static ClusterMap map(Map<PgRow, List<GroupLoss>> groups) {
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), List.of(), List.of(), List.copyOf(groups.keySet()));
    }

    private static List<Candidate> candidates(Map<PgRow, List<GroupLoss>> groups, Map<Work, Long> seen) {
        return RepairOrder.candidates(map(groups), group -> groups.getOrDefault(group, List.of()), _ -> true,
                work -> seen.getOrDefault(work, 0L));
    }

    private static List<Work> work(List<Candidate> candidates) { return candidates.stream().map(Candidate::work).toList(); }

    @Test
    void healthyGroupsNeedNothing() {
        assertThat(candidates(Map.of(group(1, false), List.of(loss(0, 0, 0, 1000, 5))), Map.of())).isEmpty();
    }

    /** Blobs that lack a slot without exception rows are the move's; before the slot moves nobody can do anything. */
    @Test
    void slotsThatDoNotMoveYetAreNoWork() {
        assertThat(candidates(Map.of(group(1, false), List.of(loss(1, 0, 0, 1000, 0))), Map.of())).isEmpty();
    }

    @Test
    void movingGroupIsAsUrgentAsItsWorstBlob() {
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, true),
                List.of(loss(0, 0, 0, 10, 0), loss(2, 1, 0, 1, 0), loss(1, 0, 0, 50, 0)));

        assertThat(candidates(groups, Map.of())).contains(new Candidate(new Work.Move(pg(1)), M - 2, 51, false));
    }

    @Test
    @DisplayName("R22: one lost blob does not put the drain of its group before what can lose no more; three failed disks do")
    void lostBlobMakesNoMoveUrgent() {
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, true), List.of(loss(0, 0, 0, 1000, 0), loss(3, 3, 0, 1, 0)),
                group(2, true), List.of(loss(2, 0, 0, 10, 0)), group(3, true), List.of(loss(3, 0, 0, 10, 0), loss(2, 0, 1, 1, 0)));

        assertThat(work(candidates(groups, Map.of()))).filteredOn(Work.Move.class::isInstance).extracting(Work::pg)
                .containsExactly(pg(3), pg(2), pg(1));
    }

    @Test
    void exceptionsAreWorkForEachNumberOfLackingShards() {
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, false),
                List.of(loss(1, 1, 0, 10, 0), loss(2, 2, 0, 3, 0), loss(0, 0, 1, 4, 0), loss(1, 0, 0, 99, 0), loss(2, 1, 1, 2, 0)));

        assertThat(candidates(groups, Map.of())).containsExactly(new Candidate(new Work.Exceptions(pg(1), 2), 0, 5, false),
                new Candidate(new Work.Exceptions(pg(1), 1), 1, 10, false), new Candidate(new Work.Exceptions(pg(1), 0), 2, 4, false));
    }

    @Test
    @DisplayName("R22: blobs with four good shards come before those with five, whatever the order of arrival")
    void fewestSparesFirstWhateverTheOrderOfArrival() {
        Random random = new Random(22);
        for (int round = 0; round < 200; round++) {
            Map<PgRow, List<GroupLoss>> groups = new HashMap<>();
            Map<Work, Long> seen = new HashMap<>();
            List<Integer> numbers = new ArrayList<>(IntStream.rangeClosed(1, 12).boxed().toList());
            Collections.shuffle(numbers, random);
            for (int number : numbers) {
                int gone = random.nextInt(3);
                groups.put(group(number, random.nextBoolean()), List.of(loss(gone, gone, gone == 0 ? 1 : 0, 1 + random.nextInt(9), 0)));
                seen.put(new Work.Move(pg(number)), random.nextLong(1000));
                seen.put(new Work.Exceptions(pg(number), gone), random.nextLong(1000));
            }

            List<Candidate> order = candidates(groups, seen);

            assertThat(order.stream().map(Candidate::spares).toList()).isSorted();
            for (int i = 1; i < order.size(); i++) {
                if (order.get(i).spares() == order.get(i - 1).spares()
                        && order.get(i).work().getClass() == order.get(i - 1).work().getClass()) {
                    assertThat(seen.getOrDefault(order.get(i - 1).work(), 0L))
                            .isLessThanOrEqualTo(seen.getOrDefault(order.get(i).work(), 0L));
                }
            }
        }
    }

    @Test
    void whatNobodyOwnsComesLastAmongEquals() {
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, false), List.of(loss(1, 1, 0, 0, 7)), group(2, false),
                List.of(loss(1, 1, 0, 1, 0)));

        assertThat(work(candidates(groups, Map.of(new Work.Exceptions(pg(2), 1), 99L))))
                .containsExactly(new Work.Exceptions(pg(2), 1), new Work.Exceptions(pg(1), 1));
    }

    @Test
    void theOneThatWaitsLongestComesFirstAmongEquals() {
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, true), List.of(loss(1, 0, 0, 5, 0)), group(2, true),
                List.of(loss(1, 0, 0, 5, 0)));

        assertThat(work(candidates(groups, Map.of(new Work.Move(pg(1)), 20L, new Work.Move(pg(2)), 10L))))
                .containsExactly(new Work.Move(pg(2)), new Work.Move(pg(1)));
    }

    @Test
    @DisplayName("R22: a blob that can lose no more does not wait for the end of its group's move")
    void exceptionsComeBeforeTheMoveThatTheyMakeUrgent() {
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, true), List.of(loss(1, 0, 0, 1000, 0), loss(2, 2, 0, 1, 0)));

        assertThat(work(candidates(groups, Map.of(new Work.Exceptions(pg(1), 2), 5L)))).containsExactly(new Work.Exceptions(pg(1), 2),
                new Work.Move(pg(1)));
    }

    @Test
    @DisplayName("R22: searches for lost blobs leave tasks to those that can be saved")
    void fewSearchesComeFirst() {
        List<GroupLoss> lost = List.of(loss(3, 1, 0, 10, 0));
        Map<PgRow, List<GroupLoss>> groups = Map.of(group(1, false), lost, group(2, false), lost, group(3, false), lost, group(4, true),
                lost,
                group(5, false), List.of(loss(2, 1, 0, 10, 0)));
        List<Candidate> all = candidates(groups, Map.of());

        assertThat(RepairOrder.leftOver(map(groups), all, _ -> false)).extracting(Candidate::work)
                .containsExactly(new Work.Exceptions(pg(3), 3));
        assertThat(RepairOrder.leftOver(map(groups), all, first -> first.work().pg().equals(pg(1)))).isEmpty();
    }
}
