package io.objectio.osd.store;

import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.CopyPace;
import io.objectio.osd.segment.SegmentCompactor;
import io.objectio.osd.segment.ShardLog;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the space of deleted shards back: looks once a second (less often on a large disk), moves what lives out of segments that are mostly dead, one after another, at a pace that
 * leaves the disk to its clients, and ends the segment that is written once it is mostly dead and nothing comes any more. While shards are rebuilt onto
 * the device it stands still, unless the space will soon be missed.
 *
 * <p>Threads: {@link #tick} by one; the work runs on a thread of its own, so that it holds up neither the writer nor other care of the disk.
 */
final class CompactionRunner {
    private static final Logger log = LoggerFactory.getLogger(CompactionRunner.class);
    /** Ticks without a write after which the segment in use counts as left. */
    private static final int IDLE_TICKS = 5;
    /** A segment in use of the least size with less in it is not ended. With more, four times as much of the next one is written in advance, which an end gives back. */
    private static final long MIN_ROLL_BYTES = 1 << 20;
    private static final int RETRY_TICKS = 60;
    /** What could not be read may have been a fault that has passed, and a segment that stays keeps all later tombstones. */
    private static final int FORGET_TICKS = 60 * RETRY_TICKS;
    /** How much faster it goes on a full disk. */
    private static final int FULL_TIMES = 4;

    private final String disk;
    private final ShardLog shardLog;
    private final DiskHealth health;
    private final WorkPool pool;
    private final RightOfWay way;
    private final CompactionPace pace;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final AtomicLong deletedRows = new AtomicLong();
    private long syncedBytes = -1;
    private int idleTicks;
    /** Segments that could not be compacted: others come first, and these are tried again later, unless they are one of the two below. */
    private final Set<Long> passedOver = ConcurrentHashMap.newKeySet();
    /** Segments with more than a few bad sectors: left alone for up to an hour. */
    private final Set<Long> unreadable = ConcurrentHashMap.newKeySet();
    /** Segments that are left alone as long, or until this shard of theirs is replaced or deleted. */
    private final Map<Long, ShardId> damaged = new ConcurrentHashMap<>();
    /** Segments whose read error has counted against the disk: tried together each hour, three old ones would fail it. */
    private final Set<Long> counted = ConcurrentHashMap.newKeySet();
    private int ticks;
    private final AtomicInteger ticksToSkip = new AtomicInteger();
    /** The last look at a disk that nobody writes to found nothing to do. */
    private volatile boolean atRest;

    CompactionRunner(String disk, ShardLog shardLog, DiskHealth health, WorkPool pool, RightOfWay way, long bytesPerSecond,
            Ticker ticker) {
        this.disk = disk;
        this.shardLog = shardLog;
        this.health = health;
        this.pool = pool;
        this.way = way;
        this.pace = new CompactionPace(bytesPerSecond, ticker.nanos(), () -> health.state().takesDeletes());
    }

    void deleted() { deletedRows.incrementAndGet(); }

    /** Begins what is due, unless something runs or the disk takes no writes. */
    void tick(long now, long freeBytes, long reserveBytes) {
        if (++ticks % FORGET_TICKS == 0) {
            unreadable.clear();
            damaged.clear();
        }
        if (ticks % RETRY_TICKS == 0) {
            passedOver.removeIf(segment -> !unreadable.contains(segment) && !damaged.containsKey(segment));
            atRest = false;
        }
        boolean full = health.state() == DiskState.FULL;
        boolean inNeed = full || freeBytes < 2 * reserveBytes;
        boolean putOff = !full && way.repairWrites() && CompactionChoice.canWait(shardLog.deadBytes(), freeBytes);
        pace.fill(now, putOff ? 0 : full ? FULL_TIMES : 1);
        long synced = shardLog.syncedBytes();
        idleTicks = synced == syncedBytes ? idleTicks + 1 : 0;
        if (idleTicks == 0) {
            atRest = false;
        }
        syncedBytes = synced;
        boolean idle = idleTicks >= IDLE_TICKS;
        boolean skipped = ticksToSkip.getAndUpdate(left -> Math.max(0, left - 1)) > 0 && !full;
        if (skipped || (idle && atRest) || !health.state().takesDeletes() || !busy.compareAndSet(false, true)) {
            return;
        }
        Optional<CompletableFuture<Boolean>> begun = pool.submit(() -> look(idle, putOff, inNeed, freeBytes), _ -> false);
        if (begun.isEmpty()) {
            busy.set(false);
        }
    }

    private boolean look(boolean idle, boolean putOff, boolean inNeed, long freeBytes) {
        try {
            if (!shardLog.use().counted()) {
                count();
                return true;
            }
            if (putOff) {
                return true;
            }
            forgetMended();
            List<SegmentFigures> closed = figures();
            Set<Long> leftOut = new HashSet<>(passedOver);
            if (inNeed) {
                leftOut.addAll(CompactionChoice.withoutRoom(closed, freeBytes + shardLog.unwrittenBytes()));
            }
            Optional<Long> segment = CompactionChoice.choose(closed, leftOut);
            Optional<Long> dear = inNeed && segment.isEmpty()
                    ? CompactionChoice.chooseInNeed(closed, leftOut, shardLog.use()::diedBytes)
                    : Optional.empty();
            ticksToSkip.set(segment.isPresent() || dear.isPresent() ? 0 : CompactionChoice.ticksToSkip(closed.size()));
            if (segment.isPresent()) {
                compact(segment.get(), this::awaitTurn);
            } else if (dear.isPresent()) {
                way.unlessAnotherDiskDoes(() -> compact(dear.get(), this::awaitTurn));
            } else if (idle && CompactionChoice.indexIsWorthIt(deletedRows.get(), shardLog.table().totals().shardCount())) {
                deletedRows.set(0);
                shardLog.table().reclaim();
            } else if (idle && worthRolling()) {
                shardLog.roll();
            } else {
                atRest = idle;
            }
            return true;
        } catch (IndexException e) {
            health.report(e.event(DiskEvent.WRITE_ERROR), String.valueOf(e.getMessage()));
            return false;
        } finally {
            busy.set(false);
        }
    }

    /** A page a second, which nobody notices: two minutes for a million shards. A full disk cannot wait for hours. */
    private void count() throws IndexException {
        int rows;
        do {
            rows = shardLog.countPage();
        } while (!shardLog.use().counted() && health.state() == DiskState.FULL && pace.await(rows * SegmentCompactor.ROW_BYTES));
    }

    private boolean awaitTurn(int bytes) {
        way.beforeCompaction(bytes);
        return pace.await(bytes);
    }

    private void forgetMended() throws IndexException {
        for (Map.Entry<Long, ShardId> one : Map.copyOf(damaged).entrySet()) {
            long segment = one.getKey();
            if (shardLog.table().find(one.getValue()).filter(entry -> entry.segment() == segment).isEmpty()) {
                damaged.remove(segment);
                passedOver.remove(segment);
            }
        }
    }

    private boolean worthRolling() {
        long written = shardLog.currentBytes();
        long needed = shardLog.use().liveBytes(shardLog.currentSegment());
        return 2 * needed < written && (written >= MIN_ROLL_BYTES || shardLog.currentIsLarge());
    }

    /** The closed segments, oldest first. */
    List<SegmentFigures> figures() {
        long open = shardLog.firstOpen();
        NavigableMap<Long, Long> all = shardLog.segmentBytes();
        return all.headMap(open).entrySet().stream().map(one -> new SegmentFigures(one.getKey(), one.getValue(),
                shardLog.use().liveBytes(one.getKey()), shardLog.use().tombstoneBytes(one.getKey(), all))).toList();
    }

    /** Compacts one segment now, on the thread of the caller. */
    CompactionResult compact(long segment, CopyPace atPace) {
        try {
            return switch (shardLog.compact(segment, atPace)) {
                case SegmentCompactor.Result.Done(long records, long bytes, long freed) -> {
                    log.info("segment compacted disk={} segment={} records={} bytes={} freed={}", disk, segment, records, bytes, freed);
                    yield new CompactionResult.Compacted(segment, records, bytes, freed);
                }
                case SegmentCompactor.Result.Skipped(String why) -> {
                    log.debug("segment not compacted disk={} segment={} why={}", disk, segment, why);
                    passedOver.add(segment);
                    yield new CompactionResult.Skipped(segment, why);
                }
                case SegmentCompactor.Result.Damaged(ShardId shard) -> {
                    log.warn(
                            "segment keeps its space until a damaged shard is replaced, which `scrub start` brings about disk={} segment={} shard={}",
                            disk, segment, shard);
                    damaged.put(segment, shard);
                    passedOver.add(segment);
                    yield new CompactionResult.Skipped(segment, "shard " + shard + " is damaged");
                }
                case SegmentCompactor.Result.Unreadable(DiskIoException failure, boolean again) -> {
                    log.warn("segment cannot be read and is not compacted disk={} segment={} triedAgain={}", disk, segment, again, failure);
                    if (counted.add(segment)) {
                        health.readFailed(failure);
                    }
                    if (!again) {
                        unreadable.add(segment);
                    }
                    passedOver.add(segment);
                    yield new CompactionResult.Skipped(segment, String.valueOf(failure.getMessage()));
                }
            };
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
                // The segment may be unlinked and its folder not synced: it could come back when the tombstones of its shards have gone.
                health.report(DiskEvent.WRITE_ERROR, String.valueOf(e.getMessage()));
            } else {
                health.writeFailed(e);
            }
            return new CompactionResult.Skipped(segment, String.valueOf(e.getMessage()));
        } catch (IndexException e) {
            health.report(e.event(DiskEvent.WRITE_ERROR), String.valueOf(e.getMessage()));
            return new CompactionResult.Skipped(segment, String.valueOf(e.getMessage()));
        }
    }

    void stop() { pace.stop(); }
}
