package io.objectio.meta.raft;

import io.objectio.common.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Ratis' connections to the other members fit for use (decisions 0029 and 0053). Ratis makes a follower's only when it asks for votes, and never gives one up:
 * after an outage TCP and gRPC try it again only after about as long once more, up to two minutes. So a follower probes them, and what fails is made anew.
 * Any thread; nothing here waits.
 */
final class PeerConnections {
    /** A probe is a pre-vote for this term, which no candidate has. */
    static final long PROBE_TERM = -1;
    private static final Logger log = LoggerFactory.getLogger(PeerConnections.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    /** By then the leader knows of a member that is simply away. */
    private static final Duration UNREACHED = Duration.ofSeconds(10);

    private record Outage(long sinceNanos, boolean unreached) {}

    private final RaftServer.Division division;
    private final Ticker ticker;
    private final Set<RaftPeerId> probed = ConcurrentHashMap.newKeySet();
    private final Map<RaftPeerId, Outage> outages = new ConcurrentHashMap<>();
    // Only the watch thread:
    private long nextProbe;

    PeerConnections(RaftServer.Division division, Ticker ticker) {
        this.division = division;
        this.ticker = ticker;
        this.nextProbe = ticker.nanos();
    }

    /** The watch thread. A leader uses its connections all the time, and its probe could wait behind a snapshot. */
    void look(boolean leads) {
        if (ticker.nanos() - nextProbe < 0) {
            return;
        }
        nextProbe = ticker.nanos() + PERIOD.toNanos();
        List<RaftPeerId> peers = leads ? List.of() : others();
        outages.keySet().retainAll(peers);
        peers.stream().filter(probed::add).forEach(peer -> Thread.ofVirtual().name("meta-probe").start(() -> probe(peer)));
    }

    /** The nodes that this one could not have asked for their votes for ten seconds. */
    List<String> unreached() {
        return outages.entrySet().stream().filter(one -> one.getValue().unreached()).map(one -> Identity.nodeName(one.getKey().toString()))
                .sorted().toList();
    }

    /** A follower that answers is left alone: it may be getting a snapshot, and Ratis needs 24 s to give one up. */
    void reachedAgain(String node) {
        Map<String, Long> silent = Followers.silentMillis(division);
        others().stream()
                .filter(peer -> Identity.nodeName(peer.toString()).equals(node)
                        && silent.getOrDefault(peer.toString(), Long.MAX_VALUE) > GroupStatus.SILENT_MILLIS)
                .forEach(this::renew);
    }

    private void probe(RaftPeerId peer) {
        long sent = ticker.nanos();
        RaftRpcRequestProto.Builder envelope = RaftRpcRequestProto.newBuilder().setRequestorId(division.getId().toByteString())
                .setReplyId(peer.toByteString());
        try {
            rpc().requestVote(RequestVoteRequestProto.newBuilder().setServerRequest(envelope).setPreVote(true).setCandidateTerm(PROBE_TERM)
                    .build());
            Outage over = outages.remove(peer);
            if (over != null && over.unreached()) {
                log.info("metadata member can be asked for its vote again peer={}", peer);
            }
        } catch (IOException | RuntimeException e) {
            failed(peer, sent, e);
        } finally {
            probed.remove(peer);
        }
    }

    private void failed(RaftPeerId peer, long sentNanos, Exception cause) {
        if (division.getInfo().isLeader()) {
            return;
        }
        Outage outage = outages.computeIfAbsent(peer, _ -> new Outage(sentNanos, false));
        if (!outage.unreached() && ticker.nanos() - outage.sinceNanos() >= UNREACHED.toNanos()) {
            outages.put(peer, new Outage(outage.sinceNanos(), true));
            log.warn("metadata member cannot be asked for its vote: if it runs, look at the way to its Raft port peer={} cause={}", peer,
                    cause.getCause() == null ? cause.getMessage() : cause.getCause().getMessage());
        }
        renew(peer);
    }

    /** What is on its way there fails, a vote too, and Raft sends it again. */
    private void renew(RaftPeerId peer) {
        Thread.ofVirtual().name("meta-reconnect").start(() -> {
            // Otherwise Ratis gives the calls on each old connection three more seconds.
            Thread.currentThread().interrupt();
            rpc().getProxies().resetProxy(peer);
        });
    }

    private List<RaftPeerId> others() {
        return division.getRaftConf().getAllPeers().stream().map(RaftPeer::getId).filter(peer -> !peer.equals(division.getId())).toList();
    }

    private RaftServerRpcWithProxy<?, ?> rpc() { return (RaftServerRpcWithProxy<?, ?>) division.getRaftServer().getServerRpc(); }
}
