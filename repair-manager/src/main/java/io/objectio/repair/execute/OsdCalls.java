package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.DiskId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A worker's calls to OSDs. Those to one that is DOWN end when the map says so, as if their deadline had passed: a frozen OSD keeps its connections, and
 * its calls would keep the tasks that are needed to rebuild its shards. Threads: any.
 */
final class OsdCalls implements Rpc {
    private final Rpc rpc;
    @SuppressWarnings("UndefinedEquals") // each call is itself and no other
    private final Map<CompletableFuture<Message>, DiskId> open = new ConcurrentHashMap<>();

    /** The rpc stays the caller's. */
    OsdCalls(Rpc rpc) { this.rpc = rpc; }

    @Override
    @SuppressWarnings("CollectionUndefinedEquality") // each call is itself and no other
    public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
        CompletableFuture<Message> result = new CompletableFuture<>();
        open.put(result, ((OsdRequest) request).disk());
        CompletableFuture<Message> _ = rpc.call(address, request, deadline).whenComplete((answer, failure) -> {
            open.remove(result);
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.complete(answer)) {
                answer.payload().release();
            }
        });
        return result;
    }

    /** What hangs on those calls runs on this thread. */
    void giveUpOnDown(ClusterMap map) {
        open.forEach((call, disk) -> map.disk(disk).map(DiskRow::osd).flatMap(map::osd).filter(osd -> osd.state() == OsdState.DOWN)
                .ifPresent(osd -> call.completeExceptionally(
                        new RpcException(RpcException.Code.DEADLINE, osd.id() + " is DOWN and has not answered; it may have been done"))));
    }

    @Override
    public void close() {}
}
