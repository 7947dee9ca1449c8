package io.objectio.gateway.cluster;

import io.objectio.common.time.Ticker;
import io.objectio.protocol.client.MetaAddresses;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks the members of meta one after another until one answers for good or the deadline is over; begins with the one that answered last, and pauses
 * when all were asked. Any thread; waits on the caller's.
 */
final class MetaChannel {
    private static final Duration ATTEMPT = Duration.ofSeconds(5);
    /** A member whose host lost its power or its network says nothing at all: the others are asked meanwhile, and one of them may lead by now. */
    private static final Duration SILENT = Duration.ofSeconds(1);
    private static final Set<MetaError> ELSEWHERE = Set.of(MetaError.NOT_LEADER, MetaError.NO_QUORUM, MetaError.BUSY,
            MetaError.INDETERMINATE);
    private static final long FIRST_PAUSE_MILLIS = 10;
    /** After a new leader was found nobody should have waited long for nothing. */
    private static final long MAX_PAUSE_MILLIS = 100;
    /** While one is still waited for: it may only be slow, with a thousand requests there, and the others are not to pay for that. */
    private static final long MAX_PAUSE_BESIDE_MILLIS = 500;

    /** What came: an answer, whether a try before it may have had an effect without being answered, and when the answered try began. */
    record Reply(MetaResponse response, boolean indeterminateBefore, long askedNanos) {}

    private final Rpc rpc;
    private final MetaAddresses addresses;
    private final Ticker ticker;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile int first;

    MetaChannel(Rpc rpc, List<String> addresses, Ticker ticker) {
        this.rpc = rpc;
        this.addresses = new MetaAddresses(addresses);
        this.ticker = ticker;
    }

    /** The request is repeated as it is, so it is one that may be. extra: how long the answer may be held back on purpose. */
    Reply call(MetaRequest request, Duration deadline, Duration extra) throws MetaUnavailableException, InterruptedException {
        return call(() -> request, deadline, extra);
    }

    /** The same with a question that is made for each try. */
    Reply call(Supplier<MetaRequest> question, Duration deadline, Duration extra) throws MetaUnavailableException, InterruptedException {
        OpenTries open = new OpenTries();
        try {
            return call(question, deadline, extra, open);
        } finally {
            open.leave();
        }
    }

    private Reply call(Supplier<MetaRequest> question, Duration deadline, Duration extra, OpenTries open)
            throws MetaUnavailableException, InterruptedException {
        long end = ticker.nanos() + deadline.toNanos();
        long pause = FIRST_PAUSE_MILLIS;
        boolean indeterminate = false;
        String why = "";
        int member = first;
        int tried = 0;
        Optional<OpenTries.Try> ended = Optional.empty();
        while (true) {
            long now = ticker.nanos();
            if (end - now <= 0) {
                throw new MetaUnavailableException("meta did not answer " + question.get().getClass().getSimpleName() + " within "
                        + deadline.toMillis() + " ms" + (why.isEmpty() ? "" : "; last: " + why));
            }
            if (ended.isEmpty()) {
                Duration left = Duration.ofNanos(end - now);
                if (!open.waitsFor(member)) {
                    open.add(new OpenTries.Try(member, now,
                            rpc.call(addresses.get(member), question.get(), shorter(left, ATTEMPT.plus(extra)))));
                }
                ended = open.ended(shorter(left, SILENT.plus(extra)));
            }
            if (ended.isEmpty()) {
                why = addresses.get(member) + " is silent";
            } else {
                String address = addresses.get(ended.get().member());
                try {
                    Message answer = ended.get().answer().get();
                    if (!(answer instanceof MetaResponse response)) {
                        answer.payload().release();
                        throw new MetaUnavailableException(address + " answered with " + answer.getClass().getSimpleName());
                    }
                    if (response instanceof MetaResponse.LeaderIs leader) {
                        addresses.learn(leader);
                        why = address + ": the leader is at " + leader.address();
                    } else if (response instanceof MetaResponse.Failed(var error, var message) && ELSEWHERE.contains(error)) {
                        why = address + " " + error + ": " + message;
                        indeterminate |= error == MetaError.INDETERMINATE;
                    } else {
                        first = response instanceof MetaResponse.Failed ? first : ended.get().member();
                        return new Reply(response, indeterminate || !open.none(), ended.get().askedNanos());
                    }
                } catch (ExecutionException e) {
                    why = RpcException.at(address, e.getCause());
                    indeterminate |= !(e.getCause() instanceof RpcException rpcFailure) || rpcFailure.code().mayHaveHappened();
                }
            }
            member = open.nextIdle(member, addresses.size());
            ended = Optional.empty();
            if (++tried % addresses.size() == 0) {
                ended = rest(open, pause);
                pause = Math.min(open.none() ? MAX_PAUSE_MILLIS : MAX_PAUSE_BESIDE_MILLIS, pause * 2);
            }
        }
    }

    /** All were asked. Who is waited for may answer meanwhile, which ends it. */
    private Optional<OpenTries.Try> rest(OpenTries open, long millis) throws InterruptedException, MetaUnavailableException {
        if (open.none()) {
            pause(millis);
            return Optional.empty();
        }
        Optional<OpenTries.Try> ended = open.ended(Duration.ofMillis(millis));
        pause(0);
        return ended;
    }

    private static Duration shorter(Duration one, Duration other) { return one.compareTo(other) < 0 ? one : other; }

    /** Waits; throws at once when the channel is closed. */
    void pause(long millis) throws InterruptedException, MetaUnavailableException {
        if (closed.await(millis, TimeUnit.MILLISECONDS)) {
            throw new MetaUnavailableException("this gateway is stopping");
        }
    }

    boolean open() { return closed.getCount() > 0; }

    void close() { closed.countDown(); }
}
