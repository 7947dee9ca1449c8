package io.objectio.osd.segment;

import io.objectio.osd.disk.DiskIoException;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds segments whose files somebody has removed or replaced. Reads, writes and scrubs of an open one succeed, and all of it is gone with the next
 * start; the shards of another are listed, and nobody rebuilds them. A look costs one call to the disk, two while the log is written. One thread.
 */
final class RemovedSegments {
    private final SegmentSet segments;
    private final LogWriter writer;
    private final BooleanSupplier present;
    private long syncedBytes;
    private long turn;

    /** @param present whether the disk's directory is still the one that was opened */
    RemovedSegments(SegmentSet segments, LogWriter writer, BooleanSupplier present) {
        this.segments = segments;
        this.writer = writer;
        this.present = present;
    }

    /** Looks at the segment that was written since the last look, at one that a read has missed, and at the next of all that are open; returns the sequence of one that is removed. */
    Optional<Long> look() throws DiskIoException {
        long synced = writer.syncedBytes();
        long current = writer.currentSegment();
        boolean written = synced != syncedBytes;
        syncedBytes = synced;
        if (written && isRemoved(current)) {
            return Optional.of(current);
        }
        Optional<Long> missed = segments.takeMissed();
        if (missed.isPresent() && isRemoved(missed.get())) {
            return missed;
        }
        NavigableSet<Long> open = segments.openNow();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        turn = Objects.requireNonNullElse(open.higher(turn), open.first());
        return isRemoved(turn) ? Optional.of(turn) : Optional.empty();
    }

    /** Asked again, as the whole disk may have been away for the first answer and back for the second. */
    private boolean isRemoved(long segment) throws DiskIoException {
        return segments.hasLostItsName(segment) && present.getAsBoolean() && segments.hasLostItsName(segment);
    }
}
