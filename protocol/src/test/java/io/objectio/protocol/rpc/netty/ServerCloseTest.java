package io.objectio.protocol.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.handshake.Identity;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A close waits uninterruptibly, so a limit of time ends this test only from another thread. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServerCloseTest {
    private static final int ROUNDS = 400;
    private static final int CALLERS = 24;
    private static final Identity OSD = Identity.node(LoopbackCluster.CLUSTER, RpcPeer.Role.OSD, "osd2");

    @Test
    void endsWhileConnectionsAreAcceptedAndChangeTheirLoop() throws Exception {
        try (LoopbackCluster cluster = new LoopbackCluster(); NettyTransport background = cluster.transport.startBackground(2)) {
            for (int round = 0; round < ROUNDS; round++) {
                NettyRpcServer server = cluster.serve((_, _) -> CompletableFuture.completedFuture(new OsdResponse.GenerationIs(1)));
                server.serveInBackground(RpcPeer.Role.OSD, background);
                String address = LoopbackCluster.address(server);
                List<Rpc> callers = Stream.generate(() -> cluster.client(OSD, LoopbackCluster.SECRET, ClientConfig.DEFAULT)).limit(CALLERS)
                        .toList();
                List<CompletableFuture<Message>> calls = callers.stream()
                        .map(caller -> caller.call(address, LoopbackCluster.read(0, 1), LoopbackCluster.PATIENCE.multipliedBy(10)))
                        .toList();
                while (server.connections() < 1 + round % CALLERS) {
                    Thread.yield();
                }

                server.close();

                assertThat(CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).exceptionally(_ -> null))
                        .as("no call of round %d waits for its deadline", round).succeedsWithin(LoopbackCluster.PATIENCE);
                callers.forEach(Rpc::close);
            }
        }
    }
}
