package io.objectio.protocol.wire;

import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.AddDisk;
import io.objectio.protocol.admin.AdminRequest.AddUser;
import io.objectio.protocol.admin.AdminRequest.FailDisk;
import io.objectio.protocol.admin.AdminRequest.GetClusterStatus;
import io.objectio.protocol.admin.AdminRequest.GetMetaStatus;
import io.objectio.protocol.admin.AdminRequest.InitDisk;
import io.objectio.protocol.admin.AdminRequest.ListDisks;
import io.objectio.protocol.admin.AdminRequest.ListOsds;
import io.objectio.protocol.admin.AdminRequest.ListUsers;
import io.objectio.protocol.admin.AdminRequest.VerifyFull;
import io.objectio.protocol.admin.AdminRequest.VerifyObject;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ClusterStatus;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.admin.AdminResponse.DiskFailPlan;
import io.objectio.protocol.admin.AdminResponse.DisksAre;
import io.objectio.protocol.admin.AdminResponse.MetaStatus;
import io.objectio.protocol.admin.AdminResponse.ObjectVerified;
import io.objectio.protocol.admin.AdminResponse.OsdsAre;
import io.objectio.protocol.admin.AdminResponse.UserIs;
import io.objectio.protocol.admin.AdminResponse.UsersAre;
import io.objectio.protocol.admin.AdminResponse.VerifiedPage;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** What the CLI asks and is told. Stateless. */
final class AdminCodecs {
    private AdminCodecs() {}

    static int type(AdminRequest request) {
        return switch (request) {
            case ListOsds _ -> MessageTypes.LIST_OSDS;
            case ListDisks _ -> MessageTypes.LIST_DISKS;
            case GetMetaStatus _ -> MessageTypes.GET_META_STATUS;
            case GetClusterStatus _ -> MessageTypes.GET_CLUSTER_STATUS;
            case VerifyObject _ -> MessageTypes.VERIFY_OBJECT;
            case VerifyFull _ -> MessageTypes.VERIFY_FULL;
            case AdminRequest.Reconcile _ -> MessageTypes.RECONCILE;
            case AddUser _ -> MessageTypes.ADD_USER;
            case ListUsers _ -> MessageTypes.LIST_USERS;
            case FailDisk _ -> MessageTypes.FAIL_DISK;
            case InitDisk _ -> MessageTypes.INIT_DISK;
            case AddDisk _ -> MessageTypes.ADD_DISK;
            case AdminRequest.OfRepair repair -> RepairAdminCodecs.type(repair);
            case AdminRequest.OfRemoval removal -> RemovalCodecs.type(removal);
            case AdminRequest.OfGroup group -> GroupCodecs.type(group);
            case AdminRequest.OfLayout layout -> LayoutCodecs.type(layout);
            case AdminRequest.TestDiskFault _ -> MessageTypes.TEST_DISK_FAULT;
            case AdminRequest.ControlScrubs _ -> MessageTypes.CONTROL_SCRUBS;
        };
    }

    static void write(FieldWriter out, AdminRequest request) {
        switch (request) {
            case ListOsds(),GetMetaStatus(),GetClusterStatus(),ListUsers() -> {
            }
            case ListDisks(var osd) -> out.optional(osd, Fields::putOsd);
            case VerifyObject(var bucket, var key, var from) -> out.text(bucket).text(key).optional(from, AdminFields::putCursor);
            case VerifyFull(var cursor) -> out.text(cursor);
            case AdminRequest.Reconcile(var cursor, var dryRun, var uploads) -> out.text(cursor).bool(dryRun).bool(uploads);
            case AddUser(var name, var policy) -> {
                out.text(name);
                Fields.putEnum(out, policy);
            }
            case FailDisk(var osd, var disk, var dryRun, var acceptDataLoss) -> {
                Fields.putOsd(out, osd);
                out.text(disk).bool(dryRun).bool(acceptDataLoss);
            }
            case InitDisk(var osd, var path, var dryRun, var force) -> {
                Fields.putOsd(out, osd);
                out.text(path).bool(dryRun).bool(force);
            }
            case AdminRequest.TestDiskFault(var osd, var disk, var fault, var millis) -> {
                Fields.putOsd(out, osd);
                out.text(disk);
                Fields.putEnum(out, fault);
                out.i64(millis);
            }
            case AddDisk(var osd, var path, var dryRun) -> {
                Fields.putOsd(out, osd);
                out.text(path).bool(dryRun);
            }
            case AdminRequest.OfRepair repair -> RepairAdminCodecs.write(out, repair);
            case AdminRequest.OfGroup group -> GroupCodecs.write(out, group);
            case AdminRequest.OfLayout layout -> LayoutCodecs.write(out, layout);
            case AdminRequest.OfRemoval _ -> {
            }
            case AdminRequest.ControlScrubs(var order, var osd, var disk) -> {
                Fields.putEnum(out, order);
                out.optional(osd, Fields::putOsd).optional(disk, FieldWriter::text);
            }
        }
    }

