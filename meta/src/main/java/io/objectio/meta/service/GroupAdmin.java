package io.objectio.meta.service;

import io.objectio.common.config.Durations;
import io.objectio.common.id.NodeId;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.raft.MemberView;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes of the group of metadata nodes: what nodes ask on their way in, and what operators want. The latter waits: for virtual threads. */
final class GroupAdmin {
    private static final Logger log = LoggerFactory.getLogger(GroupAdmin.class);
    private static final Duration CALL = Duration.ofSeconds(3);
    private static final Duration PEER_ARRIVES = Duration.ofSeconds(30);
    private static final Duration SUCCESSOR_READY = Duration.ofSeconds(15);
    private static final Duration MAX_PARTITION = Duration.ofHours(24);
    private static final Duration LOOK = Duration.ofMillis(200);

    private final MetaLog metaLog;
    private final Callers callers;
    private final Rpc rpc;
    private final Scheduler scheduler;
    private final Ticker ticker;
    private final boolean faultSwitches;

    GroupAdmin(MetaLog metaLog, Callers callers, boolean faultSwitches, MetaService.Surroundings around) {
        this.faultSwitches = faultSwitches;
        this.metaLog = metaLog;
        this.callers = callers;
        this.rpc = around.rpc();
        this.scheduler = around.scheduler();
        this.ticker = around.ticker();
    }

    /** Never waits. */
    CompletionStage<MetaResponse> answer(MetaRequest.OfGroup request) {
        CompletableFuture<? extends MetaResponse> answer = switch (request) {
            case MetaRequest.Invite(var node) -> metaLog.member().invite(node)
                    .thenApply(invitation -> new MetaResponse.Invited(invitation.cluster(), invitation.group(), invitation.generation(),
                            invitation.incarnation()));
            case MetaRequest.Admit(var node, var incarnation, var raftAddress, var rpcAddress) ->
                metaLog.member().admit(new RaftMemberConfig.Peer(node, raftAddress, rpcAddress), incarnation)
                        .thenApply(_ -> new MetaResponse.Admitted());
            case MetaRequest.GetMember() -> CompletableFuture.completedFuture(self());
            case MetaRequest.GetDamage() ->
                CompletableFuture.completedFuture(new MetaResponse.DamageIs(metaLog.member().damage(), metaLog.ownTime()));
            case MetaRequest.GetCallers() ->
                CompletableFuture.completedFuture(new MetaResponse.CallersAre(callers.persistent(ticker.nanos())));
            case MetaRequest.GetDigest(var index) -> metaLog.digestAt(index, DivergedMembers.PATIENCE)
                    .thenApply(found -> found.<MetaResponse>map(digest -> new MetaResponse.DigestIs(index, digest))
                            .orElseGet(
                                    () -> new MetaResponse.Failed(MetaError.BUSY, "it has applied up to index " + metaLog.appliedIndex())));
        };
        return answer.<MetaResponse>thenApply(Function.identity()).exceptionally(failure -> MetaLog.failure(failure, true));
    }

    private MetaResponse.MemberIs self() {
        MemberView self = metaLog.member().self();
        return new MetaResponse.MemberIs(self.group(), self.generation(), self.peer(), self.led(), self.term(), self.last().term(),
                self.last().index(), metaLog.member().peers());
    }

    Message answer(AdminRequest.OfGroup request) throws InterruptedException {
        return switch (request) {
            case AdminRequest.AddPeer(var address) -> addPeer(address);
            case AdminRequest.RemovePeer remove -> removePeer(remove);
            case AdminRequest.TestPartition cut -> cut(cut, false);
            case AdminRequest.TransferLeader(var to) -> new HandOver(() -> handOver(to), metaLog.member()::status, this::pause).to(to);
        };
    }

