package io.objectio.protocol.wire;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Foreground;
import io.objectio.protocol.osd.OsdResponse.ShardPart;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The parts of what heals, rebuilds and scrub: fields in the order of the records' components. Stateless. */
final class RebuildCodec {
    private static final int PLACED = 0;
    private static final int ALREADY_THERE = 1;
    private static final int FAILED = 2;
    private static final int FOUND = 0;
    private static final int NOT_READ = 1;

    private RebuildCodec() {}

    static void putBlob(FieldWriter out, RebuildBlob blob) {
        out.pg(blob.pg()).blob(blob.blob()).i64(blob.blobLength());
        Fields.putEpoch(out, blob.pgEpoch());
        out.crcs(blob.shardCrcs()).scheme(blob.scheme()).list(blob.sources(), RebuildCodec::putPlace).list(blob.targets(),
                RebuildCodec::putPlace);
    }

    static RebuildBlob getBlob(FieldReader in) {
        PgId pg = in.pg();
        BlobId blob = in.blob();
        long length = in.i64();
        Epoch epoch = Fields.getEpoch(in);
        CrcList crcs = in.crcs();
        CodingScheme scheme = in.scheme();
        List<Place> sources = in.list(RebuildCodec::getPlace);
        return new RebuildBlob(pg, blob, length, epoch, crcs, scheme, sources, in.list(RebuildCodec::getPlace));
    }

    static void putSum(FieldWriter out, OsdRequest.SumBlob sum) {
        out.pg(sum.pg()).blob(sum.blob()).scheme(sum.scheme()).i64(sum.blobLength()).list(sum.sources(), RebuildCodec::putPlace)
                .list(sum.runs(), (to, run) -> to.i64(run.offset()).i64(run.length()));
    }

    static OsdRequest.SumBlob getSum(FieldReader in) {
        DiskId disk = Fields.getDisk(in);
        PgId pg = in.pg();
        BlobId blob = in.blob();
        CodingScheme scheme = in.scheme();
        long length = in.i64();
        List<Place> sources = in.list(RebuildCodec::getPlace);
        return new OsdRequest.SumBlob(disk, pg, blob, scheme, length, sources,
                in.list(run -> new OsdRequest.SumBlob.Run(run.i64(), run.i64())));
    }

    private static void putPlace(FieldWriter out, Place place) {
        out.u8(place.index());
        Fields.putDisk(out, place.disk());
        out.text(place.address());
    }

    private static Place getPlace(FieldReader in) {
        int index = in.u8();
        DiskId disk = Fields.getDisk(in);
        return new Place(index, disk, in.text());
    }

    static void putResult(FieldWriter out, RebuildResult result) {
        out.pg(result.pg()).blob(result.blob()).list(result.targets(), RebuildCodec::putTarget).list(result.faults(),
                RebuildCodec::putFault);
        out.i64(result.bytesRead()).i64(result.bytesWritten());
    }

    static RebuildResult getResult(FieldReader in) {
        PgId pg = in.pg();
        BlobId blob = in.blob();
        List<TargetResult> targets = in.list(RebuildCodec::getTarget);
        List<SourceFault> faults = in.list(RebuildCodec::getFault);
        long bytesRead = in.i64();
        return new RebuildResult(pg, blob, targets, faults, bytesRead, in.i64());
    }

    private static void putTarget(FieldWriter out, TargetResult target) {
        out.u8(switch (target) {
            case TargetResult.Placed _ -> PLACED;
            case TargetResult.AlreadyThere _ -> ALREADY_THERE;
            case TargetResult.Failed _ -> FAILED;
        }).u8(target.index());
        Fields.putDisk(out, target.disk());
        if (target instanceof TargetResult.Failed(_, _, var reason, var message)) {
            Fields.putEnum(out, reason);
            out.text(message);
        }
    }

