package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.NodeId;
import io.objectio.common.time.ManualTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members in one process: nothing assumes a group of one. S36, S38, S44, S47. */
@Order(1)
class RaftGroupTest {
    @TempDir
    Path directory;
    private final List<Members.Member> members = new ArrayList<>();
    private List<RaftMemberConfig> configs = List.of();

    @BeforeEach
    void start() throws Exception {
        configs = Members.group(directory, 3);
        for (RaftMemberConfig config : configs) {
            members.add(Members.start(config));
        }
        for (Members.Member member : members) {
            member.awaitReady();
        }
    }

    @AfterEach
    void close() throws Exception {
        for (Members.Member member : members) {
            assertThat(member.faults()).isEmpty();
            member.close();
        }
    }

    private Members.Member leader() { return Members.leader(members); }

    private void put(Members.Member leader, String prefix, int count) throws Exception {
        List<CompletableFuture<Long>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            answers.add(leader.put(prefix + i));
        }
        CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).get(20, TimeUnit.SECONDS);
    }

    @Test
    void goesOnWhileTheDiskOfItsLeaderHangs() throws Exception {
        Members.Member first = leader();
        CompletableFuture<Void> diskGoesOn = new CompletableFuture<>();
        try {
            var _ = first.stallSyncsUntil(diskGoesOn);
            assertThatThrownBy(() -> first.putNow("not synced")).hasCauseInstanceOf(ProposalFailed.class);
            Members.leader(members.stream().filter(member -> !member.equals(first)).toList()).putNow("without it");
        } finally {
            diskGoesOn.complete(null);
        }
        Members.await("it catches up", () -> first.state().commands().contains("without it"));
    }

    @Test
    void aCandidateThatCannotWriteItsVoteSaysSoAndStartsAgain() throws Exception {
        Members.Member first = leader();
        first.putNow("before");
        List<Path> obstacles = new ArrayList<>();
        for (RaftMemberConfig config : configs) {
            obstacles.add(
                    Files.createDirectory(config.directory().resolve("raft/" + first.raft().self().group() + "/current/raft-meta.tmp")));
        }

        first.close();
        Members.await("a fault",
                () -> members.stream().flatMap(member -> member.faults().stream()).anyMatch(fault -> fault.contains("vote file")));

        for (int i = 0; i < members.size(); i++) {
            members.get(i).close();
            Files.delete(obstacles.get(i));
            members.set(i, Members.start(configs.get(i)));
        }
        leader().putNow("after");
        assertThat(leader().state().commands()).containsExactly("before", "after");
    }

    @Test
    void aLeaderThatHandsOverIsNotElectedAgain() throws Exception {
        for (int turn = 0; turn < 8; turn++) {
            Members.Member before = leader();

            before.raft().transferLeadership(Optional.empty()).get(20, TimeUnit.SECONDS);

            assertThat(leader()).isNotSameAs(before);
        }
    }

    /** Whether the call to the dead one has failed before Ratis looks is a race, which some of the tries win. */
    @Test
    void goesOnAfterHandingOverToAMemberThatHasJustDied() throws Exception {
        Members.Member first = leader();
        first.putNow("before");
        Members.Member dead = members.get((members.indexOf(first) + 1) % members.size());
        Members.await("it has all", () -> dead.state().commands().contains("before"));
        Optional<NodeId> to = Optional.of(new NodeId(dead.raft().self().node()));
        members.remove(dead);
        dead.close();

        Membership membership = first.raft().running().membership();
        assertThatThrownBy(() -> {
            while (true) {
                var _ = membership.transfer(to, Duration.ofMillis(1)).handle((_, failure) -> failure).join();
            }
        }).as("tried for as long as it counts as alive").hasMessageContaining("does not answer");

        Members.await("a write is taken", () -> leader().put("after").handle((_, failure) -> failure == null).join());
    }

    /** Were it the first entry of a term, no other would ever follow. */
    @Test
    void commitsItsLastEntryThoughTheAcknowledgementThatItNeedsWasLost() throws Exception {
        Members.Member first = leader();
        Members.Member needed = members.get((members.indexOf(first) + 1) % members.size());
        members.remove((members.indexOf(first) + 2) % members.size()).close();
        first.putNow("before");
        CompletableFuture<Void> diskGoesOn = new CompletableFuture<>();
        CompletableFuture<Void> syncs = needed.stallSyncsUntil(diskGoesOn);
        var _ = first.put("last");
        try {
            syncs.get(20, TimeUnit.SECONDS);
            first.breakConnectionTo(needed);
        } finally {
            diskGoesOn.complete(null);
        }

        Members.await("it is committed", () -> first.state().commands().contains("last"));
    }

    @Test
    void goesOnWithoutItsLeaderAndTakesItBackWithEverything() throws Exception {
        Members.Member first = leader();
        put(first, "before ", 300);
        assertThat(first.raft().barrier().get(20, TimeUnit.SECONDS)).isNull();
        Members.Member follower = members.stream().filter(member -> !member.equals(first)).findFirst().orElseThrow();
        assertThat(refusal(follower.put("not here"))).isEqualTo(ProposalFailed.Code.NOT_LEADER);
        assertThat(refusal(follower.raft().barrier())).isEqualTo(ProposalFailed.Code.NOT_LEADER);

        int index = members.indexOf(first);
        members.remove(first);
        first.close();
        assertThat(refusal(first.raft().barrier())).isEqualTo(ProposalFailed.Code.CLOSED);
        assertThat(refusal(first.raft().whenApplied(1))).isEqualTo(ProposalFailed.Code.CLOSED);
        Members.Member second = leader();
        put(second, "without ", 200);

        Members.Member back = Members.start(configs.get(index));
        members.add(back);
        back.awaitReady();
        put(leader(), "again ", 1);
        Members.await("all members have all", () -> members.stream().allMatch(member -> member.state().commands().size() == 501));
        assertThat(members.get(1).state().commands()).isEqualTo(members.get(0).state().commands());
        assertThat(back.state().commands()).isEqualTo(members.get(0).state().commands());
        GroupStatus status = leader().raft().status();
        assertThat(status.members()).hasSize(3).filteredOn(GroupStatus.Member::leader).hasSize(1);
        assertThat(status.leader()).isPresent();
    }

    @Test
    @DisplayName("S42: a follower that lacks entries is not elected, though it is the hastier of the two that are left")
    void aFollowerThatLagsDoesNotWin() throws Exception {
        Members.firstLeader(members);
        Members.Member lagging = members.stream().filter(member -> !member.raft().leading()).findFirst().orElseThrow();
        RaftMemberConfig config = configs.get(members.indexOf(lagging));
        members.remove(lagging);
        lagging.close();
        Members.Member first = leader();
        put(first, "without it ", 50);
        members.remove(first);
        first.close();
        Members.Member whole = members.getFirst();
        Members.await("nobody leads", () -> !whole.raft().leading());

        members.add(Members.start(Members.config(directory, config.self(), config.begin(), RaftTimeouts.DEFAULT)));

        assertThat(leader()).isSameAs(whole);
        Members.await("both have all", () -> members.stream().allMatch(member -> member.state().commands().size() == 50));
    }

    /** S37: one of three refuses quickly, and nothing is acknowledged. */
    @Test
    void refusesWithoutAMajority() throws Exception {
        Members.Member leader = leader();
        put(leader, "before ", 10);
        for (Members.Member other : List.copyOf(members)) {
            if (!other.equals(leader)) {
                members.remove(other);
                other.close();
            }
        }
        Members.await("the leader notices", () -> !leader.raft().leading());
        assertThat(refusal(leader.put("lost"))).isIn(ProposalFailed.Code.NO_QUORUM, ProposalFailed.Code.NOT_LEADER);
        assertThat(refusal(leader.raft().barrier())).isIn(ProposalFailed.Code.NO_QUORUM, ProposalFailed.Code.NOT_LEADER);
    }

    @Test
    @DisplayName("S57, S58, S80: a leader that is cut off takes nothing, the others go on, and it has all of it after the cut is healed")
    void theMajorityGoesOnWithoutALeaderThatIsCutOff() throws Exception {
        ManualTime time = new ManualTime();
        Members.Member first = leader();
        first.putNow("before");
        NodeId cut = configs.get(members.indexOf(first)).node();
        members.forEach(member -> member.raft().partition().begin(List.of(cut), Duration.ofMinutes(2), time));
        Members.await("another one leads", () -> members.stream().anyMatch(member -> !member.equals(first) && member.raft().leading()));
        Members.await("the first notices", () -> !first.raft().leading());
        assertThat(first.raft().voters()).isEmpty();
        Members.Member second = leader();
        second.putNow("beyond the cut");
        assertThat(first.state().commands()).doesNotContain("beyond the cut");

        time.advance(Duration.ofMinutes(3));
        Members.await("it has all", () -> first.state().commands().contains("beyond the cut"));
    }

    private static ProposalFailed.Code refusal(CompletableFuture<?> future) throws Exception {
        try {
            future.get(20, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ProposalFailed refused) {
                return refused.code();
            }
            throw e;
        }
        throw new AssertionError("it was not refused");
    }
}
