package io.objectio.meta.state;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.command.Command.ContinueTask;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Effects that are too large for one command. A row stands for what is left: {@code group | kind 8 | what} -&gt; steps done. The leader goes on with
 * {@link ContinueTask}, which names this value as its cursor, so that a repeat does nothing. The work of kinds 1 to 4 and 8 deletes the rows that it is
 * done with, so that each step finds what is left by itself; the value of the others also has the key behind which they go on.
 *
 * <pre>
 * 1 sweep answers : session 8                       answers of an ended session
 * 2 release       : instance 16                     blobs of an object or part that nothing names any more
 * 3 clean upload  : bucket 8, key, upload id        part rows behind Complete or Abort
 * 4 drop bucket   : bucket 8                        uploads that were open when the bucket was deleted
 * 5 left copies   : PG 8, slot 1, disk 16, incarnation 8, blob 16 or nothing   copies on a disk that a slot left, up to that blob
 * 6 tidy          : PG 8, slot 1                    exception rows that say what the slot has come to say
 * 7 forget losses :                                 losses so long ago that nobody can be late with a word of before
 * 8 forget disk   : disk 16                         marks of shards that were to be deleted on a disk that was removed
 * 9 forget copies :                                 marks of copies too many that are older than a recovery
 * </pre>
 */
final class TaskCatalog {
    private static final int SWEEP_ANSWERS = 1;
    private static final int RELEASE = 2;
    private static final int CLEAN_UPLOAD = 3;
    private static final int DROP_BUCKET = 4;
    private static final int LEFT_COPIES = 5;
    private static final int TIDY = 6;
    private static final int FORGET_LOSSES = 7;
    private static final int FORGET_DISK = 8;
    private static final int FORGET_COPIES = 9;
    /** Kinds from here on are no tasks but indexes. */
    private static final int FIRST_INDEX_KIND = 0x80;
    /** Blobs without owner by time: {@link GarbageCatalog}. */
    static final int GARBAGE_INDEX = 0x81;
    /** Condemned shards that are to be deleted, by disk: {@link CondemnedCatalog}. */
    static final int DOOMED_INDEX = 0x82;
    /** Those that were deleted and are looked at once more when their sessions have ended, by disk and session. */
    static final int DELETED_INDEX = 0x83;
    /** Uploads that are DONE, by time: {@link UploadExpiry}. */
    static final int DONE_UPLOADS_INDEX = 0x84;
    /** Shards that a disk lost: {@link LostCatalog}. */
    static final int LOST_INDEX = 0x85;
    /** Blobs that are mostly dead, by time: {@link SparseCatalog}. */
    static final int SPARSE_INDEX = 0x86;
    /** Damaged shards that nobody can make again: {@link DamagedCatalog}. */
    static final int DAMAGED_INDEX = 0x87;
    /** Damage that was reported and waits for repair: {@link FindingCatalog}. */
    static final int FINDING_INDEX = 0x88;

    private TaskCatalog() {}

    static byte[] sweepAnswers(SessionId session) { return Keys.start().u8(SWEEP_ANSWERS).i64(session.value()).toArray(); }

    static byte[] release(InstanceId instance) { return Keys.start().u8(RELEASE).id128(instance.high(), instance.low()).toArray(); }

    static byte[] cleanUpload(BucketId bucket, ObjectKey key, String uploadId) {
        return Keys.start().u8(CLEAN_UPLOAD).i64(bucket.value()).text(key.text()).text(uploadId).toArray();
    }

    static byte[] dropBucket(BucketId bucket) { return Keys.start().u8(DROP_BUCKET).i64(bucket.value()).toArray(); }

    static byte[] leftCopies(PgId pg, int slot, DiskId disk, Incarnation incarnation, Optional<BlobId> upTo) {
        FieldWriter out = Keys.start().u8(LEFT_COPIES).pg(pg).u8(slot).id128(disk.high(), disk.low()).i64(incarnation.value());
        return upTo.map(out::blob).orElse(out).toArray();
    }

    static byte[] tidyExceptions(PgId pg, int slot) { return Keys.start().u8(TIDY).pg(pg).u8(slot).toArray(); }

    static byte[] forgetDisk(DiskId disk) { return Keys.start().u8(FORGET_DISK).id128(disk.high(), disk.low()).toArray(); }

    static byte[] forgetLosses() { return Keys.start().u8(FORGET_LOSSES).toArray(); }

    static byte[] forgetCopies() { return Keys.start().u8(FORGET_COPIES).toArray(); }

    /** Leaves a task with a place to the leader, from the beginning even if it is there already. */
    static void beginAnew(RowBatch rows, byte[] task) {
        long steps = rows.get(Family.TASKS, task).map(value -> RowFields.reader(value).i64() + 1).orElse(0L);
        rows.put(Family.TASKS, task, at(steps, Optional.empty()));
    }

