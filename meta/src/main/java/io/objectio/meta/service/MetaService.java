package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.SessionId;
import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.lifecycle.LowPriority;
import io.objectio.common.lifecycle.ShortSlices;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.RpcHandler;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Answers what gateways, OSDs, repair managers and the CLI ask of meta. Only the leader answers {@link MetaRequest}s; every node takes
 * {@link AdminRequest}s and passes on what only the leader knows.
 *
 * <p>Reads are linearizable: a view opened after a proof that this node still led when the request was here. In a group of one the proof is
 * that it is ready, so a look-up goes straight to the store.
 */
public final class MetaService implements RpcHandler, AutoCloseable {
    /** Each with what is live in it. */
    private static final int MAX_SPARSE = 100;
    /** A disk that is away is waited for so long where its group can lose two more: a restart or a re-plugged cable costs no rebuild. */
    private static final Duration LONG_REPAIR_AFTER = Duration.ofMinutes(5);
    /** A host that is back gets its shards back after so many heartbeat timeouts: one that keeps falling over would have them rebuilt each time. */
    private static final int TIMEOUTS_UNTIL_STEADY = 10;

    private final MetaServiceConfig config;
    private final MetaLog metaLog;
    private final Scheduler scheduler;
    private final Ticker ticker;
    private final StateCache cache = new StateCache();
    private final Callers callers = new Callers();
    private final Heartbeats heartbeats;
    private final Leases leases;
    private final AdminService admin;
    private final GroupAdmin group;
    private final LeaderReach reach;
    private final DivergenceWatch divergence;
    private final LongPolls polls;
    private final LeaderRounds rounds;
    private final RepairDesk desk;
    private final RemovedDisks removed;
    private final FreshReads reads;
    /** For the pages of repair and removal, which take milliseconds each: they take neither a thread nor a processor from a client's look-up. */
    private final FreshReads walks;
    /** One thread: who waits for the desk's lock must not keep those of clients' look-ups. */
    private final FreshReads atDesk;
    /** One thread, for the same reason: all daemons ask for a new map at once. */
    private final FreshReads ofMap;
    /** A plan or a status of a large cluster takes seconds, and several operators may ask at once. */
    private final FreshReads ofOperators;
    private volatile List<Scheduler.Cancellable> timers = List.of();

    /** What the service needs from the process around it. diskNeeded: why that process cannot do without a disk that has no shards; must not wait. */
    public record Surroundings(Rpc rpc, Clock clock, Ticker ticker, Scheduler scheduler, RandomSource random, FaultHandler faults,
            Function<DiskRow, Optional<String>> diskNeeded) {
        /** Of a process that keeps nothing on the disks of shards. */
        public Surroundings(Rpc rpc, Clock clock, Ticker ticker, Scheduler scheduler, RandomSource random, FaultHandler faults) {
            this(rpc, clock, ticker, scheduler, random, faults, _ -> Optional.empty());
        }
    }

