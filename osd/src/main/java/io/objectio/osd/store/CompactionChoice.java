package io.objectio.osd.store;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Which closed segment is worth its compaction, and when the index is. Pure. */
final class CompactionChoice {
    /** Less is not worth a sync and an unlink, unless nothing has to be copied. */
    static final long MIN_GAIN_BYTES = 256 << 10;

    private static final long FOR_TOMBSTONES = 512 << 10;
    private static final long MIN_DELETED_ROWS = 10_000;
    private static final int ROWS_WRITTEN_FOR_ONE = 10;
    private static final int BYTES_MOVED_FOR_ONE = 10;
    /** Dead bytes may wait while so many times as much is free: also eight disks on one device leave some of it. */
    private static final int FREE_FOR_ONE_DEAD = 10;
    /** A look at 60,000 takes some 20 ms and 10 MiB of heap. */
    private static final int SEGMENTS_PER_TICK = 1000;
    /** Where space is short, nine bytes are moved for one. */
    private static final int PARTS_FOR_ONE_DEAD = 10;

    private CompactionChoice() {}

    /**
     * For a disk that is short of space, where {@link #choose} finds nothing: the one with the greatest dead share, from a tenth on. Those who delete evenly from a
     * full store leave no segment half dead.
     *
     * @param died bytes of shards that have left a segment: what is only padding may be padding again after the move, which would go on for ever
     */
    static Optional<Long> chooseInNeed(List<SegmentFigures> segments, Set<Long> passedOver, LongUnaryOperator died) {
        return segments.stream().filter(one -> !passedOver.contains(one.segment()))
                .filter(one -> Math.min(one.deadBytes(), died.applyAsLong(one.segment())) >= Math.max(MIN_GAIN_BYTES,
                        one.fileBytes() / PARTS_FOR_ONE_DEAD))
                .max(Comparator.comparingDouble(one -> (double) one.deadBytes() / one.fileBytes())).map(SegmentFigures::segment);
    }

    /** Those whose copies would take the last room and give nothing back. Some is left for tombstones: deletions are the only way out then. */
    static List<Long> withoutRoom(List<SegmentFigures> segments, long roomBytes) {
        long most = Math.max(0, roomBytes - Math.min(FOR_TOMBSTONES, roomBytes / 2));
        return segments.stream().filter(one -> one.liveBytes() + one.tombstoneBytes() > most)
                .map(SegmentFigures::segment).toList();
    }

    /** Whether nobody will soon miss what compaction could give back. */
    static boolean canWait(long deadBytes, long freeBytes) {
        return deadBytes < freeBytes / FREE_FOR_ONE_DEAD;
    }

    /** After so many segments were looked through in vain: none on a small disk, a minute's on one of 16 TB. */
    static int ticksToSkip(int segments) {
        return segments / SEGMENTS_PER_TICK;
    }

    /** Whether so many rows that were deleted pay for writing the others anew. */
    static boolean indexIsWorthIt(long deletedRows, long rows) {
        return deletedRows >= Math.max(MIN_DELETED_ROWS, rows / ROWS_WRITTEN_FOR_ONE);
    }

    /**
     * The oldest segment if nothing lives in it, as it need not be read. Else the one that gives most of those that are more than half dead. Where there is none,
     * the oldest one, if the tombstones that wait weigh more than what it holds, and a tenth of what all hold: they may go only when every segment was moved.
     *
     * @param segments   oldest first
     * @param passedOver those that cannot be compacted; while the oldest is one of them, to move others would free no tombstone
     */
    static Optional<Long> choose(List<SegmentFigures> segments, Set<Long> passedOver) {
        Optional<SegmentFigures> dead = segments.stream().filter(one -> !passedOver.contains(one.segment()) && worthIt(one))
                .max(Comparator.comparingLong(SegmentFigures::deadBytes)
                        .thenComparing(Comparator.comparingLong(SegmentFigures::segment).reversed()));
        if (segments.isEmpty() || passedOver.contains(segments.getFirst().segment())) {
            return dead.map(SegmentFigures::segment);
        }
        SegmentFigures oldest = segments.getFirst();
        long waiting = segments.stream().mapToLong(SegmentFigures::tombstoneBytes).sum() - oldest.tombstoneBytes();
        long price = Math.max(oldest.liveBytes(), segments.stream().mapToLong(SegmentFigures::liveBytes).sum() / BYTES_MOVED_FOR_ONE);
        return oldest.liveBytes() == 0 || (dead.isEmpty() && waiting > price + MIN_GAIN_BYTES)
                ? Optional.of(oldest.segment())
                : dead.map(SegmentFigures::segment);
    }

    private static boolean worthIt(SegmentFigures one) {
        long needed = one.liveBytes() + one.tombstoneBytes();
        return needed == 0 || (2 * needed < one.fileBytes() && one.deadBytes() >= MIN_GAIN_BYTES);
    }
}
