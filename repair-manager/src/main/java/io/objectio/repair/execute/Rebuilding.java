package io.objectio.repair.execute;

import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.repair.budget.RepairConfig;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has OSDs make the shards of some plans, in batches for each disk, as fast as the gate lets them through. For one task, which waits on the caller's thread. */
final class Rebuilding {
    /** Under a limit a call is what that allows in this time: larger ones are bursts for clients, and make the speed that is shown jump. */
    private static final Duration LIMITED_CALL = Duration.ofMillis(250);
    /** More blobs go into a call only while they are one sync: the gate counts calls, and an OSD gives what is larger to several threads. */
    private static final int MANY_BLOBS = 64;
    private static final long BYTES_OF_MANY = 2 << 20;
    private static final Set<RpcException.Code> NO_CONNECTION = Set.of(RpcException.Code.UNREACHABLE, RpcException.Code.CONNECTION_LOST);
    private static final Duration GLANCE = Duration.ofSeconds(1);

    /**
     * @param sources works out the indexes that it was made from, which only a check asks for; none where it was there already or was not made
     * @param damaged sources that were found so, whether or not the others were enough
     * @param silent  sources that gave no answer, where it was not made
     */
    record Made(Outcome outcome, Supplier<List<Integer>> sources, List<Finding> damaged, Set<DiskId> silent) {
        Made(Outcome outcome) { this(outcome, List::of, List.of(), Set.of()); }

        /** What counts after another OSD has tried too. Of two tries in vain, that to which more sources have answered, with all damage that was met. */
        Made after(Made next) {
            if (!(outcome instanceof Outcome.Unrepairable && next.outcome instanceof Outcome.Unrepairable)) {
                return next;
            }
            Made better = silent.size() <= next.silent.size() ? this : next;
            return new Made(better.outcome, better.sources, Stream.concat(damaged.stream(), next.damaged.stream()).distinct().toList(),
                    better.silent);
        }
    }

    /** maker: whose OSD makes the shards, for itself and for others; bytes: to be written to each disk. */
    private record Batch(Place maker, List<BlobPlan> plans, Map<DiskId, Long> bytes) {
        DiskId disk() { return maker.disk(); }

        int objects() { return plans.stream().mapToInt(plan -> plan.blob().owners()).sum(); }
    }

    private final Rpc rpc;
    private final RepairConfig config;
    private final Gate gate;
    private final WorkerFigures figures;
    private final MetaDoor meta;
    private final Detours detours;
    /** Plans whose maker did not answer, or got no answer from sources that it needed. */
    private final Queue<BlobPlan> cutOff = new ConcurrentLinkedQueue<>();
    private final Set<BlobId> removed = new HashSet<>();
    private final long recalls;
    private boolean recalled;

    Rebuilding(Tools tools) {
        this.rpc = tools.rpc();
        this.config = tools.config();
        this.gate = tools.gate();
        this.figures = tools.figures();
        this.meta = tools.meta();
        this.detours = tools.detours();
        this.recalls = gate.recalls();
    }

    /** Was a call left out for a {@link Gate#recalls recall}? Then the task is to tell what is done, and end. */
    boolean recalled() {
        return recalled;
    }

    static long shardLength(BlobPlan plan, CodingScheme scheme) {
        return new StripeLayout(scheme.k(), scheme.m(), plan.blob().row().length(), scheme.cellBytes()).shardLength();
    }

    /** An outcome for each target of each plan, all of one group. endangered: the next loss would be data, so what only spares disks is left aside. */
    Map<ShardId, Made> run(List<BlobPlan> plans, CodingScheme scheme, boolean endangered) throws OutOfReachException, InterruptedException {
        cutOff.clear();
        Map<ShardId, Made> made = ask(plans, detours::maker, scheme, endangered);
        for (List<BlobPlan> again : cutOff.stream().collect(Collectors.groupingBy(plan -> plan.firstTarget().address())).values()) {
            byDetour(again, scheme, endangered).forEach((shard, one) -> made.merge(shard, one, Made::after));
        }
        countUnrepairable(made);
        return made;
    }

    /** Not those of a blob whose garbage window has ended since it was planned. */
    private void countUnrepairable(Map<ShardId, Made> made) throws OutOfReachException, InterruptedException {
        List<ShardId> failed = made.entrySet().stream().filter(one -> one.getValue().outcome() instanceof Outcome.Unrepairable)
                .map(Map.Entry::getKey).toList();
        if (!failed.isEmpty()) {
            List<BlobId> blobs = failed.stream().map(ShardId::blob).distinct().toList();
            removed.addAll(blobs);
            meta.get(failed.getFirst().pg(), blobs).blobs().forEach(kept -> {
                removed.remove(kept.row().blob());
                figures.unrepairable();
            });
        }
    }

