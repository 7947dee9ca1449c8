package io.objectio.meta.raft;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** What Ratis knows of the other members, by their peer names; little, unless this one leads. Any thread. */
final class Followers {
    private Followers() {}

    static Map<String, Long> silentMillis(RaftServer.Division division) {
        Map<String, Long> silent = new LinkedHashMap<>();
        division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()
                .forEach(other -> silent.put(other.getId().getId().toStringUtf8(), other.getLastRpcElapsedTimeMs()));
        return silent;
    }

    /** Without a newcomer, and without one that was taken out while this leader was elected: Ratis goes on calling that one for the whole term. */
    static Map<String, Long> onlyMembers(RaftServer.Division division, Map<String, Long> byPeer) {
        RaftConfiguration configuration = division.getRaftConf();
        return byPeer.entrySet().stream().filter(peer -> configuration.getPeer(RaftPeerId.valueOf(peer.getKey())) != null)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The members that a leader does not call any more: with a newcomer Ratis gives up each one whose appender has failed in this term. */
    static List<String> givenUp(RaftServer.Division division) {
        List<RaftPeerId> members = division.getRaftConf().getCurrentPeers().stream().map(RaftPeer::getId).toList();
        Map<String, Long> called = silentMillis(division);
        return members.stream().filter(peer -> !peer.equals(division.getId())).map(RaftPeerId::toString)
                .filter(peer -> !called.containsKey(peer)).toList();
    }

    static Map<String, Long> committed(RaftServer.Division division) {
        return division.getCommitInfos().stream()
                .collect(Collectors.toMap(info -> info.getServer().getId().toStringUtf8(), info -> info.getCommitIndex(), Math::max));
    }

    /** The last index that each has on its disk. A commit proves that too, where the acknowledgement was lost. */
    static Map<String, Long> synced(RaftServer.Division division) {
        // Ratis gives names and indices apart, in the same order unless the members change in between.
        List<String> peers = List.copyOf(silentMillis(division).keySet());
        long[] matched = division.getInfo().getFollowerMatchIndices();
        if (matched == null || matched.length != peers.size()) {
            return Map.of();
        }
        Map<String, Long> committed = committed(division);
        return IntStream.range(0, matched.length).boxed()
                .collect(Collectors.toMap(peers::get, i -> Math.max(matched[i], committed.getOrDefault(peers.get(i), -1L))));
    }

    /** Those that lack the entry of that index, and were heard within that time. */
    static List<String> behind(RaftServer.Division division, long index, Duration heard) {
        Map<String, Long> synced = synced(division);
        return silentMillis(division).entrySet().stream().filter(peer -> peer.getValue() <= heard.toMillis()).map(Map.Entry::getKey)
                .filter(peer -> synced.getOrDefault(peer, index) < index).toList();
    }
}
