package io.objectio.meta.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Hands what leaders and candidates send to Ratis in an order in which it answers truly. Raft's proofs take a message as one step; Ratis 3.3.1 accepts a batch,
 * puts it into its log later, and judges other messages in between (decision 0024, {@code FollowerTest}).
 *
 * <p>Only the next batch of the same term may follow one that is being written. Any other batch, a vote and a snapshot wait until all are on the disk. Heartbeats and
 * pre-votes do not wait. A batch also waits for the {@link Backlog}. An IOException acknowledges nothing, and the sender tries again.
 *
 * <p>Threads: gRPC's, one for each stream; they do the waiting.
 */
final class FollowerInbox {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final RaftServer server;
    private final Backlog backlog = new Backlog();
    /** Ends when all batches that were handed over have ended, well or not. */
    private CompletableFuture<?> written = CompletableFuture.completedFuture(null);
    /** The leader's term and the last index of the batch that was handed over last. */
    private LogPosition handedOver = LogPosition.NONE;
    /** Of the snapshot that is coming in; 0 after a failure. */
    private int nextChunk;

    FollowerInbox(RaftServer server) { this.server = server; }

    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        refuseIfForAnother(request.getServerRequest());
        RaftServer.Division division = division(request.getServerRequest());
        LogStateMachine<?> machine = (LogStateMachine<?>) division.getStateMachine();
        if (machine.endWanted()) {
            // Ratis' own refusal comes with a stack trace, for each try.
            throw new ServerNotReadyException(server.getId() + " stops");
        }
        if (request.getEntriesCount() == 0) {
            return heartbeat(request, division.getRaftLog());
        }
        // Never for what is not committed: that may take this very batch.
        await(machine.whenApplied(Math.min(backlog.due(machine.state().applied().index()), division.getRaftLog().getLastCommittedIndex())),
                "applied");
        backlog.add(request.getEntriesList().getLast().getIndex(), request.getSerializedSize());
        return batch(request, division);
    }

    /** Whoever it was meant for: a vote counts for the one that gave it, and the answer tells a former member that it is out. */
    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        if (request.getCandidateTerm() == PeerConnections.PROBE_TERM) {
            // Of the connection alone: it neither waits for Ratis' lock nor puts an election off.
            return RequestVoteReplyProto.getDefaultInstance();
        }
        if (request.getPreVote()) {
            return server.requestVote(request);
        }
        synchronized (this) {
            awaitWritten();
            return server.requestVote(request);
        }
    }

    synchronized InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        refuseIfForAnother(request.getServerRequest());
        awaitWritten();
        RaftServer.Division division = division(request.getServerRequest());
        LogStateMachine<?> machine = (LogStateMachine<?>) division.getStateMachine();
        if (machine.paused()) {
            throw new IOException(server.getId() + " still opens the snapshot before");
        }
        if (!machine.folderIsInPlace()) {
            // Snapshots go by path. Ratis would make it again and fill the file system under it, or replace the checkpoints of another.
            throw new IOException("the folder of " + server.getId() + " is gone or is another one");
        }
        int chunk = request.getSnapshotChunk().getRequestIndex();
        if (request.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
            takeInTurn(chunk, machine);
        }
        try {
            InstallSnapshotReplyProto reply = server.installSnapshot(request);
            if (reply.getResult() == InstallSnapshotResult.SUCCESS || reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
                nextChunk = chunk + 1;
            }
            return reply;
        } catch (IOException | RuntimeException e) {
            if (machine.paused()) {
                machine.installFailed(e);
            }
            throw e;
        }
    }

    /** Ratis refuses a chunk out of turn too, but counts it as being written for ever: this member would never again miss a leader. */
    private void takeInTurn(int chunk, LogStateMachine<?> machine) throws IOException {
        if (chunk != 0 && chunk != nextChunk) {
            throw new IOException(server.getId() + " does not take chunk " + chunk + " of a snapshot without the one before");
        }
        nextChunk = 0;
        if (chunk == 0) {
            machine.incoming().clear();
        }
    }

    private RaftServer.Division division(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
    }

    /** A leader counts an acknowledgement for whom it has called, and the lives of a node share an address. */
    private void refuseIfForAnother(RaftRpcRequestProto request) throws IOException {
        if (!request.getReplyId().equals(server.getId().toByteString())) {
            throw new IOException(server.getId() + " runs at the address of " + request.getReplyId().toStringUtf8()
                    + " and does not answer for it. Was it started on an older folder?");
        }
    }

    /** While the entry that it follows is still on its way into the log, a commit would be of what that one is about to overwrite. */
    private CompletableFuture<AppendEntriesReplyProto> heartbeat(AppendEntriesRequestProto request, RaftLog log) throws IOException {
        boolean matches = request.hasPreviousLog() && log.contains(TermIndex.valueOf(request.getPreviousLog()));
        return server.appendEntriesAsync(matches ? request : withoutCommit(request, 0));
    }

    private synchronized CompletableFuture<AppendEntriesReplyProto> batch(AppendEntriesRequestProto request, RaftServer.Division division)
            throws IOException {
        List<LogEntryProto> entries = request.getEntriesList();
        boolean follows = request.getLeaderTerm() == handedOver.term() && entries.getFirst().getIndex() > handedOver.index();
        boolean namesMembers = entries.stream().anyMatch(LogEntryProto::hasConfigurationEntry);
        if (!follows || namesMembers) {
            awaitWritten();
        }
        int old = Math.clamp(division.getRaftLog().getLastCommittedIndex() - entries.getFirst().getIndex() + 1, 0, entries.size());
        if (old > 0 && division.getRaftLog().contains(TermIndex.valueOf(entries.get(old - 1)))) {
            // Ratis would refuse it. The leader then repeats what is on its way, which is refused in turn, and so on to the end of the log.
            AppendEntriesRequestProto rest = request.toBuilder().setPreviousLog(TermIndex.valueOf(entries.get(old - 1)).toProto())
                    .clearEntries().addAllEntries(entries.subList(old, entries.size())).build();
            return old < entries.size() ? batch(rest, division) : passOver(rest);
        }
        TermIndex last = TermIndex.valueOf(entries.getLast());
        if (last.getIndex() < division.getRaftConf().getLogEntryIndex() && division.getRaftLog().contains(last)) {
            // Nothing new, and Ratis would forget the members named behind it. The batch that has those acknowledges these entries too.
            return passOver(request);
        }
        if (namesMembers) {
            overwriteFirst(request, division.getRaftLog());
        }
        return handOver(request);
    }

    /** Neither refuses nor acknowledges its entries. */
    private CompletableFuture<AppendEntriesReplyProto> passOver(AppendEntriesRequestProto request) throws IOException {
        return server.appendEntriesAsync(withoutCommit(request, 0)).thenApply(reply -> reply.toBuilder().setIsHearbeat(false).build());
    }

    /** Ratis forgets the members named in a batch that truncates its log, so that is done by a batch of its own. */
    private void overwriteFirst(AppendEntriesRequestProto request, RaftLog log) throws IOException {
        for (int i = 0; i < request.getEntriesCount(); i++) {
            TermIndex held = log.getTermIndex(request.getEntries(i).getIndex());
            if (held != null && held.getTerm() != request.getEntries(i).getTerm()) {
                // What refuses or fails this part does so to the whole batch, and the leader hears of that.
                var _ = handOver(withoutCommit(request, i + 1));
                awaitWritten();
                return;
            }
        }
    }

    private static AppendEntriesRequestProto withoutCommit(AppendEntriesRequestProto request, int entries) {
        return request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).clearEntries()
                .addAllEntries(request.getEntriesList().subList(0, entries)).build();
    }

    private CompletableFuture<AppendEntriesReplyProto> handOver(AppendEntriesRequestProto request) throws IOException {
        CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(request);
        written = CompletableFuture.allOf(written, reply.handle((_, _) -> null));
        handedOver = new LogPosition(request.getLeaderTerm(), request.getEntriesList().getLast().getIndex());
        return reply;
    }

    private void awaitWritten() throws IOException { await(written, "written"); }

    private void await(CompletableFuture<?> done, String what) throws IOException {
        try {
            done.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(server.getId() + " has not " + what + " its log within " + PATIENCE.toSeconds() + " s. Look at its disk.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the log of " + server.getId() + " was " + what, e);
        }
    }
}
