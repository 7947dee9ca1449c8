package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.NodeId;
import io.objectio.common.time.SystemScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Taking a node in lasts minutes where the state is large. S52. */
@Timeout(90)
@Order(1)
class SlowNewcomerTest {
    @TempDir
    Path directory;

    private final List<Members.Member> members = new ArrayList<>();
    private final CompletableFuture<Void> diskGoesOn = new CompletableFuture<>();
    private RaftTimeouts timeouts = TestTimeouts.PATIENT;

    @AfterEach
    void close() throws IOException {
        diskGoesOn.complete(null);
        for (Members.Member member : members) {
            member.close();
            assertThat(member.faults()).isEmpty();
        }
    }

    /** In a folder that is named by a relative path, as people do. */
    private Members.Member start(RaftMemberConfig.Peer peer, RaftMemberConfig.Begin begin) throws Exception {
        members.add(Members.start(Members.config(Path.of("").toAbsolutePath().relativize(directory), peer, begin, timeouts)));
        return members.getLast();
    }

    private Members.Member leaderOf(int count) throws Exception {
        for (RaftMemberConfig config : Members.group(directory, count)) {
            start(config.self(), config.begin());
        }
        return Members.firstLeader(members);
    }

    private static void admitOneThatIsGone(Members.Member leader) throws IOException {
        var _ = leader.raft().admit(Members.peer("meta9"), 1);
        Members.await("it is called", () -> leader.raft().running().membership().newcomer().isPresent());
    }

    @Test
    void noCheckpointTakesAwayWhatANewcomerStillNeeds() throws Exception {
        Members.Member leader = leaderOf(1);
        // More chunks than the leader has buffers.
        IntStream.range(0, 200).mapToObj(i -> leader.put(("#" + i).repeat(15_000))).toList().forEach(CompletableFuture::join);
        long sent = leader.raft().checkpoint().get();
        leader.putNow("behind it");
        RunningMember<Long> running = leader.raft().running();
        AtomicLong nanos = new AtomicLong();
        Checkpointer checkpointer = new Checkpointer(running.server().getDivision(running.machine().getGroupId()),
                running.folder().groupFolder(running.identity().group()), nanos::get);
        RaftMemberConfig.Peer peer = Members.peer("meta2");
        Invitation invitation = leader.raft().invite(peer.node()).get();
        Members.Member newcomer = start(peer, new RaftMemberConfig.Begin.AsNewcomer(invitation));
        newcomer.state().beforeClose = diskGoesOn::join;
        CompletableFuture<Void> taken = leader.raft().admit(peer, invitation.incarnation());
        Members.await("it is shown", () -> leader.raft().status().syncing().equals(List.of("meta2")));
        Members.await("the snapshot arrives", newcomer.raft()::installs);

        nanos.set(Duration.ofHours(2).toNanos());
        checkpointer.look().get();
        assertThat(running.folder().checkpoints().list().getFirst().position().index()).isEqualTo(sent);

        diskGoesOn.complete(null);
        taken.get();
        checkpointer.look().get();
        assertThat(running.folder().checkpoints().list().getFirst().position().index()).isGreaterThan(sent);
        Members.await("it has all", () -> newcomer.state().commands().equals(leader.state().commands()));
    }

    @Test
    void aNewcomerThatIsGoneHoldsUpNoOtherChangeThoughWritesNeverPause() throws Exception {
        timeouts = new RaftTimeouts(Duration.ofMillis(250), Duration.ofMillis(500));
        admitOneThatIsGone(leaderOf(3));

        Members.await("another node is taken out", () -> {
            Members.Member leader = Members.leader(members);
            NodeId other = members.get((members.indexOf(leader) + 1) % 3).raft().node();
            return leader.put("write").thenComposeAsync(_ -> leader.raft().remove(other)).handle((_, failure) -> failure == null).join();
        });
    }

    @Test
    void aNewcomerHasNoSayInWhetherTheLeaderHasAMajority() throws Exception {
        Members.Member leader = leaderOf(3);
        List<Members.Member> followers = members.stream().filter(member -> !member.equals(leader)).toList();
        admitOneThatIsGone(leader);

        followers.getFirst().close();
        Members.await("one is down", () -> leader.raft().status().members().stream().anyMatch(member -> !member.healthy()));
        assertThat(leader.putNow("with two of three")).isEqualTo(1);
        assertThat(leader.raft().running().membership().newcomer()).contains("meta9@1");

        followers.getLast().close();
        assertThat(CompletableFuture.runAsync(() -> Members.await("it steps down", () -> !leader.raft().status().leading())))
                .as("long before the newcomer is given up").succeedsWithin(Duration.ofSeconds(10));
    }

