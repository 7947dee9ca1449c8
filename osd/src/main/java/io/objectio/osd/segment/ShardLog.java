package io.objectio.osd.segment;

import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.BlockMender;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.ReplayPosition;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * The log of one disk as its store uses it: replayed by {@link LogReplay}, then appended to by its writer. Nothing is written before
 * {@link #start} but segments made in advance.
 */
public final class ShardLog implements AutoCloseable {
    private static final int PAGE = 10_000;

    private final SegmentSet segments;
    private final ShardTable table;
    private final SegmentMaker maker;
    private final LogWriter writer;
    private final SegmentReader reader;
    private final SegmentUse use;
    private final RemovedSegments removed;
    /** Of compaction. */
    private final BadSectors badSectors = new BadSectors();

    private ShardLog(SegmentSet segments, ShardTable table, SegmentMaker maker, LogWriter writer,
            SegmentUse use, BooleanSupplier present) {
        this.segments = segments;
        this.table = table;
        this.maker = maker;
        this.writer = writer;
        this.reader = new SegmentReader(segments);
        this.use = use;
        this.removed = new RemovedSegments(segments, writer, present);
    }

    /**
     * Makes a log that was replayed into the table ready to write.
     *
     * @param background makes segments; one thread of its own, as the writer waits for it
     * @param present    whether the directory is still the one that was opened
     */
    public static ShardLog open(String disk, LogConfig config, SegmentSet segments, ShardTable table, LogReplay.Result replay,
            Executor background,
            DiskHealth health, Ticker ticker, BooleanSupplier present) {
        ReplayPosition end = replay.end();
        Map<Long, Long> known = segments.known();
        long highest = known.keySet().stream().max(Long::compare).orElse(0L);
        SegmentMaker maker = new SegmentMaker(segments, background, config, Math.max(highest, end.segment()) + 1);
        SegmentUse use = new SegmentUse(maker.firstSequence());
        LogWriter writer = new LogWriter(disk, config, segments, maker, table, use, end, health, ticker, present);
        return new ShardLog(segments, table, maker, writer, use, present);
    }

    public void start() { writer.start(); }

    /** Empty if the queue is full; see {@link LogWriter#submit}. */
    public Optional<CompletableFuture<LogOutcome>> submit(LogEntry entry) {
        return writer.submit(entry);
    }

    public List<CompletableFuture<LogOutcome>> submit(List<? extends LogEntry> entries) { return writer.submit(entries); }

    public SegmentReader reader() { return reader; }

    public ShardTable table() { return table; }

    LogWriter writer() { return writer; }

    SegmentSet segments() { return segments; }

    /** Makes the index durable; what was published before needs no replay. */
    public ReplayPosition checkpoint() throws IndexException {
        ReplayPosition covered = table.flush();
        return covered;
    }

    /** One at a time. */
    public SegmentCompactor.Result compact(long segment, CopyPace pace) throws DiskIoException, IndexException {
        if (!isClosed(segment)) {
            return new SegmentCompactor.Result.Skipped("segment " + segment + " is not closed");
        }
        try (RecordCopies copies = new RecordCopies(writer)) {
            SegmentCompactor.Result result = new SegmentCompactor(segments, table, copies, badSectors, pace).compact(segment,
                    use.counted() && use.liveBytes(segment) == 0, use.namedEnd(segment));
            if (result instanceof SegmentCompactor.Result.Done) {
                use.gone(segment);
                badSectors.forget(segment);
            }
            return result;
        }
    }

    private boolean isClosed(long segment) { return segment < firstOpen(); }

    /** What the segment in use and one that is ready still have room for. */
    public long unwrittenBytes() {
        return segments.totalBytes() - segments.bytesBefore(firstOpen()) - writer.currentBytes();
    }

    /** The writer is done with all segments before this one. */
    public long firstOpen() {
        return Math.max(maker.firstSequence(), writer.currentSegment());
    }

    /** Of closed segments, tombstones included; a hint, as {@link #use} is. Costs the same on a disk of any size. */
    public long deadBytes() {
        long open = firstOpen();
        return segments.bytesBefore(open) - use.liveBytesBesides(open);
    }

    /** How much of each segment is needed. */
    public SegmentUse use() { return use; }

    /** Counts one more page of the index into {@link #use}, and gives its rows. Any thread that may wait for the disk. */
    public int countPage() throws IndexException {
        Optional<ShardId> after = use.countedTo();
        List<Map.Entry<ShardId, IndexEntry>> page = table.list(after, PAGE);
        use.count(after, page, page.size() < PAGE);
        return page.size();
    }

    /** The segment that is written now, and how much of it is written. */
    public long currentSegment() { return writer.currentSegment(); }

    public long currentBytes() { return writer.currentBytes(); }

    /** Is its file larger than a log begins with? */
    public boolean currentIsLarge() {
        return writer.currentFileBytes() > maker.minBytes();
    }

    /** Ends the segment that is written now, soon; the next write begins a small one. */
    public void roll() { writer.roll(); }

    /** All segments with their lengths: a copy, of tens of thousands on a large disk. */
    public NavigableMap<Long, Long> segmentBytes() {
        return segments.known();
    }

    /** Whether the segment's file was there at the start or was made since, and is not compacted. */
    public boolean hasSegment(long sequence) {
        return segments.isKnown(sequence);
    }

    /** One look for a segment whose file somebody has removed, see {@link RemovedSegments}. One thread, which may wait for the disk. */
    public Optional<Long> lookForRemovedSegment() throws DiskIoException {
        return removed.look();
    }

    public Optional<Long> segmentAfter(long sequence) { return segments.after(sequence); }

    /** Mends the header of a segment that was read or written since the start. Waits for the disk. */
    public void checkHeader(long sequence, BlockMender mender) throws DiskIoException {
        segments.checkHeader(sequence, mender);
    }

    public long totalBytes() { return segments.totalBytes(); }

    public long syncedBytes() { return writer.syncedBytes(); }

    public Optional<Long> workingSince() { return writer.workingSince(); }

    public void giveUp(String why) { writer.giveUp(why); }

    /** Completes when nothing is written any more: with {@link #close}, or when a write that hung then has come back. */
    public CompletableFuture<Void> ended() {
        return writer.ended();
    }

    /** Writes what waits and ends the writer; reads go on until {@link #closeFiles}. */
    @Override
    public void close() { writer.close(); }

    /** Ends what {@link #open} began, where the writer was never started: waits for the segment that is being made, and closes all files. */
    public void abandon() throws DiskIoException {
        maker.finish();
        segments.close();
    }

    public void closeFiles() throws DiskIoException { segments.close(); }
}
