package io.objectio.protocol.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.netty.handler.ssl.SslProvider;
import io.objectio.common.id.ClusterId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.common.tls.ClusterAuthority;
import io.objectio.common.tls.NodeName;
import io.objectio.common.tls.NodeTls;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.handshake.Credential;
import io.objectio.protocol.rpc.handshake.CredentialLookup;
import io.objectio.protocol.rpc.handshake.Identity;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Who gets through to a metadata node's port under TLS, and who does not (D18); with each implementation on each side, as during an upgrade. */
@ParameterizedClass
@CsvSource({"OPENSSL,OPENSSL", "OPENSSL,JDK", "JDK,OPENSSL", "JDK,JDK"})
class RpcTlsTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final byte[] SECRET = "the cluster's secret".getBytes(StandardCharsets.UTF_8);
    private static final byte[] ACCOUNT = "an account's secret".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;
    private final SystemScheduler scheduler = new SystemScheduler("test");
    private final NettyTransport transport = NettyTransport.start(1);
    private final NettyTransport background = transport.startBackground(1);
    private ClusterAuthority authority;
    private NettyRpcServer server;
    private final SslProvider answering;
    private final SslProvider calling;

    RpcTlsTest(SslProvider answering, SslProvider calling) {
        this.answering = answering;
        this.calling = calling;
    }

    @BeforeEach
    void start() throws Exception {
        authority = new ClusterAuthority(directory.resolve("ca.pem"), Clock.system(), RandomSource.secure());
        Files.writeString(directory.resolve("ca.crt"), authority.certificate());
        CredentialLookup clients = (_, name) -> name.equals("KEY") ? Optional.of(Credential.allowed(ACCOUNT)) : Optional.empty();
        server = new NettyRpcServer(transport, Optional.of(RpcTls.ofNode(tls(authority, RpcPeer.Role.META, "meta1"), answering)), true,
                Identity.node(CLUSTER, RpcPeer.Role.META, "meta1"), CredentialLookup.nodesAndClients(SECRET, clients),
                (_, peer) -> CompletableFuture.completedFuture(new MetaResponse.SessionAlive(peer.name().length())), ServerConfig.DEFAULT,
                scheduler,
                RandomSource.secure());
        // So connections of OSDs change their event loop with TLS set up, and the others stay.
        server.serveInBackground(RpcPeer.Role.OSD, background);
        server.start("127.0.0.1", 0);
    }

    @AfterEach
    void close() {
        server.close();
        background.close();
        transport.close();
        scheduler.close();
    }

    private NodeTls tls(ClusterAuthority by, RpcPeer.Role role, String name) throws Exception {
        String file = role + name + ".pem";
        Files.writeString(directory.resolve(file), by.newNode(new NodeName(CLUSTER, role.name().toLowerCase(Locale.ROOT), name)));
        Path ca = Files.writeString(directory.resolve(file + ".ca"), by.certificate());
        return new NodeTls(directory.resolve(file), ca, Clock.system());
    }

    private Message ask(Optional<RpcTls> tls, Identity self, byte[] secret) throws Exception {
        try (NettyRpc rpc = new NettyRpc(transport, tls, self, Credential.allowed(secret), ClientConfig.DEFAULT, Ticker.system(), scheduler,
                RandomSource.secure())) {
            return rpc.call("127.0.0.1:" + server.address().getPort(), new MetaRequest.GetMember(), Duration.ofSeconds(10)).get(20,
                    TimeUnit.SECONDS);
        }
    }

    private RpcException failure(Optional<RpcTls> tls, Identity self, byte[] secret) throws Exception {
        try {
            throw new AssertionError("it was answered: " + ask(tls, self, secret));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RpcException failure) {
                return failure;
            }
            throw e;
        }
    }

    private Optional<RpcTls> node(RpcPeer.Role role, String name) throws Exception {
        return Optional.of(RpcTls.ofNode(tls(authority, role, name), calling));
    }

    @Test
    void aNodeIsAnsweredUnderTheNameInItsCertificate() throws Exception {
        assertThat(ask(node(RpcPeer.Role.OSD, "osd1"), Identity.node(CLUSTER, RpcPeer.Role.OSD, "osd1"), SECRET))
                .isEqualTo(new MetaResponse.SessionAlive(4));
        assertThat(failure(node(RpcPeer.Role.OSD, "osd1"), Identity.node(CLUSTER, RpcPeer.Role.GATEWAY, "gateway1"), SECRET)).as(
                "an OSD's certificate makes no gateway")
                .hasMessageContaining("osd/osd1")
                .extracting(RpcException::code).isEqualTo(RpcException.Code.REFUSED);
        assertThat(failure(node(RpcPeer.Role.OSD, "osd1"), Identity.node(CLUSTER, RpcPeer.Role.OSD, "osd1"), ACCOUNT).code())
                .as("a certificate alone is not enough").isEqualTo(RpcException.Code.REFUSED);
    }

    @Test
    void nobodyWithoutTheClustersCertificateComesInAsANode() throws Exception {
        Optional<RpcTls> client = Optional.of(RpcTls.ofClient(directory.resolve("ca.crt")));
        assertThat(failure(client, Identity.node(CLUSTER, RpcPeer.Role.OSD, "osd1"), SECRET)).hasMessageContaining("showed no certificate")
                .extracting(RpcException::code).isEqualTo(RpcException.Code.REFUSED);
        assertThat(failure(Optional.empty(), Identity.node(CLUSTER, RpcPeer.Role.OSD, "osd1"), SECRET).code()).as("without TLS")
                .isIn(RpcException.Code.UNREACHABLE, RpcException.Code.CONNECTION_LOST);
        ClusterAuthority other = new ClusterAuthority(directory.resolve("other.pem"), Clock.system(), RandomSource.secure());
        Optional<RpcTls> foreign = Optional.of(RpcTls.ofNode(tls(other, RpcPeer.Role.OSD, "osd2"), calling));
        assertThat(failure(foreign, Identity.node(CLUSTER, RpcPeer.Role.OSD, "osd2"), SECRET).code()).as("another authority's")
                .isIn(RpcException.Code.UNREACHABLE, RpcException.Code.REFUSED);
    }

    @Test
    void eachSideJudgesTheOthersCertificateAndTheCallerIsToldWhy() throws Exception {
        ClusterAuthority other = new ClusterAuthority(directory.resolve("other.pem"), Clock.system(), RandomSource.secure());
        Identity self = Identity.node(CLUSTER, RpcPeer.Role.OSD, "osd2");
        Path own = Files.writeString(directory.resolve("own.pem"), other.newNode(new NodeName(CLUSTER, "osd", "osd2")));
        Path both = Files.writeString(directory.resolve("both.crt"), other.certificate() + authority.certificate());
        assertThat(failure(Optional.of(RpcTls.ofNode(new NodeTls(own, both, Clock.system()), calling)), self, SECRET).code())
                .as("it believes the server, and is not believed").isIn(RpcException.Code.UNREACHABLE, RpcException.Code.REFUSED);
        assertThat(failure(Optional.of(RpcTls.ofNode(tls(other, RpcPeer.Role.OSD, "osd2"), calling)), self, SECRET))
                .as("it does not believe the server").hasMessageContaining("PKIX");
    }

    @Test
    void aCommandLineNeedsNoCertificateButItsAccountsKey() throws Exception {
        Optional<RpcTls> client = Optional.of(RpcTls.ofClient(directory.resolve("ca.crt")));
        assertThat(ask(client, Identity.client("KEY"), ACCOUNT)).isEqualTo(new MetaResponse.SessionAlive(3));
        assertThat(failure(client, Identity.client("KEY"), SECRET).code()).isEqualTo(RpcException.Code.REFUSED);
        ClusterAuthority other = new ClusterAuthority(directory.resolve("other.pem"), Clock.system(), RandomSource.secure());
        Path wrong = Files.writeString(directory.resolve("wrong.crt"), other.certificate());
        assertThat(failure(Optional.of(RpcTls.ofClient(wrong)), Identity.client("KEY"), ACCOUNT)).as("a server that is not believed")
                .hasMessageContaining("TLS").extracting(RpcException::code).isEqualTo(RpcException.Code.REFUSED);
    }

    @Test
    void callerThatLeftWhileThisProcessStoodStillIsNotCalledRefused() throws Exception {
        SSLEngine caller = SSLContext.getDefault().createSSLEngine();
        caller.setUseClientMode(true);
        ByteBuffer sent = ByteBuffer.allocate(1 << 16);
        caller.wrap(ByteBuffer.allocate(0), sent);
        caller.closeOutbound();
        caller.wrap(ByteBuffer.allocate(0), sent);
        CompletableFuture<String> first = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> lines = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) { first.complete(line.getMessage()); }
        };
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(FrameChannel.class);
        log.setLevel(Level.INFO);
        log.addAppender(lines);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
            socket.getOutputStream().write(sent.array(), 0, sent.position());

            assertThat(first.get(20, TimeUnit.SECONDS)).contains("handshake-abandoned");
        } finally {
            log.detachAppender(lines);
            log.setLevel(null);
        }
    }
}
