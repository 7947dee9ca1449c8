package io.objectio.meta.raft;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a metadata group: opens the state, judges the log by the guard, starts Ratis, proposes, proves that it still leads.
 *
 * <p>Life: constructor, {@link #start} once, {@link #close} once. Futures complete on one thread of this member in the order of the log; what
 * hangs on them must be short. Any thread may call.
 *
 * @param <R> the answer to one command
 */
public final class RaftMember<R> implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RaftMember.class);
    private static final Duration PORT_FREE_AFTER = Duration.ofSeconds(8);
    private static final Duration TRANSFER = Duration.ofSeconds(5);
    private static final Duration SYNCED_WITHIN = Duration.ofSeconds(10);

    private final RaftMemberConfig config;
    private final FaultHandler faults;
    private final Partition partition;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final SystemScheduler guardThread;
    private final SystemScheduler watchThread;
    private final SystemScheduler scrubThread;
    private final StateScrub scrub;
    private final ExecutorService answers;
    private final MemberStart<R> beginning;
    private volatile Optional<RunningMember<R>> running = Optional.empty();
    private volatile Optional<Identity> identity = Optional.empty();
    private volatile boolean groupStops;

    public RaftMember(RaftMemberConfig config, StateOpener<R> opener, EntryFraming framing, FaultHandler faults, Ticker ticker,
            RandomSource random) {
        this.config = config;
        this.faults = faults;
        this.partition = new Partition(config.node());
        this.guardThread = new SystemScheduler("meta-guard-" + config.node());
        this.watchThread = new SystemScheduler("meta-watch-" + config.node());
        this.scrubThread = new SystemScheduler("meta-scrub-" + config.node());
        this.scrub = new StateScrub(Checkpoints.in(config.directory()), ticker);
        this.answers = Executors.newSingleThreadExecutor(Thread.ofPlatform().name("meta-answer-" + config.node()).daemon().factory());
        this.beginning = new MemberStart<>(config, opener, framing, faults, ticker, random, partition, guardThread, watchThread, answers,
                this::signalReady);
    }

    /**
     * Starts the member; returns when Raft runs, which is before it knows a leader (see {@link #whenReady}).
     *
     * @throws StartRefused if what is on disk must not be used; nothing was changed
     */
    public void start() throws StartRefused, IOException, InterruptedException {
        MemberFolder folder = MemberFolder.open(config.directory());
        boolean started = false;
        try {
            RunningMember<R> member = beginning.start(folder);
            // Not sooner: a folder that is refused may be anybody's.
            MemberFolder.makePrivate(config.directory());
            identity = Optional.of(member.identity());
            running = Optional.of(member);
            scrubThread.repeat(StateScrub.PERIOD, () -> {
                // One that is alone cannot be made anew. Its copies are scrubbed.
                if (!member.view().alone()) {
                    scrub.step();
                }
            });
            started = true;
        } finally {
            if (!started) {
                RatisExits.unregister(faults);
                guardThread.close();
                watchThread.close();
                scrubThread.close();
                answers.shutdown();
                folder.close();
            }
        }
    }

    private void signalReady() {
        if (!ready.isDone()) {
            answers.execute(() -> ready.complete(null));
        }
    }

    /** Completes when this member first leads and has caught up, or first follows a leader and has caught up with it. */
    public CompletableFuture<Void> whenReady() {
        return ready;
    }

    public NodeId node() { return config.node(); }

    public ClusterId cluster() { return identity.orElseThrow(() -> new IllegalStateException("not started")).cluster(); }

    /** What the scrub has found in the files of this member, for people. Reads nothing. */
    public Optional<String> damage() {
        return scrub.damage();
    }

    RunningMember<R> running() { return running.orElseThrow(() -> new IllegalStateException("the metadata member is not started")); }

    /**
     * Puts a command in the log; the future ends with the state's answer, or with {@link ProposalFailed}. At most 1 MiB.
     */
    public CompletableFuture<R> propose(byte[] command) {
        if (command.length > Proposer.MAX_BATCH_BYTES) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("a command of " + command.length + " bytes"));
        }
        RunningMember<R> now = running();
        Optional<ProposalFailed> refusal = now.view().refusal();
        return refusal.isPresent() ? CompletableFuture.failedFuture(refusal.get()) : now.proposer().propose(command);
    }

    /**
     * Proves that this member still leads: a read of the state that begins when the future has ended sees everything that was acknowledged
     * before the call. Already complete in a group of one.
     */
    public CompletableFuture<Void> barrier() { return unlessClosed(this::barrier); }

    private CompletableFuture<Void> barrier(RunningMember<R> now) {
        Optional<ProposalFailed> refusal = now.view().refusal();
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        return now.view().alone() ? CompletableFuture.completedFuture(null) : now.proposer().barrier();
    }

    /** Who can say whether this member still leads; empty where it does not lead by its own account. */
    public Optional<Voters> voters() {
        return running.flatMap(now -> now.view().voters(identity.orElseThrow()));
    }

    /** The index up to which the log is committed, as far as it is known here. */
    public long committed() {
        return running().view().committed();
    }

    /** Ends when the entry of that index is in the state. */
    public CompletableFuture<Void> whenApplied(long index) {
        return unlessClosed(now -> now.machine().whenApplied(index));
    }

    /** Reads are still being proven while a member closes. */
    private CompletableFuture<Void> unlessClosed(Function<RunningMember<R>, CompletableFuture<Void>> call) {
        return running.map(call).orElseGet(() -> CompletableFuture
                .failedFuture(new ProposalFailed(ProposalFailed.Code.CLOSED, "the metadata member does not run", Optional.empty())));
    }

    /** May a read begin at once, without a barrier? Cheap; any thread. */
    public boolean readyAlone() {
        RunningMember<R> now = running();
        return now.view().alone() && now.view().refusal().isEmpty();
    }

    /** Leads, has caught up, and has a majority. */
    public boolean leading() { return running().view().refusal().isEmpty(); }

    /** Has its folder been made, so that {@link #start} will not begin a new life? */
    public static boolean inUse(Path directory) {
        return MemberFolder.inUse(directory);
    }

    /** Which of the cluster's groups the folder is of; it must be in use. */
    public static int generation(Path directory) throws IOException, StartRefused {
        try (MemberFolder folder = MemberFolder.open(directory)) {
            return folder.identity().generation();
        }
    }

    /** A node has a later life in a later generation, or when it was made anew. */
    public record Life(NodeId node, int generation, long incarnation) {}

    /** Whose folder it is; it must be in use. */
    public static Life life(Path directory) throws IOException, StartRefused {
        try (MemberFolder folder = MemberFolder.open(directory)) {
            Identity identity = folder.identity();
            return new Life(identity.node(), identity.generation(), identity.incarnation());
        }
    }

    /** The name under which Raft knows the life that the folder holds; it must be in use. */
    public static String peer(Path directory) throws IOException, StartRefused {
        try (MemberFolder folder = MemberFolder.open(directory)) {
            return folder.identity().peerName();
        }
    }

    /** Would a start take the folder for one without a member? */
    public static boolean isEmpty(Path directory) throws IOException {
        return StableFiles.list(directory).stream().allMatch(MemberFolder::isNothing);
    }

    /** Keeps what the folder holds aside, so that the node can enter the group that the cluster has by now. */
    public static void putAside(Path directory, ClusterId cluster) throws IOException, StartRefused {
        try (MemberFolder folder = MemberFolder.open(directory)) {
            folder.putAside(cluster);
        }
    }

    /** In the group, as far as it knows. A newcomer is not until the leader has taken it in. */
    public boolean isMember() {
        return running().membership().isMember();
    }

    /** The group went on without it: somebody took it out. */
    public boolean isRemoved() {
        return running().membership().isRemoved() || running().machine().takenOut();
    }

    /** The life that it is in. */
    public int incarnation() {
        return identity.orElseThrow(() -> new IllegalStateException("not started")).incarnation();
    }

    /** Who this member is, and how far. */
    public MemberView self() {
        Identity self = identity.orElseThrow(() -> new IllegalStateException("not started"));
        LeaderView<R> view = running().view();
        return new MemberView(self.group(), self.generation(), self.peerName(), view.leader().isPresent(), view.term(), view.last());
    }

    /** The group's members as this one knows them, each as node and incarnation. */
    public List<String> peers() {
        return running().membership().lives();
    }

    /** Of all members, for Raft and for their services. */
    public List<String> addresses() { return running().membership().addresses(); }

    /** What a node needs to become a member. Only the leader; see {@link Membership}. */
    public CompletableFuture<Invitation> invite(NodeId node) {
        return leading(membership -> membership.invite(node));
    }

    /** Takes a node in that was invited; ends when it has caught up and counts. */
    public CompletableFuture<Void> admit(RaftMemberConfig.Peer node, int incarnation) {
        return leading(membership -> membership.admit(node, incarnation));
    }

    /** Takes a member out. For this one it only hands leadership over, and ends with NOT_LEADER: ask the next leader. */
    public CompletableFuture<Void> remove(NodeId node) {
        return leading(membership -> membership.remove(node, TRANSFER));
    }

    /** Lets that member lead, or whichever is best. */
    public CompletableFuture<Void> transferLeadership(Optional<NodeId> to) {
        return leading(membership -> membership.transfer(to, TRANSFER));
    }

    private <T> CompletableFuture<T> leading(Function<Membership, CompletableFuture<T>> action) {
        RunningMember<R> now = running();
        Optional<ProposalFailed> refusal = now.view().refusal();
        try {
            return refusal.isPresent() ? CompletableFuture.failedFuture(refusal.get()) : action.apply(now.membership());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    public GroupStatus status() { return running().view().status(); }

    /** Makes copies of this member's folder; of use also after the member was closed. */
    public FolderCopy folderCopy() {
        return new FolderCopy(config.directory(), config.copies(), self().group(), this::awaitSynced, running().salvage()::refresh);
    }

    /** What is applied is committed, and what is committed is synced here in a group of one. After a clean stop all is. */
    private void awaitSynced(long index) throws IOException {
        Optional<RunningMember<R>> now = running;
        if (now.isEmpty()) {
            return;
        }
        try {
            now.get().machine().whenApplied(index).get(SYNCED_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while entry " + index + " was waited for", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the log is not applied up to index " + index, e);
        }
    }

    /** That node can be reached again: Raft gets new connections there, unless it has found it already. Does not wait. */
    public void reconnect(String node) {
        running.ifPresent(now -> now.view().connections().reachedAgain(node));
    }

    /** The nodes that this one, unless it leads, has not reached at their Raft ports for ten seconds. They may simply be away. */
    public List<String> unreached() {
        return running.map(now -> now.view().connections().unreached()).orElse(List.of());
    }

    /** Is the state closed for a moment, as a leader's snapshot takes its place? */
    public boolean installs() {
        return running().machine().paused();
    }

    /** The bytes that were free under its folder some seconds ago, if they are few. */
    public OptionalLong spaceRunningOut() {
        return running().checkpointer().space().runningOut();
    }

    /** For drills. */
    public Partition partition() { return partition; }

    /** Takes a checkpoint now and lets the log before it go. */
    public CompletableFuture<Long> checkpoint() {
        return running().checkpointer().order();
    }

    /** Hands leadership over where there is another member, applies what is committed, and marks the stop as clean. */
    @Override
    public void close() throws IOException {
        Optional<RunningMember<R>> now = running;
        if (now.isEmpty()) {
            return;
        }
        running = Optional.empty();
        try (SystemScheduler timer = new SystemScheduler("meta-close-" + config.node())) {
            timer.schedule(PORT_FREE_AFTER, () -> freePort(now.get()));
            close(now.get());
        }
    }

    /** All members are about to be closed: {@link #close} looks for no successor. */
    public void groupStops() { groupStops = true; }

    /** A close hangs as long as the disk does. The member falls silent meanwhile, and its next life can listen in its place. */
    private void freePort(RunningMember<R> member) {
        log.warn("the metadata member is slow to close, and leaves its port node={} directory={}", config.node(), config.directory());
        member.machine().closing();
        try {
            member.server().getServerRpc().close();
        } catch (IOException e) {
            log.warn("the port of the metadata member was not closed node={}", config.node(), e);
        }
    }

    private void close(RunningMember<R> member) throws IOException {
        member.proposer().close();
        if (!groupStops) {
            member.view().handLeadershipOver();
        }
        watchThread.close();
        scrubThread.close();
        // An interrupt in the middle of a write would close the guard's files.
        member.guard().stopObserving();
        guardThread.close();
        member.machine().closing();
        // Whatever fails: open files would keep the file system from being checked, and the lock would keep the member's next life out.
        try (MemberFolder _ = member.folder(); Closeable _ = this::endAnswers; GuardKeeper _ = member.guard()) {
            member.server().close();
            markCleanStop(member);
        } finally {
            RatisExits.unregister(faults);
            ready.completeExceptionally(new StartRefused(ExitCode.FAILED, "the metadata member was closed before it was ready"));
        }
    }

    private void endAnswers() {
        answers.shutdown();
        try {
            if (!answers.awaitTermination(5, TimeUnit.SECONDS)) {
                log.warn("answers still run at the end of the metadata member node={}", config.node());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What the log holds is read back from the disk: entries that Ratis had queued and nobody was promised may have gone with its close. */
    private void markCleanStop(RunningMember<R> member) throws IOException {
        if (!member.folder().isInPlace()) {
            log.info("no clean-stop mark: the folder is gone or is another one node={} folder={}", config.node(), config.directory());
            return;
        }
        Path group = member.folder().groupFolder(member.identity().group());
        Optional<LogPosition> last = LogFolder.syncLast(group);
        if (member.view().writtenTerm() < Math.max(member.guard().guard().term(), last.orElse(LogPosition.NONE).term())) {
            // After a clean stop it would be taken for an old copy; so the next start renews it.
            log.warn("no clean-stop mark: the vote file lacks the last term written={}", member.view().writtenTerm());
        } else if (last.isPresent() && last.get().index() >= member.guard().guard().flushed().index()) {
            member.guard().cleanStop(last.get());
        } else {
            log.warn("no clean-stop mark: the log does not end in whole entries up to the guard last={} guard={}", last,
                    member.guard().guard().flushed());
        }
    }
}
