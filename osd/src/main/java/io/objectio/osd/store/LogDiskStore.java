package io.objectio.osd.store;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskCondition;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.IndexTotals;
import io.objectio.osd.segment.CopyPace;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.segment.LogStretch;
import io.objectio.protocol.meta.DiskPace;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of one disk over log, files and index. Opened by {@link DiskStoreOpener}.
 *
 * <p>Threads of a disk: the log's writer; read threads; file threads (large shards); one each for feeding the index, making segments,
 * maintenance (checkpoints, notes), compaction and the watch. Each has a bound, and a hung one takes nothing else with it.
 */
final class LogDiskStore implements DiskStore {
    private static final Logger log = LoggerFactory.getLogger(LogDiskStore.class);

    private static final long CLOSE_MILLIS = 30_000;

    private final StoreParts parts;
    private final DiskIdentity identity;
    private final ReplayStatus replayStatus;
    private final StoreGate gate;
    private final ShardReads reads;
    private final CachedShards cached;
    private final ShardWrites writes;
    private final ShardDeletes deletes;
    private final CompactionRunner compaction;
    private final StoreUpkeep upkeep;
    private final HeaderCheck headers;
    private final LogCheck logCheck;
    private final LargeFiles large;
    /** The start left a doubt that no comparison has ended. */
    private volatile boolean inDoubt;

    LogDiskStore(StoreParts parts, DiskStoreConfig config, DiskIdentity identity, ReplayStatus replayStatus, LargeFiles large) {
        this.parts = parts;
        this.identity = identity;
        this.large = large;
        this.replayStatus = replayStatus;
        this.inDoubt = replayStatus.doubt().isPresent();
        this.gate = new StoreGate(parts.health());
        this.compaction = new CompactionRunner(identity.disk().toString(), parts.log(), parts.health(), parts.compaction(),
                parts.way(), config.compactionBytesPerSecond(), parts.ticker());
        this.cached = new CachedShards(parts.ticker());
        ShardReader reader = new ShardReader(parts, config.maxCachedHeads(), this::present, cached);
        this.reads = new ShardReads(parts, gate, reader, new Inventory(parts, gate, this::present));
        this.writes = new ShardWrites(parts, gate, new ShardCommits(parts, gate, reads, new Quarantine(parts, cached)), config,
                large.firstNumber());
        this.deletes = new ShardDeletes(parts, gate, compaction::deleted);
        this.upkeep = new StoreUpkeep(parts, gate, config, identity, writes, compaction);
        this.logCheck = new LogCheck(parts, gate);
        this.headers = new HeaderCheck(parts, gate, this::present);
    }

    @Override
    public DiskIdentity identity() { return identity; }

    @Override
    public ReplayStatus replayStatus() { return replayStatus; }

    @Override
    public CompletableFuture<WriteResult> put(ShardPut put) { return writes.put(put); }

    @Override
    public List<CompletableFuture<WriteResult>> putAllInBackground(List<ShardPut> puts) { return writes.putAllInBackground(puts); }

    @Override
    public WriteOpening openShardWrite(Object owner, ShardHead head) { return writes.openShardWrite(owner, head, false); }

    @Override
    public WriteOpening openShardWriteInBackground(Object owner, ShardHead head) { return writes.openShardWrite(owner, head, true); }

    @Override
    public void abandonAll(Object owner) { writes.abandonAll(owner); }

    @Override
    public CompletableFuture<List<DeleteResult>> delete(List<ShardId> shards) {
        return deletes.delete(shards).whenComplete((_, _) -> shards.forEach(cached::forget));
    }

    @Override
    public CompletableFuture<ShardRead> read(ShardId shard, long offset, int length) { return reads.read(shard, offset, length); }

    @Override
    public CompletableFuture<ShardRead> readInBackground(ShardId shard, long offset, int length) {
        return reads.readInBackground(shard, offset, length);
    }

    @Override
    public CompletableFuture<ShardsRead> readSmall(List<ShardId> shards) { return reads.readSmall(shards); }

    @Override
    public CompletableFuture<Set<ShardId>> unknown(List<ShardId> shards) { return reads.unknown(shards); }

    @Override
    public CompletableFuture<ShardLookup> describe(ShardId shard) { return reads.describe(shard); }

    @Override
    public CompletableFuture<ShardVerification> verify(ShardId shard) { return reads.verify(shard); }

    @Override
    public CompletableFuture<LogStretch> checkLog(LogCursor from, int bytes) { return logCheck.step(from, bytes); }

    @Override
    public CompletableFuture<Optional<Long>> checkHeaders(long at) { return headers.step(at); }

    @Override
    public CompletableFuture<List<ShardEntry>> list(Optional<ShardId> after, int limit, boolean lookAtFiles) {
        return reads.list(after, limit, lookAtFiles);
    }

    @Override
    public boolean seeks() { return parts.way().seeks(); }

    @Override
    public boolean seeksForRepair() { return parts.way().seeksForRepair(); }

    @Override
    public void tick() {
        upkeep.tick();
        cached.tick();
        large.tick(parts.compaction(), parts.health(), gate::mayDelete);
    }

    @Override
    public boolean present() { return upkeep.present(); }

    @Override
    public CompletableFuture<Boolean> checkpoint() { return upkeep.checkpoint(); }

