package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Mutation.BlobRef;
import io.objectio.protocol.meta.Mutation.GiveUpBlobs;
import io.objectio.protocol.meta.Mutation.ShardsDeleted;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Shards that may be deleted. Condemning is final: no commit that names such a blob is accepted.
 *
 * <p>A row carries the last session that was open when it was condemned. A shard may be deleted at once, but its row goes only with a deletion after
 * all those sessions have ended: until then a late write could bring the shard back, and it is deleted once more at the end. A condemned blob's own
 * row goes with the last of its marks.
 *
 * <p>A copy of a blob that stays may be wanted on that disk again, when the disk that it was left for is lost. Between the two deletions no list of
 * what to delete names it, so whoever made it anew after the first one ends the mark:
 *
 * <pre>
 * from      event                                                      to
 * -         condemned                                                  doomed (listed)
 * doomed    deleted, sessions still open                               deleted (not listed)
 * doomed    deleted, sessions have ended                               -
 * deleted   the sessions end                                           deleted (listed)
 * deleted   placed by one who had seen the deletion, not listed        -
 * deleted   deleted, sessions have ended                               -
 * </pre>
 *
 * <p>Beside the rows by blob (FORMATS) there are two indexes by disk among the tasks, one for each step, so that neither is found behind the other:
 *
 * <pre>
 * doomed  : group | 82 | disk 16 | PG 8, blob 16, slot 1 | incarnation 8               to be deleted
 * deleted : group | 83 | disk 16 | session 8 | PG 8, blob 16, slot 1 | incarnation 8   to be deleted once more when that session and all before it ended
 * </pre>
 */
final class CondemnedCatalog {
    private CondemnedCatalog() {}

    /** Value of the row by blob. */
    private record Mark(SessionId session, boolean deleted) {
        byte[] toBytes() { return RowFields.writer().i64(session.value()).bool(deleted).toArray(); }

        static Mark of(byte[] value) {
            FieldReader in = RowFields.reader(value);
            return new Mark(Fields.getSession(in), in.bool());
        }
    }

    /** Condemns the shards of blobs that no row names; a blob with a row was committed after all and stays. */
    static MutationAnswer giveUp(Step step, GiveUpBlobs command) throws Refusal {
        SessionId last = SessionCatalog.last(step);
        for (BlobRef ref : command.blobs()) {
            Refusal.badUnless(ref.disks().size() <= 256, () -> "blob " + ref.blob() + " names " + ref.disks().size() + " disks");
            if (BlobCatalog.find(step.rows(), ref.pg(), ref.blob()).isPresent()) {
                continue;
            }
            for (int index = 0; index < ref.disks().size(); index++) {
                mark(step.rows(), new ShardId(ref.pg(), ref.blob(), index), ref.disks().get(index), last);
            }
        }
        return new MutationAnswer.Done();
    }

    /** Marks the shard on the disk as it is now; does nothing for a disk that has no row any more. */
    static void mark(RowBatch rows, ShardId shard, DiskId disk, SessionId last) {
        PlacementCatalog.disk(rows, disk).ifPresent(row -> mark(rows, shard, disk, row.incarnation(), last));
    }

    /** A mark that is there begins anew. */
    private static void mark(RowBatch rows, ShardId shard, DiskId disk, Incarnation incarnation, SessionId last) {
        rows.get(Family.CONDEMNED, Keys.condemned(shard.pg(), shard.blob(), shard.index(), disk, incarnation)).map(Mark::of)
                .ifPresent(before -> rows.delete(Family.TASKS, index(before, shard, disk, incarnation)));
        put(rows, shard, disk, incarnation, new Mark(last, false));
    }

    /**
     * The shards are gone from the disk; so are those of its earlier lives. Where the blob stays (the copy was one too many) that is a loss like any
     * other: a late word that the shard is there must not be believed.
     */
    static MutationAnswer deleted(Step step, ShardsDeleted command) {
        RowBatch rows = step.rows();
        List<ShardId> lost = new ArrayList<>();
        Optional<SessionId> oldest = SessionCatalog.oldestOpen(rows);
        for (ShardId shard : command.shards()) {
            byte[] prefix = Keys.condemned(shard.pg(), shard.blob(), shard.index(), command.disk());
            boolean gone = false;
            boolean first = false;
            try (RowCursor cursor = rows.cursor(Family.CONDEMNED, prefix, Keys.behind(prefix))) {
                for (; cursor.valid(); cursor.next()) {
                    Incarnation incarnation = Fields.getIncarnation(KeyReader.at(cursor.key(), prefix.length));
                    Mark mark = Mark.of(cursor.value());
                    if (incarnation.compareTo(command.incarnation()) > 0) {
                        continue;
                    }
                    if (passed(mark, oldest)) {
                        rows.delete(Family.CONDEMNED, cursor.key());
                        rows.delete(Family.TASKS, index(mark, shard, command.disk(), incarnation));
                        gone = true;
                    } else if (!mark.deleted()) {
                        first = true;
                        rows.delete(Family.TASKS, index(mark, shard, command.disk(), incarnation));
                        put(rows, shard, command.disk(), incarnation, new Mark(mark.session(), true));
                    }
                }
            }
            boolean stays = (gone || first) && BlobCatalog.findKept(rows, shard.pg(), shard.blob()).isPresent();
            if (stays) {
                lost.add(shard);
            } else if (gone) {
                forgetBlob(rows, shard.pg(), shard.blob());
            }
        }
        if (!lost.isEmpty()) {
            LostCatalog.mark(rows, lost, command.disk(), command.incarnation(), LostCatalog.next(step));
        }
        return new MutationAnswer.Done();
    }

