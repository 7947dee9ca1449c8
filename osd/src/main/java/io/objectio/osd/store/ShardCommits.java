package io.objectio.osd.store;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.objectio.common.buffer.Payload;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.segment.LogEntry;
import io.objectio.osd.segment.LogOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The last step of a write: the record in the log by which a shard exists. Where the id is taken, what is there is read before anything is said. A damaged
 * shard is replaced by that one record, so whenever the power fails, its good parts or the new bytes are there (docs/decisions/0016). Any thread.
 */
final class ShardCommits {
    private final StoreParts parts;
    private final StoreGate gate;
    private final ShardReads reads;
    private final Quarantine quarantine;
    private final AtomicLong served = new AtomicLong();

    ShardCommits(StoreParts parts, StoreGate gate, ShardReads reads, Quarantine quarantine) {
        this.parts = parts;
        this.gate = gate;
        this.reads = reads;
        this.quarantine = quarantine;
    }

    long served() { return served.get(); }

    /** Takes over the write's payloads. */
    CompletableFuture<WriteResult> commit(LogEntry.Write write) {
        return commit(List.of(write), false).getFirst();
    }

    /** The same for several, which share a sync. proven: they have the CRCs of their commits, and replace other bytes too. */
    List<CompletableFuture<WriteResult>> commit(List<LogEntry.Write> writes, boolean proven) {
        writes.forEach(write -> write.data().forEach(Payload::retain));
        List<CompletableFuture<LogOutcome>> outcomes = parts.log().submit(writes);
        List<CompletableFuture<WriteResult>> results = new ArrayList<>(writes.size());
        for (LogEntry.Write write : writes) {
            results.add(submitted(write, outcomes.isEmpty() ? Optional.empty() : Optional.of(outcomes.get(results.size())), proven)
                    .whenComplete((_, _) -> write.data().forEach(Payload::release)));
        }
        return results;
    }

    private CompletableFuture<WriteResult> replace(IndexEntry damaged, LogEntry.Write write) {
        write.data().forEach(Payload::retain);
        return submitted(write, parts.log().submit(new LogEntry.Replace(damaged.sequence(), write)), false);
    }

    /** The log was offered references of its own; outcome: empty if it has not taken them. */
    private CompletableFuture<WriteResult> submitted(LogEntry.Write write, Optional<CompletableFuture<LogOutcome>> outcome,
            boolean proven) {
        if (outcome.isEmpty()) {
            write.data().forEach(Payload::release);
            return completedFuture(new WriteResult.Busy(write.shard(), "the log's queue is full"));
        }
        return outcome.get().thenCompose(done -> after(write, done, proven)).thenApply(this::unlessTheDiskIsLost);
    }

    /** A write that began before the disk failed or went away has its record in a log that may be gone. */
    private WriteResult unlessTheDiskIsLost(WriteResult result) {
        DiskState state = gate.state();
        return result instanceof WriteResult.Stored stored && !state.takesDeletes()
                ? new WriteResult.Indeterminate(stored.shard(), state, parts.health().condition().cause())
                : result;
    }

    private CompletableFuture<WriteResult> after(LogEntry.Write write, LogOutcome outcome, boolean proven) {
        ShardId shard = write.shard();
        return switch (outcome) {
            case LogOutcome.Done(Optional<IndexEntry> replaced) -> {
                served.incrementAndGet();
                WriteResult stored = new WriteResult.Stored(shard, write.length(), write.shardCrc(), false);
                yield replaced.filter(IndexEntry::live).map(damaged -> quarantine.keep(shard, damaged).thenApply(_ -> stored))
                        .orElseGet(() -> completedFuture(stored));
            }
            case LogOutcome.Nothing(Optional<IndexEntry> present) ->
                unlessDamaged(write, present.orElseThrow(), new WriteResult.Stored(shard, write.length(), write.shardCrc(), true));
            case LogOutcome.Different(IndexEntry present) when proven -> replace(present, write);
            case LogOutcome.Different(IndexEntry present) ->
                unlessDamaged(write, present, new WriteResult.DifferentBytes(shard, present.shardCrc(), write.shardCrc()));
            case LogOutcome.NoSpace _ -> completedFuture(new WriteResult.Full(shard, parts.space().space().freeBytes(), write.length()));
            case LogOutcome.Refused(String why) -> completedFuture(new WriteResult.Unavailable(shard, gate.state(), why));
            case LogOutcome.Unknown(String why) -> completedFuture(new WriteResult.Indeterminate(shard, gate.state(), why));
        };
    }

    private CompletableFuture<WriteResult> unlessDamaged(LogEntry.Write write, IndexEntry present, WriteResult answer) {
        return reads.verify(write.shard()).thenCompose(found -> switch (found) {
            // Absent: deleted after this write had its turn
            case ShardVerification.Intact _,ShardVerification.Absent _ -> completedFuture(answer);
            case ShardVerification.Corrupt _ -> replace(present, write);
            case ShardVerification.Busy(var shard) -> completedFuture(new WriteResult.Busy(shard, "what is there could not be read now"));
            case ShardVerification.Unavailable(var shard, var state, var cause) ->
                completedFuture(new WriteResult.Unavailable(shard, state, cause));
        });
    }
}
