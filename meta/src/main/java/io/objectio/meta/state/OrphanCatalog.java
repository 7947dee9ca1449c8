package io.objectio.meta.state;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.CondemnOrphans;
import io.objectio.meta.command.Command.Orphan;
import io.objectio.meta.state.ClusterCatalog.Counter;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Shards on disks that nothing needs, and their condemnation.
 *
 * <pre>
 * the shard's blob                                                         the shard is
 * has no row; its session was given out here and has ended                 an orphan: no commit can name it any more
 * has no row; its session is open, or is not known to have been            none: it may be on its way, or the metadata forgot it
 * is CONDEMNED                                                             an orphan, where no mark names this copy (it came late)
 * is there, the row names this disk, or the slot moves                     none
 * is there, and this shard is MISSING, or where it should be is not there  none: this copy may be needed
 * is there, and this shard is somewhere else that is there                 one copy too many
 * </pre>
 *
 * <p>How much of the first and second kind was condemned of a disk within a day is kept: {@code state, orphans/DISK : since, ms 8 | bytes 8}.
 */
final class OrphanCatalog {
    /** The cap is for so long. */
    private static final Duration DAY = Duration.ofHours(24);

    private OrphanCatalog() {}

    /** Those of the shards on the disk that nothing needs. Copies too many of groups that are under repair are left alone; repairing is asked about no others. */
    static List<ShardId> find(Rows rows, DiskId disk, List<ShardId> shards, Predicate<PgId> repairing) {
        SessionId last = lastSession(rows);
        List<ShardId> orphans = new ArrayList<>();
        for (ShardId shard : shards) {
            if (orphan(rows, last, shard, disk, repairing)) {
                orphans.add(shard);
            }
        }
        return orphans;
    }

    /** Bytes of the disk that were condemned as orphans within a day before that time. */
    static long condemnedBytes(Rows rows, DiskId disk, Instant time) {
        return rows.get(Family.STATE, key(disk)).map(value -> {
            FieldReader in = RowFields.reader(value);
            return Instant.ofEpochMilli(in.i64()).plus(DAY).isAfter(time) ? in.i64() : 0L;
        }).orElse(0L);
    }

    /** Each shard is judged once more, at this command's own index; none is condemned if those of blobs without row would pass the day's cap. */
    static MutationAnswer condemn(Step step, CondemnOrphans command) throws Refusal {
        RemovalSwitch.require(step);
        RowBatch rows = step.rows();
        Optional<DiskRow> disk = PlacementCatalog.disk(rows, command.disk()).filter(row -> row.incarnation().equals(command.incarnation()));
        if (disk.isEmpty()) {
            return new MutationAnswer.Done();
        }
        SessionId last = lastSession(rows);
        List<Orphan> orphans = command.shards().stream().filter(one -> orphan(rows, last, one.shard(), command.disk(), _ -> false))
                .toList();
        long before = condemnedBytes(rows, command.disk(), step.time());
        long more = orphans.stream().filter(one -> BlobCatalog.find(rows, one.shard().pg(), one.shard().blob()).isEmpty())
                .mapToLong(Orphan::bytes).sum();
        long bytes = before + more;
        if (more > 0 && bytes > command.capBytes()) {
            throw new Refusal(MetaError.REMOVAL_STOPPED, "orphans of disk " + command.disk() + " would be " + bytes
                    + " bytes in a day, at most " + command.capBytes() + " go by themselves");
        }
        if (more > 0) {
            Instant since = before == 0 ? step.time() : since(rows, command.disk());
            rows.put(Family.STATE, key(command.disk()), RowFields.writer().i64(since.toEpochMilli()).i64(bytes).toArray());
        }
        orphans.forEach(one -> CondemnedCatalog.condemn(step, one.shard(), command.disk(), command.incarnation()));
        return new MutationAnswer.Done();
    }

    private static boolean orphan(Rows rows, SessionId last, ShardId shard, DiskId disk, Predicate<PgId> repairing) {
        if (CondemnedCatalog.marked(rows, shard, disk)) {
            return false;
        }
        if (BlobCatalog.findKept(rows, shard.pg(), shard.blob()).isPresent()) {
            return oneTooMany(rows, shard, disk) && !repairing.test(shard.pg());
        }
        SessionId session = shard.blob().session();
        return session.compareTo(last) <= 0 && SessionCatalog.find(rows, session).filter(SessionRow::open).isEmpty();
    }

    private static boolean oneTooMany(Rows rows, ShardId shard, DiskId disk) {
        Optional<PgRow> pg = PlacementCatalog.pg(rows, shard.pg()).filter(row -> shard.index() < row.slots().size());
        if (pg.isEmpty()) {
            return false;
        }
        List<ShardException> exceptions = BlobCatalog.exceptions(rows, shard.pg(), shard.blob());
        Slot slot = pg.get().slots().get(shard.index());
        if (slot.moving() || ShardHomes.named(pg.get(), exceptions, shard.index(), disk)) {
            return false;
        }
        Optional<ShardException> exception = ShardHomes.of(exceptions, shard.index());
        if (exception.isEmpty()) {
            return SlotMoves.there(rows, slot.current());
        }
        Optional<Elsewhere> at = exception.get().elsewhere();
        return at.isPresent() && SlotMoves.there(rows, at.get().disk())
                && ShardJudge.durable(rows, at.get().disk(), at.get().incarnation());
    }

    private static SessionId lastSession(Rows rows) {
        int generation = ClusterCatalog.find(rows).map(ClusterCatalog.Identity::generation).orElse(0);
        return SessionId.of(generation, ClusterCatalog.last(rows, Counter.SESSION));
    }

    private static Instant since(Rows rows, DiskId disk) {
        return rows.get(Family.STATE, key(disk)).map(value -> Instant.ofEpochMilli(RowFields.reader(value).i64())).orElse(Instant.EPOCH);
    }

    static void forget(RowBatch rows, DiskId disk) { rows.delete(Family.STATE, key(disk)); }

    private static byte[] key(DiskId disk) { return Keys.utf8("orphans/" + disk); }
}
