package io.objectio.meta.raft;

import static io.objectio.meta.raft.TestTimeouts.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.ClusterAuthority;
import io.objectio.common.tls.NodeName;
import io.objectio.common.tls.NodeTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group that begins with one member and changes while it works. S47, S51, S52, S53. */
@Order(1)
class MembershipTest {
    @TempDir
    Path directory;
    private final List<Members.Member> members = new ArrayList<>();
    private Members.Member first;

    @BeforeEach
    void start() throws Exception {
        RaftMemberConfig.Peer peer = Members.peer("meta1");
        first = Members
                .start(Members.config(directory, peer, new RaftMemberConfig.Begin.AsGroup(List.of(peer), Optional.empty()), PATIENT));
        members.add(first);
        first.awaitReady();
        for (int i = 0; i < 50; i++) {
            first.putNow("early " + i);
        }
    }

    @AfterEach
    void close() throws Exception {
        for (Members.Member member : members) {
            assertThat(member.faults()).isEmpty();
            member.close();
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception { return future.get(30, TimeUnit.SECONDS); }

    private Members.Member leader() { return Members.leader(members); }

    private Members.Member join(RaftMemberConfig.Peer peer, Path folder) throws Exception {
        Invitation invitation = get(leader().raft().invite(peer.node()));
        Members.Member newcomer = Members
                .start(Members.config(folder, peer, new RaftMemberConfig.Begin.AsNewcomer(invitation), PATIENT));
        members.add(newcomer);
        assertThat(newcomer.raft().isMember()).as("before it is taken in").isFalse();
        get(leader().raft().admit(peer, invitation.incarnation()));
        newcomer.awaitReady();
        return newcomer;
    }

    @Test
    void growsToThreeAndLosesItsFirstLeader() throws Exception {
        join(Members.peer("meta2"), directory);
        join(Members.peer("meta3"), directory);
        first.putNow("with three");
        assertThat(leader().raft().status().members()).extracting(GroupStatus.Member::node).containsExactlyInAnyOrder("meta1", "meta2",
                "meta3");

        members.remove(first);
        first.close();
        assertThat(leader().putNow("without the first")).isEqualTo(52);
        Members.await("both have all", () -> members.stream().allMatch(member -> member.state().commands().size() == 52));
    }

    @Test
    @DisplayName("S47: the member that began alone stands for election again after it has lost its majority")
    void theFirstMemberLeadsAgainWhereOnlyItCan() throws Exception {
        RaftMemberConfig.Peer peer = Members.peer("meta2");
        Members.Member second = join(peer, directory);
        members.remove(second);
        second.raft().running().server().getServerRpc().close();
        var _ = first.put("only here");
        second.close();
        Members.await("it steps down", () -> !first.raft().status().leading());

        members.add(Members.start(Members.config(directory, peer, new RaftMemberConfig.Begin.Not(), PATIENT)));

        assertThat(leader().putNow("with both")).isGreaterThan(50);
    }

    @Test
    void takesInTwoThatComeAtTheSameTime() throws Exception {
        List<CompletableFuture<Void>> taken = new ArrayList<>();
        for (String name : List.of("meta2", "meta3")) {
            RaftMemberConfig.Peer peer = Members.peer(name);
            Invitation invitation = get(first.raft().invite(peer.node()));
            members.add(Members.start(Members.config(directory, peer, new RaftMemberConfig.Begin.AsNewcomer(invitation), PATIENT)));
            taken.add(first.raft().admit(peer, invitation.incarnation()));
        }
        for (CompletableFuture<Void> one : taken) {
            get(one);
        }
        assertThat(first.putNow("with three")).isEqualTo(51);
    }

    @Test
    void aMemberThatLostItsFolderComesBackAsAnotherLife() throws Exception {
        RaftMemberConfig.Peer lost = Members.peer("meta2");
        Members.Member second = join(lost, directory);
        join(Members.peer("meta3"), directory);
        assertThatThrownBy(() -> get(leader().raft().invite(lost.node()))).as("while it lives").hasMessageContaining("alive")
                .hasMessageContaining("meta2");
        int before = second.raft().incarnation();
        members.remove(second);
        second.close();
        assertThatThrownBy(() -> Members.start(Members.config(directory.resolve("new"), lost, new RaftMemberConfig.Begin.Not(), PATIENT)))
                .as("an empty folder begins nothing by itself").isInstanceOf(StartRefused.class).hasMessageContaining("--join");
        first.putNow("while it is away");
        Members.await("it counts as away", () -> leader().raft().status().members().stream()
                .anyMatch(member -> member.node().equals("meta2") && member.silentMillis() > 3_000));

        Members.Member again = join(lost, directory.resolve("new"));
        assertThat(again.raft().incarnation()).isGreaterThan(before);
        assertThat(leader().raft().status().members()).hasSize(3);
        Members.await("it has all", () -> again.state().commands().size() == 51);
        assertThat(again.state().commands()).isEqualTo(first.state().commands());
    }

    @Test
    void handsLeadershipOverAndTakesMembersOutUnlessTheRestCouldNotGoOn() throws Exception {
        Members.Member second = join(Members.peer("meta2"), directory);
        Members.Member third = join(Members.peer("meta3"), directory);
        get(leader().raft().transferLeadership(Optional.of(new NodeId("meta3"))));
        Members.await("the third leads", () -> third.raft().leading());
        assertThat(third.putNow("under the third")).isEqualTo(51);

        members.remove(second);
        second.close();
        Members.await("it counts as away", () -> third.raft().status().members().stream()
                .anyMatch(member -> member.node().equals("meta2") && member.silentMillis() > 3_000));
        assertThatThrownBy(() -> get(third.raft().remove(new NodeId("meta1")))).as("one of two would be left")
                .hasMessageContaining("majority");
        assertThatThrownBy(() -> get(third.raft().remove(new NodeId("meta9")))).hasMessageContaining("meta9");
        get(third.raft().remove(new NodeId("meta2")));
        assertThat(third.putNow("with two")).isEqualTo(52);

        get(third.raft().remove(new NodeId("meta1")));
        assertThat(third.putNow("alone")).isEqualTo(53);
        Members.await("the first is told", () -> first.raft().isRemoved());
    }

    @Test
    @DisplayName("A member that was taken out while it was away is told at its next start, though by its own log it is one")
    void learnsAtItsNextStartThatItWasTakenOut() throws Exception {
        RaftMemberConfig.Peer away = Members.peer("meta3");
        join(Members.peer("meta2"), directory);
        Members.Member third = join(away, directory);
        members.remove(third);
        third.close();
        get(leader().raft().remove(away.node()));
        Members.Member again = Members.start(Members.config(directory, away, new RaftMemberConfig.Begin.Not(), PATIENT));
        members.add(again);
        Members.await("it is told", () -> again.raft().isRemoved());
        assertThat(leader().raft().peers()).hasSize(2).noneMatch(peer -> peer.startsWith("meta3"));
    }

    @Test
    @DisplayName("A member whose log is overwritten by a change of the members does not go on with those of before")
    void neverGoesOnWithOutdatedMembers() throws Exception {
        List<RaftMemberConfig> configs = Members.group(directory.resolve("three"), 3);
        members.removeFirst().close();
        for (RaftMemberConfig config : configs) {
            members.add(Members.start(config));
        }
        Members.Member old = Members.firstLeader(members);
        RaftMemberConfig ofOld = configs.get(members.indexOf(old));
        old.putNow("committed");
        members.remove(old);
        members.removeFirst().close();
        // The last of these stays in its log alone.
        FutureTask<Void> writing = new FutureTask<>(() -> {
            while (true) {
                old.put("until nobody follows").get(2, TimeUnit.SECONDS);
            }
        });
        Thread.startVirtualThread(writing);
        members.removeFirst().close();
        assertThatThrownBy(writing::get).isInstanceOf(ExecutionException.class);
        old.close();
        for (RaftMemberConfig config : configs.stream().filter(one -> !one.equals(ofOld)).toList()) {
            members.add(Members.start(config));
        }
        leader().putNow("under another leader");
        join(Members.peer("meta4"), directory);
        leader().putNow("with four");

        Members.Member back = Members.start(ofOld);
        members.add(back);
        Members.await("it has all", () -> back.state().commands().contains("with four"));
        assertThat(back.raft().peers()).hasSize(4);
    }

    @Test
    void isStillANewcomerAfterARestartBeforeItWasTakenIn() throws Exception {
        RaftMemberConfig.Peer peer = Members.peer("meta2");
        Invitation invitation = get(first.raft().invite(peer.node()));
        RaftMemberConfig config = Members.config(directory, peer, new RaftMemberConfig.Begin.AsNewcomer(invitation), PATIENT);
        Members.start(config).close();

        Members.Member again = Members.start(Members.config(directory, peer, new RaftMemberConfig.Begin.Not(), PATIENT));
        members.add(again);
        assertThat(again.raft().isMember()).isFalse();
        assertThat(again.raft().leading()).isFalse();
        get(first.raft().admit(peer, again.raft().incarnation()));
        again.awaitReady();
        assertThat(first.putNow("both")).isEqualTo(51);
    }

    /** Members show each other certificates of the cluster; whoever has none of a metadata node's gets no word in. */
    @Test
    void raftSpeaksTlsAmongItsMembersAlone() throws Exception {
        ClusterAuthority authority = new ClusterAuthority(directory.resolve("ca.pem"), Clock.system(), RandomSource.secure());
        Path ca = Files.writeString(directory.resolve("ca.crt"), authority.certificate());
        RaftMemberConfig.Peer one = Members.peer("meta1");
        Members.Member leader = Members.start(withTls(Members.config(directory.resolve("tls"), one,
                new RaftMemberConfig.Begin.AsGroup(List.of(one), Optional.empty()), PATIENT), tls(authority, ca, "meta", "meta1")));
        members.add(leader);
        leader.awaitReady();
        RaftMemberConfig.Peer two = Members.peer("meta2");
        Invitation invitation = get(leader.raft().invite(two.node()));
        Members.Member second = Members.start(withTls(Members.config(directory.resolve("tls"), two,
                new RaftMemberConfig.Begin.AsNewcomer(invitation), PATIENT), tls(authority, ca, "meta", "meta2")));
        members.add(second);
        get(leader.raft().admit(two, invitation.incarnation()));
        second.awaitReady();
        assertThat(leader.putNow("over TLS")).isEqualTo(1);

        RaftMemberConfig.Peer three = Members.peer("meta3");
        Invitation third = get(leader.raft().invite(three.node()));
        Members.Member stranger = Members.start(withTls(Members.config(directory.resolve("tls"), three,
                new RaftMemberConfig.Begin.AsNewcomer(third), PATIENT), tls(authority, ca, "osd", "osd1")));
        members.add(stranger);
        CompletableFuture<Void> taken = leader.raft().admit(three, third.incarnation());
        RunningMember<Long> running = leader.raft().running();
        RaftServer.Division division = running.server().getDivision(running.machine().getGroupId());
        Members.await("an OSD's certificate gets no answer through",
                () -> Followers.silentMillis(division).getOrDefault(Identity.peerName(three.node(), third.incarnation()), 0L) > 8_000);
        assertThat(taken).isNotDone();
        assertThat(leader.putNow("still")).isEqualTo(2);
    }

    private static RaftMemberConfig withTls(RaftMemberConfig config, NodeTls tls) {
        return new RaftMemberConfig(config.self(), config.directory(), config.begin(), config.cluster(), config.bindHost(), config.port(),
                config.timeouts(), Optional.of(tls), List.of());
    }

    private NodeTls tls(ClusterAuthority authority, Path ca, String role, String name) throws Exception {
        Path file = Files.writeString(directory.resolve(name + ".pem"), authority.newNode(new NodeName(new ClusterId(1, 2), role, name)));
        return new NodeTls(file, ca, Clock.system());
    }

    @Test
    void aLoneMemberDoesNotSayThatAnotherLeads() {
        assertThatThrownBy(() -> get(first.raft().transferLeadership(Optional.empty()))).hasMessageContaining("no other member");
    }
}
