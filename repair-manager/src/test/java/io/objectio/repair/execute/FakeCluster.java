package io.objectio.repair.execute;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.repair.budget.RepairConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One group on eight disks, with the rows of meta and the contents of the disks in maps, behind one Rpc. Answers at once on the caller's thread, under
 * its lock; may lose answers and do requests twice. Strict: what repair must not do is an assertion error.
 */
final class FakeCluster implements Rpc {
    static final PgId PG = new PgId(0, 1, 1);
    static final Incarnation LIFE = Incarnation.of(1, 1);
    static final String META = "meta";

    final Map<Integer, DiskState> states = new HashMap<>();
    final Map<DiskId, Set<ShardId>> good = new HashMap<>();
    final Map<DiskId, Set<ShardId>> damaged = new HashMap<>();
    /** On a bad sector, or on a dead disk that the map has as readable. */
    private final Set<ShardId> unreadable = new HashSet<>();
    final TreeMap<BlobId, Map<Integer, Optional<DiskId>>> blobs = new TreeMap<>();
    final List<Slot> slots = new ArrayList<>(IntStream.rangeClosed(1, 6).mapToObj(number -> Slot.of(disk(number))).toList());
    final List<RepairTask.CheckedBlob> doubted = new ArrayList<>();
    final List<RepairReport.Ended> ended = new ArrayList<>();
    final List<String> problems = new ArrayList<>();
    /** Blobs of each call, and of each advance. */
    volatile int blobBytes = 4096;
    final List<Integer> callSizes = new ArrayList<>();
    final List<Integer> advanceSizes = new ArrayList<>();
    final Set<Integer> refusing = new HashSet<>();
    final Set<Integer> osdsDown = new HashSet<>();
    /** The two ends of a link that is cut: OSDs, or "worker". */
    final Set<String> cut = new HashSet<>();
    private final Set<Long> leases = new HashSet<>();
    private final Random random;
    private final double lossRate;
    private long lastLease;
    int rebuilds;
    int shardsRead;
    /** Rebuilds for the new disk of a slot that has passed their blob. */
    int behindTheCursor;
    long throttle;
    Epoch mapEpoch = Epoch.of(1, 1);
    Epoch groupEpoch = Epoch.of(1, 1);
    boolean replacesNothing;
    /** The last report was that of a worker that stops, and it holds no lease. */
    boolean left;
    /** Every request is done twice. */
    boolean repeats;
    Predicate<Message> down = _ -> false;

    FakeCluster(long seed, double lossRate) {
        this.random = new Random(seed);
        this.lossRate = lossRate;
    }

    /** Of a worker that is not started: the test runs its tasks. */
    Tools tools() { return tools(Ticker.system()); }

    Tools tools(Ticker ticker) {
        return new Tools(new MetaDoor(this, List.of(META), ticker), this, RepairConfig.DEFAULT, new Gate(RepairConfig.DEFAULT, ticker),
                new WorkerFigures(), new FailedTries(), new Detours(ticker), ticker);
    }

    /** All that the disk has is damaged. */
    void rot(int number) {
        damaged.put(disk(number), new HashSet<>(on(disk(number))));
        on(disk(number)).clear();
    }

    /** The shard at its first home. */
    void spoil(long counter, int index) {
        ShardId shard = new ShardId(PG, blob(counter), index);
        on(disk(index + 1)).remove(shard);
        unreadable.add(shard);
    }

    static DiskId disk(int number) { return new DiskId(7, number); }

    static BlobId blob(long counter) { return new BlobId(SessionId.of(1, 1), counter); }

    /** A blob with its shards where the slots say. */
    synchronized void put(long counter) {
        blobs.put(blob(counter), new TreeMap<>());
        for (int index = 0; index < 6; index++) {
            on(slots.get(index).home(blob(counter))).add(new ShardId(PG, blob(counter), index));
        }
    }

    Set<ShardId> on(DiskId disk) { return good.computeIfAbsent(disk, _ -> new HashSet<>()); }

    /** The disk is gone with all that it had; its slot begins to move. */
    synchronized void lose(int number, int target) {
        states.put(number, DiskState.AWAY);
        for (int index = 0; index < 6; index++) {
            if (slots.get(index).current().equals(disk(number))) {
                slots.set(index, Slot.moving(disk(number), disk(target)));
            }
        }
    }

    synchronized boolean moved() {
        return slots.stream().filter(Slot::moving)
                .allMatch(slot -> blobs.isEmpty() || slot.settled().filter(blobs.lastKey()::equals).isPresent());
    }

