package io.objectio.meta.state;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ShardId;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation.ShardPlaced;
import io.objectio.protocol.meta.Mutation.ShardReplaced;
import io.objectio.protocol.meta.Mutation.ShardsLost;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.List;
import java.util.Optional;

/** Single shards that came to a disk, or are not there any more. What cannot be taken over stays as it is. */
final class ShardPlacing {
    private ShardPlacing() {}

    /**
     * A straggler of a commit, or a rebuilt or moved shard.
     *
     * <pre>
     * exception row                    disk                              then
     * none                             any                               nothing: the shard is where it belongs
     * MISSING                          any                               the row of that place, if any
     * one that may lack it, or is away any                               the row of that place; the other copy is condemned
     * a disk that has it               that one                          no row, where it has become the place of the slot
     *                                  the one that the slot is on       the row of that place; the other copy is condemned
     *                                  the same, and it is away          STALE
     *                                  any other                         nothing; this copy is condemned
     * </pre>
     *
     * What the disk lost since the sender looked is not there: nothing.
     */
    static MutationAnswer placed(Step step, ShardPlaced command) throws Refusal {
        Rows rows = step.rows();
        ShardId shard = command.shard();
        Optional<PgRow> found = believed(rows, command);
        if (found.isEmpty()) {
            return new MutationAnswer.Done();
        }
        PgRow pg = found.get();
        List<ShardException> exceptions = BlobCatalog.exceptions(rows, shard.pg(), shard.blob());
        Optional<ShardException> known = ShardHomes.of(exceptions, shard.index());
        if (known.isEmpty() || ShardHomes.holdsAnother(rows, pg, exceptions, shard, command.disk())) {
            return new MutationAnswer.Done();
        }
        Optional<ShardException> row = ShardHomes.row(pg, shard.blob(), shard.index(), command.disk(), command.incarnation());
        Optional<Elsewhere> before = known.get().elsewhere();
        if (before.isPresent() && !before.get().disk().equals(command.disk())) {
            boolean kept = ShardJudge.durable(rows, before.get().disk(), before.get().incarnation())
                    && SlotMoves.there(rows, before.get().disk());
            boolean home = pg.slots().get(shard.index()).current().equals(command.disk());
            if (kept && !home) {
                condemnUnlessNamed(step, pg, exceptions, shard, command.disk(), command.incarnation());
                return new MutationAnswer.Done();
            }
            if (kept && !SlotMoves.there(rows, command.disk())) {
                throw new Refusal(MetaError.STALE, "disk " + command.disk() + " is away: " + shard + " stays where it can be read");
            }
            taken(step, command);
            BlobCatalog.setException(step.rows(), pg, shard.blob(), shard.index(), row);
            condemnUnlessNamed(step, pg, BlobCatalog.exceptions(rows, shard.pg(), shard.blob()), shard, before.get().disk(),
                    before.get().incarnation());
            return new MutationAnswer.Done();
        }
        taken(step, command);
        BlobCatalog.setException(step.rows(), pg, shard.blob(), shard.index(), row);
        return new MutationAnswer.Done();
    }

    /** The old copy is condemned unless a slot names its disk: then it is overwritten when the shard goes home, or removed at the end of a move. */
    static MutationAnswer replaced(Step step, ShardReplaced command) throws Refusal {
        Rows rows = step.rows();
        ShardPlaced placed = command.placed();
        ShardId shard = placed.shard();
        PgRow pg = believed(rows, placed).filter(_ -> SlotMoves.there(rows, placed.disk()))
                .orElseThrow(() -> new Refusal(MetaError.STALE, shard + " may not be on disk " + placed.disk() + " any more"));
        List<ShardException> exceptions = BlobCatalog.exceptions(rows, shard.pg(), shard.blob());
        Optional<ShardException> known = ShardHomes.of(exceptions, shard.index());
        Optional<Elsewhere> before = known.flatMap(ShardException::elsewhere);
        Optional<DiskId> place = known.isPresent()
                ? before.map(Elsewhere::disk)
                : Optional.of(pg.slots().get(shard.index()).home(shard.blob()));
        if (place.equals(Optional.of(placed.disk()))) {
            return new MutationAnswer.Done();
        }
        if (!place.equals(Optional.of(command.from())) || ShardHomes.holdsAnother(rows, pg, exceptions, shard, placed.disk())) {
            throw new Refusal(MetaError.STALE,
                    shard + " has left disk " + command.from() + ", or disk " + placed.disk() + " has another shard of its blob");
        }
        taken(step, placed);
        BlobCatalog.setException(step.rows(), pg, shard.blob(), shard.index(),
                ShardHomes.row(pg, shard.blob(), shard.index(), placed.disk(), placed.incarnation()));
        before.ifPresent(old -> condemnUnlessNamed(step, pg, BlobCatalog.exceptions(rows, shard.pg(), shard.blob()), shard, old.disk(),
                old.incarnation()));
        return new MutationAnswer.Done();
    }

