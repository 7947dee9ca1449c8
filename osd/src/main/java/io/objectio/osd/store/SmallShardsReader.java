package io.objectio.osd.store;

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
 * Records whose blocks touch each other are one read of the disk.
 *
 * <pre>
 * buffer:   .. head data ... | . head data .. | ...       parts say where each shard's data is
 * </pre>
 *
 * <p>The page cache is passed by: who reads so many has no use for them a second time, and making room in the cache took more of the processors than
 * the copy out of it.
 *
 * <p>The bytes are not checked here, as a rebuild proves what it makes of them (docs/decisions/0015). A shard whose head is not right is left out. Either way
 * {@link ShardReader}, which is asked for it alone then, finds out what it is and says so to the disk's health. Called on the disk's read threads.
 */
final class SmallShardsReader {
    private static final Logger log = LoggerFactory.getLogger(SmallShardsReader.class);

    private record Wanted(int number, ShardId shard, IndexEntry entry) {
        long from() { return SegmentReader.blocksFrom(entry); }

        int blockBytes() { return SegmentReader.blockBytes(entry); }

        boolean follows(Wanted before) {
            return entry.segment() == before.entry.segment() && from() <= before.from() + before.blockBytes();
        }
    }

    /** Records that were read at once, and where they lie in the buffer; no blocks if that failed. */
    private record Run(List<Wanted> neighbours, int at, int end, Optional<SegmentReader.Blocks> blocks) {}

    private final ShardTable table;
    private final SegmentReader segments;
    private final ReadMemory memory;
    private final RightOfWay way;

    SmallShardsReader(StoreParts parts) {
        this.table = parts.log().table();
        this.segments = parts.log().reader();
        this.memory = parts.memory();
        this.way = parts.way();
    }

    ShardsRead read(List<ShardId> shards) {
        try {
            List<Wanted> wanted = chosen(shards);
            int bytes = wanted.stream().mapToInt(Wanted::blockBytes).sum();
            Optional<ReadMemory.Taken> taken = wanted.isEmpty() ? Optional.empty() : memory.takeCold(bytes);
            return taken.isEmpty() ? ShardsRead.nothing(shards.size()) : read(shards.size(), wanted, bytes, taken.get());
        } catch (IndexException e) {
            log.debug("shards are left to be read alone", e);
            return ShardsRead.nothing(shards.size());
        }
    }

    /** As many as fit, in the order of their places. */
    private List<Wanted> chosen(List<ShardId> shards) throws IndexException {
        List<Wanted> wanted = new ArrayList<>();
        List<Optional<IndexEntry>> entries = table.findAll(shards);
        int bytes = 0;
        for (int i = 0; i < shards.size(); i++) {
            Optional<IndexEntry> entry = entries.get(i).filter(found -> found.kind() == IndexEntry.Kind.SHARD);
            if (entry.isPresent()) {
                Wanted one = new Wanted(i, shards.get(i), entry.get());
                if (bytes + one.blockBytes() <= DiskStore.MAX_READ_BYTES) {
                    bytes += one.blockBytes();
                    wanted.add(one);
                }
            }
        }
        wanted.sort(Comparator.<Wanted>comparingLong(one -> one.entry().segment()).thenComparingLong(one -> one.entry().offset()));
        return wanted;
    }

    private ShardsRead read(int asked, List<Wanted> wanted, int bytes, ReadMemory.Taken taken) {
        boolean handedOver = false;
        try {
            List<List<Wanted>> requests = neighbours(wanted);
            List<Run> runs = way.forRepair(bytes, requests.size(), () -> readRuns(requests, taken.buffer()));
            List<Optional<ShardsRead.Part>> parts = parts(asked, runs);
            handedOver = true;
            return new ShardsRead(parts, taken.payload(0, runs.getLast().end()));
        } finally {
            if (!handedOver) {
                taken.giveBack();
            }
        }
    }

    private static List<List<Wanted>> neighbours(List<Wanted> wanted) {
        List<List<Wanted>> requests = new ArrayList<>();
        int first = 0;
        for (int end = 1; end <= wanted.size(); end++) {
            if (end == wanted.size() || !wanted.get(end).follows(wanted.get(end - 1))) {
                requests.add(wanted.subList(first, end));
                first = end;
            }
        }
        return requests;
    }

    private List<Run> readRuns(List<List<Wanted>> requests, ByteBuffer buffer) {
        List<Run> runs = new ArrayList<>();
        for (List<Wanted> neighbours : requests) {
            runs.add(readRun(neighbours, buffer, runs.isEmpty() ? 0 : runs.getLast().end()));
        }
        return runs;
    }

    private Run readRun(List<Wanted> neighbours, ByteBuffer buffer, int at) {
        Wanted first = neighbours.getFirst();
        int bytes = (int) (neighbours.getLast().from() - first.from()) + neighbours.getLast().blockBytes();
        Optional<SegmentReader.Blocks> blocks = Optional.empty();
        try {
            blocks = segments.readOnce(first.entry().segment(), first.from(), buffer.slice(at, bytes));
        } catch (DiskIoException e) {
            log.debug("shards are left to be read alone first={} count={}", first.shard(), neighbours.size(), e);
        }
        return new Run(neighbours, at, at + bytes, blocks);
    }

    /** Of those whose heads are right. */
    private static List<Optional<ShardsRead.Part>> parts(int asked, List<Run> runs) {
        List<Optional<ShardsRead.Part>> parts = new ArrayList<>(Collections.nCopies(asked, Optional.empty()));
        for (Run run : runs) {
            if (run.blocks().isPresent()) {
                long from = run.neighbours().getFirst().from();
                for (Wanted one : run.neighbours()) {
                    parts.set(one.number(), part(one, run.blocks().get(), run.at() + (int) (one.entry().offset() - from)));
                }
            }
        }
        return parts;
    }

    private static Optional<ShardsRead.Part> part(Wanted one, SegmentReader.Blocks blocks, int recordAt) {
        if (!(blocks.head(one.shard(), one.entry()) instanceof SegmentReader.Result.Good(SegmentReader.Head head))) {
            return Optional.empty();
        }
        int dataAt = recordAt + SegmentReader.headLength(one.entry());
        int length = (int) one.entry().dataLength();
        return Optional.of(new ShardsRead.Part(dataAt, length, one.entry().shardCrc(), head.granuleCrcs(), head.manifest()));
    }

    /** Those that the index has no row of. */
    Set<ShardId> unknown(List<ShardId> shards) {
        try {
            Set<ShardId> unknown = new HashSet<>();
            List<Optional<IndexEntry>> entries = table.findAll(shards);
            for (int i = 0; i < shards.size(); i++) {
                if (entries.get(i).isEmpty()) {
                    unknown.add(shards.get(i));
                }
            }
            return Set.copyOf(unknown);
        } catch (IndexException e) {
            log.debug("the shards have to be looked at", e);
            return Set.of();
        }
    }
}
