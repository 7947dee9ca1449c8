package io.objectio.osd.index;

import io.objectio.common.files.PinnedFolder;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.StampedLock;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The index on RocksDB. Column family {@code default} holds the state row and the disk's id, {@code shards} the rows; atomic_flush keeps both at one batch.
 *
 * <p>Its files are the one thing on a disk that does not pass through DiskIo; what it loses is made again from the log.
 */
public final class RocksShardIndex implements ShardIndex {
    private static final byte[] STATE_KEY = "state".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DISK_KEY = "disk".getBytes(StandardCharsets.US_ASCII);
    /** One index of eight may fill a write buffer without taking all of the shared bound. */
    private static final long WRITE_BUFFER_BYTES = 4 << 20;
    private static final long ARENA_BLOCK_BYTES = 64 << 10;
    private static final int BLOOM_BITS = 10;
    private static final int MAX_OPEN_FILES = 128;
    private static final int BACKGROUND_JOBS = 2;

    private final Path directory;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final PinnedFolder pinned;
    private final RocksDB db;
    private final ColumnFamilyHandle states;
    private final ColumnFamilyHandle shards;
    private final WriteOptions writeOptions = own(new WriteOptions().setDisableWAL(true));
    private final ReadOptions readOptions = own(new ReadOptions());
    private final FlushOptions flushOptions = own(new FlushOptions().setWaitForFlush(true));
    private final CompactRangeOptions reclaimOptions = own(new CompactRangeOptions());
    /** Shared by calls, taken by the close: a call into what was freed ends the process, and a thread that hung may come back at any time. */
    private final StampedLock inUse = new StampedLock();
    private volatile boolean closed;
    private volatile ReplayPosition position;
    private volatile IndexTotals totals;
    private volatile Optional<IndexException> damage = Optional.empty();

