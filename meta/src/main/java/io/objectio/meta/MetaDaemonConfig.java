package io.objectio.meta;

import io.objectio.common.config.ByteSize;
import io.objectio.common.config.ClusterConfig;
import io.objectio.common.config.Durations;
import io.objectio.common.config.HostPort;
import io.objectio.common.id.NodeId;
import io.objectio.meta.raft.RaftTimeouts;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.meta.service.RemovalConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** {@code meta.toml}; conf/meta.toml explains each key and has the defaults. */
public record MetaDaemonConfig(int nodeId, String listen, String advertise, String raftListen, String raftAdvertise, String opsListen,
        Path dataDir, List<String> join, String administratorFile, int eventLoops, ByteSize memory, Duration electionMin,
        Duration electionMax,
        Duration heartbeatTimeout, Duration repairAfter, Duration sessionLease, Duration gcWindow, ClusterConfig cluster, Test test) {
    /** For drills only: whether {@code objectio-cli test partition} may cut this node off. */
    public record Test(boolean enabled) {}

    private static final Duration LEAST_LEASE = Duration.ofSeconds(30);
    public static final MetaDaemonConfig DEFAULT = new MetaDaemonConfig(0, "0.0.0.0:9101", "", "0.0.0.0:9103", "", "127.0.0.1:9102",
            Path.of("/var/lib/objectio/meta"), List.of(), "", 0, new ByteSize(64 << 20), RaftTimeouts.DEFAULT.min(),
            RaftTimeouts.DEFAULT.max(),
            MetaServiceConfig.DEFAULT.heartbeatTimeout(), MetaServiceConfig.DEFAULT.repairAfter(), MetaServiceConfig.DEFAULT.lease(),
            RemovalConfig.DEFAULT.window(),
            ClusterConfig.DEFAULT, new Test(false));

    public MetaDaemonConfig { join = List.copyOf(join); }

    /** Under which name the others know it: {@code --node-id 2} is meta2. */
    NodeId node() { return new NodeId("meta" + nodeId); }

    /** What others call: advertise, or listen where it names an address. */
    String address() {
        return advertise.isEmpty() ? listen : advertise;
    }

    /** Where the other members find its Raft: raft_advertise, or the host of {@link #address} with the port of raft_listen. */
    String raftAddress() {
        return raftAdvertise.isEmpty()
                ? new HostPort(HostPort.parse(address()).host(), HostPort.parse(raftListen).port()).toString()
                : raftAdvertise;
    }

    RaftTimeouts timeouts() { return new RaftTimeouts(electionMin, electionMax); }

    MetaServiceConfig service() {
        return MetaServiceConfig.DEFAULT.withHeartbeatTimeout(heartbeatTimeout).withRepairAfter(repairAfter).withLease(sessionLease)
                .withRemoval(new RemovalConfig(gcWindow, false)).withFaultSwitches(test.enabled());
    }

    List<String> missing() {
        List<String> problems = new ArrayList<>();
        ClusterConfig.require(nodeId > 0, "node_id", "this metadata node's number, from 1 on", problems);
        ClusterConfig.require(!address().startsWith("0.0.0.0:") && !address().startsWith("[::]:"), "advertise",
                "an address that others can call, as listen is " + listen, problems);
        if (join.contains(address())) {
            problems.add("'join' names this node itself, " + address() + ": name another metadata node, which is in the group already");
        }
        if (sessionLease.compareTo(LEAST_LEASE) < 0) {
            problems.add("'session_lease' is below " + Durations.text(LEAST_LEASE)
                    + ": gateways renew theirs every 10s, and uploads fail when it ends");
        }
        problems.addAll(cluster.missing());
        return problems;
    }
}
