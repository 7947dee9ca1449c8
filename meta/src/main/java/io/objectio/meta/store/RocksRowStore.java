package io.objectio.meta.store;

import io.objectio.common.files.PinnedFolder;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Rows on RocksDB.
 *
 * <p>RocksDB's own log is off: the Raft log replays what was not flushed. All families are flushed together ({@code atomic_flush}), so what a crash
 * leaves is the state after some commit, whole, and the row {@code applied} in it says after which one.
 *
 * <p>Checksums are verified on every read and compaction; damage is a {@link StoreFailure}, and the folder is marked: it does not open again, so that the
 * next start takes a whole checkpoint and does not fail at the same row.
 */
public final class RocksRowStore implements RowStore {
    private static final byte[] APPLIED = "applied".getBytes(StandardCharsets.US_ASCII);
    private static final int BACKGROUND_JOBS = 2;
    private static final int BLOOM_BITS = 10;
    /** Who looks for a row of these has its name from another row, or has just made it: filters of the lowest level would be asked for nothing. */
    private static final Set<Family> NEARLY_ALWAYS_FOUND = EnumSet.of(Family.VERSIONS, Family.EXTENTS, Family.BLOBS);
    /** Write buffers grow by so much. RocksDB would take a megabyte for each family with one row, and flush them all for want of memory again and again. */
    private static final long ARENA_BLOCK_BYTES = 64 << 10;
    private static final int BLOCK_BYTES = 8 << 10;
    private static final long WRITE_BUFFER_BYTES = 8L << 20;
    /**
     * So many entries of the Raft log are replayed after a crash, and not many more. A member that led as soon as it was back kept everybody waiting for up to
     * 5 s, with 7,000 entries to replay on busy cores.
     */
    private static final long FLUSH_ENTRIES = 1_000;
    /**
     * A cursor walks over deleted rows until they are compacted away, which in a quiet store is never: each heartbeat paid for all marks of a disk that had
     * been swept. So many are flushed at the first pause or commit that deletes nothing, and a file that has as many close together is compacted.
     */
    private static final int DELETED_IN_A_ROW = 4_000;
    private static final int OPEN_FILES = 512;
    /** Of RocksDB's messages and its manifest, which grow with each flush; each checkpoint copies the manifest. */
    private static final long OWN_FILE_BYTES = 4L << 20;

    private final Path folder;
    private final PinnedFolder pinned;
    private final List<AutoCloseable> resources;
    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final WriteOptions writeOptions;
    private final ReadOptions readOptions;
    /** Families that had no file when this was opened, and have had no row since: nothing is to be looked up in them. In a store where all disks are well exceptions are one. */
    private final Set<Family> neverWritten = ConcurrentHashMap.newKeySet();
    private volatile Applied applied;
    private volatile Applied flushed;
    /** Where the last flush began. Only the thread that commits. */
    private long flushBegun;
    /** Rows deleted since then. The same thread. */
    private long deletedUnflushed;
    private volatile boolean closed;
    private int openViews;

    private RocksRowStore(Path folder, PinnedFolder pinned, RocksDB database, Map<Family, ColumnFamilyHandle> families,
            List<AutoCloseable> resources) {
        this.folder = folder;
        this.pinned = pinned;
        this.database = database;
        this.families = families;
        this.resources = resources;
        this.writeOptions = new WriteOptions().setDisableWAL(true);
        this.readOptions = new ReadOptions().setVerifyChecksums(true);
        resources.add(writeOptions);
        resources.add(readOptions);
        // without a log of RocksDB's own, all rows are in files now; to look for one could mean to pass over all that were deleted
        Set<String> written = database.getLiveFilesMetaData().stream()
                .map(file -> new String(file.columnFamilyName(), StandardCharsets.UTF_8)).collect(Collectors.toSet());
        Arrays.stream(Family.values()).filter(family -> !written.contains(family.columnFamily())).forEach(neverWritten::add);
        this.applied = applied(readOptions);
        this.flushed = applied;
        this.flushBegun = applied.index();
    }

