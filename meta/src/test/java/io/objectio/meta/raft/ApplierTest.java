package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplierTest {
    private static final int ENTRIES = 100;

    @TempDir
    Path directory;

    /** Index of the last entry of each group, where all were queued before the first one began. */
    private List<Long> groups(int commandBytes) throws Exception {
        List<Long> groups = new ArrayList<>();
        List<byte[]> commands = List.of("x".repeat(commandBytes).getBytes(StandardCharsets.UTF_8));
        try (TestState state = (TestState) new TestState.Opener().create(directory.resolve("bytes" + commandBytes));
                Applier<Long> applier = new Applier<>("applier", state, position -> groups.add(position.index()), (what, cause) -> {
                    throw new IllegalStateException(what, cause);
                })) {
            List<CompletableFuture<List<Long>>> answers = new ArrayList<>();
            long first = state.applied().index() + 1;
            for (int i = 0; i < ENTRIES; i++) {
                answers.add(applier.apply(new LogEntry.Commands(new LogPosition(1, first + i), TestState.FRAMING.frame(commands))));
            }
            applier.start();
            assertThat(answers.getLast().get()).containsExactly((long) ENTRIES);
            assertThat(state.rested).as("it rests behind the last group, and not before").succeedsWithin(Duration.ofSeconds(20))
                    .isEqualTo(state.applied());
        }
        return groups;
    }

    @Test
    @DisplayName("A member that has much to catch up with is seen to go on, and is not taken for one that stands still")
    void tellsHowFarItIsWhileItCatchesUp() throws Exception {
        assertThat(groups(60_000)).as("9 entries of 60 kB pass 512 KiB").hasSize(12);
        assertThat(groups(100)).as("small ones share one group").hasSize(1);
    }
}
