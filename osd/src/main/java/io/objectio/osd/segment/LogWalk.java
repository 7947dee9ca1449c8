package io.objectio.osd.segment;

import io.objectio.common.checksum.Crc;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import java.util.Optional;

/**
 * Checks the groups and records in blocks of a segment, each where the one before it ends, so that none can be overlooked. It stops before one that the blocks
 * have only a part of. One thread, which may wait for the index.
 */
public final class LogWalk {
    private enum Step {
        TAKEN, NEEDS_MORE, BAD
    }

    private final SegmentReader.Blocks blocks;
    private final ShardTable table;
    private final LogCursor from;
    private int at;
    private int recordsLeft;
    private long liveBytes;
    private int shards;
    private long shardBytes;

    public LogWalk(SegmentReader.Blocks blocks, ShardTable table, LogCursor from) {
        this.blocks = blocks;
        this.table = table;
        this.from = from;
        this.at = (int) (from.offset() - blocks.from);
        this.recordsLeft = from.recordsLeft();
        this.liveBytes = from.liveBytes();
    }

    /** Sound or Doubtful. end: where a record ends, in the segment. goesOn: run before each record, as their look-ups together may take longer than an I/O may. */
    public LogStretch upTo(long end, Runnable goesOn) throws IndexException {
        Step step = Step.TAKEN;
        while (step == Step.TAKEN && offset() < end) {
            goesOn.run();
            step = recordsLeft == 0 ? group() : record();
            at = recordsLeft == 0 ? GroupHeader.align(at) : at;
        }
        return step == Step.BAD
                ? new LogStretch.Doubtful("no good " + (recordsLeft == 0 ? "group" : "record") + " at " + offset())
                : new LogStretch.Sound(new LogCursor(from.segment(), offset(), recordsLeft, liveBytes), shards, shardBytes,
                        offset() - from.offset());
    }

    private long offset() { return blocks.from + at; }

    private boolean lacks(int bytes) { return at + bytes > blocks.bytes.limit(); }

    private Step group() {
        if (lacks(GroupHeader.BYTES)) {
            return Step.NEEDS_MORE;
        }
        Optional<GroupHeader> header = GroupHeader.decode(blocks.bytes, at, blocks.seed, offset());
        if (header.isEmpty()) {
            return Step.BAD;
        }
        recordsLeft = header.get().records();
        at += GroupHeader.BYTES;
        return Step.TAKEN;
    }

    private Step record() throws IndexException {
        if (lacks(RecordHeader.BYTES)) {
            return Step.NEEDS_MORE;
        }
        Optional<RecordHeader> decoded = RecordHeader.decode(blocks.bytes.duplicate().position(at));
        if (decoded.isEmpty()) {
            return Step.BAD;
        }
        RecordHeader header = decoded.get();
        if (lacks(header.recordLength())) {
            return Step.NEEDS_MORE;
        }
        if (blocks.seed.recordCrc(offset(), blocks.bytes, at, header.headLength()) != header.headerCrc()) {
            return Step.BAD;
        }
        Optional<IndexEntry> live = table.find(header.shard())
                .filter(entry -> entry.segment() == from.segment() && entry.offset() == offset());
        if (live.isPresent() && live.get().kind() == IndexEntry.Kind.SHARD) {
            if (!isIntact(header, live.get())) {
                return Step.BAD;
            }
            shards++;
            shardBytes += header.dataLength();
        }
        liveBytes += live.map(SegmentUse::recordBytes).orElse(0L);
        recordsLeft--;
        at += header.recordLength();
        return Step.TAKEN;
    }

    private boolean isIntact(RecordHeader header, IndexEntry entry) {
        return header.type() == RecordType.SHARD && header.dataLength() == entry.dataLength() && header.shardCrc() == entry.shardCrc()
                && SegmentScanner.dataGood(blocks.bytes, at, header)
                && Crc.of(blocks.bytes.slice(at + header.headLength(), (int) header.dataLength())) == entry.shardCrc();
    }
}