    @Test
    void theOnlyMemberCanGoOnAloneWhenItsNewcomerIsLostAsItBeginsToCount() throws Exception {
        Members.Member leader = leaderOf(1);
        leader.putNow("before");
        long last = leader.raft().committed();
        RaftMemberConfig.Peer peer = Members.peer("meta2");
        Invitation invitation = leader.raft().invite(peer.node()).get();
        start(peer, new RaftMemberConfig.Begin.AsNewcomer(invitation)).raft().running().machine().beforeSync(index -> {
            if (index > last) {
                diskGoesOn.join();
            }
        });
        var _ = leader.raft().admit(peer, invitation.incarnation());
        Members.await("it counts", () -> leader.raft().peers().size() == 2);
        leader.close();

        Members.Member alone = start(Members.peer("meta1"), new RaftMemberConfig.Begin.AsSurvivor(false));

        alone.awaitReady();
        assertThat(alone.raft().peers()).hasSize(1);
        assertThat(alone.state().commands()).contains("before");
    }

    /** Ratis takes a member whose appender it has started again for a newcomer, and gives it up with the real one. */
    @Test
    void aNewcomerThatIsGivenUpTakesNoMemberWithIt() throws Exception {
        timeouts = new RaftTimeouts(Duration.ofMillis(250), Duration.ofMillis(500));
        Members.Member leader = leaderOf(3);
        ByteString group = leader.raft().running().machine().getGroupId().toByteString();
        AtomicBoolean failed = new AtomicBoolean();
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (_, _, sent) -> {
            if (sent[0] instanceof AppendEntriesRequestProto append && append.getServerRequest().getRaftGroupId().getId().equals(group)
                    && !failed.getAndSet(true)) {
                throw new IllegalStateException("an appender fails once");
            }
            return false;
        });
        try {
            Members.await("an appender has failed", failed::get);
        } finally {
            CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
        }
        assertThat(leader.raft().admit(Members.peer("meta9"), 1)).failsWithin(Duration.ofSeconds(30));

        Members.await("all get a write", () -> Members.leader(members).put("after").handle((_, _) -> members.stream()
                .allMatch(member -> member.state().commands().contains("after"))).join());
    }

    /** Ratis goes on sending to it for the whole term. */
    @Test
    void oneThatWasTakenOutDuringAnElectionHasNoSayEither() throws Exception {
        for (RaftMemberConfig config : Members.group(directory, 4)) {
            // The last one never stands: it would end as taken out, and its vote is needed.
            timeouts = new RaftTimeouts(timeouts.min(), members.size() < 3 ? timeouts.max() : Duration.ofDays(1));
            start(config.self(), config.begin());
        }
        Members.Member first = Members.firstLeader(members);
        Members.Member leaving = members.getLast();
        List<Members.Member> rest = members.stream().filter(member -> !member.equals(first) && !member.equals(leaving)).toList();
        first.putNow("before");
        long before = first.raft().committed();
        var _ = first.stallSyncsUntil(diskGoesOn);
        var _ = first.raft().remove(leaving.raft().node());
        Members.await("the change has begun", () -> rest.stream().allMatch(member -> member.raft().self().last().index() > before));
        try (SystemScheduler timer = new SystemScheduler("cut")) {
            members.forEach(member -> member.raft().partition().begin(List.of(first.raft().node()), Duration.ofHours(1), timer));
        }
        Members.leader(rest);

        leaving.close();
        // A new leader counts the silence of the first from one timeout on.
        long timeoutAndMore = 2 * TestTimeouts.PATIENT.max().toMillis() + 1_000;
        Members.await("it has been silent for long", () -> rest.stream().flatMap(member -> member.raft().status().members().stream())
                .anyMatch(member -> member.silentMillis() > timeoutAndMore));

        Members.await("two of three take a write", () -> Members.leader(rest).put("after").handle((_, failure) -> failure == null).join());
    }

    @Test
    void aChangeIsCalledOffWhenTheLeaderStopsSendingToTheNewcomer() throws Exception {
        Members.Member leader = leaderOf(1);
        IntStream.range(0, 400).mapToObj(_ -> leader.put("x".repeat(60_000))).toList().forEach(CompletableFuture::join);
        // The first segment has left the cache by now.
        Files.delete(LogFolder.segments(Folders.current(directory.resolve("meta1"))).getFirst().file());

        RaftMemberConfig.Peer peer = Members.peer("meta2");
        Invitation invitation = leader.raft().invite(peer.node()).get();
        start(peer, new RaftMemberConfig.Begin.AsNewcomer(invitation));

        assertThat(leader.raft().admit(peer, invitation.incarnation())).failsWithin(Duration.ofSeconds(10));
        assertThat(Members.leader(members).raft().peers()).containsExactly("meta1@1");
    }
}
