package io.objectio.osd.store;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.SegmentReader;
import io.objectio.osd.segment.ShardTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads many small shards in one go, in the order in which they lie on the disk, the blocks of their records one behind another into one buffer.
 *
 * <pre>
 * buffer:   .. head data ... | . head data .. | ...       parts say where each shard's data is
 * </pre>
 *
 * <p>The page cache is passed by: who reads so many has no use for them a second time, and making room in the cache took more of the processors than
 * the copy out of it.
 *
 * <p>Only what is intact is answered. With anything else the shard is left out, and {@link ShardReader}, which is asked for it alone then, finds out
 * what it is and says so to the disk's health. Called on the disk's read threads.
 */
final class SmallShardsReader {
    private static final Logger log = LoggerFactory.getLogger(SmallShardsReader.class);
    /** Of one answer. */
    private static final int MAX_BYTES = 512 << 10;

    private record Wanted(int number, ShardId shard, IndexEntry entry) {
        int recordBytes() { return SegmentReader.headLength(entry) + (int) entry.dataLength(); }

        int blockBytes() { return SegmentReader.blockBytes(entry, recordBytes()); }
    }

    private final ShardTable table;
    private final SegmentReader segments;
    private final ReadMemory memory;

    SmallShardsReader(ShardTable table, SegmentReader segments, ReadMemory memory) {
        this.table = table;
        this.segments = segments;
        this.memory = memory;
    }

    ShardsRead read(List<ShardId> shards) {
        try {
            List<Wanted> wanted = chosen(shards);
            int bytes = wanted.stream().mapToInt(Wanted::blockBytes).sum();
            Optional<ReadMemory.Taken> taken = wanted.isEmpty() ? Optional.empty() : memory.take(bytes);
            return taken.isEmpty() ? ShardsRead.nothing(shards.size()) : read(shards.size(), wanted, taken.get());
        } catch (IndexException e) {
            log.debug("shards are left to be read alone", e);
            return ShardsRead.nothing(shards.size());
        }
    }

    /** As many as fit, in the order of their places. */
    private List<Wanted> chosen(List<ShardId> shards) throws IndexException {
        List<Wanted> wanted = new ArrayList<>();
        int bytes = 0;
        for (int i = 0; i < shards.size(); i++) {
            Optional<IndexEntry> entry = table.find(shards.get(i)).filter(found -> found.kind() == IndexEntry.Kind.SHARD);
            if (entry.isPresent()) {
                Wanted one = new Wanted(i, shards.get(i), entry.get());
                if (bytes + one.blockBytes() <= MAX_BYTES) {
                    bytes += one.blockBytes();
                    wanted.add(one);
                }
            }
        }
        wanted.sort(Comparator.<Wanted>comparingLong(one -> one.entry().segment()).thenComparingLong(one -> one.entry().offset()));
        return wanted;
    }

    private ShardsRead read(int asked, List<Wanted> wanted, ReadMemory.Taken taken) {
        List<Optional<ShardsRead.Part>> parts = new ArrayList<>(Collections.nCopies(asked, Optional.empty()));
        boolean handedOver = false;
        try {
            int at = 0;
            for (Wanted one : wanted) {
                parts.set(one.number(), read(one, taken.buffer().slice(at, one.blockBytes()), at));
                at += one.blockBytes();
            }
            handedOver = true;
            return new ShardsRead(parts, taken.payload(0, at));
        } finally {
            if (!handedOver) {
                taken.giveBack();
            }
        }
    }

    private Optional<ShardsRead.Part> read(Wanted one, ByteBuffer blocks, int at) {
        try {
            if (!(segments.readOnce(one.shard(), one.entry(), blocks,
                    one.recordBytes()) instanceof SegmentReader.Result.Good(SegmentReader.Head head))) {
                return Optional.empty();
            }
            int dataAt = SegmentReader.inBlock(one.entry()) + SegmentReader.headLength(one.entry());
            int length = (int) one.entry().dataLength();
            int[] actual = Crc.granules(one.shard(), 0, blocks.slice(dataAt, length));
            for (int i = 0; i < actual.length; i++) {
                if (actual[i] != head.granuleCrcs().get(i)) {
                    return Optional.empty();
                }
            }
            return Optional.of(new ShardsRead.Part(at + dataAt, length, one.entry().shardCrc(), head.granuleCrcs(), head.manifest()));
        } catch (DiskIoException e) {
            log.debug("shard is left to be read alone shard={}", one.shard(), e);
            return Optional.empty();
        }
    }

    /** Those that the index has no row of. */
    Set<ShardId> unknown(List<ShardId> shards) {
        try {
            Set<ShardId> unknown = new HashSet<>();
            for (ShardId shard : shards) {
                if (table.find(shard).isEmpty()) {
                    unknown.add(shard);
                }
            }
            return unknown;
        } catch (IndexException e) {
            log.debug("the shards have to be looked at", e);
            return Set.of();
        }
    }
}
