package io.objectio.protocol.wire;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.PgId;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.GetRepairBlobs;
import io.objectio.protocol.meta.MetaRequest.LeaseRepair;
import io.objectio.protocol.meta.MetaRequest.ListRepairBlobs;
import io.objectio.protocol.meta.MetaRequest.ReportFindings;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.FindingsTaken;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.MetaResponse.RepairBlobs;
import io.objectio.protocol.meta.MetaResponse.RepairLeased;
import io.objectio.protocol.meta.MetaResponse.RepairLimits;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** What meta and repair managers say to each other. A task begins with its kind: 1 move, 2 exceptions, 3 check. Stateless. */
final class RepairCodecs {
    private static final int MOVE = 1;
    private static final int EXCEPTIONS = 2;
    private static final int CHECK = 3;

    private RepairCodecs() {}

    static int type(MetaRequest.OfRepair request) {
        return switch (request) {
            case LeaseRepair _ -> MessageTypes.LEASE_REPAIR;
            case ListRepairBlobs _ -> MessageTypes.LIST_REPAIR_BLOBS;
            case GetRepairBlobs _ -> MessageTypes.GET_REPAIR_BLOBS;
            case ReportFindings _ -> MessageTypes.REPORT_FINDINGS;
        };
    }

    static int type(MetaResponse.OfRepair response) {
        return switch (response) {
            case RepairLeased _ -> MessageTypes.REPAIR_LEASED;
            case RepairBlobs _ -> MessageTypes.REPAIR_BLOBS;
            case FindingsTaken _ -> MessageTypes.FINDINGS_TAKEN;
        };
    }

    static void write(FieldWriter out, MetaRequest.OfRepair request) {
        switch (request) {
            case LeaseRepair(var worker, var figures, var held, var ended, var want) -> {
                Fields.putNode(out, worker);
                putFigures(out, figures);
                out.list(held, Fields::putLong).list(ended, RepairCodecs::putEnded).i32(want);
            }
            case ListRepairBlobs(var pg, var after, var gone, var limit) -> out.pg(pg).optional(after, FieldWriter::blob).i32(gone)
                    .i32(limit);
            case GetRepairBlobs(var pg, var blobs) -> out.pg(pg).list(blobs, FieldWriter::blob);
            case ReportFindings(var findings) -> out.list(findings, Fields::putFinding);
        }
    }

    static void write(FieldWriter out, MetaResponse.OfRepair response) {
        switch (response) {
            case RepairLeased(var mapEpoch, var tasks, var unknown, var limits) -> {
                Fields.putEpoch(out, mapEpoch);
                out.list(tasks, RepairCodecs::putTask).list(unknown, Fields::putLong).bool(limits.paused()).i64(limits.bytesPerSecond());
            }
            case RepairBlobs(var group, var blobs, var last, var more, var losses) -> {
                ClusterCodec.putPg(out, group);
                out.list(blobs, RepairCodecs::putBlob).optional(last, FieldWriter::blob).bool(more).i64(losses);
            }
            case FindingsTaken(var count) -> out.i32(count);
        }
    }