    /** Leaves the task to the leader; does nothing if it is there already. */
    static void begin(RowBatch rows, byte[] task) {
        if (rows.get(Family.TASKS, task).isEmpty()) {
            rows.put(Family.TASKS, task, RowFields.ofLong(0));
        }
    }

    static MutationAnswer goOn(Step step, ContinueTask command) throws Refusal {
        byte[] task = command.task().toArray();
        Optional<byte[]> cursor = step.rows().get(Family.TASKS, task);
        if (cursor.isEmpty() || !command.cursor().equals(Bytes.of(cursor.get()))) {
            return new MutationAnswer.Done();
        }
        Optional<byte[]> next = goOn(step, task, cursor.get());
        if (next.isPresent()) {
            step.rows().put(Family.TASKS, task, next.get());
        } else {
            step.rows().delete(Family.TASKS, task);
        }
        return new MutationAnswer.Done();
    }

    /** The task's new value; empty when it is done. */
    private static Optional<byte[]> goOn(Step step, byte[] task, byte[] value) throws Refusal {
        FieldReader in = KeyReader.at(task, KeyReader.GROUP_BYTES);
        int kind = in.u8();
        if (kind != LEFT_COPIES && kind != TIDY && kind != FORGET_LOSSES && kind != FORGET_COPIES) {
            return carryOut(step, task) ? Optional.empty() : Optional.of(RowFields.ofLong(RowFields.toLong(value) + 1));
        }
        FieldReader before = RowFields.reader(value);
        long steps = before.i64();
        Optional<byte[]> behind = before.optional(field -> field.bytes().toArray());
        LeftCopies.Place place = switch (kind) {
            case FORGET_LOSSES -> LostCatalog.forget(step, behind);
            case FORGET_COPIES -> LeftCopies.forgetOld(step, behind);
            default -> goOnWithCopies(step, kind, in, behind);
        };
        return place.done() ? Optional.empty() : Optional.of(at(steps + 1, place.behind()));
    }

    private static LeftCopies.Place goOnWithCopies(Step step, int kind, FieldReader in, Optional<byte[]> behind) {
        PgId pg = in.pg();
        int slot = in.u8();
        return kind == TIDY
                ? LeftCopies.tidy(step, pg, slot, behind)
                : LeftCopies.condemn(step, pg, slot, Fields.getDisk(in), Fields.getIncarnation(in), behind,
                        in.remaining() == 0 ? Optional.empty() : Optional.of(in.blob()));
    }

    private static byte[] at(long steps, Optional<byte[]> behind) {
        return RowFields.writer().i64(steps).optional(behind, FieldWriter::bytes).toArray();
    }

    /**
     * Those to go on with together; clients' commits wait behind all their steps. So of the tasks behind moves only the first of left copies is among them: a lost
     * disk leaves one for each of its groups, and each step of it writes as many rows as a command may. The losses that its deletions make are forgotten meanwhile.
     * Beyond the limit there is the first of each later kind, which a flood of deletions must not hold up.
     */
    static List<MetaReader.PendingTask> pending(Rows rows, int limit) {
        List<MetaReader.PendingTask> tasks = new ArrayList<>();
        byte[] end = Keys.start().u8(FIRST_INDEX_KIND).toArray();
        try (RowCursor cursor = rows.cursor(Family.TASKS, Keys.all(), end)) {
            while (cursor.valid()) {
                tasks.add(new MetaReader.PendingTask(Bytes.of(cursor.key()), Bytes.of(cursor.value())));
                int kind = KeyReader.at(cursor.key(), KeyReader.GROUP_BYTES).u8();
                if (kind == LEFT_COPIES) {
                    cursor.seek(forgetLosses());
                } else if (tasks.size() >= limit) {
                    cursor.seek(Keys.start().u8(kind + 1).toArray());
                } else {
                    cursor.next();
                }
            }
        }
        return tasks;
    }

    private static boolean carryOut(Step step, byte[] task) throws Refusal {
        FieldReader in = KeyReader.at(task, KeyReader.GROUP_BYTES);
        int kind = in.u8();
        return switch (kind) {
            case SWEEP_ANSWERS -> SessionCatalog.sweep(step, Fields.getSession(in));
            case RELEASE -> InstanceRelease.go(step, Fields.getInstance(in));
            case CLEAN_UPLOAD -> UploadCleaning.go(step, Fields.getBucket(in), Fields.getKey(in), in.text());
            case DROP_BUCKET -> UploadCleaning.dropBucket(step, Fields.getBucket(in));
            case FORGET_DISK -> CondemnedCatalog.forget(step, Fields.getDisk(in));
            default -> throw new Refusal(io.objectio.protocol.meta.MetaError.BAD_REQUEST, "task kind " + kind + " is not known");
        };
    }
}
