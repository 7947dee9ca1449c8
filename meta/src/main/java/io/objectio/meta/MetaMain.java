package io.objectio.meta;

import io.objectio.common.config.ConfigException;
import io.objectio.common.config.Credentials;
import io.objectio.common.config.CredentialsFile;
import io.objectio.common.config.DaemonCommand;
import io.objectio.common.config.HostPort;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.exit.Halt;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.ForeignFiles;
import io.objectio.common.lifecycle.HaltingFaultHandler;
import io.objectio.common.lifecycle.Liveness;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import io.objectio.meta.service.MetaService;
import io.objectio.meta.service.NewAccounts;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.node.NodeProcess;
import io.objectio.protocol.rpc.RpcPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * objectio-meta: {@code --node-id N}, {@code --config FILE}, any key of it as a flag; the very first node of a cluster once with
 * {@code --bootstrap}, others once with {@code --join HOST:PORT} (S52). Where most of them are lost, the one with the latest data goes on alone with
 * {@code --bootstrap-single} (S50).
 */
public final class MetaMain {
    static final String BOOTSTRAP = "bootstrap";
    static final String BOOTSTRAP_SINGLE = "bootstrap-single";
    static final String FORCE = "force";
    static final DaemonCommand<MetaDaemonConfig> COMMAND = new DaemonCommand<>("objectio-meta", "meta.toml", MetaDaemonConfig.DEFAULT,
            Set.of(BOOTSTRAP, BOOTSTRAP_SINGLE, FORCE), MetaDaemonConfig::missing);
    private static final Logger log = LoggerFactory.getLogger(MetaMain.class);
    private static final String ADMINISTRATOR = "admin";
    private static final Duration LOOK_FOR_REMOVAL = Duration.ofSeconds(1);
    private static final Duration LOOK_FOR_LATER_GROUP = Duration.ofSeconds(10);

    private MetaMain() {}

    /** Runs until SIGTERM or SIGINT. */
    public static void main(String[] words) {
        DaemonProcess.run(COMMAND.program(), () -> {
            DaemonCommand.Read<MetaDaemonConfig> command = COMMAND.read(System.getenv(), words);
            return ForeignFiles.explaining(command.config().dataDir(), () -> start(command.config(), command.switches()));
        });
    }

    static DaemonProcess.Service start(MetaDaemonConfig config, Set<String> switches) throws StartRefused, InterruptedException {
        boolean bootstrap = switches.contains(BOOTSTRAP);
        return NodeProcess.start(config.cluster(), RpcPeer.Role.META, config.node().name(), config.eventLoops(), node -> {
            log.info("start config={}", config);
            RaftMemberConfig.Peer self = new RaftMemberConfig.Peer(config.node(), config.raftAddress(), config.address());
            Joining joining = node.resources().add("joining", new Joining(node.rpc(), othersThan(self, config), node.ticker()));
            Begin begin = begin(config, switches, self, joining);
            HostPort raft = HostPort.parse(config.raftListen());
            node.refusePlainBeyondLoopback(raft);
            MetaConfig metaConfig = new MetaConfig(self, config.dataDir(), begin, Optional.of(node.cluster()),
                    bootstrap ? Optional.of(administrator(config, node.random())) : Optional.empty(), raft.host(), raft.port(),
                    config.timeouts(), node.tls(), config.service(), config.memory().bytes(), List.of());
            MetaNode meta = new MetaNode(metaConfig, new MetaService.Surroundings(node.rpc(), node.clock(), node.ticker(), node.scheduler(),
                    node.random(), new HaltingFaultHandler()));
            meta.start();
            node.resources().add("metadata node", meta);
            node.serve(HostPort.parse(config.listen()), Optional.of(meta.clients()), meta.handler());
            MetaNode.register(node.metrics(), () -> Optional.of(meta));
            node.serveOps(HostPort.parse(config.opsListen()), meta::obstacles);
            if (!meta.isMember()) {
                if (config.join().isEmpty()) {
                    throw new StartRefused(ExitCode.REFUSED,
                            config.node() + " is not a member of the group: it was taken out, or never taken in."
                                    + " To have it back, start it with --join HOST:PORT of a member.");
                }
                joining.begin(meta, self);
            }
            node.mayCall(meta::addressesOfALeader, node.resources().add("names", new SystemScheduler("names-ahead")));
            node.scheduler().repeat(LOOK_FOR_REMOVAL, () -> endIfRemoved(meta));
            Liveness.ofThisProcess().whileStuck(() -> endIfOthersCanLead(meta));
            int generation = meta.generation();
            node.scheduler().repeat(LOOK_FOR_LATER_GROUP,
                    () -> Thread.ofVirtual().start(() -> endIfLeftBehind(config, generation, joining)));
            return config.node() + " " + config.address();
        });
    }

