package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Trees;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody copies the folder of a member that is alone, the member acknowledges more, and then the original is removed. */
class SalvageTest {
    /** Its own: a fault in a thread of Ratis goes to all members of that name in the process. */
    private static final String NAME = "salvaged";

    @TempDir
    Path directory;
    private final List<String> acknowledged = new ArrayList<>();
    private Members.Member member;

    enum Noticed {
        AT_A_WRITE, AT_THE_STOP, WHILE_IDLE
    }

    @BeforeEach
    void start() throws Exception {
        member = startMember();
        member.awaitReady();
        put("first");
        member.raft().checkpoint().get(20, TimeUnit.SECONDS);
        put("second");
    }

    @AfterEach
    void stop() throws IOException { member.close(); }

    private Path folder() { return directory.resolve(NAME); }

    private Members.Member startMember() throws Exception {
        RaftMemberConfig.Peer self = Members.peer(NAME);
        return Members.start(Members.config(directory, self, new Begin.AsGroup(List.of(self), Optional.empty()), RaftTimeouts.DEFAULT));
    }

    private void put(String command) throws Exception {
        member.putNow(command);
        acknowledged.add(command);
    }

    private Path log(Path of) { return of.resolve(FolderCopy.current(member.raft().self().group())); }

    private void fillSegments(int count) throws Exception {
        int wanted = LogFolder.segments(log(folder())).size() + count;
        while (LogFolder.segments(log(folder())).size() < wanted) {
            put(acknowledged.size() + "x".repeat(500_000));
        }
    }

    /** Only the log: the state goes on changing its files. */
    private Path copyOfTheLog() throws IOException {
        Path copy = directory.resolve("log");
        Trees.copy(log(folder()), copy);
        return copy;
    }

    private void exchangeTheLogFor(Path copy) throws IOException {
        Path log = log(folder());
        Files.move(log, directory.resolve("former"));
        Files.move(copy, log);
        StableFiles.deleteTree(directory.resolve("former"));
    }

    private void failAtAWrite() {
        var _ = member.put("never acknowledged");
        Members.await("a fault", () -> !member.faults().isEmpty());
    }

    private void assertHasAll(Members.Member again) throws Exception {
        try (again) {
            again.awaitReady();
            assertThat(again.state().commands()).startsWith(acknowledged.toArray(String[]::new));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCopyThatTookItsPlaceGetsWhatItLacks(Noticed noticed) throws Exception {
        Path copy = copyOfTheLog();
        put("after the copy");
        exchangeTheLogFor(copy);

        switch (noticed) {
            case AT_A_WRITE -> failAtAWrite();
            case WHILE_IDLE -> Members.await("a fault", () -> !member.faults().isEmpty());
            case AT_THE_STOP -> {
            }
        }
        member.close();

        assertHasAll(startMember());
    }

    @Test
    void alsoWhereASegmentWasFilledSince() throws Exception {
        Path copy = copyOfTheLog();
        fillSegments(1);
        exchangeTheLogFor(copy);

        failAtAWrite();
        member.close();

        assertHasAll(startMember());
    }

    @Test
    void aCopyThatLacksMoreIsRefusedAtTheNextStart() throws Exception {
        Path copy = copyOfTheLog();
        fillSegments(2);
        exchangeTheLogFor(copy);

        failAtAWrite();
        member.close();

        assertThatThrownBy(this::startMember).isInstanceOf(StartRefused.class).hasMessageContaining("follows it");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theCopiesOnOtherDisksGetItWhereTheLogIsGone(int segmentsSince) throws Exception {
        Path copy = directory.resolve("copy");
        member.raft().folderCopy().refresh(copy);
        put("after the copy");
        fillSegments(segmentsSince);
        LogPosition last = member.raft().self().last();
        StableFiles.deleteTree(log(folder()));

        failAtAWrite();

        assertThat(FolderCopy.find(copy).orElseThrow().last()).as("so a folder that has less is refused").isGreaterThanOrEqualTo(last);
        Path restored = Files.createDirectory(directory.resolve("restored"));
        FolderCopy.restore(copy, restored.resolve(NAME));
        assertHasAll(Members.start(Members.config(restored, Members.peer(NAME), new Begin.AsSurvivor(true), RaftTimeouts.DEFAULT)));
    }

    @Test
    void aCopyThatIsFarBehindStaysWhole() throws Exception {
        Path copy = directory.resolve("copy");
        LogPosition copied = member.raft().folderCopy().refresh(copy);
        fillSegments(2);
        StableFiles.deleteTree(log(folder()));

        failAtAWrite();

        assertThat(FolderCopy.logOf(copy)).extracting(SurvivingLog::last, SurvivingLog::reached).containsExactly(copied, copied.index());
    }

    @Test
    void noCopyIsRefreshedFromAFolderWithAGap() throws Exception {
        Path backup = copyOfTheLog();
        fillSegments(2);
        Path copy = directory.resolve("copy");
        FolderCopy copies = member.raft().folderCopy();
        copies.refresh(copy);
        exchangeTheLogFor(backup);

        failAtAWrite();

        assertThatThrownBy(() -> copies.refresh(copy)).hasMessageContaining("stays as it is");
        assertThat(FolderCopy.logOf(copy).problem()).isEmpty();
    }

    /** The members of a group have the same names for their files. */
    @Test
    void theFolderOfAnotherMemberIsLeftAsItIs() throws Exception {
        Identity self = member.raft().running().identity();
        Path copy = directory.resolve("copy");
        LogPosition copied = member.raft().folderCopy().refresh(copy);
        put("after the copy");
        Identity other = new Identity(self.cluster(), self.node(), 2, self.group(), 1, true, false, self.recovery());

        try (Salvage salvage = new Salvage(copy, other)) {
            salvage.hold(LogFolder.segments(log(folder())).getLast().file(), 0);
            salvage.putBack();
        }

        assertThat(FolderCopy.logOf(copy).last()).isEqualTo(copied);
    }
}
