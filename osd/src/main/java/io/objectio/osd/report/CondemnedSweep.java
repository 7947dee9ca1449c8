package io.objectio.osd.report;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.osd.service.Disks;
import io.objectio.osd.store.DeleteResult;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes what meta has condemned, a page at a time, and says so. Whatever goes wrong ends the sweep of that disk; the next heartbeat's answer
 * names the disk again. Only shards that are durably gone are reported.
 *
 * <p>A report without an answer is repeated before the next list is asked for. Applied while that list is worked on, it would let repair put a shard
 * here that is about to be deleted.
 */
final class CondemnedSweep {
    private static final Logger log = LoggerFactory.getLogger(CondemnedSweep.class);
    static final int PAGE = Mutation.ShardsDeleted.MAX_SHARDS;

    private final MetaChannel meta;
    private final Disks disks;
    /** Another node may give the list than has answered the heartbeat. */
    private final SeenGeneration generations;
    private final ReportTimings timings;
    private final CallTurns turns = new CallTurns();
    private final Set<DiskId> running = ConcurrentHashMap.newKeySet();
    private final Map<DiskId, Mutation.ShardsDeleted> unanswered = new ConcurrentHashMap<>();

    CondemnedSweep(MetaChannel meta, Disks disks, SeenGeneration generations, ReportTimings timings) {
        this.generations = generations;
        this.meta = meta;
        this.disks = disks;
        this.timings = timings;
    }

    /** Begins a sweep unless one runs. */
    void sweep(DiskId disk) {
        Optional<DiskStore> store = disks.find(disk);
        if (store.isEmpty() || !store.get().stats().state().takesDeletes() || !running.add(disk)) {
            return;
        }
        Mutation.ShardsDeleted open = unanswered.get(disk);
        CompletableFuture<?> settled = open == null ? CompletableFuture.completedFuture(null) : tell(open);
        MetaChannel.then(settled.thenCompose(_ -> page(store.get(), List.of())), (_, failure) -> {
            running.remove(disk);
            if (failure != null) {
                log.debug("sweep ended early disk={} cause={}", disk, failure.getMessage());
            }
        });
    }

    private CompletableFuture<Void> page(DiskStore store, List<ShardId> before) {
        DiskId disk = store.identity().disk();
        return turns
                .inTurn(() -> meta.ask(new MetaRequest.GetCondemned(disk, PAGE), MetaResponse.CondemnedAre.class, timings.callDeadline()))
                .thenCompose(condemned -> {
                    List<ShardId> doomed = condemned.shards();
                    if (doomed.isEmpty() || doomed.equals(before) || !generations.accepts(condemned.generation())) {
                        return CompletableFuture.completedFuture(null);
                    }
                    return store.delete(doomed).thenCompose(results -> report(store, doomed, results));
                });
    }

    private CompletableFuture<Void> report(DiskStore store, List<ShardId> doomed, List<DeleteResult> results) {
        List<ShardId> gone = results.stream().filter(DeleteResult.Deleted.class::isInstance).map(DeleteResult.Deleted.class::cast)
                .map(DeleteResult.Deleted::shard).toList();
        if (gone.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return tell(new Mutation.ShardsDeleted(store.identity().disk(), store.identity().incarnation(), gone)).thenCompose(answer -> {
            if (answer instanceof MutationAnswer.Refused) {
                // Their marks stay, and with them nothing can be rebuilt onto this disk.
                log.warn("meta did not take that condemned shards are deleted disk={} count={} answer={}", store.identity().disk(),
                        gone.size(),
                        answer);
            }
            boolean on = answer instanceof MutationAnswer.Done && gone.size() == doomed.size() && doomed.size() == PAGE;
            return on ? page(store, doomed) : CompletableFuture.completedFuture(null);
        });
    }

    private CompletableFuture<MutationAnswer> tell(Mutation.ShardsDeleted deleted) {
        unanswered.put(deleted.disk(), deleted);
        return turns.inTurn(() -> meta.submit(deleted, timings.callDeadline())).thenApply(answer -> {
            unanswered.remove(deleted.disk());
            return answer;
        });
    }
}
