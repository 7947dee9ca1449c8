package io.objectio.meta.raft;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.PinnedFolder;
import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * From what a member's folder holds to a member that runs. Whatever may not be used is refused before anything is changed.
 *
 * @param <R> the answer to one command
 */
final class MemberStart<R> {
    private static final Logger log = LoggerFactory.getLogger(MemberStart.class);
    private static final Duration WATCH_PERIOD = Duration.ofMillis(100);
    /** Nobody has to take over from a member that is the whole group. */
    private static final Duration WATCH_ALONE = Duration.ofMillis(500);

    private final RaftMemberConfig config;
    private final StateOpener<R> opener;
    private final EntryFraming framing;
    private final FaultHandler faults;
    private final Ticker ticker;
    private final RandomSource random;
    private final Partition partition;
    private final SystemScheduler guardThread;
    private final SystemScheduler watchThread;
    private final ExecutorService answers;
    private final Runnable ready;

    /** ready: run whenever the member has caught up, any number of times. */
    MemberStart(RaftMemberConfig config, StateOpener<R> opener, EntryFraming framing, FaultHandler faults, Ticker ticker,
            RandomSource random, Partition partition, SystemScheduler guardThread, SystemScheduler watchThread, ExecutorService answers,
            Runnable ready) {
        this.config = config;
        this.opener = opener;
        this.framing = framing;
        this.faults = faults;
        this.ticker = ticker;
        this.random = random;
        this.partition = partition;
        this.guardThread = guardThread;
        this.watchThread = watchThread;
        this.answers = answers;
        this.ready = ready;
    }

    /** Opens the state, judges the log by the guard, and starts Ratis. */
    RunningMember<R> start(MemberFolder folder) throws StartRefused, IOException, InterruptedException {
        CompletableFuture<Void> earlierElections = earlierElections();
        folder.refuseWithoutSpace();
        RatisExits.register(config.node(), faults);
        Identity self = folder.identity(config, random);
        StateFolder<R> states = new StateFolder<>(folder, config.copies(), opener);
        self = recovered(self, new SoleSurvivor<>(folder, states, framing, config.self()));
        boolean first = !self.used();
        Guard stored = first ? Guard.initial(self) : folder.guard(self);
        ReplicatedState<R> state = first ? states.create() : states.open(stored.installed());
        boolean stateTaken = false;
        try {
            List<RaftPeer> peers = GroupPeers.of(self, state.configuration(), config);
            LatestLink link = new LatestLink(folder.raft(), self.group().toString());
            if (first) {
                self = format(folder, self);
            } else {
                LogFolder.Summary summary = new LogFolder(folder.groupFolder(self.group()), stored, state.applied(), peers.size() == 1)
                        .check();
                log.info("metadata log checked first={} last={} applied={} guard={} segments={} clean={}", summary.first(), summary.last(),
                        state.applied(), stored.flushed(), summary.segments(), stored.clean());
                RatisMemberFiles.dropUnusable(folder.groupFolder(self.group()));
                link.show(summary.last().index() > state.applied().index() ? summary.last() : state.applied());
            }
            GuardKeeper guard = new GuardKeeper(folder.guardFile(), stored, faults, ticker);
            guard.started();
            boolean mayHaveVoted = first ? self.newcomer() : !stored.clean();
            CompletableFuture<Void> mayVote = mayHaveVoted && peers.size() != 1
                    ? earlierElections
                    : CompletableFuture.completedFuture(null);
            PinnedFolder raft = folder.pinRaft();
            LogStateMachine<R> machine = new LogStateMachine<>(config.node().name(), states, state, guard, faults, ready);
            stateTaken = true;
            return startRaft(folder, raft, self, peers, guard, machine, link, mayVote);
        } finally {
            if (!stateTaken) {
                state.close();
            }
        }
    }

    private Identity recovered(Identity found, SoleSurvivor<R> survivor) throws IOException, StartRefused, InterruptedException {
        Identity self = found;
        if (self.recovery().isPresent()) {
            self = survivor.complete(self, self.recovery().get());
        }
        if (config.begin() instanceof RaftMemberConfig.Begin.AsSurvivor wish) {
            self = survivor.begin(self, wish, random);
        }
        return self.recovery().isPresent() ? survivor.complete(self, self.recovery().get()) : self;
    }

    /** Formats Ratis' folder ourselves, so that afterwards a missing one always is a loss and never a first start. */
    private Identity format(MemberFolder folder, Identity self) throws IOException {
        StableFiles.deleteTree(folder.raft());
        StableFiles.createDirectories(folder.raft());
        formatGroup(folder.groupFolder(self.group()));
        folder.replaceGuard(Guard.initial(self));
        Identity used = self.asUsed();
        folder.put(used);
        log.info("metadata member made node={} cluster={} group={} peer={}", self.node(), self.cluster(), self.group(), self.peerName());
        return used;
    }

    /** Makes Ratis' folder of a group, on stable storage. */
    static void formatGroup(Path group) throws IOException {
        try (RaftStorageImpl storage = StorageImplUtils.newRaftStorage(group.toFile(), SizeInBytes.ONE_MB, RaftStorage.StartupOption.FORMAT,
                RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION)) {
            storage.initialize();
        }
        Path raft = group.toAbsolutePath().getParent();
        if (raft != null) {
            Checkpoints.syncTree(group);
            StableFiles.syncDirectory(raft);
        }
    }