    private static List<String> othersThan(RaftMemberConfig.Peer self, MetaDaemonConfig config) {
        return Stream.concat(config.join().stream(), config.cluster().meta().stream()).filter(address -> !address.equals(self.rpcAddress()))
                .distinct().toList();
    }

    private static Begin begin(MetaDaemonConfig config, Set<String> switches, RaftMemberConfig.Peer self, Joining joining)
            throws StartRefused, IOException, InterruptedException {
        boolean inUse = RaftMember.inUse(config.dataDir());
        boolean join = !config.join().isEmpty();
        if (switches.contains(BOOTSTRAP_SINGLE)) {
            if (switches.contains(BOOTSTRAP)) {
                throw new StartRefused(ExitCode.USAGE,
                        "--bootstrap makes a new cluster, --bootstrap-single saves one: leave one of them out");
            }
            joining.refuseToGoOnWithout();
            return new Begin.AsSurvivor(switches.contains(FORCE), joining::generationSeenBy);
        }
        if (switches.contains(FORCE)) {
            throw new StartRefused(ExitCode.USAGE, "--force goes with --bootstrap-single only");
        }
        if (switches.contains(BOOTSTRAP)) {
            if (join) {
                throw new StartRefused(ExitCode.USAGE, "--bootstrap makes a new cluster and --join enters one: leave one of them out");
            }
            if (!inUse) {
                joining.refuseWhereSomebodyAnswers();
            }
            return new Begin.AsGroup(List.of(self), Optional.empty());
        }
        if (inUse && !leavesItsGroupBehind(config, joining)) {
            return new Begin.Not();
        }
        return join ? new Begin.AsNewcomer(joining.invitation(config.node())) : new Begin.Not();
    }

    /**
     * A member of a group that was given up for lost must not bring it back to life beside the one that the cluster has now: it enters that one with an
     * empty folder, and so does one that was taken out and is told to join again.
     */
    private static boolean leavesItsGroupBehind(MetaDaemonConfig config, Joining joining)
            throws StartRefused, IOException, InterruptedException {
        int generation = RaftMember.generation(config.dataDir());
        Optional<String> later = joining.laterGroup(generation);
        if (later.isPresent() && config.join().isEmpty()) {
            throw leftBehind(config.node(), later.get());
        }
        if (later.isEmpty() && (config.join().isEmpty() || !joining.wentOnWithout(RaftMember.peer(config.dataDir()), generation))) {
            return false;
        }
        log.warn("its folder is kept aside and it joins anew node={} cause=\"{}\"", config.node(),
                later.map(at -> "its group was given up for lost; the one at " + at + " took its place")
                        .orElse("it was taken out of the group"));
        RaftMember.putAside(config.dataDir(), config.cluster().clusterId());
        return true;
    }

    private static StartRefused leftBehind(NodeId node, String address) {
        return new StartRefused(ExitCode.REFUSED, "the cluster's metadata began anew at " + address + " while " + node
                + " was away (--bootstrap-single), and what " + node + " has is older. Start it once with --join " + address
                + ": it keeps its old folder aside and catches up.");
    }

    /** Who may log in first: without that nobody ever could. */
    private static Account administrator(MetaDaemonConfig config, RandomSource random) throws StartRefused {
        try {
            Credentials keys = CredentialsFile.read(Path.of(config.administratorFile()))
                    .orElseThrow(() -> new StartRefused(ExitCode.USAGE,
                            "--bootstrap needs administrator_file, the keys of the first administrator"
                                    + " as 'objectio-cli cluster init' writes them; '" + config.administratorFile() + "' is not there"));
            return NewAccounts.withKeys(ADMINISTRATOR, Account.Policy.ADMIN, keys.accessKey(), keys.secretKey(), random);
        } catch (ConfigException e) {
            throw new StartRefused(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static void endIfRemoved(MetaNode meta) {
        if (meta.isRemoved()) {
            log.error(
                    "this node was taken out of the metadata group and ends; to have it back, start it with --join HOST:PORT of a member");
            Halt.now(ExitCode.REFUSED);
        }
    }

    /** Raft keeps a leader whose other threads are stuck, and a hand-over may need one of those. A member that the majority needs stays. */
    private static void endIfOthersCanLead(MetaNode meta) {
        int healthyFollowers = meta.healthyMembers().size() - 1;
        if (healthyFollowers > meta.groupSize() / 2) {
            log.error("halting cause=this leader has a stuck thread, and the other members can go on without it");
            Halt.now(ExitCode.FAILED);
        }
    }

    private static void endIfLeftBehind(MetaDaemonConfig config, int generation, Joining joining) {
        try {
            joining.laterGroup(generation).ifPresent(address -> {
                log.error("{}", leftBehind(config.node(), address).getMessage());
                // With an address to join, the next start does what has to be done, and a supervisor may try it.
                Halt.now(config.join().isEmpty() ? ExitCode.REFUSED : ExitCode.FAILED);
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
