package io.objectio.meta.raft;

import static io.objectio.meta.raft.ScriptedLeader.command;
import static io.objectio.meta.raft.ScriptedLeader.members;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Rot;
import io.objectio.common.files.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower that was away for long gets a snapshot, and something goes wrong on the way. */
@Timeout(60)
class IncomingSnapshotTest {
    private static final int ALL = Integer.MAX_VALUE;
    private static final int INDEX = 9;

    @TempDir
    Path directory;

    private final UUID group = UUID.randomUUID();
    private RaftMemberConfig config;
    private Checkpoints.Checkpoint snapshot;
    private Members.Member follower;
    private ScriptedLeader leader;

    @BeforeEach
    void fallBehind() throws Exception {
        List<RaftMemberConfig.Peer> peers = List.of(Members.peer("meta1"), Members.peer("meta2"), Members.peer("meta3"));
        config = Members.config(directory, peers.getFirst(), new RaftMemberConfig.Begin.AsGroup(peers, Optional.of(group)),
                RaftTimeouts.DEFAULT);
        follower = Members.start(config);
        leader = new ScriptedLeader(config.port(), group, "meta1@1");
        leader.append(1, 0, null, members(1, 0, 3), command(1, 1, "never committed")).get();
        try (ReplicatedState<Long> state = new TestState.Opener().create(directory.resolve("state"))) {
            state.apply(List.of(new LogEntry.Configuration(new LogPosition(1, 0), members(1, 0, 3).getConfigurationEntry().toByteArray())));
            for (int i = 1; i <= INDEX; i++) {
                state.apply(List.of(new LogEntry.Marker(new LogPosition(2, i))));
            }
            snapshot = Checkpoints.in(directory).take(state);
        }
    }

    @AfterEach
    void close() throws IOException {
        leader.close();
        follower.close();
    }

    private void startAgain() throws Exception {
        follower = Members.start(config);
        leader = new ScriptedLeader(config.port(), group, "meta1@1");
    }

    private void install() throws IOException {
        leader.install(snapshot, 0, ALL);
        Members.await("it opens the snapshot", () -> !follower.raft().installs());
    }

    private void goesOnBehindTheSnapshot() throws Exception {
        long next = follower.raft().self().last().index() + 1;
        assertThat(leader.append(2, next, command(2, next - 1, ""), command(2, next, "next")).get().getMatchIndex()).isEqualTo(next);
        Members.await("it applies the entry", () -> follower.state().applied().index() == next);
        assertThat(follower.state().commands()).hasSize((int) next - INDEX).containsOnly("next");
        assertThat(follower.faults()).isEmpty();
    }

    /** With an entry behind the snapshot it is no crash: Ratis passes over an error in removing the old log. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("S52: a follower goes on whose old log has outlived the snapshot")
    void goesOnAfterACrashThatLeftTheOldLog(boolean entryBehind) throws Exception {
        Path segment = Folders.openSegment(config.directory());
        byte[] old = Files.readAllBytes(segment);
        install();
        if (entryBehind) {
            goesOnBehindTheSnapshot();
        }
        close();
        Files.deleteIfExists(segment.resolveSibling("log_0-1"));
        Files.write(segment, old);
        Path aside = Files.createDirectory(config.directory().resolve("snapshots.tmp20270101-002346_520"));

        startAgain();

        assertThat(follower.raft().self().last().index()).isEqualTo(entryBehind ? INDEX + 1 : INDEX);
        goesOnBehindTheSnapshot();
        assertThat(aside).doesNotExist();
    }

    @Test
    void transfersThatBreakOffDoNotFillTheDisk() throws Exception {
        for (int i = 0; i < 3; i++) {
            leader.install(snapshot, 0, 1);
        }
        assertThat(StableFiles.list(config.directory().resolve("scratch"))).hasSize(1);

        install();
        goesOnBehindTheSnapshot();
    }

    /** So it is with the chunks that are on their way behind one that failed. */
    @Test
    void stillMissesItsLeaderAfterAChunkOutOfTurn() {
        assertThatThrownBy(() -> leader.install(snapshot, 1, 2)).hasMessageContaining("chunk");

        Members.await("it stands for election", () -> follower.raft().status().leader().isEmpty());
    }

    @Test
    void refusesARottenSnapshotAndKeepsWhatItHas() throws Exception {
        Rot.at(snapshot.directory().resolve(TestState.FILE), 20);

        assertThatThrownBy(this::install).hasMessageContainingAll("refused", TestState.FILE);

        leader.append(2, 2, command(1, 1, ""), command(2, 2, "next")).get();
        Members.await("it goes on with its log", () -> follower.state().commands().size() == 2);
        assertThat(follower.faults()).isEmpty();
    }

    @Test
    void endsIfTheSnapshotCannotBePutInPlaceAndKeepsItsLog() throws Exception {
        follower.state().beforeClose = () -> StableFiles.deleteTree(config.directory().resolve("scratch"));

        assertThatThrownBy(this::install).hasMessageContaining("rename");

        assertThat(follower.faults()).singleElement().asString().contains("could not be put in place");
        close();
        startAgain();
        assertThat(follower.raft().self().last()).isEqualTo(new LogPosition(1, 1));
        install();
        goesOnBehindTheSnapshot();
    }

    @Test
    void anAppendDoesNotLookAtTheFilesOfTheCheckpoint() throws Exception {
        install();
        Path checkpoint = config.directory().resolve("snapshots/2_" + INDEX);
        Path away = Files.move(checkpoint, directory.resolve("away"));
        var asked = Objects.requireNonNull(follower.raft().running().machine().getLatestSnapshot());
        Files.move(away, checkpoint);

        assertThat(asked.getFiles()).as("listed only now").isNotEmpty();
    }

    @Test
    void writesNoSnapshotWhereItsDiskWas() throws Exception {
        leader.install(snapshot, 0, 1);
        Path away = Files.move(config.directory(), directory.resolve("away"));

        assertThatThrownBy(this::install).hasMessageContaining("is gone");

        assertThat(config.directory()).doesNotExist();
        Files.move(away, config.directory());
    }

    @Test
    void writesNoSnapshotIntoAFolderThatHasTakenItsPath() throws Exception {
        Path other = Trees.copy(config.directory(), directory.resolve("other"));
        Trees.exchange(config.directory(), other);
        Map<Path, Integer> files = Trees.checksums(config.directory());

        assertThatThrownBy(this::install).hasMessageContaining("is another one");

        assertThat(Trees.checksums(config.directory())).isEqualTo(files);
        Trees.exchange(config.directory(), other);
    }
}
