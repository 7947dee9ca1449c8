package io.objectio.osd.report;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Scheduler;
import io.objectio.osd.segment.LogDamage;
import io.objectio.osd.service.Disks;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Compares the whole inventory of a disk with what meta has there, page by page: what the disk should have and lacks is reported lost, and when
 * all of that is in meta the disk is declared compared. What goes wrong is tried again: every step may be repeated. Threads: any.
 */
final class InventoryComparison {
    private static final Logger log = LoggerFactory.getLogger(InventoryComparison.class);
    private static final int PAGE = MetaRequest.CompareInventory.MAX_SHARDS;
    private static final long SHARDS_PER_LINE = 200_000;
    private static final int FAILURES_PER_LINE = 60;
    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofMillis(20);

    /** One comparison, as a disk that goes away in the middle, or is opened anew, is begun anew. Compared by identity. */
    private static final class Run {
        private final DiskStore store;
        /** Of the page that is due. */
        private final AtomicInteger failures = new AtomicInteger();
        private final AtomicInteger stale = new AtomicInteger();

        Run(DiskStore store) { this.store = store; }

        DiskId disk() { return store.identity().disk(); }
    }

    /** What one comparison found so far; all: it is at the end. */
    private record Found(Optional<ShardId> upTo, boolean all, long present, long lost) {
        static final Found NOTHING = new Found(Optional.empty(), false, 0, 0);
    }

    private final MetaChannel meta;
    private final Disks disks;
    private final ReportTimings timings;
    private final Scheduler scheduler;
    private final Predicate<DiskId> told;
    private final Consumer<DiskStore> compared;
    private final Map<DiskId, Run> running = new ConcurrentHashMap<>();
    private final CallTurns turns = new CallTurns();
    private volatile boolean closed;

    /** told: does meta know what became of the disk last? */
    InventoryComparison(MetaChannel meta, Disks disks, ReportTimings timings, Scheduler scheduler, Predicate<DiskId> told,
            Consumer<DiskStore> compared) {
        this.meta = meta;
        this.disks = disks;
        this.timings = timings;
        this.scheduler = scheduler;
        this.told = told;
        this.compared = compared;
    }

    /** Begins anew, in place of one that runs. */
    void begin(DiskStore store) {
        Run run = new Run(store);
        running.put(run.disk(), run);
        attempt(run, Found.NOTHING);
    }

    boolean runs(DiskId disk) { return running.containsKey(disk); }

    CompletableFuture<MetaResponse.InventoryCompared> ask(MetaRequest.CompareInventory page) {
        return turns.inTurn(() -> meta.ask(page, MetaResponse.InventoryCompared.class, timings.callDeadline()));
    }

    void close() { closed = true; }

    /** On from what was found. */
    private void attempt(Run run, Found before) {
        if (closed || disks.find(run.disk()).filter(run.store::equals).isEmpty()) {
            running.remove(run.disk(), run);
        }
        if (running.get(run.disk()) != run) {
            return;
        }
        if (before.all()) {
            if (told.test(run.disk())) {
                declare(run, before);
            } else {
                // The word that it failed would end what is declared here, and all of it would begin anew.
                scheduler.schedule(SOON, () -> attempt(run, before));
            }
            return;
        }
        MetaChannel.then(page(run.store, before), (found, failure) -> {
            if (found == null) {
                int failures = run.failures.incrementAndGet();
                log.atLevel(failures % FAILURES_PER_LINE == 0 ? Level.WARN : Level.DEBUG)
                        .log("comparison does not get on, it is tried again disk={} tries={} cause=\"{}\"", run.disk(), failures,
                                String.valueOf(failure));
                scheduler.schedule(AGAIN, () -> attempt(run, before));
            } else {
                run.failures.set(0);
                if (found.present() / SHARDS_PER_LINE > before.present() / SHARDS_PER_LINE) {
                    log.info("disk is being compared disk={} shards={} of={} lost={}", run.disk(), found.present(),
                            run.store.stats().shardCount(), found.lost());
                }
                // not from this stack: with a server in the same process answers may come at once
                scheduler.schedule(Duration.ZERO, () -> attempt(run, found));
            }
        });
    }

