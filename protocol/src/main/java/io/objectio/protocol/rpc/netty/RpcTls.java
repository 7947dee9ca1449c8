package io.objectio.protocol.rpc.netty;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.objectio.common.id.ClusterId;
import io.objectio.common.tls.NodeName;
import io.objectio.common.tls.NodeTls;
import io.objectio.common.tls.TlsFileException;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.handshake.Evidence;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS under the calls of one process: nodes show each other their certificates, and the name in it has to be that of the handshake. Only a
 * CLIENT may come without one, where the server lets clients in at all: it proves an account's key. Threads: any.
 */
public final class RpcTls {
    /** Nobody else answers calls. */
    private static final Set<String> ANSWERERS = Set.of("meta", "osd");
    private static final Set<String> NODES = Set.of("meta", "osd", "gateway", "repair");
    private static final String VERSION = "TLSv1.3";

    private final SslContext client;
    private final Optional<SslContext> server;
    private final Optional<SslContext> serverOfClients;

    private RpcTls(SslContext client, Optional<SslContext> server, Optional<SslContext> serverOfClients) {
        this.client = client;
        this.server = server;
        this.serverOfClients = serverOfClients;
    }

    /** For a node, which calls and answers. */
    public static RpcTls ofNode(NodeTls tls) throws TlsFileException {
        return ofNode(tls, TlsEngines.forKey(tls.keyAlgorithm()));
    }

    static RpcTls ofNode(NodeTls tls, SslProvider engine) throws TlsFileException {
        try {
            SslContext client = SslContextBuilder.forClient().sslProvider(engine).protocols(VERSION).keyManager(tls.keyManager())
                    .trustManager(tls.trustManager(ANSWERERS)).endpointIdentificationAlgorithm(null).build();
            return new RpcTls(client, Optional.of(server(tls, engine, ClientAuth.REQUIRE)),
                    Optional.of(server(tls, engine, ClientAuth.OPTIONAL)));
        } catch (SSLException e) {
            throw new TlsFileException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    private static SslContext server(NodeTls tls, SslProvider engine, ClientAuth auth) throws SSLException {
        return SslContextBuilder.forServer(tls.keyManager()).sslProvider(engine).protocols(VERSION)
                .trustManager(tls.trustManager(NODES)).clientAuth(auth).build();
    }

    /** For a command line, which calls metadata nodes of the cluster whose authority is in the file. */
    public static RpcTls ofClient(Path authorityFile) throws TlsFileException {
        X509ExtendedTrustManager trust = NodeTls.trusting(authorityFile, Set.of("meta"));
        try {
            return new RpcTls(SslContextBuilder.forClient().sslProvider(SslProvider.JDK).protocols(VERSION).trustManager(trust)
                    .endpointIdentificationAlgorithm(null).build(), Optional.empty(), Optional.empty());
        } catch (SSLException e) {
            throw new TlsFileException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    SslHandler calling(Channel channel) { return client.newHandler(channel.alloc()); }

    /** withClients: whether callers without a certificate get as far as the handshake. */
    SslHandler answering(Channel channel, boolean withClients) {
        return (withClients ? serverOfClients : server).orElseThrow(() -> new IllegalStateException("a client answers no calls"))
                .newHandler(channel.alloc());
    }

    /** What the other side of this channel has shown by the time it is asked. */
    static Evidence evidence(SslHandler handler) {
        return (cluster, role, name) -> objection(handler, cluster, role, name);
    }

    private static Optional<String> objection(SslHandler handler, Optional<ClusterId> cluster, RpcPeer.Role role, String name) {
        try {
            Certificate[] chain = handler.engine().getSession().getPeerCertificates();
            Optional<NodeName> shown = NodeName.of((X509Certificate) chain[0]);
            boolean same = shown.filter(node -> node.role().equals(role.name().toLowerCase(Locale.ROOT)) && node.name().equals(name)
                    && cluster.filter(node.cluster()::equals).isPresent()).isPresent();
            return same
                    ? Optional.empty()
                    : Optional.of("the certificate is that of " + shown.map(NodeName::toString).orElse("nobody") + ", not of " + role + " "
                            + name);
        } catch (SSLPeerUnverifiedException e) {
            return role == RpcPeer.Role.CLIENT ? Optional.empty() : Optional.of(role + " " + name + " showed no certificate");
        }
    }
}
