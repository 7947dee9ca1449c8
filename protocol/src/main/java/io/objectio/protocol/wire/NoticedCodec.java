package io.objectio.protocol.wire;

import io.objectio.protocol.admin.AdminResponse.Noticed;
import io.objectio.protocol.meta.MetaRequest.Notice;
import io.objectio.protocol.rpc.RpcPeer;

/** A notice inside a cluster status: role 8 | node | type 16 | the fields of that request. */
final class NoticedCodec {
    private NoticedCodec() {}

    static void write(FieldWriter out, Noticed noticed) {
        Fields.putRole(out, noticed.role());
        out.text(noticed.node()).u16(MetaRequestCodec.type(noticed.notice()));
        MetaRequestCodec.write(out, noticed.notice());
    }

    static Noticed read(FieldReader in) {
        RpcPeer.Role role = Fields.getRole(in);
        String node = in.text();
        int type = in.u16();
        if (MetaRequestCodec.read(type, in).orElse(null) instanceof Notice notice) {
            return new Noticed(role, node, notice);
        }
        throw new WireException("message type " + Integer.toHexString(type) + " is no notice");
    }
}
