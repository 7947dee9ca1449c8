package io.objectio.meta.raft;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.WireException;
import java.util.Optional;
import java.util.UUID;

/**
 * Who this member is; kept outside of Raft's folder, so that an emptied folder is noticed.
 *
 * @param incarnation count of this node's lives as a member; a node that lost its log never returns under the same one
 * @param newcomer    it came to a group that existed: until that group's configuration has reached it, it knows no members
 * @param generation  count of the groups that this cluster's metadata has had: one more with each recovery from a single member
 * @param recovery    the member is on its way from the group that was lost to the one named here; only that way leads on
 * @param used        the member may have voted or acknowledged something: from then on an empty folder is a loss and no first start
 */
record Identity(ClusterId cluster, NodeId node, int incarnation, UUID group, int generation, boolean used, boolean newcomer,
        Optional<Recovery> recovery) {
    /** 1 had no newcomers, 2 no generation. */
    private static final int VERSION = 3;

    /**
     * What is kept of a lost group.
     *
     * @param from the group whose log this member has
     * @param last the last entry that is taken over from it
     */
    record Recovery(UUID from, LogPosition last) {}

    /** The first life of a member in a group. */
    Identity(ClusterId cluster, NodeId node, Invitation invitation, boolean newcomer) {
        this(cluster, node, invitation.incarnation(), invitation.group(), invitation.generation(), false, newcomer, Optional.empty());
    }

    Identity {
        if (incarnation < 1 || generation < 1) {
            throw new IllegalArgumentException("below 1: incarnation=" + incarnation + " generation=" + generation);
        }
    }

    /** The name under which Raft knows this life of the node. */
    String peerName() { return peerName(node, incarnation); }

    static String peerName(NodeId node, int incarnation) { return node.name() + "@" + incarnation; }

    /** The node behind a peer's name. */
    static String nodeName(String peerName) {
        int at = peerName.lastIndexOf('@');
        return at < 0 ? peerName : peerName.substring(0, at);
    }

    static int incarnationOf(String peerName) { return Integer.parseInt(peerName.substring(peerName.lastIndexOf('@') + 1)); }

    Identity asUsed() { return new Identity(cluster, node, incarnation, group, generation, true, newcomer, Optional.empty()); }

    /** On its way to a group of its own, of a generation above its own and the one that others have seen. */
    Identity recovering(UUID next, int seen, LogPosition last) {
        return new Identity(cluster, node, incarnation, next, Math.max(generation, seen) + 1, true, false,
                Optional.of(new Recovery(group, last)));
    }

    byte[] encode() {
        return new FieldWriter(96).u16(VERSION).id128(cluster.high(), cluster.low()).text(node.name()).i32(incarnation)
                .id128(group.getMostSignificantBits(), group.getLeastSignificantBits()).bool(used).bool(newcomer).i32(generation)
                .optional(recovery, (out, from) -> out.id128(from.from().getMostSignificantBits(), from.from().getLeastSignificantBits())
                        .i64(from.last().term()).i64(from.last().index()))
                .toArray();
    }

    private static Recovery recovery(FieldReader in) {
        long high = in.i64();
        UUID from = new UUID(high, in.i64());
        long term = in.i64();
        return new Recovery(from, new LogPosition(term, in.i64()));
    }

    static Identity decode(byte[] bytes) {
        FieldReader in = new FieldReader(bytes);
        int version = in.u16();
        if (version < 1 || version > VERSION) {
            throw new WireException("identity of version " + version + ", this program knows " + VERSION);
        }
        ClusterId cluster = new ClusterId(in.i64(), in.i64());
        NodeId node = new NodeId(in.text());
        int incarnation = in.i32();
        UUID group = new UUID(in.i64(), in.i64());
        boolean used = in.bool();
        boolean newcomer = version >= 2 && in.bool();
        int generation = version >= 3 ? in.i32() : 1;
        Optional<Recovery> recovery = version >= 3 ? in.optional(Identity::recovery) : Optional.empty();
        in.end();
        return new Identity(cluster, node, incarnation, group, generation, used, newcomer, recovery);
    }
}
