package io.objectio.it.convergence;

import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** What a repair manager calls: the metadata, and OSDs that make a shard out of a copy or k others. Answers at once. */
final class ModelRpc implements Rpc {
    static final String CALLER = "repair";

    private final ModelCluster cluster;
    private final Runnable meanwhile;
    /** Few, in some runs: real groups are many pages long. */
    private final int pageBlobs;
    /** Requests of which the network still holds a copy. */
    private final List<Runnable> underWay = new ArrayList<>();
    private boolean unreliable;
    private int shardsMade;

    /** meanwhile: before each call is served. */
    ModelRpc(ModelCluster cluster, Runnable meanwhile) {
        this.cluster = cluster;
        this.meanwhile = meanwhile;
        this.pageBlobs = cluster.any(List.of(2, 1_000));
    }

    int shardsMade() { return shardsMade; }

    /** From now on some requests to the metadata arrive once more, later, and some to OSDs only after their caller has given up, or are refused. */
    void becomeUnreliable() {
        unreliable = true;
    }

    /** One of the late requests arrives. */
    void deliverOne() {
        if (!underWay.isEmpty()) {
            underWay.remove(cluster.random.nextInt(underWay.size())).run();
        }
    }

    /** All of them arrive, and none is late any more. */
    void calm() {
        unreliable = false;
        while (!underWay.isEmpty()) {
            deliverOne();
        }
    }

    @Override
    public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
        meanwhile.run();
        if (!unreliable || cluster.random.nextInt(8) > 0) {
            return serve(address, request);
        }
        if (request instanceof OsdRequest && cluster.random.nextInt(3) == 0) {
            return CompletableFuture.completedFuture(new OsdResponse.Refused(OsdResponse.Reason.BUSY, "later"));
        }
        underWay.add(() -> {
            var _ = serve(address, request);
        });
        return request instanceof OsdRequest
                ? CompletableFuture.failedFuture(new RpcException(RpcException.Code.DEADLINE, address + " is late"))
                : serve(address, request);
    }

    private CompletableFuture<Message> serve(String address, Message request) {
        if (request instanceof OsdRequest && (cluster.down.contains(new OsdId(address)) || cluster.cut.equals(List.of(address, CALLER)))) {
            return CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, address + " is out of reach"));
        }
        return CompletableFuture.completedFuture(switch (request) {
            case MetaRequest.Submit submit -> new MetaResponse.Submitted(cluster.submit(submit.mutation()));
            case MetaRequest.LeaseRepair lease when lease.ended().stream().anyMatch(ended -> ended.cause().contains("Exception")) ->
                throw new AssertionError("a task threw: " + lease.ended());
            case MetaRequest.ListRepairBlobs(var pg, var after, var gone, var limit) ->
                cluster.ask(new MetaRequest.ListRepairBlobs(pg, after, gone, Math.min(limit, pageBlobs)));
            case MetaRequest question -> cluster.ask(question);
            case OsdRequest.Glance _ -> new OsdResponse.Glanced(new OsdId(address), List.of());
            case OsdRequest.VerifyShards(var disk, var shards) ->
                new OsdResponse.Verified(shards.stream().map(shard -> check(cluster.disk(disk), shard)).toList());
            case OsdRequest.RebuildShards(var _, var blobs) ->
                new OsdResponse.Rebuilt(blobs.stream().map(blob -> rebuild(address, blob)).toList(),
                        new OsdResponse.Foreground(0, 0, 0, 0, false));
            default -> throw new AssertionError("not expected: " + request);
        });
    }

    private ShardCheck check(ModelDisk disk, ShardId shard) {
        if (cluster.answers(disk) && disk.shards.contains(shard)) {
            return new ShardCheck.Intact(shard, 1, shard.index() + 1);
        }
        if (!cluster.works(disk)) {
            return new ShardCheck.Unreadable(shard, "no answer");
        }
        // Some of what is rotten has vanished instead, which nobody has told either.
        return disk.rotten.contains(shard) && shard.blob().counter() % 3 > 0
                ? new ShardCheck.Corrupt(shard, shard.index() + 1, 0)
                : new ShardCheck.Missing(shard);
    }

    private RebuildResult rebuild(String maker, RebuildBlob blob) {
        Set<Integer> read = new HashSet<>();
        Set<Integer> wanted = new HashSet<>();
        blob.targets().stream().filter(target -> takes(maker, target)).forEach(
                target -> (cluster.disk(target.disk()).shards.contains(shard(blob, target)) ? read : wanted).add(target.index()));
        BooleanSupplier enough = () -> read.size() >= blob.scheme().k() || read.containsAll(wanted);
        List<SourceFault> faults = new ArrayList<>();
        for (Place source : blob.sources()) {
            if (!enough.getAsBoolean() && !read.contains(source.index())) {
                ShardId shard = shard(blob, source);
                switch (reaches(maker, source) ? check(cluster.disk(source.disk()), shard) : new ShardCheck.Unreadable(shard, "cut")) {
                    case ShardCheck.Intact _ -> read.add(source.index());
                    case ShardCheck.Corrupt _ -> faults.add(new SourceFault(source.index(), source.disk(), Kind.CORRUPT, ""));
                    case ShardCheck.Missing _ -> faults.add(new SourceFault(source.index(), source.disk(), Kind.ABSENT, ""));
                    case ShardCheck.Unreadable _ -> faults.add(new SourceFault(source.index(), source.disk(), Kind.UNREACHABLE, ""));
                }
            }
        }
        return new RebuildResult(blob.pg(), blob.blob(),
                blob.targets().stream().map(target -> make(maker, target, shard(blob, target), enough.getAsBoolean())).toList(), faults, 0,
                0);
    }

    private TargetResult make(String maker, Place target, ShardId shard, boolean enoughSources) {
        ModelDisk disk = cluster.disk(target.disk());
        if (!takes(maker, target)) {
            return new TargetResult.Failed(target.index(), disk.id, OsdResponse.Reason.DISK_FAILED, "it takes nothing");
        }
        if (disk.shards.contains(shard)) {
            return new TargetResult.AlreadyThere(target.index(), disk.id);
        }
        if (!enoughSources) {
            return new TargetResult.Failed(target.index(), disk.id, OsdResponse.Reason.TOO_FEW_SOURCES, "too few");
        }
        if (disk.full()) {
            return new TargetResult.Failed(target.index(), disk.id, OsdResponse.Reason.DISK_FULL, "no room");
        }
        disk.rotten.remove(shard);
        disk.shards.add(shard);
        shardsMade++;
        return new TargetResult.Placed(target.index(), disk.id);
    }

    private boolean takes(String maker, Place target) {
        ModelDisk disk = cluster.disk(target.disk());
        return cluster.answers(disk) && disk.state.writable() && reaches(maker, target);
    }

    private boolean reaches(String maker, Place place) {
        return maker.equals(place.address()) || !cluster.cut.containsAll(List.of(maker, place.address()));
    }

    private static ShardId shard(RebuildBlob blob, Place place) { return new ShardId(blob.pg(), blob.blob(), place.index()); }

    @Override
    public void close() {}
}
