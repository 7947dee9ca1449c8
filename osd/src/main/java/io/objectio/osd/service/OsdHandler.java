package io.objectio.osd.service;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardRead;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.ReadCell;
import io.objectio.protocol.osd.OsdRequest.WriteCell;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.OsdResponse.Refused;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.RpcHandler;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Answers every request to an OSD. A damaged shard is answered CORRUPT and left where it is: its good granules may be the last source of a
 * blob, so it is replaced only by the repair that has its bytes at hand.
 *
 * <p>Threads: event loops call; nothing waits. Ownership: a request's payload goes to the store or is released here, in every outcome.
 */
public final class OsdHandler implements RpcHandler {
    static final int MAX_VERIFY = 256;

    private final Disks disks;
    private final CellWrites writes;
    private final ShardVerifier verifier;
    private final Services services;
    private final ForegroundWatch foreground;

    /** Who does what is not done by a disk's store alone. */
    public record Services(Rebuilder rebuilder, DiskControl control, ScrubControl scrubs, IntSupplier generation,
            Supplier<OsdResponse.Glanced> glance) {}

    public OsdHandler(Disks disks, WriteFence fence, Services services, Ticker ticker, Scheduler scheduler) {
        this.disks = disks;
        this.writes = new CellWrites(fence);
        this.services = services;
        this.verifier = new ShardVerifier(scheduler);
        this.foreground = new ForegroundWatch(ticker);
    }

    /** How many shards are in the making; for tests and metrics. */
    public int openWrites() { return writes.count(); }

    /** Once a second: ends shards that their senders have forgotten. */
    public void tick() { writes.tick(); }

    @Override
    public boolean isVital(Message request) { return request instanceof OsdRequest.AbandonShard || request instanceof OsdRequest.Glance; }

    @Override
    public CompletionStage<Message> handle(Message request, RpcPeer peer) {
        if (!(request instanceof OsdRequest asked)) {
            request.payload().release();
            return failed(RpcException.Code.UNSUPPORTED, "an OSD does not know " + request.getClass().getSimpleName());
        }
        if (!OsdPermissions.allowed(asked, peer.role())) {
            request.payload().release();
            return failed(RpcException.Code.REFUSED, request.getClass().getSimpleName() + " is not for " + peer.role() + " " + peer.name());
        }
        if (asked instanceof OsdRequest.ControlDisk order) {
            return services.control().control(order).thenApply(response -> response);
        }
        if (asked instanceof OsdRequest.ArmFault order) {
            return services.control().fault(order).thenApply(response -> response);
        }
        if (asked instanceof OsdRequest.GetGeneration) {
            return done(generation());
        }
        if (asked instanceof OsdRequest.Glance) {
            return done(services.glance().get());
        }
        Optional<DiskStore> store = disks.find(asked.disk());
        if (store.isEmpty()) {
            request.payload().release();
            return CompletableFuture.completedFuture(absent(asked.disk()));
        }
        CompletableFuture<Message> answer = answer(store.get(), asked, peer).thenApply(response -> response);
        return peer.role() == RpcPeer.Role.GATEWAY ? foreground.measured(answer) : answer;
    }

    @Override
    public boolean handsOver(Message request) { return request instanceof ReadCell || request instanceof OsdRequest.ReadShards; }

