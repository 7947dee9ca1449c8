package io.objectio.osd.report;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.ShardId;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A metadata node: keeps what it is told, answers at once, or not at all while it is down. Thread-safe, as real disks report on their own threads. */
public final class FakeMeta implements Rpc {
    public final List<Mutation> told = new ArrayList<>();
    public final List<MetaRequest.Heartbeat> heartbeats = new ArrayList<>();
    public final List<String> addresses = new ArrayList<>();
    public final List<ShardId> condemned = new ArrayList<>();
    private final List<CompletableFuture<Message>> heldMaps = new ArrayList<>();
    /** Whether inventories are compared now. */
    public volatile boolean compares = true;
    /** The word that a disk FAILED is long under way: it is taken, and answered, when this completes. */
    public volatile CompletableFuture<Void> failures = CompletableFuture.completedFuture(null);
    /** What a disk lacks that is compared, unless it says that it has it. */
    public List<ShardId> lacking = List.of();
    public List<DiskId> condemnedDisks = List.of();
    /** The generation of who gives the lists of what is condemned, if another than the map's. */
    public Optional<Integer> listsOf = Optional.empty();
    public DiskPace peers = DiskPace.UNKNOWN;
    public boolean down;
    public boolean known = true;
    public Optional<MutationAnswer> answer = Optional.empty();
    public ClusterMap map = map(1, List.of());
    /** What the map is once a disk was compared; questions that are held stay unanswered, unless they are told at once. */
    public Optional<ClusterMap> mapOnceCompared = Optional.empty();

    /** Who waits for a new map has it before whoever caused it hears that it is done. */
    public volatile boolean tellsAtOnce;

    public static ClusterMap map(long epoch, List<DiskRow> disks) { return map(Epoch.of(1, epoch), disks); }

    static ClusterMap map(Epoch epoch, List<DiskRow> disks) {
        return new ClusterMap(new ClusterId(1, 1), epoch, List.of(), disks, List.of());
    }

    @Override
    public synchronized CompletableFuture<Message> call(String address, Message request, Duration deadline) {
        addresses.add(address);
        if (down) {
            return CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, "down"));
        }
        return switch (request) {
            case MetaRequest.Submit(_, _, _, Mutation.DiskChanged change) when change.state() == DiskState.FAILED ->
                failures.thenCompose(_ -> submit(change));
            case MetaRequest.Submit submit -> submit(submit.mutation());
            case MetaRequest.Heartbeat heartbeat -> {
                heartbeats.add(heartbeat);
                yield done(new MetaResponse.HeartbeatSeen(known, map.epoch(), condemnedDisks, peers));
            }
            case MetaRequest.GetMap(var epoch, _) when !epoch.equals(Optional.of(map.epoch())) -> done(new MetaResponse.MapIs(map));
            case MetaRequest.GetMap(_, int wait) when wait == 0 -> done(new MetaResponse.MapUnchanged());
            case MetaRequest.GetMap _ -> {
                CompletableFuture<Message> held = new CompletableFuture<>();
                heldMaps.add(held);
                yield held;
            }
            case MetaRequest.GetCondemned(_, int limit) ->
                done(new MetaResponse.CondemnedAre(listsOf.orElse(map.epoch().generation()), condemned.stream().limit(limit).toList()));
            case MetaRequest.CompareInventory _ when !compares -> done(new MetaResponse.Failed(MetaError.NO_QUORUM, "not now"));
            case MetaRequest.CompareInventory(_, var after, _, var present, _) -> done(new MetaResponse.InventoryCompared(
                    after.isEmpty() ? lacking.stream().filter(shard -> !present.contains(shard)).toList() : List.of(), Optional.empty()));
            default -> done(new MetaResponse.Failed(MetaError.BAD_REQUEST, "not expected: " + request));
        };
    }

    private synchronized CompletableFuture<Message> submit(Mutation mutation) {
        told.add(mutation);
        if (mutation instanceof Mutation.ShardsDeleted(_, _, var shards)) {
            condemned.removeAll(shards);
        }
        if (mutation instanceof Mutation.DiskCompared) {
            map = mapOnceCompared.orElse(map);
            if (tellsAtOnce) {
                publish(map);
            }
        }
        return done(new MetaResponse.Submitted(answer.orElse(new MutationAnswer.Done())));
    }

    /** Answers the questions that were held back. */
    public void publish(ClusterMap newer) {
        List<CompletableFuture<Message>> waiting;
        Message answer;
        synchronized (this) {
            answer = newer.epoch().equals(map.epoch()) ? new MetaResponse.MapUnchanged() : new MetaResponse.MapIs(newer);
            map = newer;
            waiting = List.copyOf(heldMaps);
            heldMaps.clear();
        }
        waiting.forEach(held -> held.complete(answer));
    }

    /** Its leader ends, and with it the questions that were held back. */
    void loseLeader() {
        List<CompletableFuture<Message>> waiting;
        synchronized (this) {
            down = true;
            waiting = List.copyOf(heldMaps);
            heldMaps.clear();
        }
        waiting.forEach(held -> held.complete(new MetaResponse.Failed(MetaError.NOT_LEADER, "leadership was lost")));
    }

    /** What the last heartbeat said of the disk. */
    public synchronized Optional<DiskReport> lastReport(DiskId disk) {
        return heartbeats.isEmpty()
                ? Optional.empty()
                : heartbeats.getLast().disks().stream().filter(report -> report.disk().equals(disk)).findFirst();
    }

    public synchronized int heldMaps() { return heldMaps.size(); }

    public synchronized <M extends Mutation> List<M> told(Class<M> type) {
        return told.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static CompletableFuture<Message> done(Message message) { return CompletableFuture.completedFuture(message); }

    @Override
    public void close() {}
}
