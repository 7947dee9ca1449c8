package io.objectio.osd.service;

import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.RpcPeer;

/** Who may ask an OSD what. Silence is no: what is not named here is refused. */
final class OsdPermissions {
    private OsdPermissions() {}

    static boolean allowed(OsdRequest request, RpcPeer.Role role) {
        if (request instanceof OsdRequest.Glance) {
            return role != RpcPeer.Role.CLIENT;
        }
        return switch (role) {
            case META -> true;
            case GATEWAY -> ofOneShard(request);
            case OSD -> ofOneShard(request) || request instanceof OsdRequest.ReadShards || request instanceof OsdRequest.VerifyShards;
            case REPAIR -> request instanceof OsdRequest.RebuildShards || request instanceof OsdRequest.VerifyShards;
            case CLIENT -> false;
        };
    }

    private static boolean ofOneShard(OsdRequest request) {
        return request instanceof OsdRequest.WriteCell || request instanceof OsdRequest.AbandonShard
                || request instanceof OsdRequest.ReadCell || request instanceof OsdRequest.DescribeShard;
    }
}
