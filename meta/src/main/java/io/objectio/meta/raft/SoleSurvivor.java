package io.objectio.meta.raft;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileLookup;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a group of one member out of what this one has, when the others are lost (S50). Nothing that its log has is left out: whatever was
 * acknowledged is in the log of a majority, so the member with the latest log has it.
 *
 * <pre>
 * 1  identity: another group of the next generation, on the way from the lost one     from here on only this way leads on, over crashes, too
 * 2  state: the rest of the log, the word that commands may be lost, the new configuration
 * 3  a folder for the new group, its vote file and the guard
 * 4  the lost group's folder goes to raft.lost/, where Ratis does not open it
 * 5  identity: arrived
 * </pre>
 *
 * The group gets another id because the lost members may come back: they would be a majority of the old one. What is in the state is the new
 * group's first snapshot, its log begins behind it. Its generation is above all that the disks have seen: two groups of one generation would give out the same ids.
 *
 * @param <R> the answer to one command
 */
final class SoleSurvivor<R> {
    private static final Logger log = LoggerFactory.getLogger(SoleSurvivor.class);

    private final MemberFolder folder;
    private final StateFolder<R> states;
    private final EntryFraming framing;
    private final RaftMemberConfig.Peer self;

    SoleSurvivor(MemberFolder folder, StateFolder<R> states, EntryFraming framing, RaftMemberConfig.Peer self) {
        this.folder = folder;
        this.states = states;
        this.framing = framing;
        this.self = self;
    }

    /**
     * Decides what is kept and begins; the same identity where this member is the whole group already and lacks nothing.
     *
     * @throws StartRefused if something is missing; nothing was changed
     */
    Identity begin(Identity identity, RaftMemberConfig.Begin.AsSurvivor wish, RandomSource random)
            throws IOException, StartRefused, InterruptedException {
        boolean acceptLoss = wish.acceptLoss();
        if (!identity.used()) {
            throw new StartRefused(ExitCode.REFUSED,
                    self.node() + " was never in use: there is nothing that --bootstrap-single could keep");
        }
        Guard guard = guard(identity, acceptLoss);
        LogPosition applied;
        boolean alone;
        SurvivingLog kept;
        Set<String> witnesses;
        Path group = folder.groupFolder(identity.group());
        try (ReplicatedState<R> state = states.open(guard.installed())) {
            applied = state.applied();
            kept = SurvivingLog.read(group, applied);
            alone = isAlone(state, kept);
            witnesses = witnesses(state, kept);
        }
        int seen = wish.witnesses().generation(List.copyOf(witnesses));
        if (seen > identity.generation() && !acceptLoss) {
            throw new StartRefused(ExitCode.REFUSED, "The metadata of " + self.node() + " is of generation " + identity.generation()
                    + ", and the disks have seen generation " + seen
                    + ": another member went on alone before, and has all that was written since."
                    + " Nothing was changed. Start that one. If it is lost, too, --force goes on without what it had.");
        }
        if (alone && seen <= identity.generation() && isWhole(group, guard, applied)) {
            log.info("this member is the whole group already and lacks nothing, it starts as it is group={}", identity.group());
            return identity;
        }
        long shown = LatestLink.find(folder.raft()).map(LogPosition::index).orElse(-1L);
        long reached = Math.max(kept.reached(), Math.max(shown, Math.max(guard.flushed().index(), guard.installed().index())));
        if (kept.last().index() < reached) {
            String what = "Of the metadata in " + folder.raft() + " all is whole up to " + kept.last() + ", but index " + reached
                    + " was reached here: " + (reached - kept.last().index()) + " entries are missing"
                    + kept.problem().map(problem -> " (" + problem + ")").orElse("") + ".";
            if (!acceptLoss) {
                throw new StartRefused(ExitCode.REFUSED, what + " Nothing was changed. Another member may have them: compare with"
                        + " 'objectio-cli meta recover --dry-run'. If none has, --force goes on without them.");
            }
            log.error("entries of the metadata log are given up: {}", what);
        }
        Identity next = identity.recovering(new UUID(random.nextLong(), random.nextLong()), seen, kept.last());
        folder.put(next);
        log.warn("the metadata group begins anew with this member node={} keeps={} group={} generation={}", self.node(), kept.last(),
                next.group(), next.generation());
        return next;
    }

    /** Members count as soon as the log names them, and in the middle of a change those of before do too. */
    private boolean isAlone(ReplicatedState<R> state, SurvivingLog kept) throws IOException {
        List<RaftConfigurationProto> named = new ArrayList<>();
        if (state.configuration().isPresent()) {
            named.add(RaftConfigurationProto.parseFrom(state.configuration().get()));
        }
        kept.replay(state.applied(), entry -> {
            if (entry.hasConfigurationEntry()) {
                named.add(entry.getConfigurationEntry());
            }
        });
        return !named.isEmpty() && named.getLast().getPeersCount() == 1 && named.getLast().getOldPeersCount() == 0;
    }

