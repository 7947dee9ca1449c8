package io.objectio.osd.segment;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.ReplayPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Moves what lives in one closed segment to the log's end and removes the segment.
 *
 * <pre>
 * record                      kept if
 * SHARD, LARGE, QUARANTINED   the index points at it, asked again by the writer when the copy's turn comes
 * TOMBSTONE                   a segment remains that may hold what it deletes: one not newer than the tombstone's first writing
 * CHECKPOINT                  never
 * </pre>
 *
 * <p>Bad bytes are passed over as replay does it. They may hide records that are good, as may an end that reads as zeros, so the whole index is then searched for rows that still point into the
 * segment. It stays as long as one of its shards is damaged: that is replaced first, with the help of its good parts.
 *
 * <p>The oldest segment has no tombstone that is needed. Where it seems to have no shard either, and the index is the shorter of the two, that search is all:
 * the segment is not read.
 *
 * <p>The order that a crash may cut anywhere: copies durable, index flushed past the segment, segment unlinked, directory synced. A copy that
 * a crash leaves beside its source is the same shard with the same sequence. Readers that hold the segment go on. One at a time on a disk.
 */
public final class SegmentCompactor {
    /** What became of it. Unless it is done, the segment stays. */
    public sealed interface Result {
        record Done(long recordsCopied, long bytesCopied, long bytesFreed) implements Result {}

        record Skipped(String why) implements Result {}

        /** This shard's record is damaged. */
        record Damaged(ShardId shard) implements Result {}

        /** again: the next try will get past these sectors. */
        record Unreadable(DiskIoException failure, boolean again) implements Result {}
    }

    private static final Result STOPPED = new Result.Skipped("the disk takes no writes any more, or is being closed");
    private static final int PAGE_ROWS = 10_000;
    /** What a row of the index counts for the pace. */
    public static final int ROW_BYTES = 100;

    private final SegmentSet segments;
    private final ShardTable table;
    private final BadSectors badSectors;
    private final CopyPace pace;
    private final RecordCopies copies;

    /**
     * @param copies     stay the caller's to close
     * @param badSectors what earlier compactions of this log could not read
     * @param pace       asked for each group that is read and each record that is copied
     */
    SegmentCompactor(SegmentSet segments, ShardTable table, RecordCopies copies, BadSectors badSectors, CopyPace pace) {
        this.segments = segments;
        this.table = table;
        this.badSectors = badSectors;
        this.pace = pace;
        this.copies = copies;
    }

    /**
     * Of a segment that the writer is done with.
     *
     * @param seemsDead a hint, which decides only how its shards are looked for
     * @param namedEnd  no row of the index names a byte from there on
     */
    Result compact(long sequence, boolean seemsDead, long namedEnd) throws DiskIoException, IndexException {
        Optional<Result> ended = copyLive(sequence, seemsDead, namedEnd);
        if (ended.isPresent()) {
            return ended.get();
        }
        // Moves the log's end past the segment even where nothing lived, so that the replay position cannot stay in it.
        Optional<String> refused = copies.submit(new LogEntry.Checkpoint(table.position().nextGroup() - 1)).or(copies::settle);
        if (refused.isPresent()) {
            return new Result.Skipped(refused.get());
        }
        ReplayPosition covered = table.flush();
        if (covered.segment() <= sequence) {
            return new Result.Skipped("the checkpoint is still in segment " + covered.segment());
        }
        long freed = segments.known().getOrDefault(sequence, 0L);
        segments.remove(sequence);
        return new Result.Done(copies.records(), copies.bytes(), freed);
    }

    /** Here and below: how the compaction ends early; empty if it goes on. */
    private Optional<Result> copyLive(long sequence, boolean seemsDead, long namedEnd) throws IndexException {
        badSectors.begin();
        int known = badSectors.count();
        try {
            Optional<Segment> held = segments.hold(sequence);
            if (held.isEmpty()) {
                // Without a good header nothing in it can be read, by a replay neither.
                return segments.isKnown(sequence)
                        ? byIndex(sequence, (shard, _) -> Optional.of(new Result.Damaged(shard)))
                        : Optional.of(new Result.Skipped("there is no segment " + sequence));
            }
            try (SegmentScanner scanner = new SegmentScanner(held.get(), badSectors::read)) {
                return seemsDead && !mayStillHide(sequence, sequence) && table.totals().shardCount() * ROW_BYTES < scanner.end()
                        ? copyByIndex(sequence, scanner)
                        : copyGroups(sequence, scanner, namedEnd);
            } finally {
                held.get().letGo();
            }
        } catch (DiskIoException e) {
            return Optional.of(new Result.Unreadable(e, badSectors.count() > known));
        }
    }

