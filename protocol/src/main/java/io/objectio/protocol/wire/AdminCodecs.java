package io.objectio.protocol.wire;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.DiskId;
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
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.admin.AdminResponse.DiskFailPlan;
import io.objectio.protocol.admin.AdminResponse.DisksAre;
import io.objectio.protocol.admin.AdminResponse.Member;
import io.objectio.protocol.admin.AdminResponse.MetaStatus;
import io.objectio.protocol.admin.AdminResponse.ObjectVerified;
import io.objectio.protocol.admin.AdminResponse.Osd;
import io.objectio.protocol.admin.AdminResponse.OsdsAre;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.admin.AdminResponse.User;
import io.objectio.protocol.admin.AdminResponse.UserIs;
import io.objectio.protocol.admin.AdminResponse.UsersAre;
import io.objectio.protocol.admin.AdminResponse.VerifiedPage;
import io.objectio.protocol.admin.AdminResponse.VerifiedShard;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import io.objectio.protocol.rpc.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
            case VerifyObject(var bucket, var key, var from) -> out.text(bucket).text(key).optional(from, AdminCodecs::putCursor);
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
                yield Optional.of(new VerifyObject(bucket, key, in.optional(AdminCodecs::getCursor)));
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
            case OsdsAre(var osds) -> out.list(osds, AdminCodecs::putOsd);
            case DisksAre(var disks) -> out.list(disks, AdminCodecs::putDisk);
            case MetaStatus status -> putMeta(out, status);
            case ClusterStatus status -> putCluster(out, status);
            case ObjectVerified(var bucket, var key, var size, var k, var m, var shards, var next) ->
                out.text(bucket).text(key).i64(size).u8(k).u8(m)
                        .list(shards, AdminCodecs::putVerified).optional(next, AdminCodecs::putCursor);
            case AdminResponse.Reconciled(var cursor, var blobs, var total, var placed, var objects, var bytes, var left) ->
                out.text(cursor).i64(blobs).i64(total).i64(placed).i64(objects).i64(bytes).texts(left);
            case VerifiedPage page -> out.text(page.cursor()).bool(page.done()).i64(page.blobsTotal()).i64(page.blobs()).i64(page.shards())
                    .i64(page.corrupt()).i64(page.missing()).i64(page.unreachable()).i64(page.unrecoverable()).i64(page.unreferenced())
                    .texts(page.problems());
            case UserIs(var account) -> AccountCodec.put(out, account);
            case UsersAre(var users) -> out.list(users, AdminCodecs::putUser);
            case DiskFailPlan plan -> putFailPlan(out, plan);
            case DiskChangePlan(var osd, var path, var steps, var refusal, var done) -> {
                Fields.putOsd(out, osd);
                out.text(path).texts(steps).text(refusal).bool(done);
            }
            case AdminResponse.OfRepair repair -> RepairAdminCodecs.write(out, repair);
            case AdminResponse.OfRemoval removal -> RemovalCodecs.write(out, removal);
            case AdminResponse.ScrubsAre(var disks) -> out.list(disks, AdminCodecs::putScrub);
            case AdminResponse.GroupChanged(var done, var message) -> out.bool(done).text(message);
            case AdminResponse.OfLayout layout -> LayoutCodecs.write(out, layout);
        }
    }

    static Optional<Message> readResponse(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.OSDS_ARE -> Optional.of(new OsdsAre(in.list(AdminCodecs::getOsd)));
            case MessageTypes.DISKS_ARE -> Optional.of(new DisksAre(in.list(AdminCodecs::getDisk)));
            case MessageTypes.META_STATUS -> Optional.of(getMeta(in));
            case MessageTypes.CLUSTER_STATUS -> Optional.of(getCluster(in));
            case MessageTypes.OBJECT_VERIFIED -> {
                String bucket = in.text();
                String key = in.text();
                long size = in.i64();
                int k = in.u8();
                int m = in.u8();
                yield Optional.of(new ObjectVerified(bucket, key, size, k, m, in.list(AdminCodecs::getVerified),
                        in.optional(AdminCodecs::getCursor)));
            }
            case MessageTypes.VERIFIED_PAGE -> Optional.of(getVerifiedPage(in));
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
            case MessageTypes.USERS_ARE -> Optional.of(new UsersAre(in.list(AdminCodecs::getUser)));
            case MessageTypes.DISK_FAIL_PLAN -> Optional.of(getFailPlan(in));
            case MessageTypes.DISK_CHANGE_PLAN -> {
                OsdId osd = Fields.getOsd(in);
                String path = in.text();
                List<String> steps = in.texts();
                String refusal = in.text();
                yield Optional.of(new DiskChangePlan(osd, path, steps, refusal, in.bool()));
            }
            case MessageTypes.SCRUBS_ARE -> Optional.of(new AdminResponse.ScrubsAre(in.list(AdminCodecs::getScrub)));
            default -> RepairAdminCodecs.readResponse(type, in).or(() -> RemovalCodecs.readAdminResponse(type, in))
                    .or(() -> GroupCodecs.readAdminResponse(type, in)).or(() -> LayoutCodecs.readResponse(type, in));
        };
    }

    private static void putOsd(FieldWriter out, Osd osd) {
        Fields.putOsd(out, osd.id());
        out.text(osd.address());
        Fields.putEnum(out, osd.state());
        out.i32(osd.disks()).optional(osd.objects(), Fields::putLong).optional(osd.lastSeenMillis(), Fields::putLong);
    }

    private static Osd getOsd(FieldReader in) {
        OsdId id = Fields.getOsd(in);
        String address = in.text();
        OsdState state = ClusterCodec.getOsdState(in);
        int disks = in.i32();
        Optional<Long> objects = in.optional(Fields::getLong);
        return new Osd(id, address, state, disks, objects, in.optional(Fields::getLong));
    }

    static void putDisk(FieldWriter out, Disk disk) {
        Fields.putDisk(out, disk.id());
        Fields.putOsd(out, disk.osd());
        out.text(disk.path());
        Fields.putEnum(out, disk.state());
        out.optional(disk.usedBytes(), Fields::putLong).optional(disk.capacityBytes(), Fields::putLong)
                .optional(disk.objects(), Fields::putLong).i64(disk.errors()).text(disk.errorText());
        ClusterCodec.putPace(out, disk.pace());
    }

    static Disk getDisk(FieldReader in) {
        DiskId id = Fields.getDisk(in);
        OsdId osd = Fields.getOsd(in);
        String path = in.text();
        DiskState state = ClusterCodec.getDiskState(in);
        Optional<Long> used = in.optional(Fields::getLong);
        Optional<Long> capacity = in.optional(Fields::getLong);
        Optional<Long> objects = in.optional(Fields::getLong);
        long errors = in.i64();
        String errorText = in.text();
        return new Disk(id, osd, path, state, used, capacity, objects, errors, errorText, ClusterCodec.getPace(in));
    }

    private static void putScrub(FieldWriter out, AdminResponse.DiskScrub scrub) {
        Fields.putDisk(out, scrub.id());
        Fields.putOsd(out, scrub.osd());
        out.text(scrub.path());
        Fields.putEnum(out, scrub.state());
        out.optional(scrub.status(), RebuildCodec::putScrub).text(scrub.problem());
    }

    private static AdminResponse.DiskScrub getScrub(FieldReader in) {
        DiskId id = Fields.getDisk(in);
        OsdId osd = Fields.getOsd(in);
        String path = in.text();
        DiskState state = ClusterCodec.getDiskState(in);
        Optional<ScrubStatus> status = in.optional(RebuildCodec::getScrub);
        return new AdminResponse.DiskScrub(id, osd, path, state, status, in.text());
    }

    private static void putMeta(FieldWriter out, MetaStatus status) {
        out.optional(status.leader(), FieldWriter::text).i64(status.term()).i64(status.committed()).list(status.members(),
                AdminCodecs::putMember).texts(status.syncing());
    }

    private static MetaStatus getMeta(FieldReader in) {
        Optional<String> leader = in.optional(FieldReader::text);
        long term = in.i64();
        long committed = in.i64();
        return new MetaStatus(leader, term, committed, in.list(AdminCodecs::getMember), in.texts());
    }

    private static void putMember(FieldWriter out, Member member) {
        out.text(member.name()).bool(member.leader()).bool(member.healthy()).i64(member.logIndex())
                .optional(member.behind(), Fields::putLong).optional(member.lastSeenMillis(), Fields::putLong)
                .optional(member.damage(), FieldWriter::text);
    }

    private static Member getMember(FieldReader in) {
        String name = in.text();
        boolean leader = in.bool();
        boolean healthy = in.bool();
        long logIndex = in.i64();
        Optional<Long> behind = in.optional(Fields::getLong);
        return new Member(name, leader, healthy, logIndex, behind, in.optional(Fields::getLong), in.optional(FieldReader::text));
    }

    private static void putCluster(FieldWriter out, ClusterStatus status) {
        out.text(status.cluster()).list(status.osds(), AdminCodecs::putOsd).list(status.disks(), AdminCodecs::putDisk);
        putMeta(out, status.meta());
        out.i32(status.placementGroups()).i32(status.writableGroups()).i32(status.degradedGroups()).i64(status.buckets())
                .i64(status.objects()).i64(status.bytes()).list(status.missing(), Fields::putLong).i64(status.lost())
                .bool(status.repairPaused()).optional(status.removalStopped(), FieldWriter::text).bool(status.noRepairManager())
                .i32(status.crowdedGroups()).i64(status.exposed());
        // In the order of the disks.
        status.disks().forEach(disk -> out.optional(Optional.ofNullable(status.freeBytes().get(disk.id())), Fields::putLong));
        AdminResponse.Alarms alarms = status.alarms();
        out.list(alarms.silent(), Fields::putOsd).bool(alarms.noGateway()).i64(alarms.wrongBlobs()).optional(alarms.orphans(),
                FieldWriter::text);
        out.list(alarms.notices(), NoticedCodec::write);
    }

    private static ClusterStatus getCluster(FieldReader in) {
        String cluster = in.text();
        List<Osd> osds = in.list(AdminCodecs::getOsd);
        List<Disk> disks = in.list(AdminCodecs::getDisk);
        MetaStatus meta = getMeta(in);
        int placementGroups = in.i32();
        int writableGroups = in.i32();
        int degradedGroups = in.i32();
        long buckets = in.i64();
        long objects = in.i64();
        long bytes = in.i64();
        List<Long> missing = in.list(Fields::getLong);
        long lost = in.i64();
        boolean repairPaused = in.bool();
        return new ClusterStatus(cluster, osds, disks, meta, placementGroups, writableGroups, degradedGroups, buckets, objects, bytes,
                missing, lost, repairPaused, in.optional(FieldReader::text), in.bool(), in.i32(), in.i64(), getFree(in, disks),
                new AdminResponse.Alarms(in.list(Fields::getOsd), in.bool(), in.i64(), in.optional(FieldReader::text),
                        in.list(NoticedCodec::read)));
    }

    private static Map<DiskId, Long> getFree(FieldReader in, List<Disk> disks) {
        Map<DiskId, Long> free = new HashMap<>();
        disks.forEach(disk -> in.optional(Fields::getLong).ifPresent(bytes -> free.put(disk.id(), bytes)));
        return free;
    }

    static void putCursor(FieldWriter out, ObjectCursor cursor) {
        Fields.putInstance(out, cursor.instance());
        out.i64(cursor.offset()).i64(cursor.size()).i32(cursor.blobs());
    }

    static ObjectCursor getCursor(FieldReader in) { return new ObjectCursor(Fields.getInstance(in), in.i64(), in.i64(), in.i32()); }

    private static void putVerified(FieldWriter out, VerifiedShard shard) {
        out.i32(shard.blob()).u8(shard.index());
        Fields.putEnum(out, shard.health());
        out.i32(shard.expectedCrc()).i32(shard.actualCrc()).text(shard.osd()).text(shard.disk()).text(shard.detail());
    }

    private static VerifiedShard getVerified(FieldReader in) {
        int blob = in.i32();
        int index = in.u8();
        ShardHealth health = in.enumOf(ShardHealth.values());
        int expected = in.i32();
        int actual = in.i32();
        String osd = in.text();
        String disk = in.text();
        return new VerifiedShard(blob, index, health, expected, actual, osd, disk, in.text());
    }

    private static VerifiedPage getVerifiedPage(FieldReader in) {
        String cursor = in.text();
        boolean done = in.bool();
        long blobsTotal = in.i64();
        long blobs = in.i64();
        long shards = in.i64();
        long corrupt = in.i64();
        long missing = in.i64();
        long unreachable = in.i64();
        long unrecoverable = in.i64();
        long unreferenced = in.i64();
        return new VerifiedPage(cursor, done, blobsTotal, blobs, shards, corrupt, missing, unreachable, unrecoverable, unreferenced,
                in.texts());
    }

    private static void putFailPlan(FieldWriter out, DiskFailPlan plan) {
        putDisk(out, plan.disk());
        out.list(plan.before(), Fields::putLong).i64(plan.lostBefore()).list(plan.after(), Fields::putLong).i64(plan.lostAfter())
                .i32(plan.groups()).i32(plan.groupsReadOnly()).i32(plan.groupsInAll()).text(plan.refusal()).bool(plan.done());
    }

    private static DiskFailPlan getFailPlan(FieldReader in) {
        Disk disk = getDisk(in);
        List<Long> before = in.list(Fields::getLong);
        long lostBefore = in.i64();
        List<Long> after = in.list(Fields::getLong);
        long lostAfter = in.i64();
        int groups = in.i32();
        int groupsReadOnly = in.i32();
        int groupsInAll = in.i32();
        String refusal = in.text();
        return new DiskFailPlan(disk, before, lostBefore, after, lostAfter, groups, groupsReadOnly, groupsInAll, refusal, in.bool());
    }

    private static void putUser(FieldWriter out, User user) {
        out.text(user.name());
        Fields.putAccount(out, user.id());
        Fields.putEnum(out, user.policy());
        out.text(user.accessKey());
    }

    private static User getUser(FieldReader in) {
        String name = in.text();
        AccountId id = Fields.getAccount(in);
        Account.Policy policy = AccountCodec.getPolicy(in);
        return new User(name, id, policy, in.text());
    }
}