    /** The shard's group; empty if its blob is gone or the disk may not have it. */
    private static Optional<PgRow> believed(Rows rows, ShardPlaced command) throws Refusal {
        ShardId shard = command.shard();
        Optional<PgRow> found = PlacementCatalog.pg(rows, shard.pg()).filter(row -> shard.index() < row.slots().size());
        Optional<BlobRecord> record = BlobCatalog.findKept(rows, shard.pg(), shard.blob());
        if (found.isEmpty() || record.isEmpty() || !ShardJudge.durable(rows, command.disk(), command.incarnation())
                || LostCatalog.lostSince(rows, shard, command.disk(), command.incarnation(), command.lossesSeen())) {
            return Optional.empty();
        }
        if (CondemnedCatalog.doomed(rows, shard, command.disk())) {
            throw new Refusal(MetaError.STALE, "an older copy of " + shard + " is to be deleted on disk " + command.disk()
                    + ", and this one with it: bring it there again afterwards");
        }
        return found;
    }

    private static void taken(Step step, ShardPlaced command) {
        LostCatalog.found(step.rows(), command.shard(), command.disk(), command.incarnation());
        CondemnedCatalog.wanted(step.rows(), command.shard(), command.disk());
        DamagedCatalog.madeAnew(step.rows(), command.shard());
    }

    /** Each shard's row names the place that is left, or MISSING. Also what nothing has there is remembered: somebody may be about to say so. */
    static MutationAnswer lost(Step step, ShardsLost command) {
        LossChanges losses = new LossChanges();
        if (PlacementCatalog.disk(step.rows(), command.disk()).filter(row -> row.incarnation().equals(command.incarnation())).isPresent()) {
            if (!command.shards().isEmpty()) {
                LostCatalog.mark(step.rows(), command.shards(), command.disk(), command.incarnation(), LostCatalog.next(step));
            }
            for (ShardId shard : command.shards()) {
                Optional<PgRow> pg = PlacementCatalog.pg(step.rows(), shard.pg()).filter(row -> shard.index() < row.slots().size());
                if (pg.isPresent() && BlobCatalog.findKept(step.rows(), shard.pg(), shard.blob()).isPresent()) {
                    lost(step, losses, pg.get(), shard, command);
                }
            }
        }
        losses.write(step.rows());
        return new MutationAnswer.Done();
    }

    private static void lost(Step step, LossChanges losses, PgRow pg, ShardId shard, ShardsLost command) {
        BlobId blob = shard.blob();
        Slot slot = pg.slots().get(shard.index());
        Optional<ShardException> known = ShardHomes.of(BlobCatalog.exceptions(step.rows(), shard.pg(), blob), shard.index());
        Optional<ShardException> now;
        if (known.isPresent()) {
            Optional<Elsewhere> at = known.get().elsewhere();
            if (at.isEmpty() || !at.get().disk().equals(command.disk()) || !at.get().incarnation().equals(command.incarnation())) {
                return;
            }
            now = Optional.of(ShardHomes.missing(shard.index()));
        } else if (!slot.moving()) {
            if (!slot.current().equals(command.disk())) {
                return;
            }
            now = Optional.of(ShardHomes.missing(shard.index()));
        } else if (slot.settled(blob)) {
            if (!slot.names(command.disk())) {
                return;
            }
            DiskId other = slot.current().equals(command.disk()) ? slot.previous().orElseThrow() : slot.current();
            now = Optional.of(onlyOn(step.rows(), shard.index(), other));
        } else {
            if (!slot.home(blob).equals(command.disk())) {
                return;
            }
            now = Optional.of(ShardHomes.missing(shard.index()));
        }
        BlobCatalog.setException(step.rows(), losses, pg, blob, shard.index(), now);
    }

    /** The row of a shard that is on that disk alone; MISSING where no such disk is known. */
    static ShardException onlyOn(Rows rows, int index, DiskId disk) {
        return new ShardException(index, PlacementCatalog.disk(rows, disk).map(row -> new Elsewhere(row.id(), row.incarnation())));
    }

    /** A copy that nothing says is there may go, once its disk is. */
    private static void condemnUnlessNamed(Step step, PgRow pg, List<ShardException> exceptions, ShardId shard, DiskId disk,
            Incarnation incarnation) {
        boolean sameLife = PlacementCatalog.disk(step.rows(), disk).map(DiskRow::incarnation).filter(incarnation::equals).isPresent();
        if (sameLife && !ShardHomes.named(pg, exceptions, shard.index(), disk)) {
            CondemnedCatalog.condemn(step, shard, disk, incarnation);
        }
    }
}
