package io.objectio.protocol.wire;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ClusterStatus;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.admin.AdminResponse.DiskFailPlan;
import io.objectio.protocol.admin.AdminResponse.Member;
import io.objectio.protocol.admin.AdminResponse.MetaStatus;
import io.objectio.protocol.admin.AdminResponse.Osd;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.admin.AdminResponse.User;
import io.objectio.protocol.admin.AdminResponse.VerifiedPage;
import io.objectio.protocol.admin.AdminResponse.VerifiedShard;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The records inside the messages of {@link AdminCodecs}. Stateless. */
final class AdminFields {
    private AdminFields() {}

    static void putOsd(FieldWriter out, Osd osd) {
        Fields.putOsd(out, osd.id());
        out.text(osd.address());
        Fields.putEnum(out, osd.state());
        out.i32(osd.disks()).optional(osd.objects(), Fields::putLong).optional(osd.lastSeenMillis(), Fields::putLong);
    }

    static Osd getOsd(FieldReader in) {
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

    static void putScrub(FieldWriter out, AdminResponse.DiskScrub scrub) {
        Fields.putDisk(out, scrub.id());
        Fields.putOsd(out, scrub.osd());
        out.text(scrub.path());
        Fields.putEnum(out, scrub.state());
        out.optional(scrub.status(), RebuildCodec::putScrub).text(scrub.problem());
    }

    static AdminResponse.DiskScrub getScrub(FieldReader in) {
        DiskId id = Fields.getDisk(in);
        OsdId osd = Fields.getOsd(in);
        String path = in.text();
        DiskState state = ClusterCodec.getDiskState(in);
        Optional<ScrubStatus> status = in.optional(RebuildCodec::getScrub);
        return new AdminResponse.DiskScrub(id, osd, path, state, status, in.text());
    }

    static void putMeta(FieldWriter out, MetaStatus status) {
        out.optional(status.leader(), FieldWriter::text).i64(status.term()).i64(status.committed()).list(status.members(),
                AdminFields::putMember).texts(status.syncing());
    }

    static MetaStatus getMeta(FieldReader in) {
        Optional<String> leader = in.optional(FieldReader::text);
        long term = in.i64();
        long committed = in.i64();
        return new MetaStatus(leader, term, committed, in.list(AdminFields::getMember), in.texts());
    }

    private static void putMember(FieldWriter out, Member member) {
        out.text(member.name()).bool(member.leader()).bool(member.healthy()).i64(member.logIndex())
                .optional(member.behind(), Fields::putLong).optional(member.lastSeenMillis(), Fields::putLong)
                .optional(member.damage(), FieldWriter::text).optional(member.diverged(), FieldWriter::text);
    }

    private static Member getMember(FieldReader in) {
        String name = in.text();
        boolean leader = in.bool();
        boolean healthy = in.bool();
        long logIndex = in.i64();
        Optional<Long> behind = in.optional(Fields::getLong);
        return new Member(name, leader, healthy, logIndex, behind, in.optional(Fields::getLong), in.optional(FieldReader::text),
                in.optional(FieldReader::text));
    }

    static void putCluster(FieldWriter out, ClusterStatus status) {
        out.text(status.cluster()).list(status.osds(), AdminFields::putOsd).list(status.disks(), AdminFields::putDisk);
        putMeta(out, status.meta());
        out.i32(status.placementGroups()).i32(status.writableGroups()).i32(status.degradedGroups()).i64(status.buckets())
                .i64(status.objects()).i64(status.bytes()).list(status.missing(), Fields::putLong).i64(status.lost())
                .bool(status.repairPaused()).optional(status.removalStopped(), FieldWriter::text).bool(status.noRepairManager())
                .i32(status.crowding().crowded()).i32(status.crowding().displaced()).i64(status.exposed());
        // In the order of the disks.
        status.disks().forEach(disk -> out.optional(Optional.ofNullable(status.freeBytes().get(disk.id())), Fields::putLong));
        AdminResponse.Alarms alarms = status.alarms();
        out.list(alarms.silent(), Fields::putOsd).bool(alarms.noGateway()).i64(alarms.wrongBlobs()).optional(alarms.orphans(),
                FieldWriter::text);
        out.list(alarms.notices(), NoticedCodec::write);
    }

    static ClusterStatus getCluster(FieldReader in) {
        String cluster = in.text();
        List<Osd> osds = in.list(AdminFields::getOsd);
        List<Disk> disks = in.list(AdminFields::getDisk);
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
                missing, lost, repairPaused, in.optional(FieldReader::text), in.bool(), new AdminResponse.Crowding(in.i32(), in.i32()),
                in.i64(), getFree(in, disks),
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

    static void putVerified(FieldWriter out, VerifiedShard shard) {
        out.i32(shard.blob()).u8(shard.index());
        Fields.putEnum(out, shard.health());
        out.i32(shard.expectedCrc()).i32(shard.actualCrc()).text(shard.osd()).text(shard.disk()).text(shard.detail());
    }

    static VerifiedShard getVerified(FieldReader in) {
        int blob = in.i32();
        int index = in.u8();
        ShardHealth health = in.enumOf(ShardHealth.values());
        int expected = in.i32();
        int actual = in.i32();
        String osd = in.text();
        String disk = in.text();
        return new VerifiedShard(blob, index, health, expected, actual, osd, disk, in.text());
    }

    static VerifiedPage getVerifiedPage(FieldReader in) {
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

    static void putFailPlan(FieldWriter out, DiskFailPlan plan) {
        putDisk(out, plan.disk());
        out.list(plan.before(), Fields::putLong).i64(plan.lostBefore()).list(plan.after(), Fields::putLong).i64(plan.lostAfter())
                .i32(plan.groups()).i32(plan.groupsReadOnly()).i32(plan.groupsInAll()).text(plan.refusal()).bool(plan.done());
    }

    static DiskFailPlan getFailPlan(FieldReader in) {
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

    static void putUser(FieldWriter out, User user) {
        out.text(user.name());
        Fields.putAccount(out, user.id());
        Fields.putEnum(out, user.policy());
        out.text(user.accessKey());
    }

    static User getUser(FieldReader in) {
        String name = in.text();
        AccountId id = Fields.getAccount(in);
        Account.Policy policy = AccountCodec.getPolicy(in);
        return new User(name, id, policy, in.text());
    }
}
