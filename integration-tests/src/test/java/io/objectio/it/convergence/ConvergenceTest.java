package io.objectio.it.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.it.cluster.InParallel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** -Dobjectio.convergence.seeds=N for more runs, -Dobjectio.convergence.first=N to begin there. */
class ConvergenceTest {
    private static final int SEEDS = Integer.getInteger("objectio.convergence.seeds", 60);
    private static final long FIRST = Long.getLong("objectio.convergence.first", 1);

    @Test
    @DisplayName("D6, D20: healing comes to rest, has made all that can be made, and tells the true counts")
    void healsAllThatCanBeHealed() {
        Queue<Throwable> failed = new ConcurrentLinkedQueue<>();
        LongAdder made = new LongAdder();
        InParallel.forEach(LongStream.range(FIRST, FIRST + SEEDS), seed -> {
            try {
                made.add(new Convergence(seed).run());
            } catch (AssertionError | RuntimeException e) {
                failed.add(new AssertionError("seed " + seed + ": " + e.getMessage(), e));
            }
        });
        assertThat(failed).as("%d seeds have failed", failed.size()).isEmpty();
        assertThat(made.sum()).as("shards that repair has made").isGreaterThan(100L * (SEEDS - 1));
    }
}
