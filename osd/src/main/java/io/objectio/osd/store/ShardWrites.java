package io.objectio.osd.store;

import io.objectio.common.buffer.Payload;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.segment.LogEntry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** Puts of a disk's shards; what {@link DiskStore} says of them. Any thread. */
final class ShardWrites {
    private final StoreParts parts;
    private final StoreGate gate;
    private final ShardCommits commits;
    private final OpenWrites openWrites;
    private final LargeShardWrite.Surroundings largeSurroundings;
    private final AtomicLong fileNumbers;

    ShardWrites(StoreParts parts, StoreGate gate, ShardCommits commits, DiskStoreConfig config, long firstFileNumber) {
        this.parts = parts;
        this.gate = gate;
        this.commits = commits;
        this.openWrites = new OpenWrites(config.maxOpenWrites());
        this.fileNumbers = new AtomicLong(firstFileNumber);
        this.largeSurroundings = new LargeShardWrite.Surroundings(parts.io(), parts.layout(),
                new LargeDirectories(parts.io(), parts.layout()),
                parts.health(), new Semaphore(config.maxQueuedCells()), new SpilledShards(), commits::commit);
    }

    long served() { return commits.served(); }

    OpenWrites open() { return openWrites; }

    /** Why no new shard is taken now, if none is. */
    private Optional<WriteResult> refusal(ShardId shard, long bytes) {
        return gate.unlessTaking((state, why) -> state == DiskState.FULL
                ? new WriteResult.Full(shard, parts.space().space().freeBytes(), bytes)
                : new WriteResult.Unavailable(shard, state, why));
    }

    CompletableFuture<WriteResult> put(ShardPut put) {
        parts.way().clientWrites();
        return refused(put, CellCheck.of(put.head())).map(CompletableFuture::completedFuture).orElseGet(() -> commits.commit(entry(put)));
    }

    List<CompletableFuture<WriteResult>> putAllInBackground(List<ShardPut> puts) {
        List<Optional<WriteResult>> refusals = new ArrayList<>();
        List<LogEntry.Write> good = new ArrayList<>();
        for (ShardPut put : puts) {
            refusals.add(refused(put, CellCheck.ofRebuilt(put.head())));
            if (refusals.getLast().isEmpty()) {
                good.add(entry(put));
            }
        }
        Iterator<CompletableFuture<WriteResult>> results = commitInBackground(good, false).iterator();
        return refusals.stream().map(refusal -> refusal.map(CompletableFuture::completedFuture).orElseGet(results::next)).toList();
    }

    /** In as few syncs as the right of way allows, of about equal length; waits for the turn of the last. */
    private List<CompletableFuture<WriteResult>> commitInBackground(List<LogEntry.Write> writes, boolean proven) {
        List<CompletableFuture<WriteResult>> results = new ArrayList<>(writes.size());
        long left = writes.stream().mapToLong(LogEntry.Write::length).sum();
        while (results.size() < writes.size()) {
            long share = left / Math.max(1, Math.ceilDiv(left, parts.way().syncBytes()));
            int end = results.size();
            long bytes = 0;
            do {
                bytes += writes.get(end++).length();
            } while (end < writes.size() && bytes + writes.get(end).length() / 2 <= share);
            List<LogEntry.Write> together = writes.subList(results.size(), end);
            results.addAll(parts.way().logForRepair(bytes, () -> commits.commit(together, proven)));
            left -= bytes;
        }
        return results;
    }

    /** Why it is not stored, if so; its bytes are released then. */
    private Optional<WriteResult> refused(ShardPut put, CellCheck check) {
        ShardHead head = put.head();
        Optional<WriteResult> bad = refusal(head.shard(), head.length());
        if (bad.isEmpty() && head.length() >= DiskStore.LARGE_SHARD_BYTES) {
            bad = Optional.of(new WriteResult.BadLength(head.shard(), head.length() + " bytes come as cells, not whole"));
        }
        bad = bad.isPresent() ? bad : check.accept(put.granuleCrcs(), put.bytes().bytes());
        bad = bad.isPresent() ? bad : check.complete(put.shardCrc());
        if (bad.isPresent()) {
            put.bytes().release();
        }
        return bad;
    }

    private static LogEntry.Put entry(ShardPut put) {
        ShardHead head = put.head();
        return new LogEntry.Put(head.shard(), head.scheme(), head.manifest(), put.granuleCrcs(), put.shardCrc(), List.of(put.bytes()));
    }

    WriteOpening openShardWrite(Object owner, ShardHead head, boolean background) {
        if (!background) {
            parts.way().clientWrites();
        }
        Optional<WriteResult> refused = refusal(head.shard(), head.length());
        if (refused.isPresent()) {
            return new WriteOpening.Refused(refused.get());
        }
        Optional<Payload> room = head.length() < DiskStore.LARGE_SHARD_BYTES
                ? parts.gathered().take((int) head.length())
                : Optional.empty();
        if (room.isEmpty() && !parts.space().promise(head.length())) {
            return new WriteOpening.Refused(new WriteResult.Full(head.shard(), parts.space().space().freeBytes(), head.length()));
        }
        if (!openWrites.enter()) {
            room.ifPresentOrElse(Payload::release, () -> parts.space().giveBack(head.length()));
            return new WriteOpening.Refused(new WriteResult.Busy(head.shard(), openWrites.count() + " writes are open"));
        }
        CellCheck check = background ? CellCheck.ofRebuilt(head) : CellCheck.of(head);
        ShardWrite write = room.isEmpty()
                ? openLarge(owner, check, background)
                : new SmallShardWrite(check, room.get(),
                        background ? whole -> commitInBackground(List.of(whole), true).getFirst() : commits::commit,
                        ended -> openWrites.leave(owner, ended));
        openWrites.add(owner, write);
        return new WriteOpening.Opened(write);
    }

    private ShardWrite openLarge(Object owner, CellCheck check, boolean background) {
        WorkPool files = background ? parts.backgroundFiles() : parts.files();
        LargeShardWrite.CellWriter writer = background ? parts.way()::writeForRepair : LargeShardWrite.CellWriter.AT_ONCE;
        LargeShardWrite.Surroundings around = background
                ? largeSurroundings.appendingBy(whole -> commits.commit(List.of(whole), true).getFirst())
                : largeSurroundings;
        CompletableFuture<ShardWrite> self = new CompletableFuture<>();
        LargeShardWrite write = new LargeShardWrite(around, files, writer, check, fileNumbers.getAndIncrement(), () -> {
            parts.space().giveBack(check.head().length());
            openWrites.leave(owner, self.join());
        });
        self.complete(write);
        return write;
    }

    void abandonAll(Object owner) { openWrites.of(owner).forEach(ShardWrite::abandon); }

    /** Answers those whose file hangs: what was written is not known. */
    void answerHung(String why) {
        for (ShardWrite write : openWrites.all()) {
            if (write instanceof LargeShardWrite large) {
                large.answerHung(new WriteResult.Indeterminate(large.head().shard(), DiskState.FAILED, why));
            }
        }
    }
}