    /** member and replica belong together; both are the caller's to start and close. */
    public MetaService(MetaServiceConfig config, RaftMember<MutationAnswer> member, MetaReplica.Opener replica, FirstStart firstStart,
            Surroundings around) {
        this.config = config;
        this.metaLog = new MetaLog(member, replica, around.clock(), around.ticker(), around.rpc());
        this.scheduler = around.scheduler();
        this.ticker = around.ticker();
        FaultHandler faults = around.faults();
        this.heartbeats = new Heartbeats(config.heartbeatTimeout());
        this.leases = new Leases(config.lease());
        var moves = new MovePlanning(config.repairAfter(), config.heartbeatTimeout(), LONG_REPAIR_AFTER,
                config.heartbeatTimeout().multipliedBy(TIMEOUTS_UNTIL_STEADY), heartbeats::compared);
        var leaderWork = new LeaderWork(metaLog, cache, heartbeats, leases, new CapacityPlanning(heartbeats, around.ticker()), moves,
                new RemovalWork(config.removal()), firstStart, ticker);
        this.desk = new RepairDesk(() -> metaLog.member().status().term(), () -> metaLog.member().status().ready(), metaLog::submit,
                Thread::startVirtualThread, cache, ticker);
        this.reads = new FreshReads(metaLog, config.readThreads(),
                ShortSlices.threads(Thread.ofPlatform().name("meta-read-", 0).daemon().factory()), faults);
        this.walks = new FreshReads(metaLog, config.readThreads(), LowPriority.threads("meta-walk-"), faults);
        this.atDesk = new FreshReads(metaLog, 1, Thread.ofPlatform().name("meta-desk").daemon().factory(), faults);
        this.ofMap = new FreshReads(metaLog, 1, Thread.ofPlatform().name("meta-map").daemon().factory(), faults);
        this.ofOperators = new FreshReads(metaLog, config.readThreads(), Thread.ofPlatform().name("meta-operator-", 0).daemon().factory(),
                faults);
        this.polls = new LongPolls(metaLog, cache, reads, ofMap, scheduler, config.maxWaiting());
        var orphans = new OrphanSweep(config.removal().orphansEvery(), door(), around.rpc(), desk::repairing, heartbeats::compared,
                pass -> Thread.ofVirtual().name("meta-orphans").start(pass), around.random());
        this.rounds = new LeaderRounds(config, metaLog, cache, leaderWork, desk, orphans, around);
        this.removed = new RemovedDisks(reads, around.rpc(), around.ticker());
        replica.onApplied(this::stateChanged);
        this.group = new GroupAdmin(metaLog, callers, config.faultSwitches(), around);
        this.divergence = new DivergenceWatch(member.node().name(), member::status, new DivergedMembers(metaLog, around.rpc())::tally,
                this::stopRemoval,
                to -> member.transferLeadership(Optional.of(to)), ticker);
        this.admin = new AdminService(config, metaLog, ofOperators, walks, cache, heartbeats, desk, moves, orphans, group, divergence,
                around);
        this.reach = new LeaderReach(member::status, to -> member.transferLeadership(Optional.of(to)), around.rpc(), callers,
                admin.notices(), ticker);
    }

    /** A reason that is there already stays. */
    private CompletableFuture<?> stopRemoval(String reason) {
        return reads.view(MetaReader::removalStopped).thenCompose(
                stopped -> stopped.isPresent() ? CompletableFuture.completedFuture(null) : metaLog.submit(new Command.StopRemoval(reason)));
    }

    private OrphanSweep.Door door() {
        return new OrphanSweep.Door() {
            @Override
            public <T> T view(Function<MetaReader, T> question) { return walks.view(question).join(); }

            @Override
            public ClusterMap map() { return view(cache::map); }

            @Override
            public MutationAnswer submit(Command command) { return metaLog.submit(command).join(); }

            @Override
            public Optional<String> waits() { return metaLog.waits(config.removal().window()); }
        };
    }

    /** Begins the leader's rounds; the member runs already. */
    public void start() {
        timers = List.of(scheduler.repeat(config.tick(), rounds::tick), scheduler.repeat(MemberWatch.PERIOD, this::askMembers),
                scheduler.repeat(MetaRequest.Notice.EVERY, admin::tellOfItself), scheduler.repeat(MetaRequest.Notice.EVERY, reach::tick),
                scheduler.repeat(DivergenceWatch.PERIOD, divergence::tick));
        askMembers();
        rounds.soon();
        stateChanged();
    }

    private void askMembers() { metaLog.watch().ask(metaLog.member().status().members()); }

    /** Ends when the state holds a cluster, which the first leader puts there. */
    public CompletableFuture<Void> whenInitialised() {
        return rounds.whenInitialised();
    }

    /** What is whole and what is not, of the state as it is applied here. */
    public Counts counts() { return read(desk::health); }

    /** Asks the state as it is applied here, whoever leads; not before {@link #whenInitialised}. The reader is closed afterwards. */
    public <T> T read(BiFunction<MetaReader, ClusterMap, T> question) {
        try (MetaReader reader = metaLog.read()) {
            return question.apply(reader, cache.map(reader));
        }
    }

    /** What the disks have said of themselves lately; only a leader hears it. */
    public List<DiskReport> diskReports() {
        return heartbeats.reportsNow(ticker.nanos());
    }

    /** How far this node's clock is ahead of the median of the members'; negative: behind. */
    public Duration clockAhead() {
        return metaLog.clockAhead();
    }

    /** Do deleted objects keep their space until somebody acts? By this node's rows and clock. */
    public boolean removalStands() {
        return read((reader, _) -> admin.removal().standsStill(reader, Duration.ZERO).isPresent());
    }

