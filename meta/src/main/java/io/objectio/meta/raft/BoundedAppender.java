package io.objectio.meta.raft;

import java.io.IOException;
import java.util.stream.StreamSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/**
 * Ratis' appender, with the chunks of a snapshot in a few buffers that take turns. Ratis 3.3.1 keeps each chunk for 24 s, also after its answer, to name it should it time
 * out: from about 20 MB/s on that is more than the leader's heap. It also sees to a newcomer's appender, which Ratis does not start again after a failure,
 * and to an acknowledgement that was lost. Only the appender's own thread.
 */
final class BoundedAppender extends GrpcLogAppender {
    private static final long STEP_DOWN_MILLIS = 3_000;

    static final int CHUNK_BYTES = 1 << 20;
    /** Sent and not answered. */
    static final int CHUNKS_IN_FLIGHT = 8;

    /** One more is filled before Ratis waits for an answer; the chunk that had its buffer is answered by then. */
    private final byte[][] buffers = new byte[CHUNKS_IN_FLIGHT + 1][0];

    BoundedAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) { super(division, leader, follower); }

    /** A change of the members would never end without it; with the term it does, and the newcomer asks again. */
    @Override
    public void run() throws IOException {
        try {
            super.run();
        } catch (IOException | RuntimeException e) {
            RaftServer.Division division = getServer();
            if (isRunning() && division.getRaftConf().getPeer(getFollowerId()) == null) {
                var _ = division.getRaftServer().transferLeadershipAsync(new TransferLeadershipRequest(ClientId.randomId(),
                        division.getId(), division.getMemberId().getGroupId(), 1, null, STEP_DOWN_MILLIS));
            }
            throw e;
        }
    }

    /** None where an answer has moved the next index while the batch was read: Ratis would fail over that. */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat) throws RaftLogIOException {
        repeatIfUnanswered();
        long next = getFollower().getNextIndex();
        AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
        return getFollower().getNextIndex() == next ? request : null;
    }

    /**
     * An acknowledgement that went with its connection comes again only for a later entry, never for a heartbeat. A new leader takes no later one until its first is
     * committed. Only when a heartbeat is due, so as not to cross an answer that is just being taken.
     */
    private void repeatIfUnanswered() {
        long last = getFollower().getNextIndex() - 1;
        if (getHeartbeatWaitTimeMs() <= 0 && !hasPendingDataRequests() && last == getRaftLog().getNextIndex() - 1
                && last > Math.max(getFollower().getMatchIndex(), getRaftLog().getLastCommittedIndex())) {
            getFollower().setNextIndex(last);
        }
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
        Iterable<InstallSnapshotRequestProto> requests = super.newInstallSnapshotRequests(id, snapshot);
        return () -> StreamSupport.stream(requests.spliterator(), false).map(this::inItsBuffer).iterator();
    }

    private InstallSnapshotRequestProto inItsBuffer(InstallSnapshotRequestProto request) {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        int turn = chunk.getRequestIndex() % buffers.length;
        FileChunkProto part = chunk.getFileChunks(0);
        if (buffers[turn].length < part.getData().size()) {
            buffers[turn] = new byte[part.getData().size()];
        }
        part.getData().copyTo(buffers[turn], 0);
        return request.toBuilder().setSnapshotChunk(chunk.toBuilder().setFileChunks(0,
                part.toBuilder().setData(UnsafeByteOperations.unsafeWrap(buffers[turn], 0, part.getData().size())))).build();
    }
}
