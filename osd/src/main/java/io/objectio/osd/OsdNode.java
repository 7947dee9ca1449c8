package io.objectio.osd;

import io.objectio.codec.ErasureCodec;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.OwnPauses;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.SwitchedDiskIo;
import io.objectio.osd.rebuild.RebuildMemory;
import io.objectio.osd.rebuild.Rebuilds;
import io.objectio.osd.rebuild.WholeBlobs;
import io.objectio.osd.report.DiskReports;
import io.objectio.osd.report.MetaReporter;
import io.objectio.osd.report.SlowLimits;
import io.objectio.osd.scrub.Findings;
import io.objectio.osd.scrub.ScrubSettings;
import io.objectio.osd.scrub.Scrubs;
import io.objectio.osd.service.OsdHandler;
import io.objectio.osd.service.WriteFence;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.protocol.client.OsdReach;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.CompareInventory;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.InventoryCompared;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcHandler;
import io.objectio.protocol.rpc.Silence;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * One OSD: its disks, the handler that answers for them, and the reports to meta. Standalone embeds several, the daemon one.
 *
 * <p>Order: construct, serve {@link #handler} on the address of the settings, {@link #start}. At the end: stop serving, {@link #close}. What
 * was given (network client, opener with its memory, scheduler) stays the caller's and is closed after this.
 */
public final class OsdNode implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** Remembers a path beyond this process. */
    public interface PathKeeper {
        /** The paths are the configuration's, and nobody writes there but the operator. */
        PathKeeper CONFIGURATION = new PathKeeper() {
            @Override
            public void added(OsdId osd, Path path) {}

            @Override
            public boolean remembers() { return false; }
        };

        /** Durable when it returns; what cannot be kept is not added. */
        void added(OsdId osd, Path path) throws IOException;

        /** The next start is to do without it. Nothing where paths are the configuration's, as a removed disk is not opened anyway. */
        default void removed(OsdId osd, Path path) throws IOException {}

        /** Whether the next start has what was added. */
        default boolean remembers() { return true; }
    }

    /**
     * What the process around makes of orders.
     *
     * @param keeper        remembers paths that are added while this runs, for the next start
     * @param faultSwitches where drills may make disks behave as broken: what all files of the opener's stores pass through
     */
    public record Orders(PathKeeper keeper, Optional<SwitchedDiskIo> faultSwitches) {
        /** Paths are the configuration's, and nothing is made to fail. */
        public static final Orders NONE = new Orders(PathKeeper.CONFIGURATION, Optional.empty());
    }

    /** A disk as this OSD sees it; without identity if it was never open here. */
    public record DiskView(Path path, Optional<DiskIdentity> identity, DiskState state, String cause) {}

    private final OsdSettings settings;
    private final OsdMetrics metrics;
    private final Scheduler scheduler;
    private final WriteFence fence;
    private final OsdDisks disks;
    private final DiskOrders orders;
    private final Scrubs scrubs;
    private final Ticker ticker;
    private final OsdHandler served;
    private final RpcHandler handler;
    private final MetaReporter reporter;
    private final OsdReach reach;
    private List<Scheduler.Cancellable> timers = List.of();

    private volatile boolean disksOpened;

    /**
     * Does nothing yet.
     *
     * @param rpc    asks meta; shows itself in the role OSD
     * @param opener shared by all OSDs of the process, as it holds the memory of reads and the ledger of space
     */
    public OsdNode(OsdSettings settings, Rpc rpc, DiskStoreOpener opener, Healing healing, Ticker ticker, Scheduler scheduler) {
        this(settings, rpc, opener, healing, ticker, scheduler, Orders.NONE);
    }

    /**
     * What heals disks; the OSDs of a process share it.
     *
     * @param codecs by k and m
     */
    public record Healing(BiFunction<Integer, Integer, ErasureCodec> codecs, RebuildMemory memory, ScrubSettings scrub,
            SlowLimits slow, OsdMetrics metrics, Clock clock) {}

    /** orderLimits: how far orders of operators go here. */
    public OsdNode(OsdSettings settings, Rpc network, DiskStoreOpener opener, Healing healing, Ticker ticker, Scheduler scheduler,
            Orders orderLimits) {
        Silence silence = new Silence(scheduler);
        boolean drills = orderLimits.faultSwitches().isPresent();
        Rpc rpc = drills ? silence.outgoing(network) : network;
        this.settings = settings;
        this.metrics = healing.metrics();
        this.scheduler = scheduler;
        this.ticker = ticker;
        this.fence = new WriteFence(ticker, settings.lease());
        OsdDisks.Opener stores = (path, listener) -> opener.open(path, settings.cluster(), settings.store(), listener);
        this.disks = new OsdDisks(settings.osd(), settings.disks(), stores, opener::probe, new ToMeta(), fence::map, ticker);
        this.orders = new DiskOrders(settings.osd(), settings.cluster(), disks, opener.admission(), orderLimits, silence, scheduler);
        this.scrubs = new Scrubs(disks, healing.scrub(), new OfScrubs(),
                new WholeBlobs(this::rows, fence::map, healing.codecs(), healing.memory(), rpc, scheduler), healing.metrics(),
                healing.clock(), ticker, scheduler);
        this.served = new OsdHandler(disks, fence,
                new OsdHandler.Services(new Rebuilds(healing.codecs(), healing.memory(), fence, rpc, scheduler), orders, scrubs,
                        this::generation, () -> new OsdResponse.Glanced(settings.osd(), scrubs.wrongBlobs())),
                ticker, scheduler);
        this.reach = OsdReach.ofOsd(settings.osd(), rpc, fence::map, settings.metaAddresses());
        this.handler = drills ? silence.incoming(served) : served;
        this.reporter = new MetaReporter(
                new MetaReporter.Self(settings.osd(), settings.address(), settings.domain(), settings.metaAddresses()), rpc, disks, fence,
                settings.timings(), healing.slow(), disks::compared, ticker, scheduler);
    }

    /** For a process with a network, which runs its rounds. */
    OsdReach reach() { return reach; }

    private int generation() { return reporter.generation(); }

    private CompletableFuture<MetaResponse.RepairBlobs> rows(PgId pg, BlobId blob) { return reporter.rows(pg, blob); }

    private final class OfScrubs implements Findings {
        @Override
        public CompletableFuture<InventoryCompared> compare(CompareInventory page) { return reporter.compare(page); }

        @Override
        public CompletableFuture<Void> damaged(DiskStore store, List<ShardId> shards) {
            return reporter.shardsLost(store.identity(), shards);
        }

        @Override
        public CompletableFuture<?> doubted(DiskStore store, List<ShardId> shards) {
            return reporter.doubt(store.identity().disk(), shards);
        }
    }

    /** Tells meta what becomes of the disks; the reporter is there before the first disk is opened. */
    private final class ToMeta implements OsdDisks.Watcher {
        @Override
        public void opened(DiskIdentity disk, DiskState state) {
            metrics.shown(disk.disk(), state);
            reporter.diskOpened(disk, state);
        }

        @Override
        public void toCompare(DiskStore store) { reporter.compare(store); }

        @Override
        public void changed(DiskIdentity disk, DiskState state, String cause) {
            metrics.shown(disk.disk(), state);
            reporter.diskChanged(disk, state, cause);
        }

        @Override
        public void refused(Path path, Optional<DiskId> last, DiskState state) {
            last.ifPresentOrElse(disk -> metrics.shown(disk, state), () -> metrics.shown(path, state));
            reporter.closedDiskChanged();
        }
    }

    /** Answers protocol.osd; cells of a shard must reach it in the order in which they were sent, one after another. */
    public RpcHandler handler() {
        return handler;
    }

    /** Opens the disks that are there; needs no meta yet. Disks that are away, or hang, do not stop it. At most once. */
    public void openDisks() throws InterruptedException {
        disks.start(settings.openPatience());
        disksOpened = true;
    }

    /** Opens the disks, if that was not done yet, and begins to report. */
    public void start() throws InterruptedException {
        if (!disksOpened) {
            openDisks();
        }
        reporter.start();
        OwnPauses pauses = new OwnPauses(ticker.nanos());
        timers = List.of(scheduler.repeat(TICK, () -> {
            if (pauses.mayJudge(ticker.nanos())) {
                disks.tick();
            }
            scrubs.tick();
            served.tick();
        }), scheduler.repeat(MetaRequest.Notice.EVERY, () -> scrubs.overdue().ifPresent(reporter::tell)));
    }

    /** Done when meta knows this OSD. */
    public CompletableFuture<Void> registered() { return reporter.registered(); }

    /** Whether meta has answered within the lease, so that writes are taken. */
    public boolean takesWrites() { return fence.look(); }

    /** Of all OSDs that it knows of: a rebuild may read from any. */
    Stream<String> osdAddresses() {
        return fence.map().stream().flatMap(map -> map.osds().stream()).map(OsdRow::address);
    }

    /** The disks in the order of the settings. */
    public List<DiskView> disks() {
        return disks.slots().stream().map(slot -> new DiskView(slot.path(), slot.lastIdentity(), slot.state(), slot.cause())).toList();
    }

    /** Marks the disk at that path FAILED until it is opened anew; false if it is not open. */
    public boolean failDisk(Path path, String cause) {
        Optional<DiskStore> store = disks.slots().stream().filter(slot -> slot.path().equals(path)).findFirst().flatMap(DiskSlot::store);
        store.ifPresent(open -> open.fail(DiskReports.BY_ORDER + cause));
        return store.isPresent();
    }

    /** Finishes what is acknowledged and closes the disks. Safe to call twice. */
    @Override
    public void close() {
        timers.forEach(Scheduler.Cancellable::cancel);
        scrubs.close();
        reporter.close();
        orders.close();
        disks.close();
    }
}
