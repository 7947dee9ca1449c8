package io.objectio.meta;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.tls.NodeTls;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.meta.raft.RaftTimeouts;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.meta.store.RocksMemory;
import io.objectio.protocol.meta.Account;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One metadata node.
 *
 * @param self          its name and where the others find it
 * @param directory     for everything of this node: identity, guard, log, state, checkpoints
 * @param begin         what an empty directory means
 * @param cluster       which cluster it must belong to; random at a first start where empty
 * @param administrator made at the first start of the cluster, if no account is there
 * @param raftHost      where Raft listens: loopback, unless mutual TLS guards it
 * @param tls           under Raft; empty: none, on loopback
 * @param storeBytes    memory for RocksDB's cache and write buffers
 * @param copies        of the directory, the latest first; only a member that is alone has any
 */
public record MetaConfig(RaftMemberConfig.Peer self, Path directory, RaftMemberConfig.Begin begin, Optional<ClusterId> cluster,
        Optional<Account> administrator, String raftHost, int raftPort, RaftTimeouts timeouts,
        Optional<NodeTls> tls, MetaServiceConfig service, long storeBytes, List<Path> copies) {
    /** The only metadata node of a cluster, inside of a process: Raft listens on loopback, the service under local:NAME. */
    public static MetaConfig alone(NodeId node, Path directory, int raftPort) {
        RaftMemberConfig.Peer self = new RaftMemberConfig.Peer(node, "127.0.0.1:" + raftPort, "local:" + node.name());
        return new MetaConfig(self, directory, new RaftMemberConfig.Begin.AsGroup(List.of(self), Optional.empty()), Optional.empty(),
                Optional.empty(), "127.0.0.1", raftPort, RaftTimeouts.DEFAULT, Optional.empty(), MetaServiceConfig.DEFAULT,
                RocksMemory.ofThisMachine(), List.of());
    }

    /** What a folder that is in use means, too, where that is another thing than going on. */
    public MetaConfig withBegin(RaftMemberConfig.Begin other) {
        return new MetaConfig(self, directory, other, cluster, administrator, raftHost, raftPort, timeouts, tls, service, storeBytes,
                copies);
    }

    public MetaConfig withAdministrator(Account account) {
        return new MetaConfig(self, directory, begin, cluster, Optional.of(account), raftHost, raftPort, timeouts, tls, service,
                storeBytes, copies);
    }

    public MetaConfig withService(MetaServiceConfig newService) {
        return new MetaConfig(self, directory, begin, cluster, administrator, raftHost, raftPort, timeouts, tls, newService, storeBytes,
                copies);
    }

    public MetaConfig withCopies(List<Path> folders) {
        return new MetaConfig(self, directory, begin, cluster, administrator, raftHost, raftPort, timeouts, tls, service, storeBytes,
                folders);
    }

    public NodeId node() { return self.node(); }

    RaftMemberConfig member() { return new RaftMemberConfig(self, directory, begin, cluster, raftHost, raftPort, timeouts, tls, copies); }
}
