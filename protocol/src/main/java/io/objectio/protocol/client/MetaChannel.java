package io.objectio.protocol.client;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.SessionId;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks one of the metadata nodes without waiting. Where it certainly did nothing, because it does not lead or cannot be reached, the next one is
 * asked at once, each of them once; after another failure the next question goes to the next node. For daemons whose changes are idempotent
 * by themselves (OSDs, repair managers): a question without answer may have had its effect, and is asked again when the asker likes. Threads: any.
 */
public final class MetaChannel {
    private static final Logger log = LoggerFactory.getLogger(MetaChannel.class);

    /** A question that has no answer; the cause was logged when it began. */
    public static final class NoAnswer extends Exception {
        private static final long serialVersionUID = 1;

        NoAnswer(String message) { super(message); }

        NoAnswer(String message, Throwable cause) { super(message, cause); }
    }

    private final Rpc rpc;
    private final MetaAddresses addresses;
    private final AtomicInteger current;
    private final AtomicBoolean answering;
    private final AtomicBoolean closed;
    private final Supplier<Optional<String>> obstacle;

    /** addresses: host:port of meta nodes, at least one. The network client stays the caller's. */
    public MetaChannel(Rpc rpc, List<String> addresses) {
        this.rpc = rpc;
        this.addresses = new MetaAddresses(addresses);
        this.current = new AtomicInteger();
        this.answering = new AtomicBoolean(true);
        this.closed = new AtomicBoolean();
        this.obstacle = Optional::empty;
    }

    private MetaChannel(MetaChannel shared, Supplier<Optional<String>> obstacle) {
        this.rpc = shared.rpc;
        this.addresses = shared.addresses;
        this.current = shared.current;
        this.answering = shared.answering;
        this.closed = shared.closed;
        this.obstacle = obstacle;
    }

    /** The same channel, on which nothing is sent while there is an obstacle: that is the NoAnswer then. */
    public MetaChannel unless(Supplier<Optional<String>> obstacle) {
        return new MetaChannel(this, obstacle);
    }

    /** The answer if it is of that type; NoAnswer otherwise. */
    public <A extends Message> CompletableFuture<A> ask(MetaRequest request, Class<A> type, Duration deadline) {
        CompletableFuture<A> result = new CompletableFuture<>();
        obstacle.get().ifPresentOrElse(why -> result.completeExceptionally(new NoAnswer(why)),
                () -> ask(request, type, deadline, 1, result));
        return result;
    }

    private <A extends Message> void ask(MetaRequest request, Class<A> type, Duration deadline, int tries, CompletableFuture<A> result) {
        int asked = current.get();
        String address = addresses.get(asked);
        then(rpc.call(address, request, deadline), (answer, failure) -> {
            if (answer != null && type.isInstance(answer)) {
                state(true, address, "");
                result.complete(type.cast(answer));
                return;
            }
            String why;
            if (answer == null) {
                why = String.valueOf(failure == null ? "no answer" : failure.getMessage());
            } else if (answer instanceof MetaResponse.LeaderIs leader) {
                addresses.learn(leader);
                why = "the leader is at " + leader.address();
            } else {
                answer.payload().release();
                why = answer instanceof MetaResponse.Failed(MetaError error, String message)
                        ? error + ": " + message
                        : "answered " + answer.getClass().getSimpleName();
            }
            current.compareAndSet(asked, (asked + 1) % addresses.size());
            if (tries < addresses.size() && nothingDone(answer, failure)) {
                ask(request, type, deadline, tries + 1, result);
                return;
            }
            state(false, address, why);
            String what = request.getClass().getSimpleName() + " to " + address + ": " + why;
            result.completeExceptionally(failure == null ? new NoAnswer(what) : new NoAnswer(what, failure));
        });
    }

    private static boolean nothingDone(@Nullable Message answer, @Nullable Throwable failure) {
        return failure instanceof RpcException unsent
                ? unsent.code() == RpcException.Code.UNREACHABLE
                : answer instanceof MetaResponse.LeaderIs || (answer instanceof MetaResponse.Failed(MetaError error, var _)
                        && (error == MetaError.NOT_LEADER || error == MetaError.NO_QUORUM));
    }

    /** The newest map. While that is the known one, meta holds its answer back for so long. The deadline is for each of two questions at most. */
    public CompletableFuture<ClusterMap> map(Optional<ClusterMap> known, Duration wait, Duration deadline) {
        return ask(new MetaRequest.GetMap(known.map(ClusterMap::epoch), (int) wait.toMillis()), MetaResponse.OfMap.class, deadline)
                .thenCompose(answer -> MapAnswers.map(answer, known).map(CompletableFuture::completedFuture)
                        .orElseGet(() -> ask(new MetaRequest.GetMap(Optional.empty(), 0), MetaResponse.MapIs.class, deadline)
                                .thenApply(MetaResponse.MapIs::map)));
    }

    /** A failure is only logged: a notice is sent again for as long as it is true. */
    public void tell(MetaRequest.Notice notice) {
        var _ = ask(notice, MetaResponse.Noted.class, MetaRequest.Notice.EVERY);
    }

    /** The answer of apply to a change that is idempotent by itself. */
    public CompletableFuture<MutationAnswer> submit(Mutation mutation, Duration deadline) {
        return ask(new MetaRequest.Submit(SessionId.NONE, 0, 0, mutation), MetaResponse.Submitted.class, deadline)
                .thenApply(MetaResponse.Submitted::answer);
    }

    /** Does something with the outcome, value or failure; what it throws itself is logged. */
    public static <T> void then(CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> action) {
        CompletableFuture<Boolean> _ = future.handle((value, failure) -> {
            try {
                action.accept(value, failure);
                return true;
            } catch (RuntimeException e) {
                log.error("answer of meta was not handled", e);
                return false;
            }
        });
    }

    /** What has no answer from here on says nothing about meta. */
    public void close() { closed.set(true); }

    private void state(boolean now, String address, String why) {
        if (!closed.get() && answering.compareAndSet(!now, now)) {
            if (now) {
                log.info("meta before=silent after=answering address={}", address);
            } else {
                log.warn("meta before=answering after=silent address={} cause={}", address, why);
            }
        }
    }
}
