package io.objectio.common.cluster;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import java.util.List;
import java.util.Optional;

/**
 * One place of a placement group. A shard is where an exception row of its blob says. Without such a row it is on the current disk, but while the
 * slot moves:
 *
 * <pre>
 * blob id &lt;= settled : on the current disk, and still on the previous one
 * any other          : on the previous disk, not yet on the current one
 * </pre>
 *
 * So whatever only the current disk of a moving slot has is named by an exception row: a move can be given up or turned to another disk without a
 * look at the blobs.
 *
 * @param previous while it moves: the disk that it leaves; {@link #NOWHERE} when that one came back empty
 * @param settled  while it moves: how far the blobs, in order of id, are on the current disk; empty: none is
 */
public record Slot(DiskId current, Optional<DiskId> previous, Optional<BlobId> settled) {
    /** No disk (all bits set). Never registered, so never readable. */
    public static final DiskId NOWHERE = new DiskId(-1, -1);

    public Slot {
        boolean cursorAtRest = previous.isEmpty() && settled.isPresent();
        if (cursorAtRest || previous.filter(current::equals).isPresent() || current.equals(NOWHERE)) {
            throw new IllegalArgumentException("not a slot: current=" + current + " previous=" + previous + " settled=" + settled);
        }
    }

    /** At rest on a disk. */
    public static Slot of(DiskId current) { return new Slot(current, Optional.empty(), Optional.empty()); }

    /** On its way from one disk to another, nothing settled yet. */
    public static Slot moving(DiskId from, DiskId to) {
        return new Slot(to, Optional.of(from), Optional.empty());
    }

    public boolean moving() { return previous.isPresent(); }

    /** Has the move passed this blob? */
    public boolean settled(BlobId blob) {
        return settled.isPresent() && blob.compareTo(settled.get()) <= 0;
    }

    /** The disk that has the blob's shard if no exception row says otherwise. */
    public DiskId home(BlobId blob) {
        return settled(blob) ? current : previous.orElse(current);
    }

    /** The disks that may have the blob's shard if no exception row says otherwise, the likely one first. */
    public List<DiskId> homes(BlobId blob) {
        return previous.map(before -> settled(blob) ? List.of(current, before) : List.of(before, current)).orElse(List.of(current));
    }

    /** Is it a place of this slot, now or before the move? */
    public boolean names(DiskId disk) {
        return current.equals(disk) || (previous.isPresent() && previous.get().equals(disk));
    }
}
