package io.objectio.protocol.wire;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What is said about the group of metadata nodes. Stateless. */
final class GroupCodecs {
    private GroupCodecs() {}

    static int type(MetaRequest.OfGroup request) {
        return switch (request) {
            case MetaRequest.Invite _ -> MessageTypes.INVITE;
            case MetaRequest.Admit _ -> MessageTypes.ADMIT;
            case MetaRequest.GetMember _ -> MessageTypes.GET_MEMBER;
            case MetaRequest.GetDigest _ -> MessageTypes.GET_DIGEST;
            case MetaRequest.GetDamage _ -> MessageTypes.GET_DAMAGE;
            case MetaRequest.GetCallers _ -> MessageTypes.GET_CALLERS;
        };
    }

    static void write(FieldWriter out, MetaRequest.OfGroup request) {
        switch (request) {
            case MetaRequest.Invite(var node) -> Fields.putNode(out, node);
            case MetaRequest.Admit(var node, var incarnation, var raftAddress, var rpcAddress) -> {
                Fields.putNode(out, node);
                out.i32(incarnation).text(raftAddress).text(rpcAddress);
            }
            case MetaRequest.GetDigest(var index) -> out.i64(index);
            case MetaRequest.GetMember _,MetaRequest.GetDamage _,MetaRequest.GetCallers _ -> {
            }
        }
    }

    static Optional<Message> readRequest(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.INVITE -> Optional.of(new MetaRequest.Invite(Fields.getNode(in)));
            case MessageTypes.ADMIT -> {
                NodeId node = Fields.getNode(in);
                int incarnation = in.i32();
                String raftAddress = in.text();
                yield Optional.of(new MetaRequest.Admit(node, incarnation, raftAddress, in.text()));
            }
            case MessageTypes.GET_MEMBER -> Optional.of(new MetaRequest.GetMember());
            case MessageTypes.GET_DIGEST -> Optional.of(new MetaRequest.GetDigest(in.i64()));
            case MessageTypes.GET_DAMAGE -> Optional.of(new MetaRequest.GetDamage());
            case MessageTypes.GET_CALLERS -> Optional.of(new MetaRequest.GetCallers());
            default -> Optional.empty();
        };
    }

    static int type(MetaResponse.OfGroup response) {
        return switch (response) {
            case MetaResponse.Invited _ -> MessageTypes.INVITED;
            case MetaResponse.Admitted _ -> MessageTypes.ADMITTED;
            case MetaResponse.MemberIs _ -> MessageTypes.MEMBER_IS;
            case MetaResponse.DamageIs _ -> MessageTypes.DAMAGE_IS;
            case MetaResponse.CallersAre _ -> MessageTypes.CALLERS_ARE;
            case MetaResponse.DigestIs _ -> MessageTypes.DIGEST_IS;
        };
    }

    static void write(FieldWriter out, MetaResponse.OfGroup response) {
        switch (response) {
            case MetaResponse.Invited(var cluster, var group, var generation, var incarnation) -> {
                Fields.putCluster(out, cluster);
                putGroup(out, group, generation).i32(incarnation);
            }
            case MetaResponse.Admitted() -> {
            }
            case MetaResponse.MemberIs(var group, var generation, var peer, var led, var term, var lastTerm, var lastIndex, var members) ->
                putGroup(out, group, generation).text(peer).bool(led).i64(term).i64(lastTerm).i64(lastIndex).texts(members);
            case MetaResponse.DamageIs(var problem, var time) -> out.optional(problem, FieldWriter::text).i64(time.toEpochMilli());
            case MetaResponse.CallersAre(var callers) -> out.list(callers, GroupCodecs::putCaller);
            case MetaResponse.DigestIs(var index, var digest) -> out.i64(index).bytes(digest.toArray());
        }
    }

    static Optional<Message> readResponse(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.INVITED -> {
                ClusterId cluster = Fields.getCluster(in);
                UUID group = getGroup(in);
                int generation = in.i32();
                yield Optional.of(new MetaResponse.Invited(cluster, group, generation, in.i32()));
            }
            case MessageTypes.ADMITTED -> Optional.of(new MetaResponse.Admitted());
            case MessageTypes.CALLERS_ARE -> Optional.of(new MetaResponse.CallersAre(in.list(GroupCodecs::getCaller)));
            case MessageTypes.DAMAGE_IS ->
                Optional.of(new MetaResponse.DamageIs(in.optional(FieldReader::text), Instant.ofEpochMilli(in.i64())));
            case MessageTypes.DIGEST_IS -> Optional.of(new MetaResponse.DigestIs(in.i64(), Bytes.of(in.byteArray())));
            case MessageTypes.MEMBER_IS -> {
                UUID group = getGroup(in);
                int generation = in.i32();
                String peer = in.text();
                boolean led = in.bool();
                long term = in.i64();
                long lastTerm = in.i64();
                long lastIndex = in.i64();
                yield Optional.of(new MetaResponse.MemberIs(group, generation, peer, led, term, lastTerm, lastIndex, in.texts()));
            }
            default -> Optional.empty();
        };
    }

    private static FieldWriter putGroup(FieldWriter out, UUID group, int generation) {
        return out.id128(group.getMostSignificantBits(), group.getLeastSignificantBits()).i32(generation);
    }

    private static UUID getGroup(FieldReader in) {
        long high = in.i64();
        return new UUID(high, in.i64());
    }

    static int type(AdminRequest.OfGroup request) {
        return switch (request) {
            case AdminRequest.AddPeer _ -> MessageTypes.ADD_PEER;
            case AdminRequest.RemovePeer _ -> MessageTypes.REMOVE_PEER;
            case AdminRequest.TransferLeader _ -> MessageTypes.TRANSFER_LEADER;
            case AdminRequest.TestPartition _ -> MessageTypes.TEST_PARTITION;
        };
    }

    static void write(FieldWriter out, AdminRequest.OfGroup request) {
        switch (request) {
            case AdminRequest.AddPeer(var address) -> out.text(address);
            case AdminRequest.RemovePeer(var node) -> Fields.putNode(out, node);
            case AdminRequest.TransferLeader(var to) -> out.optional(to, Fields::putNode);
            case AdminRequest.TestPartition(var nodes, var millis) -> out.list(nodes, Fields::putNode).i64(millis);
        }
    }

    static Optional<Message> readAdminRequest(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.ADD_PEER -> Optional.of(new AdminRequest.AddPeer(in.text()));
            case MessageTypes.REMOVE_PEER -> Optional.of(new AdminRequest.RemovePeer(Fields.getNode(in)));
            case MessageTypes.TEST_PARTITION -> {
                List<NodeId> nodes = in.list(Fields::getNode);
                yield Optional.of(new AdminRequest.TestPartition(nodes, in.i64()));
            }
            case MessageTypes.TRANSFER_LEADER -> Optional.of(new AdminRequest.TransferLeader(in.optional(Fields::getNode)));
            default -> Optional.empty();
        };
    }

    static Optional<Message> readAdminResponse(int type, FieldReader in) {
        if (type != MessageTypes.GROUP_CHANGED) {
            return Optional.empty();
        }
        boolean done = in.bool();
        return Optional.of(new AdminResponse.GroupChanged(done, in.text()));
    }

    static void putCaller(FieldWriter out, MetaRequest.Caller caller) {
        Fields.putRole(out, caller.role());
        out.text(caller.node());
    }

    static MetaRequest.Caller getCaller(FieldReader in) { return new MetaRequest.Caller(Fields.getRole(in), in.text()); }
}
