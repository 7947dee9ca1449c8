package io.objectio.meta.raft;

import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis' division as we use it: appends in process, tells whether this member leads, and watches what Ratis does not: a leader cut off from
 * its majority, a log or a state that stands still, a server that closed itself.
 *
 * <pre>
 * from        event                                  to          then
 * following   elected, all before applied            leading     commands and reads are taken
 * leading     majority silent for the timeout        cut off     what waits fails, nothing is taken
 * cut off     majority heard again in the same term  leading
 * leading     its log hangs, a majority's does not   following   what waits fails
 * any         another leads                          following   what waits fails
 * </pre>
 *
 * @param <R> the answer to one command
 */
final class LeaderView<R> {
    private static final Logger log = LoggerFactory.getLogger(LeaderView.class);
    private static final Duration END_EXPLAINED = Duration.ofSeconds(3);
    private static final Duration HAND_OVER = Duration.ofSeconds(1);
    private static final int LOOKS_WITHOUT_ALL = 10;

    private record ConfigurationSize(RaftConfiguration configuration, int peers) {}

    private final RaftServer server;
    private final RaftServer.Division division;
    private final LogStateMachine<R> machine;
    private final Membership membership;
    private final RaftTimeouts timeouts;
    private final Ticker ticker;
    private final FaultHandler faults;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private volatile Optional<ConfigurationSize> size = Optional.empty();
    private volatile boolean cutOff;
    private final PeerConnections connections;
    private final HungLogs hungLogs;
    private final UnwrittenVote unwrittenVote;
    // Only the watch thread:
    private boolean led;
    private long ledSince;
    private int looksWithoutAll;

    private final Standstill standstill;
    private Optional<Long> endedAt = Optional.empty();
    private CompletableFuture<Void> steppingDown = CompletableFuture.completedFuture(null);

    LeaderView(RaftServer server, RaftServer.Division division, LogStateMachine<R> machine, Membership membership, RaftTimeouts timeouts,
            Ticker ticker, FaultHandler faults) {
        this.server = server;
        this.division = division;
        this.machine = machine;
        this.membership = membership;
        this.timeouts = timeouts;
        this.ticker = ticker;
        this.faults = faults;
        this.unwrittenVote = new UnwrittenVote(division, faults, ticker.nanos());
        this.hungLogs = new HungLogs(server.getId().toString(), ticker.nanos());
        this.standstill = new Standstill(ticker.nanos());
        this.ledSince = ticker.nanos();
        this.connections = new PeerConnections(division, ticker);
    }

    PeerConnections connections() { return connections; }

    // ---- proposing

