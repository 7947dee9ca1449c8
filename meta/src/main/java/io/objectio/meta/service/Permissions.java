package io.objectio.meta.service;

import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.Optional;

/**
 * Who may ask what. Silence is no: what is not named here is refused. A gateway has the keys of all accounts to check signatures, so nothing that an administrator
 * may do can be kept from it.
 */
final class Permissions {
    private Permissions() {}

    static boolean allowed(MetaRequest request, RpcPeer.Role role) {
        return switch (role) {
            case META -> true;
            case GATEWAY -> !(request instanceof MetaRequest.OfGroup);
            case REPAIR -> request instanceof MetaRequest.OfRepair || request instanceof MetaRequest.GetMap
                    || request instanceof MetaRequest.Notice
                    || (request instanceof MetaRequest.Submit submit && ofRepair(submit.mutation()));
            case OSD -> switch (request) {
                case MetaRequest.Heartbeat _,MetaRequest.GetMap _,MetaRequest.GetCondemned _,MetaRequest.CompareInventory _,MetaRequest.GetRepairBlobs _ ->
                    true;
                case MetaRequest.Submit submit -> ofOsd(submit.mutation());
                case MetaRequest.RenewSession _,MetaRequest.GetBucket _,MetaRequest.ListBuckets _,MetaRequest.Lookup _,MetaRequest.GetExtents _,MetaRequest.GetParts _,MetaRequest.ListObjects _,MetaRequest.GetUpload _,MetaRequest.ListParts _,MetaRequest.ListUploads _,MetaRequest.GetAccounts _,MetaRequest.ListSparse _ ->
                    false;
                case MetaRequest.ReportFindings _,MetaRequest.Notice _ -> true;
                case MetaRequest.LeaseRepair _,MetaRequest.ListRepairBlobs _,MetaRequest.OfGroup _ -> false;
            };
            // How far its log goes: what an operator has to compare when all are lost and no account can be looked up.
            case CLIENT -> request instanceof MetaRequest.GetMember;
        };
    }

    private static boolean ofOsd(Mutation mutation) {
        return mutation instanceof Mutation.RegisterOsd || mutation instanceof Mutation.DiskChanged
                || mutation instanceof Mutation.ShardsDeleted || mutation instanceof Mutation.ShardsLost
                || mutation instanceof Mutation.DiskCompared;
    }

    private static boolean ofRepair(Mutation mutation) {
        return mutation instanceof Mutation.ShardPlaced || mutation instanceof Mutation.ShardReplaced
                || mutation instanceof Mutation.ShardsLost || mutation instanceof Mutation.SlotAdvanced;
    }

    /** A person needs an administrator's key. */
    static boolean allowed(AdminRequest request, RpcPeer.Role role, Optional<Account> account) {
        return switch (role) {
            case META, GATEWAY -> true;
            case OSD, REPAIR -> false;
            case CLIENT -> account.filter(known -> known.policy() == Account.Policy.ADMIN).isPresent();
        };
    }
}
