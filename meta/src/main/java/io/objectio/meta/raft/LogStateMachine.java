package io.objectio.meta.raft;

import io.objectio.common.lifecycle.FaultHandler;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedRunnable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What Ratis calls. Hands entries to the applier and waits where Ratis would otherwise run ahead of it; takes and installs snapshots; ends the
 * process where Ratis would only close itself and leave a zombie.
 *
 * <p>The state is open before Ratis is built and is itself the newest snapshot, so a start replays only what the state had not flushed.
 *
 * @param <R> the answer to one command
 */
final class LogStateMachine<R> extends BaseStateMachine {
    /** One may be streaming to a follower while the next is taken. */
    static final int KEPT_CHECKPOINTS = 2;
    private static final Logger log = LoggerFactory.getLogger(LogStateMachine.class);

    /** The answers of an entry, passed by reference inside this process. */
    record Answers<R>(List<R> answers) implements Message {
        @Override
        public ByteString getContent() { return ByteString.EMPTY; }
    }

    private final String name;
    private final StateFolder<R> folder;
    private final GuardKeeper guard;
    private final FaultHandler faults;
    private final Runnable leaderReady;
    private volatile ReplicatedState<R> state;
    private volatile Applier<R> applier;
    private volatile boolean closing;
    private volatile boolean takenOut;
    private final Progress progress;
    private volatile long handedOver;
    private volatile LongConsumer beforeSync = _ -> {};
    private volatile CheckedRunnable<IOException> logCheck = () -> {};
    private volatile Runnable beforeLogCloses = () -> {};
    private volatile Optional<Checkpoints.Checkpoint> latest;

    /** leaderReady is called when this member leads and has applied all that was committed before. */
    LogStateMachine(String name, StateFolder<R> folder, ReplicatedState<R> state, GuardKeeper guard, FaultHandler faults,
            Runnable leaderReady)
            throws IOException {
        this.name = name;
        this.folder = folder;
        this.state = state;
        this.guard = guard;
        this.faults = faults;
        this.leaderReady = leaderReady;
        this.latest = state.applied().index() < 0 ? Optional.empty() : Optional.of(folder.checkpoints().take(state));
        folder.checkpoints().retain(KEPT_CHECKPOINTS);
        incoming().clear();
        this.progress = new Progress(state.applied().index());
        this.applier = newApplier(state);
        this.handedOver = state.applied().index();
        setLastAppliedTermIndex(termIndex(state.applied()));
    }

    private Applier<R> newApplier(ReplicatedState<R> of) {
        return new Applier<>("meta-apply-" + name, of, position -> {
            updateLastAppliedTermIndex(termIndex(position));
            progress.reached(position.index());
        }, faults);
    }

    ReplicatedState<R> state() { return state; }

    /** Processor time that applying has taken. */
    Duration computed() { return applier.computed(); }

    /** Ends when the entry of that index is applied. */
    CompletableFuture<Void> whenApplied(long index) { return progress.reach(index); }

    /** From here on the end of Ratis' server is wanted. */
    void closing() { closing = true; }

