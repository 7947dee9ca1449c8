package io.objectio.osd.segment;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIoException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the groups of one segment and says what is good and what is not, without judging why. One thread.
 *
 * <p>A header counts only with its seeded CRC, so what merely looks like one (stale bytes, uploaded bytes) is passed over, and after bad bytes
 * the next good header can be looked for at each place where one may stand.
 *
 * <p>Its buffers go when it is closed. They are not the JVM's direct memory, whose limit does not grow with the disks that are scanned at a time.
 */
final class SegmentScanner implements AutoCloseable {
    /** A record with its place. dataGood is false where the header is right and the data is not. */
    record Found(RecordHeader header, long offset, boolean dataGood) {}

    /** A group with a good header. bad lists stretches in it that hold no readable record; bytes are there until the next group is read. */
    record Group(GroupHeader header, long segment, long offset, List<Found> records, List<LogDamage> bad, ByteBuffer bytes) {
        boolean whole() { return bad.isEmpty() && records.stream().allMatch(Found::dataGood); }
    }

    /** Fills target from offset of the segment's file on, as {@link DiskFile#read}. */
    interface Reads {
        int read(Segment segment, ByteBuffer target, long offset) throws DiskIoException;
    }

    private static final int SEARCH_BYTES = 1 << 20;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(SEARCH_BYTES).asReadOnlyBuffer();
    /** Longer than any group that a writer makes. */
    private static final int MAX_GROUP_BYTES = 72 << 20;

    private final Segment segment;
    private final Reads reads;
    private final long end;
    private final Arena searchMemory = Arena.ofConfined();
    private final ByteBuffer searchBuffer;
    private Arena groupMemory = Arena.ofConfined();
    private ByteBuffer groupBuffer = ByteBuffer.allocate(0);
    private long bufferedFrom;
    private long lastNonZero;

    SegmentScanner(Segment segment, Reads reads) throws DiskIoException {
        this.segment = segment;
        this.reads = reads;
        this.end = segment.file().length();
        this.searchBuffer = searchMemory.allocate(Math.clamp(end, GroupHeader.ALIGNMENT, SEARCH_BYTES)).asByteBuffer();
    }

    long end() { return end; }

    /** The group that stands exactly at offset. */
    Optional<Group> groupAt(long offset) throws DiskIoException {
        if (offset + GroupHeader.BYTES > end) {
            return Optional.empty();
        }
        ByteBuffer head = searchBuffer.clear().limit(GroupHeader.BYTES);
        if (reads.read(segment, head, offset) < GroupHeader.BYTES) {
            return Optional.empty();
        }
        Optional<GroupHeader> header = GroupHeader.decode(head.flip(), 0, segment.seed(), offset).filter(SegmentScanner::isSane);
        return header.isEmpty() ? Optional.empty() : Optional.of(readGroup(header.get(), offset));
    }

    private static boolean isSane(GroupHeader header) {
        return header.length() <= MAX_GROUP_BYTES && header.length() >= GroupHeader.ALIGNMENT;
    }

    /** The first place at or after from, on a group's border, with a good group header. Remembers the last byte that is not zero. */
    Optional<Long> findGroup(long from) throws DiskIoException {
        lastNonZero = from;
        for (long at = from; at < end; at += searchBuffer.capacity() & -GroupHeader.ALIGNMENT) {
            ByteBuffer buffer = searchBuffer.clear();
            reads.read(segment, buffer, at);
            buffer.flip();
            // Most of a segment that was written in advance: looking at each place in it took half of a start's CPU time.
            if (buffer.mismatch(ZEROS.slice(0, buffer.limit())) < 0) {
                continue;
            }
            for (int in = 0; in < buffer.limit(); in += GroupHeader.ALIGNMENT) {
                if (GroupHeader.decode(buffer, in, segment.seed(), at + in).isPresent()) {
                    return Optional.of(at + in);
                }
            }
            for (int in = buffer.limit() - 1; in >= 0; in--) {
                if (buffer.get(in) != 0) {
                    lastNonZero = at + in + 1;
                    break;
                }
            }
        }
        return Optional.empty();
    }

