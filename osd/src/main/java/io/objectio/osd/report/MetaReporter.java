package io.objectio.osd.report;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskCondition;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.service.Disks;
import io.objectio.osd.service.WriteFence;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps meta informed of this OSD.
 *
 * <pre>
 * from         event                              to           action
 * UNKNOWN      start, retry time, new disk        REGISTERING  RegisterOsd
 * REGISTERING  Done                               REGISTERED   waiting disk changes, heartbeat at once
 * REGISTERING  no answer, refused                 UNKNOWN      again after the retry time
 * REGISTERED   heartbeat time                     REGISTERED   Heartbeat, waiting disk changes
 * REGISTERED   no answer about the map            REGISTERED   the same, after the retry time
 * REGISTERED   HeartbeatSeen, known = false       UNKNOWN      registers again at once
 * REGISTERED   the map has another address        UNKNOWN      the same, at the next heartbeat
 * REGISTERED   disk state changed                 REGISTERED   DiskChanged at once
 * REGISTERED   a map that has another state      REGISTERED   DiskChanged
 * REGISTERED   disk opened                        REGISTERING  RegisterOsd (it may be new to meta), DiskChanged
 * </pre>
 *
 * <p>The answer of a heartbeat renews the write fence's lease, counted from when it was sent, unless it is of an older generation of metadata
 * ({@link SeenGeneration}). Threads: any.
 */