    /** After a crash the state lacks those that came last. */
    private Set<String> witnesses(ReplicatedState<R> state, SurvivingLog kept) throws IOException {
        Set<String> witnesses = new TreeSet<>(state.witnesses());
        kept.replay(state.applied(), proto -> {
            if (entry(proto) instanceof LogEntry.Commands commands) {
                witnesses.addAll(state.witnessesIn(commands));
            }
        });
        return witnesses;
    }

    private Guard guard(Identity identity, boolean acceptLoss) throws IOException, StartRefused {
        try {
            return folder.guard(identity);
        } catch (StartRefused e) {
            if (acceptLoss) {
                log.error("nothing says how long the log was", e);
                return Guard.initial(identity);
            }
            throw e;
        }
    }

    private static boolean isWhole(Path group, Guard guard, LogPosition applied) throws IOException {
        try {
            new LogFolder(group, guard, applied, true).check();
            return true;
        } catch (StartRefused e) {
            log.warn("the log of this only member is not as it should be: {}", e.getMessage());
            return false;
        }
    }

    /** Goes the rest of the way from wherever it was left. */
    Identity complete(Identity identity, Identity.Recovery recovery) throws IOException, StartRefused {
        LogPosition first = new LogPosition(recovery.last().term() + 1, recovery.last().index() + 1);
        LogPosition last = new LogPosition(first.term(), first.index() + 1);
        try (ReplicatedState<R> state = states.open(LogPosition.NONE)) {
            if (state.applied().index() < recovery.last().index()) {
                replay(state, recovery);
            }
            if (state.applied().index() < first.index()) {
                state.apply(List.of(new LogEntry.Commands(first, framing.frame(state.commandsAfterLoss(identity.generation())))));
            }
            if (state.applied().index() < last.index()) {
                RaftPeer peer = GroupPeers.peer(self, identity.peerName());
                state.apply(List.of(new LogEntry.Configuration(last,
                        RaftConfigurationProto.newBuilder().addPeers(peer.getRaftPeerProto()).build().toByteArray())));
            }
            state.flush();
        }
        Path group = folder.groupFolder(identity.group());
        StableFiles.deleteTree(group);
        MemberStart.formatGroup(group);
        LogFolder.writeVote(group.resolve("current"), last.term(), identity.peerName());
        folder.replaceGuard(new Guard(identity.group(), identity.peerName(), LogPosition.NONE, last, last.term(), false));
        putAside(recovery.from());
        Identity arrived = identity.asUsed();
        folder.put(arrived);
        return arrived;
    }

    private void replay(ReplicatedState<R> state, Identity.Recovery recovery) throws IOException {
        SurvivingLog old = SurvivingLog.read(folder.groupFolder(recovery.from()), state.applied());
        if (old.last().index() < recovery.last().index()) {
            throw new IOException("the log in " + old.current() + " is whole up to " + old.last() + " only, it was up to " + recovery.last()
                    + " when the recovery began");
        }
        List<LogEntry> entries = new ArrayList<>();
        SurvivingLog wanted = new SurvivingLog(old.current(), old.applied(), recovery.last(), old.reached(), Optional.empty());
        wanted.replay(state.applied(), entry -> {
            entries.add(entry(entry));
            if (entries.size() == Applier.MAX_GROUP_ENTRIES) {
                state.apply(List.copyOf(entries));
                entries.clear();
            }
        });
        if (!entries.isEmpty()) {
            state.apply(entries);
        }
    }

    private static LogEntry entry(LogEntryProto entry) {
        LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
        if (entry.hasStateMachineLogEntry()) {
            return new LogEntry.Commands(position, entry.getStateMachineLogEntry().getLogData().toByteArray());
        }
        return entry.hasConfigurationEntry()
                ? new LogEntry.Configuration(position, entry.getConfigurationEntry().toByteArray())
                : new LogEntry.Marker(position);
    }

    private void putAside(UUID from) throws IOException {
        Path left = folder.groupFolder(from);
        if (FileLookup.isDirectory(left)) {
            StableFiles.deleteTree(folder.lostRaft());
            StableFiles.createDirectories(folder.lostRaft());
            Files.move(left, folder.lostRaft().resolve(from.toString()), StandardCopyOption.ATOMIC_MOVE);
            StableFiles.syncDirectory(folder.lostRaft());
            StableFiles.syncDirectory(folder.raft());
        }
    }
}