    /** As it is applied here; empty before the cluster is made. */
    public Optional<ClusterMap> map() {
        try (MetaReader reader = metaLog.read()) {
            return reader.initialised() ? Optional.of(cache.map(reader)) : Optional.empty();
        }
    }

    /** An account by its access key, for the handshake; from memory. */
    public Optional<Account> account(String accessKey) {
        return cache.account(accessKey);
    }

    // ---- requests

    @Override
    public CompletionStage<Message> handle(Message request, RpcPeer peer) {
        // The order for another cut has to reach both sides of this one.
        if (peer.role() == RpcPeer.Role.META && metaLog.member().partition().separates(peer.name())
                && !(request instanceof AdminRequest.TestPartition)) {
            request.payload().release();
            return CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, "cut off for a drill"));
        }
        return switch (request) {
            case MetaRequest asked when Permissions.allowed(asked, peer.role()) ->
                answer(asked, peer).thenApply(answer -> withLeader(answer, asked, peer));
            case AdminRequest asked when Permissions.allowed(asked, peer.role(), cache.account(peer.name())) ->
                admin.handle(asked, peer).thenApply(Function.identity());
            case MetaRequest asked -> notAllowed(asked, peer);
            case AdminRequest asked -> notAllowed(asked, peer);
            default -> CompletableFuture.completedFuture(new MetaResponse.Failed(MetaError.BAD_REQUEST,
                    "the metadata service does not answer " + request.getClass().getSimpleName()));
        };
    }

    /** A daemon's file may be older than the node that leads. */
    private Message withLeader(MetaResponse answer, MetaRequest asked, RpcPeer peer) {
        boolean daemon = asked instanceof MetaRequest.Notice || (peer.role() != RpcPeer.Role.META && peer.role() != RpcPeer.Role.CLIENT);
        return daemon && answer instanceof MetaResponse.Failed failed && failed.error() == MetaError.NOT_LEADER
                ? metaLog.leaderElsewhere().<Message>map(MetaResponse.LeaderIs::new).orElse(answer)
                : answer;
    }

    @Override
    public boolean handsOver(Message request) { return request instanceof MetaRequest.Lookup; }

    @Override
    public boolean isVital(Message request) {
        return request instanceof MetaRequest.Heartbeat || request instanceof MetaRequest.RenewSession
                || request instanceof MetaRequest.LeaseRepair;
    }

    private static CompletionStage<Message> notAllowed(Message request, RpcPeer peer) {
        return CompletableFuture.completedFuture(new MetaResponse.Failed(MetaError.NOT_AUTHORISED,
                peer.role() + " " + peer.name() + " may not ask " + request.getClass().getSimpleName()
                        + (peer.role() == RpcPeer.Role.CLIENT ? ": it takes the key of an account with policy admin" : "")));
    }

    private CompletionStage<MetaResponse> answer(MetaRequest request, RpcPeer peer) {
        callers.asked(peer, ticker.nanos());
        if (divergence.fenced() && !(request instanceof MetaRequest.OfGroup) && metaLog.member().status().leading()) {
            return CompletableFuture.completedFuture(
                    new MetaResponse.Failed(MetaError.NO_QUORUM, "this leader's metadata differs from the majority's, and it hands over"));
        }
        return switch (request) {
            case MetaRequest.Submit submit when submit.mutation() instanceof Mutation.RegisterOsd osd -> register(submit, osd);
            case MetaRequest.Submit submit -> submit(submit);
            case MetaRequest.RenewSession(var session) -> reads.answer(reader -> renew(reader, session));
            case MetaRequest.Heartbeat heartbeat -> heartbeat(heartbeat);
            case MetaRequest.Notice notice -> reads.answer(_ -> admin.notices().take(peer.role(), peer.name(), notice));
            case MetaRequest.GetMap(var known, var waitMillis) -> polls.map(known, waitMillis);
            case MetaRequest.GetAccounts(var known, var waitMillis) -> polls.accounts(known, waitMillis);
            case MetaRequest.GetBucket _,MetaRequest.ListBuckets _,MetaRequest.Lookup _,MetaRequest.GetExtents _,MetaRequest.GetParts _,MetaRequest.ListObjects _,MetaRequest.GetUpload _,MetaRequest.ListParts _,MetaRequest.ListUploads _ ->
                reads.answer(reader -> reader.answer(request));
            case MetaRequest.CompareInventory _,MetaRequest.ListRepairBlobs _,MetaRequest.GetRepairBlobs _,MetaRequest.GetCondemned _ ->
                walks.answer(reader -> reader.answer(request));
            case MetaRequest.ListSparse(var skip, var limit) ->
                reads.answer(reader -> admin.removal().sparse(reader, skip, Math.clamp(limit, 1, MAX_SPARSE)));
            case MetaRequest.OfGroup asked -> group.answer(asked);
            case MetaRequest.LeaseRepair lease -> atDesk.answer(reader -> desk.lease(reader, lease));
            case MetaRequest.ReportFindings(var findings) ->
                atDesk.answer(reader -> new MetaResponse.FindingsTaken(desk.findings(cache.map(reader), findings)));
        };
    }

    private CompletionStage<MetaResponse> register(MetaRequest.Submit submit, Mutation.RegisterOsd osd) {
        return reads.view(reader -> heartbeats.namesake(cache.map(reader), osd, ticker.nanos()))
                .thenCompose(refusal -> refusal.isEmpty()
                        ? submit(submit)
                        : CompletableFuture.<MetaResponse>completedFuture(new MetaResponse.Submitted(refusal.get())))
                .exceptionally(failure -> MetaLog.failure(failure, false));
    }

    private CompletionStage<MetaResponse> submit(MetaRequest.Submit submit) {
        return metaLog.submit(submit).handle((answer, failure) -> {
            if (failure != null) {
                return MetaLog.failure(failure, true);
            }
            if (answer instanceof MutationAnswer.SessionOpened(var session)) {
                leases.renew(session, ticker.nanos());
            }
            if (submit.mutation() instanceof Mutation.RegisterOsd osd && answer instanceof MutationAnswer.Done) {
                heartbeats.heard(osd.osd(), osd.disks(), ticker.nanos());
                removed.registered(osd);
                admin.notices().registered(osd.osd());
                rounds.soon();
            }
            return new MetaResponse.Submitted(answer);
        });
    }

    private MetaResponse renew(MetaReader reader, SessionId session) {
        if (!reader.sessionOpen(session)) {
            return new MetaResponse.Failed(MetaError.SESSION_ENDED, "session " + session + " has ended");
        }
        leases.renew(session, ticker.nanos());
        return new MetaResponse.SessionAlive((int) config.lease().toMillis());
    }

    /** By the rows of that OSD: the map of a large cluster takes long to read, and is another one after each step of a repair. */
    private CompletionStage<MetaResponse> heartbeat(MetaRequest.Heartbeat heartbeat) {
        return reads.answer(reader -> {
            var row = reader.osd(heartbeat.osd());
            List<DiskReport> gone = heartbeat.disks().stream()
                    .filter(report -> reader.disk(report.disk()).isEmpty() && reader.removed(report))
                    .toList();
            row.ifPresent(osd -> removed.reported(reader, osd, gone));
            boolean first = heartbeats.heard(heartbeat.osd(), heartbeat.disks().stream().filter(report -> !gone.contains(report)).toList(),
                    ticker.nanos());
            boolean known = (row.isPresent() || reader.removed(heartbeat.osd())) && heartbeat.disks().stream()
                    .allMatch(report -> reader.disk(report.disk())
                            .filter(disk -> disk.osd().equals(heartbeat.osd()) && disk.incarnation().equals(report.incarnation())
                                    && !report.wasResized(disk.capacityBytes()))
                            .isPresent() || reader.removed(report));
            if (first || row.filter(osd -> osd.state() == OsdState.DOWN).isPresent()) {
                rounds.soon();
            }
            List<DiskId> disks = heartbeat.disks().stream().map(report -> report.disk()).toList();
            return new MetaResponse.HeartbeatSeen(known, reader.mapEpoch(), reader.condemnedDisks(disks), heartbeats.pace(ticker.nanos()));
        });
    }

    private void stateChanged() {
        rounds.stateChanged();
        polls.stateChanged();
    }

    /** Stops the rounds and answers whoever waits. The member is closed after this. */
    @Override
    public void close() {
        timers.forEach(Scheduler.Cancellable::cancel);
        polls.close();
        admin.close();
        rounds.close();
        reads.close();
        walks.close();
        atDesk.close();
        ofMap.close();
        ofOperators.close();
    }
}
