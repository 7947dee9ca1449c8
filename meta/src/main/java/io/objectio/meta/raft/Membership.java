package io.objectio.meta.raft;

import io.objectio.common.id.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who is in the group, and changes of that: one at a time, each a compare-and-set on the list as it was, and a newcomer catches up before it
 * votes. All but {@link #isMember} and {@link #lives} only at the leader.
 *
 * <p>Arguments that cannot be met end with an IllegalArgumentException that a person can read. Threads: any.
 */
final class Membership {
    static final int MAX_MEMBERS = 5;
    /** A member that the leader has heard of within this time is alive. */
    private static final Duration ALIVE = Duration.ofSeconds(3);
    /** A newcomer that has not caught up by then asks again; the next change does not wait for it for ever. */
    private static final Duration CHANGE = Duration.ofSeconds(40);
    /** A change that waited for another one must not begin on the thread that ends that one: Ratis holds locks there. */
    private static final Executor OWN_THREAD = task -> Thread.ofVirtual().name("meta-membership").start(task);
    /** Ratis' words for the two ways in which a hand-over fails as it begins; it has no type for them. */
    private static final List<String> NEVER_ENDED = List.of("COMPLETED_EXCEPTIONALLY", "NULL_LOG_APPENDER");
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final Identity self;
    private final RaftTimeouts timeouts;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private volatile boolean wasMember;
    /** Whom the last change was to take in. */
    private volatile Optional<RaftPeerId> added = Optional.empty();
    /** Lives that this process has given out: not every one of them became a member. */
    private final Map<NodeId, Integer> given = new HashMap<>();
    /** Ends when the last change that was begun has ended, well or not. */
    private CompletableFuture<Void> lastChange = CompletableFuture.completedFuture(null);

    Membership(RaftServer server, RaftServer.Division division, Identity self, RaftTimeouts timeouts) {
        this.timeouts = timeouts;
        this.server = server;
        this.division = division;
        this.self = self;
    }

    /** Is this node in the configuration as it knows it? */
    boolean isMember() {
        boolean now = division.getRaftConf().getPeer(server.getId()) != null;
        wasMember |= now;
        return now;
    }

    /** Was this node in the configuration since it started, and is not any more? */
    boolean isRemoved() { return !isMember() && wasMember; }

    /**
     * What a node needs to make its folder; refused while a member of that name is alive. One that is dead is taken out first: its next life mostly has
     * the same address, and would be sent what is meant for the earlier one, from a group that does not know it.
     */
    synchronized CompletableFuture<Invitation> invite(NodeId node) {
        Optional<RaftPeer> present = find(node);
        if (present.isPresent() && alive(present.get())) {
            throw new IllegalArgumentException(node + " is a member of this group and alive at " + present.get().getAddress()
                    + ". Two nodes must not have one id: stop the other one, or give this one another --node-id.");
        }
        if (present.isEmpty()) {
            refuseMoreThan(peers().size() + 1);
        }
        int before = Math.max(present.map(peer -> Identity.incarnationOf(peer.getId().toString())).orElse(0), given.getOrDefault(node, 0));
        // A node that was removed leaves no trace but the term, which grows with each leader.
        int incarnation = (int) Math.max(before + 1L, Math.min(Integer.MAX_VALUE, division.getInfo().getCurrentTerm()));
        given.put(node, incarnation);
        CompletableFuture<Void> gone = lastChange.thenComposeAsync(
                _ -> find(node).map(earlier -> change(without(earlier), "take out " + earlier.getId() + ", whose next life comes"))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)),
                OWN_THREAD);
        lastChange = gone.handle((_, _) -> null);
        return gone.thenApply(_ -> {
            log.info("metadata node invited node={} incarnation={}", node, incarnation);
            return new Invitation(self.cluster(), self.group(), self.generation(), incarnation);
        });
    }

    private List<RaftPeer> without(RaftPeer leaving) { return peers().stream().filter(peer -> !peer.equals(leaving)).toList(); }

    private static void refuseMoreThan(int count) {
        if (count > MAX_MEMBERS) {
            throw new IllegalArgumentException("the group has " + (count - 1) + " members, and more than " + MAX_MEMBERS
                    + " only make every write slower. Remove one first: objectio-cli meta remove-peer NODE");
        }
    }

    /**
     * Takes a node in that was invited, in place of its earlier life if there is one. Ends when it is a member; again at any time. Waits for the
     * change that is under way.
     */
    synchronized CompletableFuture<Void> admit(RaftMemberConfig.Peer node, int incarnation) {
        CompletableFuture<Void> change = lastChange.thenComposeAsync(_ -> admitNow(node, incarnation), OWN_THREAD);
        lastChange = change.handle((_, _) -> null);
        return change;
    }

    private CompletableFuture<Void> admitNow(RaftMemberConfig.Peer node, int incarnation) {
        RaftPeerId id = RaftPeerId.valueOf(Identity.peerName(node.node(), incarnation));
        if (peers().stream().anyMatch(peer -> peer.getId().equals(id))) {
            return CompletableFuture.completedFuture(null);
        }
        Optional<RaftPeer> earlier = find(node.node());
        if (earlier.filter(peer -> Identity.incarnationOf(peer.getId().toString()) >= incarnation).isPresent()) {
            throw new IllegalArgumentException(
                    node.node() + " lives as " + earlier.get().getId() + " by now; this is an earlier life of it");
        }
        List<RaftPeer> next = new ArrayList<>(peers().stream().filter(peer -> !earlier.equals(Optional.of(peer))).toList());
        next.add(RaftPeer.newBuilder().setId(id).setAddress(node.address()).setClientAddress(node.rpcAddress()).build());
        refuseMoreThan(next.size());
        return change(next, "take in " + id + earlier.map(peer -> " in place of " + peer.getId()).orElse(""));
    }

    /**
     * Takes a member out; refused if too few of the rest are alive to go on. Asked to take out itself, the leader hands over and ends with NOT_LEADER:
     * Ratis would leave the group without a leader until an election, and close under a lock for which it then waits.
     */
    CompletableFuture<Void> remove(NodeId node, Duration handOver) {
        RaftPeer leaving = find(node)
                .orElseThrow(() -> new IllegalArgumentException("there is no member " + node + "; there are " + names()));
        List<RaftPeer> next = without(leaving);
        long alive = next.stream().filter(this::alive).count();
        if (alive * 2 <= next.size()) {
            throw new IllegalArgumentException("without " + node + " only " + alive + " of " + next.size()
                    + " members would be alive, which is no majority: nothing could be written any more. Bring another one back first.");
        }
        if (leaving.getId().equals(server.getId())) {
            return transfer(Optional.empty(), handOver).handle((_, failure) -> failure == null ? "it has" : "none took over; try again")
                    .thenCompose(end -> CompletableFuture.failedFuture(new ProposalFailed(ProposalFailed.Code.NOT_LEADER,
                            node + " has to hand leadership over before it is taken out, and " + end, Optional.empty())));
        }
        return change(next, "take out " + leaving.getId());
    }

    /** Lets another member lead; empty: the one that has most of the log. */
    CompletableFuture<Void> transfer(Optional<NodeId> to, Duration patience) {
        Optional<RaftPeer> next = to.map(node -> find(node)
                .orElseThrow(() -> new IllegalArgumentException("there is no member " + node + "; there are " + names())));
        if (next.isPresent() && next.get().getId().equals(server.getId())) {
            return CompletableFuture.completedFuture(null);
        }
        if (next.isPresent() && !alive(next.get())) {
            throw new IllegalArgumentException(to.get() + " does not answer, so it cannot lead");
        }
        RaftPeer successor = next.or(this::successor)
                .orElseThrow(() -> new IllegalArgumentException("no other member answers, so none can lead; there are " + names()));
        return handOver(Optional.of(successor), patience);
    }

    /** Stops leading. Without a successor only where none takes over: a leader that just steps down often wins the election that follows. */
    CompletableFuture<Void> resign(Duration patience) {
        return handOver(successor(), patience).exceptionallyCompose(_ -> handOver(Optional.empty(), patience));
    }

    private Optional<RaftPeer> successor() {
        Map<String, Long> synced = Followers.synced(division);
        Map<String, Long> silent = Followers.silentMillis(division);
        return peers().stream().filter(peer -> !peer.getId().equals(server.getId()) && alive(peer))
                .max(Comparator.<RaftPeer>comparingLong(peer -> synced.getOrDefault(peer.getId().toString(), -1L))
                        .thenComparingLong(peer -> -silent.getOrDefault(peer.getId().toString(), Long.MAX_VALUE)));
    }

    private CompletableFuture<Void> handOver(Optional<RaftPeer> next, Duration patience) {
        return submit(() -> server.transferLeadershipAsync(new TransferLeadershipRequest(client, server.getId(),
                division.getMemberId().getGroupId(), callIds.incrementAndGet(), next.map(RaftPeer::getId).orElse(null),
                patience.toMillis())),
                "hand leadership over").exceptionallyCompose(this::stepDownIfStuck);
    }

    /**
     * Ratis 3.3.1 sets no timer for a hand-over that fails as it begins, and forgets to end it: the leader would refuse every write until
     * the next election, which nothing else would bring about.
     */
    private CompletableFuture<Void> stepDownIfStuck(Throwable failure) {
        if (NEVER_ENDED.stream().noneMatch(failure.toString()::contains)) {
            return CompletableFuture.failedFuture(failure);
        }
        log.warn("the leader of the metadata steps down: the member that was to lead cannot be reached peer={}", server.getId());
        return handOver(Optional.empty(), ALIVE).thenCompose(_ -> CompletableFuture.failedFuture(new ProposalFailed(
                ProposalFailed.Code.INDETERMINATE, "the member that was to lead cannot be reached; the group elects a leader anew",
                Optional.empty())));
    }

    private CompletableFuture<Void> change(List<RaftPeer> next, String what) {
        Optional<String> newcomer = newcomer();
        if (newcomer.isPresent()) {
            giveUpIfGone(newcomer.get(), next);
            return CompletableFuture.failedFuture(new ProposalFailed(ProposalFailed.Code.BUSY,
                    newcomer.get() + " is being taken in, and the group changes by one node at a time", Optional.empty()));
        }
        added = next.stream().filter(peer -> !peers().contains(peer)).map(RaftPeer::getId).findFirst();
        log.info("metadata group changes: {} members={}", what, next);
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInCurrentConf(List.copyOf(peers())).setServersInNewConf(next)
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET).build();
        return submit(() -> server.setConfigurationAsync(new SetConfigurationRequest(client, server.getId(),
                division.getMemberId().getGroupId(), callIds.incrementAndGet(), arguments)), what);
    }

    /** Ratis does so only when nothing is written, and nothing else than the end of a term calls a change off. That is worth it where another one waits. */
    private void giveUpIfGone(String newcomer, List<RaftPeer> wanted) {
        long silent = Followers.silentMillis(division).getOrDefault(newcomer, 0L);
        if (silent > timeouts.newcomer().toMillis() && wanted.stream().noneMatch(peer -> peer.getId().toString().equals(newcomer))) {
            log.warn("the leader of the metadata steps down to give up a node that was joining peer={} silentMillis={}", newcomer, silent);
            var _ = handOver(Optional.empty(), ALIVE);
        }
    }

    private interface Call {
        CompletableFuture<RaftClientReply> start() throws IOException;
    }

    private static CompletableFuture<Void> submit(Call call, String what) {
        try {
            return call.start().orTimeout(CHANGE.toSeconds(), TimeUnit.SECONDS).handle((reply, failure) -> {
                if (failure == null && reply.isSuccess()) {
                    log.info("done: {}", what);
                    return null;
                }
                Throwable why = failure == null ? reply.getException() : failure;
                log.info("not done: {} reason={}", what, String.valueOf(why));
                throw new CompletionException(ChangeFailure.of(what, why));
            });
        } catch (IOException e) {
            log.info("not begun: {} reason={}", what, e.toString());
            return CompletableFuture.failedFuture(ChangeFailure.of(what, e));
        }
    }

    private Collection<RaftPeer> peers() { return division.getRaftConf().getCurrentPeers(); }

    List<String> lives() { return peers().stream().map(peer -> peer.getId().toString()).toList(); }

    List<String> addresses() {
        return peers().stream().flatMap(peer -> Stream.of(peer.getAddress(), peer.getClientAddress())).filter(Objects::nonNull).toList();
    }

    private Optional<RaftPeer> find(NodeId node) {
        return peers().stream().filter(peer -> Identity.nodeName(peer.getId().toString()).equals(node.name())).findFirst();
    }

    private List<String> names() { return peers().stream().map(peer -> Identity.nodeName(peer.getId().toString())).sorted().toList(); }

    private boolean alive(RaftPeer peer) {
        return peer.getId().equals(server.getId())
                || Followers.silentMillis(division).getOrDefault(peer.getId().toString(), Long.MAX_VALUE) <= ALIVE.toMillis();
    }

    /** The peer that this leader brings up to date, to take it in afterwards. It has no vote yet. */
    Optional<String> newcomer() {
        return added.filter(id -> division.getRaftConf().getPeer(id) == null).map(RaftPeerId::toString)
                .filter(peer -> Followers.silentMillis(division).containsKey(peer));
    }
}
