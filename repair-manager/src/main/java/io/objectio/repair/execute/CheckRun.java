package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.rpc.Message;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.BlobPlan.Purpose;
import io.objectio.repair.plan.Outcome;
import io.objectio.repair.plan.RepairPlanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Doubted shards: looks up where the state has them now, has each read there, and rebuilds what is not good, in place if it can. A shard that its disk does not
 * have and that cannot be made again is told to meta as lost; a damaged one is not, as the good part of it may still serve a reader.
 */
final class CheckRun implements TaskRun {
    private static final Logger log = LoggerFactory.getLogger(CheckRun.class);
    /** At a time: an object may have thousands in one group. */
    private static final int MAX_BLOBS = 128;

    private enum State {
        GOOD, ABSENT, DAMAGED, UNKNOWN, MISSING
    }

    private record Seen(State state, Optional<DiskId> disk, String detail) {}

    private final RepairTask.Check task;
    private final Tools tools;
    private final Rebuilding rebuilding;
    private final List<RepairReport.Shard> report = new ArrayList<>();
    /** Found bad on a disk that takes shards, whose OSD does not answer us. They are mended unseen, by a {@link Detours detour}: the OSD keeps one that is good. */
    private final Set<ShardId> outOfReach = new HashSet<>();
    private String cause = "";

    CheckRun(RepairTask.Check task, Tools tools) {
        this.task = task;
        this.tools = tools;
        this.rebuilding = new Rebuilding(tools);
    }

    @Override
    public Result run() throws OutOfReachException, InterruptedException {
        Map<PgId, List<CheckedBlob>> byGroup = new TreeMap<>();
        task.blobs().forEach(blob -> byGroup.computeIfAbsent(blob.pg(), _ -> new ArrayList<>()).add(blob));
        for (Map.Entry<PgId, List<CheckedBlob>> group : byGroup.entrySet()) {
            List<CheckedBlob> blobs = group.getValue();
            for (int from = 0; from < blobs.size(); from += MAX_BLOBS) {
                check(group.getKey(), blobs.subList(from, Math.min(blobs.size(), from + MAX_BLOBS)));
            }
        }
        long rebuilt = report.stream().filter(shard -> !shard.sources().isEmpty()).count();
        long bad = report.stream().filter(shard -> !shard.good()).count();
        if (rebuilt + bad > 0) {
            log.info("repair task check spares={} blobs={} shards={} rebuilt={} notGood={} cause=\"{}\"", task.spares(),
                    task.blobs().size(),
                    report.size(), rebuilt, bad, cause);
        }
        return rebuilding.recalled() ? Result.recalled(report) : new Result(cause.isEmpty(), cause, report);
    }

    private void check(PgId pg, List<CheckedBlob> doubted) throws OutOfReachException, InterruptedException {
        MetaResponse.RepairBlobs rows = tools.meta().get(pg, doubted.stream().map(CheckedBlob::blob).toList());
        ClusterMap map = tools.meta().mapWith(rows.group());
        RepairPlanner planner = new RepairPlanner(map, rows.group(), task.lease());
        Map<BlobId, CheckedBlob> asked = new HashMap<>();
        doubted.forEach(blob -> asked.put(blob.blob(), blob));
        Map<ShardId, Seen> seen = look(map, planner, rows, asked);
        Set<ShardId> bad = new HashSet<>();
        seen.forEach((shard, what) -> {
            if (what.state() == State.ABSENT || what.state() == State.DAMAGED) {
                bad.add(shard);
            }
        });
        List<BlobPlan> plans = new ArrayList<>();
        for (RepairBlob blob : rows.blobs()) {
            Set<Integer> indexes = Stream.concat(bad.stream(), outOfReach.stream()).filter(shard -> shard.blob().equals(blob.row().blob()))
                    .map(ShardId::index)
                    .collect(Collectors.toSet());
            CheckedBlob wanted = asked.get(blob.row().blob());
            plans.add(task.ofFindings() || wanted == null
                    ? planner.plan(blob, indexes, false)
                    : planner.planAhead(blob, indexes, Set.copyOf(wanted.indexes())));
        }
        Map<ShardId, Rebuilding.Made> made = rebuilding.run(plans, rows.group().scheme(), task.spares() <= 0);
        Set<ShardId> placed = Placing.tell(tools.meta(), map, plans, made, rows);
        // Not of those that failed: the checks of two damaged shards would call for each other for ever.
        bad.addAll(Placing.reportDamaged(tools.meta(), map, rows,
                made.values().stream().filter(one -> one.outcome() instanceof Outcome.Durable).toList()));
        for (BlobPlan plan : plans) {
            Optional.ofNullable(asked.get(plan.blob().row().blob())).filter(blob -> !rebuilding.wasRemoved(blob.blob()))
                    .ifPresent(blob -> tell(plan, blob, seen, made, placed));
        }
        Set<ShardId> mended = mendedInPlace(plans, made);
        Set<ShardId> good = Stream.concat(placed.stream(), mended.stream()).collect(Collectors.toSet());
        outOfReach.stream().filter(shard -> !good.contains(shard) || wasMade(made.get(shard))).forEach(bad::add);
        new Completed(map, rows.group(), bad, good).count(plans, tools.figures());
        lost(map, seen, mended);
        if (!task.ofFindings()) {
            tools.meta().report(unmended(seen));
        }
    }