    /**
     * Opens the store in a folder, makes it if there is none.
     *
     * @throws IOException if it is damaged, in use by another process, or the disk fails: restore it from a checkpoint
     */
    public static RocksRowStore open(Path folder, RocksMemory memory) throws IOException {
        RocksDamage.refuseDamaged(folder);
        PinnedFolder pinned;
        try {
            pinned = PinnedFolder.of(folder);
        } catch (IOException e) {
            throw new IOException("the metadata store in " + folder + " does not open: " + e, e);
        }
        List<AutoCloseable> resources = new ArrayList<>(List.of(pinned));
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            DBOptions options = options(memory);
            resources.add(options);
            ColumnFamilyOptions familyOptions = familyOptions(memory, resources);
            resources.add(familyOptions);
            ColumnFamilyOptions foundOptions = new ColumnFamilyOptions(familyOptions).setOptimizeFiltersForHits(true);
            resources.add(foundOptions);
            List<ColumnFamilyDescriptor> descriptors = Arrays.stream(Family.values())
                    .map(family -> new ColumnFamilyDescriptor(utf8(family.columnFamily()),
                            NEARLY_ALWAYS_FOUND.contains(family) ? foundOptions : familyOptions))
                    .toList();
            RocksDB database = RocksDB.open(options, pinned.path().toString(), descriptors, handles);
            resources.add(database);
            resources.addAll(handles);
            RocksDamage.settleDoubt(folder, database);
            Map<Family, ColumnFamilyHandle> families = new EnumMap<>(Family.class);
            Arrays.stream(Family.values()).forEach(family -> families.put(family, handles.get(family.code())));
            return new RocksRowStore(folder, pinned, database, families, resources);
        } catch (RocksDBException | IOException | StoreFailure e) {
            closeAll(resources);
            throw new IOException("the metadata store in " + folder + " does not open: " + pinned.forPeople(e.getMessage())
                    + "; if it is damaged, start from a checkpoint of it or from another member", e);
        }
    }

    @Override
    public synchronized RowView view() {
        checkOpen();
        RowView view = new RocksView(this);
        openViews++;
        return view;
    }

    @Override
    public Applied applied() { return applied; }

    @Override
    public Applied flushed() { return flushed; }

    @Override
    public RowBatch batch() { return new RowBatch(new RememberedRows(new RocksRows(this, readOptions))); }

    @Override
    public void commit(RowBatch batch, Applied to) {
        RowStores.checkForward(applied, to);
        checkOpen();
        long deletedBefore = deletedUnflushed;
        try (WriteBatch writes = new WriteBatch()) {
            List<RocksDBException> refused = new ArrayList<>();
            batch.forEach((family, key, value) -> {
                try {
                    if (value.isPresent()) {
                        neverWritten.remove(family); // before anybody can see the row
                        writes.put(handle(family), key, value.get());
                    } else {
                        writes.delete(handle(family), key);
                        deletedUnflushed++;
                    }
                } catch (RocksDBException e) {
                    refused.add(e);
                }
            });
            if (!refused.isEmpty()) {
                throw refused.getFirst();
            }
            neverWritten.remove(Family.STATE);
            writes.put(handle(Family.STATE), APPLIED, new FieldWriter(16).i64(to.term()).i64(to.index()).toArray());
            database.write(writeOptions, writes);
        } catch (RocksDBException e) {
            throw failure("commit " + to, e);
        }
        applied = to;
        if (to.index() - flushBegun >= FLUSH_ENTRIES) {
            flush(to, false);
        } else if (deletedUnflushed == deletedBefore) {
            rest();
        }
    }

    @Override
    public void rest() {
        checkOpen();
        if (deletedUnflushed >= DELETED_IN_A_ROW) {
            flush(applied, false);
        }
    }

    @Override
    public Applied flush() {
        checkOpen();
        Applied upTo = applied;
        flush(upTo, true);
        flushed = upTo;
        return upTo;
    }

    private void flush(Applied upTo, boolean wait) {
        try (FlushOptions options = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(true)) {
            database.flush(options, List.copyOf(families.values()));
        } catch (RocksDBException e) {
            throw failure("flush up to " + upTo, e);
        }
        flushBegun = upTo.index();
        deletedUnflushed = 0;
    }

    /** Flushes, then links the files: a checkpoint without RocksDB's own log holds only what is flushed. */
    @Override
    public void checkpoint(Path target) throws IOException {
        flush();
        pinned.checkInPlace();
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            checkpoint.createCheckpoint(target.toString());
        } catch (RocksDBException e) {
            RocksDamage.remember(pinned, "taking a checkpoint", e);
            throw new IOException("no checkpoint of " + folder + " in " + target + ": " + pinned.forPeople(e.getMessage()), e);
        }
    }

    /**
     * Flushes and closes. While views are open the files stay open with them; the last one to be closed lets go of the folder.
     *
     * @throws StoreFailure if it cannot be flushed; it is closed then as well, or the folder could not be opened again by this process
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        try {
            if (applied.compareTo(flushed) > 0) {
                flush();
            }
        } finally {
            closed = true;
            if (openViews == 0) {
                closeAll(resources);
            }
        }
    }

    synchronized void release(Snapshot snapshot, ReadOptions options) {
        database.releaseSnapshot(snapshot);
        options.close();
        openViews--;
        if (closed && openViews == 0) {
            closeAll(resources);
        }
    }

    /** What the rows seen with these options were brought to. */
    Applied applied(ReadOptions options) {
        try {
            byte[] row = database.get(handle(Family.STATE), options, APPLIED);
            return row == null ? Applied.NONE : appliedOf(row);
        } catch (RocksDBException e) {
            throw failure("reading what is applied", e);
        }
    }

    /** Has it no row, in the latest state and so in each view of an earlier one? */
    boolean isEmpty(Family family) {
        return neverWritten.contains(family);
    }

    RocksDB database() { return database; }

    ColumnFamilyHandle handle(Family family) {
        ColumnFamilyHandle handle = families.get(family);
        if (handle == null) {
            throw new IllegalStateException("no family " + family + " in " + folder);
        }
        return handle;
    }

    StoreFailure failure(String what, RocksDBException cause) {
        RocksDamage.remember(pinned, what, cause);
        return new StoreFailure("metadata store in " + folder + ": " + what + " failed: " + pinned.forPeople(cause.getMessage()), cause);
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the metadata store in " + folder + " is closed");
        }
    }

    private static Applied appliedOf(byte[] row) {
        FieldReader in = new FieldReader(row);
        return new Applied(in.i64(), in.i64());
    }

    private static DBOptions options(RocksMemory memory) {
        return new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true).setParanoidChecks(true).setAtomicFlush(true)
                .setWriteBufferManager(memory.writeBuffers()).setMaxBackgroundJobs(BACKGROUND_JOBS).setMaxOpenFiles(OPEN_FILES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setMaxLogFileSize(OWN_FILE_BYTES).setKeepLogFileNum(2)
                .setMaxManifestFileSize(OWN_FILE_BYTES);
    }

    private static ColumnFamilyOptions familyOptions(RocksMemory memory, List<AutoCloseable> resources) {
        BloomFilter bloom = new BloomFilter(BLOOM_BITS);
        resources.add(bloom);
        return forgettingDeletedRows().setWriteBufferSize(WRITE_BUFFER_BYTES).setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setArenaBlockSize(ARENA_BLOCK_BYTES)
                .setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(memory.cache()).setBlockSize(BLOCK_BYTES)
                        .setCacheIndexAndFilterBlocks(true).setCacheIndexAndFilterBlocksWithHighPriority(true).setFilterPolicy(bloom)
                        // In parts of 4 KiB: once whole ones outgrow the cache, each look-up reads a megabyte (decision 0031).
                        .setIndexType(IndexType.kTwoLevelIndexSearch).setPartitionFilters(true).setPinTopLevelIndexAndFilter(true));
    }

    /** As text: RocksDB has no Java for this among the options of a family. */
    private static ColumnFamilyOptions forgettingDeletedRows() {
        Properties options = new Properties();
        options.setProperty("table_properties_collectors",
                "{{id=CompactOnDeletionCollector;window_size=" + 2 * DELETED_IN_A_ROW + ";deletion_trigger=" + DELETED_IN_A_ROW + "}}");
        return Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(options), () -> "RocksDB refuses " + options);
    }

    /** In reverse order of opening; the families before the database. */
    private static void closeAll(List<AutoCloseable> resources) {
        for (AutoCloseable resource : resources.reversed()) {
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException("closing RocksDB", e);
            }
        }
    }

    private static byte[] utf8(String text) { return text.getBytes(StandardCharsets.UTF_8); }
}
