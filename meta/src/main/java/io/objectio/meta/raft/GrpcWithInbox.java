package io.objectio.meta.raft;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Ratis' gRPC, the same on the wire, with a {@link FollowerInbox} between it and the server, and a {@link BoundedAppender} for each follower. Public because Ratis makes it from its name. */
public final class GrpcWithInbox implements RpcType {
    /** Held, or its level would be collected with it. */
    private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    static {
        // It writes past our log, and a stack trace for each name that is not resolved and each stream that breaks. Ratis says the same, and counts the repeats.
        GRPC.setLevel(Level.SEVERE);
    }

    @Override
    public String name() { return GrpcWithInbox.class.getName(); }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) { return super.newRaftServerRpc(behindInbox(server)); }

            @Override
            public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
                return new BoundedAppender(division, leader, follower);
            }
        };
    }

    private static RaftServer behindInbox(RaftServer server) {
        FollowerInbox inbox = new FollowerInbox(server);
        InvocationHandler handler = (_, method, arguments) -> {
            try {
                return switch (method.getName()) {
                    case "appendEntriesAsync" -> inbox.append((AppendEntriesRequestProto) arguments[0]);
                    case "requestVote" -> inbox.vote((RequestVoteRequestProto) arguments[0]);
                    case "installSnapshot" -> inbox.install((InstallSnapshotRequestProto) arguments[0]);
                    default -> method.invoke(server, arguments);
                };
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (RaftServer) Proxy.newProxyInstance(RaftServer.class.getClassLoader(), new Class<?>[]{RaftServer.class}, handler);
    }
}
