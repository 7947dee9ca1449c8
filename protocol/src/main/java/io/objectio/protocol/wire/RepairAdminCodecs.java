package io.objectio.protocol.wire;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.CancelRepair;
import io.objectio.protocol.admin.AdminRequest.GetRepairStatus;
import io.objectio.protocol.admin.AdminRequest.ListLostObjects;
import io.objectio.protocol.admin.AdminRequest.ListRepairs;
import io.objectio.protocol.admin.AdminRequest.RepairAction;
import io.objectio.protocol.admin.AdminRequest.RepairControl;
import io.objectio.protocol.admin.AdminRequest.RepairObject;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.admin.AdminRequest.StartRepair;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskRate;
import io.objectio.protocol.admin.AdminResponse.LostObject;
import io.objectio.protocol.admin.AdminResponse.LostObjectsAre;
import io.objectio.protocol.admin.AdminResponse.ObjectRepaired;
import io.objectio.protocol.admin.AdminResponse.Repair;
import io.objectio.protocol.admin.AdminResponse.RepairPass;
import io.objectio.protocol.admin.AdminResponse.RepairStarted;
import io.objectio.protocol.admin.AdminResponse.RepairState;
import io.objectio.protocol.admin.AdminResponse.RepairStatus;
import io.objectio.protocol.admin.AdminResponse.RepairedShard;
import io.objectio.protocol.admin.AdminResponse.RepairsAre;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** What the CLI asks of repair and is told. A scope begins with its kind: 1 bucket, 2 OSD, 3 disk. Stateless. */
final class RepairAdminCodecs {
    private static final int BUCKET = 1;
    private static final int OSD = 2;
    private static final int DISK = 3;

    private RepairAdminCodecs() {}

    static int type(AdminRequest.OfRepair request) {
        return switch (request) {
            case GetRepairStatus _ -> MessageTypes.GET_REPAIR_STATUS;
            case ListRepairs _ -> MessageTypes.LIST_REPAIRS;
            case ListLostObjects _ -> MessageTypes.LIST_LOST_OBJECTS;
            case RepairControl _ -> MessageTypes.REPAIR_CONTROL;
            case StartRepair _ -> MessageTypes.START_REPAIR;
            case CancelRepair _ -> MessageTypes.CANCEL_REPAIR;
            case RepairObject _ -> MessageTypes.REPAIR_OBJECT;
        };
    }

    static int type(AdminResponse.OfRepair response) {
        return switch (response) {
            case RepairStatus _ -> MessageTypes.REPAIR_STATUS;
            case RepairsAre _ -> MessageTypes.REPAIRS_ARE;
            case LostObjectsAre _ -> MessageTypes.LOST_OBJECTS_ARE;
            case RepairStarted _ -> MessageTypes.REPAIR_STARTED;
            case ObjectRepaired _ -> MessageTypes.OBJECT_REPAIRED;
        };
    }

    static void write(FieldWriter out, AdminRequest.OfRepair request) {
        switch (request) {
            case GetRepairStatus() -> {
            }
            case ListRepairs(var state, var after, var limit) -> out.optional(state, Fields::putEnum).text(after).i32(limit);
            case ListLostObjects(var after) -> out.text(after);
            case RepairControl(var action, var bytesPerSecond) -> {
                Fields.putEnum(out, action);
                out.i64(bytesPerSecond);
            }
            case StartRepair(var scope) -> putScope(out, scope);
            case CancelRepair(var pass) -> out.i64(pass);
            case RepairObject(var bucket, var key, var from) -> out.text(bucket).text(key).optional(from, AdminFields::putCursor);
        }
    }

