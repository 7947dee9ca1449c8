package io.objectio.protocol.wire;

import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.AbandonShard;
import io.objectio.protocol.osd.OsdRequest.ControlDisk;
import io.objectio.protocol.osd.OsdRequest.ListShards;
import io.objectio.protocol.osd.OsdRequest.ReadCell;
import io.objectio.protocol.osd.OsdRequest.Seal;
import io.objectio.protocol.osd.OsdRequest.VerifyShards;
import io.objectio.protocol.osd.OsdRequest.WriteCell;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Abandoned;
import io.objectio.protocol.osd.OsdResponse.CellData;
import io.objectio.protocol.osd.OsdResponse.CellReceived;
import io.objectio.protocol.osd.OsdResponse.DiskControlled;
import io.objectio.protocol.osd.OsdResponse.Refused;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.osd.OsdResponse.ShardDurable;
import io.objectio.protocol.osd.OsdResponse.ShardEntry;
import io.objectio.protocol.osd.OsdResponse.ShardPage;
import io.objectio.protocol.osd.OsdResponse.Verified;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** Messages to and from OSDs. The cell's bytes are the frame's payload, all else is fields. Stateless. */
final class OsdCodecs {
    private static final int INTACT = 0;
    private static final int CORRUPT = 1;
    private static final int MISSING = 2;
    private static final int UNREADABLE = 3;

    private OsdCodecs() {}

    static int type(OsdRequest request) {
        return switch (request) {
            case WriteCell _ -> MessageTypes.WRITE_CELL;
            case AbandonShard _ -> MessageTypes.ABANDON_SHARD;
            case ReadCell _ -> MessageTypes.READ_CELL;
            case VerifyShards _ -> MessageTypes.VERIFY_SHARDS;
            case ListShards _ -> MessageTypes.LIST_SHARDS;
            case ControlDisk _ -> MessageTypes.CONTROL_DISK;
            case OsdRequest.ArmFault _ -> MessageTypes.ARM_FAULT;
            case OsdRequest.DescribeShard _ -> MessageTypes.DESCRIBE_SHARD;
            case OsdRequest.RebuildShards _ -> MessageTypes.REBUILD_SHARDS;
            case OsdRequest.ControlScrub _ -> MessageTypes.CONTROL_SCRUB;
            case OsdRequest.GetGeneration _ -> MessageTypes.GET_GENERATION;
            case OsdRequest.Glance _ -> MessageTypes.GLANCE;
            case OsdRequest.ReadShards _ -> MessageTypes.READ_SHARDS;
            case OsdRequest.SumBlob _ -> MessageTypes.SUM_BLOB;
        };
    }

    static void write(FieldWriter out, OsdRequest request) {
        Fields.putDisk(out, request.disk());
        switch (request) {
            case WriteCell(_, var shard, var pgEpoch, var shardLength, var offset, var granuleCrcs, var seal, _) -> {
                out.shard(shard);
                Fields.putEpoch(out, pgEpoch);
                out.i64(shardLength).i64(offset).crcs(granuleCrcs).optional(seal, OsdCodecs::putSeal);
            }
            case AbandonShard(_, var shard) -> out.shard(shard);
            case ReadCell(_, var shard, var offset, var length) -> out.shard(shard).i64(offset).i32(length);
            case VerifyShards(_, var shards) -> out.list(shards, FieldWriter::shard);
            case ListShards(_, var after, var limit, var lookAtFiles) ->
                out.optional(after, FieldWriter::shard).i32(limit).bool(lookAtFiles);
            case ControlDisk(_, var path, var action, var incarnation, var force, var dryRun) -> {
                out.text(path);
                Fields.putEnum(out, action);
                Fields.putIncarnation(out, incarnation);
                out.bool(force).bool(dryRun);
            }
            case OsdRequest.ArmFault(_, var fault, var millis) -> {
                Fields.putEnum(out, fault);
                out.i64(millis);
            }
            case OsdRequest.DescribeShard(_, var shard) -> out.shard(shard);
            case OsdRequest.RebuildShards(_, var blobs) -> out.list(blobs, RebuildCodec::putBlob);
            case OsdRequest.ControlScrub(_, var order) -> Fields.putEnum(out, order);
            case OsdRequest.GetGeneration _,OsdRequest.Glance _ -> {
            }
            case OsdRequest.ReadShards(_, var shards) -> out.list(shards, FieldWriter::shard);
            case OsdRequest.SumBlob sum -> RebuildCodec.putSum(out, sum);
        }
    }