    private static boolean wasMade(Rebuilding.@Nullable Made made) { return made != null && !made.sources().get().isEmpty(); }

    private static Set<ShardId> mendedInPlace(List<BlobPlan> plans, Map<ShardId, Rebuilding.Made> made) {
        return plans.stream().flatMap(plan -> plan.targets().stream().filter(target -> target.purpose() == Purpose.MEND)
                .map(target -> target.place().index()).filter(index -> Placing.outcome(plan, index, made) instanceof Outcome.Durable)
                .map(plan::shard)).collect(Collectors.toSet());
    }

    /** Damage that a later try may mend, and that nobody would remember. */
    private List<Finding> unmended(Map<ShardId, Seen> seen) {
        List<Finding> findings = new ArrayList<>();
        for (RepairReport.Shard shard : report) {
            Seen what = seen.get(shard.id());
            if (what != null && what.state() == State.DAMAGED && !shard.good() && !shard.lasting()) {
                findings.add(new Finding(shard.id(), what.disk().orElseThrow(), Finding.Kind.CORRUPT));
            }
        }
        return findings;
    }

    private Map<ShardId, Seen> look(ClusterMap map, RepairPlanner planner, MetaResponse.RepairBlobs rows, Map<BlobId, CheckedBlob> asked)
            throws InterruptedException {
        Map<ShardId, Seen> seen = new LinkedHashMap<>();
        Map<DiskId, List<ShardId>> byDisk = new LinkedHashMap<>();
        Map<ShardId, Integer> crcs = new HashMap<>();
        for (RepairBlob blob : rows.blobs()) {
            CheckedBlob doubts = asked.get(blob.row().blob());
            for (int index : doubts == null ? List.<Integer>of() : doubts.indexes()) {
                if (index >= rows.group().slots().size()) {
                    continue;
                }
                ShardId shard = new ShardId(blob.row().pg(), blob.row().blob(), index);
                crcs.put(shard, blob.row().shardCrcs().get(index));
                Optional<DiskId> place = planner.place(blob, index);
                if (place.isEmpty()) {
                    seen.put(shard, new Seen(State.MISSING, place, "recorded as missing"));
                } else {
                    byDisk.computeIfAbsent(place.get(), _ -> new ArrayList<>()).add(shard);
                }
            }
        }
        outOfReach.clear();
        Map<DiskId, CompletableFuture<Message>> calls = new LinkedHashMap<>();
        byDisk.forEach((disk, shards) -> {
            Optional<String> address = map.disk(disk).filter(_ -> map.readable(disk)).map(DiskRow::osd).flatMap(map::osd)
                    .map(OsdRow::address);
            if (address.isPresent()) {
                calls.put(disk, tools.rpc().call(address.get(), new OsdRequest.VerifyShards(disk, shards), tools.config().deadline()));
            } else {
                shards.forEach(shard -> seen.put(shard, new Seen(State.UNKNOWN, Optional.of(disk), "its disk is away")));
            }
        });
        for (Map.Entry<DiskId, CompletableFuture<Message>> call : calls.entrySet()) {
            List<ShardId> shards = byDisk.getOrDefault(call.getKey(), List.of());
            shards.forEach(shard -> seen.put(shard, new Seen(State.UNKNOWN, Optional.of(call.getKey()), "its OSD did not say")));
            try {
                Message answer = call.getValue().get();
                if (answer instanceof OsdResponse.Verified(var checks)) {
                    checks.forEach(check -> seen.put(check.shard(), seen(map, check, call.getKey(), crcs.getOrDefault(check.shard(), 0))));
                } else {
                    answer.payload().release();
                    shards.forEach(
                            shard -> seen.put(shard, new Seen(State.UNKNOWN, Optional.of(call.getKey()), "its OSD answered " + answer)));
                }
            } catch (ExecutionException e) {
                if (task.ofFindings() && map.writable(call.getKey())) {
                    outOfReach.addAll(shards);
                }
                shards.forEach(shard -> seen.put(shard,
                        new Seen(State.UNKNOWN, Optional.of(call.getKey()),
                                "its OSD did not answer: " + Objects.requireNonNullElse(e.getCause(), e).getMessage())));
            }
        }
        return seen;
    }

