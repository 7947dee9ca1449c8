package io.objectio.osd.segment;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.osd.index.IndexEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * How many bytes of each segment are still needed, so that compaction finds the segments that are worth it without reading them.
 *
 * <p>Segments of this start are followed record by record. What older ones hold is counted once, in the background, from the index, and follows from
 * there; tombstones of earlier starts are not in the index and count nothing, so such a segment may be looked at once for nothing. The figures are a
 * hint: what is copied is decided record by record by {@link SegmentCompactor}.
 *
 * <p>Threads: any.
 */
public final class SegmentUse {
    /** end: no entry of the index names a byte from there on. That is no hint, once all is counted. */
    public record Extent(long segment, long end, long liveBytes) {}

    private final long firstOfThisStart;
    private final NavigableMap<Long, Long> ends = new TreeMap<>();
    private final Map<Long, Long> live = new HashMap<>();
    private final Map<Long, Long> died = new HashMap<>();
    /** Segment to (segment of the first writing to bytes). */
    private final Map<Long, TreeMap<Long, Long>> tombstones = new HashMap<>();
    /** Entries that ended uncounted since the last page, and during that one: a page may have been listed before the index knew. */
    private Set<IndexEntry> goneLately = new HashSet<>();
    private Set<IndexEntry> goneBefore = Set.of();
    /** The sum of live. */
    private long allLive;
    private Optional<ShardId> countedTo = Optional.empty();
    private boolean counted;

    SegmentUse(long firstOfThisStart) { this.firstOfThisStart = firstOfThisStart; }

    /** Bytes of the record that an entry points at. */
    static long recordBytes(IndexEntry entry) {
        int granules = entry.live() ? Crc.granuleCount(entry.dataLength()) : 0;
        long data = entry.kind() == IndexEntry.Kind.SHARD ? entry.dataLength() : 0;
        return (RecordHeader.BYTES + 4L * granules + entry.manifestLength() + data + RecordHeader.ALIGNMENT - 1) & -RecordHeader.ALIGNMENT;
    }

    /** A shard's entry was replaced. */
    synchronized void changed(ShardId shard, Optional<IndexEntry> before, Optional<IndexEntry> after) {
        if (before.isPresent() && follows(shard, before.get())) {
            add(before.get().segment(), -recordBytes(before.get()));
            died.merge(before.get().segment(), recordBytes(before.get()), Long::sum);
        } else {
            before.ifPresent(goneLately::add);
        }
        if (after.isPresent() && follows(shard, after.get())) {
            add(after.get());
        }
    }

    private boolean follows(ShardId shard, IndexEntry entry) {
        return entry.segment() >= firstOfThisStart || counted || countedTo.filter(last -> shard.compareTo(last) <= 0).isPresent();
    }

    /** A tombstone stands in a segment. */
    synchronized void tombstone(long segment, long firstWrittenIn) {
        tombstones.computeIfAbsent(segment, _ -> new TreeMap<>()).merge(firstWrittenIn, (long) RecordHeader.BYTES, Long::sum);
    }

    /** The page of the index behind that shard; nothing if another thread has counted it meanwhile. */
    synchronized void count(Optional<ShardId> after, List<Map.Entry<ShardId, IndexEntry>> page, boolean last) {
        if (counted || !after.equals(countedTo)) {
            return;
        }
        for (Map.Entry<ShardId, IndexEntry> row : page) {
            if (row.getValue().segment() < firstOfThisStart && !goneLately.contains(row.getValue())
                    && !goneBefore.contains(row.getValue())) {
                add(row.getValue());
            }
            countedTo = Optional.of(row.getKey());
        }
        counted = last;
        goneBefore = last ? Set.of() : goneLately;
        goneLately = new HashSet<>();
    }

    /** Where counting goes on: behind this shard. */
    synchronized Optional<ShardId> countedTo() { return countedTo; }

    /** Is everything known? */
    public synchronized boolean counted() { return counted; }

    synchronized void gone(long segment) {
        allLive -= Objects.requireNonNullElse(live.remove(segment), 0L);
        ends.remove(segment);
        died.remove(segment);
        tombstones.remove(segment);
    }

    /** Bytes of shards that live in the segment. */
    public synchronized long liveBytes(long segment) {
        return Math.max(0, live.getOrDefault(segment, 0L));
    }

    /** Bytes of shards that were in the segment and are no more; Long.MAX_VALUE where it is of an earlier start, and nobody knows. */
    public synchronized long diedBytes(long segment) {
        return segment < firstOfThisStart ? Long.MAX_VALUE : died.getOrDefault(segment, 0L);
    }

    /** Bytes of shards that live in all other segments. */
    synchronized long liveBytesBesides(long segment) {
        return allLive - live.getOrDefault(segment, 0L);
    }

    /** Bytes of tombstones in the segment that have to stay as long as the other segments do. */
    public synchronized long tombstoneBytes(long segment, NavigableMap<Long, Long> segments) {
        TreeMap<Long, Long> here = tombstones.get(segment);
        if (here == null || segments.isEmpty()) {
            return 0;
        }
        long oldestOther = segments.firstKey() == segment
                ? Optional.ofNullable(segments.higherKey(segment)).orElse(Long.MAX_VALUE)
                : segments.firstKey();
        return here.tailMap(oldestOther, true).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Of the first segment from this one on that has had a shard since the start. */
    public synchronized Optional<Extent> extentFrom(long segment) {
        return Optional.ofNullable(ends.ceilingEntry(segment))
                .map(end -> new Extent(end.getKey(), end.getValue(), liveBytes(end.getKey())));
    }

    /** No entry of the index names a byte of the segment from there on; Long.MAX_VALUE while that is not known. */
    synchronized long namedEnd(long segment) {
        return counted || segment >= firstOfThisStart ? ends.getOrDefault(segment, 0L) : Long.MAX_VALUE;
    }

    private void add(IndexEntry entry) {
        add(entry.segment(), recordBytes(entry));
        ends.merge(entry.segment(), entry.offset() + recordBytes(entry), Math::max);
    }

    private void add(long segment, long bytes) {
        live.merge(segment, bytes, Long::sum);
        allLive += bytes;
    }
}