    @Override
    public CompletableFuture<Optional<Bytes>> note(String name) {
        return parts.maintenance().<Optional<Bytes>>submit(() -> readNote(name), _ -> Optional.empty())
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private Optional<Bytes> readNote(String name) {
        try {
            return gate.state().serves() ? new DiskNotes(parts.io(), identity.path()).read(name) : Optional.empty();
        } catch (DiskIoException e) {
            parts.errors().count(String.valueOf(e.getMessage()));
            parts.health().report(DiskEvent.READ_ERROR, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    @Override
    public CompletableFuture<Boolean> keepNote(String name, Bytes value) {
        if (gate.unlessDeleting((_, _) -> true).isPresent()) {
            return CompletableFuture.completedFuture(false);
        }
        return parts.maintenance().<Boolean>submit(() -> writeNote(name, value), _ -> false)
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private boolean writeNote(String name, Bytes value) {
        try {
            new DiskNotes(parts.io(), identity.path()).write(name, value);
            return true;
        } catch (DiskIoException e) {
            parts.health().writeFailed(e);
            return false;
        }
    }

    @Override
    public CompletableFuture<Boolean> sawGeneration(int generation) {
        if (gate.unlessDeleting((_, _) -> true).isPresent()) {
            return CompletableFuture.completedFuture(false);
        }
        return parts.maintenance().<Boolean>submit(() -> keepGeneration(generation), _ -> false)
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private boolean keepGeneration(int generation) {
        try {
            parts.superblock().sawGeneration(generation);
            return true;
        } catch (DiskIoException e) {
            parts.health().writeFailed(e);
            return false;
        }
    }

    @Override
    public DiskStats stats() {
        IndexTotals totals = parts.log().table().totals();
        var space = parts.space().space();
        DiskCondition now = parts.health().condition();
        return new DiskStats(now.state(), now.cause(), now.comparing(), space.totalBytes(), space.freeBytes(), parts.space().reserveBytes(),
                parts.space().promised(),
                totals.shardBytes(), totals.shardCount(), parts.log().totalBytes(), parts.errors().count(),
                parts.errors().last(), writes.open().count(), reads.served(), writes.served());
    }

    @Override
    public DiskPace pace() { return new DiskPace(parts.readPace().middle(), parts.syncPace().middle(), parts.syncs()); }

    @Override
    public void slow(boolean now, String why) { parts.health().report(now ? DiskEvent.SLOW : DiskEvent.QUICK, why); }

    @Override
    public void fail(String why) { parts.health().report(DiskEvent.FAILED_BY_ORDER, why); }

    @Override
    public void hold(DiskState shown, String why) { parts.health().hold(shown, why); }

    @Override
    public void failedInMeta(String why) { parts.health().report(DiskEvent.FAILED_IN_META, why); }

    @Override
    public void compared() {
        inDoubt = false;
        parts.health().report(DiskEvent.COMPARED, "its inventory was compared with what meta has");
    }

    @Override
    public List<SegmentFigures> segments() { return compaction.figures(); }

    @Override
    public CompletableFuture<CompactionResult> compact(long segment) {
        Optional<CompactionResult> refused = gate
                .unlessDeleting((state, _) -> new CompactionResult.Skipped(segment, "the disk is " + state));
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(refused.get());
        }
        return parts.compaction()
                .<CompactionResult>submit(() -> compaction.compact(segment, CopyPace.UNBOUNDED),
                        why -> new CompactionResult.Skipped(segment, why))
                .orElseGet(() -> CompletableFuture.completedFuture(new CompactionResult.Skipped(segment, "compaction is busy")));
    }

    @Override
    public void close() {
        if (!gate.close()) {
            return;
        }
        writes.open().close().forEach(ShardWrite::abandon);
        parts.watch().close();
        compaction.stop();
        parts.index().stopReclaiming();
        parts.compaction().close();
        parts.maintenance().close();
        // The log's last answers still have files to unlink, and writes to end; so its writer ends before the file threads do.
        parts.log().close();
        try {
            if (!writes.open().awaitEnd(CLOSE_MILLIS)) {
                log.warn("writes hang at close disk={} writes={}", identity.disk(), writes.open().count());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        parts.files().close();
        parts.backgroundFiles().close();
        parts.reads().close();
        parts.backgroundReads().close();
        cached.close();
        parts.feeder().close();
        parts.maker().close();
        try {
            if (gate.state() != DiskState.FAILED && gate.state() != DiskState.AWAY) {
                parts.log().checkpoint();
                if (!inDoubt && !parts.health().condition().isHeld()) {
                    CloseNote.write(parts);
                }
            }
        } catch (IndexException e) {
            log.error("no checkpoint at close disk={} path={}: the next start replays more", identity.disk(), identity.path(), e);
        }
        parts.index().close();
        // A write that hangs may land late; in a log that was opened again it would take the place of a newer group. So the disk stays locked.
        CompletableFuture<Void> _ = parts.log().ended().thenRun(this::closeFiles);
    }

    private void closeFiles() {
        try {
            parts.log().closeFiles();
        } catch (DiskIoException e) {
            log.warn("segments not closed disk={}", identity.disk(), e);
        }
        try {
            parts.superblock().close();
        } catch (DiskIoException e) {
            log.warn("superblock not closed disk={}", identity.disk(), e);
        }
    }
}
