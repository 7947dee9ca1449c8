package io.objectio.meta.command;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.AdoptObjects;
import io.objectio.meta.command.Command.BeginGeneration;
import io.objectio.meta.command.Command.BeginMove;
import io.objectio.meta.command.Command.CancelMove;
import io.objectio.meta.command.Command.CondemnBlobs;
import io.objectio.meta.command.Command.CondemnOrphans;
import io.objectio.meta.command.Command.ContinueTask;
import io.objectio.meta.command.Command.CreatePgs;
import io.objectio.meta.command.Command.DamagedShard;
import io.objectio.meta.command.Command.DoneUpload;
import io.objectio.meta.command.Command.DrainDisk;
import io.objectio.meta.command.Command.EndMove;
import io.objectio.meta.command.Command.EndSession;
import io.objectio.meta.command.Command.ExpireUploads;
import io.objectio.meta.command.Command.GarbageBlob;
import io.objectio.meta.command.Command.InitCluster;
import io.objectio.meta.command.Command.KeepDamaged;
import io.objectio.meta.command.Command.KeepFindings;
import io.objectio.meta.command.Command.MarkFull;
import io.objectio.meta.command.Command.Orphan;
import io.objectio.meta.command.Command.Outside;
import io.objectio.meta.command.Command.RemoveDisk;
import io.objectio.meta.command.Command.RemoveOsd;
import io.objectio.meta.command.Command.ResumeRemoval;
import io.objectio.meta.command.Command.RetargetMove;
import io.objectio.meta.command.Command.SetOsdState;
import io.objectio.meta.command.Command.SetRepair;
import io.objectio.meta.command.Command.StopRemoval;
import io.objectio.protocol.wire.ClusterCodec;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import io.objectio.protocol.wire.MutationCodec;
import io.objectio.protocol.wire.WireException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a Raft entry (big-endian, widths in bytes):
 *
 * <pre>
 * 0  2 format level | 2  2 count | then for each command:
 * 0  2 type | 2  4 length n of the body | 6  8 session | 14  8 number | 22  8 confirmed | 30  8 time, ms since 1970 | 38  n body
 * </pre>
 *
 * Types below {@link MutationCodec#FIRST_FREE_TYPE} are mutations and their bodies {@link MutationCodec}'s; the leader's own are
 * <pre>
 * 1000 InitCluster  : cluster 16 | generation 2
 * 1001 SetOsdState  : osd text | from 1 | to 1
 * 1002 CreatePgs    : first number 8 | pg rows
 * 1003 EndSession   : session 8
 * 1004 ContinueTask : task bytes | cursor bytes
 * 1005 BeginMove    : group 8 | slot 1 | from 16 | to 16 | epoch of the group 8
 * 1006 RetargetMove : the same
 * 1007 EndMove      : group 8 | slot 1 | current 16 | previous 16 | epoch of the group 8
 * 1008 CancelMove   : the same
 * 1009 BeginGeneration: generation before 2
 * 100a AdoptObjects : list of what CommitObject has (only read)
 * 100b MarkFull     : full 1 | list of PG 8
 * 100c AdoptObjects : pg rows | list of mutations (only read)
 * 100d AdoptObjects : the same | list of (seconds 8 | nanoseconds 4)
 * 1015 SetRepair    : as {@link RepairSettingsCodec} draws it
 * 1016 KeepDamaged  : list of (PG 8, blob 16, slot 1 | disk known 1, disk 16 | problem text) | list of (PG 8, blob 16, slot 1)
 * 1017 KeepFindings : list of (PG 8, blob 16, slot 1 | disk 16 | kind 1) | list of (PG 8, blob 16, slot 1)
 * 1020 CondemnBlobs : window, ms 8 | list of (PG 8 | blob 16 | since, ms 8)
 * 1021 ExpireUploads: age, ms 8 | list of (bucket 8 | key text | upload id text | completed, ms 8)
 * 1022 ResumeRemoval: generation 2
 * 1023 CondemnOrphans: disk 16 | incarnation 8 | cap in bytes 8 | list of (PG 8, blob 16, slot 1 | bytes 8)
 * 1024 StopRemoval  : reason text
 * 1030 DrainDisk    : disk 16 | incarnation 8 | draining 1 | shards 8
 * 1031 RemoveDisk   : disk 16 | incarnation 8
 * 1032 RemoveOsd    : osd text
 * 1033 SetRebalance : as {@link RebalancePlan} draws it
 * </pre>
 * An unknown level or type is a {@link WireException}: the node has to stop, it never skips. Stateless.
 */
public final class LogEntryCodec {
    static final int INIT_CLUSTER = MutationCodec.FIRST_FREE_TYPE;
    static final int SET_OSD_STATE = MutationCodec.FIRST_FREE_TYPE + 1;
    static final int CREATE_PGS = MutationCodec.FIRST_FREE_TYPE + 2;
    static final int END_SESSION = MutationCodec.FIRST_FREE_TYPE + 3;
    static final int CONTINUE_TASK = MutationCodec.FIRST_FREE_TYPE + 4;
    static final int SET_REPAIR = MutationCodec.FIRST_FREE_TYPE + 0x15;
    static final int KEEP_DAMAGED = MutationCodec.FIRST_FREE_TYPE + 0x16;
    static final int KEEP_FINDINGS = MutationCodec.FIRST_FREE_TYPE + 0x17;
    static final int BEGIN_MOVE = MutationCodec.FIRST_FREE_TYPE + 5;
    static final int RETARGET_MOVE = MutationCodec.FIRST_FREE_TYPE + 6;
    static final int END_MOVE = MutationCodec.FIRST_FREE_TYPE + 7;
    static final int CANCEL_MOVE = MutationCodec.FIRST_FREE_TYPE + 8;
    static final int BEGIN_GENERATION = MutationCodec.FIRST_FREE_TYPE + 9;
    static final int ADOPT_COMMITS = MutationCodec.FIRST_FREE_TYPE + 0xa;
    static final int MARK_FULL = MutationCodec.FIRST_FREE_TYPE + 0xb;
    static final int ADOPT_UNDATED = MutationCodec.FIRST_FREE_TYPE + 0xc;
    static final int ADOPT_OBJECTS = MutationCodec.FIRST_FREE_TYPE + 0xd;
    /** Before it a slot had no cursor. */
    private static final int OLDEST_LEVEL = 2;
    static final int CONDEMN_BLOBS = MutationCodec.FIRST_FREE_TYPE + 0x20;
    static final int EXPIRE_UPLOADS = MutationCodec.FIRST_FREE_TYPE + 0x21;
    static final int RESUME_REMOVAL = MutationCodec.FIRST_FREE_TYPE + 0x22;
    static final int CONDEMN_ORPHANS = MutationCodec.FIRST_FREE_TYPE + 0x23;
    static final int STOP_REMOVAL = MutationCodec.FIRST_FREE_TYPE + 0x24;
    static final int DRAIN_DISK = MutationCodec.FIRST_FREE_TYPE + 0x30;
    static final int REMOVE_DISK = MutationCodec.FIRST_FREE_TYPE + 0x31;
    static final int REMOVE_OSD = MutationCodec.FIRST_FREE_TYPE + 0x32;
    static final int SET_REBALANCE = MutationCodec.FIRST_FREE_TYPE + 0x33;
    private static final int COMMAND_HEADER_BYTES = 38;

    private LogEntryCodec() {}

    public static byte[] encode(LogEntry entry) {
        FieldWriter out = new FieldWriter(1024);
        out.u16(entry.formatLevel()).u16(entry.commands().size());
        entry.commands().forEach(command -> out.raw(encode(command)));
        return out.toArray();
    }

    /** One command alone, as it stands in an entry: for a proposer that fills an entry up to a number of bytes. */
    public static byte[] encode(LogCommand command) {
        FieldWriter body = new FieldWriter();
        int type = writeBody(body, command.command());
        return new FieldWriter(COMMAND_HEADER_BYTES + body.length()).u16(type).i32(body.length()).i64(command.session().value())
                .i64(command.number()).i64(command.confirmed()).i64(command.time().toEpochMilli()).raw(body.toArray()).toArray();
    }

    /** Joins commands that {@link #encode(LogCommand)} made to an entry of this build's level. */
    public static byte[] join(List<byte[]> commands) {
        FieldWriter out = new FieldWriter(4 + commands.stream().mapToInt(command -> command.length).sum());
        out.u16(LogEntry.FORMAT_LEVEL).u16(commands.size());
        commands.forEach(out::raw);
        return out.toArray();
    }

    /** How many bytes a command has in the log, to be compared with {@link CommandLimits#MAX_BYTES} before it is proposed. */
    public static int size(LogCommand command) {
        return encode(command).length;
    }

    /**
     * Reads an entry.
     *
     * @throws WireException if the bytes are damaged, or of a level or with a command that this build does not know
     */
    public static LogEntry decode(ByteBuffer bytes) {
        FieldReader in = new FieldReader(bytes);
        int level = in.u16();
        if (level < OLDEST_LEVEL || level > LogEntry.FORMAT_LEVEL) {
            throw new WireException(
                    "the entry has format level " + level + ", this build knows " + OLDEST_LEVEL + " to " + LogEntry.FORMAT_LEVEL
                            + ": start the build that wrote it");
        }
        int count = in.u16();
        List<LogCommand> commands = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            commands.add(readCommand(in));
        }
        in.end();
        return new LogEntry(level, commands);
    }

    public static LogEntry decode(byte[] bytes) { return decode(ByteBuffer.wrap(bytes)); }

    private static LogCommand readCommand(FieldReader in) {
        int type = in.u16();
        int length = in.i32();
        SessionId session = new SessionId(in.i64());
        long number = in.i64();
        long confirmed = in.i64();
        Instant time = Instant.ofEpochMilli(in.i64());
        if (length < 0 || length > in.remaining()) {
            throw new WireException("a command of " + length + " bytes with " + in.remaining() + " left");
        }
        if (number < 0 || confirmed < 0) {
            throw new WireException("command number out of range: number=" + number + " confirmed=" + confirmed);
        }
        int behind = in.remaining() - length;
        Command command = readBody(type, in);
        if (in.remaining() != behind) {
            throw new WireException(
                    "a command of type " + type + " says " + length + " bytes and has " + (length + behind - in.remaining()));
        }
        return new LogCommand(session, number, confirmed, time, command);
    }

    private static int writeBody(FieldWriter out, Command command) {
        return switch (command) {
            case Outside(var mutation) -> {
                MutationCodec.writeBody(out, mutation);
                yield MutationCodec.type(mutation);
            }
            case InitCluster(var cluster, var generation) -> {
                Fields.putCluster(out, cluster);
                out.u16(generation);
                yield INIT_CLUSTER;
            }
            case SetOsdState(var osd, var from, var to) -> {
                Fields.putOsd(out, osd);
                Fields.putEnum(out, from);
                Fields.putEnum(out, to);
                yield SET_OSD_STATE;
            }
            case CreatePgs(var firstNumber, var pgs) -> {
                out.i64(firstNumber).list(pgs, ClusterCodec::putPg);
                yield CREATE_PGS;
            }
            case EndSession(var session) -> {
                Fields.putSession(out, session);
                yield END_SESSION;
            }
            case ContinueTask(var task, var cursor) -> {
                out.bytes(task).bytes(cursor);
                yield CONTINUE_TASK;
            }
            case SetRepair(var settings) -> {
                RepairSettingsCodec.put(out, settings);
                yield SET_REPAIR;
            }
            case KeepDamaged(var found, var mended) -> {
                out.list(found, (to, one) -> to.shard(one.shard()).optional(one.disk(), Fields::putDisk).text(one.problem()));
                out.list(mended, FieldWriter::shard);
                yield KEEP_DAMAGED;
            }
            case KeepFindings(var open, var settled) -> {
                out.list(open, Fields::putFinding).list(settled, FieldWriter::shard);
                yield KEEP_FINDINGS;
            }
            case BeginMove(var pg, var slot, var from, var to, var epoch) -> {
                putMove(out, pg, slot, from, to, epoch);
                yield BEGIN_MOVE;
            }
            case RetargetMove(var pg, var slot, var from, var to, var epoch) -> {
                putMove(out, pg, slot, from, to, epoch);
                yield RETARGET_MOVE;
            }
            case EndMove(var pg, var slot, var current, var previous, var epoch) -> {
                putMove(out, pg, slot, current, previous, epoch);
                yield END_MOVE;
            }
            case CancelMove(var pg, var slot, var current, var previous, var epoch) -> {
                putMove(out, pg, slot, current, previous, epoch);
                yield CANCEL_MOVE;
            }
            case CondemnBlobs(var window, var blobs) -> {
                out.i64(window.toMillis()).list(blobs,
                        (field, blob) -> field.pg(blob.pg()).blob(blob.blob()).i64(blob.since().toEpochMilli()));
                yield CONDEMN_BLOBS;
            }
            case ExpireUploads(var age, var uploads) -> {
                out.i64(age.toMillis()).list(uploads, LogEntryCodec::putUpload);
                yield EXPIRE_UPLOADS;
            }
            case CondemnOrphans(var disk, var incarnation, var cap, var shards) -> {
                Fields.putDisk(out, disk);
                Fields.putIncarnation(out, incarnation);
                out.i64(cap).list(shards, (field, orphan) -> field.shard(orphan.shard()).i64(orphan.bytes()));
                yield CONDEMN_ORPHANS;
            }
            case BeginGeneration(var before) -> {
                out.u16(before);
                yield BEGIN_GENERATION;
            }
            case AdoptObjects(var groups, var objects, var written) -> {
                out.list(groups, ClusterCodec::putPg).list(objects, MutationCodec::write).list(written, Fields::putInstant);
                yield ADOPT_OBJECTS;
            }
            case MarkFull(var full, var pgs) -> {
                out.bool(full).list(pgs, FieldWriter::pg);
                yield MARK_FULL;
            }
            case StopRemoval(var reason) -> {
                out.text(reason);
                yield STOP_REMOVAL;
            }
            case ResumeRemoval(var generation) -> {
                out.u16(generation);
                yield RESUME_REMOVAL;
            }
            case DrainDisk(var disk, var incarnation, var draining, var shards) -> {
                Fields.putDisk(out, disk);
                Fields.putIncarnation(out, incarnation);
                out.bool(draining).i64(shards);
                yield DRAIN_DISK;
            }
            case RemoveDisk(var disk, var incarnation) -> {
                Fields.putDisk(out, disk);
                Fields.putIncarnation(out, incarnation);
                yield REMOVE_DISK;
            }
            case RemoveOsd(var osd) -> {
                Fields.putOsd(out, osd);
                yield REMOVE_OSD;
            }
            case Command.SetRebalance(var plan) -> {
                RebalancePlan.put(out, plan);
                yield SET_REBALANCE;
            }
        };
    }

    private static void putMove(FieldWriter out, PgId pg, int slot, DiskId one, DiskId other, Epoch epoch) {
        out.pg(pg).u8(slot);
        Fields.putDisk(out, one);
        Fields.putDisk(out, other);
        Fields.putEpoch(out, epoch);
    }

    private static Command readBody(int type, FieldReader in) {
        if (type < MutationCodec.FIRST_FREE_TYPE) {
            return new Outside(MutationCodec.readBody(type, in));
        }
        return switch (type) {
            case INIT_CLUSTER -> new InitCluster(Fields.getCluster(in), in.u16());
            case SET_OSD_STATE -> new SetOsdState(Fields.getOsd(in), in.enumOf(OsdState.values()), in.enumOf(OsdState.values()));
            case CREATE_PGS -> new CreatePgs(in.i64(), in.list(ClusterCodec::getPg));
            case END_SESSION -> new EndSession(Fields.getSession(in));
            case CONTINUE_TASK -> {
                Bytes task = in.bytes();
                yield new ContinueTask(task, in.bytes());
            }
            case SET_REPAIR -> new SetRepair(RepairSettingsCodec.get(in));
            case KEEP_DAMAGED -> new KeepDamaged(
                    in.list(one -> new DamagedShard(one.shard(), one.optional(Fields::getDisk), one.text())), in.list(FieldReader::shard));
            case KEEP_FINDINGS -> new KeepFindings(in.list(Fields::getFinding), in.list(FieldReader::shard));
            case BEGIN_MOVE -> new BeginMove(in.pg(), in.u8(), Fields.getDisk(in), Fields.getDisk(in), Fields.getEpoch(in));
            case RETARGET_MOVE -> new RetargetMove(in.pg(), in.u8(), Fields.getDisk(in), Fields.getDisk(in), Fields.getEpoch(in));
            case END_MOVE -> new EndMove(in.pg(), in.u8(), Fields.getDisk(in), Fields.getDisk(in), Fields.getEpoch(in));
            case CANCEL_MOVE -> new CancelMove(in.pg(), in.u8(), Fields.getDisk(in), Fields.getDisk(in), Fields.getEpoch(in));
            case CONDEMN_BLOBS -> new CondemnBlobs(Duration.ofMillis(in.i64()), in.list(LogEntryCodec::getGarbage));
            case EXPIRE_UPLOADS -> new ExpireUploads(Duration.ofMillis(in.i64()), in.list(LogEntryCodec::getUpload));
            case CONDEMN_ORPHANS -> {
                DiskId disk = Fields.getDisk(in);
                Incarnation incarnation = Fields.getIncarnation(in);
                long cap = in.i64();
                yield new CondemnOrphans(disk, incarnation, cap, in.list(LogEntryCodec::getOrphan));
            }
            case BEGIN_GENERATION -> new BeginGeneration(in.u16());
            case ADOPT_COMMITS -> new AdoptObjects(List.of(), in.list(MutationCodec::readCommit));
            case ADOPT_UNDATED -> new AdoptObjects(in.list(ClusterCodec::getPg), in.list(MutationCodec::readOwner));
            case ADOPT_OBJECTS ->
                new AdoptObjects(in.list(ClusterCodec::getPg), in.list(MutationCodec::readOwner), in.list(Fields::getInstant));
            case MARK_FULL -> new MarkFull(in.bool(), in.list(FieldReader::pg));
            case STOP_REMOVAL -> new StopRemoval(in.text());
            case RESUME_REMOVAL -> new ResumeRemoval(in.u16());
            case DRAIN_DISK -> {
                DiskId disk = Fields.getDisk(in);
                Incarnation incarnation = Fields.getIncarnation(in);
                boolean draining = in.bool();
                yield new DrainDisk(disk, incarnation, draining, in.i64());
            }
            case REMOVE_DISK -> {
                DiskId disk = Fields.getDisk(in);
                yield new RemoveDisk(disk, Fields.getIncarnation(in));
            }
            case REMOVE_OSD -> new RemoveOsd(Fields.getOsd(in));
            case SET_REBALANCE -> new Command.SetRebalance(RebalancePlan.get(in));
            default -> throw new WireException("command type " + type + " is not known here: start the build that wrote it");
        };
    }

    private static Orphan getOrphan(FieldReader in) {
        ShardId shard = in.shard();
        return new Orphan(shard, in.i64());
    }

    private static GarbageBlob getGarbage(FieldReader in) {
        PgId pg = in.pg();
        BlobId blob = in.blob();
        return new GarbageBlob(pg, blob, Instant.ofEpochMilli(in.i64()));
    }

    private static void putUpload(FieldWriter out, DoneUpload upload) {
        Fields.putBucket(out, upload.bucket());
        Fields.putKey(out, upload.key());
        out.text(upload.uploadId()).i64(upload.completed().toEpochMilli());
    }

    private static DoneUpload getUpload(FieldReader in) {
        BucketId bucket = Fields.getBucket(in);
        ObjectKey key = Fields.getKey(in);
        String uploadId = in.text();
        return new DoneUpload(bucket, key, uploadId, Instant.ofEpochMilli(in.i64()));
    }
}
