package io.objectio.meta.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Steps of a walk, one at a time, of which one may take longer than a call: who asks for it again gets what was begun before. Threads: any; blocks. */
final class LongStep<T> {
    private record Begun<T>(String place, CompletableFuture<T> result) {}

    private final Function<String, CompletableFuture<T>> begin;
    private final Duration patience;
    private Optional<Begun<T>> begun = Optional.empty();

    LongStep(Function<String, CompletableFuture<T>> begin, Duration patience) {
        this.begin = begin;
        this.patience = patience;
    }

    /** Empty: not yet, ask again. Throws what the step has failed with. again: else what has ended is somebody else's, and may be old. */
    Optional<T> at(String place, boolean again) {
        Begun<T> step = join(place, again);
        boolean ended = step.result().handle((_, _) -> true).completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS).join();
        if (!ended || !step.place().equals(place)) {
            return Optional.empty();
        }
        taken(step);
        return Optional.of(step.result().join());
    }

    private synchronized Begun<T> join(String place, boolean again) {
        Begun<T> step = begun.filter(one -> (again && one.place().equals(place)) || !one.result().isDone())
                .orElseGet(() -> new Begun<>(place, begin.apply(place)));
        begun = Optional.of(step);
        return step;
    }

    private synchronized void taken(Begun<T> step) { begun = begun.filter(one -> !one.equals(step)); }
}
