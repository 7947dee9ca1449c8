package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Rot;
import io.objectio.common.id.ClusterId;
import io.objectio.common.lifecycle.StartRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.util.Daemon;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group of one with real Ratis. */
class RaftMemberTest {
    @TempDir
    Path directory;

    @Test
    void answersCommandsInOrderAndFindsThemAfterARestart() throws Exception {
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            List<CompletableFuture<Long>> answers = IntStream.range(0, 1000).mapToObj(i -> member.put("command " + i)).toList();
            for (int i = 0; i < answers.size(); i++) {
                assertThat(answers.get(i).get(20, TimeUnit.SECONDS)).isEqualTo(i + 1);
            }
            assertThat(member.faults()).isEmpty();
        }
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            assertThat(member.state().commands()).hasSize(1000).startsWith("command 0").endsWith("command 999");
            assertThat(member.putNow("one more")).isEqualTo(1001);
            assertThat(member.faults()).isEmpty();
        }
    }

    @Test
    void aFileThatRatisCannotOpenIsNamedByItsRealPath() throws Exception {
        Path lock;
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            lock = member.raft().running().folder().groupFolder(member.raft().self().group()).resolve("in_use.lock");
        }
        Files.deleteIfExists(lock);
        Files.createDirectory(lock);

        assertThatThrownBy(() -> Members.startAlone(directory.resolve("m"))).hasMessageContaining(lock + " (Is a directory)");
    }

    @Test
    @DisplayName("A thread of Ratis that fails is a fault, but not one that its member's close has left behind")
    void aThreadThatOutlivesTheCloseIsNoFault() throws Exception {
        // A name of its own: a fault goes to all members of that name in the process.
        ThreadGroup threads;
        try (Members.Member member = startAs("outlived")) {
            member.awaitReady();
            threads = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().matches("outlived@.*LeaderStateImpl")).findFirst().orElseThrow().getThreadGroup();
            failIn(threads, "outlived@1-early");
            assertThat(member.faults()).singleElement().asString().contains("outlived@1-early");
        }
        try (Members.Member successor = startAs("outlived")) {
            failIn(threads, "outlived@1-late");
            assertThat(successor.faults()).isEmpty();
        }
    }

    private Members.Member startAs(String name) throws Exception {
        RaftMemberConfig.Peer self = Members.peer(name);
        return Members.start(
                Members.config(directory, self, new RaftMemberConfig.Begin.AsGroup(List.of(self), Optional.empty()), RaftTimeouts.DEFAULT));
    }

    private static void failIn(ThreadGroup threads, String name) throws InterruptedException {
        Thread thread = Daemon.newBuilder().setName(name).setThreadGroup(threads).setRunnable(() -> {
            throw new IllegalStateException("the log is closed");
        }).build();
        thread.start();
        thread.join();
    }

    @Test
    void batchesWhatQueuesUp() throws Exception {
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            long before = member.state().applied().index();
            List<CompletableFuture<Long>> answers = new ArrayList<>();
            for (int i = 0; i < 5000; i++) {
                answers.add(member.put("command " + i));
            }
            CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).get(20, TimeUnit.SECONDS);
            assertThat(member.state().applied().index() - before).isBetween(5000L / Proposer.MAX_BATCH_COMMANDS, 2500L);
        }
    }

    @Test
    void aloneAndReadyNeedsNoBarrier() throws Exception {
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            long index = member.state().applied().index();
            assertThat(member.raft().barrier()).isCompleted();
            assertThat(member.raft().readyAlone()).isTrue();
            assertThat(member.state().applied().index()).isEqualTo(index);
        }
    }

    @Test
    void checkpointIsWholeAndTheStateComesBackFromItWhenItIsGone() throws Exception {
        Path folder = directory.resolve("m");
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            for (int i = 0; i < 20; i++) {
                member.putNow("before " + i);
            }
            assertThat(member.raft().checkpoint().get(20, TimeUnit.SECONDS)).isGreaterThan(0);
            member.putNow("after");
        }
        StableFiles.deleteTree(folder.resolve("state"));
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            assertThat(member.state().commands()).hasSize(21).endsWith("after");
        }
    }

    /** R6: the newest checkpoint is damaged, too: the one before it and the log behind it are enough. */
    @Test
    void fallsBackToThePreviousCheckpointWhenStateAndNewestCheckpointAreDamaged() throws Exception {
        Path folder = directory.resolve("m");
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            member.putNow("one");
            member.raft().checkpoint().get(20, TimeUnit.SECONDS);
            member.putNow("two");
            member.raft().checkpoint().get(20, TimeUnit.SECONDS);
            member.putNow("three");
        }
        Rot.at(folder.resolve("state").resolve(TestState.FILE), 20);
        Path newest = new Checkpoints(folder.resolve("snapshots"), folder.resolve("scratch")).list().getFirst().directory();
        Rot.at(newest.resolve(TestState.FILE), 20);
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            assertThat(member.state().commands()).containsExactly("one", "two", "three");
            assertThat(Files.isDirectory(folder.resolve("state.damaged"))).isTrue();
        }
    }

    @Test
    void refusesToStartEmptyWhenStateAndCheckpointsAreGone() throws Exception {
        Path folder = directory.resolve("m");
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            member.putNow("one");
        }
        StableFiles.deleteTree(folder.resolve("state"));
        StableFiles.deleteTree(folder.resolve("snapshots"));
        assertThatThrownBy(() -> Members.startAlone(folder)).isInstanceOf(StartRefused.class)
                .hasMessageContaining("--join").hasMessageContaining("state");
    }

    @ParameterizedTest
    @CsvSource({"No space left on device, df -i", "Disk quota exceeded, df -i", "Too many open files, ulimit -n"})
    void aShortageIsNotTakenForDamage(String errno, String advice) throws Exception {
        Path folder = directory.resolve("m");
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            member.putNow("one");
            member.raft().checkpoint().get(20, TimeUnit.SECONDS);
        }
        TestState.Opener opener = new TestState.Opener();
        opener.beforeOpen = () -> {
            throw new IOException("While open a file for appending: LOG: " + errno);
        };

        assertThatThrownBy(() -> Members.startAlone(folder, opener)).isInstanceOf(StartRefused.class).hasMessageContaining(advice)
                .hasMessageNotContaining("--join");

        assertThat(folder.resolve("state.damaged")).doesNotExist();
    }

    @Test
    void aCloseThatFailsLetsGoOfTheFolder() throws Exception {
        Path folder = directory.resolve("m");
        Members.Member member = Members.startAlone(folder);
        member.awaitReady();
        member.putNow("one");
        Path unreadable = Files.createDirectory(
                folder.resolve("raft").resolve(member.raft().running().identity().group().toString()).resolve("current/log_inprogress_99"));

        assertThatThrownBy(member::close).isInstanceOf(IOException.class);

        Files.delete(unreadable);
        try (Members.Member again = Members.startAlone(folder)) {
            again.awaitReady();
            assertThat(again.state().commands()).containsExactly("one");
        }
    }

    @Test
    @DisplayName("A folder that is an ext4 of its own, as meta.toml advises, is empty, and keeps its lost+found")
    void beginsBesideLostAndFound() throws Exception {
        Path folder = directory.resolve("m");
        Path lost = Files.createDirectories(folder.resolve("lost+found"));
        ClusterId cluster;
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            cluster = member.raft().running().identity().cluster();
        }

        RaftMember.putAside(folder, cluster);

        assertThat(lost).exists();
        assertThat(RaftMember.isEmpty(folder)).isTrue();
    }

    @Test
    void keepsASecondProcessOut() throws Exception {
        Path folder = directory.resolve("m");
        try (Members.Member member = Members.startAlone(folder)) {
            member.awaitReady();
            assertThatThrownBy(() -> Members.startAlone(folder)).isInstanceOf(StartRefused.class).hasMessageContaining("in use");
            assertThat(member.putNow("still serves")).isEqualTo(1);
        }
    }
}