    static Optional<Message> readRequest(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.GET_REPAIR_STATUS -> Optional.of(new GetRepairStatus());
            case MessageTypes.LIST_REPAIRS -> {
                Optional<RepairState> state = in.optional(field -> field.enumOf(RepairState.values()));
                String after = in.text();
                yield Optional.of(new ListRepairs(state, after, in.i32()));
            }
            case MessageTypes.LIST_LOST_OBJECTS -> Optional.of(new ListLostObjects(in.text()));
            case MessageTypes.REPAIR_CONTROL -> {
                RepairAction action = in.enumOf(RepairAction.values());
                yield Optional.of(new RepairControl(action, in.i64()));
            }
            case MessageTypes.START_REPAIR -> Optional.of(new StartRepair(getScope(in)));
            case MessageTypes.CANCEL_REPAIR -> Optional.of(new CancelRepair(in.i64()));
            case MessageTypes.REPAIR_OBJECT -> {
                String bucket = in.text();
                String key = in.text();
                yield Optional.of(new RepairObject(bucket, key, in.optional(AdminFields::getCursor)));
            }
            default -> Optional.empty();
        };
    }

    static void write(FieldWriter out, AdminResponse.OfRepair response) {
        switch (response) {
            case RepairStatus status -> putStatus(out, status);
            case RepairsAre(var repairs, var after) -> out.list(repairs, RepairAdminCodecs::putRepair).text(after);
            case LostObjectsAre(var objects, var looked, var total, var after) ->
                out.list(objects, RepairAdminCodecs::putLost).i64(looked).i64(total).text(after);
            case RepairStarted(var pass, var scope) -> out.i64(pass).text(scope);
            case ObjectRepaired(var bucket, var key, var k, var m, var healthy, var shards, var next) ->
                out.text(bucket).text(key).u8(k).u8(m)
                        .bool(healthy).list(shards, RepairAdminCodecs::putShard).optional(next, AdminFields::putCursor);
        }
    }

    static Optional<Message> readResponse(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.REPAIR_STATUS -> Optional.of(getStatus(in));
            case MessageTypes.REPAIRS_ARE -> {
                List<Repair> repairs = in.list(RepairAdminCodecs::getRepair);
                yield Optional.of(new RepairsAre(repairs, in.text()));
            }
            case MessageTypes.LOST_OBJECTS_ARE -> {
                List<LostObject> objects = in.list(RepairAdminCodecs::getLost);
                long looked = in.i64();
                long total = in.i64();
                yield Optional.of(new LostObjectsAre(objects, looked, total, in.text()));
            }
            case MessageTypes.REPAIR_STARTED -> {
                long pass = in.i64();
                yield Optional.of(new RepairStarted(pass, in.text()));
            }
            case MessageTypes.OBJECT_REPAIRED -> {
                String bucket = in.text();
                String key = in.text();
                int k = in.u8();
                int m = in.u8();
                boolean healthy = in.bool();
                yield Optional.of(new ObjectRepaired(bucket, key, k, m, healthy, in.list(RepairAdminCodecs::getShard),
                        in.optional(AdminFields::getCursor)));
            }
            default -> Optional.empty();
        };
    }

    private static void putScope(FieldWriter out, RepairScope scope) {
        switch (scope) {
            case RepairScope.OfBucket(var bucket) -> out.u8(BUCKET).text(bucket);
            case RepairScope.OfOsd(var osd) -> Fields.putOsd(out.u8(OSD), osd);
            case RepairScope.OfDisk(var disk) -> Fields.putDisk(out.u8(DISK), disk);
        }
    }

    private static RepairScope getScope(FieldReader in) {
        int kind = in.u8();
        return switch (kind) {
            case BUCKET -> new RepairScope.OfBucket(in.text());
            case OSD -> new RepairScope.OfOsd(Fields.getOsd(in));
            case DISK -> new RepairScope.OfDisk(Fields.getDisk(in));
            default -> throw new WireException("scope of kind " + kind + " is not known here");
        };
    }

    private static void putStatus(FieldWriter out, RepairStatus status) {
        out.bool(status.paused()).i64(status.throttleBytesPerSecond()).i64(status.queue()).i64(status.inFlight()).i64(status.completed())
                .optional(status.etaSeconds(), Fields::putLong).text(status.reason()).list(status.missing(), Fields::putLong)
                .i64(status.lost()).i32(status.movingSlots()).i32(status.waiting()).i64(status.misplaced()).i64(status.findings())
                .i32(status.workers()).i64(status.bytesPerSecond()).i64(status.shardsPerSecond())
                .list(status.disks(), RepairAdminCodecs::putRate).list(status.passes(), RepairAdminCodecs::putPass);
    }

    private static RepairStatus getStatus(FieldReader in) {
        boolean paused = in.bool();
        long throttle = in.i64();
        long queue = in.i64();
        long inFlight = in.i64();
        long completed = in.i64();
        Optional<Long> eta = in.optional(Fields::getLong);
        String reason = in.text();
        List<Long> missing = in.list(Fields::getLong);
        long lost = in.i64();
        int movingSlots = in.i32();
        int waiting = in.i32();
        long misplaced = in.i64();
        long findings = in.i64();
        int workers = in.i32();
        long bytesPerSecond = in.i64();
        long shardsPerSecond = in.i64();
        List<DiskRate> disks = in.list(RepairAdminCodecs::getRate);
        return new RepairStatus(paused, throttle, queue, inFlight, completed, eta, reason, missing, lost, movingSlots, waiting, misplaced,
                findings, workers, bytesPerSecond, shardsPerSecond, disks, in.list(RepairAdminCodecs::getPass));
    }

    private static void putRate(FieldWriter out, DiskRate rate) {
        Fields.putDisk(out, rate.disk());
        Fields.putOsd(out, rate.osd());
        out.text(rate.path()).i64(rate.bytesPerSecond()).i64(rate.shardsPerSecond());
    }

    private static DiskRate getRate(FieldReader in) {
        DiskId disk = Fields.getDisk(in);
        OsdId osd = Fields.getOsd(in);
        String path = in.text();
        long bytesPerSecond = in.i64();
        return new DiskRate(disk, osd, path, bytesPerSecond, in.i64());
    }

    private static void putPass(FieldWriter out, RepairPass pass) {
        out.i64(pass.number()).text(pass.scope()).i64(pass.blobs()).i64(pass.repaired()).i64(pass.unread()).bool(pass.done());
    }

    private static RepairPass getPass(FieldReader in) {
        long number = in.i64();
        String scope = in.text();
        long blobs = in.i64();
        long repaired = in.i64();
        long unread = in.i64();
        return new RepairPass(number, scope, blobs, repaired, unread, in.bool());
    }

    private static void putRepair(FieldWriter out, Repair repair) {
        Fields.putEnum(out, repair.state());
        out.text(repair.what()).pg(repair.pg()).optional(repair.blob(), FieldWriter::blob).i64(repair.objects()).i32(repair.spares())
                .optional(repair.object(), FieldWriter::text).text(repair.detail());
    }

    private static Repair getRepair(FieldReader in) {
        RepairState state = in.enumOf(RepairState.values());
        String what = in.text();
        PgId pg = in.pg();
        Optional<BlobId> blob = in.optional(FieldReader::blob);
        long objects = in.i64();
        int spares = in.i32();
        Optional<String> object = in.optional(FieldReader::text);
        return new Repair(state, what, pg, blob, objects, spares, object, in.text());
    }

    private static void putLost(FieldWriter out, LostObject object) {
        out.text(object.bucket()).text(object.key()).i64(object.size()).i64(object.lostBytes());
    }

    private static LostObject getLost(FieldReader in) {
        String bucket = in.text();
        String key = in.text();
        long size = in.i64();
        return new LostObject(bucket, key, size, in.i64());
    }

    private static void putShard(FieldWriter out, RepairedShard shard) {
        out.i32(shard.blob()).u8(shard.index()).list(shard.sources(), FieldWriter::u8).text(shard.osd()).text(shard.disk())
                .text(shard.problem());
    }

    private static RepairedShard getShard(FieldReader in) {
        int blob = in.i32();
        int index = in.u8();
        List<Integer> sources = in.list(FieldReader::u8);
        String osd = in.text();
        String disk = in.text();
        return new RepairedShard(blob, index, sources, osd, disk, in.text());
    }
}
