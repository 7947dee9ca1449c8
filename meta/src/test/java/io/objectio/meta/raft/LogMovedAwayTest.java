package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What people do to the files of a member that runs. */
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
            Path segment = openSegment();
            switch (mishap) {
                case REMOVED -> Files.delete(segment);
                case REPLACED_BY_A_COPY ->
                    Files.move(Files.copy(segment, directory.resolve("copy")), segment, StandardCopyOption.ATOMIC_MOVE);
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
            OpenSegment segment = new OpenSegment(link);
            RunningMember<Long> running = member.raft().running();
            Files.delete(link);
            Files.createSymbolicLink(link, running.folder().groupFolder(running.identity().group()));

            assertThatThrownBy(() -> segment.check(running.server().getDivision(running.machine().getGroupId()).getRaftLog()))
                    .hasMessageContaining(link + " was replaced");
        }
    }

    private Path openSegment() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("m/raft"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_")).findFirst().orElseThrow();
        }
    }
}
