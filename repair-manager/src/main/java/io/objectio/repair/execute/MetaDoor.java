package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.client.MapAnswers;
import io.objectio.protocol.client.MetaAddresses;
import io.objectio.protocol.meta.Finding;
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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the members of meta one after another until the leader answers or the time is over. Everything asked here may be asked twice. Waits on the
 * caller's thread; any number of them.
 */
public final class MetaDoor {
    private static final Logger log = LoggerFactory.getLogger(MetaDoor.class);
    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final Duration ATTEMPT = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 500;
    private static final int MAX_FINDINGS = 1_000;

    private final Rpc rpc;
    private final MetaAddresses addresses;
    private final Ticker ticker;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile int first;
    /** All tasks want a new map at the same time, and that of a large cluster takes a while to make. */
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile ClusterMap map = new ClusterMap(new ClusterId(0, 0), new Epoch(0), List.of(), List.of(), List.of());

    /** addresses: of members of meta, one at least; who does not lead says so. The rpc stays the caller's. */
    public MetaDoor(Rpc rpc, List<String> addresses, Ticker ticker) {
        this.rpc = rpc;
        this.addresses = new MetaAddresses(addresses);
        this.ticker = ticker;
    }

    MetaResponse.RepairLeased lease(MetaRequest.LeaseRepair request) throws OutOfReachException, InterruptedException {
        MetaResponse answer = ask(request);
        if (answer instanceof MetaResponse.RepairLeased leased) {
            return leased;
        }
        throw unexpected(request, answer);
    }

    /** One try, at the member that answered last; also when the door is closed. */
    void leave(MetaRequest.LeaseRepair request, Duration within) throws OutOfReachException, InterruptedException {
        try {
            Message answer = rpc.call(addresses.get(first), request, within).get();
            answer.payload().release();
            if (!(answer instanceof MetaResponse.RepairLeased)) {
                throw unexpected(request, answer);
            }
        } catch (ExecutionException e) {
            throw new OutOfReachException(RpcException.at(addresses.get(first), e.getCause()));
        }
    }

    MetaResponse.RepairBlobs list(PgId pg, Optional<BlobId> after, int gone, int limit) throws OutOfReachException, InterruptedException {
        return blobs(new MetaRequest.ListRepairBlobs(pg, after, gone, limit));
    }

    MetaResponse.RepairBlobs get(PgId pg, List<BlobId> blobs) throws OutOfReachException, InterruptedException {
        return blobs(new MetaRequest.GetRepairBlobs(pg, blobs));
    }

    private MetaResponse.RepairBlobs blobs(MetaRequest request) throws OutOfReachException, InterruptedException {
        MetaResponse answer = ask(request);
        if (answer instanceof MetaResponse.RepairBlobs blobs) {
            return blobs;
        }
        throw unexpected(request, answer);
    }

    /** Hints: what does not fit into one request is left to the next read or scrub. */
    void report(List<Finding> findings) throws OutOfReachException, InterruptedException {
        if (!findings.isEmpty()) {
            MetaRequest request = new MetaRequest.ReportFindings(findings.subList(0, Math.min(findings.size(), MAX_FINDINGS)));
            MetaResponse answer = ask(request);
            if (!(answer instanceof MetaResponse.FindingsTaken)) {
                throw unexpected(request, answer);
            }
        }
    }

    /** What apply answered. Only for mutations that need no session. */
    MutationAnswer submit(Mutation mutation) throws OutOfReachException, InterruptedException {
        MetaRequest request = submitted(mutation);
        return switch (ask(request)) {
            case MetaResponse.Submitted(var answer) -> answer;
            case MetaResponse.Failed(var error, var message) -> new MutationAnswer.Refused(error, message);
            case MetaResponse other -> throw unexpected(request, other);
        };
    }

    /** Several that do not depend on each other, all under way at once; an answer for each, in order. */
    List<MutationAnswer> submitAll(List<Mutation> mutations) throws OutOfReachException, InterruptedException {
        if (mutations.isEmpty()) {
            return List.of();
        }
        List<MutationAnswer> answers = new ArrayList<>();
        List<CompletableFuture<Message>> calls = mutations.stream()
                .map(mutation -> rpc.call(addresses.get(first), submitted(mutation), ATTEMPT)).toList();
        for (int i = 0; i < calls.size(); i++) {
            Optional<MutationAnswer> answer = firstAnswer(calls.get(i));
            answers.add(answer.isPresent() ? answer.get() : submit(mutations.get(i)));
        }
        return List.copyOf(answers);
    }