    /** The disk was removed: what was to be deleted there is nobody's any more. True when nothing is left of it. */
    static boolean forget(Step step, DiskId disk) {
        RowBatch rows = step.rows();
        for (int kind : List.of(TaskCatalog.DOOMED_INDEX, TaskCatalog.DELETED_INDEX)) {
            byte[] prefix = index(kind, disk).toArray();
            int shardAt = prefix.length + (kind == TaskCatalog.DELETED_INDEX ? Long.BYTES : 0);
            try (RowCursor cursor = rows.cursor(Family.TASKS, prefix, Keys.behind(prefix))) {
                for (; cursor.valid(); cursor.next()) {
                    if (!step.hasRoom()) {
                        return false;
                    }
                    FieldReader in = KeyReader.at(cursor.key(), shardAt);
                    ShardId shard = in.shard();
                    rows.delete(Family.CONDEMNED,
                            Keys.condemned(shard.pg(), shard.blob(), shard.index(), disk, Fields.getIncarnation(in)));
                    rows.delete(Family.TASKS, cursor.key());
                    forgetBlob(rows, shard.pg(), shard.blob());
                }
            }
        }
        return true;
    }

    /** Takes the mark of that row away if it is of an earlier generation, and its blob stays. */
    static void forgetIfOld(Step step, byte[] key, byte[] value) {
        FieldReader in = KeyReader.at(key, KeyReader.GROUP_BYTES);
        ShardId shard = in.shard();
        Mark mark = Mark.of(value);
        if (mark.session().generation() < step.generation() && BlobCatalog.findKept(step.rows(), shard.pg(), shard.blob()).isPresent()) {
            DiskId disk = Fields.getDisk(in);
            remove(step.rows(), shard, disk, Map.of(Fields.getIncarnation(in), mark));
        }
    }

    /** The row of a condemned blob goes when no shard of it is marked any more. */
    private static void forgetBlob(RowBatch rows, PgId pg, BlobId blob) {
        byte[] prefix = Keys.blob(pg, blob);
        boolean condemned = BlobCatalog.find(rows, pg, blob).filter(record -> record.life() == BlobRecord.Life.CONDEMNED).isPresent();
        if (condemned && !rows.any(Family.CONDEMNED, prefix, Keys.behind(prefix))) {
            rows.delete(Family.BLOBS, prefix);
        }
    }

    /** No disk has anything to delete, now or later: each heartbeat asks for it. */
    static boolean isEmpty(Rows rows) {
        byte[] from = Keys.start().u8(TaskCatalog.DOOMED_INDEX).toArray();
        return !rows.any(Family.TASKS, from, Keys.behind(Keys.start().u8(TaskCatalog.DELETED_INDEX).toArray()));
    }

    /** Shards that the disk should delete now: those not deleted yet, and for the last time those whose sessions have all ended. None before old marks are sorted out. */
    static List<ShardId> find(Rows rows, DiskId disk, int limit) {
        List<ShardId> shards = new ArrayList<>();
        if (rows.get(Family.TASKS, TaskCatalog.forgetCopies()).isPresent()) {
            return shards;
        }
        byte[] doomed = index(TaskCatalog.DOOMED_INDEX, disk).toArray();
        take(rows, doomed, Keys.behind(doomed), doomed.length, limit, shards);
        byte[] deleted = index(TaskCatalog.DELETED_INDEX, disk).toArray();
        Optional<SessionId> oldest = SessionCatalog.oldestOpen(rows);
        byte[] end = oldest.map(session -> index(TaskCatalog.DELETED_INDEX, disk).i64(session.value()).toArray())
                .orElse(Keys.behind(deleted));
        take(rows, deleted, end, deleted.length + Long.BYTES, limit, shards);
        return shards;
    }

    private static void take(Rows rows, byte[] from, byte[] end, int shardAt, int limit, List<ShardId> shards) {
        try (RowCursor cursor = rows.cursor(Family.TASKS, from, end)) {
            for (; cursor.valid() && shards.size() < limit; cursor.next()) {
                shards.add(KeyReader.at(cursor.key(), shardAt).shard());
            }
        }
    }

    /** Nothing names this copy any more: it may be deleted. */
    static void condemn(Step step, ShardId shard, DiskId disk, Incarnation incarnation) {
        mark(step.rows(), shard, disk, incarnation, SessionCatalog.last(step));
    }

