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
        assertThat(steps.at("objects")).isEmpty();
        assertThat(steps.at("extents")).isEmpty();
        assertThat(steps.at("objects")).isEmpty();
        assertThat(begun).hasSize(1);

        begun.getFirst().complete("counted");
        assertThat(steps.at("objects")).contains("counted");
        assertThat(steps.at("objects")).as("the next verification counts anew").isEmpty();
    }

    @Test
    void neitherAFailureNorWhatNobodyFetchesHoldsUpTheNext() {
        assertThat(steps.at("objects")).isEmpty();
        begun.getLast().complete("counted");
        assertThat(steps.at("extents")).isEmpty();
        begun.getLast().completeExceptionally(new IllegalStateException("not the leader"));

        assertThatThrownBy(() -> steps.at("extents")).hasMessageContaining("not the leader");
        assertThat(steps.at("extents")).isEmpty();
        assertThat(begun).hasSize(3);
    }
}