    /**
     * After a power cut Ratis may have forgotten a vote, and a node that lost its folder has forgotten all; the election in which it was given
     * is over when this completes. The folder is locked, so whoever gave it has ended, and the time that the start takes counts.
     */
    private CompletableFuture<Void> earlierElections() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        watchThread.schedule(config.timeouts().max().multipliedBy(2), () -> over.complete(null));
        return over;
    }

    private RunningMember<R> startRaft(MemberFolder folder, PinnedFolder raft, Identity self, List<RaftPeer> peers, GuardKeeper guard,
            LogStateMachine<R> machine, LatestLink link, CompletableFuture<Void> mayVote) throws IOException, StartRefused {
        RaftGroupId groupId = RaftGroupId.valueOf(self.group());
        RaftServer server = build(raft.path(), self, groupId, peers, machine);
        boolean started = false;
        try {
            RaftServer.Division division = server.getDivision(groupId);
            GuardWatch guardWatch = new GuardWatch(look -> guardThread.later(GuardKeeper.PERIOD, look), () -> look(division), look -> {
                guard.observe(look.observed());
                if (look.alone()) {
                    look.observed().flushed().ifPresent(link::show);
                }
            });
            machine.beforeSync(index -> {
                // A member alone has nobody to be compared with: its guard's thread names the end, and no write waits for that.
                if (!alone(division)) {
                    link.show(new LogPosition(division.getInfo().getCurrentTerm(), index));
                }
                guardWatch.syncs(index);
            });
            Salvage salvage = new Salvage(config.directory(), self);
            OpenSegment segment = new OpenSegment(folder.groupFolder(self.group()), salvage, () -> alone(division));
            machine.checkLog(() -> segment.check(division.getRaftLog()));
            machine.beforeLogCloses(() -> {
                segment.closes(division.getRaftLog());
                CacheEviction.end(division.getRaftLog());
            });
            mayVote.join();
            try {
                RatisExits.start(server);
            } catch (IOException e) {
                throw startFailed(e, raft);
            }
            segment.opened(division.getRaftLog());
            Membership membership = new Membership(server, division, self, config.timeouts());
            LeaderView<R> view = new LeaderView<>(server, division, machine, membership, config.timeouts(), ticker, faults);
            Proposer<R> proposer = new Proposer<>("meta-propose-" + config.node(), view::append, framing, answers, faults);
            proposer.start();
            guardWatch.soon();
            Checkpointer checkpointer = new Checkpointer(division, folder.groupFolder(self.group()), ticker);
            guardThread.repeat(Checkpointer.PERIOD, () -> {
                lookAtLog(segment, division, machine);
                var _ = checkpointer.look();
            });
            watch(view, proposer);
            started = true;
            return new RunningMember<>(self, folder, guard, machine, server, view, membership, proposer, checkpointer, salvage);
        } finally {
            if (!started) {
                machine.closing();
                server.close();
            }
        }
    }

    /** A member that is alone may not sync for long, and nobody else has what it acknowledged last. */
    private void lookAtLog(OpenSegment segment, RaftServer.Division division, LogStateMachine<R> machine) {
        try {
            if (alone(division) && !machine.endWanted()) {
                segment.check(division.getRaftLog());
            }
        } catch (IOException e) {
            faults.fault("the Raft log is not where the next start looks for it", e);
        }
    }

    private void watch(LeaderView<R> view, Proposer<R> proposer) {
        boolean _ = watchThread.later(view.alone() ? WATCH_ALONE : WATCH_PERIOD, () -> {
            try {
                RatisExits.watch();
                view.watch(proposer, ready);
            } finally {
                watch(view, proposer);
            }
        });
    }

    private RaftServer build(Path raft, Identity self, RaftGroupId groupId, List<RaftPeer> peers, LogStateMachine<R> machine)
            throws IOException {
        RaftProperties properties = RaftSettings.properties(raft, config.bindHost(), config.port(), config.timeouts(), peers.size() == 1);
        try {
            return RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(self.peerName()))
                    .setGroup(RaftGroup.valueOf(groupId, peers)).setOption(RaftStorage.StartupOption.RECOVER)
                    .setStateMachineRegistry(_ -> {
                        RaftSettings.beforeDivision(properties);
                        return machine;
                    })
                    .setThreadGroup(RatisExits.threads(self.peerName(), machine::endWanted))
                    .setParameters(RaftSettings.parameters(config.tls(), partition))
                    .setProperties(properties).build();
        } catch (IOException | RuntimeException e) {
            // Nobody else would: the state stays locked for whoever tries again in this process.
            machine.closing();
            machine.close();
            throw e;
        }
    }

    /** A port in use is for people; anything else is as Ratis says it, with the real path. */
    private IOException startFailed(IOException failure, PinnedFolder raft) throws StartRefused {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            // Where Ratis uses the kernel's own sockets it has an exception of its own.
            if (cause instanceof BindException || String.valueOf(cause.getMessage()).contains("Address already in use")) {
                throw new StartRefused(ExitCode.REFUSED,
                        "The port " + config.bindHost() + ":" + config.port() + " for Raft is in use by another"
                                + " program. Stop that one, or choose another port.",
                        failure);
            }
        }
        return new IOException(raft.forPeople(failure.getMessage()), failure);
    }

    private static boolean alone(RaftServer.Division division) { return division.getRaftConf().getAllPeers().size() == 1; }

    private static Optional<GuardWatch.Look> look(RaftServer.Division division) {
        RaftLog raftLog = division.getRaftLog();
        // After a failed write Ratis closes the log alone.
        if (division.getInfo().getLifeCycleState().isClosingOrClosed() || (raftLog instanceof RaftLogBase base && !base.isOpened())) {
            return Optional.empty();
        }
        TermIndex flushed = raftLog.getTermIndex(raftLog.getFlushIndex());
        Optional<LogPosition> position = Optional.ofNullable(flushed).map(found -> new LogPosition(found.getTerm(), found.getIndex()));
        return Optional.of(new GuardWatch.Look(new GuardKeeper.Observed(position, division.getInfo().getCurrentTerm()), alone(division)));
    }
}
