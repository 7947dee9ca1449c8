package io.objectio.meta.raft;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;

/**
 * Makes Ratis' connections to other members anew, which Ratis never does. After an outage TCP and gRPC try an old one again only after about as long
 * once more, up to two minutes, and neither entries nor votes pass until then. Nothing here waits.
 */
final class PeerConnections {
    private final RaftServer.Division division;
    private final RaftTimeouts timeouts;
    // Only the watch thread:
    private long leaderlessSince;
    private Duration patience;

    PeerConnections(RaftServer.Division division, RaftTimeouts timeouts, long nanos) {
        this.division = division;
        this.timeouts = timeouts;
        this.leaderlessSince = nanos;
        this.patience = timeouts.max().multipliedBy(2);
    }

    /** Renews all while no leader is found; less often after the first times, as a new one takes its time on a busy host. */
    void look(boolean led, long nanos) {
        if (led) {
            leaderlessSince = nanos;
            patience = timeouts.max().multipliedBy(2);
        } else if (nanos - leaderlessSince > patience.toNanos()) {
            leaderlessSince = nanos;
            patience = Collections.min(List.of(patience.multipliedBy(2), timeouts.max().multipliedBy(8)));
            renew(_ -> true);
        }
    }

    /** A follower that answers is left alone: it may be getting a snapshot, and Ratis needs 24 s to give one up. Any thread. */
    void reachedAgain(String node) {
        Map<String, Long> silent = Followers.silentMillis(division);
        renew(peer -> Identity.nodeName(peer).equals(node) && silent.getOrDefault(peer, Long.MAX_VALUE) > GroupStatus.SILENT_MILLIS);
    }

    /** What is on its way to these fails, and Raft sends it again. */
    private void renew(Predicate<String> peers) {
        var rpc = (RaftServerRpcWithProxy<?, ?>) division.getRaftServer().getServerRpc();
        division.getRaftConf().getAllPeers().stream().map(RaftPeer::getId)
                .filter(peer -> !peer.equals(division.getId()) && peers.test(peer.toString()))
                .forEach(peer -> Thread.ofVirtual().name("meta-reconnect").start(() -> {
                    // Otherwise Ratis gives the calls on each old connection three more seconds.
                    Thread.currentThread().interrupt();
                    rpc.getProxies().resetProxy(peer);
                }));
    }
}
