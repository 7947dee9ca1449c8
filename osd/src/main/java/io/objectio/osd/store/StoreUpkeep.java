package io.objectio.osd.store;

import io.objectio.osd.disk.DiskCondition;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.index.IndexException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a disk needs while time passes: calls that hang are given up, its directory, its open segments and its space are looked at, its log gets checkpoints and compaction.
 * tick: one thread; the work is done on the disk's own threads.
 */
final class StoreUpkeep {
    private static final Logger log = LoggerFactory.getLogger(StoreUpkeep.class);

    private final StoreParts parts;
    private final StoreGate gate;
    private final DiskStoreConfig config;
    private final DiskIdentity identity;
    private final ShardWrites writes;
    private final CompactionRunner compaction;
    private final AtomicLong writesAtCheckpoint = new AtomicLong();
    private final AtomicLong bytesAtCheckpoint = new AtomicLong();
    private final AtomicLong nanosAtCheckpoint = new AtomicLong();
    private final AtomicBoolean checkpointQueued = new AtomicBoolean();

    StoreUpkeep(StoreParts parts, StoreGate gate, DiskStoreConfig config, DiskIdentity identity, ShardWrites writes,
            CompactionRunner compaction) {
        this.parts = parts;
        this.gate = gate;
        this.config = config;
        this.identity = identity;
        this.writes = writes;
        this.compaction = compaction;
        nanosAtCheckpoint.set(parts.ticker().nanos());
    }

    void tick() {
        if (gate.closed()) {
            return;
        }
        long now = parts.ticker().nanos();
        giveUpHung(now);
        parts.health().report(DiskEvent.TIME_PASSED, "the last read error is an hour ago");
        // One look at a time: where the last one still hangs, the deadline above deals with it.
        parts.watch().submit(() -> {
            look();
            return true;
        }, _ -> false);
        compaction.tick(now, parts.space().space().freeBytes(), parts.space().reserveBytes());
        boolean due = writes.served() - writesAtCheckpoint.get() >= config.checkpointRecords()
                || parts.log().syncedBytes() - bytesAtCheckpoint.get() >= config.checkpointBytes()
                || (now - nanosAtCheckpoint.get() >= config.checkpointInterval().toNanos()
                        && parts.log().syncedBytes() > bytesAtCheckpoint.get());
        if (due && gate.state() != DiskState.FAILED && checkpointQueued.compareAndSet(false, true)) {
            CompletableFuture<Boolean> queued = checkpoint().whenComplete((_, _) -> checkpointQueued.set(false));
            log.debug("checkpoint due disk={} done={}", identity.disk(), queued.isDone());
        }
    }

    private void giveUpHung(long now) {
        Optional<Long> oldest = parts.log().workingSince();
        for (WorkPool pool : List.of(parts.reads(), parts.backgroundReads(), parts.files(), parts.backgroundFiles(), parts.watch())) {
            Optional<Long> other = pool.oldest();
            oldest = other.isPresent() && (oldest.isEmpty() || other.get() < oldest.get()) ? other : oldest;
        }
        // Also of a disk that is FAILED already: its readable shards are sources, and a call that hangs there has to be answered too.
        if (oldest.isEmpty() || now - oldest.get() < config.failures().ioDeadline().toNanos()) {
            return;
        }
        String why = DiskCondition.HANGS + " for more than " + config.failures().ioDeadline().toSeconds() + " s";
        if (!parts.health().condition().failed()) {
            parts.errors().count(why);
        }
        parts.health().report(DiskEvent.HUNG, why);
        parts.log().giveUp(why);
        parts.reads().giveUp(why);
        parts.backgroundReads().giveUp(why);
        parts.backgroundFiles().giveUp(why);
        writes.answerHung(why);
    }

    private void look() {
        try {
            if (!present()) {
                return;
            }
            parts.log().lookForRemovedSegment().ifPresent(segment -> parts.health().report(DiskEvent.WRITE_ERROR,
                    parts.layout().segment(segment) + " was removed or replaced while it was in use"));
            parts.space().look();
        } catch (DiskIoException e) {
            parts.errors().count(String.valueOf(e.getMessage()));
            parts.health().report(DiskEvent.READ_ERROR, String.valueOf(e.getMessage()));
        }
    }

    /** Compares device and inode of the superblock by path with what is held open, and reports what it finds. */
    boolean present() {
        try {
            boolean there = parts.superblock().stillThere(parts.io());
            parts.health().report(there ? DiskEvent.RETURNED : DiskEvent.VANISHED,
                    there
                            ? "its directory is back; " + DiskCondition.COMPARING
                            : "its directory is gone or is another one: " + identity.path());
            return there;
        } catch (DiskIoException e) {
            parts.errors().count(String.valueOf(e.getMessage()));
            parts.health().report(DiskEvent.SUPERBLOCK_ERROR, String.valueOf(e.getMessage()));
            return false;
        }
    }

    CompletableFuture<Boolean> checkpoint() {
        return parts.maintenance().<Boolean>submit(this::checkpointNow, _ -> false)
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private boolean checkpointNow() {
        if (!present()) {
            return false;
        }
        long served = writes.served();
        long bytes = parts.log().syncedBytes();
        try {
            parts.log().checkpoint();
            writesAtCheckpoint.set(served);
            bytesAtCheckpoint.set(bytes);
            nanosAtCheckpoint.set(parts.ticker().nanos());
            return true;
        } catch (IndexException e) {
            parts.health().report(e.event(DiskEvent.WRITE_ERROR), String.valueOf(e.getMessage()));
            return false;
        }
    }
}