    static boolean marked(Rows rows, ShardId shard, DiskId disk) {
        byte[] prefix = Keys.condemned(shard.pg(), shard.blob(), shard.index(), disk);
        return rows.any(Family.CONDEMNED, prefix, Keys.behind(prefix));
    }

    /** Those of the blobs whose shard of that index is {@link #marked} on the disk. One cursor for all, and at most two moves of it for each. */
    static Set<BlobId> markedAmong(Rows rows, PgId pg, List<BlobId> blobs, int index, DiskId disk) {
        Set<BlobId> marked = new HashSet<>();
        if (blobs.isEmpty()) {
            return marked;
        }
        List<BlobId> rising = blobs.stream().sorted().toList();
        byte[] end = Keys.behind(Keys.blob(pg, rising.getLast()));
        try (RowCursor cursor = rows.cursor(Family.CONDEMNED, Keys.blob(pg, rising.getFirst()), end)) {
            for (int i = 0; i < rising.size() && cursor.valid(); i++) {
                BlobId blob = rising.get(i);
                byte[] prefix = Keys.condemned(pg, blob, index, disk);
                if (standsBefore(cursor, prefix)) {
                    cursor.next();
                }
                if (standsBefore(cursor, prefix)) {
                    cursor.seek(prefix);
                }
                if (standsBefore(cursor, Keys.behind(prefix))) {
                    marked.add(blob);
                }
            }
        }
        return marked;
    }

    private static boolean standsBefore(RowCursor cursor, byte[] key) {
        return cursor.valid() && Arrays.compareUnsigned(cursor.key(), key) < 0;
    }

    /** May the disk be about to delete that shard? Then it counts for nothing there. */
    static boolean doomed(Rows rows, ShardId shard, DiskId disk) {
        Map<Incarnation, Mark> marks = marks(rows, shard, disk);
        return !marks.isEmpty() && doomed(marks, SessionCatalog.oldestOpen(rows));
    }

    private static boolean doomed(Map<Incarnation, Mark> marks, Optional<SessionId> oldest) {
        return marks.values().stream().anyMatch(mark -> !mark.deleted() || passed(mark, oldest));
    }

    /** The shard is wanted on that disk again, and is there anew: it is not to be deleted once more. Only where it is not {@link #doomed}. */
    static void wanted(RowBatch rows, ShardId shard, DiskId disk) {
        remove(rows, shard, disk, marks(rows, shard, disk));
    }

    /** Takes the shard on that disk for good if it is not {@link #doomed}; what was to be deleted once more is not. False: it counts for nothing. */
    static boolean reclaimed(RowBatch rows, ShardId shard, DiskId disk, Optional<SessionId> oldestOpen) {
        Map<Incarnation, Mark> marks = marks(rows, shard, disk);
        if (doomed(marks, oldestOpen)) {
            return false;
        }
        remove(rows, shard, disk, marks);
        return true;
    }

    /** Of each life of the disk. */
    private static Map<Incarnation, Mark> marks(Rows rows, ShardId shard, DiskId disk) {
        byte[] prefix = Keys.condemned(shard.pg(), shard.blob(), shard.index(), disk);
        Map<Incarnation, Mark> marks = new TreeMap<>();
        try (RowCursor cursor = rows.cursor(Family.CONDEMNED, prefix, Keys.behind(prefix))) {
            for (; cursor.valid(); cursor.next()) {
                marks.put(Fields.getIncarnation(KeyReader.at(cursor.key(), prefix.length)), Mark.of(cursor.value()));
            }
        }
        return marks;
    }

    private static void remove(RowBatch rows, ShardId shard, DiskId disk, Map<Incarnation, Mark> marks) {
        marks.forEach((incarnation, mark) -> {
            rows.delete(Family.TASKS, index(mark, shard, disk, incarnation));
            rows.delete(Family.CONDEMNED, Keys.condemned(shard.pg(), shard.blob(), shard.index(), disk, incarnation));
        });
    }

    private static boolean passed(Mark mark, Optional<SessionId> oldestOpen) {
        return oldestOpen.isEmpty() || oldestOpen.get().compareTo(mark.session()) > 0;
    }

    private static void put(RowBatch rows, ShardId shard, DiskId disk, Incarnation incarnation, Mark mark) {
        rows.put(Family.CONDEMNED, Keys.condemned(shard.pg(), shard.blob(), shard.index(), disk, incarnation), mark.toBytes());
        rows.put(Family.TASKS, index(mark, shard, disk, incarnation), RowFields.writer().toArray());
    }

    private static byte[] index(Mark mark, ShardId shard, DiskId disk, Incarnation incarnation) {
        FieldWriter out = mark.deleted()
                ? index(TaskCatalog.DELETED_INDEX, disk).i64(mark.session().value())
                : index(TaskCatalog.DOOMED_INDEX, disk);
        return out.shard(shard).i64(incarnation.value()).toArray();
    }

    private static FieldWriter index(int kind, DiskId disk) { return Keys.start().u8(kind).id128(disk.high(), disk.low()); }
}
