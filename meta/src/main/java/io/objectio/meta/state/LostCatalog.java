package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.state.ClusterCatalog.Counter;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Mutation.ShardPlaced;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.Fields;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Shards that were on a disk and are not any more: lost there, or deleted there as copies that nothing named. Messages are doubled and late, so
 * "the shard is durable there" may be the word of somebody who looked before that; it is believed only if its sender had seen the loss.
 *
 * <pre>
 * among the tasks : group | 85 | PG 8, blob 16, slot 1 | disk 16 | incarnation 8  ->  number 8     the loss with that number, the last one there
 * state, lost     : number 8 | session 8                                                           losses up to this one are forgotten
 * state, lost-to  : blob 16                                                                        no loss was of a greater blob
 * state, lost-on/DISK : number 8                                                                   its last loss
 * </pre>
 *
 * <p>Each command that loses something has the next number, and a reader of the state is told the last. Of the losses the last thousand to two
 * thousand commands are kept. Who had not seen all of those that are forgotten is not believed of a disk that has lost anything since; a blob of a session that was opened later
 * cannot have been among them, which is what saves the stragglers of new blobs.
 */
final class LostCatalog {
    /** Commands whose losses are kept at least. A rebuild takes seconds, the commands of a whole disk's comparison minutes. */
    static final long KEPT = 1_000;
    /** Rows that a step of forgetting looks at. */
    private static final int MAX_ROWS_PER_STEP = 1_000;
    private static final byte[] FORGOTTEN = Keys.utf8("lost");
    private static final byte[] GREATEST = Keys.utf8("lost-to");

    private record Forgotten(long number, SessionId session) {
        static final Forgotten NONE = new Forgotten(0, new SessionId(0));
    }

    private LostCatalog() {}

    /** The last loss's number. */
    static long last(Rows rows) { return ClusterCatalog.last(rows, Counter.LOSSES); }

    /** A number for the losses of this command. */
    static long next(Step step) {
        long number = ClusterCatalog.next(step.rows(), Counter.LOSSES);
        if (number % KEPT == 0 && number - KEPT > forgotten(step.rows()).number()) {
            forgetUpTo(step, number - KEPT);
        }
        return number;
    }

    /** Something was lost that nobody can list, as no row named it: who looked at the disk before this is not believed any more. */
    static void lostUnseen(Step step, DiskId disk) {
        long number = next(step);
        step.rows().put(Family.STATE, lastOf(disk), RowFields.ofLong(number));
        forgetUpTo(step, number);
    }

    private static byte[] lastOf(DiskId disk) { return Keys.utf8("lost-on/" + disk); }

    private static void forgetUpTo(Step step, long number) {
        step.rows().put(Family.STATE, FORGOTTEN, RowFields.writer().i64(number).i64(SessionCatalog.last(step).value()).toArray());
        TaskCatalog.beginAnew(step.rows(), TaskCatalog.forgetLosses());
    }

    /** A row for each, and two for all of them. */
    static void mark(RowBatch rows, List<ShardId> shards, DiskId disk, Incarnation incarnation, long number) {
        rows.put(Family.STATE, lastOf(disk), RowFields.ofLong(number));
        shards.forEach(shard -> rows.put(Family.TASKS, key(shard, disk, incarnation), RowFields.ofLong(number)));
        shards.stream().map(ShardId::blob).max(Comparator.naturalOrder())
                .filter(last -> greatest(rows).filter(blob -> last.compareTo(blob) <= 0).isEmpty())
                .ifPresent(last -> rows.put(Family.STATE, GREATEST, RowFields.writer().blob(last).toArray()));
    }

    private static Optional<BlobId> greatest(Rows rows) {
        return rows.get(Family.STATE, GREATEST).map(value -> RowFields.reader(value).blob());
    }

