package io.objectio.protocol.rpc;

import io.objectio.common.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A drill: for a while a node answers nobody and reaches nobody, while its connections stay open, as if its host had lost its power. The timer is here,
 * so it ends whatever became of who began it. Any thread.
 */
public final class Silence {
    private final Scheduler scheduler;
    private final Set<CompletableFuture<Message>> unanswered = ConcurrentHashMap.newKeySet();
    private Optional<Scheduler.Cancellable> end = Optional.empty();
    private volatile boolean silent;

    public Silence(Scheduler scheduler) { this.scheduler = scheduler; }

    /** Begins it, or lets it go on for so long from now. What is being answered already still is. */
    public synchronized void begin(Duration duration) {
        end.ifPresent(Scheduler.Cancellable::cancel);
        silent = true;
        end = Optional.of(scheduler.schedule(duration, this::end));
    }

    private synchronized void end() {
        silent = false;
        end = Optional.empty();
        List.copyOf(unanswered).forEach(call -> call.completeExceptionally(cutOff()));
        unanswered.clear();
    }

    private static RpcException cutOff() { return new RpcException(RpcException.Code.UNREACHABLE, "this node is silent for a drill"); }

    /** The node's own calls reach nobody meanwhile. Closing is left to the given one's owner. */
    public Rpc outgoing(Rpc rpc) {
        return new Rpc() {
            @Override
            public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
                if (!silent) {
                    return rpc.call(address, request, deadline);
                }
                request.payload().release();
                return CompletableFuture.failedFuture(cutOff());
            }

            @Override
            public void close() {}
        };
    }

    /** Calls of others stay without an answer meanwhile. */
    public RpcHandler incoming(RpcHandler handler) {
        return new RpcHandler() {
            @Override
            public CompletionStage<Message> handle(Message request, RpcPeer peer) {
                if (!silent) {
                    return handler.handle(request, peer);
                }
                request.payload().release();
                CompletableFuture<Message> never = new CompletableFuture<>();
                unanswered.add(never);
                if (!silent) {
                    never.completeExceptionally(cutOff());
                }
                return never;
            }

            @Override
            public boolean handsOver(Message request) { return handler.handsOver(request); }

            @Override
            public boolean isVital(Message request) { return handler.isVital(request); }

            @Override
            public void disconnected(RpcPeer peer) { handler.disconnected(peer); }
        };
    }
}
