package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Trees;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standalone mode has one metadata member; where its folder is lost, a copy on a disk of shards goes on. */
class FolderCopyTest {
    private static final String ANEW = "began anew";

    @TempDir
    Path directory;
    private final List<String> commands = new ArrayList<>();

    private void put(Members.Member member, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            commands.add("command " + commands.size());
            member.putNow(commands.getLast());
        }
    }

    private Path copy() { return directory.resolve("copy"); }

    /** Started from the copy, it must have all that was written up to then, and know that more may have been. */
    private void assertRestores(int count) throws Exception {
        Path restored = Files.createDirectory(directory.resolve("restored-" + count));
        // What a start that was refused has left.
        Files.createFile(Files.createDirectory(restored.resolve("meta1")).resolve("lock"));
        FolderCopy.restore(copy(), restored.resolve("meta1"));
        RaftMemberConfig.Peer self = Members.peer("meta1");
        assertThatThrownBy(() -> Members.start(Members.config(restored, self, new Begin.AsSurvivor(false), RaftTimeouts.DEFAULT)))
                .isInstanceOf(StartRefused.class).hasMessageContaining("--bootstrap-single");
        try (Members.Member member = Members.start(Members.config(restored, self, new Begin.AsSurvivor(true), RaftTimeouts.DEFAULT))) {
            member.awaitReady();
            assertThat(member.state().commands()).startsWith(commands.subList(0, count).toArray(String[]::new)).endsWith(ANEW);
            assertThat(member.state().commands()).hasSize(count + 1);
            assertThat(member.raft().self().generation()).isEqualTo(2);
            assertThat(member.faults()).isEmpty();
        }
    }

    @Test
    void copyOfARunningMemberHasWhatWasWrittenBeforeIt() throws Exception {
        Path member = directory.resolve("member");
        FolderCopy copies;
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            copies = running.raft().folderCopy();
            assertThat(copies.possible()).isFalse();
            put(running, 10);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            assertThat(copies.possible()).isTrue();
            put(running, 10);
            assertThat(copies.refresh(copy())).isEqualTo(running.raft().self().last());
            assertRestores(20);

            put(running, 10);
            copies.refresh(copy());
            put(running, 1);
            assertRestores(30);

            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            put(running, 5);
            copies.refresh(copy());
            assertRestores(36);
            assertThat(StableFiles.list(copy().resolve("snapshots"))).as("only the newest").hasSize(1);
            put(running, 5);
        }
        LogPosition last = copies.refresh(copy());
        assertThat(FolderCopy.lastOf(member)).isEqualTo(last);
        assertThat(FolderCopy.find(copy())).hasValueSatisfying(found -> assertThat(found.last()).isEqualTo(last));
        assertRestores(41);
    }

    @Test
    void aCopyThatWasEmptiedOrExchangedIsNoticedWithoutAWriteAndMadeWhole() throws Exception {
        try (Members.Member running = Members.startAlone(directory.resolve("member"))) {
            running.awaitReady();
            FolderCopy copies = running.raft().folderCopy();
            put(running, 1);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            copies.refresh(copy());
            Trees.copy(copy(), directory.resolve("older"));
            put(running, 5);
            LogPosition last = copies.refresh(copy());
            assertThat(copies.stillEndsAt(copy(), last)).isTrue();

            Trees.remove(copy());
            Files.move(directory.resolve("older"), copy());
            assertThat(copies.stillEndsAt(copy(), last)).as("an older one").isFalse();
            assertThat(copies.stillEndsAt(copy(), copies.refresh(copy()))).isTrue();
            assertRestores(6);

            Trees.remove(copy().resolve("raft").resolve(running.raft().self().group().toString()));
            assertThat(copies.stillEndsAt(copy(), last)).as("without its log").isFalse();
            assertThat(copies.stillEndsAt(copy(), copies.refresh(copy()))).isTrue();
        }
    }

    @Test
    void otherUsersCanReadTheSecretKeysNeitherInAMemberNorInItsCopy() throws Exception {
        Path member = directory.resolve("member");
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            put(running, 1);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            running.raft().folderCopy().refresh(copy());
            assertThat(mode(member)).isEqualTo("rwx------");
            assertThat(mode(copy())).isEqualTo("rwx------");

            Files.setPosixFilePermissions(copy(), PosixFilePermissions.fromString("rwxr-xr-x"));
            running.raft().folderCopy().refresh(copy());
            assertThat(mode(copy())).as("one of an earlier build").isEqualTo("rwx------");
        }
    }

    @Test
    void aFolderThatIsRefusedKeepsItsMode() throws IOException {
        Files.createFile(directory.resolve("somebody's file"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThatThrownBy(() -> Members.startAlone(directory)).isInstanceOf(StartRefused.class);

        assertThat(mode(directory)).isEqualTo("rwxr-xr-x");
    }

    private static String mode(Path folder) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder));
    }

    @Test
    void aBackupThatIsPutBackUnderTheMemberDoesNotTakeItsCopiesBack() throws Exception {
        Path member = directory.resolve("member");
        Path backup = directory.resolve("backup");
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            put(running, 3);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            running.raft().folderCopy().refresh(backup);
        }
        FolderCopy copies;
        LogPosition last;
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            put(running, 3);
            copies = running.raft().folderCopy();
            last = copies.refresh(copy());
        }
        StableFiles.deleteTree(member);
        Files.move(backup, member);

        assertThatThrownBy(() -> copies.refresh(copy())).hasMessageContaining("which the copy has");

        assertThat(FolderCopy.find(copy()).orElseThrow().last()).isEqualTo(last);
        assertRestores(6);
    }

    @Test
    void aCopyWhoseLogWasCutIsNotContinuedBehindTheHole() throws Exception {
        try (Members.Member running = Members.startAlone(directory.resolve("member"))) {
            running.awaitReady();
            put(running, 1);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            FolderCopy copies = running.raft().folderCopy();
            put(running, 2);
            copies.refresh(copy());
            while (!copies.isScrubbed()) {
                copies.refresh(copy());
            }
            Path open = LogFolder.segments(copy().resolve(FolderCopy.current(running.raft().self().group()))).getLast().file();
            Files.write(open, SegmentScan.HEADER);
            put(running, 1);

            copies.refresh(copy());

            assertRestores(4);
        }
    }

    /** Ratis gives the open segment another name; an instance of later does not trust what an earlier one has copied of it. */
    @Test
    void goesOnWithTheCopyOfAnEarlierStart() throws Exception {
        Path member = directory.resolve("member");
        for (int start = 1; start <= 3; start++) {
            try (Members.Member running = Members.startAlone(member)) {
                running.awaitReady();
                put(running, 10);
                FolderCopy copies = running.raft().folderCopy();
                if (!copies.possible()) {
                    running.raft().checkpoint().get(20, TimeUnit.SECONDS);
                }
                copies.refresh(copy());
                Files.writeString(copy().resolve("snapshots").resolve("left-by-a-crash.new"), "x");
                put(running, 1);
            }
        }
        assertRestores(32);
    }

    @Test
    void leavesTheMetadataOfAnotherStoreAlone() throws Exception {
        Path other = directory.resolve("other");
        try (Members.Member running = Members.startAlone(other)) {
            running.awaitReady();
        }
        try (Members.Member running = Members.startAlone(directory.resolve("member"))) {
            running.awaitReady();
            put(running, 1);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            assertThatThrownBy(() -> running.raft().folderCopy().refresh(other)).hasMessageContaining("holds other metadata");
        }
        assertThat(other.resolve("guard.a")).exists();
    }

    @Test
    void makesNothingWhereTheDiskIsGoneAndReplacesNothing() throws Exception {
        try (Members.Member running = Members.startAlone(directory.resolve("member"))) {
            running.awaitReady();
            put(running, 1);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            FolderCopy copies = running.raft().folderCopy();
            assertThatThrownBy(() -> copies.refresh(directory.resolve("unmounted/copy"))).isInstanceOf(NoSuchFileException.class);
            assertThat(directory.resolve("unmounted")).doesNotExist();
            copies.refresh(copy());
            assertThatThrownBy(() -> FolderCopy.restore(copy(), directory.resolve("member"))).isInstanceOf(StartRefused.class)
                    .hasMessageContaining("is not empty");
        }
        assertThat(FolderCopy.find(directory.resolve("nothing"))).isEmpty();
    }

    @Test
    void segmentThatIsClosedWhileItIsCopiedIsNoFailureOfTheDisk() throws Exception {
        Path member = directory.resolve("member");
        try (Members.Member running = Members.startAlone(member)) {
            running.awaitReady();
            put(running, 1);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            put(running, 10);
        }
        Path group = StableFiles.list(member.resolve("raft")).stream().filter(Files::isDirectory).findFirst().orElseThrow();
        LogFolder.Segment open = LogFolder.segments(group.resolve("current")).getLast();
        FolderCopy copies = new FolderCopy(member, List.of(), UUID.fromString(group.getFileName().toString()), last -> {
            if (Files.exists(open.file())) {
                Files.move(open.file(), open.file().resolveSibling("log_" + open.start() + "-" + last));
            }
        }, (_, refresh) -> refresh.get());

        copies.refresh(copy());

        assertThat(open.file()).doesNotExist();
        assertRestores(11);
    }

    @Test
    void aCopyThatHasLostItsEndIsNotTheOneToGoOnWith() throws Exception {
        List<Path> folders = List.of(copy(), directory.resolve("other"));
        try (Members.Member running = Members.startAlone(directory.resolve("member"))) {
            running.awaitReady();
            put(running, 10);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            put(running, 10);
            for (Path folder : folders) {
                running.raft().folderCopy().refresh(folder);
            }
        }
        List<FolderCopy.Found> found = List.of(FolderCopy.find(copy()).orElseThrow(), FolderCopy.find(folders.getLast()).orElseThrow());
        assertThat(FolderCopy.bestFirst(found)).isEqualTo(found);
        Files.delete(openSegment());

        assertThat(FolderCopy.bestFirst(found)).isEqualTo(found.reversed());
    }

    @Test
    void aCopyWithRotInItsLogComesBeforeAShorterOneThatCanMendIt() throws Exception {
        Path shorter = directory.resolve("other");
        try (Members.Member running = Members.startAlone(directory.resolve("member"))) {
            running.awaitReady();
            put(running, 10);
            running.raft().checkpoint().get(20, TimeUnit.SECONDS);
            put(running, 10);
            running.raft().folderCopy().refresh(shorter);
            put(running, 10);
            running.raft().folderCopy().refresh(copy());
        }
        byte[] bytes = Files.readAllBytes(openSegment());
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("command 12")] ^= 1;
        Files.write(openSegment(), bytes);
        List<FolderCopy.Found> found = List.of(FolderCopy.find(copy()).orElseThrow(), FolderCopy.find(shorter).orElseThrow());

        assertThat(FolderCopy.bestFirst(found.reversed())).isEqualTo(found);
    }

    private Path openSegment() throws IOException {
        try (Stream<Path> files = Files.walk(copy())) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_")).findFirst().orElseThrow();
        }
    }
}
