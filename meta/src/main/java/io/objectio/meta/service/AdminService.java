package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.Writability;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.RebalancePlanner;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the CLI. Each request runs on a virtual thread and reads like straight code; a follower passes it on to the leader. */
final class AdminService implements AutoCloseable {
    private static final Duration FORWARD_DEADLINE = Duration.ofMinutes(2);

    private final MetaLog metaLog;
    private final FreshReads reads;
    private final StateCache cache;
    private final RepairDesk desk;
    private final Heartbeats heartbeats;
    private final OrphanSweep orphans;
    private final Ticker ticker;
    private final RandomSource random;
    private final Rpc rpc;
    private final Verifier verifier;
    private final Reconciler reconciler;
    private final DiskAdministration diskAdministration;
    private final RepairAdmin repairAdmin;
    private final RemovalAdmin removalAdmin;
    private final GroupAdmin group;
    private final GroupReport groupReport;
    private final LayoutAdmin layout;
    private final ScrubAdmin scrubAdmin;
    private final Notices notices;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("meta-admin-", 0).factory());

    AdminService(MetaServiceConfig config, MetaLog metaLog, FreshReads reads, FreshReads walks, StateCache cache, Heartbeats heartbeats,
            RepairDesk desk, MovePlanning moves, OrphanSweep orphans, GroupAdmin group, DivergenceWatch divergence,
            MetaService.Surroundings around) {
        this.group = group;
        this.groupReport = new GroupReport(() -> metaLog.member().status(), metaLog.watch()::damage, divergence::finding, around.rpc());
        this.metaLog = metaLog;
        this.reads = reads;
        this.cache = cache;
        this.desk = desk;
        this.heartbeats = heartbeats;
        this.orphans = orphans;
        this.ticker = around.ticker();
        this.random = around.random();
        this.rpc = around.rpc();
        this.verifier = new Verifier(reads, walks, cache, desk, new DivergedMembers(metaLog, around.rpc()), around.rpc());
        this.reconciler = new Reconciler(reads, cache, metaLog, around.rpc());
        this.removalAdmin = new RemovalAdmin(config.removal(), metaLog, reads, heartbeats, orphans, reconciler, ticker);
        this.diskAdministration = new DiskAdministration(metaLog, reads, cache, desk, around.rpc(), around.scheduler(), this::disk);
        this.notices = new Notices(ticker);
        this.scrubAdmin = new ScrubAdmin(reads, cache, around.rpc());
        this.repairAdmin = new RepairAdmin(reads, cache, metaLog, desk, moves, new ObjectNames(reads, cache, around.rpc()),
                this::noRepairManager);
        this.layout = new LayoutAdmin(metaLog, reads, cache, heartbeats, diskAdministration,
                new TopologyAdmin(metaLog, cache, desk, heartbeats, GroupStatus.SILENT_MILLIS), repairAdmin::status, this::disk,
                around.diskNeeded());
    }

    CompletionStage<Message> handle(AdminRequest request, RpcPeer peer) {
        if (request instanceof AdminRequest.TestPartition cut) {
            return CompletableFuture.supplyAsync(() -> group.cut(cut, peer.role() == RpcPeer.Role.META), threads);
        }
        if (request instanceof AdminRequest.GetMetaStatus && peer.role() != RpcPeer.Role.META && !metaLog.member().status().leading()) {
            return groupReport.asked();
        }
        Optional<String> leader = metaLog.leaderElsewhere();
        if (leader.isPresent() && peer.role() != RpcPeer.Role.META) {
            return forward(rpc, leader.get(), request);
        }
        return CompletableFuture.supplyAsync(() -> answered(request), threads)
                .exceptionally(failure -> MetaLog.failure(failure, true));
    }

    /** The answer of the leader at that address, or why there is none. */
    static CompletableFuture<Message> forward(Rpc rpc, String leader, AdminRequest request) {
        return rpc.call(leader, request, FORWARD_DEADLINE)
                .exceptionally(
                        failure -> unanswered(request, RpcException.causeOf(failure), "the leader at " + leader + " does not answer"));
    }

    private Message answered(AdminRequest request) {
        try {
            return answer(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unanswered(request, e, "this metadata node is stopping");
        }
    }

    /** NO_QUORUM says that nothing was done: the CLI then puts the request to the next node. */
    static Message unanswered(AdminRequest request, @Nullable Throwable failure, String what) {
        boolean untouched = !request.changes() || (failure instanceof RpcException call && !call.code().mayHaveHappened());
        return new MetaResponse.Failed(untouched ? MetaError.NO_QUORUM : MetaError.INDETERMINATE, what + ": " + failure);
    }

    private Message answer(AdminRequest request) throws InterruptedException {
        return switch (request) {
            case AdminRequest.ListOsds _ -> reads.view(reader -> new AdminResponse.OsdsAre(osds(cache.map(reader)))).join();
            case AdminRequest.ListDisks(var osd) -> reads.view(reader -> listDisks(reader, osd)).join();
            case AdminRequest.GetMetaStatus _ -> groupReport.own();
            case AdminRequest.GetClusterStatus _ -> {
                RollCall roll = diskAdministration.rollCall();
                yield reads.view(reader -> clusterStatus(reader, roll)).join();
            }
            case AdminRequest.VerifyObject(var bucket, var key, var from) -> verifier.object(bucket, key, from);
            case AdminRequest.VerifyFull(var cursor) -> verifier.page(cursor);
            case AdminRequest.Reconcile asked -> reconciler.next(asked);
            case AdminRequest.AddUser(var name, var policy) -> addUser(name, policy);
            case AdminRequest.ListUsers _ -> reads.view(this::listUsers).join();
            case AdminRequest.FailDisk fail -> diskAdministration.fail(fail);
            case AdminRequest.InitDisk init -> diskAdministration.init(init);
            case AdminRequest.AddDisk add -> diskAdministration.add(add);
            case AdminRequest.OfRepair repair -> repairAdmin.answer(repair);
            case AdminRequest.OfRemoval asked -> removalAdmin.answer(asked);
            case AdminRequest.OfGroup asked -> group.answer(asked);
            case AdminRequest.OfLayout asked -> layout.answer(asked);
            case AdminRequest.TestDiskFault test -> diskAdministration.test(test);
            case AdminRequest.ControlScrubs scrubs -> scrubAdmin.answer(scrubs);
        };
    }

    private List<AdminResponse.Osd> osds(ClusterMap map) {
        Map<DiskId, DiskReport> reports = heartbeats.reports();
        long now = ticker.nanos();
        return map.osds().stream().map(osd -> osd(map, osd, reports, now)).toList();
    }

    private AdminResponse.Osd osd(ClusterMap map, OsdRow osd, Map<DiskId, DiskReport> reports, long now) {
        List<DiskRow> disks = map.disks().stream().filter(disk -> disk.osd().equals(osd.id()) && Superseded.by(map, disk).isEmpty())
                .toList();
        List<DiskReport> known = disks.stream()
                .flatMap(disk -> Optional.ofNullable(reports.get(disk.id())).filter(report -> counts(map, disk, report)).stream()).toList();
        Optional<Long> objects = known.isEmpty() ? Optional.empty() : Optional.of(known.stream().mapToLong(DiskReport::shards).sum());
        return new AdminResponse.Osd(osd.id(), osd.address(), osd.state(), disks.size(), objects, heartbeats.lastSeenMillis(osd.id(), now));
    }

    /** Does the report say what is on the disk? Of one that is gone or closed nobody knows. */
    private static boolean counts(ClusterMap map, DiskRow disk, DiskReport report) {
        return Stream.of(ShownDisks.state(map, disk), report.state())
                .noneMatch(state -> state == DiskState.AWAY || state == DiskState.FAILED);
    }

    private Message listDisks(MetaReader reader, Optional<OsdId> only) {
        ClusterMap map = cache.map(reader);
        if (only.isPresent() && map.osd(only.get()).isEmpty()) {
            return new MetaResponse.Failed(MetaError.NO_SUCH_OSD, "no OSD " + only.get() + " in this cluster");
        }
        return new AdminResponse.DisksAre(
                disks(reader, map).stream().filter(disk -> only.isEmpty() || only.get().equals(disk.osd())).toList());
    }

    private List<AdminResponse.Disk> disks(MetaReader reader, ClusterMap map) {
        return ShownDisks.of(map).stream().map(row -> disk(reader, row))
                .sorted(Comparator.comparing(AdminResponse.Disk::osd).thenComparing(AdminResponse.Disk::path)).toList();
    }

    private AdminResponse.Disk disk(MetaReader reader, DiskRow row) {
        if (ShownDisks.awayWithItsOsd(cache.map(reader), row)) {
            return new AdminResponse.Disk(row.id(), row.osd(), row.path(), DiskState.AWAY, Optional.empty(),
                    Optional.of(row.capacityBytes()),
                    Optional.empty(), 0, "OSD is DOWN", DiskPace.UNKNOWN);
        }
        Optional<DiskReport> report = heartbeats.report(row);
        Optional<DiskReport> contents = report.filter(one -> counts(cache.map(reader), row, one));
        String reported = report.map(DiskReport::errorText).orElse("");
        return new AdminResponse.Disk(row.id(), row.osd(), report.map(DiskReport::path).orElse(row.path()), row.state(),
                contents.map(DiskReport::usedBytes), Optional.of(report.map(DiskReport::capacityBytes).orElse(row.capacityBytes())),
                contents.map(DiskReport::shards), report.map(DiskReport::errors).orElse(0L),
                reader.failedByOperator(row) ? "failed by operator" : reported, report.map(DiskReport::pace).orElse(DiskPace.UNKNOWN));
    }

    private Message clusterStatus(MetaReader reader, RollCall roll) {
        ClusterMap map = cache.map(reader);
        Counts counts = desk.health(reader, map);
        long writable = map.pgs().stream().filter(pg -> map.writability(pg) == Writability.WRITABLE).count();
        long degraded = map.pgs().stream().filter(pg -> map.writability(pg) != Writability.WRITABLE).count();
        return new AdminResponse.ClusterStatus(map.cluster().toString(), osds(map), disks(reader, map), groupReport.own(), map.pgs().size(),
                (int) writable,
                (int) degraded, counts.buckets(), counts.objects(), counts.bytes(), counts.missing(), counts.lost(),
                reader.repairSettings().paused(), removalAdmin.standsStill(reader, Duration.ZERO),
                noRepairManager(),
                crowding(reader, map), reader.spread(map).exposedObjects(),
                heartbeats.reportsNow(ticker.nanos()).stream().filter(DiskReport::knowsItsSpace)
                        .collect(Collectors.toMap(DiskReport::disk, DiskReport::freeBytes, Math::min)),
                alarms(reader, map, roll));
    }

    static AdminResponse.Crowding crowding(MetaReader reader, ClusterMap map) {
        ToLongFunction<PgId> bytes = reader.slotBytes(map);
        long underWay = map.pgs().stream().filter(pg -> pg.moving() && reader.displaced(pg.id())
                && IntStream.range(0, pg.slots().size()).anyMatch(slot -> RebalancePlanner.spreads(map, pg, slot))).count();
        // The leader moves a misplaced slot without an order, and its objects are told as exposed.
        SpreadBounds bounds = new SpreadBounds(map);
        long waiting = RebalancePlanner.spread(map, bytes, pg -> !reader.displaced(pg)).stream()
                .flatMap(move -> map.pg(move.pg()).stream())
                .filter(pg -> IntStream.range(0, pg.slots().size())
                        .noneMatch(slot -> bounds.misplaced(pg, slot, pg.slots().get(slot).current())))
                .count();
        return new AdminResponse.Crowding((int) waiting,
                RebalancePlanner.spread(map, bytes, reader::displaced).size() + (int) underWay);
    }

    private AdminResponse.Alarms alarms(MetaReader reader, ClusterMap map, RollCall roll) {
        Predicate<OsdId> up = osd -> map.osd(osd).filter(row -> row.state() == OsdState.UP).isPresent();
        List<OsdId> silent = Stream.concat(heartbeats.overdue(map.osds(), ticker.nanos()).stream(), roll.silent().stream()).filter(up)
                .distinct().sorted().toList();
        return new AdminResponse.Alarms(silent, heartbeats.ledForATimeout(ticker.nanos()) && TopologyAdmin.gateways(reader).isEmpty(),
                scrubAdmin.wrongBlobs(map, roll), orphans.alarm(), notices.all(up.and(osd -> !silent.contains(osd))));
    }

    RemovalAdmin removal() { return removalAdmin; }

    Notices notices() { return notices; }

    /** Tells the leader, which this node may be, if its disk fills up or it cannot reach a member. */
    void tellOfItself() {
        metaLog.member().spaceRunningOut().ifPresent(free -> tell(new MetaRequest.SpaceRunsOut(free)));
        List<String> unreached = metaLog.member().unreached();
        if (!unreached.isEmpty()) {
            tell(new MetaRequest.CannotAskVotes(unreached));
        }
    }

    /** Without a leader or an answer, the next time does. */
    private void tell(MetaRequest.Notice notice) {
        metaLog.leaderElsewhere().ifPresentOrElse(leader -> {
            var _ = rpc.call(leader, notice, MetaRequest.Notice.EVERY);
        }, () -> notices.take(RpcPeer.Role.META, metaLog.member().node().name(), notice));
    }

    private boolean noRepairManager() { return heartbeats.ledForATimeout(ticker.nanos()) && desk.workers() == 0; }

    private Message listUsers(MetaReader reader) {
        return new AdminResponse.UsersAre(cache.accounts(reader).accounts().stream()
                .map(account -> new AdminResponse.User(account.name(), account.id(), account.policy(), account.accessKey())).toList());
    }

    private Message addUser(String name, Account.Policy policy) {
        if (name.isBlank() || name.length() > 64) {
            return new MetaResponse.Failed(MetaError.BAD_REQUEST, "a user's name has 1 to 64 characters");
        }
        Account account = NewAccounts.random(name, policy, random);
        boolean taken = reads.view(cache::accounts).join().accounts().stream().anyMatch(known -> known.name().equals(name));
        if (taken) {
            return new MetaResponse.Failed(MetaError.NAME_IN_USE, "there is a user " + name);
        }
        return switch (metaLog.submit(new Command.Outside(new Mutation.PutAccount(account))).join()) {
            case MutationAnswer.Refused(var error, var message) -> new MetaResponse.Failed(error, message);
            case MutationAnswer.Done _,MutationAnswer.BucketCreated _,MutationAnswer.Committed _,MutationAnswer.SessionOpened _,MutationAnswer.ShardsMissing _,MutationAnswer.Each _ ->
                new AdminResponse.UserIs(account);
        };
    }

    @Override
    public void close() { threads.shutdownNow(); }
}
