package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringTokenizer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class LowPriorityTest {
    private static final Path SELF = Path.of("/proc/thread-self/stat");

    /** Field 19 of proc_pid_stat(5), counted behind the name, which may hold blanks. */
    private static int nice() throws Exception {
        String stat = Files.readString(SELF);
        StringTokenizer fields = new StringTokenizer(stat.substring(stat.lastIndexOf(')') + 1));
        for (int field = 3; field < 19; field++) {
            fields.nextToken();
        }
        return Integer.parseInt(fields.nextToken());
    }

    private static int niceOf(CompletableFuture<Integer> seen) throws Exception { return seen.get(30, TimeUnit.SECONDS); }

    @Test
    @EnabledOnOs(OS.LINUX)
    @DisplayName("R23: background threads are nicer than the others, which keep theirs")
    void isNicerThanOthers() throws Exception {
        int before = nice();
        CompletableFuture<Integer> low = new CompletableFuture<>();
        LowPriority.threads("low-").newThread(() -> {
            try {
                low.complete(nice());
            } catch (Exception e) {
                low.completeExceptionally(e);
            }
        }).start();

        assertThat(niceOf(low)).isGreaterThanOrEqualTo(10);
        assertThat(nice()).isEqualTo(before);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @DisplayName("R23: a thread that serves clients keeps its priority where repair is the first to give it work")
    void isNotPassedOnToWhoServesClients() throws Exception {
        try (ExecutorService serving = UsualPriority.singleThread("serving");
                ExecutorService repair = Executors.newSingleThreadExecutor(LowPriority.threads("low-"))) {
            assertThat(repair.submit(() -> serving.submit(LowPriorityTest::nice).get()).get()).isEqualTo(nice());
        }
    }
}