    /** A cut is made on both sides: each member drops what comes from the other one. Told by a member, this node tells nobody else. */
    Message cut(AdminRequest.TestPartition order, boolean byMember) {
        String self = metaLog.member().self().node();
        if (!faultSwitches) {
            return new AdminResponse.GroupChanged(false,
                    "fault switches are off on " + self + ": they are for drills. A store that serves people"
                            + " does well without; [test] enabled = true in meta.toml turns them on");
        }
        if (order.millis() < 1 || order.millis() > MAX_PARTITION.toMillis()) {
            return new AdminResponse.GroupChanged(false, "a partition of " + order.millis() + " ms: at least 1 ms and at most "
                    + MAX_PARTITION.toHours() + " h");
        }
        if (!byMember) {
            List<GroupStatus.Member> members = metaLog.member().status().members();
            List<String> names = members.stream().map(GroupStatus.Member::node).toList();
            Optional<NodeId> stranger = order.nodes().stream().filter(node -> !names.contains(node.name())).findFirst();
            if (stranger.isPresent()) {
                return new AdminResponse.GroupChanged(false, stranger.get() + " is no metadata node of this cluster; there are "
                        + String.join(", ", names) + ". For an OSD there is: objectio-cli test fail-osd");
            }
            for (GroupStatus.Member member : members) {
                Optional<String> problem = member.node().equals(self) ? Optional.empty() : told(member, order);
                if (problem.isPresent()) {
                    return new AdminResponse.GroupChanged(false, problem.get() + ". Members that were told before it heal by themselves.");
                }
            }
        }
        metaLog.member().partition().begin(order.nodes(), Duration.ofMillis(order.millis()), scheduler);
        return new AdminResponse.GroupChanged(true, String.join(", ", order.nodes().stream().map(NodeId::name).toList())
                + " and the other metadata nodes hear nothing of each other for " + Durations.text(Duration.ofMillis(order.millis()))
                + "; it heals by itself.");
    }

    private Optional<String> told(GroupStatus.Member member, AdminRequest.TestPartition order) {
        try {
            return rpc.call(member.rpcAddress(), order, CALL).get() instanceof AdminResponse.GroupChanged(var done, var text) && !done
                    ? Optional.of(text)
                    : Optional.empty();
        } catch (ExecutionException e) {
            // Who does not answer takes part in nothing, and hears nothing either.
            log.info("a member was not told of the drill node={} cause={}", member.node(), String.valueOf(e.getMessage()));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    private Message addPeer(String address) throws InterruptedException {
        if (memberAt(address).isEmpty() && !answers(address)) {
            String leader = metaLog.member().status().members().stream().filter(GroupStatus.Member::leader)
                    .map(GroupStatus.Member::rpcAddress).findFirst().orElse("HOST:PORT");
            return new AdminResponse.GroupChanged(false, "Nothing answers at " + address + " yet. Start the node there:\n"
                    + "  objectio-meta --node-id N --join " + leader
                    + "\nIt is taken in when it is there and has caught up; until then nothing waits for it.");
        }
        long end = ticker.nanos() + PEER_ARRIVES.toNanos();
        while (memberAt(address).isEmpty() && ticker.nanos() < end) {
            pause();
        }
        return memberAt(address).map(node -> new AdminResponse.GroupChanged(true, node + " at " + address + " is a member."))
                .orElseGet(() -> new AdminResponse.GroupChanged(false, "A node answers at " + address + " and is not a member after "
                        + PEER_ARRIVES.toSeconds() + " s. Its log says why; it has to be started with --join."));
    }

    private Message removePeer(AdminRequest.RemovePeer request) {
        Message answer = removeHere(request.node());
        // It hands over to go itself. The successor needs a moment to be ready, and on a busy host it may lose its election.
        long end = ticker.nanos() + SUCCESSOR_READY.toNanos();
        while (request.node().equals(metaLog.member().node()) && ticker.nanos() < end && answer instanceof MetaResponse.Failed failed
                && (failed.error() == MetaError.NOT_LEADER || failed.error() == MetaError.NO_QUORUM)) {
            pause();
            answer = metaLog.leaderElsewhere().map(leader -> AdminService.forward(rpc, leader, request).join())
                    .orElseGet(() -> removeHere(request.node()));
        }
        return answer;
    }

    private Optional<MetaResponse> handOver(Optional<NodeId> to) {
        return metaLog.member().transferLeadership(to).<Optional<MetaResponse>>thenApply(_ -> Optional.empty())
                .exceptionally(failure -> Optional.of(MetaLog.failure(failure, true))).join();
    }

    private Message removeHere(NodeId node) {
        return metaLog.member().remove(node)
                .<Message>thenApply(
                        _ -> new AdminResponse.GroupChanged(true,
                                node + " is no member any more; what it holds in its folder is of no use to it."))
                .exceptionally(failure -> MetaLog.failure(failure, true)).join();
    }

    private void pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        scheduler.schedule(LOOK, () -> over.complete(null));
        over.join();
    }

    private Optional<String> memberAt(String address) {
        return metaLog.member().status().members().stream().filter(member -> member.rpcAddress().equals(address))
                .map(GroupStatus.Member::node).findFirst();
    }

    private boolean answers(String address) throws InterruptedException {
        try {
            return rpc.call(address, new MetaRequest.GetMember(), CALL).get() instanceof MetaResponse.MemberIs;
        } catch (ExecutionException e) {
            return false;
        }
    }
}
