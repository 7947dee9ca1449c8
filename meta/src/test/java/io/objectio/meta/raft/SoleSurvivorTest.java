package io.objectio.meta.raft;

import static io.objectio.meta.raft.TestTimeouts.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Trees;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All members are lost but what one folder has, as a crash left it: S49, S50, S51, S52, S76. */
class SoleSurvivorTest {
    private static final int COMMANDS = 60;
    private static final String ANEW = "began anew";

    @TempDir
    static Path shared;
    /** What three members had on their disks when they were killed. */
    private static List<Path> left = List.of();
    private static List<RaftMemberConfig.Peer> peers = List.of();

    @TempDir
    Path directory;
    private final List<Members.Member> members = new ArrayList<>();

    @BeforeEach
    void killThree() throws Exception {
        if (!left.isEmpty()) {
            return;
        }
        List<RaftMemberConfig> configs = Members.group(shared.resolve("group"), 3);
        for (RaftMemberConfig config : configs) {
            members.add(Members.start(config));
        }
        for (Members.Member member : members) {
            member.awaitReady();
        }
        Members.Member leader = members.stream().filter(member -> member.raft().leading()).findFirst().orElseThrow();
        for (int i = 0; i < COMMANDS; i++) {
            leader.putNow("acknowledged " + i);
        }
        // A link that is renamed under the copy would be left out, which no kill does.
        Members.await("all have the last entry", () -> members.stream().allMatch(member -> member.state().commands().size() == COMMANDS));
        List<Path> folders = new ArrayList<>();
        for (RaftMemberConfig config : configs) {
            folders.add(Trees.copy(config.directory(), shared.resolve("left").resolve(config.node().name())));
        }
        closeAll();
        peers = configs.stream().map(RaftMemberConfig::self).toList();
        left = folders;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (Members.Member member : members) {
            assertThat(member.faults()).isEmpty();
            member.close();
        }
        members.clear();
    }

    /** Of those that were left, the one whose link says most, as an operator would find it with ls. */
    private int latest() throws Exception {
        int best = 0;
        for (int i = 1; i < left.size(); i++) {
            if (link(left.get(i)).compareTo(link(left.get(best))) > 0) {
                best = i;
            }
        }
        return best;
    }

    private static LogPosition link(Path member) throws Exception { return LatestLink.find(member.resolve("raft")).orElseThrow(); }

    private Path copy(int index) throws Exception {
        NodeId node = peers.get(index).node();
        return Trees.copy(left.get(index), directory.resolve(node.name()));
    }

    private Members.Member start(int index, Begin begin) throws Exception {
        Members.Member member = Members.start(Members.config(directory, peers.get(index), begin, PATIENT));
        members.add(member);
        return member;
    }

    private static List<String> acknowledged() { return IntStream.range(0, COMMANDS).mapToObj(i -> "acknowledged " + i).toList(); }

    @Test
    @DisplayName("S49, S50: the link names the member with the latest log, which goes on alone with all that was acknowledged")
    void goesOnAloneWithEverythingThatWasAcknowledged() throws Exception {
        int index = latest();
        copy(index);
        Members.Member survivor = start(index, new Begin.AsSurvivor(false));
        survivor.awaitReady();
        assertThat(survivor.state().commands()).startsWith(acknowledged().toArray(String[]::new)).endsWith(ANEW);
        assertThat(survivor.raft().status().members()).extracting(GroupStatus.Member::node).containsExactly(peers.get(index).node().name());
        assertThat(survivor.raft().self().generation()).isEqualTo(2);
        assertThat(survivor.putNow("and on")).isEqualTo(survivor.state().commands().size());

        members.remove(survivor);
        survivor.close();
        Members.Member again = start(index, new Begin.AsSurvivor(false));
        again.awaitReady();
        assertThat(again.raft().self().generation()).as("said once more, it changes nothing").isEqualTo(2);
        assertThat(again.state().commands()).endsWith(ANEW, "and on");
    }

    @Test
    @DisplayName("S50: a member that an earlier recovery has left behind goes on only when told, and in a generation that no disk has seen")
    void beginsNoGenerationTwice() throws Exception {
        int index = latest();
        Path folder = copy(index);
        assertThatThrownBy(() -> start(index, new Begin.AsSurvivor(false, _ -> 2))).isInstanceOf(StartRefused.class)
                .hasMessageContaining("the disks have seen generation 2");
        assertThat(RaftMember.generation(folder)).isEqualTo(1);

        Members.Member survivor = start(index, new Begin.AsSurvivor(true, _ -> 2));
        survivor.awaitReady();
        assertThat(survivor.raft().self().generation()).isEqualTo(3);
    }

