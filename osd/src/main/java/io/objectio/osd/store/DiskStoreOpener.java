package io.objectio.osd.store;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskAdmission;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskProbe;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskRefused.Reason;
import io.objectio.osd.disk.OwnDiskIo;
import io.objectio.osd.disk.PaceMeter;
import io.objectio.osd.disk.Superblock;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.disk.SyncProbe;
import io.objectio.osd.disk.TimedDiskIo;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.ReplayPosition;
import io.objectio.osd.index.ShardIndex;
import io.objectio.osd.segment.BadSectors;
import io.objectio.osd.segment.LogConfig;
import io.objectio.osd.segment.LogReplay;
import io.objectio.osd.segment.SegmentSet;
import io.objectio.osd.segment.ShardLog;
import io.objectio.osd.segment.ShardTable;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens disks: superblock and lock, index, replay, and then the threads. One opener for all disks of a process, as the memory of reads
 * and the ledger of promised space are shared.
 */
public final class DiskStoreOpener {
    private static final Logger log = LoggerFactory.getLogger(DiskStoreOpener.class);
    private static final int WATCH_QUEUE = 1;
    /** Of rebuilds elsewhere. With two, calls waited for a thread twice as long as for the disk. */
    private static final int BACKGROUND_READS = 4;
    private static final int MAINTENANCE_QUEUE = 64;

    private final DiskIo io;
    private final IndexOpener indexes;
    private final Clock clock;
    private final Ticker ticker;
    private final RandomSource random;
    private final ReadMemory memory;
    private final GatherMemory gathered = new GatherMemory();
    private final SpaceLedger ledger;
    private final SyncProbe syncs;
    private final ProcessorShare processors;
    /** By device: disks that are directories of one have one queue. */
    private final Map<Long, RightOfWay> ways = new ConcurrentHashMap<>();
    private final Map<DiskId, BadSectors> badSectors = new ConcurrentHashMap<>();
    /** A disk that failed by its errors and is opened anew still has them. */
    private final Map<DiskId, ErrorLog> errors = new ConcurrentHashMap<>();

    public DiskStoreOpener(DiskIo io, ShardIndex.Opener indexes, Clock clock, Ticker ticker, RandomSource random, ReadMemory memory,
            SpaceLedger ledger) {
        this.io = io;
        this.indexes = new IndexOpener(io, indexes, clock);
        this.clock = clock;
        this.ticker = ticker;
        this.random = random;
        this.memory = memory;
        this.ledger = ledger;
        this.syncs = new SyncProbe(io, ticker);
        this.processors = ProcessorShare.ofThisProcess(ticker);
    }

    /** Asks a disk that had failed whether it works now; on the caller's thread, which may hang with it. */
    public void probe(Path root) throws DiskIoException {
        new DiskProbe(io, random).run(root);
    }

    /** Makes disks and takes them into service, with the same files, clock and random numbers. */
    public DiskAdmission admission() {
        return new DiskAdmission(io, clock, random);
    }

    /**
     * Opens the disk at a path; waits until it is replayed.
     *
     * @param listener told of each change of state, on threads of the disk
     * @throws DiskRefused why it cannot be; ABSENT is an AWAY disk, SUPERBLOCK_LOST and IO_ERROR a FAILED one; nothing is left open
     */
    public DiskStore open(Path root, ClusterId cluster, DiskStoreConfig config, DiskHealth.Listener listener) throws DiskRefused {
        try {
            return openOnce(root, cluster, config, listener);
        } catch (DiskRefused e) {
            if (e.getCause() instanceof IndexException failure && failure.damaged()) {
                // Known now, so this time it is made anew.
                return openOnce(root, cluster, config, listener);
            }
            throw e;
        }
    }

    private DiskStore openOnce(Path root, ClusterId cluster, DiskStoreConfig config, DiskHealth.Listener listener) throws DiskRefused {
        try {
            SuperblockStore superblock = SuperblockStore.open(io, root);
            try {
                return open(root, superblock, cluster, config, listener);
            } catch (DiskIoException e) {
                try (superblock) {
                    throw e.kind() == DiskIoException.Kind.NOT_FOUND && superblock.stillThere(io)
                            ? incomplete(root, e)
                            : DiskRefused.of(root, e);
                }
            } catch (DiskRefused | RuntimeException e) {
                superblock.close();
                throw e;
            }
        } catch (DiskIoException e) {
            throw DiskRefused.of(root, e);
        }
    }

