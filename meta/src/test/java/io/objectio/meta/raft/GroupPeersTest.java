package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;

class GroupPeersTest {
    private static final RaftMemberConfig.Peer SELF = new RaftMemberConfig.Peer(new NodeId("meta2"), "127.0.0.1:1", "local:meta2");
    private static final RaftMemberConfig.Peer OTHER = new RaftMemberConfig.Peer(new NodeId("meta1"), "127.0.0.1:2", "local:meta1");
    private final RaftMemberConfig config = new RaftMemberConfig(SELF, Path.of("x"), new RaftMemberConfig.Begin.Not(), Optional.empty(),
            "127.0.0.1", 1, RaftTimeouts.DEFAULT, Optional.empty(), List.of());

    /** Killed between the leader's snapshot and its admission, it did not start again: Ratis refused a group without the member itself. */
    @Test
    void newcomerWhoseSnapshotKnowsTheGroupWithoutItWaitsToBeTakenIn() throws Exception {
        Identity newcomer = new Identity(new ClusterId(1, 2), SELF.node(), new Invitation(new ClusterId(1, 2), new UUID(3, 4), 1, 5), true);
        RaftPeer one = GroupPeers.peer(OTHER, "meta1@1");
        RaftPeer earlierLife = GroupPeers.peer(SELF, "meta2@4");
        RaftPeer itself = GroupPeers.peer(SELF, "meta2@5");

        assertThat(GroupPeers.of(newcomer, Optional.of(configuration(one, earlierLife)), config)).isEmpty();
        assertThat(GroupPeers.of(newcomer, Optional.of(configuration(one, itself)), config)).containsExactly(one, itself);
    }

    private static byte[] configuration(RaftPeer... peers) {
        RaftConfigurationProto.Builder proto = RaftConfigurationProto.newBuilder();
        for (RaftPeer peer : peers) {
            proto.addPeers(peer.getRaftPeerProto());
        }
        return proto.build().toByteArray();
    }
}
