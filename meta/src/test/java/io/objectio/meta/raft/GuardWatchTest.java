package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The guard follows the log as long as something is written, and costs nothing while nothing is. */
class GuardWatchTest {
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final List<Long> seen = new ArrayList<>();
    private long synced = 7;
    private boolean alone = true;
    private boolean open = true;
    private final GuardWatch watch = new GuardWatch(later::add, this::look, look -> seen.add(synced));

    private Optional<GuardWatch.Look> look() {
        return Optional.of(new GuardWatch.Look(new GuardKeeper.Observed(Optional.of(new LogPosition(1, synced)), 1), alone))
                .filter(_ -> open);
    }

    @Test
    void looksUntilWhatIsWrittenIsSyncedAndRestsThen() {
        watch.syncs(8);
        watch.syncs(9);
        assertThat(later).as("one look for both").hasSize(1);
        later.remove().run();
        assertThat(later).as("a slow disk has not synced yet").hasSize(1);
        synced = 9;
        later.remove().run();
        assertThat(later).isEmpty();
        watch.syncs(10);
        assertThat(later).hasSize(1);
        assertThat(seen).containsExactly(7L, 9L);
    }

    @Test
    void looksNoMoreAtALogThatIsClosed() {
        alone = false;
        watch.syncs(8);
        open = false;
        later.remove().run();
        assertThat(later).isEmpty();
        assertThat(seen).isEmpty();
    }

    @Test
    void looksAllTheTimeWhereOthersCanBeginATerm() {
        alone = false;
        watch.syncs(7);
        for (int i = 0; i < 3; i++) {
            later.remove().run();
            assertThat(later).hasSize(1);
        }
    }
}
