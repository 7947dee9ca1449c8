package io.objectio.meta.raft;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.tls.NodeTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * One member of a group.
 *
 * @param self      its name and where the others find it
 * @param directory of this member alone: lock, identity, guard, raft/, state/, snapshots/
 * @param begin     what an empty directory means; one that is in use says for itself who the members are
 * @param cluster   that a first start belongs to; where given, a later start with another is refused
 * @param tls       under Raft, between members only; empty: none
 * @param bindHost  where Raft listens; loopback only, unless there is mutual TLS
 * @param copies    {@link FolderCopy copies} of the directory, the latest first: damaged checkpoints are mended from them
 */
public record RaftMemberConfig(Peer self, Path directory, Begin begin, Optional<ClusterId> cluster, String bindHost, int port,
        RaftTimeouts timeouts, Optional<NodeTls> tls, List<Path> copies) {
    /**
     * A member.
     *
     * @param address    where its Raft listens, host:port
     * @param rpcAddress where its service answers, for what a follower passes on
     */
    public record Peer(NodeId node, String address, String rpcAddress) {}

    /** Those who remember which groups of this cluster have served. */
    public interface Witnesses {
        /** The highest generation that any of them has seen, 0 for none. addresses: {@link ReplicatedState#witnesses}. */
        int generation(List<String> addresses) throws InterruptedException;
    }

    /** What a member with an empty directory does. */
    public sealed interface Begin {
        /**
         * Makes a group with these members, itself included; all of them begin with the same list.
         *
         * @param group the id that they share; random where this is the only one
         */
        record AsGroup(List<Peer> members, Optional<UUID> group) implements Begin {
            public AsGroup {
                members = List.copyOf(members);
                if (members.stream().map(Peer::node).distinct().count() != members.size()) {
                    throw new IllegalArgumentException("a node is named twice among the members " + members);
                }
                if (members.size() > 1 && group.isEmpty()) {
                    throw new IllegalArgumentException("a group of " + members.size() + " needs an id that all of them know");
                }
            }
        }

        /** Waits until the leader of a group that exists takes it in; neither votes nor stands before that. */
        record AsNewcomer(Invitation invitation) implements Begin {}

        /**
         * The others are lost: makes a group of this member alone out of what its folder has (see {@link SoleSurvivor}).
         *
         * @param acceptLoss also where something that was synced is missing or damaged, or a later group has served
         */
        record AsSurvivor(boolean acceptLoss, Witnesses witnesses) implements Begin {
            /** With nobody to ask. */
            public AsSurvivor(boolean acceptLoss) { this(acceptLoss, _ -> 0); }
        }

        /** Refuses: a member that lost its directory must not begin anew by itself. */
        record Not() implements Begin {}
    }

    public RaftMemberConfig {
        copies = List.copyOf(copies);
        if (begin instanceof Begin.AsGroup(var members, var _) && !members.contains(self)) {
            throw new IllegalArgumentException(self + " is not among the members " + members);
        }
    }

    NodeId node() { return self.node(); }

    boolean newcomer() { return begin instanceof Begin.AsNewcomer; }
}