    private CompletableFuture<Found> page(DiskStore store, Found before) {
        return store.list(before.upTo(), PAGE, true).thenCompose(entries -> {
            Optional<ShardId> upTo = entries.size() == PAGE ? Optional.of(entries.getLast().shard()) : Optional.empty();
            // The index has what the start found damaged, too.
            Map<Long, List<LogDamage>> damage = store.replayStatus().damage().stream().collect(Collectors.groupingBy(LogDamage::segment));
            List<ShardId> present = entries.stream()
                    .filter(entry -> !entry.lost()
                            && damage.getOrDefault(entry.segment(), List.of()).stream().noneMatch(one -> one.covers(entry.offset())))
                    .map(ShardEntry::shard).toList();
            return ask(new MetaRequest.CompareInventory(store.identity().disk(), before.upTo(), upTo, present))
                    .thenCompose(answer -> stillMissing(store, answer.missing(), List.of())
                            .thenCompose(missing -> report(store, missing).thenApply(_ -> {
                                Optional<ShardId> next = answer.next().isPresent() ? answer.next() : upTo;
                                long seen = present.stream().filter(shard -> next.filter(end -> shard.compareTo(end) > 0).isEmpty())
                                        .count();
                                return new Found(next, next.isEmpty(), before.present() + seen, before.lost() + missing.size());
                            })));
        });
    }

    /** Without what came since the page was listed, or was written again: a disk that is only SUSPECT takes shards meanwhile. */
    private static CompletableFuture<List<ShardId>> stillMissing(DiskStore store, List<ShardId> missing, List<ShardId> sure) {
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(sure);
        }
        ShardId first = missing.getFirst();
        return store.verify(first).thenCompose(found -> switch (found) {
            case ShardVerification.Intact _ -> stillMissing(store, missing.subList(1, missing.size()), sure);
            case ShardVerification.Absent _,ShardVerification.Corrupt _ ->
                stillMissing(store, missing.subList(1, missing.size()), Stream.concat(sure.stream(), Stream.of(first)).toList());
            case ShardVerification.Unavailable(_, var state, var cause) ->
                CompletableFuture.failedFuture(new IllegalStateException("the disk is " + state + ": " + cause));
            case ShardVerification.Busy _ -> CompletableFuture.failedFuture(new IllegalStateException("the disk is busy"));
        });
    }

    /** Done when meta has taken them. */
    private CompletableFuture<Void> report(DiskStore store, List<ShardId> missing) {
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return meta
                .submit(new Mutation.ShardsLost(store.identity().disk(), store.identity().incarnation(), missing), timings.callDeadline())
                .thenCompose(answer -> answer instanceof MutationAnswer.Done
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(new IllegalStateException("lost shards were not taken: " + answer)));
    }

    private void declare(Run run, Found found) {
        DiskStore store = run.store;
        DiskId disk = run.disk();
        CompletableFuture<MutationAnswer> declared = meta.submit(new Mutation.DiskCompared(disk, store.identity().incarnation(),
                store.identity().mount()), timings.callDeadline());
        MetaChannel.then(declared, (answer, _) -> {
            if (running.get(disk) != run) {
                return;
            }
            if (answer instanceof MutationAnswer.Done) {
                running.remove(disk, run);
                log.info("disk compared disk={} shards={} lost={}", disk, found.present(), found.lost());
                compared.accept(store);
            } else if (answer instanceof MutationAnswer.Refused(var error, var message) && error == MetaError.DISK_GIVEN_UP) {
                // not tried again: only a new life of the disk ends that
                running.remove(disk, run);
                store.fail(DiskReports.BY_ORDER + message);
            } else if (answer instanceof MutationAnswer.Refused(var error, var _) && error == MetaError.STALE) {
                // Registering again would end this too, but two OSDs that did so would take the disk from each other for ever.
                if (run.stale.getAndIncrement() % FAILURES_PER_LINE == 0) {
                    log.warn(
                            "meta has seen another copy of the disk since it was opened here; if this lasts, stop the other OSD of this name"
                                    + " and restart this one disk={} path={}",
                            disk, store.identity().path());
                }
                scheduler.schedule(AGAIN, () -> attempt(run, Found.NOTHING));
            } else {
                scheduler.schedule(AGAIN, () -> attempt(run, found));
            }
        });
    }
}