    private static TargetResult getTarget(FieldReader in) {
        int kind = in.u8();
        int index = in.u8();
        DiskId disk = Fields.getDisk(in);
        return switch (kind) {
            case PLACED -> new TargetResult.Placed(index, disk);
            case ALREADY_THERE -> new TargetResult.AlreadyThere(index, disk);
            case FAILED -> {
                OsdResponse.Reason reason = in.enumOf(OsdResponse.Reason.values());
                yield new TargetResult.Failed(index, disk, reason, in.text());
            }
            default -> throw new WireException("a rebuilt shard of kind " + kind + " is not known here");
        };
    }

    private static void putFault(FieldWriter out, SourceFault fault) {
        out.u8(fault.index());
        Fields.putDisk(out, fault.disk());
        Fields.putEnum(out, fault.kind());
        out.text(fault.message());
    }

    private static SourceFault getFault(FieldReader in) {
        int index = in.u8();
        DiskId disk = Fields.getDisk(in);
        RebuildResult.Kind kind = in.enumOf(RebuildResult.Kind.values());
        return new SourceFault(index, disk, kind, in.text());
    }

    static void putForeground(FieldWriter out, Foreground foreground) {
        out.i32(foreground.running()).i32(foreground.samples()).i32(foreground.p50Micros()).i32(foreground.p99Micros())
                .bool(foreground.seeks());
    }

    static Foreground getForeground(FieldReader in) {
        int running = in.i32();
        int samples = in.i32();
        int p50 = in.i32();
        return new Foreground(running, samples, p50, in.i32(), in.bool());
    }

    static void putScrub(FieldWriter out, OsdResponse.ScrubStatus status) {
        out.bool(status.running()).bool(status.open()).optional(status.started(), Fields::putInstant).optional(status.ended(),
                Fields::putInstant);
        out.i64(status.shardsChecked()).i64(status.bytesChecked()).i64(status.shardsInAll()).i64(status.bytesInAll());
        out.i64(status.damaged()).i64(status.blobsChecked()).i64(status.blobsWrong()).i64(status.passes()).i64(status.bytesPerSecond())
                .optional(status.next(), Fields::putInstant)
                .text(status.note());
    }

    static OsdResponse.ScrubStatus getScrub(FieldReader in) {
        boolean running = in.bool();
        boolean open = in.bool();
        Optional<Instant> started = in.optional(Fields::getInstant);
        Optional<Instant> ended = in.optional(Fields::getInstant);
        long shardsChecked = in.i64();
        long bytesChecked = in.i64();
        long shardsInAll = in.i64();
        long bytesInAll = in.i64();
        long damaged = in.i64();
        long blobsChecked = in.i64();
        long blobsWrong = in.i64();
        long passes = in.i64();
        long bytesPerSecond = in.i64();
        Optional<Instant> next = in.optional(Fields::getInstant);
        return new OsdResponse.ScrubStatus(running, open, started, ended, shardsChecked, bytesChecked, shardsInAll, bytesInAll, damaged,
                blobsChecked, blobsWrong, passes, bytesPerSecond, next, in.text());
    }

    static void putPart(FieldWriter out, ShardPart part) {
        switch (part) {
            case ShardPart.Found(var at, var length, var shardCrc, var granuleCrcs, var manifest) -> out.u8(FOUND).i32(at).i32(length)
                    .i32(shardCrc).crcs(granuleCrcs).bytes(manifest);
            case ShardPart.NotRead() -> out.u8(NOT_READ);
        }
    }

    static ShardPart getPart(FieldReader in) {
        int kind = in.u8();
        return switch (kind) {
            case FOUND -> {
                int at = in.i32();
                int length = in.i32();
                int shardCrc = in.i32();
                CrcList granuleCrcs = in.crcs();
                yield new ShardPart.Found(at, length, shardCrc, granuleCrcs, in.bytes());
            }
            case NOT_READ -> new ShardPart.NotRead();
            default -> throw new WireException("a part of kind " + kind + " is not known here");
        };
    }
}
