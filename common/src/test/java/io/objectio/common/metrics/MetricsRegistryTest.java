package io.objectio.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MetricsRegistryTest {
    @Test
    @DisplayName("a scrape counts threads, and does not stop them to look for deadlocks")
    void countsThreadsWithoutStoppingThem() {
        String text = new MetricsRegistry().withJvm().text();

        assertThat(text).containsPattern("\njvm_threads_current [1-9]").containsPattern("\njvm_threads_started_total [1-9]")
                .doesNotContain("jvm_threads_deadlocked");
    }
}