    public RocksShardIndex(Path directory, IndexMemory memory) throws IndexException {
        this.directory = directory;
        if (!memory.hold()) {
            close();
            throw new IndexException("index " + directory + " is not opened: the process is stopping");
        }
        own(memory::letGo);
        try {
            this.pinned = own(PinnedFolder.of(directory));
        } catch (IOException e) {
            close();
            throw new IndexException("index " + directory + " cannot be opened: " + e, e);
        }
        BloomFilter bloom = own(new BloomFilter(BLOOM_BITS));
        BlockBasedTableConfig table = new BlockBasedTableConfig().setBlockCache(memory.cache()).setFilterPolicy(bloom)
                .setCacheIndexAndFilterBlocks(true).setCacheIndexAndFilterBlocksWithHighPriority(true)
                // In parts of 4 KiB: whole ones have megabytes, and those of a few full disks evict each other (decision 0031).
                .setIndexType(IndexType.kTwoLevelIndexSearch).setPartitionFilters(true).setPinTopLevelIndexAndFilter(true);
        ColumnFamilyOptions family = own(new ColumnFamilyOptions().setWriteBufferSize(WRITE_BUFFER_BYTES).setTableFormatConfig(table)
                .setCompressionType(CompressionType.LZ4_COMPRESSION).setArenaBlockSize(ARENA_BLOCK_BYTES));
        DBOptions options = own(new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true).setAtomicFlush(true)
                .setWriteBufferManager(memory.writeBuffers()).setMaxOpenFiles(MAX_OPEN_FILES).setMaxBackgroundJobs(BACKGROUND_JOBS)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setKeepLogFileNum(2).setParanoidChecks(true).setUseFsync(false)
                // It would set 4 MiB aside at each opening, and on a full disk take what its other files need.
                .setAllowFAllocate(false)
                // Whoever closes has flushed if the disk is well.
                .setAvoidFlushDuringShutdown(true));
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            this.db = own(RocksDB.open(options, pinned.path().toString(),
                    List.of(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family),
                            new ColumnFamilyDescriptor("shards".getBytes(StandardCharsets.US_ASCII), family)),
                    handles));
            this.states = own(handles.get(0));
            this.shards = own(handles.get(1));
            byte[] state = db.get(states, STATE_KEY);
            this.position = state == null ? ReplayPosition.START : IndexKeys.position(state);
            this.totals = state == null ? IndexTotals.NONE : IndexKeys.totals(state);
        } catch (RocksDBException | IllegalArgumentException e) {
            close();
            throw new IndexException("index " + directory + " cannot be opened: " + pinned.forPeople(e.getMessage()), e);
        }
    }

    private <T extends AutoCloseable> T own(T resource) {
        open.push(resource);
        return resource;
    }

    @Override
    public void claim(DiskId disk) throws IndexException {
        byte[] ours = disk.toString().getBytes(StandardCharsets.US_ASCII);
        long stamp = enter();
        try {
            byte[] owner = db.get(states, DISK_KEY);
            if (owner == null) {
                db.put(states, writeOptions, DISK_KEY, ours);
            } else if (!Arrays.equals(owner, ours)) {
                throw new IndexException(
                        "index " + directory + " is of disk " + new String(owner, StandardCharsets.US_ASCII) + ", not of " + disk);
            }
        } catch (RocksDBException e) {
            throw failed("claimed", e);
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public Optional<IndexEntry> find(ShardId shard) throws IndexException {
        long stamp = enter();
        try {
            byte[] value = db.get(shards, readOptions, IndexKeys.key(shard));
            return value == null ? Optional.empty() : Optional.of(IndexKeys.entry(value));
        } catch (RocksDBException | IllegalArgumentException e) {
            throw failed("read", e);
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public List<Optional<IndexEntry>> findAll(List<ShardId> wanted) throws IndexException {
        long stamp = enter();
        try {
            return IndexWalk.find(db, shards, wanted);
        } catch (RocksDBException | IllegalArgumentException e) {
            throw failed("read", e);
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public void write(IndexBatch rows) throws IndexException {
        long stamp = enter();
        try (WriteBatch batch = new WriteBatch()) {
            for (Map.Entry<ShardId, Optional<IndexEntry>> row : rows.rows().entrySet()) {
                byte[] key = IndexKeys.key(row.getKey());
                if (row.getValue().isPresent()) {
                    batch.put(shards, key, IndexKeys.value(row.getValue().get()));
                } else {
                    batch.delete(shards, key);
                }
            }
            batch.put(states, STATE_KEY, IndexKeys.state(rows.position(), rows.totals()));
            db.write(writeOptions, batch);
        } catch (RocksDBException e) {
            throw failed("written", e);
        } finally {
            inUse.unlockRead(stamp);
        }
        position = rows.position();
        totals = rows.totals();
    }

    @Override
    public void flush() throws IndexException {
        long stamp = enter();
        try {
            db.flush(flushOptions, List.of(states, shards));
            pinned.checkInPlace();
        } catch (RocksDBException | IOException e) {
            throw failed("flushed", e);
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public void reclaim() throws IndexException {
        long stamp = enter();
        try {
            db.compactRange(shards, null, null, reclaimOptions);
        } catch (RocksDBException e) {
            if (!reclaimOptions.canceled()) {
                throw failed("compacted", e);
            }
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public synchronized void stopReclaiming() {
        if (!closed) {
            reclaimOptions.setCanceled(true);
        }
    }

    @Override
    public ReplayPosition position() { return position; }

    @Override
    public IndexTotals totals() { return totals; }

    @Override
    public List<Map.Entry<ShardId, IndexEntry>> list(Optional<ShardId> after, int limit) throws IndexException {
        List<Map.Entry<ShardId, IndexEntry>> rows = new ArrayList<>();
        long stamp = enter();
        try (RocksIterator iterator = db.newIterator(shards, readOptions)) {
            if (after.isPresent()) {
                iterator.seek(IndexKeys.key(after.get()));
                if (iterator.isValid() && IndexKeys.shard(iterator.key()).equals(after.get())) {
                    iterator.next();
                }
            } else {
                iterator.seekToFirst();
            }
            for (; iterator.isValid() && rows.size() < limit; iterator.next()) {
                rows.add(Map.entry(IndexKeys.shard(iterator.key()), IndexKeys.entry(iterator.value())));
            }
            iterator.status();
            return rows;
        } catch (RocksDBException | IllegalArgumentException e) {
            throw failed("listed", e);
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public Optional<IndexException> damage() { return damage; }

    private long enter() throws IndexException {
        long stamp = closed ? 0 : inUse.tryReadLock();
        if (stamp == 0) {
            throw new IndexException("index " + directory + " is closed");
        }
        return stamp;
    }

    private IndexException failed(String what, Exception cause) {
        IndexException failure = new IndexException(
                "index " + directory + " could not be " + what + ": " + pinned.forPeople(cause.getMessage()), cause);
        if (failure.damaged()) {
            damage = Optional.of(failure);
        }
        return failure;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        // For good.
        long _ = inUse.writeLock();
        while (!open.isEmpty()) {
            AutoCloseable resource = open.pop();
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException("closing " + directory, e);
            }
        }
    }
}
