package io.objectio.meta.service;

import io.objectio.common.id.Epoch;
import io.objectio.common.time.Scheduler;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MetaResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers who asks for the map or the accounts: at once if they are others than it knows, else when they change or its time is over. Any thread. */
final class LongPolls implements AutoCloseable {
    private static final int MAX_WAIT_MILLIS = 60_000;

    private final MetaLog metaLog;
    private final StateCache cache;
    private final FreshReads reads;
    private final FreshReads ofMap;
    private final ChangeWaiters<Long> mapWaiters;
    private final ChangeWaiters<Long> accountWaiters;
    private final AtomicBoolean lookPending = new AtomicBoolean();
    /** Only for the thread of {@link #ofMap}. */
    private Optional<ServedMap> served = Optional.empty();
    private volatile boolean closed;

    /** ofMap: of one thread. maxWaiting: for each of the two; who comes beyond that is answered at once. */
    LongPolls(MetaLog metaLog, StateCache cache, FreshReads reads, FreshReads ofMap, Scheduler scheduler, int maxWaiting) {
        this.metaLog = metaLog;
        this.cache = cache;
        this.reads = reads;
        this.ofMap = ofMap;
        this.mapWaiters = new ChangeWaiters<>(scheduler, maxWaiting);
        this.accountWaiters = new ChangeWaiters<>(scheduler, maxWaiting);
    }

    CompletionStage<MetaResponse> map(Optional<Epoch> known, int waitMillis) {
        return held(known.map(Epoch::value), waitMillis, mapWaiters, () -> ofMap.view(reader -> served(reader).answer(known)),
                reader -> reader.mapEpoch().value());
    }

    CompletionStage<MetaResponse> accounts(long known, int waitMillis) {
        return held(Optional.of(known), waitMillis, accountWaiters, () -> reads.view(cache::accounts), MetaReader::accountsVersion);
    }

    private ServedMap served(MetaReader reader) {
        ServedMap now = served.map(last -> last.epoch().equals(reader.mapEpoch()) ? last : last.next(cache.map(reader)))
                .orElseGet(() -> new ServedMap(cache.map(reader)));
        served = Optional.of(now);
        return now;
    }

    private CompletionStage<MetaResponse> held(Optional<Long> known, int waitMillis, ChangeWaiters<Long> waiters,
            Supplier<CompletableFuture<MetaResponse>> answer, Function<MetaReader, Long> version) {
        if (known.isEmpty() || waitMillis <= 0) {
            return answer.get().exceptionally(failure -> MetaLog.failure(failure, false));
        }
        return reads.view(version).thenCompose(now -> {
            if (!now.equals(known.get())) {
                return answer.get();
            }
            CompletableFuture<Void> wake = waiters.await(now, Duration.ofMillis(Math.min(waitMillis, MAX_WAIT_MILLIS)));
            // A change between the look and the registration is noticed by looking again.
            stateChanged();
            return wake.thenCompose(_ -> answer.get());
        }).exceptionally(failure -> MetaLog.failure(failure, false));
    }

    /** Something was applied: whoever waits is woken if it was what they wait for. Hands over, so the applier may call it. */
    void stateChanged() {
        if (!closed && lookPending.compareAndSet(false, true) && !reads.run(this::look)) {
            lookPending.set(false);
        }
    }

    private void look() {
        lookPending.set(false);
        try (MetaReader reader = metaLog.read()) {
            long accounts = cache.accounts(reader).version();
            mapWaiters.changed(reader.mapEpoch().value());
            accountWaiters.changed(accounts);
        }
    }

    /** Answers whoever waits; the reads are closed after this. */
    @Override
    public void close() {
        closed = true;
        mapWaiters.all();
        accountWaiters.all();
    }
}
