package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Scheduler;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private final Set<Long> deadlocked = new HashSet<>();
    private final Liveness liveness = new Liveness(() -> deadlocked);
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final Scheduler.Cancellable watch = liveness.watch(List.<Executor>of(loop::add));

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            liveness.look();
        }
    }

    @Test
    @DisplayName("R48: a loop that takes up nothing is stuck until it does")
    void loopThatTakesUpNothingIsStuckUntilItDoes() {
        loop.remove().run();
        look(Liveness.LOOKS);
        assertThat(liveness.obstacles()).isEmpty();

        look(1);
        assertThat(liveness.obstacles()).containsExactly("threads-stuck");
        assertThat(liveness.stuckThreads()).containsExactly(Thread.currentThread().getName());
        assertThat(loop).as("nothing piles up before it").hasSize(1);

        loop.remove().run();
        look(1);
        assertThat(liveness.obstacles()).isEmpty();
    }

    @Test
    void reactsAtEachLookWhileALoopThatNeverRanIsStuck() {
        AtomicInteger reactions = new AtomicInteger();
        liveness.whileStuck(reactions::incrementAndGet);
        look(Liveness.LOOKS + 2);
        loop.remove().run();
        look(1);
        assertThat(reactions).hasValue(3);
    }

    @Test
    void delaysDoNotAddUp() {
        for (int delays = 0; delays < 3; delays++) {
            loop.remove().run();
            look(Liveness.LOOKS);
            assertThat(liveness.obstacles()).isEmpty();
        }
    }

    @Test
    void loopThatIsNoLongerWatchedMayEnd() {
        watch.cancel();
        look(2 * Liveness.LOOKS);
        assertThat(liveness.obstacles()).isEmpty();
    }

    @Test
    void onlyARingThatStaysIsADeadlock() {
        watch.cancel();
        deadlocked.add(Thread.currentThread().threadId());
        look(Liveness.LOOKS - 1);
        deadlocked.clear();
        look(1);
        deadlocked.add(Thread.currentThread().threadId());
        look(Liveness.LOOKS - 1);
        assertThat(liveness.obstacles()).isEmpty();

        look(1);
        assertThat(liveness.obstacles()).isNotEmpty();
    }
}