    private static Seen seen(ClusterMap map, ShardCheck check, DiskId disk, int expectedCrc) {
        Optional<DiskId> at = Optional.of(disk);
        return switch (check) {
            case ShardCheck.Intact(var _, var _, var crc) when crc != expectedCrc ->
                new Seen(State.DAMAGED, at, "its disk has other bytes than were committed");
            case ShardCheck.Intact _ -> map.there(disk)
                    ? new Seen(State.GOOD, at, "")
                    : new Seen(State.UNKNOWN, at, "it can still be read, but its disk has FAILED; it waits for the rebuild of that disk");
            case ShardCheck.Corrupt _ -> new Seen(State.DAMAGED, at, "its bytes are damaged");
            case ShardCheck.Missing _ -> new Seen(State.ABSENT, at, "its disk does not have it");
            case ShardCheck.Unreadable(var _, var why) -> new Seen(State.UNKNOWN, at, why);
        };
    }

    private void tell(BlobPlan plan, CheckedBlob asked, Map<ShardId, Seen> seen, Map<ShardId, Rebuilding.Made> made, Set<ShardId> placed) {
        int rebuilt = 0;
        for (int index : asked.indexes()) {
            ShardId shard = new ShardId(asked.pg(), asked.blob(), index);
            Optional<BlobPlan.Target> target = plan.targets().stream().filter(one -> one.place().index() == index).findFirst();
            Seen what = seen.getOrDefault(shard, new Seen(State.UNKNOWN, Optional.empty(), "there is no such shard"));
            // One that is good and did not get home is good all the same.
            if (target.isPresent() && (what.state() != State.GOOD || placed.contains(shard))) {
                Rebuilding.Made one = made.get(new ShardId(asked.pg(), asked.blob(), index));
                Outcome outcome = judged(Placing.outcome(plan, index, made), target.get().purpose(), what.state(), placed.contains(shard));
                String problem = switch (outcome) {
                    case Outcome.Durable() -> "";
                    case Outcome.Unrepairable(var why, var passing) -> {
                        cause = passing ? why : cause;
                        yield what.state() == State.DAMAGED ? what.detail() + "; " + why : why;
                    }
                    case Outcome.NotNow(var why) -> {
                        cause = outOfReach.contains(shard) ? what.detail() : why;
                        yield cause;
                    }
                };
                rebuilt += problem.isEmpty() ? 1 : 0;
                report.add(new RepairReport.Shard(asked.pg(), asked.blob(), index,
                        one == null || !problem.isEmpty() ? List.of() : one.sources().get(),
                        problem.isEmpty() ? Optional.of(target.get().place().disk()) : what.disk(),
                        problem,
                        outcome instanceof Outcome.Unrepairable(var _, var passing) && (!passing || what.state() == State.DAMAGED)));
            } else {
                Optional<String> stuck = plan.stuck().stream().filter(one -> one.index() == index).map(BlobPlan.Stuck::why).findFirst();
                String problem = stuck.orElse(what.state() == State.GOOD ? "" : what.detail());
                if (what.state() == State.UNKNOWN || stuck.isPresent()) {
                    cause = problem;
                }
                report.add(new RepairReport.Shard(asked.pg(), asked.blob(), index, List.of(), what.disk(), problem, false));
            }
        }
        if (rebuilt > 0) {
            log.info("repaired blob pg={} blob={} shards={}", asked.pg(), asked.blob(), rebuilt);
        }
    }

    /** A copy that no row names has mended nothing; and what nobody could look at may be good when its disk is back. */
    private static Outcome judged(Outcome outcome, Purpose purpose, State state, boolean taken) {
        if (outcome instanceof Outcome.Durable && purpose != Purpose.MEND && !taken) {
            return new Outcome.NotNow("it was made anew, but meta did not take its new place: that disk or the shard's rows have changed");
        }
        return outcome instanceof Outcome.Unrepairable(var why, var _) && state == State.UNKNOWN
                ? new Outcome.Unrepairable(why, true)
                : outcome;
    }

    /** What its own disk does not have and nobody can make: meta has to know, so that it is counted. */
    private void lost(ClusterMap map, Map<ShardId, Seen> seen, Set<ShardId> mended) throws OutOfReachException, InterruptedException {
        Map<DiskId, List<ShardId>> lost = new LinkedHashMap<>();
        seen.forEach((shard, what) -> {
            if (what.state() == State.ABSENT && !mended.contains(shard)) {
                what.disk().ifPresent(disk -> lost.computeIfAbsent(disk, _ -> new ArrayList<>()).add(shard));
            }
        });
        List<Mutation> mutations = new ArrayList<>();
        lost.forEach((disk, shards) -> map.disk(disk).ifPresent(row -> {
            for (int from = 0; from < shards.size(); from += Mutation.ShardsLost.MAX_SHARDS) {
                mutations.add(new Mutation.ShardsLost(disk, row.incarnation(),
                        shards.subList(from, Math.min(shards.size(), from + Mutation.ShardsLost.MAX_SHARDS))));
            }
        }));
        tools.meta().submitAll(mutations);
    }
}