    /** Has it failed only because it is no blob any more? */
    boolean wasRemoved(BlobId blob) { return removed.contains(blob); }

    /**
     * Tries other OSDs with a few blobs, and gives the rest to the first that makes any. If none does: what those few lack
     * where the most sources answer, as the cursor waits for a link but not for a blob that is past repair.
     */
    private Map<ShardId, Made> byDetour(List<BlobPlan> plans, CodingScheme scheme, boolean endangered)
            throws OutOfReachException, InterruptedException {
        ClusterMap map = meta.map(plans.getFirst().blob().row().pgEpoch());
        List<BlobPlan> probes = detours.probes(map, plans, scheme);
        if (probes.isEmpty()) {
            return Map.of();
        }
        Map<ShardId, Made> lacking = new HashMap<>();
        for (Place via : Detours.candidates(map, probes.getFirst(), scheme.k())) {
            Map<ShardId, Made> made = ask(probes, _ -> via, scheme, endangered);
            if (probes.stream().anyMatch(plan -> Placing.outcome(plan, plan.firstTarget().index(), made) instanceof Outcome.Durable)) {
                Place target = probes.getFirst().firstTarget();
                if (!isBack(target.address())) {
                    detours.found(target, via);
                }
                made.putAll(ask(plans.stream().filter(plan -> !probes.contains(plan)).toList(), _ -> via, scheme, endangered));
                return made;
            }
            made.forEach((shard, one) -> {
                if (one.outcome() instanceof Outcome.Unrepairable) {
                    lacking.merge(shard, one, Made::after);
                }
            });
        }
        return Collections.unmodifiableMap(lacking);
    }

    /** An OSD that was started anew takes shards from another one too, as soon as it is up. */
    private boolean isBack(String address) {
        if (!detours.onlyLackedAConnection(address)) {
            return false;
        }
        boolean answers = rpc.call(address, new OsdRequest.Glance(), GLANCE).handle((answer, _) -> answer instanceof OsdResponse.Glanced)
                .join();
        detours.called(address, answers);
        return answers;
    }

    /** makers: by the first target. */
    private Map<ShardId, Made> ask(List<BlobPlan> plans, UnaryOperator<Place> makers, CodingScheme scheme, boolean endangered)
            throws InterruptedException {
        Map<ShardId, Made> made = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (Batch batch : batches(plans, makers, scheme, Math.min(config.batchBytes().bytes(), gate.bytesIn(LIMITED_CALL, endangered)))) {
            boolean rescue = endangered && batch.plans().stream().anyMatch(plan -> plan.hopeful(scheme));
            GateQueue.Call call = new GateQueue.Call(batch.bytes(), batch.objects(), endangered, rescue, recalls);
            Optional<Gate.Pass> pass = gate.enter(batch.disk(), call);
            if (pass.isEmpty()) {
                recalled |= gate.recalled(call);
                String why = recalled
                        ? "repair was paused or limited, a disk fell ill, or the lease has lapsed"
                        : gate.banned(batch.disk()).orElse("the disk failed a moment ago");
                all(batch, new Outcome.NotNow(why), made);
                // Else the task that has earned the ban would be the only one to look for a detour, and its blobs may be past repair.
                if (!recalled && detours.isSilent(batch.maker().address())) {
                    cutOff.addAll(batch.plans());
                }
            } else {
                calls.add(call(batch, scheme, pass.get(), made));
            }
        }
        for (CompletableFuture<Void> call : calls) {
            try {
                call.get();
            } catch (java.util.concurrent.ExecutionException e) {
                throw new IllegalStateException("a rebuild's answer could not be read", e.getCause());
            }
        }
        return made;
    }