    private CompletableFuture<? extends OsdResponse> answer(DiskStore store, OsdRequest request, RpcPeer peer) {
        return switch (request) {
            case WriteCell cell -> writes.accept(store, cell, peer.connection());
            case OsdRequest.AbandonShard(var disk, var shard) -> {
                writes.abandon(disk, shard, peer.connection());
                yield done(new OsdResponse.Abandoned());
            }
            case ReadCell read -> read(store, read, peer.role() == RpcPeer.Role.OSD);
            case OsdRequest.VerifyShards(_, var shards) -> shards.isEmpty() || shards.size() > MAX_VERIFY
                    ? done(badCount("VerifyShards", shards.size(), MAX_VERIFY))
                    : verifier.verify(store, shards);
            case OsdRequest.ListShards(_, var after, var limit, var lookAtFiles) -> {
                if (limit < 1 || limit > InventoryPage.MAX_LIMIT) {
                    yield done(badCount("ListShards", limit, InventoryPage.MAX_LIMIT));
                }
                yield store.stats().state() == DiskState.AWAY
                        ? done(Reasons.unavailable(DiskState.AWAY, store.stats().stateCause()))
                        : InventoryPage.read(store, after, limit, lookAtFiles);
            }
            case OsdRequest.ControlDisk order -> services.control().control(order);
            case OsdRequest.ArmFault order -> services.control().fault(order);
            case OsdRequest.GetGeneration() -> done(generation());
            case OsdRequest.Glance() -> done(services.glance().get());
            case OsdRequest.DescribeShard(_, var shard) -> store.describe(shard).thenApply(Reasons::of);
            case OsdRequest.RebuildShards rebuild -> rebuild(store, rebuild);
            case OsdRequest.SumBlob sum -> services.rebuilder().sum(sum);
            case OsdRequest.ReadShards(_, var shards) -> shards.isEmpty() || shards.size() > OsdRequest.MAX_READ_SHARDS
                    ? done(badCount("ReadShards", shards.size(), OsdRequest.MAX_READ_SHARDS))
                    : store.readSmall(shards).thenApply(Reasons::of);
            case OsdRequest.ControlScrub(_, var order) -> services.scrubs().control(store, order).thenApply(OsdResponse.ScrubIs::new);
        };
    }

    private OsdResponse generation() { return new OsdResponse.GenerationIs(services.generation().getAsInt()); }

    private CompletableFuture<OsdResponse> rebuild(DiskStore store, OsdRequest.RebuildShards request) {
        Optional<OsdResponse> wrong = services.rebuilder().wrong(request);
        if (wrong.isPresent()) {
            return done(wrong.get());
        }
        return services.rebuilder().rebuild(store, request.blobs())
                .map(results -> results.<OsdResponse>thenApply(
                        list -> new OsdResponse.Rebuilt(list, foreground.now(disks.open().stream().anyMatch(DiskStore::seeks)))))
                .orElseGet(() -> done(new Refused(Reason.BUSY, "this OSD has as many rebuilds as it takes at once")));
    }

    /** background: another OSD rebuilds or compares, and may wait. */
    private static CompletableFuture<OsdResponse> read(DiskStore store, ReadCell read, boolean background) {
        if (read.offset() < 0 || read.offset() % Crc.GRANULE_BYTES != 0 || read.length() < 1 || read.length() > OsdRequest.MAX_READ_BYTES) {
            return done(new Refused(Reason.BAD_REQUEST, "a read of " + read.length() + " bytes at " + read.offset() + " (1 to "
                    + OsdRequest.MAX_READ_BYTES + ", at a multiple of " + Crc.GRANULE_BYTES + ")"));
        }
        CompletableFuture<ShardRead> found = background
                ? store.readInBackground(read.shard(), read.offset(), read.length())
                : store.read(read.shard(), read.offset(), read.length());
        return found.thenApply(result -> Reasons.of(result, read.length()));
    }

    private OsdResponse absent(DiskId disk) {
        return disks.isAway(disk)
                ? new Refused(Reason.DISK_AWAY, "disk " + disk + " is not there now")
                : new Refused(Reason.UNKNOWN_DISK, "this OSD has no disk " + disk);
    }

    private static Refused badCount(String what, int count, int max) {
        return new Refused(Reason.BAD_REQUEST, what + " takes 1 to " + max + ", not " + count);
    }

    @Override
    public void disconnected(RpcPeer peer) {
        Object owner = writes.forget(peer.connection());
        for (DiskStore store : disks.open()) {
            store.abandonAll(owner);
        }
    }

    private static <T> CompletableFuture<T> done(T response) { return CompletableFuture.completedFuture(response); }

    private static CompletableFuture<Message> failed(RpcException.Code code, String message) {
        return CompletableFuture.failedFuture(new RpcException(code, message));
    }
}
