package io.objectio.gateway.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.codec.layout.StripeLayout;
import io.objectio.gateway.cluster.CalmHealth;
import io.objectio.gateway.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StripeReadMachineTest {
    private static final StripeLayout LAYOUT = new StripeLayout(4, 2, 1_000_000, 256 << 10);
    private static final int CELL = 250_000;
    private static final Map<Integer, CellRange> ALL = Map.of(0, new CellRange(0, CELL), 1, new CellRange(0, CELL), 2,
            new CellRange(0, CELL), 3,
            new CellRange(0, CELL));

    private final CalmHealth health = new CalmHealth();
    private final List<ReadAction> out = new ArrayList<>();

    private static List<List<StripeReadMachine.Source>> sources(Set<Integer> away) {
        List<List<StripeReadMachine.Source>> sources = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            sources.add(List.of(new StripeReadMachine.Source(TestCluster.disk(i), away.contains(i))));
        }
        return sources;
    }

    private StripeReadMachine machine(Map<Integer, CellRange> wanted, Set<Integer> away, boolean hedge) {
        StripeReadMachine machine = new StripeReadMachine(LAYOUT, 0, wanted, sources(away), health, () -> hedge);
        machine.awaited();
        return machine;
    }

    private List<ReadAction.Fetch> fetches() {
        return out.stream().filter(ReadAction.Fetch.class::isInstance).map(ReadAction.Fetch.class::cast).toList();
    }

    /** Answers every fetch until the end; bad shards as given. */
    private ReadAction finish(StripeReadMachine machine, Set<Integer> bad, CellAnswer how) {
        Deque<ReadAction> queue = new ArrayDeque<>(machine.start(0));
        while (!queue.isEmpty()) {
            ReadAction action = queue.remove();
            out.add(action);
            if (action instanceof ReadAction.Fetch fetch) {
                queue.addAll(machine.answered(fetch.index(), fetch.sending(), bad.contains(fetch.index()) ? how : CellAnswer.INTACT, 0));
            }
        }
        return out.getLast();
    }

    @Test
    void aHealthyReadAsksOnlyTheWantedDataCellsAndOnlyTheirGranules() {
        StripeReadMachine machine = machine(Map.of(1, new CellRange(70_000, 70_010)), Set.of(), true);
        assertThat(finish(machine, Set.of(), CellAnswer.INTACT)).isEqualTo(new ReadAction.Finish(List.of(), List.of()));
        assertThat(fetches()).singleElement().satisfies(fetch -> {
            assertThat(fetch.index()).isEqualTo(1);
            assertThat(fetch.offset()).isEqualTo(65_536);
            assertThat(fetch.length()).isEqualTo(65_536);
        });
    }

    @Test
    void anyTwoLostOrDamagedShardsAreReplacedAndThreeAreNot() {
        for (CellAnswer how : List.of(CellAnswer.ABSENT, CellAnswer.CORRUPT, CellAnswer.UNAVAILABLE)) {
            for (int bits = 0; bits < 64; bits++) {
                Set<Integer> bad = new java.util.HashSet<>();
                for (int i = 0; i < 6; i++) {
                    if ((bits >> i & 1) == 1) {
                        bad.add(i);
                    }
                }
                out.clear();
                StripeReadMachine machine = machine(ALL, Set.of(), false);
                ReadAction end = finish(machine, bad, how);
                boolean dataWhole = bad.stream().allMatch(index -> index >= 4);
                if (bad.size() <= 2 || dataWhole) {
                    assertThat(end).as(how + " " + bad).isInstanceOfSatisfying(ReadAction.Finish.class, finish -> {
                        assertThat(finish.decode()).containsExactlyElementsOf(bad.stream().filter(index -> index < 4).sorted().toList());
                        assertThat(finish.from()).noneMatch(bad::contains);
                        assertThat(finish.from()).hasSize(dataWhole ? 0 : 4);
                    });
                } else {
                    assertThat(end).as(how + " " + bad).isInstanceOf(ReadAction.GiveUp.class);
                }
                assertThat(out.stream().filter(ReadAction.Report.class::isInstance).count())
                        .isLessThanOrEqualTo(how == CellAnswer.UNAVAILABLE ? 0 : bad.size());
            }
        }
    }

    @Test
    void aDiskKnownToBeAwayIsNeverWaitedFor() {
        StripeReadMachine machine = machine(ALL, Set.of(0, 3), false);
        out.addAll(machine.start(0));
        assertThat(fetches().stream().map(ReadAction.Fetch::index)).containsExactlyInAnyOrder(1, 2, 4, 5);
    }

    @Test
    void nothingIsLateThatNobodyWaitsForYet() {
        StripeReadMachine ahead = new StripeReadMachine(LAYOUT, 0, ALL, sources(Set.of()), health, () -> true);
        assertThat(ahead.start(0)).hasSize(4);
        assertThat(ahead.nextWake()).isEqualTo(Long.MAX_VALUE);
        ahead.awaited();
        assertThat(ahead.nextWake()).isEqualTo(CalmHealth.HEDGE);
    }

    @Test
    void withTooFewOthersEvenADiskThatIsAwayIsAsked() {
        ReadAction end = finish(machine(ALL, Set.of(0, 3), false), Set.of(5), CellAnswer.UNAVAILABLE);
        assertThat(end).isInstanceOf(ReadAction.Finish.class);
        assertThat(fetches()).hasSizeGreaterThan(4);
    }

    @Test
    @DisplayName("R9: a disk that hangs does not keep those that are said to be away from being asked")
    void aLateShardIsNoReasonToSpareTheLastResorts() {
        StripeReadMachine machine = machine(ALL, Set.of(0, 3), true);
        out.addAll(machine.start(0));
        List.copyOf(fetches()).stream().filter(fetch -> fetch.index() != 5)
                .forEach(fetch -> out.addAll(machine.answered(fetch.index(), fetch.sending(), CellAnswer.INTACT, 0)));

        assertThat(machine.tick(machine.nextWake())).filteredOn(ReadAction.Fetch.class::isInstance).hasSize(1);
    }

    @Test
    @DisplayName("S20: a read that may not be hedged goes on without a disk as soon as its OSD is known to be silent")
    void aSuspectedDiskIsDoneWithoutWhateverTheBudget() {
        health.hedge = Duration.ofMillis(50).toNanos();
        StripeReadMachine machine = machine(Map.of(0, new CellRange(0, 10)), Set.of(), false);
        out.addAll(machine.start(0));
        long now = machine.nextWake();
        assertThat(machine.tick(now)).as("no budget").isEmpty();
        health.suspect(fetches().getFirst().disk(), "silent");
        now = machine.nextWake();
        assertThat(now).isLessThan(Duration.ofMillis(200).toNanos());
        assertThat(machine.tick(now)).hasSize(4).allMatch(ReadAction.Fetch.class::isInstance);
    }

    @Test
    void aSlowDiskIsAskedLastAndWhatItOwesIsReplacedWhateverTheBudget() {
        StripeReadMachine waiting = machine(Map.of(0, new CellRange(0, 10)), Set.of(), false);
        out.addAll(waiting.start(0));
        health.slow.add(fetches().getFirst().disk());
        assertThat(waiting.tick(waiting.nextWake())).hasSize(4).allMatch(ReadAction.Fetch.class::isInstance);
        assertThat(machine(Map.of(0, new CellRange(0, 10)), Set.of(), false).start(0)).hasSize(4)
                .noneMatch(action -> action instanceof ReadAction.Fetch fetch && fetch.index() == 0);
    }

    @Test
    void aLateCellIsHedgedOnceWithinTheBudgetAndItsAnswerStaysWelcome() {
        StripeReadMachine machine = machine(ALL, Set.of(), true);
        out.addAll(machine.start(0));
        for (ReadAction.Fetch fetch : fetches()) {
            if (fetch.index() != 2) {
                machine.answered(fetch.index(), fetch.sending(), CellAnswer.INTACT, 1);
            }
        }
        assertThat(machine.nextWake()).isEqualTo(CalmHealth.HEDGE);
        List<ReadAction> hedged = machine.tick(CalmHealth.HEDGE);
        assertThat(hedged).singleElement().isInstanceOfSatisfying(ReadAction.Fetch.class, fetch -> assertThat(fetch.index()).isEqualTo(4));
        ReadAction.Fetch late = fetches().get(2);
        assertThat(machine.answered(2, late.sending(), CellAnswer.INTACT, 60)).containsExactly(new ReadAction.Finish(List.of(), List.of()));
    }

    @Test
    @DisplayName("R9: a drive retries a bad sector for long, and what it says after parity has won is reported all the same")
    void damageThatIsToldAfterTheEndIsReported() {
        StripeReadMachine machine = machine(Map.of(0, new CellRange(0, 10)), Set.of(), true);
        ReadAction.Fetch late = (ReadAction.Fetch) machine.start(0).getFirst();
        out.addAll(machine.tick(CalmHealth.HEDGE));
        fetches().forEach(fetch -> machine.answered(fetch.index(), fetch.sending(), CellAnswer.INTACT, CalmHealth.HEDGE));
        assertThat(machine.over()).isTrue();

        assertThat(machine.answered(0, late.sending(), CellAnswer.CORRUPT, 2 * CalmHealth.HEDGE))
                .containsExactly(new ReadAction.Report(0, late.disk(), CellAnswer.CORRUPT));
    }

    @Test
    @DisplayName("S5: a disk that hangs has soon used up the budget, and must not hold each reader until its deadline then")
    void withoutBudgetALateCellIsWaitedForUntilItIsOverdue() {
        StripeReadMachine machine = machine(Map.of(0, new CellRange(0, 10)), Set.of(), false);
        assertThat(machine.start(0)).hasSize(1);
        assertThat(machine.tick(CalmHealth.HEDGE)).isEmpty();
        assertThat(machine.nextWake()).isEqualTo(Duration.ofMillis(100).toNanos());

        out.addAll(machine.tick(machine.nextWake()));

        assertThat(out).contains(new ReadAction.Overdue(TestCluster.disk(0)));
        assertThat(fetches()).extracting(ReadAction.Fetch::index).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aDiskThatUsuallyTakesLongIsOverdueLater() {
        health.hedge = Duration.ofMillis(150).toNanos();
        StripeReadMachine machine = machine(Map.of(0, new CellRange(0, 10)), Set.of(), false);
        assertThat(machine.start(0)).hasSize(1);
        assertThat(machine.tick(machine.nextWake())).isEmpty();
        assertThat(machine.tick(Duration.ofMillis(599).toNanos())).isEmpty();
        assertThat(machine.tick(Duration.ofMillis(600).toNanos())).contains(new ReadAction.Overdue(TestCluster.disk(0)));
    }

    @Test
    void aMovingSlotIsAskedOnBothDisks() {
        List<List<StripeReadMachine.Source>> sources = new ArrayList<>(sources(Set.of()));
        sources.set(1, List.of(new StripeReadMachine.Source(TestCluster.disk(1), false),
                new StripeReadMachine.Source(TestCluster.disk(9), false)));
        StripeReadMachine machine = new StripeReadMachine(LAYOUT, 0, Map.of(1, new CellRange(0, 10)), sources, health, () -> false);
        ReadAction.Fetch first = (ReadAction.Fetch) machine.start(0).getFirst();
        assertThat(machine.answered(1, first.sending(), CellAnswer.ABSENT, 0)).singleElement()
                .isInstanceOfSatisfying(ReadAction.Fetch.class, fetch -> assertThat(fetch.disk()).isEqualTo(TestCluster.disk(9)));
    }

    @Test
    void aDegradedRangeReadsOnlyTheWindowThatIsMissing() {
        Map<Integer, CellRange> wanted = Map.of(1, new CellRange(200_000, CELL), 2, new CellRange(0, 100));
        ReadAction end = finish(machine(wanted, Set.of(), false), Set.of(2), CellAnswer.ABSENT);
        assertThat(end).isInstanceOf(ReadAction.Finish.class);
        assertThat(fetches().stream().filter(fetch -> fetch.index() != 1))
                .allMatch(fetch -> fetch.offset() == 0 && fetch.length() == 65_536);
    }

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE, 0", "ABSENT, 1"})
    @DisplayName("R9: a shard that is still to be rebuilt from a failed disk is not reported as missing on its next one")
    void aShardOfAMovingSlotIsMissingOnlyWhereBothDisksSaySo(CellAnswer ofTheOldDisk, int reports) {
        List<List<StripeReadMachine.Source>> sources = new ArrayList<>(sources(Set.of()));
        sources.set(1, Stream.of(1, 9).map(disk -> new StripeReadMachine.Source(TestCluster.disk(disk), false)).toList());
        StripeReadMachine machine = new StripeReadMachine(LAYOUT, 0, Map.of(1, new CellRange(0, 10)), sources, health, () -> false);
        out.addAll(machine.start(0));
        out.addAll(machine.answered(1, fetches().getLast().sending(), ofTheOldDisk, 0));
        out.addAll(machine.answered(1, fetches().getLast().sending(), CellAnswer.ABSENT, 0));

        assertThat(out).filteredOn(ReadAction.Report.class::isInstance).hasSize(reports);
    }
}