    private Optional<Result> copyGroups(long sequence, SegmentScanner scanner, long namedEnd) throws DiskIoException, IndexException {
        boolean badBytes = false;
        long at = SegmentHeader.GROUPS_AT;
        long readTo = at;
        while (at < scanner.end()) {
            Optional<SegmentScanner.Group> group = scanner.groupAt(at);
            if (group.isEmpty()) {
                Optional<Long> next = scanner.findGroup(at);
                badBytes |= next.isPresent() || scanner.nonZeroBytes(at) > 0;
                at = next.orElse(scanner.end());
                continue;
            }
            badBytes |= !group.get().bad().isEmpty();
            if (!pace.await(group.get().header().length())) {
                return Optional.of(STOPPED);
            }
            for (SegmentScanner.Found record : group.get().records()) {
                Optional<Result> ended = isNeeded(sequence, record) ? copy(sequence, scanner, record) : Optional.empty();
                if (ended.isPresent()) {
                    return ended;
                }
            }
            at += group.get().header().length();
            readTo = at;
        }
        Optional<Result> ended = copies.settle().map(Result.Skipped::new);
        return ended.isEmpty() && (badBytes || readTo < namedEnd) ? copyByIndex(sequence, scanner) : ended;
    }

    private Optional<Result> copyByIndex(long sequence, SegmentScanner scanner) throws DiskIoException, IndexException {
        return byIndex(sequence, (shard, entry) -> copy(scanner, shard, entry));
    }

    private interface RowStep {
        Optional<Result> take(ShardId shard, IndexEntry entry) throws DiskIoException;
    }

    /** For each row that points into the segment. */
    private Optional<Result> byIndex(long sequence, RowStep step) throws DiskIoException, IndexException {
        List<Map.Entry<ShardId, IndexEntry>> page = table.list(Optional.empty(), PAGE_ROWS);
        while (!page.isEmpty()) {
            for (Map.Entry<ShardId, IndexEntry> row : page) {
                Optional<Result> ended = row.getValue().segment() == sequence
                        ? step.take(row.getKey(), row.getValue())
                        : Optional.empty();
                if (ended.isPresent()) {
                    return ended;
                }
            }
            if (!pace.await(page.size() * ROW_BYTES)) {
                return Optional.of(STOPPED);
            }
            page = table.list(Optional.of(page.getLast().getKey()), PAGE_ROWS);
        }
        return Optional.empty();
    }

    private boolean isNeeded(long sequence, SegmentScanner.Found record) throws IndexException {
        return switch (record.header().type()) {
            case CHECKPOINT -> false;
            case TOMBSTONE -> mayStillHide(sequence, record.header().extra());
            case SHARD, LARGE, QUARANTINED -> table.find(record.header().shard()).filter(place(sequence, record)::samePlace).isPresent();
        };
    }

    /** Whether a segment is left, other than the one that goes, that is not newer than the tombstone's first writing. */
    private boolean mayStillHide(long leaving, long firstWrittenIn) {
        return segments.oldestBesides(leaving).filter(oldest -> oldest <= firstWrittenIn).isPresent();
    }

    private Optional<Result> copy(SegmentScanner scanner, ShardId shard, IndexEntry entry) throws DiskIoException {
        Optional<SegmentScanner.Found> record = scanner.recordAt(entry.offset(), (int) SegmentUse.recordBytes(entry))
                .filter(found -> found.header().shard().equals(shard));
        return record.isPresent() ? copy(entry.segment(), scanner, record.get()) : Optional.of(new Result.Damaged(shard));
    }

    private Optional<Result> copy(long sequence, SegmentScanner scanner, SegmentScanner.Found record) {
        if (!record.dataGood()) {
            return Optional.of(new Result.Damaged(record.header().shard()));
        }
        return pace.await(record.header().recordLength())
                ? copies.copy(record.header(), place(sequence, record), scanner.bytesOf(record)).map(Result.Skipped::new)
                : Optional.of(STOPPED);
    }

    private static IndexEntry place(long sequence, SegmentScanner.Found record) {
        return new IndexEntry(IndexEntry.Kind.QUARANTINED, sequence, record.offset(), 0, 0, 0, 0, 0);
    }
}