    private static DiskRefused incomplete(Path root, DiskIoException missing) {
        return new DiskRefused(Reason.IO_ERROR, "disk " + root + " lacks a part of itself: " + missing.getMessage()
                + ". Put that back, or make the disk anew: objectio-cli osd disk-fail, then osd disk-init --force", missing);
    }

    private DiskStore open(Path root, SuperblockStore superblock, ClusterId cluster, DiskStoreConfig config, DiskHealth.Listener listener)
            throws DiskRefused, DiskIoException {
        if (!superblock.current().cluster().equals(cluster)) {
            throw new DiskRefused(Reason.OTHER_CLUSTER,
                    "disk " + root + " belongs to cluster " + superblock.current().cluster() + ", not to "
                            + cluster + "; its data is untouched: give it back to its cluster or take it out of the configuration");
        }
        if (superblock.current().state() == Superblock.NOT_ADDED) {
            throw new DiskRefused(Reason.NOT_ADDED, "disk " + root + " is made and waits for: objectio-cli osd disk-add "
                    + superblock.current().osd() + " " + root);
        }
        if (superblock.current().state() == Superblock.REMOVED) {
            throw new DiskRefused(Reason.REMOVED,
                    "disk " + root + " was taken out of the cluster: take it out of the configuration, or make"
                            + " it anew: objectio-cli osd disk-init " + superblock.current().osd() + " " + root + " --force");
        }
        Superblock current = superblock.opened(random.nextLong() | 1);
        DiskLayout layout = new DiskLayout(root);
        String name = root.getFileName() == null ? root.toString() : root.getFileName().toString();
        CompletableFuture<BooleanSupplier> present = new CompletableFuture<>();
        BooleanSupplier there = () -> present.getNow(() -> true).getAsBoolean();
        DiskHealth health = new DiskHealth(current.disk(), root, ticker, listener, there, config.failures());
        superblock.alarm().ifPresent(why -> health.report(DiskEvent.SUPERBLOCK_ERROR, why));
        // An alarm means that nobody knows what stands here: all of it stays as it is until a person has looked.
        boolean readOnly = superblock.alarm().isPresent();
        if (!readOnly) {
            SegmentSet.removeDrafts(io, layout);
        }
        WorkPool feeder = new WorkPool("feed-" + name, 1, WorkPool.UNBOUNDED, ticker);
        WorkPool maker = new WorkPool("make-" + name, 1, WorkPool.UNBOUNDED, ticker);
        ShardIndex index = indexes.open(layout, current.disk(), readOnly);
        Optional<SegmentSet> segments = Optional.empty();
        Optional<ShardLog> opened = Optional.empty();
        boolean whole = false;
        try {
            boolean fresh = index.position().equals(ReplayPosition.START);
            ShardTable table = new ShardTable(index, feeder::execute, config.maxTableEntries(),
                    e -> health.report(e.event(DiskEvent.WRITE_ERROR), String.valueOf(e.getMessage())));
            SpaceKeeper space = new SpaceKeeper(io, root, superblock.device(), ledger, health, new DiskProbe(io, random), config);
            LogConfig logConfig = fitted(config.log(), space.reserveBytes());
            PaceMeter reads = new PaceMeter(ticker);
            PaceMeter writes = new PaceMeter(ticker);
            DiskIo timed = new TimedDiskIo(new OwnDiskIo(io, there), ticker, reads, writes, WorkPool::goesOn);
            SyncMethod method = readOnly ? SyncMethod.NONE : syncs.choose(layout.log());
            segments = Optional
                    .of(new SegmentSet(timed, layout, current.disk(), current.cluster(), clock, random, logConfig.maxOpenSegments(),
                            method));
            LogReplay.Result replay = new LogReplay(segments.get(), table, fresh,
                    badSectors.computeIfAbsent(current.disk(), _ -> new BadSectors())).run();
            ShardLog shardLog = ShardLog.open(name, logConfig, segments.get(), table, replay, maker::execute, health, ticker, there);
            opened = Optional.of(shardLog);
            LargeFiles large = new LargeFiles(timed, layout, table, current.mountCount());
            if (!readOnly && !replay.damage().isEmpty()) {
                large.quarantineUnnamed();
            }
            ReplayStatus status = new ReplayStatus(replay.recordsReplayed(), replay.tornBytesCut(), replay.damage(),
                    fresh && replay.recordsReplayed() > 0,
                    CloseNote.matches(new DiskNotes(io, root), current.mountCount(), shardLog));
            StoreParts parts = new StoreParts(timed, layout, superblock, index, shardLog, health, ticker, space, memory, gathered,
                    errors.computeIfAbsent(current.disk(), disk -> new ErrorLog(disk.toString())),
                    WorkPool.foreground("read-" + name, config.readThreads(), config.maxQueuedReads(), ticker),
                    WorkPool.background("back-" + name, BACKGROUND_READS, config.maxQueuedReads(), ticker),
                    new WorkPool("file-" + name, config.fileThreads(), WorkPool.UNBOUNDED, ticker),
                    WorkPool.background("mend-" + name, config.fileThreads(), WorkPool.UNBOUNDED, ticker), feeder, maker,
                    new WorkPool("care-" + name, 1, MAINTENANCE_QUEUE, ticker),
                    WorkPool.background("compact-" + name, 1, MAINTENANCE_QUEUE, ticker),
                    new WorkPool("watch-" + name, 1, WATCH_QUEUE, ticker),
                    reads, writes, method,
                    ways.computeIfAbsent(superblock.device(),
                            device -> new RightOfWay(root.toString(), ticker, () -> syncs.shortestNanos(device), processors::restNanos,
                                    LockSupport::parkNanos)));
            DiskIdentity identity = new DiskIdentity(current.disk(), current.cluster(), current.osd(), current.incarnation(),
                    new DiskMount(current.openings()), current.highestGeneration(), root, current.created());
            LogDiskStore store = new LogDiskStore(parts, config, identity, status, large);
            present.complete(store::present);
            space.look();
            shardLog.start();
            log.info("disk open path={} disk={} osd={} mount={} shards={} replayed={} tornBytes={} damage={}", root, current.disk(),
                    current.osd(),
                    current.mountCount(), table.totals().shardCount(), replay.recordsReplayed(), replay.tornBytesCut(),
                    replay.damage().size());
            replay.damage().forEach(one -> log.error("log damaged path={} {}", root, one));
            whole = true;
            return store;
        } catch (IndexException e) {
            throw new DiskRefused(Reason.IO_ERROR, "disk " + root + ": " + e.getMessage(), e);
        } finally {
            if (!whole) {
                abandon(root, opened, segments, feeder, maker, index);
            }
        }
    }

    /** In the order in which they use each other. What fails on the way is logged: the failure of the opening is the one to tell. */
    private static void abandon(Path root, Optional<ShardLog> opened, Optional<SegmentSet> segments, WorkPool feeder, WorkPool maker,
            ShardIndex index) {
        try {
            if (opened.isPresent()) {
                opened.get().abandon();
            } else if (segments.isPresent()) {
                segments.get().close();
            }
        } catch (DiskIoException e) {
            log.warn("segments not closed after a failed opening path={}", root, e);
        }
        maker.close();
        feeder.close();
        index.close();
    }

    /** A segment made in advance must not eat a small disk's reserve. */
    private static LogConfig fitted(LogConfig config, long reserveBytes) {
        long most = Math.max(config.minSegmentBytes(), Math.min(config.maxSegmentBytes(), (reserveBytes / 4) & -4096L));
        return new LogConfig(config.minSegmentBytes(), most, config.maxGroupBytes(), config.maxGroupRecords(), config.maxQueueEntries(),
                config.maxQueueBytes(), config.idleMark(), config.maxOpenSegments());
    }
}
