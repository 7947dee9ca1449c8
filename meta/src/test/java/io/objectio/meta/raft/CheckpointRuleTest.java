package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckpointRuleTest {
    @ParameterizedTest(name = "{0} entries, {1} min, {2} MiB of log, {3} MiB free")
    @CsvSource(textBlock = """
            99999,  60,   128,  9000, false, true
            100000, 1,    50,   9000, true,  true
            10,     61,   4,    9000, true,  true
            9000,   1,    129,  9000, true,  true
            670000, 10,   4000, 5000, true,  true
            680000, 10,   4000, 5000, true,  false
            9000,   10,   5000, 4000, true,  false
            10,     1440, 4,    9000, true,  false
            """)
    void isPutOffOnlyAsFarAsHeapAndDiskAllow(long entries, int minutes, long log, long free, boolean due, boolean mayWait) {
        CheckpointRule rule = new CheckpointRule(entries, Duration.ofMinutes(minutes), log << 20, free << 20, 512 << 20);

        assertThat(rule.due()).isEqualTo(due);
        assertThat(rule.mayWait()).isEqualTo(mayWait);
    }
}