    static Optional<Message> readRequest(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.LEASE_REPAIR -> {
                NodeId worker = Fields.getNode(in);
                RepairReport.Figures figures = getFigures(in);
                List<Long> held = in.list(Fields::getLong);
                List<RepairReport.Ended> ended = in.list(RepairCodecs::getEnded);
                yield Optional.of(new LeaseRepair(worker, figures, held, ended, in.i32()));
            }
            case MessageTypes.LIST_REPAIR_BLOBS -> {
                PgId pg = in.pg();
                Optional<BlobId> after = in.optional(FieldReader::blob);
                int gone = in.i32();
                yield Optional.of(new ListRepairBlobs(pg, after, gone, in.i32()));
            }
            case MessageTypes.GET_REPAIR_BLOBS -> {
                PgId pg = in.pg();
                yield Optional.of(new GetRepairBlobs(pg, in.list(FieldReader::blob)));
            }
            case MessageTypes.REPORT_FINDINGS -> Optional.of(new ReportFindings(in.list(Fields::getFinding)));
            default -> Optional.empty();
        };
    }

    static Optional<Message> readResponse(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.REPAIR_LEASED -> {
                Epoch mapEpoch = Fields.getEpoch(in);
                List<RepairTask> tasks = in.list(RepairCodecs::getTask);
                List<Long> unknown = in.list(Fields::getLong);
                boolean paused = in.bool();
                yield Optional.of(new RepairLeased(mapEpoch, tasks, unknown, new RepairLimits(paused, in.i64())));
            }
            case MessageTypes.REPAIR_BLOBS -> {
                PgRow group = ClusterCodec.getPg(in);
                List<RepairBlob> blobs = in.list(RepairCodecs::getBlob);
                Optional<BlobId> last = in.optional(FieldReader::blob);
                boolean more = in.bool();
                yield Optional.of(new RepairBlobs(group, blobs, last, more, in.i64()));
            }
            case MessageTypes.FINDINGS_TAKEN -> Optional.of(new FindingsTaken(in.i32()));
            default -> Optional.empty();
        };
    }

    private static void putFigures(FieldWriter out, RepairReport.Figures figures) {
        out.i64(figures.run()).i64(figures.shards()).i64(figures.objects()).i64(figures.bytesRead()).i64(figures.bytesWritten())
                .i64(figures.unrepairable()).i32(figures.inFlight()).list(figures.disks(), (field, disk) -> {
                    Fields.putDisk(field, disk.disk());
                    field.i64(disk.shards()).i64(disk.bytes());
                }).text(figures.pace()).i64(figures.brakes().bytesPerSecond()).i64(figures.brakes().restedNanos());
    }

    private static RepairReport.Figures getFigures(FieldReader in) {
        long run = in.i64();
        long shards = in.i64();
        long objects = in.i64();
        long bytesRead = in.i64();
        long bytesWritten = in.i64();
        long unrepairable = in.i64();
        int inFlight = in.i32();
        List<RepairReport.DiskWork> disks = in.list(field -> {
            DiskId disk = Fields.getDisk(field);
            long received = field.i64();
            return new RepairReport.DiskWork(disk, received, field.i64());
        });
        String pace = in.text();
        long limit = in.i64();
        return new RepairReport.Figures(run, shards, objects, bytesRead, bytesWritten, unrepairable, inFlight, disks, pace,
                new RepairReport.Brakes(limit, in.i64()));
    }

    private static void putEnded(FieldWriter out, RepairReport.Ended ended) {
        out.i64(ended.lease()).bool(ended.progress()).text(ended.cause()).list(ended.shards(), (field, shard) -> {
            field.pg(shard.pg()).blob(shard.blob()).u8(shard.index()).list(shard.sources(), FieldWriter::u8)
                    .optional(shard.disk(), Fields::putDisk).text(shard.problem()).bool(shard.lasting());
        });
    }

    private static RepairReport.Ended getEnded(FieldReader in) {
        long lease = in.i64();
        boolean progress = in.bool();
        String cause = in.text();
        return new RepairReport.Ended(lease, progress, cause, in.list(field -> {
            PgId pg = field.pg();
            BlobId blob = field.blob();
            int index = field.u8();
            List<Integer> sources = field.list(FieldReader::u8);
            Optional<DiskId> disk = field.optional(Fields::getDisk);
            String problem = field.text();
            boolean lasting = field.bool();
            return Fields.checked(() -> new RepairReport.Shard(pg, blob, index, sources, disk, problem, lasting));
        }));
    }

    private static void putTask(FieldWriter out, RepairTask task) {
        switch (task) {
            case RepairTask.Move(var lease, var spares, var pg) -> out.u8(MOVE).i64(lease).i32(spares).pg(pg);
            case RepairTask.Exceptions(var lease, var spares, var pg, var gone) -> out.u8(EXCEPTIONS).i64(lease).i32(spares).pg(pg)
                    .i32(gone);
            case RepairTask.Check(var lease, var spares, var blobs) -> out.u8(CHECK).i64(lease).i32(spares).list(blobs, (field, blob) -> {
                field.pg(blob.pg()).blob(blob.blob()).list(blob.indexes(), FieldWriter::u8);
            });
        }
    }

    private static RepairTask getTask(FieldReader in) {
        int kind = in.u8();
        long lease = in.i64();
        int spares = in.i32();
        return switch (kind) {
            case MOVE -> new RepairTask.Move(lease, spares, in.pg());
            case EXCEPTIONS -> {
                PgId pg = in.pg();
                yield new RepairTask.Exceptions(lease, spares, pg, in.i32());
            }
            case CHECK -> new RepairTask.Check(lease, spares, in.list(field -> {
                PgId pg = field.pg();
                BlobId blob = field.blob();
                return new RepairTask.CheckedBlob(pg, blob, field.list(FieldReader::u8));
            }));
            default -> throw new WireException("repair task of kind " + kind + " is not known here");
        };
    }

    private static void putBlob(FieldWriter out, RepairBlob blob) {
        MetaResponseCodec.putBlobRow(out, blob.row());
        out.i32(blob.owners());
    }

    private static RepairBlob getBlob(FieldReader in) {
        MetaResponse.BlobRow row = MetaResponseCodec.getBlobRow(in);
        return new RepairBlob(row, in.i32());
    }
}
