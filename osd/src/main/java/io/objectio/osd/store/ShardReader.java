package io.objectio.osd.store;

import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.SegmentReader;
import io.objectio.osd.segment.ShardTable;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Reads shards and checks them. No byte leaves as intact before the CRC of its granule was found right.
 *
 * <p>A small shard of one cell costs one read of the disk: the index knows place and lengths, and head and data lie together. A large one costs one of its
 * file, and one of the head in the log the first time. Called on the disk's read threads.
 */
final class ShardReader {
    /** A place that goes away under a reader (compaction, deletion) is looked up again; more often than this is not believed. */
    private static final int MAX_LOOKUPS = 4;
    /** A smaller piece is one of a few, and the page cache reads the next ones ahead. */
    private static final int LARGE_READ = 2 * Crc.GRANULE_BYTES;

    /** How a try to read at a place ended: with an answer, or with the place gone. */
    private interface Attempt<T> {
        Optional<T> at(IndexEntry entry) throws DiskIoException, InterruptedException;
    }

    private interface HeadRead {
        SegmentReader.Result into(ByteBuffer buffer) throws DiskIoException;
    }

    private interface DataRead {
        Optional<ShardRead> behind(SegmentReader.Head head, ReadMemory.Taken buffer) throws DiskIoException;
    }

    private final DiskIo io;
    private final DiskLayout layout;
    private final ShardTable table;
    private final SegmentReader segments;
    private final DiskHealth health;
    private final ReadMemory memory;
    private final ErrorLog errors;
    private final RightOfWay way;
    private final BooleanSupplier present;
    private final Map<IndexEntry, SegmentReader.Head> heads;
    private final PiecesRead pieces;
    private final ReadAhead ahead;
    private final CachedShards cached;
    private final WholeShardCheck whole;

