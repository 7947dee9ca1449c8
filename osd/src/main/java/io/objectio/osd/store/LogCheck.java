package io.objectio.osd.store;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.segment.LogStretch;
import io.objectio.osd.segment.LogWalk;
import io.objectio.osd.segment.SegmentReader;
import io.objectio.osd.segment.SegmentUse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The steps of {@link DiskStore#checkLog} (decision 0034). Nothing here counts against the disk: what is bad may be a dead record, and is met again in each pass.
 * Any thread; the work is done on the disk's.
 */
final class LogCheck {
    private static final int BLOCK = 4096;
    /** Of the index. */
    private static final long ROW_BYTES = 74;
    private static final LogStretch LATER = new LogStretch.Later();

    private final StoreParts parts;
    private final StoreGate gate;

    LogCheck(StoreParts parts, StoreGate gate) {
        this.parts = parts;
        this.gate = gate;
    }

    CompletableFuture<LogStretch> step(LogCursor from, int bytes) {
        return parts.backgroundReads().submit(() -> stepNow(from, bytes), _ -> LATER)
                .orElseGet(() -> CompletableFuture.completedFuture(LATER));
    }

    private LogStretch stepNow(LogCursor from, int bytes) {
        try {
            return gate.unlessServing((_, _) -> true).isPresent() ? LATER : next(from, bytes);
        } catch (DiskIoException | IndexException e) {
            return new LogStretch.Doubtful(String.valueOf(e.getMessage()));
        }
    }

    private LogStretch next(LogCursor from, int bytes) throws DiskIoException, IndexException {
        if (!parts.log().use().counted()) {
            return new LogStretch.Sound(from, 0, 0, parts.log().countPage() * ROW_BYTES);
        }
        Optional<SegmentUse.Extent> extent = parts.log().use().extentFrom(from.segment());
        if (extent.isEmpty()) {
            return new LogStretch.End();
        }
        if (extent.get().segment() != from.segment()) {
            return skipTo(LogCursor.before(extent.get().segment()));
        }
        if (from.offset() < extent.get().end()) {
            return walk(from, extent.get().end(), bytes);
        }
        // The file of another disk is sound in itself.
        return from.liveBytes() < extent.get().liveBytes()
                ? new LogStretch.Doubtful(
                        "it has " + from.liveBytes() + " of the " + extent.get().liveBytes() + " bytes that the index names")
                : skipTo(from.nextSegment());
    }

    private static LogStretch skipTo(LogCursor next) { return new LogStretch.Sound(next, 0, 0, 0); }

    /** Reads more where the first record is longer. */
    private LogStretch walk(LogCursor from, long end, int bytes) throws DiskIoException, IndexException {
        LogStretch stretch = read(from, end, bytes);
        if (!(stretch instanceof LogStretch.Sound sound) || !sound.next().equals(from)) {
            return stretch;
        }
        return bytes < DiskStore.MAX_READ_BYTES
                ? walk(from, end, Math.min(DiskStore.MAX_READ_BYTES, 4 * bytes))
                : new LogStretch.Doubtful("what begins at " + from.offset() + " has no end");
    }

    private LogStretch read(LogCursor from, long end, int bytes) throws DiskIoException, IndexException {
        long begin = from.offset() - from.offset() % BLOCK;
        int length = (int) Math.ceilDiv(Math.min(bytes, end - begin), BLOCK) * BLOCK;
        Optional<ReadMemory.Taken> taken = parts.memory().takeCold(length);
        if (taken.isEmpty()) {
            return LATER;
        }
        try {
            Optional<SegmentReader.Blocks> blocks = parts.way().withArm(() -> parts.way().forRepair(length,
                    () -> parts.log().reader().readOnce(from.segment(), begin, taken.get().buffer().slice(0, length))));
            if (blocks.isPresent()) {
                return new LogWalk(blocks.get(), parts.log().table(), from).upTo(end, WorkPool::goesOn);
            }
            // What a segment held that is not known has moved, or the inventory has it as lost.
            return parts.log().hasSegment(from.segment())
                    ? new LogStretch.Doubtful("it cannot be opened")
                    : skipTo(from.nextSegment());
        } finally {
            taken.get().giveBack();
        }
    }
}
