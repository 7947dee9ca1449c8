package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LongStepTest {
    private final List<CompletableFuture<String>> begun = new ArrayList<>();
    private final LongStep<String> steps = new LongStep<>(_ -> {
        begun.add(new CompletableFuture<>());
        return begun.getLast();
    }, Duration.ofMillis(1));

    @Test
    void aCountThatOutlastsItsCallIsNotBegunAgainAndIsToldOnce() {
        assertThat(steps.at("objects", true)).isEmpty();
        assertThat(steps.at("extents", true)).isEmpty();
        assertThat(steps.at("objects", true)).isEmpty();
        assertThat(begun).hasSize(1);

        begun.getFirst().complete("counted");
        assertThat(steps.at("objects", true)).contains("counted");
        assertThat(steps.at("objects", true)).as("the next verification counts anew").isEmpty();
    }

    @Test
    void neitherAFailureNorWhatNobodyFetchesHoldsUpTheNext() {
        assertThat(steps.at("objects", true)).isEmpty();
        begun.getLast().complete("counted");
        assertThat(steps.at("objects", false)).as("a later verification").isEmpty();
        begun.getLast().complete("counted");
        assertThat(steps.at("extents", true)).isEmpty();
        begun.getLast().completeExceptionally(new IllegalStateException("not the leader"));

        assertThatThrownBy(() -> steps.at("extents", true)).hasMessageContaining("not the leader");
        assertThat(steps.at("extents", true)).isEmpty();
        assertThat(begun).hasSize(4);
    }
}
