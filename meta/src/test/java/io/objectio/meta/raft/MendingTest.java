package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Rot;
import io.objectio.common.lifecycle.StartRefused;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that was stopped, with two copies: one lacks its last entry. */
class MendingTest {
    private static final List<String> COMMANDS = List.of("in the checkpoint", "in both copies", "in one copy");

    @TempDir
    Path directory;

    private Path member;
    private Path older;
    private Path latest;
    private FolderCopy maker;
    private UUID group;

    @BeforeEach
    void writeAndCopy() throws Exception {
        member = directory.resolve("member");
        older = directory.resolve("older");
        latest = directory.resolve("latest");
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            running.putNow(COMMANDS.get(0));
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            running.putNow(COMMANDS.get(1));
            running.raft().folderCopy().refresh(older);
            running.putNow(COMMANDS.get(2));
            maker = running.raft().folderCopy();
            group = running.raft().self().group();
        }
        maker.refresh(latest);
    }

    private Path log(Path folder) { return folder.resolve("raft/" + group + "/current/log_inprogress_0"); }

    private void rotEntry(Path folder, int command) throws IOException {
        Rot.at(log(folder), Files.readString(log(folder), StandardCharsets.ISO_8859_1).indexOf(COMMANDS.get(command)));
    }

    private static Checkpoints.Checkpoint checkpoint(Path folder) throws IOException { return Checkpoints.in(folder).list().getFirst(); }

    private static Path rows(Path folder) throws IOException {
        Path files = checkpoint(folder).directory();
        return files.resolve(CheckpointManifest.read(files).files().getFirst().name());
    }

    private FolderCopy anotherMaker(Path... copies) {
        return new FolderCopy(member, List.of(copies), group, _ -> {}, (_, refresh) -> refresh.get());
    }

    private void assertLogIsLeftAloneBy(Path copy) throws IOException {
        byte[] before = Files.readAllBytes(log(member));
        FolderCopy.mendLog(member, List.of(copy));
        assertThat(log(member)).hasBinaryContent(before);
    }

    @Test
    void entriesComeFromWhereTheyAreWholeAndThoseBehindTheCopyStay() throws Exception {
        byte[] whole = Files.readAllBytes(log(member));
        rotEntry(member, 0);
        rotEntry(member, 1);
        rotEntry(latest, 1);

        FolderCopy.mendLog(member, List.of(latest, older));

        assertThat(log(member)).hasBinaryContent(whole);
    }

    @Test
    void whatACrashLeavesOfAMendingIsNotTakenForTheLog() throws Exception {
        Files.copy(log(older), StableFiles.beside(log(member)));

        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            running.putNow("next");
            assertThat(running.state().commands()).containsSequence(COMMANDS).endsWith("next");
        }
    }

    @Test
    void anEntryThatNoCopyHasStillRefusesTheStart() throws Exception {
        rotEntry(member, 2);

        assertLogIsLeftAloneBy(older);
        assertThatThrownBy(() -> Members.startAlone(member)).isInstanceOf(StartRefused.class);
    }

    @Test
    void aRottenSegmentIsDroppedOnlyWhereACopyHasACheckpointBehindIt() throws Exception {
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            running.putNow("next");
            running.raft().folderCopy().refresh(latest);
        }
        Path closed = LogFolder.segments(log(member).resolveSibling("")).getFirst().file();
        Rot.at(closed, Files.size(closed) - 1);

        FolderCopy.mendLog(member, List.of(older));
        assertThat(closed).exists();

        byte[] whole = Files.readAllBytes(rows(latest));
        Rot.early(rows(latest));
        FolderCopy.mendLog(member, List.of(latest));
        assertThat(closed).as("beside a checkpoint that is rotten too").exists();
        Files.write(rows(latest), whole);

        FolderCopy.mendLog(member, List.of(latest));
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            running.putNow("last");
            assertThat(running.state().commands()).containsSequence(COMMANDS).endsWith("next", "last");
        }
    }

    @Test
    void theLogOfAnotherHistoryIsNotTaken() throws Exception {
        Path stranger = directory.resolve("stranger");
        try (Members.Member running = Members.startAlone(stranger)) {
            running.awaitReady();
            running.putNow("something else");
            Path folder = stranger.resolve("raft/" + running.raft().self().group() + "/current");
            Files.copy(LogFolder.segments(folder).getFirst().file(), log(latest), StandardCopyOption.REPLACE_EXISTING);
        }
        Rot.early(log(member));

        assertLogIsLeftAloneBy(latest);
    }

    @Test
    void aRottenLogDoesNotReplaceItsCopy() throws Exception {
        byte[] whole = Files.readAllBytes(log(latest));
        rotEntry(member, 1);

        assertThatThrownBy(() -> anotherMaker().refresh(latest)).hasMessageContaining("is damaged");
        assertThat(log(latest)).hasBinaryContent(whole);
    }

    @Test
    void aRottenCheckpointIsNotCopied() throws Exception {
        Path third = directory.resolve("third");
        Rot.early(rows(member));

        assertThatThrownBy(() -> anotherMaker().refresh(third)).hasMessageContaining("is whole in no checkpoint");
        assertThat(Checkpoints.in(third).list()).isEmpty();

        anotherMaker(older).refresh(third);
        assertThat(Checkpoints.problem(checkpoint(third))).isEmpty();
    }

    @Test
    void eachScrubMendsWhatHasRottedInACopy() throws Exception {
        for (Path file : List.of(rows(latest), log(latest), checkpoint(latest).directory().resolve(CheckpointManifest.NAME))) {
            byte[] whole = Files.readAllBytes(file);
            Rot.early(file);

            maker.beginScrub();
            maker.refresh(latest);

            assertThat(maker.isScrubbed()).isTrue();
            assertThat(file).hasBinaryContent(whole);
        }
    }

    @Test
    void aCheckpointThatWasTakenAgainInOtherFilesBecomesThatOfTheCopy() throws Exception {
        Checkpoints.Checkpoint own = checkpoint(member);
        Path compacted = Files.move(rows(member), own.directory().resolve("000099.sst"));
        new CheckpointManifest(own.position(), List.of(CheckpointFile.of(compacted))).write(own.directory());
        Rot.early(compacted);

        new Mending(List.of(latest)).checkpoint(own);

        assertThat(Checkpoints.problem(own)).isEmpty();
        assertThat(rows(member)).hasSameBinaryContentAs(rows(latest));
    }
}