    /** Is every shard where the rows say, readable there? */
    synchronized List<ShardId> lacking() {
        List<ShardId> lacking = new ArrayList<>();
        blobs.keySet().forEach(blob -> IntStream.range(0, 6).forEach(index -> {
            Optional<DiskId> place = place(blob, index);
            if (place.isEmpty() || !readable(place.get()) || !on(place.get()).contains(new ShardId(PG, blob, index))) {
                lacking.add(new ShardId(PG, blob, index));
            }
        }));
        return lacking;
    }

    Optional<DiskId> place(BlobId blob, int index) {
        Map<Integer, Optional<DiskId>> rows = blobs.getOrDefault(blob, Map.of());
        Optional<DiskId> row = rows.get(index);
        return row != null ? row : Optional.of(slots.get(index).home(blob));
    }

    private boolean readable(DiskId disk) { return states.getOrDefault((int) disk.low(), DiskState.HEALTHY).readable(); }

    private PgRow group() { return new PgRow(PG, CodingScheme.RS_4_2, groupEpoch, slots); }

    @Override
    public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
        synchronized (this) {
            if (down.test(request) || isCut("worker", address)) {
                return CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, "down"));
            }
            try {
                Message answer = answer(address, request);
                if (repeats || random.nextDouble() < lossRate) {
                    answer = answer(address, request);
                }
                return random.nextDouble() < lossRate
                        ? CompletableFuture.failedFuture(new RpcException(RpcException.Code.DEADLINE, "lost"))
                        : CompletableFuture.completedFuture(answer);
            } catch (AssertionError e) {
                problems.add(String.valueOf(e.getMessage()));
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    private boolean isCut(String one, String other) { return !one.equals(other) && cut.contains(one) && cut.contains(other); }

    private Message answer(String address, Message request) {
        return switch (request) {
            case MetaRequest asked when address.equals(META) -> meta(asked);
            case OsdRequest asked when !address.equals(META) -> osd(address, asked);
            default -> throw new AssertionError("not expected at " + address + ": " + request);
        };
    }

    private MetaResponse meta(MetaRequest request) {
        return switch (request) {
            case MetaRequest.LeaseRepair lease -> lease(lease);
            case MetaRequest.GetMap _ -> new MetaResponse.MapIs(map());
            case MetaRequest.ListRepairBlobs(var _, var after, var gone, var limit) -> page(after, gone, limit);
            case MetaRequest.GetRepairBlobs(var _, var named) -> new MetaResponse.RepairBlobs(group(),
                    named.stream().filter(blobs::containsKey).map(this::row).toList(), Optional.empty(), false, 0);
            case MetaRequest.Submit submit -> new MetaResponse.Submitted(apply(submit.mutation()));
            case MetaRequest.ReportFindings(var findings) -> {
                findings.forEach(one -> doubted.add(new RepairTask.CheckedBlob(PG, one.shard().blob(), List.of(one.shard().index()))));
                yield new MetaResponse.FindingsTaken(findings.size());
            }
            default -> throw new AssertionError("not expected: " + request);
        };
    }

    private MetaResponse lease(MetaRequest.LeaseRepair request) {
        request.ended().forEach(one -> {
            if (leases.remove(one.lease())) {
                ended.add(one);
            }
        });
        leases.retainAll(request.held());
        List<Long> unknown = request.held().stream().filter(lease -> !leases.contains(lease)).toList();
        left = request.want() == MetaRequest.LeaseRepair.LEAVING && leases.isEmpty();
        List<RepairTask> tasks = new ArrayList<>();
        if (leases.isEmpty() && request.want() > 0) {
            if (!doubted.isEmpty()) {
                tasks.add(new RepairTask.Check(++lastLease, 1, List.copyOf(doubted)));
                doubted.clear();
            } else if (!moved()) {
                tasks.add(new RepairTask.Move(++lastLease, 1, PG));
            } else if (blobs.values().stream().anyMatch(rows -> !rows.isEmpty())) {
                tasks.add(new RepairTask.Exceptions(++lastLease, 1, PG, 0));
            }
            tasks.forEach(task -> leases.add(task.lease()));
        }
        return new MetaResponse.RepairLeased(mapEpoch, tasks, unknown, new MetaResponse.RepairLimits(false, throttle));
    }

    /** The worker was silent, or another member leads. */
    synchronized void forgetLeases() { leases.clear(); }

    synchronized boolean idle() { return leases.isEmpty(); }

    ClusterMap map() {
        List<OsdRow> osds = IntStream.rangeClosed(1, 4)
                .mapToObj(n -> new OsdRow(new OsdId("osd" + n), "osd" + n, osdsDown.contains(n) ? OsdState.DOWN : OsdState.UP)).toList();
        List<DiskRow> disks = IntStream.rangeClosed(1, 8)
                .mapToObj(n -> new DiskRow(disk(n), new OsdId("osd" + (n + 1) / 2), "/disk" + n, LIFE,
                        states.getOrDefault(n, DiskState.HEALTHY), 1000, FailureDomain.ofHost("host" + (n + 1) / 2)))
                .toList();
        return new ClusterMap(new ClusterId(1, 2), mapEpoch, osds, disks, List.of(group()));
    }

    private MetaResponse page(Optional<BlobId> after, int gone, int limit) {
        List<BlobId> behind = new ArrayList<>(after.map(blob -> blobs.tailMap(blob, false)).orElse(blobs).keySet());
        if (gone >= 0) {
            behind.removeIf(blob -> blobs.getOrDefault(blob, Map.of()).isEmpty());
        }
        List<BlobId> page = behind.subList(0, Math.min(limit, behind.size()));
        return new MetaResponse.RepairBlobs(group(), page.stream().map(this::row).toList(),
                page.isEmpty() ? Optional.empty() : Optional.of(page.getLast()), page.size() < behind.size(), 0);
    }

    RepairBlob row(BlobId blob) {
        List<ShardException> exceptions = blobs.getOrDefault(blob, Map.of()).entrySet().stream()
                .map(row -> new ShardException(row.getKey(), row.getValue().map(disk -> new Elsewhere(disk, LIFE)))).toList();
        return new RepairBlob(new BlobRow(PG, Epoch.of(1, 1), blob, blobBytes, 1, CrcList.of(1, 2, 3, 4, 5, 6), exceptions), 1);
    }

    private MutationAnswer apply(Mutation mutation) {
        switch (mutation) {
            case Mutation.SlotAdvanced(var _, var slot, var epoch, var target, var _, var from, var to, var placed, var _) -> {
                Slot moving = slots.get(slot);
                if (!epoch.equals(groupEpoch) || !moving.settled().equals(from) || !moving.current().equals(target)) {
                    return new MutationAnswer.Refused(MetaError.STALE, "at " + moving);
                }
                for (BlobId blob : List.copyOf(from.map(last -> blobs.tailMap(last, false)).orElse(blobs).headMap(to, true).keySet())) {
                    if (!placed.contains(blob) && !blobs.getOrDefault(blob, Map.of()).containsKey(slot)) {
                        blobs.getOrDefault(blob, new TreeMap<>()).put(slot, Optional.empty());
                    }
                }
                placed.forEach(blob -> mustHave(target, new ShardId(PG, blob, slot)));
                advanceSizes.add(placed.size());
                slots.set(slot, new Slot(moving.current(), moving.previous(), Optional.of(to)));
            }
            case Mutation.ShardPlaced(var shard, var disk, var _, var _) -> {
                mustHave(disk, shard);
                Map<Integer, Optional<DiskId>> rows = blobs.getOrDefault(shard.blob(), new TreeMap<>());
                if (rows.containsKey(shard.index())) {
                    if (slots.get(shard.index()).home(shard.blob()).equals(disk)) {
                        rows.remove(shard.index());
                    } else {
                        rows.put(shard.index(), Optional.of(disk));
                    }
                }
            }
            case Mutation.ShardReplaced(Mutation.ShardPlaced(var shard, var disk, var _, var _), var from) -> {
                mustHave(disk, shard);
                if (replacesNothing || !place(shard.blob(), shard.index()).equals(Optional.of(from))) {
                    return new MutationAnswer.Refused(MetaError.STALE, "not on " + from);
                }
                blobs.getOrDefault(shard.blob(), new TreeMap<>()).put(shard.index(), Optional.of(disk));
            }
            case Mutation.ShardsLost(var disk, var _, var shards) -> shards.forEach(shard -> {
                if (place(shard.blob(), shard.index()).filter(disk::equals).isPresent()) {
                    blobs.getOrDefault(shard.blob(), new TreeMap<>()).put(shard.index(), Optional.empty());
                }
            });
            default -> throw new AssertionError("repair does not submit " + mutation);
        }
        return new MutationAnswer.Done();
    }

    private void mustHave(DiskId disk, ShardId shard) {
        if (!on(disk).contains(shard)) {
            throw new AssertionError("meta is told of " + shard + " on " + disk + ", which does not have it");
        }
    }

    private OsdResponse osd(String address, OsdRequest request) {
        return switch (request) {
            case OsdRequest.RebuildShards(var disk, var wanted) -> {
                callSizes.add(wanted.size());
                yield refusing.contains((int) disk.low())
                        ? new OsdResponse.Refused(Reason.DISK_FULL, "no room")
                        : new OsdResponse.Rebuilt(wanted.stream().map(blob -> rebuild(address, blob)).toList(),
                                new OsdResponse.Foreground(0, 0, 0, 0, false));
            }
            case OsdRequest.Glance _ -> new OsdResponse.Glanced(new OsdId(address), List.of());
            case OsdRequest.VerifyShards(var disk, var shards) ->
                new OsdResponse.Verified(shards.stream().map(shard -> check(disk, shard)).toList());
            default -> throw new AssertionError("not expected: " + request);
        };
    }

    private ShardCheck check(DiskId disk, ShardId shard) {
        return on(disk).contains(shard)
                ? new ShardCheck.Intact(shard, 1024, shard.index() + 1)
                : damaged.getOrDefault(disk, Set.of()).contains(shard)
                        ? new ShardCheck.Corrupt(shard, shard.index() + 1, 99)
                        : unreadable.contains(shard) ? new ShardCheck.Unreadable(shard, "EIO") : new ShardCheck.Missing(shard);
    }

    private RebuildResult rebuild(String address, RebuildBlob wanted) {
        rebuilds++;
        if (slots.stream().anyMatch(slot -> slot.moving() && slot.home(wanted.blob()).equals(slot.current())
                && wanted.targets().stream().anyMatch(target -> target.disk().equals(slot.current())))) {
            behindTheCursor++;
        }
        long sources = wanted.sources().stream()
                .filter(source -> readable(source.disk()) && !isCut(address, source.address())
                        && on(source.disk()).contains(new ShardId(wanted.pg(), wanted.blob(), source.index())))
                .map(RebuildBlob.Place::index).distinct().count();
        List<RebuildResult.SourceFault> faults = wanted.sources().stream()
                .filter(source -> damaged.getOrDefault(source.disk(), Set.of()).contains(new ShardId(PG, wanted.blob(), source.index())))
                .map(source -> new RebuildResult.SourceFault(source.index(), source.disk(), RebuildResult.Kind.CORRUPT, "crc"))
                .collect(Collectors.toCollection(ArrayList::new));
        wanted.sources().stream()
                .filter(source -> isCut(address, source.address()) || unreadable.contains(new ShardId(PG, wanted.blob(), source.index())))
                .forEach(
                        source -> faults
                                .add(new RebuildResult.SourceFault(source.index(), source.disk(), RebuildResult.Kind.UNREACHABLE, "cut")));
        wanted.sources().stream()
                .filter(source -> check(source.disk(), new ShardId(PG, wanted.blob(), source.index())) instanceof ShardCheck.Missing)
                .forEach(source -> faults
                        .add(new RebuildResult.SourceFault(source.index(), source.disk(), RebuildResult.Kind.ABSENT, "none")));
        List<TargetResult> results = new ArrayList<>();
        for (RebuildBlob.Place target : wanted.targets()) {
            ShardId shard = new ShardId(wanted.pg(), wanted.blob(), target.index());
            if (isCut(address, target.address())) {
                results.add(new TargetResult.Failed(target.index(), target.disk(), Reason.DISK_FAILED, "cut"));
            } else if (on(target.disk()).contains(shard)) {
                results.add(new TargetResult.AlreadyThere(target.index(), target.disk()));
            } else if (sources < wanted.scheme().k()) {
                results.add(new TargetResult.Failed(target.index(), target.disk(), Reason.TOO_FEW_SOURCES, sources + " sources"));
            } else {
                on(target.disk()).add(shard);
                damaged.getOrDefault(target.disk(), new HashSet<>()).remove(shard);
                results.add(new TargetResult.Placed(target.index(), target.disk()));
                shardsRead += wanted.scheme().k();
            }
        }
        return new RebuildResult(wanted.pg(), wanted.blob(), results, faults, 1024L * Math.min(sources, wanted.scheme().k()), 1024);
    }

    @Override
    public void close() {}
}