    @Test
    @DisplayName("S51, S52: a member of the lost group enters the new one, its folder is kept aside")
    void takesTheOthersBackFromTheirOldFolders() throws Exception {
        int index = latest();
        copy(index);
        Members.Member survivor = start(index, new Begin.AsSurvivor(false));
        survivor.awaitReady();
        int other = (index + 1) % peers.size();
        Path old = copy(other);
        assertThat(RaftMember.generation(old)).isEqualTo(1);
        assertThatThrownBy(() -> RaftMember.putAside(old, new ClusterId(9, 9))).hasMessageContaining("nothing was changed");
        Invitation invitation = survivor.raft().invite(peers.get(other).node()).get(20, TimeUnit.SECONDS);
        RaftMember.putAside(old, FolderCopy.find(old).orElseThrow().cluster());
        assertThat(RaftMember.inUse(old)).isFalse();
        assertThat(invitation.generation()).isEqualTo(2);
        Members.Member back = start(other, new Begin.AsNewcomer(invitation));
        survivor.raft().admit(peers.get(other), invitation.incarnation()).get(30, TimeUnit.SECONDS);
        back.awaitReady();
        CompletableFuture<Long> both = survivor.put("both");
        assertThat(both.get(20, TimeUnit.SECONDS)).isPositive();
        assertThat(back.raft().self().generation()).isEqualTo(2);
        assertThat(StableFiles.list(old)).as("what it had").anyMatch(file -> file.getFileName().toString().startsWith("former-"));
    }

    @Test
    @DisplayName("S50: a crash at any step of the recovery is gone on with by whatever start comes next")
    void goesOnAfterACrashInTheMiddle() throws Exception {
        int index = latest();
        for (boolean allButTheLastWord : new boolean[]{false, true}) {
            Path folder = copy(index);
            try (MemberFolder open = MemberFolder.open(folder)) {
                StateFolder<Long> states = new StateFolder<>(open, List.of(),
                        new TestState.Opener());
                SoleSurvivor<Long> survivor = new SoleSurvivor<>(open, states, TestState.FRAMING, peers.get(index));
                Identity next = survivor.begin(open.identity(), new Begin.AsSurvivor(false), RandomSource.secure());
                if (allButTheLastWord) {
                    survivor.complete(next, next.recovery().orElseThrow());
                    open.put(next);
                }
            }
            Members.Member member = start(index, new Begin.Not());
            member.awaitReady();
            assertThat(member.state().commands()).startsWith(acknowledged().toArray(String[]::new)).endsWith(ANEW)
                    .containsOnlyOnce(ANEW);
            assertThat(member.raft().self().generation()).isEqualTo(2);
            closeAll();
            StableFiles.deleteTree(folder);
        }
    }

    @Test
    @DisplayName("S50: what was written once and is damaged now is named, and left out only when that is said")
    void leavesOutDamagedEntriesOnlyWhenTold() throws Exception {
        int index = latest();
        Path folder = copy(index);
        Path segment = Folders.openSegment(folder);
        long good = SegmentScan.read(segment).goodBytes();
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            channel.truncate(good - 5);
        }
        LogPosition whole = SegmentScan.read(segment).positions().getLast();
        byte[] before = Files.readAllBytes(segment);
        assertThatThrownBy(() -> start(index, new Begin.AsSurvivor(false))).isInstanceOf(StartRefused.class)
                .hasMessageContaining("whole up to " + whole).hasMessageContaining("1 entries are missing")
                .hasMessageContaining("meta recover --dry-run").hasMessageContaining("--force");
        assertThat(Files.readAllBytes(segment)).isEqualTo(before);
        assertThat(RaftMember.generation(folder)).isEqualTo(1);

        Members.Member survivor = start(index, new Begin.AsSurvivor(true));
        survivor.awaitReady();
        assertThat(survivor.state().commands()).startsWith(acknowledged().subList(0, COMMANDS - 1).toArray(String[]::new)).endsWith(ANEW);
    }

    @Test
    @DisplayName("R69: the only member of a group, with a vote file that is gone, needs nothing else: nothing is lost")
    void mendsALoneMember() throws Exception {
        Path folder = directory.resolve("meta1");
        RaftMemberConfig.Peer peer = Members.peer("meta1");
        Members.Member alone = Members.start(Members.config(directory, peer, new Begin.AsGroup(List.of(peer), Optional.empty()), PATIENT));
        alone.awaitReady();
        alone.putNow("one");
        alone.close();
        Files.delete(Folders.current(folder).resolve("raft-meta"));
        assertThatThrownBy(() -> Members.start(Members.config(directory, peer, new Begin.Not(), PATIENT)))
                .isInstanceOf(StartRefused.class).hasMessageContaining("--bootstrap-single");
        Members.Member mended = Members.start(Members.config(directory, peer, new Begin.AsSurvivor(false), PATIENT));
        members.add(mended);
        mended.awaitReady();
        assertThat(mended.state().commands()).containsExactly("one", ANEW);
    }
}