    private static Optional<MutationAnswer> firstAnswer(CompletableFuture<Message> call) throws InterruptedException {
        try {
            Message answer = call.get();
            answer.payload().release();
            return answer instanceof MetaResponse.Submitted(var done) ? Optional.of(done) : Optional.empty();
        } catch (ExecutionException e) {
            log.debug("a mutation is submitted again", e);
            return Optional.empty();
        }
    }

    private static MetaRequest submitted(Mutation mutation) { return new MetaRequest.Submit(SessionId.NONE, 0, 0, mutation); }

    /** A map that has the group's row at least as new as this one. */
    ClusterMap mapWith(PgRow group) throws OutOfReachException, InterruptedException {
        ClusterMap known = map;
        boolean newEnough = known.pg(group.id()).filter(row -> row.epoch().compareTo(group.epoch()) >= 0).isPresent();
        return newEnough ? known : map(known.epoch().next());
    }

    /** A map that is not older than that. */
    ClusterMap map(Epoch atLeast) throws OutOfReachException, InterruptedException {
        if (map.epoch().compareTo(atLeast) < 0) {
            fetching.lockInterruptibly();
            try {
                if (map.epoch().compareTo(atLeast) < 0) {
                    fetchMap();
                }
            } finally {
                fetching.unlock();
            }
        }
        return map;
    }

    private void fetchMap() throws OutOfReachException, InterruptedException {
        ClusterMap found = MapAnswers.fetch(map, known -> {
            MetaRequest request = new MetaRequest.GetMap(known, 0);
            return switch (ask(request)) {
                case MetaResponse.OfMap answer -> answer;
                case MetaResponse other -> throw unexpected(request, other);
            };
        });
        if (found.epoch().compareTo(map.epoch()) > 0) {
            map = found;
        }
    }

    private static OutOfReachException unexpected(MetaRequest request, Message answer) {
        return new OutOfReachException("meta answered " + request.getClass().getSimpleName() + " with " + answer);
    }

    private MetaResponse ask(MetaRequest request) throws OutOfReachException, InterruptedException {
        long end = ticker.nanos() + WITHIN.toNanos();
        long pause = FIRST_PAUSE_MILLIS;
        String why = "";
        for (int member = first;; member++) {
            long left = end - ticker.nanos();
            if (left <= 0) {
                throw new OutOfReachException("meta did not answer " + request.getClass().getSimpleName() + " within " + WITHIN.toSeconds()
                        + " s; last: " + why);
            }
            String address = addresses.get(member);
            try {
                Message answer = rpc.call(address, request, Duration.ofNanos(Math.min(left, ATTEMPT.toNanos()))).get();
                if (answer instanceof MetaResponse.Failed(var error, var message) && again(error)) {
                    why = address + " " + error + ": " + message;
                } else if (answer instanceof MetaResponse.LeaderIs leader) {
                    addresses.learn(leader);
                    why = address + ": the leader is at " + leader.address();
                } else if (answer instanceof MetaResponse response) {
                    first = Math.floorMod(member, addresses.size());
                    return response;
                } else {
                    answer.payload().release();
                    why = address + " answered " + answer.getClass().getSimpleName();
                }
            } catch (ExecutionException e) {
                why = RpcException.at(address, e.getCause());
            }
            pause(pause);
            pause = Math.min(MAX_PAUSE_MILLIS, pause * 2);
        }
    }

    private static boolean again(MetaError error) {
        return switch (error) {
            case NOT_LEADER, NO_QUORUM, BUSY, INDETERMINATE -> true;
            default -> false;
        };
    }

    /** Waits; throws at once when the door is closed. */
    void pause(long millis) throws InterruptedException, OutOfReachException {
        if (closed.await(millis, TimeUnit.MILLISECONDS)) {
            throw new OutOfReachException("this repair manager is stopping");
        }
    }

    boolean open() { return closed.getCount() > 0; }

    /** Whoever waits gives up. */
    public void close() { closed.countDown(); }
}
