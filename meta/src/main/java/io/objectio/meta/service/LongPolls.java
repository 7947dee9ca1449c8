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

/** Answers who asks for the map or the accounts: at once if they are others than it knows, else when they change or its time is over. Any thread. */
final class LongPolls implements AutoCloseable {
    private static final int MAX_WAIT_MILLIS = 60_000;

    private final MetaLog metaLog;
    private final StateCache cache;
    private final FreshReads reads;
    private final ChangeWaiters<Long> mapWaiters;
    private final ChangeWaiters<Long> accountWaiters;
    private final AtomicBoolean lookPending = new AtomicBoolean();
    private volatile Optional<ServedMap> served = Optional.empty();
    private volatile boolean closed;

    /** maxWaiting: for each of the two; who comes beyond that is answered at once. */
    LongPolls(MetaLog metaLog, StateCache cache, FreshReads reads, Scheduler scheduler, int maxWaiting) {
        this.metaLog = metaLog;
        this.cache = cache;
        this.reads = reads;
        this.mapWaiters = new ChangeWaiters<>(scheduler, maxWaiting);
        this.accountWaiters = new ChangeWaiters<>(scheduler, maxWaiting);
    }

    CompletionStage<MetaResponse> map(Optional<Epoch> known, int waitMillis) {
        return held(known.map(Epoch::value), waitMillis, mapWaiters, reader -> mapUnless(known, reader),
                reader -> reader.mapEpoch().value());
    }

    CompletionStage<MetaResponse> accounts(long known, int waitMillis) {
        return held(Optional.of(known), waitMillis, accountWaiters, cache::accounts, MetaReader::accountsVersion);
    }

    private MetaResponse mapUnless(Optional<Epoch> known, MetaReader reader) {
        return known.filter(reader.mapEpoch()::equals).isPresent()
                ? new MetaResponse.MapUnchanged()
                : upToDate(reader).orElseGet(() -> serveAnew(reader)).answer(known);
    }

    /** It may be newer than the reader's. */
    private Optional<ServedMap> upToDate(MetaReader reader) {
        return served.filter(map -> map.epoch().compareTo(reader.mapEpoch()) >= 0);
    }

    /** All who wait are woken together, and one reads the rows. */
    private synchronized ServedMap serveAnew(MetaReader reader) {
        ServedMap now = upToDate(reader).or(() -> served.map(last -> last.next(cache.map(reader))))
                .orElseGet(() -> new ServedMap(cache.map(reader)));
        served = Optional.of(now);
        return now;
    }

    private CompletionStage<MetaResponse> held(Optional<Long> known, int waitMillis, ChangeWaiters<Long> waiters,
            Function<MetaReader, MetaResponse> answer, Function<MetaReader, Long> version) {
        if (known.isEmpty() || waitMillis <= 0) {
            return reads.answer(answer);
        }
        return reads.view(version).thenCompose(now -> {
            if (!now.equals(known.get())) {
                return reads.view(answer);
            }
            CompletableFuture<Void> wake = waiters.await(now, Duration.ofMillis(Math.min(waitMillis, MAX_WAIT_MILLIS)));
            // A change between the look and the registration is noticed by looking again.
            stateChanged();
            return wake.thenCompose(_ -> reads.view(answer));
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
