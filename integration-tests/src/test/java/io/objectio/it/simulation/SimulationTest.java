package io.objectio.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.it.cluster.InParallel;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three hundred runs (-Dobjectio.simulation.seeds=N for more) of the simulation, and proof that each planted bug is seen. -Dobjectio.simulation.first=N begins there, -Dsimulation.seed=N runs one seed alone. */
class SimulationTest {
    private static final int SEEDS = Integer.getInteger("objectio.simulation.seeds", 300);
    private static final long FIRST = Long.getLong("objectio.simulation.first", 1);
    private static final int PLANTED_SEEDS = 250;

    @Test
    void keepsItsPromisesOnThreeHundredSeeds() {
        Long only = Long.getLong("simulation.seed");
        long first = only == null ? FIRST : only;
        long last = only == null ? FIRST + SEEDS - 1 : only;
        Sum sum = new Sum();
        // Each run is one thread's; they share nothing.
        InParallel.forEach(LongStream.rangeClosed(first, last), seed -> {
            try {
                Simulation run = new Simulation(seed, Plant.NONE);
                run.run();
                sum.add(run);
            } catch (RuntimeException | InterruptedException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + " (again with -Dsimulation.seed=" + seed + ")", e);
            }
        });
        if (only == null) {
            // a simulation in which nothing gets through, and nothing goes wrong, proves nothing
            assertThat(sum.acknowledged).as(sum.toString()).isGreaterThan(sum.puts / 3);
            assertThat(sum.moves).as(sum.toString()).isGreaterThan(SEEDS);
            assertThat(sum.replaced).as(sum.toString()).isGreaterThan(SEEDS / 2);
            assertThat(sum.restored).as(sum.toString()).isGreaterThan(SEEDS / 4);
            assertThat(sum.lost).as(sum.toString()).isGreaterThan(SEEDS);
            assertThat(sum.condemned).as(sum.toString()).isGreaterThan(SEEDS);
        }
    }

    @Test
    void findsTheShardThatAMoveLeftOnATargetWhichWasAwayWhileTwoOthersRotted() throws InterruptedException {
        new Simulation(4779, Plant.NONE).run();
    }

    @Test
    void mendsRotThatAnOlderCopyOfADiskBroughtBack() throws InterruptedException { new Simulation(899, Plant.NONE).run(); }

    private static final class Sum {
        private int acknowledged;
        private int puts;
        private int reads;
        private int moves;
        private int replaced;
        private int lost;
        private int restored;
        private int condemned;

        synchronized void add(Simulation run) {
            acknowledged += run.clients().acknowledged();
            puts += run.clients().puts();
            reads += run.clients().reads();
            moves += run.movesEnded();
            replaced += run.faults().replaced();
            lost += run.faults().lost();
            restored += run.faults().restored();
            condemned += run.removal().condemned();
        }

        @Override
        public String toString() {
            return "acknowledged " + acknowledged + " of " + puts + " puts, " + reads + " reads, moves ended " + moves + ", disks replaced "
                    + replaced + ", restored " + restored + ", shards lost " + lost + ", blobs condemned " + condemned;
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void seesThePlantedBug(Plant plant) throws InterruptedException {
        for (long seed = 1; seed <= PLANTED_SEEDS; seed++) {
            try {
                new Simulation(seed, plant).run();
            } catch (Violation seen) {
                return;
            }
        }
        throw new AssertionError(plant + " went unnoticed through " + PLANTED_SEEDS + " seeds");
    }

    @Test
    void theSameSeedGivesTheSameRun() throws InterruptedException {
        Simulation one = new Simulation(7, Plant.NONE);
        Simulation other = new Simulation(7, Plant.NONE);
        one.run();
        other.run();
        assertThat(one.clients().puts()).isEqualTo(other.clients().puts());
        assertThat(one.clients().acknowledged()).isEqualTo(other.clients().acknowledged());
        assertThat(one.clients().reads()).isEqualTo(other.clients().reads());
    }
}
