package io.objectio.protocol.node;

import io.objectio.common.config.ClusterConfig;
import io.objectio.common.config.ConfigException;
import io.objectio.common.config.HostPort;
import io.objectio.common.config.SecretFile;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileErrors;
import io.objectio.common.id.ClusterId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.Liveness;
import io.objectio.common.lifecycle.Resources;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.names.NamesAhead;
import io.objectio.common.ops.OpsServer;
import io.objectio.common.ops.Readiness;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.common.tls.NodeName;
import io.objectio.common.tls.NodeTls;
import io.objectio.common.tls.TlsFileException;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcHandler;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.handshake.Credential;
import io.objectio.protocol.rpc.handshake.CredentialLookup;
import io.objectio.protocol.rpc.handshake.Identity;
import io.objectio.protocol.rpc.netty.ClientConfig;
import io.objectio.protocol.rpc.netty.NettyRpc;
import io.objectio.protocol.rpc.netty.NettyRpcServer;
import io.objectio.protocol.rpc.netty.NettyTransport;
import io.objectio.protocol.rpc.netty.RpcTls;
import io.objectio.protocol.rpc.netty.ServerConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A node of a cluster as a process of its own: what all daemons share. What is added to its resources is closed in the reverse order. */
public final class NodeProcess {
    /** Each peer takes so many of an OSD's {@link ServerConfig#maxConnections}. With one for each event loop, 64 peers of 128 processors took all. */
    private static final int MAX_CONNECTIONS_TO_A_PEER = 8;

    private final Identity self;
    private final ClusterId cluster;
    private final byte[] secret;
    private final Resources resources = new Resources();
    private final Clock clock = Clock.system();
    private final Ticker ticker = Ticker.system();
    private final RandomSource random = RandomSource.secure();
    private final MetricsRegistry metrics = new MetricsRegistry().withJvm();
    private final NamesAhead names = new NamesAhead();
    private final Scheduler scheduler;
    private final NettyTransport transport;
    /** Only of an OSD. All that OSDs ask each other is repair or scrub (docs/decisions/0042). */
    private final Optional<NettyTransport> betweenOsds;
    private final Rpc rpc;
    private final Optional<NodeTls> tls;
    private final Optional<RpcTls> rpcTls;

    /** Puts a particular daemon on top. */
    public interface Assembly {
        /** Starts it. Returns what follows READY on stdout: where it can be reached. */
        String start(NodeProcess node) throws StartRefused, IOException, InterruptedException;
    }