public final class MetaReporter implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MetaReporter.class);

    private enum State {
        UNKNOWN, REGISTERING, REGISTERED
    }

    /** Who this OSD is to the others. */
    public record Self(OsdId osd, String address, FailureDomain domain, List<String> metaAddresses) {
        public Self { metaAddresses = List.copyOf(metaAddresses); }
    }

    private final Self self;
    private final MetaChannel meta;
    private final Disks disks;
    private final WriteFence fence;
    private final ReportTimings timings;
    private final Ticker ticker;
    private final Scheduler scheduler;
    private final DiskChanges changes;
    private final LostShards lost;
    private final InventoryComparison comparison;
    private final CondemnedSweep sweep;
    private final SlowDisks slow;
    private final SeenGeneration generations;
    private final MapWatcher mapWatcher;
    private final CompletableFuture<Void> firstRegistered = new CompletableFuture<>();
    private final List<DiskStore> toCompare = new ArrayList<>();
    private final AtomicBoolean closedDiskChanged = new AtomicBoolean();
    private State state = State.UNKNOWN;
    /** Meta takes this process for the OSD of its name; also while it registers one more disk. */
    private volatile boolean accepted;
    private boolean registerAgain;
    private boolean beating;
    private boolean started;
    private boolean closed;
    private volatile Optional<Scheduler.Cancellable> beats = Optional.empty();
    private String lastRefusal = "";

    /** compared: is told of each disk whose inventory was compared. */
    public MetaReporter(Self self, Rpc rpc, Disks disks, WriteFence fence, ReportTimings timings, SlowLimits slow,
            Consumer<DiskStore> compared,
            Ticker ticker, Scheduler scheduler) {
        this.self = self;
        this.meta = new MetaChannel(rpc, self.metaAddresses());
        this.disks = disks;
        this.fence = fence;
        this.timings = timings;
        this.ticker = ticker;
        this.scheduler = scheduler;
        this.changes = new DiskChanges(meta, timings);
        // A clone of this OSD has the same disks, without all that came since it was made.
        MetaChannel ofShards = meta.unless(() -> accepted ? Optional.empty() : Optional.of("this OSD is not registered"));
        this.lost = new LostShards(ofShards, timings);
        this.comparison = new InventoryComparison(ofShards, disks, timings, scheduler, changes::told,
                store -> comparedWithMeta(store, compared));
        this.slow = new SlowDisks(slow);
        this.generations = new SeenGeneration(disks);
        this.sweep = new CondemnedSweep(ofShards, disks, generations, timings);
        // A new leader plans no repair before it has heard of every OSD, and the old one may have gone with a disk of this one.
        this.mapWatcher = new MapWatcher(meta, fence, timings, ticker, scheduler, this::compareWithMap, this::beat);
    }

    /** Begins; returns at once. */
    public void start() {
        synchronized (this) {
            started = true;
        }
        beats = Optional.of(scheduler.repeat(timings.heartbeat(), this::beat));
        mapWatcher.start();
        register();
    }

    /** The highest of the metadata that this OSD or one of its disks has heard of. */
    public int generation() {
        return generations.highest();
    }

    /** Done when meta knows this OSD for the first time. */
    public CompletableFuture<Void> registered() { return firstRegistered.copy(); }

    /** A disk was opened, at the start or when it came back. */
    public void diskOpened(DiskIdentity disk, DiskState now) {
        changes.add(change(disk, now, "opened at " + disk.path()));
        synchronized (this) {
            if (state == State.REGISTERING) {
                registerAgain = true;
            } else {
                state = State.UNKNOWN;
            }
        }
        register();
    }

    /** A disk changed its state; told to meta at once. */
    public void diskChanged(DiskIdentity disk, DiskState now, String cause) {
        tell(change(disk, now, cause));
    }

    /** A disk that is not open changed its state; told to meta after the next heartbeat. */
    public void closedDiskChanged() {
        closedDiskChanged.set(true);
    }

    /** One page, which changes nothing; it takes turns with those of disks that are compared. Fails without an answer in time, or without a lease. */
    public CompletableFuture<MetaResponse.InventoryCompared> compare(MetaRequest.CompareInventory page) {
        return accepted && !fence.look()
                ? CompletableFuture.failedFuture(new IllegalStateException("heartbeats are not answered"))
                : comparison.ask(page);
    }

    /**
     * The disk is to be compared with what meta has before it is HEALTHY; tried until it is done. Begins when meta knows how the disk was opened:
     * until then a commit may name what another copy of the disk had.
     */
    public void compare(DiskStore store) {
        synchronized (this) {
            if (state != State.REGISTERED) {
                toCompare.add(store);
                return;
            }
        }
        comparison.begin(store);
    }

    /** What meta has of a blob now; fails where meta does not answer. */
    public CompletableFuture<MetaResponse.RepairBlobs> rows(PgId pg, BlobId blob) {
        return meta.ask(new MetaRequest.GetRepairBlobs(pg, List.of(blob)), MetaResponse.RepairBlobs.class, timings.callDeadline());
    }

    /** Once; the channel logs a failure. */
    public void tell(MetaRequest.Notice notice) { meta.tell(notice); }

    /** Asks repair to look at them; fails where meta does not answer. */
    public CompletableFuture<MetaResponse.FindingsTaken> doubt(DiskId disk, List<ShardId> shards) {
        List<Finding> findings = shards.stream().map(shard -> new Finding(shard, disk, Finding.Kind.CORRUPT)).toList();
        return meta.ask(new MetaRequest.ReportFindings(findings), MetaResponse.FindingsTaken.class, timings.callDeadline());
    }

    /** Shards of a disk that cannot be read there any more, by what this OSD itself has verified; told to meta until it has taken them, and the future ends. */
    public CompletableFuture<Void> shardsLost(DiskIdentity disk, List<ShardId> shards) {
        return lost.add(disk.disk(), disk.incarnation(), shards);
    }

    private void tell(Mutation.DiskChanged change) {
        changes.add(change);
        synchronized (this) {
            if (state != State.REGISTERED) {
                return;
            }
        }
        changes.send();
    }

    /**
     * Tells meta where its map has another state of a disk than this OSD sees: a disk that was away before the start, or a change that was
     * overtaken. What an operator decided is not contradicted: FAILED, and DRAINING as long as the disk can be read. Nor is the end of a comparison, which
     * meta knows first.
     */
    private void compareWithMap() {
        if (fence.map().filter(this::isElsewhere).isPresent()) {
            return;
        }
        compareWhatIsFailedThereOnly();
        // Asked before the reports too: one that is overtaken by the end of its comparison would fail the disk anew.
        List<DiskId> wereCompared = disks.open().stream().map(store -> store.identity().disk()).filter(this::isBeingCompared).toList();
        for (DiskReport report : DiskReports.of(disks, self.osd(), fence.map())) {
            Optional<DiskRow> row = fence.map().flatMap(map -> map.disk(report.disk()));
            boolean differs = row.isPresent() && row.get().osd().equals(self.osd()) && row.get().incarnation().equals(report.incarnation())
                    && row.get().state() != report.state() && row.get().state() != io.objectio.common.cluster.DiskState.FAILED
                    && !(row.get().state() == io.objectio.common.cluster.DiskState.DRAINING && isSource(report));
            if (differs && !wereCompared.contains(report.disk()) && !isBeingCompared(report.disk())) {
                tell(new Mutation.DiskChanged(report.disk(), report.incarnation(), report.state(),
                        "the map has " + row.get().state() + (report.errorText().isEmpty() ? "" : ", here: " + report.errorText())));
            }
        }
    }

    /**
     * Disks that work here and are FAILED for meta: an older copy, or one that failed in an earlier life of this process. Looked for with each
     * heartbeat, too: the report of a failure may reach meta when the disk was compared already.
     */
    private void compareWhatIsFailedThereOnly() {
        for (DiskStore store : disks.open()) {
            DiskIdentity disk = store.identity();
            boolean failedThere = fence.map().flatMap(map -> map.disk(disk.disk()))
                    .filter(row -> row.incarnation().equals(disk.incarnation())
                            && row.state() == io.objectio.common.cluster.DiskState.FAILED)
                    .isPresent();
            if (failedThere && store.stats().state().takesDeletes()) {
                store.failedInMeta("the metadata has it FAILED; " + DiskCondition.COMPARING);
                compare(store);
            }
        }
    }

    /** What the map had of the disk before it was compared is not to be taken for what meta has now. */
    private void comparedWithMeta(DiskStore store, Consumer<DiskStore> compared) {
        MetaChannel.then(meta.map(fence.map(), Duration.ZERO, timings.callDeadline()),
                (map, _) -> {
                    if (map != null) {
                        fence.mapIs(map);
                    }
                    if (!isComparedAgain(store)) {
                        compared.accept(store);
                    }
                });
    }

    private synchronized boolean isComparedAgain(DiskStore store) {
        return toCompare.contains(store) || comparison.runs(store.identity().disk());
    }

    private boolean isBeingCompared(DiskId disk) { return disks.find(disk).filter(store -> store.stats().comparing()).isPresent(); }

    private static boolean isSource(DiskReport report) {
        return report.state().readable() && report.state() != io.objectio.common.cluster.DiskState.FAILED;
    }

    private static Mutation.DiskChanged change(DiskIdentity disk, DiskState now, String cause) {
        return new Mutation.DiskChanged(disk.disk(), disk.incarnation(), DiskReports.of(now), cause);
    }

    private void register() {
        synchronized (this) {
            if (!started || closed || state != State.UNKNOWN) {
                return;
            }
            state = State.REGISTERING;
        }
        Mutation register = new Mutation.RegisterOsd(self.osd(), self.address(), self.domain(),
                DiskReports.of(disks, self.osd(), fence.map()));
        MetaChannel.then(meta.submit(register, timings.callDeadline()), (answer, _) -> {
            if (answer instanceof MutationAnswer.Done) {
                registeredNow();
            } else {
                if (answer instanceof MutationAnswer.Refused(var error, var message) && error != MetaError.BUSY) {
                    accepted = false;
                    refused(error + ": " + message);
                }
                synchronized (this) {
                    state = State.UNKNOWN;
                }
                scheduler.schedule(timings.retry(), this::register);
            }
        });
    }

    private void refused(String why) {
        synchronized (this) {
            if (why.equals(lastRefusal)) {
                return;
            }
            lastRefusal = why;
        }
        log.error("registration refused by meta osd={} cause={}", self.osd(), why);
    }

    private void registeredNow() {
        boolean again;
        List<DiskStore> known = List.of();
        synchronized (this) {
            accepted = true;
            again = registerAgain;
            registerAgain = false;
            state = again ? State.UNKNOWN : State.REGISTERED;
            if (!again) {
                known = List.copyOf(toCompare);
                toCompare.clear();
            }
        }
        if (again) {
            register();
            return;
        }
        // first, as the end of a comparison ends the failure that waits to be told
        changes.send();
        known.forEach(comparison::begin);
        if (firstRegistered.complete(null)) {
            log.info("osd registered osd={} address={} disks={}", self.osd(), self.address(), disks.open().size());
        }
        beat();
    }

    private void beat() {
        fence.look();
        synchronized (this) {
            if (closed || state != State.REGISTERED || beating) {
                return;
            }
            beating = true;
        }
        long sent = ticker.nanos();
        MetaChannel.then(sendBeat(), (seen, _) -> {
            boolean believed = seen != null && generations.accepts(seen.mapEpoch().generation());
            boolean forgotten = believed && seen != null && (!seen.known() || isElsewhere(seen.mapEpoch()));
            synchronized (this) {
                beating = false;
                if (forgotten && state == State.REGISTERED) {
                    state = State.UNKNOWN;
                    accepted = false;
                }
            }
            if (seen == null || !believed) {
                return;
            }
            if (forgotten) {
                log.info("meta does not know this OSD as it is now, registering again osd={}", self.osd());
                register();
                return;
            }
            fence.heardFromMeta(sent);
            slow.look(disks.open(), seen.peers());
            if (closedDiskChanged.getAndSet(false)) {
                compareWithMap();
            } else {
                compareWhatIsFailedThereOnly();
            }
            seen.condemned().forEach(sweep::sweep);
        });
    }

    /** Has another process taken this name while this one was silent? Only a map that is up to date can say so. */
    private boolean isElsewhere(Epoch newest) {
        return fence.map().filter(map -> map.epoch().equals(newest)).filter(this::isElsewhere).isPresent();
    }

    private boolean isElsewhere(ClusterMap map) {
        return map.osd(self.osd()).filter(row -> !row.address().equals(self.address())).isPresent();
    }

    /** A fault in here costs one heartbeat, not all later ones. */
    private CompletableFuture<MetaResponse.HeartbeatSeen> sendBeat() {
        try {
            changes.send();
            lost.send();
            return meta.ask(new MetaRequest.Heartbeat(self.osd(), DiskReports.of(disks, self.osd(), fence.map())),
                    MetaResponse.HeartbeatSeen.class, timings.callDeadline());
        } catch (RuntimeException e) {
            log.error("heartbeat not sent osd={}", self.osd(), e);
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Says nothing more; answers still on their way change nothing. The scheduler and the network client stay their owner's. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        beats.ifPresent(Scheduler.Cancellable::cancel);
        mapWatcher.stop();
        comparison.close();
        meta.close();
    }
}