    /** Appends an entry. Called by the proposer's thread alone: takes Ratis' server lock. */
    CompletableFuture<List<R>> append(byte[] body) {
        Optional<ProposalFailed> refusal = refusal();
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        // A call id of its own for each entry: Ratis' retry cache must never take one for another.
        RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(client).setServerId(server.getId())
                .setGroupId(division.getMemberId().getGroupId()).setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(body))).setType(RaftClientRequest.writeRequestType()).build();
        CompletableFuture<List<R>> answers = new CompletableFuture<>();
        try {
            var _ = ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request)
                    .whenComplete((reply, failure) -> settle(answers, reply, failure));
        } catch (IOException e) {
            answers.completeExceptionally(failed(ProposalFailed.Code.INDETERMINATE, "the log did not take the entry: " + e));
        }
        return answers;
    }

    @SuppressWarnings("unchecked") // only our own machine makes Answers
    private void settle(CompletableFuture<List<R>> answers, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess() && reply.getMessage() instanceof LogStateMachine.Answers<?> applied) {
            answers.complete((List<R>) applied.answers());
            return;
        }
        Throwable why = failure != null ? failure : reply == null ? new IllegalStateException("no reply") : reply.getException();
        ProposalFailed.Code code = why instanceof LeaderNotReadyException || why instanceof ResourceUnavailableException
                ? ProposalFailed.Code.BUSY
                // A leader that steps down fails its open entries with this, too: they may still be committed.
                : ProposalFailed.Code.INDETERMINATE;
        answers.completeExceptionally(failed(code, why instanceof NotLeaderException
                ? "leadership was lost while the entry was on its way"
                : "the entry's fate is not known: " + why));
    }

    private ProposalFailed failed(ProposalFailed.Code code, String message) { return new ProposalFailed(code, message, leader()); }

    // ---- leading

    /** Why nothing can be proposed or read here now; empty for a ready leader. */
    Optional<ProposalFailed> refusal() {
        if (division.getInfo().isLeaderReady() && !cutOff) {
            return Optional.empty();
        }
        if (!division.getInfo().isLeader()) {
            Optional<String> leader = leader();
            return Optional.of(failed(leader.isPresent() ? ProposalFailed.Code.NOT_LEADER : ProposalFailed.Code.NO_QUORUM,
                    leader.map(name -> "the leader is " + name).orElse("no leader is known")));
        }
        return Optional.of(failed(ProposalFailed.Code.NO_QUORUM,
                cutOff ? "this leader hears no majority of the members" : "this leader is not ready yet"));
    }

    /** Who can say whether this member still leads; empty where it does not lead by its own account. */
    Optional<Voters> voters(Identity self) {
        // The term first: if another one begins before the rest is read, it does not fit to what the others answer.
        long term = term();
        if (refusal().isPresent()) {
            return Optional.empty();
        }
        RaftConfiguration configuration = division.getRaftConf();
        List<Voters.Voter> others = configuration.getCurrentPeers().stream().filter(peer -> !peer.getId().equals(server.getId()))
                .map(peer -> new Voters.Voter(peer.getId().toString(), address(peer))).toList();
        return Optional.of(new Voters(self.group(), self.peerName(), term, others, !configuration.getPreviousPeers().isEmpty()));
    }

    long committed() { return division.getRaftLog().getLastCommittedIndex(); }

    /** Is this member the whole group? */
    @SuppressWarnings("ReferenceEquality") // Ratis replaces the object when it changes
    boolean alone() {
        RaftConfiguration configuration = division.getRaftConf();
        Optional<ConfigurationSize> known = size;
        if (known.isEmpty() || known.get().configuration() != configuration) {
            known = Optional.of(new ConfigurationSize(configuration, configuration.getAllPeers().size()));
            size = known;
        }
        return known.get().peers() == 1;
    }

    /** The last entry of the log, or what a snapshot stands for. */
    LogPosition last() {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        return last == null ? machine.state().applied() : new LogPosition(last.getTerm(), last.getIndex());
    }

    long term() { return division.getInfo().getCurrentTerm(); }

    Optional<String> leader() {
        RaftPeerId id = division.getInfo().getLeaderId();
        return Optional.ofNullable(id).map(found -> Identity.nodeName(found.toString()));
    }

    // ---- watching

    /** One look at everything; the watch thread, every 100 ms. Never touches the disk. */
    void watch(Proposer<R> proposer, Runnable ready) {
        if (machine.endWanted()) {
            return;
        }
        if (!division.getInfo().getLifeCycleState().isRunning() && division.getInfo().getLifeCycleState() != LifeCycle.State.STARTING) {
            watchEnd();
            return;
        }
        boolean member = membership.isMember();
        boolean leads = division.getInfo().isLeader();
        watchMajority(leads, proposer);
        if (led && !leads) {
            proposer.failAll(ProposalFailed.Code.NOT_LEADER, "leadership was lost", leader());
        }
        led = leads;
        connections.look(leads);
        unwrittenVote.look(ticker.nanos());
        long applied = machine.state().applied().index();
        long committed = division.getRaftLog().getLastCommittedIndex();
        if (!leads && leader().isPresent() && member && committed >= 0 && applied >= committed) {
            ready.run();
        }
        watchProgress(applied, committed);
        watchLogs(leads);
        watchGivenUp(leads);
    }

    /** For a moment a member is missing also while its appender is replaced. */
    private void watchGivenUp(boolean leads) {
        List<String> givenUp = leads ? Followers.givenUp(division) : List.of();
        looksWithoutAll = givenUp.isEmpty() ? 0 : looksWithoutAll + 1;
        if (looksWithoutAll > LOOKS_WITHOUT_ALL && steppingDown.isDone()) {
            log.warn("the leader of the metadata steps down: it would send nothing more to peers={}", givenUp);
            steppingDown = membership.resign(HAND_OVER);
        }
    }

    /** The term in the vote file. */
    long writtenTerm() throws IOException { return UnwrittenVote.writtenTerm(division); }

    private void watchLogs(boolean leads) {
        Map<String, Long> synced = new HashMap<>();
        if (leads) {
            synced.putAll(alone() ? Map.of() : Followers.onlyMembers(division, Followers.synced(division)));
            synced.put(server.getId().toString(), division.getRaftLog().getFlushIndex());
        }
        if (hungLogs.look(ticker.nanos(), last().index(), synced) && steppingDown.isDone()) {
            log.warn("the leader of the metadata steps down: its disk does not write the log peer={} synced={}", server.getId(), synced);
            steppingDown = membership.resign(HAND_OVER);
        }
    }

    /** A division that was told to end closes first and says why afterwards. */
    private void watchEnd() {
        if (endedAt.isEmpty()) {
            endedAt = Optional.of(ticker.nanos());
        } else if (ticker.nanos() - endedAt.get() > END_EXPLAINED.toNanos()) {
            machine.stopped(division.getInfo().getLifeCycleState().name());
        }
    }

    /**
     * Ratis' leader steps down late when it is busy: we count the silence of the others ourselves. Not in its first moments: what it heard of them as a
     * follower is old, and their votes are not counted there.
     */
    private void watchMajority(boolean leads, Proposer<R> proposer) {
        boolean silent = false;
        if (!leads) {
            ledSince = ticker.nanos();
        }
        if (leads && !alone() && ticker.nanos() - ledSince > timeouts.max().toNanos()) {
            Map<String, Long> others = Followers.onlyMembers(division, Followers.silentMillis(division));
            long heard = 1 + others.values().stream().filter(millis -> millis <= timeouts.max().toMillis()).count();
            silent = heard * 2 <= others.size() + 1;
        }
        if (silent != cutOff && leads) {
            log.warn("leader of the metadata group {} its majority", silent ? "has lost" : "hears again");
        }
        cutOff = silent;
        if (silent) {
            proposer.failAll(ProposalFailed.Code.NO_QUORUM, "this leader hears no majority of the members", Optional.empty());
            // While it takes a node in, Ratis does not look for its majority at all.
            if (membership.newcomer().isPresent() && steppingDown.isDone()) {
                steppingDown = membership.resign(HAND_OVER);
            }
        }
    }

    private void watchProgress(long applied, long committed) {
        switch (standstill.look(ticker.nanos(), applied, committed, machine.computed())) {
            case GOES_ON -> {
            }
            case SLOW -> log.warn("metadata commands take long applied={} committed={}", applied, committed);
            case STANDS -> faults.fault("the metadata state stands at index " + applied + " while " + committed + " is committed",
                    new IllegalStateException("nothing was applied for " + Standstill.PATIENCE));
        }
    }

    // ---- status and end

    GroupStatus status() {
        List<GroupStatus.Member> members = new ArrayList<>();
        Map<String, Long> silent = Followers.silentMillis(division);
        Map<String, Long> committed = Followers.committed(division);
        boolean leads = division.getInfo().isLeader();
        long own = Math.max(-1, division.getRaftLog().getNextIndex() - 1);
        Optional<String> leader = leader();
        for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
            String name = peer.getId().toString();
            String node = Identity.nodeName(name);
            long absent = Math.max(silent.getOrDefault(name, 0L), hungLogs.millis(name, ticker.nanos()));
            members.add(peer.getId().equals(server.getId())
                    ? new GroupStatus.Member(node, address(peer), leads, own, absent)
                    : new GroupStatus.Member(node, address(peer), leader.filter(node::equals).isPresent(),
                            committed.getOrDefault(name, -1L), absent));
        }
        return new GroupStatus(leader, leads, refusal().isEmpty(), division.getInfo().getCurrentTerm(),
                division.getRaftLog().getLastCommittedIndex(), members, syncing());
    }

    /** The nodes that are sent what they lack and do not count until then: a newcomer, and members that need a snapshot. */
    private List<String> syncing() {
        Duration heard = Duration.ofMillis(GroupStatus.SILENT_MILLIS);
        return Stream.concat(membership.newcomer().filter(Followers.behind(division, Long.MAX_VALUE, heard)::contains).stream(),
                Followers.behind(division, division.getRaftLog().getStartIndex() - 1, heard).stream()
                        .filter(peer -> hungLogs.millis(peer, ticker.nanos()) > 0))
                .map(Identity::nodeName).toList();
    }

    private static String address(RaftPeer peer) { return Optional.ofNullable(peer.getClientAddress()).orElse(""); }

    /** Lets another member lead, if there is one; a leader that just goes costs an election. One whose log has failed cannot. */
    void handLeadershipOver() {
        if (!division.getInfo().isLeader() || alone() || machine.endWanted()) {
            return;
        }
        try {
            membership.resign(HAND_OVER).get(HAND_OVER.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.info("leadership was not handed over before the stop reason={}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
