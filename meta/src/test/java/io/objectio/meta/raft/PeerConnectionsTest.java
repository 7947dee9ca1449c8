package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.objectio.common.time.SystemScheduler;
import io.objectio.meta.raft.Members.Member;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerConnectionsTest {
    /** It never stands for election, however busy the machine is: as a leader it would not probe. */
    private static Member startFollower(Path root, RaftMemberConfig config) throws Exception {
        return Members
                .start(Members.config(root, config.self(), config.begin(), new RaftTimeouts(Duration.ofHours(1), Duration.ofHours(2))));
    }

    @Test
    @DisplayName("followers know before an election that they would not get each other's votes, and when they would again")
    void findsACutBetweenTwoFollowers(@TempDir Path root) throws Exception {
        List<RaftMemberConfig> group = Members.group(root, 3);
        try (Member leader = Members.start(group.get(0));
                Member caller = startFollower(root, group.get(1));
                Member deaf = startFollower(root, group.get(2));
                SystemScheduler timer = new SystemScheduler("faults")) {
            Members.leader(List.of(leader));

            deaf.raft().partition().begin(List.of(caller.raft().node()), Duration.ofHours(1), timer);
            Members.await("the cut is found", () -> !caller.raft().unreached().isEmpty());
            assertThat(caller.raft().unreached()).containsExactly(deaf.raft().node().name());
            assertThat(deaf.raft().unreached()).isEmpty();

            deaf.raft().partition().begin(List.of(), Duration.ofHours(1), timer);
            Members.await("its end is found", () -> caller.raft().unreached().isEmpty());
        }
    }

    @Test
    @DisplayName("a connection on which nothing comes back is made anew, which neither Ratis nor gRPC would do")
    void givesUpASilentConnection(@TempDir Path root) throws Exception {
        List<RaftMemberConfig> group = Members.group(root, 2);
        try (ServerSocket silent = new ServerSocket(group.getLast().port(), 0, InetAddress.getLoopbackAddress());
                Member _ = Members.start(group.getFirst())) {
            silent.setSoTimeout(20_000);
            try (Socket _ = silent.accept()) {
                assertThatCode(() -> silent.accept().close()).as("a second connection").doesNotThrowAnyException();
            }
        }
    }
}
