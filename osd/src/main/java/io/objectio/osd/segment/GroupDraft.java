package io.objectio.osd.segment;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.ShardId;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.IndexTotals;
import io.objectio.osd.index.ReplayPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the next group of a log holds, decided entry by entry against the table and against what the group has already. Nothing of it counts before
 * {@link #publish}, which follows the group's sync. One thread.
 */
final class GroupDraft {
    private static final CodingScheme NO_SCHEME = new CodingScheme(1, 1, 1);
    private static final List<ByteBuffer> NO_DATA = List.of();

    /** A record of the group in the making and what it does to the table; before: what the table or an earlier record of the group says. */
    private record Placed(RecordHeader header, int groupAt, boolean changesTable, Optional<IndexEntry> before) {}

    private final ShardTable table;
    private final SegmentUse use;
    private final GroupBuilder group = new GroupBuilder();
    private final List<Placed> records = new ArrayList<>();
    private final Map<ShardId, Optional<IndexEntry>> pending = new LinkedHashMap<>();
    private long nextSequence;

    GroupDraft(ShardTable table, SegmentUse use, long nextSequence) {
        this.table = table;
        this.use = use;
        this.nextSequence = nextSequence;
    }

    void clear() {
        group.clear();
        records.clear();
        pending.clear();
    }

    boolean isEmpty() { return records.isEmpty(); }

    /** Bytes on the disk. */
    int length() { return group.paddedLength(); }

    /** Is there room for one more? An empty group takes anything. */
    boolean takes(LogEntry entry, LogConfig config) {
        return isEmpty() || (records.size() < config.maxGroupRecords() && group.hasRoomForHead()
                && group.paddedLength() + entry.waitingBytes() <= config.maxGroupBytes());
    }

    /** The bytes to write, for this place. */
    ByteBuffer[] finish(long number, PlaceSeed seed, long offset) {
        return group.finish(number, number - 1, seed, offset);
    }

    /** Whether {@link #decide} can do without the table for that shard. */
    boolean knows(ShardId shard) {
        return pending.containsKey(shard);
    }

    /** Asks the table for many at once, which is cheaper for neighbours. The answers hold until {@link #publish}, as nobody else changes it. */
    void lookUp(List<ShardId> shards) throws IndexException {
        List<Optional<IndexEntry>> entries = shards.isEmpty() ? List.of() : table.findAll(shards);
        for (int i = 0; i < shards.size(); i++) {
            pending.putIfAbsent(shards.get(i), entries.get(i));
        }
    }

    private Optional<IndexEntry> find(ShardId shard) throws IndexException {
        Optional<IndexEntry> inGroup = pending.get(shard);
        return inGroup != null ? inGroup : table.find(shard);
    }

    /** Adds the entry's record to the group if it has to have one; the outcome counts once the group is synced. */
    LogOutcome decide(LogEntry entry) throws IndexException {
        if (entry instanceof LogEntry.Checkpoint(long covered)) {
            addRecord(header(RecordType.CHECKPOINT, entry.shard(), 0, covered, 0, NO_SCHEME, 0), CrcList.empty(), Bytes.empty(), NO_DATA,
                    Optional.empty(), false);
            return new LogOutcome.Done(Optional.empty());
        }
        Optional<IndexEntry> present = find(entry.shard());
        switch (entry) {
            case LogEntry.Write write -> {
                return write(write, present, present);
            }
            case LogEntry.Replace(long damaged, LogEntry.Write write) -> {
                return write(write, present, present.filter(found -> found.sequence() != damaged));
            }
            case LogEntry.Delete(ShardId shard) -> {
                if (present.isEmpty()) {
                    return new LogOutcome.Nothing(present);
                }
                // Which segment it is first written in is put when the group has its place.
                addRecord(header(RecordType.TOMBSTONE, shard, 0, 0, 0, NO_SCHEME, 0), CrcList.empty(), Bytes.empty(), NO_DATA, present,
                        true);
            }
            case LogEntry.Copy(RecordHeader header, IndexEntry source, ByteBuffer record) -> {
                boolean tombstone = header.type() == RecordType.TOMBSTONE;
                if (!tombstone && (present.isEmpty() || !present.get().samePlace(source))) {
                    return new LogOutcome.Nothing(present);
                }
                int at = group.addCopy(header, record);
                records.add(new Placed(header, at, !tombstone, present));
                if (!tombstone) {
                    pending.put(header.shard(), Optional.of(GroupBuilder.entry(header, -1, at)));
                }
            }
            case LogEntry.Checkpoint _ -> throw new IllegalStateException("handled before");
        }
        return new LogOutcome.Done(present);
    }

    /** stays: what of present is not to be replaced. The same bytes again are fine, judged by length and CRC. */
    private LogOutcome write(LogEntry.Write write, Optional<IndexEntry> present, Optional<IndexEntry> stays) {
        if (stays.isPresent() && stays.get().live()) {
            return stays.get().shardCrc() == write.shardCrc() && stays.get().dataLength() == write.length()
                    ? new LogOutcome.Nothing(stays)
                    : new LogOutcome.Different(stays.get());
        }
        switch (write) {
            case LogEntry.Put put -> addRecord(
                    header(RecordType.SHARD, put.shard(), put.length(), 0, put.manifest().length(), put.scheme(), put.shardCrc()),
                    put.granuleCrcs(), put.manifest(), put.data().stream().map(Payload::bytes).toList(), present, true);
            case LogEntry.Complete large -> addRecord(header(RecordType.LARGE, large.shard(), large.length(), large.fileNumber(),
                    large.manifest().length(), large.scheme(), large.shardCrc()), large.granuleCrcs(), large.manifest(), NO_DATA, present,
                    true);
        }
        return new LogOutcome.Done(present);
    }

    private RecordHeader header(RecordType type, ShardId shard, long length, long extra, int manifestLength, CodingScheme scheme, int crc) {
        return new RecordHeader(type, shard, nextSequence++, length, extra, manifestLength, scheme, crc, 0);
    }

    private void addRecord(RecordHeader header, CrcList crcs, Bytes manifest, List<ByteBuffer> data,
            Optional<IndexEntry> before, boolean changesTable) {
        int at = group.add(header, crcs, manifest, data);
        records.add(new Placed(header, at, changesTable, before));
        if (changesTable) {
            // The place is filled in when the group has one; within the group only length, CRC and kind are asked.
            pending.put(header.shard(),
                    header.type() == RecordType.TOMBSTONE ? Optional.empty() : Optional.of(GroupBuilder.entry(header, -1, at)));
        }
    }

    /** The group is synced: the table says what it did. It begins at groupAt of the segment, the next one at end. */
    void publish(long segment, long groupAt, long end, long nextGroup) {
        Map<ShardId, Optional<IndexEntry>> rows = new LinkedHashMap<>();
        IndexTotals totals = table.totals();
        for (Placed record : records) {
            RecordHeader header = record.header();
            if (header.type() == RecordType.TOMBSTONE) {
                use.tombstone(segment, record.changesTable() ? segment : header.extra());
            }
            if (!record.changesTable()) {
                continue;
            }
            ShardId shard = record.header().shard();
            Optional<IndexEntry> before = rows.containsKey(shard) ? rows.getOrDefault(shard, Optional.empty()) : record.before();
            Optional<IndexEntry> after = record.header().type() == RecordType.TOMBSTONE
                    ? Optional.empty()
                    : Optional.of(GroupBuilder.entry(record.header(), segment, groupAt + record.groupAt()));
            totals = before.isPresent() ? totals.minus(before.get()) : totals;
            totals = after.isPresent() ? totals.plus(after.get()) : totals;
            rows.put(shard, after);
            use.changed(shard, before, after);
        }
        table.publish(rows, totals, new ReplayPosition(segment, end, nextGroup, nextSequence));
    }
}