    static Optional<Message> readRequest(int type, FieldReader in, Payload payload) {
        return switch (type) {
            case MessageTypes.WRITE_CELL -> Optional.of(readWriteCell(in, payload));
            case MessageTypes.ABANDON_SHARD -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new AbandonShard(disk, in.shard()));
            }
            case MessageTypes.READ_CELL -> {
                DiskId disk = Fields.getDisk(in);
                ShardId shard = in.shard();
                long offset = in.i64();
                yield Optional.of(new ReadCell(disk, shard, offset, in.i32()));
            }
            case MessageTypes.VERIFY_SHARDS -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new VerifyShards(disk, in.list(FieldReader::shard)));
            }
            case MessageTypes.LIST_SHARDS -> {
                DiskId disk = Fields.getDisk(in);
                Optional<ShardId> after = in.optional(FieldReader::shard);
                yield Optional.of(new ListShards(disk, after, in.i32(), in.bool()));
            }
            case MessageTypes.ARM_FAULT -> {
                DiskId disk = Fields.getDisk(in);
                OsdRequest.DiskFault fault = in.enumOf(OsdRequest.DiskFault.values());
                yield Optional.of(new OsdRequest.ArmFault(disk, fault, in.i64()));
            }
            case MessageTypes.CONTROL_DISK -> {
                DiskId disk = Fields.getDisk(in);
                String path = in.text();
                OsdRequest.DiskAction action = in.enumOf(OsdRequest.DiskAction.values());
                Incarnation incarnation = Fields.getIncarnation(in);
                boolean force = in.bool();
                yield Optional.of(new ControlDisk(disk, path, action, incarnation, force, in.bool()));
            }
            case MessageTypes.DESCRIBE_SHARD -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new OsdRequest.DescribeShard(disk, in.shard()));
            }
            case MessageTypes.REBUILD_SHARDS -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new OsdRequest.RebuildShards(disk, in.list(RebuildCodec::getBlob)));
            }
            case MessageTypes.CONTROL_SCRUB -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new OsdRequest.ControlScrub(disk, in.enumOf(OsdRequest.ScrubOrder.values())));
            }
            case MessageTypes.GET_GENERATION -> {
                DiskId _ = Fields.getDisk(in);
                yield Optional.of(new OsdRequest.GetGeneration());
            }
            case MessageTypes.GLANCE -> {
                DiskId _ = Fields.getDisk(in);
                yield Optional.of(new OsdRequest.Glance());
            }
            case MessageTypes.READ_SHARDS -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new OsdRequest.ReadShards(disk, in.list(FieldReader::shard)));
            }
            case MessageTypes.SUM_BLOB -> Optional.of(RebuildCodec.getSum(in));
            default -> Optional.empty();
        };
    }

    private static WriteCell readWriteCell(FieldReader in, Payload payload) {
        DiskId disk = Fields.getDisk(in);
        ShardId shard = in.shard();
        Epoch pgEpoch = Fields.getEpoch(in);
        long shardLength = in.i64();
        long offset = in.i64();
        CrcList granuleCrcs = in.crcs();
        Optional<Seal> seal = in.optional(OsdCodecs::getSeal);
        return new WriteCell(disk, shard, pgEpoch, shardLength, offset, granuleCrcs, seal, payload);
    }

    private static void putSeal(FieldWriter out, Seal seal) { out.i32(seal.shardCrc()).bytes(seal.manifest()); }

    private static Seal getSeal(FieldReader in) {
        int shardCrc = in.i32();
        return new Seal(shardCrc, in.bytes());
    }

    static int type(OsdResponse response) {
        return switch (response) {
            case CellReceived _ -> MessageTypes.CELL_RECEIVED;
            case ShardDurable _ -> MessageTypes.SHARD_DURABLE;
            case Abandoned _ -> MessageTypes.ABANDONED;
            case CellData _ -> MessageTypes.CELL_DATA;
            case Verified _ -> MessageTypes.VERIFIED;
            case ShardPage _ -> MessageTypes.SHARD_PAGE;
            case Refused _ -> MessageTypes.OSD_REFUSED;
            case DiskControlled _ -> MessageTypes.DISK_CONTROLLED;
            case OsdResponse.Described _ -> MessageTypes.DESCRIBED;
            case OsdResponse.Rebuilt _ -> MessageTypes.REBUILT;
            case OsdResponse.ScrubIs _ -> MessageTypes.SCRUB_IS;
            case OsdResponse.GenerationIs _ -> MessageTypes.GENERATION_IS;
            case OsdResponse.Glanced _ -> MessageTypes.GLANCED;
            case OsdResponse.ShardsData _ -> MessageTypes.SHARDS_DATA;
            case OsdResponse.BlobSummed _ -> MessageTypes.BLOB_SUMMED;
        };
    }

    static void write(FieldWriter out, OsdResponse response) {
        switch (response) {
            case CellReceived(),ShardDurable(),Abandoned() -> {
            }
            case CellData(var shardCrc, var granuleCrcs, _, _) -> out.i32(shardCrc).crcs(granuleCrcs);
            case Verified(var checks) -> out.list(checks, OsdCodecs::putCheck);
            case ShardPage(var shards, var more) -> out.list(shards, OsdCodecs::putEntry).bool(more);
            case Refused(var reason, var message) -> {
                Fields.putEnum(out, reason);
                out.text(message);
            }
            case DiskControlled(var disk, var done, var message) -> {
                Fields.putDisk(out, disk);
                out.bool(done).text(message);
            }
            case OsdResponse.Described(var length, var shardCrc, var manifest) -> out.i64(length).i32(shardCrc).bytes(manifest);
            case OsdResponse.Rebuilt(var results, var foreground) -> {
                out.list(results, RebuildCodec::putResult);
                RebuildCodec.putForeground(out, foreground);
            }
            case OsdResponse.ScrubIs(var status) -> RebuildCodec.putScrub(out, status);
            case OsdResponse.GenerationIs(var generation) -> out.u16(generation);
            case OsdResponse.Glanced(var osd, var wrong) -> {
                Fields.putOsd(out, osd);
                out.list(wrong, (row, one) -> {
                    Fields.putDisk(row, one.disk());
                    row.i64(one.count());
                });
            }
            case OsdResponse.ShardsData(var parts, _) -> out.list(parts, RebuildCodec::putPart);
            case OsdResponse.BlobSummed(var plain, var shards, var md5s) -> out.i32(plain).crcs(shards).list(md5s, FieldWriter::bytes);
        }
    }

    static Optional<Message> readResponse(int type, FieldReader in, Payload payload) {
        return switch (type) {
            case MessageTypes.CELL_RECEIVED -> Optional.of(new CellReceived());
            case MessageTypes.SHARD_DURABLE -> Optional.of(new ShardDurable());
            case MessageTypes.ABANDONED -> Optional.of(new Abandoned());
            case MessageTypes.CELL_DATA -> Optional.of(new CellData(in.i32(), in.crcs(), payload));
            case MessageTypes.VERIFIED -> Optional.of(new Verified(in.list(OsdCodecs::getCheck)));
            case MessageTypes.SHARD_PAGE -> {
                List<ShardEntry> shards = in.list(OsdCodecs::getEntry);
                yield Optional.of(new ShardPage(shards, in.bool()));
            }
            case MessageTypes.BLOB_SUMMED -> {
                int plain = in.i32();
                CrcList shards = in.crcs();
                yield Optional.of(new OsdResponse.BlobSummed(plain, shards, in.list(FieldReader::bytes)));
            }
            case MessageTypes.OSD_REFUSED -> {
                OsdResponse.Reason reason = in.enumOf(OsdResponse.Reason.values());
                yield Optional.of(new Refused(reason, in.text()));
            }
            case MessageTypes.DISK_CONTROLLED -> {
                DiskId disk = Fields.getDisk(in);
                boolean done = in.bool();
                yield Optional.of(new DiskControlled(disk, done, in.text()));
            }
            case MessageTypes.DESCRIBED -> {
                long length = in.i64();
                int shardCrc = in.i32();
                yield Optional.of(new OsdResponse.Described(length, shardCrc, in.bytes()));
            }
            case MessageTypes.REBUILT -> {
                List<RebuildResult> results = in.list(RebuildCodec::getResult);
                yield Optional.of(new OsdResponse.Rebuilt(results, RebuildCodec.getForeground(in)));
            }
            case MessageTypes.SCRUB_IS -> Optional.of(new OsdResponse.ScrubIs(RebuildCodec.getScrub(in)));
            case MessageTypes.GENERATION_IS -> Optional.of(new OsdResponse.GenerationIs(in.u16()));
            case MessageTypes.GLANCED -> Optional.of(
                    new OsdResponse.Glanced(Fields.getOsd(in), in.list(row -> new OsdResponse.WrongBlobs(Fields.getDisk(row), row.i64()))));
            case MessageTypes.SHARDS_DATA -> Optional.of(new OsdResponse.ShardsData(in.list(RebuildCodec::getPart), payload));
            default -> Optional.empty();
        };
    }

    private static void putEntry(FieldWriter out, ShardEntry entry) { out.shard(entry.shard()).i64(entry.length()).i32(entry.shardCrc()); }

    private static ShardEntry getEntry(FieldReader in) {
        ShardId shard = in.shard();
        long length = in.i64();
        return new ShardEntry(shard, length, in.i32());
    }

    private static void putCheck(FieldWriter out, ShardCheck check) {
        switch (check) {
            case ShardCheck.Intact(var shard, var length, var crc) -> out.u8(INTACT).shard(shard).i64(length).i32(crc);
            case ShardCheck.Corrupt(var shard, var expected, var actual) -> out.u8(CORRUPT).shard(shard).i32(expected).i32(actual);
            case ShardCheck.Missing(var shard) -> out.u8(MISSING).shard(shard);
            case ShardCheck.Unreadable(var shard, var why) -> out.u8(UNREADABLE).shard(shard).text(why);
        }
    }

    private static ShardCheck getCheck(FieldReader in) {
        int kind = in.u8();
        ShardId shard = in.shard();
        return switch (kind) {
            case INTACT -> {
                long length = in.i64();
                yield new ShardCheck.Intact(shard, length, in.i32());
            }
            case CORRUPT -> {
                int expected = in.i32();
                yield new ShardCheck.Corrupt(shard, expected, in.i32());
            }
            case MISSING -> new ShardCheck.Missing(shard);
            case UNREADABLE -> new ShardCheck.Unreadable(shard, in.text());
            default -> throw new WireException("a shard check of kind " + kind + " is not known here");
        };
    }
}