    private List<Batch> batches(List<BlobPlan> plans, UnaryOperator<Place> makers, CodingScheme scheme, long maxBytes) {
        Map<DiskId, List<BlobPlan>> byDisk = new LinkedHashMap<>();
        plans.stream().filter(plan -> !plan.targets().isEmpty())
                .forEach(plan -> byDisk.computeIfAbsent(plan.firstTarget().disk(), _ -> new ArrayList<>()).add(plan));
        List<Batch> batches = new ArrayList<>();
        byDisk.values().forEach(all -> {
            Place maker = makers.apply(all.getFirst().firstTarget());
            List<BlobPlan> batch = new ArrayList<>();
            long bytes = 0;
            for (BlobPlan plan : all) {
                long more = shardLength(plan, scheme) * plan.targets().size();
                boolean full = batch.size() >= config.batchBlobs() || (batch.size() >= MANY_BLOBS && bytes + more > BYTES_OF_MANY);
                if (!batch.isEmpty() && (full || bytes + more > maxBytes)) {
                    batches.add(batch(maker, batch, scheme));
                    batch = new ArrayList<>();
                    bytes = 0;
                }
                batch.add(plan);
                bytes += more;
            }
            batches.add(batch(maker, batch, scheme));
        });
        return batches;
    }

    private static Batch batch(Place maker, List<BlobPlan> plans, CodingScheme scheme) {
        Map<DiskId, Long> bytes = new HashMap<>();
        plans.forEach(plan -> plan.targets().forEach(target -> bytes.merge(target.place().disk(), shardLength(plan, scheme), Long::sum)));
        return new Batch(maker, List.copyOf(plans), bytes);
    }

    private CompletableFuture<Void> call(Batch batch, CodingScheme scheme, Gate.Pass pass, Map<ShardId, Made> made) {
        OsdRequest request = new OsdRequest.RebuildShards(batch.disk(), batch.plans().stream().map(plan -> plan.request(scheme)).toList());
        int objects = batch.objects();
        figures.began(objects);
        return rpc.call(batch.maker().address(), request, config.deadline()).handle((answer, failure) -> {
            figures.ended(objects);
            detours.called(batch.maker().address(), failure == null);
            if (failure != null) {
                detours.metTrouble(batch.maker().address(),
                        failure instanceof RpcException broken && NO_CONNECTION.contains(broken.code()));
                // Banned first, or the next call would take its place and wait as long.
                refused(batch, String.valueOf(failure.getMessage()), made);
                if (failure instanceof RpcException unsent && unsent.code() == RpcException.Code.UNREACHABLE) {
                    batch.bytes().forEach(pass::refund);
                }
                pass.end();
                cutOff.addAll(batch.plans());
            } else {
                answered(batch, answer, pass, scheme, made);
            }
            return null;
        });
    }

    private void answered(Batch batch, Message answer, Gate.Pass pass, CodingScheme scheme, Map<ShardId, Made> made) {
        if (answer instanceof OsdResponse.Rebuilt(var results, var foreground) && results.size() == batch.plans().size()) {
            pass.end(batch.maker().address(), foreground);
            for (int i = 0; i < results.size(); i++) {
                taken(batch.plans().get(i), results.get(i), batch.maker(), pass, scheme, made);
            }
            return;
        }
        answer.payload().release();
        pass.end();
        if (answer instanceof OsdResponse.Refused(var reason, var message)) {
            batch.bytes().forEach(pass::refund);
            if (targetsFault(reason)) {
                refused(batch, reason + ": " + message, made);
            } else {
                all(batch, new Outcome.NotNow(reason + ": " + message), made);
            }
        } else {
            refused(batch, "it answered " + answer, made);
        }
    }

    private void refused(Batch batch, String why, Map<ShardId, Made> made) {
        gate.failed(batch.disk(), why);
        detours.failed(batch.plans().getFirst().firstTarget(), batch.maker());
        all(batch, new Outcome.NotNow(why), made);
    }

    private static void all(Batch batch, Outcome outcome, Map<ShardId, Made> made) {
        batch.plans().forEach(
                plan -> plan.targets().forEach(target -> made.put(plan.shard(target.place().index()), new Made(outcome))));
    }

