package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What people do to the files of a member that runs. */
@Isolated("a fault in a thread of Ratis goes to all members of that name in the process")
class LogMovedAwayTest {
    @TempDir
    Path directory;

    enum Mishap {
        REMOVED, REPLACED_BY_A_COPY
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("Nothing is acknowledged that the next start would not find")
    void refusesWhatWouldBeLost(Mishap mishap) throws Exception {
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            member.putNow("before");
            Path segment = openSegment(directory.resolve("m"));
            switch (mishap) {
                case REMOVED -> Files.delete(segment);
                case REPLACED_BY_A_COPY -> replaceByACopy(segment);
            }
            CompletableFuture<Long> after = member.put("after");

            Members.await("a fault or an answer", () -> !member.faults().isEmpty() || after.isDone());
            assertThat(after.state()).isNotEqualTo(Future.State.SUCCESS);
            assertThat(member.faults()).first().asString().contains(segment.toString(), "while it was in use");
            assertThat(member.state().commands()).containsExactly("before");
        }
    }

    @Test
    void aFolderThatIsExchangedBeforeTheFirstSyncIsNoticed() throws Exception {
        try (Members.Member member = Members.startAlone(directory.resolve("m"))) {
            member.awaitReady();
            Path link = Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(directory.resolve("former")));
            RunningMember<Long> running = member.raft().running();
            OpenSegment segment = new OpenSegment(link, new Salvage(link, running.identity()), () -> false);
            Files.delete(link);
            Files.createSymbolicLink(link, running.folder().groupFolder(running.identity().group()));

            assertThatThrownBy(() -> segment.check(running.server().getDivision(running.machine().getGroupId()).getRaftLog()))
                    .hasMessageContaining(link + " was replaced");
        }
    }

    @Test
    void aFollowerThatHasNotWrittenSinceItsStartNotices() throws Exception {
        List<RaftMemberConfig> group = Members.group(directory, 3);
        try (Members.Member one = Members.start(group.get(0)); Members.Member two = Members.start(group.get(1))) {
            Members.leader(List.of(one, two)).putNow("before");
            try (Members.Member third = Members.start(group.get(2))) {
                Members.await("it has all", () -> third.state().commands().contains("before"));
            }
            try (Members.Member third = Members.start(group.get(2))) {
                third.awaitReady();
                replaceByACopy(openSegment(group.get(2).directory()));

                Members.leader(List.of(one, two, third)).putNow("after");

                Members.await("a fault", () -> !third.faults().isEmpty());
                assertThat(third.faults()).first().asString().contains("was replaced");
            }
        }
    }

    @Test
    @DisplayName("A leader whose log has failed says so once, and turns its successor away without using that log")
    void oneFaultEndsALeader() throws Exception {
        List<RaftMemberConfig> group = Members.group(directory, 3);
        try (Members.Member one = Members.start(group.get(0));
                Members.Member two = Members.start(group.get(1));
                Members.Member third = Members.start(group.get(2))) {
            List<Members.Member> all = List.of(one, two, third);
            Members.Member leader = Members.firstLeader(all);
            leader.putNow("before");
            RaftMemberConfig config = group.get(all.indexOf(leader));
            Files.delete(openSegment(config.directory()));

            var _ = leader.put("after");
            Members.await("a fault", () -> !leader.faults().isEmpty());

            try (ScriptedLeader next = new ScriptedLeader(config.port(), leader.raft().running().identity().group(),
                    config.node() + "@1")) {
                assertThat(next.append(9, 0, null)).failsWithin(Duration.ofSeconds(20)).withThrowableThat()
                        .withMessageContaining("@1 stops");
            }
            leader.close();
            assertThat(leader.faults()).singleElement().asString().contains("the Raft log in " + config.directory());
        }
    }

    @Test
    @DisplayName("A member that stops when another's folder has taken its path does not note that one's end as its own")
    void startsAgainAfterAStopUnderALongerLog() throws Exception {
        List<RaftMemberConfig> group = Members.group(directory, 3);
        Path own = group.get(2).directory();
        Path longer;
        try (Members.Member one = Members.start(group.get(0)); Members.Member two = Members.start(group.get(1))) {
            Members.leader(List.of(one, two)).putNow("before");
            try (Members.Member third = Members.start(group.get(2))) {
                Members.await("it has all", () -> third.state().commands().contains("before"));
            }
            Members.leader(List.of(one, two)).putNow("after");
            longer = Trees.copy(group.get(0).directory(), directory.resolve("longer"));
        }
        try (Members.Member _ = Members.start(group.get(2))) {
            Trees.exchange(own, longer);
        }
        Trees.exchange(own, longer);

        try (Members.Member one = Members.start(group.get(0)); Members.Member third = Members.start(group.get(2))) {
            Members.leader(List.of(one, third));
            Members.await("it has all", () -> third.state().commands().contains("after"));
        }
    }

    private void replaceByACopy(Path file) throws IOException {
        Files.move(Files.copy(file, directory.resolve("copy")), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path openSegment(Path member) throws IOException {
        try (Stream<Path> files = Files.walk(member.resolve("raft"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_")).findFirst().orElseThrow();
        }
    }
}
