package io.objectio.meta.service;

import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.Caller;
import io.objectio.protocol.meta.MetaRequest.CutFromLeader;
import io.objectio.protocol.meta.MetaRequest.MembersClosed;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a leader that its followers hear and the daemons do not, which Raft has no reason to replace (decision 0051). It asks its followers who keeps asking
 * there, names those that it does not hear itself in {@code cluster status}, and lets such a follower lead if they are the most. It also names
 * followers that do not answer this, before they win an election. Any thread; nothing waits.
 */
final class LeaderReach {
    private static final Logger log = LoggerFactory.getLogger(LeaderReach.class);
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    /** A hand-over that fails holds writes up for seconds, and one that does not help would go round and round. */
    private static final Duration BETWEEN_HAND_OVERS = Duration.ofMinutes(1);
    /** Entries; writes wait while a successor catches up. */
    private static final long MAX_BEHIND = 1_000;
    /** In a row. A member that starts runs Raft a moment before it serves. */
    private static final int MISSES = 3;

    private final Supplier<GroupStatus> group;
    private final Function<NodeId, CompletableFuture<Void>> handOver;
    private final Rpc rpc;
    private final Callers callers;
    private final Notices notices;
    private final Ticker ticker;
    // Under this object's lock:
    /** When a member was last seen leading, or was asked to: the others come first. */
    private final Map<String, Long> hadItsTurn = new HashMap<>();
    /** Of the followers that Raft hears, and that did not answer last time. */
    private Map<String, Integer> misses = Map.of();
    private long ledTerm = -1;
    private long ledSince;
    private long nextHandOver;

    /** A follower, and who asks there and not here. */
    private record Reached(GroupStatus.Member member, boolean answered, List<Caller> unheard) {}

    LeaderReach(Supplier<GroupStatus> group, Function<NodeId, CompletableFuture<Void>> handOver, Rpc rpc, Callers callers, Notices notices,
            Ticker ticker) {
        this.group = group;
        this.handOver = handOver;
        this.rpc = rpc;
        this.callers = callers;
        this.notices = notices;
        this.ticker = ticker;
        this.nextHandOver = ticker.nanos();
    }

    /** Every {@link MetaRequest.Notice#EVERY}. The leader does the calling, as its own port may be closed to the followers too. */
    void tick() {
        GroupStatus status = group.get();
        notices.present(
                status.members().stream().filter(member -> status.leading() && member.healthy()).map(GroupStatus.Member::node).toList());
        if (!ledLongEnough(status)) {
            return;
        }
        List<CompletableFuture<Reached>> answers = status.members().stream().filter(member -> !member.leader() && member.healthy())
                .map(this::ask).toList();
        MetaChannel.then(CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)),
                (_, _) -> judge(status, answers.stream().map(CompletableFuture::join).toList()));
    }

    /** The daemons may still be looking for a new leader. */
    private synchronized boolean ledLongEnough(GroupStatus status) {
        long now = ticker.nanos();
        status.leader().ifPresent(leader -> hadItsTurn.put(leader, now));
        if (status.leading() && status.term() != ledTerm) {
            ledTerm = status.term();
            ledSince = now;
            misses = Map.of();
        }
        return status.leading() && now - ledSince >= Callers.SILENCE.toNanos();
    }

    /** A leader that is only slow or busy has its callers try elsewhere too, but hears them. Who does not answer is no successor. */
    private CompletableFuture<Reached> ask(GroupStatus.Member follower) {
        return rpc.call(follower.rpcAddress(), new MetaRequest.GetCallers(), DEADLINE)
                .handle((answer, _) -> answer instanceof MetaResponse.CallersAre(var there)
                        ? new Reached(follower, true, callers.unheard(there, ticker.nanos()))
                        : new Reached(follower, false, List.of()));
    }

    private synchronized void judge(GroupStatus status, List<Reached> followers) {
        nameClosed(status, followers);
        List<Caller> unheard = followers.stream().flatMap(one -> one.unheard().stream()).distinct().toList();
        if (unheard.isEmpty()) {
            return;
        }
        var _ = notices.take(RpcPeer.Role.META, status.leader().orElseThrow(), new CutFromLeader(unheard));
        long now = ticker.nanos();
        if (now - nextHandOver >= 0) {
            followers.stream()
                    .filter(one -> status.committed() - one.member().logIndex() <= MAX_BEHIND && callers.outnumber(one.unheard(), now))
                    .min(Comparator.comparingLong(one -> hadItsTurn.getOrDefault(one.member().node(), Long.MIN_VALUE)))
                    .ifPresent(successor -> giveWay(successor, now));
        }
    }

    private void nameClosed(GroupStatus status, List<Reached> followers) {
        misses = followers.stream().filter(one -> !one.answered()).map(one -> one.member().node())
                .collect(Collectors.toMap(node -> node, node -> misses.getOrDefault(node, 0) + 1, Math::max));
        List<String> closed = misses.keySet().stream().filter(node -> misses.getOrDefault(node, 0) >= MISSES).sorted().toList();
        if (!closed.isEmpty()) {
            var _ = notices.take(RpcPeer.Role.META, status.leader().orElseThrow(), new MembersClosed(closed));
        }
    }

    private void giveWay(Reached successor, long now) {
        String to = successor.member().node();
        nextHandOver = now + BETWEEN_HAND_OVERS.toNanos();
        hadItsTurn.put(to, now);
        log.warn(
                "this leader hands over, as daemons reach another member and not this one: look at firewall, routes and MTU to={} daemons={}",
                to, successor.unheard().stream().map(Caller::node).toList());
        var _ = handOver.apply(new NodeId(to)).exceptionally(failure -> {
            log.warn("the hand-over failed, and is tried again in a minute if they are still cut off to={} cause={}", to,
                    failure.getMessage());
            return null;
        });
    }
}
