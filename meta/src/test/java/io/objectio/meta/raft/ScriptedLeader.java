package io.objectio.meta.raft;

import io.objectio.protocol.wire.FieldWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/** Says to a real member what leaders and candidates say, message by message, over its port. All terms are led by meta2. */
final class ScriptedLeader implements AutoCloseable {
    private final ManagedChannel channel;
    private final RaftRpcRequestProto envelope;

    ScriptedLeader(int port, UUID group, String addressee) {
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        envelope = RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFromUtf8("meta2@1"))
                .setReplyId(ByteString.copyFromUtf8(addressee))
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(RaftGroupId.valueOf(group).toByteString())).build();
    }

    static LogEntryProto command(long term, long index, String text) {
        byte[] body = new FieldWriter().texts(List.of(text)).toArray();
        return LogEntryProto.newBuilder().setTerm(term).setIndex(index).setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.randomId().toByteString()).setLogData(ByteString.copyFrom(body))).build();
    }

    static LogEntryProto members(long term, long index, int count) {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (int i = 1; i <= count; i++) {
            members.addPeers(RaftPeer.newBuilder().setId("meta" + i + "@1").setAddress("127.0.0.1:" + i).build().getRaftPeerProto());
        }
        return LogEntryProto.newBuilder().setTerm(term).setIndex(index).setConfigurationEntry(members).build();
    }

    /** On a stream of its own, as after a broken connection. Without entries: a heartbeat. */
    CompletableFuture<AppendEntriesReplyProto> append(long term, long committed, @Nullable LogEntryProto previous,
            LogEntryProto... entries) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder().setServerRequest(envelope).setLeaderTerm(term)
                .setLeaderCommit(committed).addAllEntries(List.of(entries));
        if (previous != null) {
            request.setPreviousLog(position(previous));
        }
        Reply<AppendEntriesReplyProto> reply = new Reply<>();
        RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(reply).onNext(request.build());
        return reply;
    }

    CompletableFuture<RequestVoteReplyProto> askForVote(long term, LogEntryProto last) {
        Reply<RequestVoteReplyProto> reply = new Reply<>();
        RaftServerProtocolServiceGrpc.newStub(channel).requestVote(RequestVoteRequestProto.newBuilder().setServerRequest(envelope)
                .setCandidateTerm(term).setCandidateLastEntry(position(last)).build(), reply);
        return reply;
    }

    /** Sends the files of a checkpoint from one number to before another, each on a stream of its own, and waits for the answers. */
    void install(Checkpoints.Checkpoint checkpoint, int from, int to) throws IOException {
        List<Path> files = StableFiles.list(checkpoint.directory());
        SnapshotChunkProto.Builder chunk = SnapshotChunkProto.newBuilder().setRequestId(UUID.randomUUID().toString())
                .setTermIndex(new OutgoingSnapshot(checkpoint).getTermIndex().toProto());
        for (int i = from; i < Math.min(to, files.size()); i++) {
            byte[] bytes = Files.readAllBytes(files.get(i));
            chunk.setRequestIndex(i).setDone(i == files.size() - 1).clearFileChunks().addFileChunks(FileChunkProto.newBuilder()
                    .setFilename("sm/" + checkpoint.directory().getFileName() + "/" + files.get(i).getFileName()).setDone(true)
                    .setData(ByteString.copyFrom(bytes)).setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(bytes))));
            Reply<InstallSnapshotReplyProto> reply = new Reply<>();
            RaftServerProtocolServiceGrpc.newStub(channel).installSnapshot(reply).onNext(InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(envelope).setLeaderTerm(checkpoint.position().term()).setSnapshotChunk(chunk).build());
            reply.join();
        }
    }

    private static TermIndexProto position(LogEntryProto entry) { return TermIndex.valueOf(entry).toProto(); }

    private static final class Reply<T> extends CompletableFuture<T> implements StreamObserver<T> {
        @Override
        public void onNext(T value) { complete(value); }

        @Override
        public void onError(Throwable failure) { completeExceptionally(failure); }

        @Override
        public void onCompleted() { completeExceptionally(new IOException("ended without a reply")); }
    }

    @Override
    public void close() { channel.shutdownNow(); }
}
