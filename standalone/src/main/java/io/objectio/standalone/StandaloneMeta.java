package io.objectio.standalone;

import io.objectio.common.config.Credentials;
import io.objectio.common.config.Durations;
import io.objectio.common.config.HostPort;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.Liveness;
import io.objectio.common.lifecycle.Resources;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.MetaConfig;
import io.objectio.meta.MetaNode;
import io.objectio.meta.raft.RaftTimeouts;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.meta.service.RemovalConfig;
import io.objectio.meta.store.RocksMemory;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.node.ProcessNotices;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.handshake.CredentialLookup;
import io.objectio.protocol.rpc.handshake.Identity;
import io.objectio.protocol.rpc.netty.NettyRpcServer;
import io.objectio.protocol.rpc.netty.NettyTransport;
import io.objectio.protocol.rpc.netty.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metadata of standalone mode: its members, served inside the process to gateway and OSDs, and on loopback to the CLI. */
final class StandaloneMeta implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StandaloneMeta.class);
    private static final NodeId NODE = new NodeId("meta1");
    private static final int SECRET_BYTES = 32;
    /** Members on disks see each other's silence only where a disk or the whole process stands still: they are in no hurry. */
    private static final RaftTimeouts TIMEOUTS = new RaftTimeouts(Duration.ofMillis(500), Duration.ofSeconds(1));

    private final StandaloneConfig config;
    private final Roster roster;
    private final Rpc rpc;
    private final Scheduler scheduler;
    private final Ticker ticker;
    private final RandomSource random;
    private final MetadataMembers members;
    private final Optional<MetadataCopies> copies;
    private final Resources resources = new Resources();

    StandaloneMeta(StandaloneConfig config, DataDirectory directory, Roster roster, MetadataMember.Surroundings around) {
        this.config = config;
        this.roster = roster;
        this.scheduler = around.scheduler();
        this.ticker = around.ticker();
        this.random = around.random();
        this.rpc = resources.add("rpc of the metadata", around.rpc(NODE));
        Account administrator = Administrator.forFirstStart(config, random);
        MetaServiceConfig service = MetaServiceConfig.DEFAULT.withRemoval(removal(config.tuning().gc().window()))
                .withRepairAfter(config.tuning().meta().repairAfter());
        int count = Math.max(1, roster.store().members().size());
        this.members = new MetadataMembers(config, directory, roster,
                (self, folder, raftPort, begin) -> new MetaConfig(self, folder, begin, Optional.of(roster.cluster()),
                        Optional.of(administrator),
                        "127.0.0.1", raftPort, count == 1 ? RaftTimeouts.DEFAULT : TIMEOUTS, Optional.empty(), service,
                        RocksMemory.ofThisMachine() / count, List.of()),
                rpc, around);
        this.copies = members.alone()
                ? Optional.of(resources.add("copies of the metadata",
                        new MetadataCopies(members::any, directory, config.data(), around.disks())))
                : Optional.empty();
        resources.add("metadata members", members);
        copies.ifPresent(kept -> resources.add("rounds of copying", kept::endRounds));
    }

    /** Where the others find it in this process. */
    List<String> addresses() { return members.addresses(); }

    /** Standalone serves tests too, so the window may be below the floor; it is said. */
    private static RemovalConfig removal(Duration window) {
        if (window.compareTo(RemovalConfig.FLOOR) < 0) {
            log.warn("deleted data goes after {}: whoever reads it for longer loses it, so this is for tests (floor {})",
                    Durations.text(window),
                    Durations.text(RemovalConfig.FLOOR));
        }
        return new RemovalConfig(window, true);
    }

    void register(MetricsRegistry metrics) {
        MetaNode.register(metrics, members::anyRunning);
        copies.ifPresent(kept -> kept.register(metrics));
    }

    void start() throws StartRefused, IOException, InterruptedException {
        refuseRaftPortsInUse();
        members.start();
        ProcessNotices.start(new MetaChannel(rpc, addresses()), resources);
    }

    /** From when on the store is remembered as made: a copy must not bring it back as one that is not. */
    void beginCopies() throws IOException {
        if (copies.isPresent()) {
            copies.get().begin();
            MetaChannel meta = new MetaChannel(rpc, addresses());
            scheduler.repeat(MetaRequest.Notice.EVERY, () -> copies.get().behind().ifPresent(meta::tell));
        } else {
            members.keepStoreFiles();
        }
    }

    /** Ratis would end the process without a word to the user. */
    private void refuseRaftPortsInUse() throws StartRefused {
        for (int port : members.ports()) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            } catch (IOException e) {
                throw new StartRefused(ExitCode.FAILED, "cannot serve Raft on port " + port + ": " + e.getMessage()
                        + ". Another program may hold the port; "
                        + (members.alone()
                                ? "choose others with --port-base."
                                : "it is that of a metadata member since the first start, so stop that program."),
                        e);
            }
        }
    }

    /** Nodes prove a secret that is made anew at each start: nobody outside this process has it, so only clients get in. */
    void serveCli(Resources owner) throws StartRefused {
        NettyTransport transport = owner.add("transport", NettyTransport.start(1));
        owner.<AutoCloseable>add("watch of the transport", Liveness.ofThisProcess().watch(transport.loops())::cancel);
        NettyRpcServer server = owner.add("admin server",
                new NettyRpcServer(transport, Optional.empty(), true, Identity.node(roster.cluster(), RpcPeer.Role.META, NODE.name()),
                        CredentialLookup.nodesAndClients(random.bytes(SECRET_BYTES),
                                (role, name) -> members.any().clients().find(role, name)),
                        (request, peer) -> members.any().handler().handle(request, peer), ServerConfig.DEFAULT,
                        scheduler, random));
        try {
            server.start("127.0.0.1", config.metaPort());
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, "cannot serve the command line on port " + config.metaPort() + ": " + e.getMessage()
                    + ". Another program may hold the port; choose others with --port-base.", e);
        }
    }

    /** The administrator's keys as the state has them: what an earlier start made holds. */
    Credentials credentials(HostPort listen) throws StartRefused, InterruptedException {
        Account account = Administrator.find(new MetaChannel(rpc, addresses()), scheduler, ticker);
        String host = listen.host().equals("0.0.0.0") || listen.host().equals("::") ? "127.0.0.1" : listen.host();
        return new Credentials(config.tls().scheme() + "://" + new HostPort(host, listen.port()), account.accessKey(), account.secretKey(),
                "127.0.0.1:" + config.metaPort(), roster.cluster().toString(), config.tls().caFile(config.tlsDirectory()));
    }

    @Override
    public void close() { resources.close(); }

    @Override
    public String toString() { return "the metadata service"; }
}