    private void taken(BlobPlan plan, RebuildResult result, Place maker, Gate.Pass pass, CodingScheme scheme, Map<ShardId, Made> made) {
        figures.read(result.bytesRead());
        long length = shardLength(plan, scheme);
        for (BlobPlan.Target target : plan.targets()) {
            Place place = target.place();
            TargetResult what = resultOf(result, place.index()).orElse(null);
            Made one = switch (what) {
                case null -> new Made(new Outcome.NotNow("the OSD said nothing of it"));
                case TargetResult.Placed _ -> {
                    gate.succeeded(place.disk());
                    figures.wrote(place.disk(), length);
                    yield new Made(new Outcome.Durable(), () -> used(plan, place.index(), result.faults(), scheme), damaged(result),
                            Set.of());
                }
                case TargetResult.AlreadyThere _ -> {
                    gate.succeeded(place.disk());
                    yield new Made(new Outcome.Durable());
                }
                case TargetResult.Failed failed -> {
                    // What was read in vain counts all the same.
                    pass.refund(place.disk(), Math.max(0, length - result.bytesRead() / scheme.k()));
                    yield new Made(outcome(plan, failed, result.faults()), List::of, damaged(result), silent(result.faults()));
                }
            };
            if (one.outcome() instanceof Outcome.NotNow(var why) && what instanceof TargetResult.Failed(var _, var disk, var reason, var _)
                    && targetsFault(reason)) {
                // Another OSD may be the only one that does not reach it.
                if (maker.address().equals(place.address())) {
                    gate.failed(disk, why);
                }
                detours.failed(place, maker);
            }
            made.put(plan.shard(place.index()), one);
        }
        if (Placing.outcome(plan, plan.firstTarget().index(), made) instanceof Outcome.Unrepairable && !silent(result.faults()).isEmpty()) {
            detours.metTrouble(maker.address(), false);
            detours.failed(plan.firstTarget(), maker);
            cutOff.add(plan);
        }
    }

    private static Set<DiskId> silent(List<SourceFault> faults) {
        return faults.stream().filter(fault -> fault.kind() == RebuildResult.Kind.UNREACHABLE).map(SourceFault::disk)
                .collect(Collectors.toSet());
    }

    private static Optional<TargetResult> resultOf(RebuildResult result, int index) {
        for (TargetResult target : result.targets()) {
            if (target.index() == index) {
                return Optional.of(target);
            }
        }
        return Optional.empty();
    }

    private static List<Finding> damaged(RebuildResult result) {
        List<Finding> damaged = new ArrayList<>(0);
        for (SourceFault fault : result.faults()) {
            if (fault.kind() == RebuildResult.Kind.CORRUPT || fault.kind() == RebuildResult.Kind.ABSENT) {
                damaged.add(new Finding(new ShardId(result.pg(), result.blob(), fault.index()), fault.disk(),
                        fault.kind() == RebuildResult.Kind.CORRUPT ? Finding.Kind.CORRUPT : Finding.Kind.MISSING));
            }
        }
        return damaged;
    }

    private static boolean targetsFault(Reason reason) {
        return switch (reason) {
            case DISK_FAILED, DISK_AWAY, DISK_FULL, UNKNOWN_DISK, FENCED -> true;
            case BUSY, STALE_EPOCH, WRONG_CRC, DIFFERENT_BYTES, BAD_SEQUENCE, ABSENT, CORRUPT, BAD_REQUEST, TOO_FEW_SOURCES -> false;
        };
    }

    private static Outcome outcome(BlobPlan plan, TargetResult.Failed failed, List<SourceFault> faults) {
        String why = failed.reason() + ": " + failed.message();
        return switch (failed.reason()) {
            case TOO_FEW_SOURCES -> new Outcome.Unrepairable(why,
                    plan.away() || !silent(faults).isEmpty());
            case WRONG_CRC, BAD_REQUEST -> new Outcome.Unrepairable(why, false);
            // Only its own OSD replaces other bytes, and is asked to when the targets before it are done.
            case DIFFERENT_BYTES -> new Outcome.NotNow(why);
            case UNKNOWN_DISK, DISK_FAILED, DISK_AWAY, DISK_FULL, BUSY, STALE_EPOCH, BAD_SEQUENCE, ABSENT, CORRUPT, FENCED ->
                new Outcome.NotNow(why);
        };
    }

    /** The first k of the sources that had no fault, as they are asked in that order, or a copy that is among them. Where those are too few, the damaged ones have given their good parts. */
    private static List<Integer> used(BlobPlan plan, int index, List<SourceFault> faults, CodingScheme scheme) {
        List<Place> good = plan.sources().stream().filter(source -> faults.stream()
                .noneMatch(fault -> fault.index() == source.index() && fault.disk().equals(source.disk()))).toList();
        List<Integer> whole = good.stream().map(Place::index).distinct().limit(scheme.k()).sorted().toList();
        if (whole.contains(index)) {
            return List.of(index);
        }
        if (whole.size() == scheme.k()) {
            return whole;
        }
        Stream<Integer> inParts = Stream.concat(
                faults.stream().filter(fault -> fault.kind() == RebuildResult.Kind.CORRUPT).map(SourceFault::index),
                plan.targets().stream().filter(target -> target.purpose() == BlobPlan.Purpose.MEND).map(target -> target.place().index()));
        return Stream.concat(good.stream().map(Place::index), inParts).distinct().sorted().toList();
    }
}