    private NodeProcess(ClusterConfig config, RpcPeer.Role role, String name, int eventLoops) throws StartRefused {
        try {
            this.cluster = config.clusterId();
            this.self = Identity.node(cluster, role, name);
            this.secret = SecretFile.read(Path.of(config.secretKeyFile())).getBytes(StandardCharsets.UTF_8);
            this.tls = config.tls()
                    ? Optional.of(new NodeTls(Path.of(config.certificateFile()), Path.of(config.caFile()), clock))
                    : Optional.empty();
            this.rpcTls = tls.isPresent() ? Optional.of(RpcTls.ofNode(tls.get())) : Optional.empty();
        } catch (ConfigException | IllegalArgumentException e) {
            throw new StartRefused(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (TlsFileException.NotValidNow e) {
            // A host may boot with a wrong clock and set it a moment later: a supervisor is to try again.
            throw new StartRefused(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } catch (TlsFileException e) {
            throw new StartRefused(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        }
        NodeName expected = new NodeName(cluster, role.name().toLowerCase(Locale.ROOT), name);
        if (tls.isPresent() && !tls.get().name().equals(expected)) {
            throw new StartRefused(ExitCode.REFUSED, "the certificate in " + config.certificateFile() + " is that of " + tls.get().name()
                    + ", and this is " + expected + ". Name the right file, or the right node.");
        }
        this.scheduler = resources.add("scheduler", new SystemScheduler("scheduler"));
        int loops = eventLoops > 0 ? eventLoops : Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        this.transport = resources.add("network", NettyTransport.start(loops));
        resources.<AutoCloseable>add("watch of the scheduler", Liveness.ofThisProcess().watch(scheduler)::cancel);
        resources.<AutoCloseable>add("watch of the network", Liveness.ofThisProcess().watch(transport.loops())::cancel);
        this.betweenOsds = role == RpcPeer.Role.OSD
                ? Optional.of(resources.add("network between OSDs", transport.startBackground(loops)))
                : Optional.empty();
        Rpc usual = client(transport, loops);
        this.rpc = resources.add("rpc", betweenOsds.<Rpc>map(back -> new OsdCallsApart(usual, client(back, loops))).orElse(usual));
    }

    private Rpc client(NettyTransport on, int loops) {
        int connections = Math.min(loops, MAX_CONNECTIONS_TO_A_PEER);
        return new NettyRpc(on, rpcTls, self, Credential.allowed(secret), ClientConfig.DEFAULT.withConnections(connections), ticker,
                scheduler, random);
    }

    /**
     * Starts a node and what the assembly makes of it.
     *
     * @param eventLoops threads of the network; 0: half of the processors
     * @throws StartRefused with all that had begun closed again
     */
    public static DaemonProcess.Service start(ClusterConfig config, RpcPeer.Role role, String name, int eventLoops, Assembly assembly)
            throws StartRefused, InterruptedException {
        NodeProcess node = new NodeProcess(config, role, name, eventLoops);
        boolean serves = false;
        try {
            node.tls.ifPresent(own -> node.watch(own, config.meta()));
            ProcessNotices.start(new MetaChannel(node.rpc, config.meta()), node.resources);
            node.mayCall(config.meta()::stream, node.scheduler);
            String where = assembly.start(node);
            serves = true;
            return new DaemonProcess.Service() {
                @Override
                public void announce(PrintStream out) { out.println("READY " + where); }

                @Override
                public void close() { node.resources.close(); }
            };
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, role.name().toLowerCase(java.util.Locale.ROOT) + " " + name + " cannot start: "
                    + FileErrors.reason(e), e);
        } finally {
            if (!serves) {
                node.resources.close();
            }
        }
    }

    /**
     * Answers calls of nodes that know the cluster's secret.
     *
     * @param clients what command lines must prove; empty where they have nothing to ask
     * @throws StartRefused if the port cannot be had, or is not on loopback and there is no TLS
     */
    public NettyRpcServer serve(HostPort listen, Optional<CredentialLookup> clients, RpcHandler handler) throws StartRefused {
        refusePlainBeyondLoopback(listen);
        CredentialLookup lookup = CredentialLookup.nodesAndClients(secret, clients.orElse((_, _) -> Optional.empty()));
        NettyRpcServer server = resources.add("server", new NettyRpcServer(transport, rpcTls, clients.isPresent(), self, lookup, handler,
                ServerConfig.DEFAULT, scheduler, random));
        betweenOsds.ifPresent(loops -> server.serveInBackground(RpcPeer.Role.OSD, loops));
        try {
            server.start(listen.host(), listen.port());
            return server;
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, e.getMessage() + ". Stop what uses the port, or set 'listen' to another.", e);
        }
    }

    /** Nothing between nodes is said without TLS where others could listen. */
    public void refusePlainBeyondLoopback(HostPort listen) throws StartRefused {
        try {
            if (tls.isEmpty() && !InetAddress.getByName(listen.host()).isLoopbackAddress()) {
                throw new StartRefused(ExitCode.REFUSED, "[cluster] tls = false is for loopback addresses only, and " + listen
                        + " is none. Give certificate_file and ca_file, which 'objectio-cli cluster init' makes.");
            }
        } catch (UnknownHostException e) {
            throw new StartRefused(ExitCode.USAGE, "no host of the name " + listen.host() + " is known here", e);
        }
    }

    private void watch(NodeTls own, List<String> meta) {
        own.watch(scheduler);
        scheduler.repeat(MetaRequest.Notice.EVERY, new CertificateNotice(own, new MetaChannel(rpc, meta), clock));
        metrics.gauge("objectio_node_certificate_expires_seconds", "When this node's certificate ends, in seconds since 1970.",
                sample -> sample.is((double) own.expires().getEpochSecond()));
        metrics.counted("objectio_node_certificate_changes_total",
                "Changes of the certificate's files: taken, or refused and why in the log.", sample -> {
                    sample.is((double) own.reloads(), "taken");
                    sample.is((double) own.failures(), "refused");
                }, "outcome");
    }

    /** Addresses that this node needs after a failure, which may take the name servers too. They are asked for again and again, on that scheduler. */
    public void mayCall(Supplier<Stream<String>> addresses, Scheduler on) {
        on.repeat(NamesAhead.PERIOD, () -> names.lookUp(addresses.get()));
    }

    /** This node's certificate; empty without TLS. */
    public Optional<NodeTls> tls() { return tls; }

    /** Serves health and metrics. */
    public void serveOps(HostPort listen, Readiness readiness) throws StartRefused {
        resources.add("ops", OpsServer.start(new InetSocketAddress(listen.host(), listen.port()), metrics, readiness));
    }

    public ClusterId cluster() { return cluster; }

    public Resources resources() { return resources; }

    public Clock clock() { return clock; }

    public Ticker ticker() { return ticker; }

    public RandomSource random() { return random; }

    public MetricsRegistry metrics() { return metrics; }

    public Scheduler scheduler() { return scheduler; }

    /** Calls other nodes as this one. */
    public Rpc rpc() { return rpc; }
}