    /** Is the word of one who had seen so many losses, that the shard is there, older than its loss, or may it be? */
    static boolean lostSince(Rows rows, ShardId shard, DiskId disk, Incarnation incarnation, long seen) {
        Forgotten forgotten = forgotten(rows);
        boolean mayBeForgotten = seen < forgotten.number()
                && (seen != ShardPlaced.WITH_ITS_BLOB || shard.blob().session().compareTo(forgotten.session()) <= 0)
                && rows.get(Family.STATE, lastOf(disk)).filter(number -> RowFields.toLong(number) > seen).isPresent();
        return mayBeForgotten || (seen < last(rows)
                && rows.get(Family.TASKS, key(shard, disk, incarnation)).filter(number -> RowFields.toLong(number) > seen).isPresent());
    }

    /** Has who had seen so many losses seen all? Then {@link #lostSince} is false for every shard. */
    static boolean allSeen(Rows rows, long seen) {
        return seen >= last(rows) && seen >= forgotten(rows).number();
    }

    /** Did any shard of a blob get lost somewhere that is still known? For the blob of a commit, which is new, one look says no. */
    static boolean any(Rows rows, PgId pg, BlobId blob) {
        Optional<BlobId> greatest = greatest(rows);
        // A state from before that row was kept may have losses without it.
        if (greatest.isEmpty() ? last(rows) == 0 : blob.compareTo(greatest.get()) > 0) {
            return false;
        }
        byte[] prefix = prefix(pg, blob);
        return rows.any(Family.TASKS, prefix, Keys.behind(prefix));
    }

    /** Whoever had seen the loss says that the shard is there again. */
    static void found(RowBatch rows, ShardId shard, DiskId disk, Incarnation incarnation) {
        byte[] key = key(shard, disk, incarnation);
        if (rows.get(Family.TASKS, key).isPresent()) {
            rows.delete(Family.TASKS, key);
        }
    }

    /** How many are remembered, counted as far as limit. */
    static int known(Rows rows, int limit) {
        byte[] all = Keys.start().u8(TaskCatalog.LOST_INDEX).toArray();
        int known = 0;
        try (RowCursor cursor = rows.cursor(Family.TASKS, all, Keys.behind(all))) {
            for (; cursor.valid() && known < limit; cursor.next()) {
                known++;
            }
        }
        return known;
    }

    /** One step of the task that deletes what is forgotten. */
    static LeftCopies.Place forget(Step step, Optional<byte[]> behind) {
        long upTo = forgotten(step.rows()).number();
        byte[] all = Keys.start().u8(TaskCatalog.LOST_INDEX).toArray();
        byte[] last = behind.orElse(all);
        int seen = 0;
        try (RowCursor cursor = step.rows().cursor(Family.TASKS, behind.map(Keys::next).orElse(all), Keys.behind(all))) {
            for (; cursor.valid(); cursor.next()) {
                if (!step.hasRoom() || ++seen > MAX_ROWS_PER_STEP) {
                    return new LeftCopies.Place(Optional.of(last), false);
                }
                last = cursor.key();
                if (RowFields.toLong(cursor.value()) <= upTo) {
                    step.rows().delete(Family.TASKS, last);
                }
            }
        }
        return LeftCopies.Place.DONE;
    }

    private static Forgotten forgotten(Rows rows) {
        return rows.get(Family.STATE, FORGOTTEN).map(value -> {
            FieldReader in = RowFields.reader(value);
            return new Forgotten(in.i64(), Fields.getSession(in));
        }).orElse(Forgotten.NONE);
    }

    private static byte[] prefix(PgId pg, BlobId blob) { return Keys.start().u8(TaskCatalog.LOST_INDEX).pg(pg).blob(blob).toArray(); }

    private static byte[] key(ShardId shard, DiskId disk, Incarnation incarnation) {
        return Keys.start().u8(TaskCatalog.LOST_INDEX).shard(shard).id128(disk.high(), disk.low()).i64(incarnation.value()).toArray();
    }
}