    ShardReader(StoreParts parts, int maxCachedHeads, BooleanSupplier present, CachedShards cached) {
        this.io = parts.io();
        this.layout = parts.layout();
        this.table = parts.log().table();
        this.segments = parts.log().reader();
        this.health = parts.health();
        this.memory = parts.memory();
        this.errors = parts.errors();
        this.way = parts.way();
        this.present = present;
        this.cached = cached;
        this.ahead = new ReadAhead(io);
        this.whole = new WholeShardCheck(parts);
        this.pieces = new PiecesRead(maxCachedHeads);
        this.heads = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<IndexEntry, SegmentReader.Head> eldest) { return size() > maxCachedHeads; }
        };
    }

    /** background: it is read for a repair, which proves what it makes of a large shard, and after which nobody needs it again soon. */
    ShardRead read(ShardId shard, long offset, int length, boolean background) {
        return lookUp(shard, entry -> readAt(shard, entry, offset, length, background), failure -> switch (failure) {
            case ShardLookup.Absent _ -> new ShardRead.Absent(shard);
            case ShardLookup.Corrupt(_, int expected, int actual, String what) -> new ShardRead.Corrupt(shard, expected, actual, what);
            case ShardLookup.Unavailable(_, var state, String cause) -> new ShardRead.Unavailable(shard, state, cause);
            case ShardLookup.Busy _ -> new ShardRead.Busy(shard);
            case ShardLookup.Present _ -> throw new IllegalStateException("a read does not describe");
        });
    }

    /** On the caller's thread, which never waits: empty unless the page cache has that piece of a large shard which is being read. */
    Optional<ShardRead> readCached(ShardId shard, long offset, int length) {
        return cached.find(shard).flatMap(found -> {
            try (found) {
                return offset < found.entry().dataLength() ? readCached(shard, found, offset, length) : Optional.empty();
            }
        });
    }

    private Optional<ShardRead> readCached(ShardId shard, CachedShards.Kept found, long offset, int length) {
        int wanted = wanted(found.entry(), offset, length);
        return memory.take(wanted).flatMap(buffer -> {
            // What is damaged may have been written anew since the file was opened: that is for the usual way to say.
            Optional<ShardRead> read = found.file().read(buffer.buffer().limit(wanted), offset)
                    ? Optional.of(checked(shard, found.entry(), found.crcs(), offset, buffer, 0, wanted))
                            .filter(ShardRead.Intact.class::isInstance)
                    : Optional.empty();
            if (read.isEmpty()) {
                buffer.giveBack();
            }
            return read;
        });
    }

    ShardLookup describe(ShardId shard) {
        return lookUp(shard, entry -> {
            Optional<ReadMemory.Taken> taken = memory.take(SegmentReader.headLength(entry));
            if (taken.isEmpty()) {
                return Optional.of(new ShardLookup.Busy(shard));
            }
            try {
                return switch (head(shard, entry, taken.get().buffer())) {
                    case SegmentReader.Result.Good(SegmentReader.Head head) -> Optional.of(new ShardLookup.Present(
                            new ShardHead(shard, head.header().scheme(), entry.dataLength(), head.manifest()), head.granuleCrcs(),
                            entry.shardCrc()));
                    case SegmentReader.Result.Bad(String what) -> Optional.of(errors.corrupt(shard, entry, 0, what));
                    case SegmentReader.Result.Gone _ -> Optional.empty();
                };
            } finally {
                taken.get().giveBack();
            }
        }, failure -> failure);
    }

    ShardVerification verify(ShardId shard) {
        ShardLookup found = lookUp(shard, entry -> whole.at(shard, entry), failure -> failure);
        return switch (found) {
            case ShardLookup.Present(ShardHead head, _, int crc) -> new ShardVerification.Intact(shard, head.length(), crc);
            case ShardLookup.Absent _ -> new ShardVerification.Absent(shard);
            case ShardLookup.Corrupt(_, int expected, int actual, String what) ->
                new ShardVerification.Corrupt(shard, expected, actual, what);
            case ShardLookup.Unavailable(_, var state, String cause) -> new ShardVerification.Unavailable(shard, state, cause);
            case ShardLookup.Busy _ -> new ShardVerification.Busy(shard);
        };
    }

    /** Looks the shard up and tries, again if the place went away meanwhile; what every reading has in common. */
    private <T> T lookUp(ShardId shard, Attempt<T> attempt, Function<ShardLookup, T> otherwise) {
        try {
            for (int i = 0; i < MAX_LOOKUPS; i++) {
                Optional<IndexEntry> entry = table.find(shard);
                if (entry.isEmpty()) {
                    return otherwise.apply(new ShardLookup.Absent(shard));
                }
                if (!entry.get().live()) {
                    return otherwise.apply(new ShardLookup.Corrupt(shard, entry.get().shardCrc(), 0, "in quarantine"));
                }
                Optional<T> answer = attempt.at(entry.get());
                if (answer.isPresent()) {
                    return answer.get();
                }
                if (!present.getAsBoolean()) {
                    return otherwise.apply(new ShardLookup.Unavailable(shard, health.state(), "its disk's directory is gone"));
                }
                if (table.find(shard).equals(entry)) {
                    return otherwise.apply(errors.corrupt(shard, entry.get(), 0, "its file is gone"));
                }
            }
            return otherwise.apply(new ShardLookup.Busy(shard));
        } catch (DiskIoException e) {
            errors.count("read of " + shard + ": " + e.getMessage());
            if (e.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
                return otherwise.apply(new ShardLookup.Busy(shard));
            }
            health.readFailed(e);
            return otherwise.apply(new ShardLookup.Unavailable(shard, health.state(), String.valueOf(e.getMessage())));
        } catch (IndexException e) {
            errors.count(String.valueOf(e.getMessage()));
            health.report(e.event(DiskEvent.READ_ERROR), String.valueOf(e.getMessage()));
            return otherwise.apply(new ShardLookup.Unavailable(shard, health.state(), String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise.apply(new ShardLookup.Busy(shard));
        }
    }

    private Optional<ShardRead> readAt(ShardId shard, IndexEntry entry, long offset, int length, boolean background)
            throws DiskIoException {
        long shardLength = entry.dataLength();
        if (offset >= shardLength && !(offset == 0 && shardLength == 0)) {
            return Optional.of(new ShardRead.OutOfRange(shard, shardLength));
        }
        int wanted = wanted(entry, offset, length);
        try {
            return entry.kind() == IndexEntry.Kind.SHARD
                    ? readSmall(shard, entry, (int) offset, wanted, background)
                    : readLarge(shard, entry, offset, wanted, background);
        } catch (DiskIoException e) {
            // Readers report damage and read around it; a disk that is unavailable they would only shun.
            if (!health.isBadSector(e)) {
                throw e;
            }
            return Optional.of(corruptRead(shard, entry, "cannot be read: " + e.getMessage()));
        }
    }

    /** Whole granules, as each has one CRC. */
    private static int wanted(IndexEntry entry, long offset, int length) {
        long end = Math.min(entry.dataLength(), Math.ceilDiv(offset + length, (long) Crc.GRANULE_BYTES) * Crc.GRANULE_BYTES);
        return (int) Math.min(end - offset, DiskStore.MAX_READ_BYTES);
    }

    private Optional<ShardRead> readSmall(ShardId shard, IndexEntry entry, int offset, int wanted, boolean background)
            throws DiskIoException {
        if (!background && wanted >= LARGE_READ && wanted < entry.dataLength() && way.ahead().pays()) {
            ahead.ofRecord(layout.segment(entry.segment()), entry);
        }
        if (offset >= (background ? 1 : PiecesRead.PIECE_BYTES)) {
            return readApart(shard, entry, offset, wanted, background);
        }
        int dataAt = SegmentReader.headLength(entry) + offset;
        return read(shard, entry, memory.take(dataAt + wanted),
                buffer -> inTurn(background, wanted, () -> segments.read(shard, entry, buffer.limit(dataAt + wanted))),
                (head, buffer) -> Optional.of(counted(entry, checked(shard, entry, head.granuleCrcs(), offset, buffer, dataAt, wanted))));
    }

    /**
    * Without what lies between head and offset. A gateway counts no more memory than a cell's for it (decision 0004), and a repair begins within a small shard only
    * to get around a bad sector.
    */
    private Optional<ShardRead> readApart(ShardId shard, IndexEntry entry, int offset, int wanted, boolean background)
            throws DiskIoException {
        int headLength = SegmentReader.headLength(entry);
        return read(shard, entry, memory.take(Math.max(wanted, headLength)), buffer -> head(shard, entry, buffer),
                (head, buffer) -> inTurn(background, wanted,
                        () -> segments.readRaw(entry, headLength + offset, buffer.buffer().clear().limit(wanted)))
                        .map(count -> count < wanted
                                ? corruptRead(shard, entry, "its segment ends at " + (offset + count) + " of " + entry.dataLength())
                                : counted(entry, checked(shard, entry, head.granuleCrcs(), offset, buffer, 0, wanted))));
    }

    private Optional<ShardRead> readLarge(ShardId shard, IndexEntry entry, long offset, int wanted, boolean background)
            throws DiskIoException {
        int bytes = Math.max(wanted, SegmentReader.headLength(entry));
        boolean once = background || (wanted >= LARGE_READ && pieces.first(entry, offset));
        return read(shard, entry, background ? memory.takeCold(bytes) : memory.take(bytes), buffer -> head(shard, entry, buffer),
                (head, buffer) -> readFile(shard, entry, head.granuleCrcs(), offset, wanted, buffer, background, once));
    }

    /** Reads the head and then the data into the same buffer, which is given back unless its data is the answer. */
    private Optional<ShardRead> read(ShardId shard, IndexEntry entry, Optional<ReadMemory.Taken> taken, HeadRead first, DataRead then)
            throws DiskIoException {
        if (taken.isEmpty()) {
            return Optional.of(new ShardRead.Busy(shard));
        }
        Optional<ShardRead> read = Optional.empty();
        try {
            read = switch (first.into(taken.get().buffer())) {
                case SegmentReader.Result.Good(SegmentReader.Head head) -> then.behind(head, taken.get());
                case SegmentReader.Result.Bad(String what) -> Optional.of(corruptRead(shard, entry, what));
                case SegmentReader.Result.Gone _ -> Optional.empty();
            };
            return read;
        } finally {
            if (read.filter(ShardRead.Found.class::isInstance).isEmpty()) {
                taken.get().giveBack();
            }
        }
    }

    private Optional<ShardRead> readFile(ShardId shard, IndexEntry entry, CrcList crcs, long offset, int wanted, ReadMemory.Taken buffer,
            boolean background, boolean once) throws DiskIoException {
        Path path = layout.largeFile(shard, entry.fileNumber());
        boolean readsAhead = once && !background && way.ahead().pays();
        if (readsAhead && ahead.ofFile(path, pieces.rowFrom(entry, offset), offset, buffer.buffer().clear().limit(wanted))) {
            return Optional.of(counted(entry, checked(shard, entry, crcs, offset, buffer, 0, wanted)));
        }
        try (DiskFile file = io.open(path, once && !readsAhead ? DiskIo.Mode.READ_ONCE : DiskIo.Mode.READ)) {
            if (!once && offset + wanted < entry.dataLength() && cached.wants(shard)) {
                io.openCached(path).ifPresent(again -> cached.keep(shard, entry, crcs, again));
            }
            int count = inTurn(background, wanted, () -> file.read(buffer.buffer().clear().limit(wanted), offset));
            if (count < wanted) {
                return Optional
                        .of(corruptRead(shard, entry, "its file ends at " + (offset + count) + " of " + entry.dataLength()));
            }
            return Optional.of(background
                    ? new ShardRead.Unchecked(shard, entry.shardCrc(), offset, granules(crcs, offset, wanted), buffer.payload(0, wanted))
                    : counted(entry, checked(shard, entry, crcs, offset, buffer, 0, wanted)));
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private <T> T inTurn(boolean background, int bytes, RightOfWay.Work<T, DiskIoException> read) throws DiskIoException {
        return background ? way.forRepair(bytes, read) : way.ahead().timed(bytes, read);
    }

    private ShardRead checked(ShardId shard, IndexEntry entry, CrcList all, long offset, ReadMemory.Taken buffer, int dataAt, int wanted) {
        int first = (int) (offset / Crc.GRANULE_BYTES);
        CrcList crcs = granules(all, offset, wanted);
        for (int i = 0; i < crcs.size(); i++) {
            int from = i * Crc.GRANULE_BYTES;
            int length = Math.min(Crc.GRANULE_BYTES, wanted - from);
            int actual = Crc.granule(shard.blob(), shard.index(), first + i, buffer.buffer().slice(dataAt + from, length));
            if (actual != crcs.get(i)) {
                return new ShardRead.Corrupt(shard, crcs.get(i), actual, "granule " + (first + i));
            }
        }
        return new ShardRead.Intact(shard, entry.dataLength(), entry.shardCrc(), offset, crcs, buffer.payload(dataAt, wanted));
    }

    /** Those of a piece among all of the shard. */
    private static CrcList granules(CrcList all, long offset, int length) {
        int first = (int) (offset / Crc.GRANULE_BYTES);
        int[] crcs = new int[Crc.granuleCount(length)];
        Arrays.setAll(crcs, i -> all.get(first + i));
        return CrcList.of(crcs);
    }

    private ShardRead corruptRead(ShardId shard, IndexEntry entry, String what) {
        return counted(entry, new ShardRead.Corrupt(shard, entry.shardCrc(), 0, what));
    }

    private ShardRead counted(IndexEntry entry, ShardRead read) {
        if (read instanceof ShardRead.Corrupt(var shard, int expected, int actual, String what)) {
            errors.countOnce(shard, entry, expected, actual, what);
        }
        return read;
    }

    /** The head of the shard's record; those of large shards are kept, as their readers come back cell by cell. */
    private SegmentReader.Result head(ShardId shard, IndexEntry entry, ByteBuffer scratch) throws DiskIoException {
        synchronized (heads) {
            SegmentReader.Head known = heads.get(entry);
            if (known != null) {
                return new SegmentReader.Result.Good(known);
            }
        }
        SegmentReader.Result result = segments.read(shard, entry, scratch.clear().limit(SegmentReader.headLength(entry)));
        if (result instanceof SegmentReader.Result.Good(SegmentReader.Head head) && entry.kind() == IndexEntry.Kind.LARGE) {
            synchronized (heads) {
                heads.put(entry, head);
            }
        }
        return result;
    }
}
