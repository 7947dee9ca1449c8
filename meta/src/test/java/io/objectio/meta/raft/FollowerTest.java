package io.objectio.meta.raft;

import static io.objectio.meta.raft.ScriptedLeader.command;
import static io.objectio.meta.raft.ScriptedLeader.members;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower keeps Raft's promises while its disk is slow and messages come twice, late, or for another. Ratis 3.3.1 alone does not: decision 0024. */
@Timeout(60)
class FollowerTest {
    private static final LogEntryProto FIRST = members(1, 0, 3);
    private static final LogEntryProto A = command(1, 1, "a");
    private static final LogEntryProto B = command(1, 2, "b");

    private final UUID group = UUID.randomUUID();
    private final CompletableFuture<Void> diskGoesOn = new CompletableFuture<>();
    private int port;
    private Path folder;
    private Members.Member follower;
    private ScriptedLeader leader;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        List<RaftMemberConfig.Peer> peers = List.of(Members.peer("meta1"), Members.peer("meta2"), Members.peer("meta3"));
        RaftMemberConfig config = Members.config(directory, peers.getFirst(), new RaftMemberConfig.Begin.AsGroup(peers, Optional.of(group)),
                new RaftTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(2)));
        port = config.port();
        folder = config.directory();
        follower = Members.start(config);
        leader = new ScriptedLeader(port, group, "meta1@1");
        assertThat(leader.append(1, 0, null, FIRST).get().getMatchIndex()).isZero();
    }

    @AfterEach
    void close() throws IOException {
        diskGoesOn.complete(null);
        leader.close();
        follower.close();
    }

    /** Returns when the entry is written, and its sync stands still. */
    private void stallAt(LogEntryProto previous, LogEntryProto entry) throws Exception {
        CompletableFuture<Void> reached = follower.stallSyncsUntil(diskGoesOn);
        var _ = leader.append(entry.getTerm(), 0, previous, entry);
        reached.get();
    }

    private static <T> CompletableFuture<T> unanswered(CompletableFuture<T> reply) {
        assertThatThrownBy(() -> reply.get(200, TimeUnit.MILLISECONDS), "answered while the disk stands")
                .isInstanceOf(TimeoutException.class);
        return reply;
    }

    private List<String> appliedUpTo(long index) {
        Members.await("it applies entry " + index, () -> follower.state().applied().index() >= index);
        return follower.state().commands();
    }

    @Test
    void hasAllThatItAcknowledgesOfABatchThatComesAgainAndLonger() throws Exception {
        stallAt(FIRST, A);
        var again = unanswered(leader.append(1, 2, FIRST, A, B));
        diskGoesOn.complete(null);
        assertThat(again.get().getMatchIndex()).isEqualTo(2);
        assertThat(appliedUpTo(2)).containsExactly("a", "b");
    }

    @Test
    void takesTheEntryOfANewLeaderInPlaceOfOneThatItStillWrites() throws Exception {
        stallAt(FIRST, A);
        var other = unanswered(leader.append(2, 1, FIRST, command(2, 1, "other")));
        diskGoesOn.complete(null);
        assertThat(other.get().getMatchIndex()).isEqualTo(1);
        assertThat(appliedUpTo(1)).containsExactly("other");
    }

    @Test
    void aHeartbeatCommitsNothingThatIsAboutToBeOverwritten() throws Exception {
        leader.append(1, 0, FIRST, A).get();
        stallAt(A, B);
        LogEntryProto other = command(2, 1, "other");
        var _ = unanswered(leader.append(2, 1, FIRST, other));
        assertThat(leader.append(2, 1, other).get().getFollowerCommit()).isZero();
        diskGoesOn.complete(null);
        assertThat(appliedUpTo(1)).containsExactly("other");
    }

    @Test
    void votesForNobodyWhoLacksWhatItIsAboutToAcknowledge() throws Exception {
        stallAt(FIRST, A);
        var queued = leader.append(1, 0, A, B);
        Members.await("it has taken the batch", () -> leader.append(1, 0, B).join().getServerReply().getSuccess());
        var vote = unanswered(leader.askForVote(2, A));
        diskGoesOn.complete(null);
        assertThat(queued.get().getMatchIndex()).isEqualTo(2);
        assertThat(vote.get().getServerReply().getSuccess()).isFalse();
        assertThat(leader.askForVote(3, B).get().getServerReply().getSuccess()).isTrue();
    }

    @Test
    void takesALongLogNoFasterThanItAppliesIt() throws Exception {
        String large = "x".repeat(60_000);
        LogEntryProto last = FIRST;
        CompletableFuture<?> held;
        synchronized (follower.state()) {
            while (last.getIndex() * large.length() < Backlog.BYTES) {
                LogEntryProto[] batch = LongStream.rangeClosed(last.getIndex() + 1, last.getIndex() + 50)
                        .mapToObj(index -> command(1, index, large)).toArray(LogEntryProto[]::new);
                leader.append(1, last.getIndex(), last, batch).get();
                last = batch[batch.length - 1];
            }
            held = unanswered(leader.append(1, last.getIndex(), last, command(1, last.getIndex() + 1, "a")));
            assertThat(leader.append(1, 0, last).get().getServerReply().getSuccess()).as("a heartbeat").isTrue();
        }

        assertThat(held).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void doesNotSendTheLeaderBackForRepeatingWhatIsCommitted() throws Exception {
        leader.append(1, 1, FIRST, A).get();
        appliedUpTo(1);

        assertThat(leader.append(1, 1, FIRST, A).get().getServerReply().getSuccess()).isTrue();
        assertThat(leader.append(1, 2, FIRST, A, B).get().getMatchIndex()).isEqualTo(2);
        assertThat(appliedUpTo(2)).containsExactly("a", "b");
        leader.append(2, 2, B).get();
        assertThat(leader.append(1, 2, FIRST, A).get().getServerReply().getSuccess()).as("of a former term").isFalse();
    }

    @Test
    void acknowledgesNothingInTheNameOfAnotherLife() {
        try (ScriptedLeader toSuccessor = new ScriptedLeader(port, group, "meta1@2")) {
            assertThatThrownBy(toSuccessor.append(1, 0, FIRST, A)::get).hasMessageContainingAll("meta1@1", "meta1@2");
            assertThatThrownBy(toSuccessor.append(1, 0, FIRST)::get).hasMessageContainingAll("meta1@1", "meta1@2");
        }
    }

    /** Two disks of a standalone change places: the first member to notice hands over, and the second has not looked yet. */
    @Test
    void aNewTermChangesNothingInAFolderThatHasTakenItsPath() throws Exception {
        Path other = Trees.copy(folder, folder.resolveSibling("other"));
        Map<Path, Integer> files = Trees.checksums(other.resolve("raft"));
        leader.append(1, 0, FIRST, A).get();
        Trees.exchange(folder, other);

        leader.askForVote(2, A).get();
        var reply = leader.append(2, 0, A, command(2, 2, "b"));
        Members.await("its log fails", () -> !follower.faults().isEmpty());
        follower.close();

        Trees.exchange(folder, other);
        assertThat(reply).failsWithin(Duration.ofSeconds(20));
        assertThat(Trees.checksums(other.resolve("raft"))).isEqualTo(files);
    }

    /** Ratis would refuse them too, and log an ERROR with a stack trace at a clean stop. */
    @Test
    void refusesEntriesBeforeRatisSeesThemWhenItStops() {
        follower.raft().running().machine().closing();
        assertThatThrownBy(leader.append(1, 0, FIRST, A)::get).hasMessageContaining("meta1@1 stops");
    }

    @Test
    void knowsTheMembersOfABatchThatOverwritesItsLog() throws Exception {
        leader.append(1, 0, FIRST, A, B).get();
        assertThat(leader.append(2, 2, FIRST, A, members(2, 2, 3), members(2, 3, 4)).get().getMatchIndex()).isEqualTo(3);
        assertThat(follower.raft().peers()).hasSize(4);
    }

    @Test
    void keepsTheMembersWhenAnEarlierBatchComesLate() throws Exception {
        leader.append(1, 0, FIRST, A, members(1, 2, 4)).get();
        assertThat(leader.append(1, 0, FIRST, A).get().getServerReply().getSuccess()).isTrue();
        assertThat(follower.raft().peers()).hasSize(4);
    }

    @Test
    void stopsIfItHasMissedAChangeOfTheMembersAllTheSame() {
        follower.raft().running().machine().notifyConfigurationChanged(1, 9, members(1, 9, 4).getConfigurationEntry());
        assertThat(follower.faults()).singleElement().asString().contains("missed a change of the members");
    }
}
