package io.objectio.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.config.ClusterConfig;
import io.objectio.common.config.HostPort;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.lifecycle.Resources;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcHandler;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each node has one event loop of each kind, so whatever shares a loop with a held one waits. */
@Timeout(60)
class BetweenOsdsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final DiskId DISK = new DiskId(1, 2);
    private static final Message READ = new OsdRequest.ReadCell(DISK, shard(0), 0, 1);

    private record Handled(Object what, Thread thread) {}

    @TempDir
    Path directory;
    private final Resources nodes = new Resources();
    private final BlockingQueue<Handled> handled = new LinkedBlockingQueue<>();
    /** Reads of OSDs hold their thread until then. */
    private final CompletableFuture<Void> goOn = new CompletableFuture<>();
    private String source;
    private Rpc osd;
    private Rpc gateway;

    private final class Source implements RpcHandler {
        @Override
        public CompletionStage<Message> handle(Message request, RpcPeer peer) {
            handled.add(new Handled(request, Thread.currentThread()));
            if (handsOver(request) && peer.role() == RpcPeer.Role.OSD) {
                goOn.join();
            }
            return CompletableFuture.completedFuture(new OsdResponse.Abandoned());
        }

        @Override
        public boolean handsOver(Message request) { return request instanceof OsdRequest.ReadCell; }

        @Override
        public void disconnected(RpcPeer peer) { handled.add(new Handled(peer.name(), Thread.currentThread())); }
    }

    private static ShardId shard(int blob) { return new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 1), blob + 1), 0); }

    @BeforeEach
    void start() throws Exception {
        Files.setPosixFilePermissions(Files.writeString(directory.resolve("secret"), "the cluster's"),
                PosixFilePermissions.fromString("rw-------"));
        source = "127.0.0.1:" + start(RpcPeer.Role.OSD, "osd1").serve(new HostPort("127.0.0.1", 0), Optional.empty(), new Source())
                .address().getPort();
        osd = start(RpcPeer.Role.OSD, "osd2").rpc();
        gateway = start(RpcPeer.Role.GATEWAY, "gateway1").rpc();
    }

    private NodeProcess start(RpcPeer.Role role, String name) throws Exception {
        ClusterConfig config = new ClusterConfig(new ClusterId(7, 8).toString(), directory.resolve("secret").toString(), "", "", false,
                List.of("127.0.0.1:1"));
        List<NodeProcess> started = new ArrayList<>();
        nodes.add(name, NodeProcess.start(config, role, name, 1, node -> {
            started.add(node);
            return name;
        }));
        return started.getFirst();
    }

    @AfterEach
    void close() {
        goOn.complete(null);
        nodes.close();
    }

    @Test
    @DisplayName("R23: a gateway is answered while a source is busy with the read of a rebuild")
    void clientsDoNotQueueBehindASource() throws Exception {
        CompletableFuture<Message> ofRebuild = osd.call(source, READ, DEADLINE);
        assertThat(handled.take().thread().getName()).startsWith("rpc-back-");

        assertThat(gateway.call(source, READ, DEADLINE).get()).isInstanceOf(OsdResponse.Abandoned.class);

        goOn.complete(null);
        assertThat(ofRebuild.get()).isInstanceOf(OsdResponse.Abandoned.class);
    }

    @Test
    @DisplayName("R23: an OSD reaches the metadata while it is busy with what a source has sent")
    void heartbeatsDoNotQueueBehindARebuild() throws Exception {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> taken = osd.call(source, READ, DEADLINE).thenRun(() -> {
            busy.complete(null);
            end.join();
        });
        try {
            goOn.complete(null);
            busy.get();

            assertThat(osd.call(source, new MetaRequest.GetMember(), DEADLINE).get()).isInstanceOf(OsdResponse.Abandoned.class);
        } finally {
            end.complete(null);
        }
        taken.get();
    }

    @Test
    @DisplayName("R23: what may start threads that serve clients is handled at their priority, in its order, and the end of the connection last")
    void allElseIsHandledWhereGatewaysAre() throws Exception {
        gateway.call(source, READ, DEADLINE).get();
        Thread usual = handled.take().thread();
        List<Message> requests = IntStream.range(0, 100).<Message>mapToObj(i -> new OsdRequest.AbandonShard(DISK, shard(i))).toList();

        requests.stream().map(request -> osd.call(source, request, DEADLINE)).toList().getLast().get();
        osd.close();

        for (Message request : requests) {
            assertThat(handled.take()).isEqualTo(new Handled(request, usual));
        }
        assertThat(handled.take()).isEqualTo(new Handled("osd2", usual));
    }
}