    static Optional<Message> readRequest(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.LIST_OSDS -> Optional.of(new ListOsds());
            case MessageTypes.LIST_DISKS -> Optional.of(new ListDisks(in.optional(Fields::getOsd)));
            case MessageTypes.GET_META_STATUS -> Optional.of(new GetMetaStatus());
            case MessageTypes.GET_CLUSTER_STATUS -> Optional.of(new GetClusterStatus());
            case MessageTypes.VERIFY_OBJECT -> {
                String bucket = in.text();
                String key = in.text();
                yield Optional.of(new VerifyObject(bucket, key, in.optional(AdminFields::getCursor)));
            }
            case MessageTypes.VERIFY_FULL -> Optional.of(new VerifyFull(in.text()));
            case MessageTypes.RECONCILE -> {
                String cursor = in.text();
                boolean dryRun = in.bool();
                yield Optional.of(new AdminRequest.Reconcile(cursor, dryRun, in.bool()));
            }
            case MessageTypes.ADD_USER -> {
                String name = in.text();
                yield Optional.of(new AddUser(name, AccountCodec.getPolicy(in)));
            }
            case MessageTypes.LIST_USERS -> Optional.of(new ListUsers());
            case MessageTypes.FAIL_DISK -> {
                OsdId osd = Fields.getOsd(in);
                String disk = in.text();
                boolean dryRun = in.bool();
                yield Optional.of(new FailDisk(osd, disk, dryRun, in.bool()));
            }
            case MessageTypes.INIT_DISK -> {
                OsdId osd = Fields.getOsd(in);
                String path = in.text();
                boolean dryRun = in.bool();
                yield Optional.of(new InitDisk(osd, path, dryRun, in.bool()));
            }
            case MessageTypes.TEST_DISK_FAULT -> {
                OsdId osd = Fields.getOsd(in);
                String disk = in.text();
                OsdRequest.DiskFault fault = in.enumOf(OsdRequest.DiskFault.values());
                yield Optional.of(new AdminRequest.TestDiskFault(osd, disk, fault, in.i64()));
            }
            case MessageTypes.ADD_DISK -> {
                OsdId osd = Fields.getOsd(in);
                String path = in.text();
                yield Optional.of(new AddDisk(osd, path, in.bool()));
            }
            case MessageTypes.CONTROL_SCRUBS -> {
                OsdRequest.ScrubOrder order = in.enumOf(OsdRequest.ScrubOrder.values());
                Optional<OsdId> osd = in.optional(Fields::getOsd);
                yield Optional.of(new AdminRequest.ControlScrubs(order, osd, in.optional(FieldReader::text)));
            }
            default -> RepairAdminCodecs.readRequest(type, in).or(() -> RemovalCodecs.readAdminRequest(type))
                    .or(() -> GroupCodecs.readAdminRequest(type, in)).or(() -> LayoutCodecs.readRequest(type, in));
        };
    }

    static int type(AdminResponse response) {
        return switch (response) {
            case OsdsAre _ -> MessageTypes.OSDS_ARE;
            case DisksAre _ -> MessageTypes.DISKS_ARE;
            case MetaStatus _ -> MessageTypes.META_STATUS;
            case ClusterStatus _ -> MessageTypes.CLUSTER_STATUS;
            case ObjectVerified _ -> MessageTypes.OBJECT_VERIFIED;
            case VerifiedPage _ -> MessageTypes.VERIFIED_PAGE;
            case AdminResponse.Reconciled _ -> MessageTypes.RECONCILED;
            case UserIs _ -> MessageTypes.USER_IS;
            case UsersAre _ -> MessageTypes.USERS_ARE;
            case DiskFailPlan _ -> MessageTypes.DISK_FAIL_PLAN;
            case DiskChangePlan _ -> MessageTypes.DISK_CHANGE_PLAN;
            case AdminResponse.OfRepair repair -> RepairAdminCodecs.type(repair);
            case AdminResponse.OfRemoval removal -> RemovalCodecs.type(removal);
            case AdminResponse.ScrubsAre _ -> MessageTypes.SCRUBS_ARE;
            case AdminResponse.GroupChanged _ -> MessageTypes.GROUP_CHANGED;
            case AdminResponse.OfLayout layout -> LayoutCodecs.type(layout);
        };
    }

    static void write(FieldWriter out, AdminResponse response) {
        switch (response) {
            case OsdsAre(var osds) -> out.list(osds, AdminFields::putOsd);
            case DisksAre(var disks) -> out.list(disks, AdminFields::putDisk);
            case MetaStatus status -> AdminFields.putMeta(out, status);
            case ClusterStatus status -> AdminFields.putCluster(out, status);
            case ObjectVerified(var bucket, var key, var size, var k, var m, var shards, var next) ->
                out.text(bucket).text(key).i64(size).u8(k).u8(m)
                        .list(shards, AdminFields::putVerified).optional(next, AdminFields::putCursor);
            case AdminResponse.Reconciled(var cursor, var blobs, var total, var placed, var objects, var bytes, var left) ->
                out.text(cursor).i64(blobs).i64(total).i64(placed).i64(objects).i64(bytes).texts(left);
            case VerifiedPage page -> out.text(page.cursor()).bool(page.done()).i64(page.blobsTotal()).i64(page.blobs()).i64(page.shards())
                    .i64(page.corrupt()).i64(page.missing()).i64(page.unreachable()).i64(page.unrecoverable()).i64(page.unreferenced())
                    .texts(page.problems());
            case UserIs(var account) -> AccountCodec.put(out, account);
            case UsersAre(var users) -> out.list(users, AdminFields::putUser);
            case DiskFailPlan plan -> AdminFields.putFailPlan(out, plan);
            case DiskChangePlan(var osd, var path, var steps, var refusal, var done) -> {
                Fields.putOsd(out, osd);
                out.text(path).texts(steps).text(refusal).bool(done);
            }
            case AdminResponse.OfRepair repair -> RepairAdminCodecs.write(out, repair);
            case AdminResponse.OfRemoval removal -> RemovalCodecs.write(out, removal);
            case AdminResponse.ScrubsAre(var disks) -> out.list(disks, AdminFields::putScrub);
            case AdminResponse.GroupChanged(var done, var message) -> out.bool(done).text(message);
            case AdminResponse.OfLayout layout -> LayoutCodecs.write(out, layout);
        }
    }

    static Optional<Message> readResponse(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.OSDS_ARE -> Optional.of(new OsdsAre(in.list(AdminFields::getOsd)));
            case MessageTypes.DISKS_ARE -> Optional.of(new DisksAre(in.list(AdminFields::getDisk)));
            case MessageTypes.META_STATUS -> Optional.of(AdminFields.getMeta(in));
            case MessageTypes.CLUSTER_STATUS -> Optional.of(AdminFields.getCluster(in));
            case MessageTypes.OBJECT_VERIFIED -> {
                String bucket = in.text();
                String key = in.text();
                long size = in.i64();
                int k = in.u8();
                int m = in.u8();
                yield Optional.of(new ObjectVerified(bucket, key, size, k, m, in.list(AdminFields::getVerified),
                        in.optional(AdminFields::getCursor)));
            }
            case MessageTypes.VERIFIED_PAGE -> Optional.of(AdminFields.getVerifiedPage(in));
            case MessageTypes.RECONCILED -> {
                String cursor = in.text();
                long blobs = in.i64();
                long total = in.i64();
                long placed = in.i64();
                long objects = in.i64();
                long bytes = in.i64();
                yield Optional.of(new AdminResponse.Reconciled(cursor, blobs, total, placed, objects, bytes, in.texts()));
            }
            case MessageTypes.USER_IS -> Optional.of(new UserIs(AccountCodec.get(in)));
            case MessageTypes.USERS_ARE -> Optional.of(new UsersAre(in.list(AdminFields::getUser)));
            case MessageTypes.DISK_FAIL_PLAN -> Optional.of(AdminFields.getFailPlan(in));
            case MessageTypes.DISK_CHANGE_PLAN -> {
                OsdId osd = Fields.getOsd(in);
                String path = in.text();
                List<String> steps = in.texts();
                String refusal = in.text();
                yield Optional.of(new DiskChangePlan(osd, path, steps, refusal, in.bool()));
            }
            case MessageTypes.SCRUBS_ARE -> Optional.of(new AdminResponse.ScrubsAre(in.list(AdminFields::getScrub)));
            default -> RepairAdminCodecs.readResponse(type, in).or(() -> RemovalCodecs.readAdminResponse(type, in))
                    .or(() -> GroupCodecs.readAdminResponse(type, in)).or(() -> LayoutCodecs.readResponse(type, in));
        };
    }
}