    /** Where the last whole group ends that begins before this border; where the first would begin if there is none. */
    long endOfGroupsBefore(long border) throws DiskIoException {
        long until = Math.min(border, end & -GroupHeader.ALIGNMENT);
        while (until > SegmentHeader.GROUPS_AT) {
            long from = Math.max(SegmentHeader.GROUPS_AT, until - (searchBuffer.capacity() & -GroupHeader.ALIGNMENT));
            ByteBuffer buffer = searchBuffer.clear().limit((int) (until - from));
            reads.read(segment, buffer, from);
            buffer.flip();
            for (long at = until - GroupHeader.ALIGNMENT; at >= from; at -= GroupHeader.ALIGNMENT) {
                Optional<GroupHeader> header = GroupHeader.decode(buffer, (int) (at - from), segment.seed(), at)
                        .filter(SegmentScanner::isSane);
                if (header.isPresent() && readGroup(header.get(), at).whole()) {
                    return at + header.get().length();
                }
            }
            until = from;
        }
        return SegmentHeader.GROUPS_AT;
    }

    /** After findGroup found none: how many bytes from there on are not just zeros. */
    long nonZeroBytes(long from) {
        return lastNonZero - from;
    }

    /** The record of that length that stands exactly at offset, whatever became of its group's header. */
    Optional<Found> recordAt(long offset, int length) throws DiskIoException {
        return recordAt(read(offset, length), 0, offset);
    }

    /** As they were checked; there until the next group or record is read. */
    ByteBuffer bytesOf(Found record) {
        return groupBuffer.slice((int) (record.offset() - bufferedFrom), record.header().recordLength());
    }

    @SuppressWarnings("MustBeClosedChecker") // by the next larger read, or by close
    private ByteBuffer read(long offset, int length) throws DiskIoException {
        if (groupBuffer.capacity() < length) {
            groupMemory.close();
            groupMemory = Arena.ofConfined();
            groupBuffer = groupMemory.allocate(length).asByteBuffer();
        }
        bufferedFrom = offset;
        reads.read(segment, groupBuffer.clear().limit(length), offset);
        return groupBuffer.flip();
    }

    private Group readGroup(GroupHeader header, long offset) throws DiskIoException {
        int length = header.length();
        ByteBuffer bytes = read(offset, length);
        int count = bytes.limit();
        List<Found> records = new ArrayList<>();
        List<LogDamage> bad = new ArrayList<>();
        int at = GroupHeader.BYTES;
        while (records.size() < header.records() && at < length) {
            Optional<Found> found = recordAt(bytes, at, offset);
            if (found.isPresent()) {
                records.add(found.get());
                at += found.get().header().recordLength();
                continue;
            }
            int next = at + RecordHeader.ALIGNMENT;
            while (next < length && recordAt(bytes, next, offset).isEmpty()) {
                next += RecordHeader.ALIGNMENT;
            }
            int until = Math.min(next, length);
            bad.add(new LogDamage(segment.sequence(), offset + at, until - at, Optional.empty(),
                    count < length ? "the file ends inside the group" : "no good record header"));
            at = until;
        }
        if (count < length && bad.isEmpty()) {
            bad.add(new LogDamage(segment.sequence(), offset + count, length - count, Optional.empty(), "the file ends inside the group"));
        }
        if (records.size() < header.records() && bad.isEmpty()) {
            bad.add(new LogDamage(segment.sequence(), offset, length, Optional.empty(),
                    records.size() + " of " + header.records() + " records found"));
        }
        return new Group(header, segment.sequence(), offset, records, bad, bytes);
    }

    private Optional<Found> recordAt(ByteBuffer group, int at, long groupOffset) {
        // The file may end inside the group.
        Optional<RecordHeader> header = at > group.limit() ? Optional.empty() : RecordHeader.decode(group.duplicate().position(at));
        if (header.isEmpty()) {
            return Optional.empty();
        }
        RecordHeader record = header.get();
        if (at + record.recordLength() > group.limit()
                || segment.seed().recordCrc(groupOffset + at, group, at, record.headLength()) != record.headerCrc()) {
            return Optional.empty();
        }
        return Optional.of(new Found(record, groupOffset + at, record.type() != RecordType.SHARD || dataGood(group, at, record)));
    }

    static boolean dataGood(ByteBuffer group, int at, RecordHeader record) {
        ShardId shard = record.shard();
        int dataAt = at + record.headLength();
        for (int i = 0; i < record.granuleCount(); i++) {
            int from = i * Crc.GRANULE_BYTES;
            int length = (int) Math.min(Crc.GRANULE_BYTES, record.dataLength() - from);
            int expected = group.getInt(at + RecordHeader.BYTES + 4 * i);
            if (Crc.granule(shard.blob(), shard.index(), i, group.slice(dataAt + from, length)) != expected) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        groupMemory.close();
        searchMemory.close();
    }
}