    /** Was the member closed or taken out of the group, or has its log failed? */
    boolean endWanted() { return closing || takenOut; }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(applier::start);
    }

    private static TermIndex termIndex(LogPosition position) { return TermIndex.valueOf(position.term(), position.index()); }

    // ---- applying

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        byte[] body = entry.getStateMachineLogEntry().getLogData().toByteArray();
        return handOver(new LogEntry.Commands(new LogPosition(entry.getTerm(), entry.getIndex()), body))
                .orElseThrow(() -> new IllegalStateException("entry " + entry.getIndex() + " does not follow entry " + handedOver))
                .thenApply(Answers::new);
    }

    /** An entry without data. Ratis counts it as applied when this returns, so it waits for all before it. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        handOver(new LogEntry.Marker(new LogPosition(term, index))).ifPresent(CompletableFuture::join);
    }

    /**
     * Also called, with term 0, for the configuration that comes beside a snapshot. That one may be newer than the snapshot and look like the next entry,
     * which still comes by itself.
     */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        if (term > 0) {
            Optional.ofNullable(getServer().getNow(null)).filter(_ -> !closing)
                    .ifPresent(server -> checkMembers(server, index, configuration));
            handOver(new LogEntry.Configuration(new LogPosition(term, index), configuration.toByteArray()))
                    .ifPresent(CompletableFuture::join);
        }
    }

    /**
     * Ratis 3.3.1 can forget a configuration that is in its log, and would count majorities among the members of before. {@link FollowerInbox} prevents that, unless
     * a heartbeat commits between the two parts of a batch. At a start they are read from the log.
     */
    private void checkMembers(RaftServer server, long index, RaftConfigurationProto committed) {
        try {
            RaftConfiguration known = server.getDivision(getGroupId()).getRaftConf();
            if (known.getLogEntryIndex() < index && !(same(known.getCurrentPeers(), committed.getPeersList())
                    && same(known.getPreviousPeers(), committed.getOldPeersList()))) {
                faults.fault("Raft has missed a change of the members; nothing is lost, start this node again",
                        new IllegalStateException("the change is at index " + index + ", it goes by " + known));
            }
        } catch (IOException e) {
            faults.fault("the members of the group cannot be read", e);
        }
    }

    private static boolean same(Collection<RaftPeer> known, List<RaftPeerProto> logged) {
        return known.stream().map(peer -> peer.getId().toByteString()).collect(Collectors.toSet())
                .equals(logged.stream().map(RaftPeerProto::getId).collect(Collectors.toSet()));
    }

    /** Queues the entry if it is the next one. */
    private synchronized Optional<CompletableFuture<List<R>>> handOver(LogEntry entry) {
        if (entry.position().index() != handedOver + 1) {
            return Optional.empty();
        }
        handedOver++;
        return Optional.of(applier.apply(entry));
    }

    @Override
    public void notifyLeaderReady() { leaderReady.run(); }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        Optional<LogPosition> before = Optional.empty();
        try {
            TermIndex last = getServer().join().getDivision(getGroupId()).getRaftLog().getTermIndex(index - 1);
            before = Optional.ofNullable(last).map(found -> new LogPosition(found.getTerm(), found.getIndex()));
        } catch (IOException e) {
            log.warn("the entry before a truncation is not known index={}", index, e);
        }
        guard.lower(index, before);
        beforeSync.accept(index - 1);
        return CompletableFuture.completedFuture(null);
    }

    /** Hears of the last index before Ratis syncs it, on the thread that writes the log: must be short, and must not ask for the log's lock. */
    synchronized void beforeSync(LongConsumer listener) {
        beforeSync = beforeSync.andThen(listener);
    }

    /** Runs before each sync, as {@link #beforeSync} does; what it throws fails the log. */
    void checkLog(CheckedRunnable<IOException> check) {
        logCheck = check;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            logCheck.run();
        } catch (IOException e) {
            // For Ratis a failed write: nothing is acknowledged from here on, and notifyLogFailed follows.
            return CompletableFuture.failedFuture(e);
        }
        beforeSync.accept(index);
        return CompletableFuture.completedFuture(null);
    }

    // ---- snapshots

    @Override
    public long takeSnapshot() throws IOException {
        try {
            return applier.call(() -> {
                if (state.applied().index() < 0) {
                    return RaftLog.INVALID_LOG_INDEX;
                }
                Checkpoints.Checkpoint taken = folder.checkpoints().take(state);
                latest = Optional.of(taken);
                log.info("metadata checkpoint taken position={} directory={}", taken.position(), taken.directory());
                return taken.position().index();
            }).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Checkpoints.DamagedStateException damaged) {
                faults.fault("the metadata state is damaged; the next start makes it anew from a checkpoint and the log", damaged);
            }
            throw new IOException("taking a checkpoint of the metadata failed", e.getCause());
        }
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() { return latest.map(OutgoingSnapshot::new).orElse(null); }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return new StateMachineStorage() {
            @Override
            public void init(RaftStorage storage) {}

            @Override
            public @Nullable SnapshotInfo getLatestSnapshot() { return LogStateMachine.this.getLatestSnapshot(); }

            @Override
            public void format() {}

            @Override
            public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
                folder.checkpoints().retain(KEPT_CHECKPOINTS);
            }

            @Override
            public File getSnapshotDir() { return folder.checkpoints().root().toAbsolutePath().toFile(); }

            @Override
            public File getTmpDir() { return folder.checkpoints().scratch().toFile(); }
        };
    }

    /**
     * A snapshot of the leader is complete in the scratch folder and about to replace ours. Ratis checks little of it and syncs nothing: a
     * throw here refuses it while all of ours is still in place.
     */
    @Override
    public void pause() {
        try {
            guard.installed(incoming().accept());
        } catch (IOException e) {
            throw new IllegalStateException("the snapshot of the leader is refused: " + e.getMessage(), e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        applier.close();
        try {
            state.close();
        } catch (IOException e) {
            faults.fault("closing the metadata state failed", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    IncomingSnapshot incoming() { return new IncomingSnapshot(folder.checkpoints()); }

    boolean folderIsInPlace() throws IOException { return folder.member().isInPlace(); }

    /** Is the state closed, for a snapshot to take its place? */
    boolean paused() {
        return getLifeCycleState() == LifeCycle.State.PAUSED || getLifeCycleState() == LifeCycle.State.PAUSING;
    }

    /** Ratis has paused the state and will never open it again. */
    void installFailed(Exception cause) {
        faults.fault("the snapshot of the leader could not be put in place", cause);
    }

    @Override
    public void reinitialize() throws IOException {
        Path root = folder.checkpoints().root();
        Path parent = root.toAbsolutePath().getParent();
        if (parent != null) {
            StableFiles.syncDirectory(parent);
        }
        ReplicatedState<R> installed = folder.reopen(guard.guard().installed());
        state = installed;
        latest = folder.checkpoints().list().stream().findFirst();
        handedOver = installed.applied().index();
        setLastAppliedTermIndex(termIndex(installed.applied()));
        progress.reached(installed.applied().index());
        applier = newApplier(installed);
        applier.start();
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        log.info("metadata snapshot installed position={}", installed.applied());
    }

    // ---- ends

    /** Ratis closes the log alone and goes on, failing at each use of it. For us the member has ended, and this first fault says why. */
    @Override
    public void notifyLogFailed(@Nullable Throwable cause, @Nullable LogEntryProto entry) {
        if (!closing) {
            closing = true;
            faults.fault("the Raft log in " + folder.member().raft() + " could not be written",
                    cause == null ? new IOException("no cause given") : cause);
        }
    }

    /** Not for all groups: the others have said that this member is none of theirs any more, in answer to its wish for votes. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        if (!all) {
            takenOut = true;
        } else if (!closing) {
            faults.fault("the Raft server closed itself", new IllegalStateException(String.valueOf(role)));
        }
    }

    /** Was this member taken out of the group while it ran? Its division has ended then. */
    boolean takenOut() { return takenOut; }

    /** The division is not running any more. */
    void stopped(String lifeCycle) {
        if (!endWanted()) {
            faults.fault("the Raft division ended in state " + lifeCycle, new IllegalStateException("not asked for"));
        }
    }

    /** Runs when the state is closed and the log is next, whoever ends the division; no lock of the log is held. */
    void beforeLogCloses(Runnable action) {
        beforeLogCloses = action;
    }

    /** Called by Ratis when all that is committed was handed over. */
    @Override
    public void close() throws IOException {
        applier.close();
        progress.close();
        try (ReplicatedState<R> last = state) {
            last.flush();
        } finally {
            beforeLogCloses.run();
        }
        getLifeCycle().checkStateAndClose();
    }
}
