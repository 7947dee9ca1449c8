package io.objectio.meta.state;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.BeginMove;
import io.objectio.meta.command.Command.CancelMove;
import io.objectio.meta.command.Command.EndMove;
import io.objectio.meta.command.Command.RetargetMove;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation.SlotAdvanced;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Moves of slots from one disk to another (see {@link Slot} for what a moving slot says of its blobs).
 *
 * <pre>
 * slot                      event                                        slot
 * at rest on A              BeginMove A, B                               A to B, nothing settled
 * A to B                    SlotAdvanced ..to (several)                  A to B, settled to
 * A to B                    EndMove, B is there, all blobs settled       at rest on B; A's copies are condemned
 *                           or exceptions
 * A to B                    RetargetMove B, C, B is lost or A is there   A to C, nothing settled; B's copies are condemned if A is there.
 *                           (see mayForget)
 * A to B                    CancelMove, A not FAILED                     at rest on A; B's copies are condemned
 * at rest on A              A comes back with a new incarnation          NOWHERE to A, nothing settled
 * A to B                    A comes back with a new incarnation          NOWHERE to B
 * A to B                    B comes back with a new incarnation          A to B, nothing settled
 * </pre>
 *
 * All but SlotAdvanced raise the epoch of the group and the map's. No transition looks at more blobs than a command may: what only B has is named by exception
 * rows, and all that is settled A still has, as its copies are condemned only after the end. What becomes of the copies goes by a task
 * ({@link LeftCopies}).
 */
final class SlotMoves {
    /** Blobs behind the cursor that an EndMove looks at; with more of them the move goes on by advances. */
    private static final int MAX_BLOBS_AT_END = 1_000;

    private SlotMoves() {}

    static MutationAnswer begin(Step step, BeginMove command) {
        Optional<PgRow> pg = at(step.rows(), command.pg(), command.pgEpoch(), command.slot(), Slot.of(command.from()))
                .filter(row -> !row.names(command.to()) && PlacementCatalog.disk(step.rows(), command.to()).isPresent());
        pg.ifPresent(row -> put(step, row, command.slot(), Slot.moving(command.from(), command.to())));
        return new MutationAnswer.Done();
    }

    static MutationAnswer retarget(Step step, RetargetMove command) {
        Optional<PgRow> pg = moving(step.rows(), command.pg(), command.pgEpoch(), command.slot())
                .filter(row -> row.slots().get(command.slot()).current().equals(command.from()))
                .filter(row -> mayForget(step.rows(), row, command.slot()))
                .filter(row -> !row.names(command.to()) && PlacementCatalog.disk(step.rows(), command.to()).isPresent());
        if (pg.isPresent()) {
            Slot before = pg.get().slots().get(command.slot());
            CountCatalog.clearSettled(step.rows(), command.pg(), command.slot());
            put(step, pg.get(), command.slot(), new Slot(command.to(), before.previous(), Optional.empty()));
            if (before.previous().filter(disk -> there(step.rows(), disk)).isPresent()) {
                leave(step, pg.get(), command.slot(), command.from());
            } else {
                TaskCatalog.beginAnew(step.rows(), TaskCatalog.tidyExceptions(command.pg(), command.slot()));
            }
        }
        return new MutationAnswer.Done();
    }

    static MutationAnswer end(Step step, EndMove command) {
        Optional<PgRow> pg = at(step.rows(), command.pg(), command.pgEpoch(), command.slot(), command.current(), command.previous())
                .filter(row -> there(step.rows(), command.current()) && complete(step.rows(), row, command.slot()));
        if (pg.isPresent()) {
            rest(step, pg.get(), command.slot(), command.current(), command.previous());
        }
        return new MutationAnswer.Done();
    }

    static MutationAnswer cancel(Step step, CancelMove command) {
        Optional<PgRow> pg = at(step.rows(), command.pg(), command.pgEpoch(), command.slot(), command.current(), command.previous())
                .filter(_ -> PlacementCatalog.disk(step.rows(), command.previous()).filter(disk -> disk.state() != DiskState.FAILED)
                        .isPresent());
        if (pg.isPresent()) {
            rest(step, pg.get(), command.slot(), command.previous(), command.current());
        }
        return new MutationAnswer.Done();
    }

    /** Is every blob of the group on the slot's current disk, or an exception? False too where that is too much to look at. */
    static boolean complete(Rows rows, PgRow pg, int slot) {
        Slot moving = pg.slots().get(slot);
        byte[] all = Keys.pg(pg.id());
        byte[] from = moving.settled().map(blob -> Keys.next(Keys.blob(pg.id(), blob))).orElse(all);
        int seen = 0;
        try (RowCursor cursor = rows.cursor(Family.BLOBS, from, Keys.behind(all))) {
            for (; cursor.valid(); cursor.next()) {
                BlobId blob = KeyReader.at(cursor.key(), all.length).blob();
                boolean counts = BlobRecord.of(cursor.value()).life() != BlobRecord.Life.CONDEMNED;
                boolean exception = counts && rows.get(Family.EXCEPTIONS, Keys.exception(pg.id(), blob, slot)).isPresent();
                if ((counts && !exception) || ++seen > MAX_BLOBS_AT_END) {
                    return false;
                }
            }
        }
        return true;
    }

    static MutationAnswer advanced(Step step, SlotAdvanced command) throws Refusal {
        RowBatch rows = step.rows();
        PgRow pg = moving(rows, command.pg(), command.pgEpoch(), command.slot()).filter(row -> {
            Slot slot = row.slots().get(command.slot());
            return slot.current().equals(command.target()) && slot.settled().equals(command.from())
                    && ShardJudge.durable(rows, command.target(), command.incarnation());
        }).orElseThrow(() -> new Refusal(MetaError.STALE, "slot " + command.slot() + " of " + command.pg()
                + " is not in this move any more, or not at this blob: now " + describe(rows, command.pg(), command.slot())));
        Slot slot = pg.slots().get(command.slot());
        PgRow after = pg.with(command.slot(), new Slot(slot.current(), slot.previous(), Optional.of(command.to())), pg.epoch());
        Set<BlobId> placed = new HashSet<>(command.placed());
        LossChanges losses = new LossChanges();
        byte[] all = Keys.pg(pg.id());
        byte[] from = command.from().map(blob -> Keys.next(Keys.blob(pg.id(), blob))).orElse(all);
        boolean excepted = BlobCatalog.anyException(rows, pg.id(), command.from(), command.to());
        Set<BlobId> marked = CondemnedCatalog.markedAmong(rows, pg.id(), command.placed(), command.slot(), command.target());
        Advance advance = new Advance(command, pg, after, excepted, LostCatalog.allSeen(rows, command.lossesSeen()), marked,
                SessionCatalog.oldestOpen(rows));
        int walked = 0;
        try (RowCursor cursor = rows.cursor(Family.BLOBS, from, Keys.next(Keys.blob(pg.id(), command.to())))) {
            for (; cursor.valid(); cursor.next()) {
                Refusal.badUnless(++walked <= SlotAdvanced.MAX_BLOBS_WALKED, () -> "more than " + SlotAdvanced.MAX_BLOBS_WALKED
                        + " blobs of " + pg.id() + " are behind " + command.from() + " up to " + command.to() + ": advance by fewer");
                BlobId blob = KeyReader.at(cursor.key(), all.length).blob();
                BlobRecord record = BlobRecord.of(cursor.value());
                if (record.life() != BlobRecord.Life.CONDEMNED) {
                    pass(rows, losses, advance, blob, record, placed.contains(blob));
                }
            }
        }
        losses.write(rows);
        PlacementCatalog.putCursor(step, after);
        return new MutationAnswer.Done();
    }

    /**
     * What is looked up once for all blobs.
     *
     * @param excepted whether any of the blobs that it passes has an exception
     * @param upToDate whether its sender had seen every loss
     * @param marked   those placed whose shard is condemned on the target
     */
    private record Advance(SlotAdvanced command, PgRow before, PgRow after, boolean excepted, boolean upToDate, Set<BlobId> marked,
            Optional<SessionId> oldestOpen) {}

    /** The cursor goes over a blob. One that has an exception row keeps it; one that is not on the target gets one. */
    private static void pass(RowBatch rows, LossChanges losses, Advance advance, BlobId blob,
            BlobRecord record, boolean placed) {
        SlotAdvanced command = advance.command();
        PgRow before = advance.before();
        PgRow after = advance.after();
        List<ShardException> exceptions = advance.excepted() ? BlobCatalog.exceptions(rows, before.id(), blob) : List.of();
        if (ShardHomes.of(exceptions, command.slot()).isPresent()) {
            return;
        }
        ShardId shard = new ShardId(before.id(), blob, command.slot());
        Slots was = Slots.of(before, blob, exceptions);
        boolean lost = !advance.upToDate()
                && LostCatalog.lostSince(rows, shard, command.target(), command.incarnation(), command.lossesSeen());
        if (placed && !lost && !ShardHomes.holdsAnother(rows, before, exceptions, shard, command.target())
                && (!advance.marked().contains(blob) || CondemnedCatalog.reclaimed(rows, shard, command.target(), advance.oldestOpen()))) {
            BlobCatalog.recount(rows, losses, before.id(), blob, record, was, Slots.of(after, blob, exceptions));
            return;
        }
        DiskId left = before.slots().get(command.slot()).previous().orElseThrow();
        BlobCatalog.putException(rows, before.id(), blob, ShardPlacing.onlyOn(rows, command.slot(), left));
        BlobCatalog.recount(rows, losses, before.id(), blob, record, was,
                Slots.of(after, blob, BlobCatalog.exceptions(rows, before.id(), blob)));
    }

    /** The disk came back with a new incarnation, which has nothing of what the last one had. */
    static void emptied(Step step, DiskId disk) {
        for (PgRow pg : PlacementCatalog.pgs(step.rows())) {
            for (int index = 0; index < pg.slots().size(); index++) {
                Slot slot = pg.slots().get(index);
                if (slot.current().equals(disk)) {
                    CountCatalog.clearSettled(step.rows(), pg.id(), index);
                    put(step, pg, index, new Slot(disk, Optional.of(slot.previous().orElse(Slot.NOWHERE)), Optional.empty()));
                } else if (slot.names(disk)) {
                    put(step, pg, index, new Slot(slot.current(), Optional.of(Slot.NOWHERE), slot.settled()));
                }
            }
        }
    }

    /** The slot is at rest on one of its two disks; the copies on the other one may go. */
    private static void rest(Step step, PgRow pg, int slot, DiskId on, DiskId left) {
        CountCatalog.clearSettled(step.rows(), pg.id(), slot);
        put(step, pg, slot, Slot.of(on));
        leave(step, pg, slot, left);
    }

    /** What a FAILED disk has is found out when it comes back. pg: as it was while the slot moved. */
    private static void leave(Step step, PgRow pg, int slot, DiskId left) {
        Slot moving = pg.slots().get(slot);
        Optional<DiskRow> disk = PlacementCatalog.disk(step.rows(), left).filter(row -> row.state() != DiskState.FAILED);
        disk.ifPresent(row -> TaskCatalog.beginAnew(step.rows(), TaskCatalog.leftCopies(pg.id(), slot, row.id(), row.incarnation(),
                moving.current().equals(left) ? LeftCopies.reach(step.rows(), pg.id(), moving) : Optional.empty())));
        TaskCatalog.beginAnew(step.rows(), TaskCatalog.tidyExceptions(pg.id(), slot));
    }

    /**
     * May a move to another disk forget what is settled on the present one? Not while that disk is there and the one before is not. Nor when it is away
     * and may come back, as long as a blob that is settled there cannot be read.
     */
    private static boolean mayForget(Rows rows, PgRow pg, int index) {
        Slot slot = pg.slots().get(index);
        if (slot.previous().filter(disk -> there(rows, disk)).isPresent()) {
            return true;
        }
        boolean comesBack = PlacementCatalog.disk(rows, slot.current()).filter(disk -> disk.state() != DiskState.FAILED).isPresent();
        return !there(rows, slot.current()) && !(comesBack && CountCatalog.needsSettled(rows, pg, index));
    }

    /** Are the bytes of the disk there, by the rows? */
    static boolean there(Rows rows, DiskId disk) {
        return PlacementCatalog.disk(rows, disk).filter(row -> row.state() != DiskState.FAILED && row.state().readable())
                .flatMap(row -> PlacementCatalog.osd(rows, row.osd())).filter(osd -> osd.state() == OsdState.UP).isPresent();
    }

    private static Optional<PgRow> at(Rows rows, PgId id, Epoch epoch, int index, Slot slot) {
        return PlacementCatalog.pg(rows, id)
                .filter(pg -> pg.epoch().equals(epoch) && index < pg.slots().size() && pg.slots().get(index).equals(slot));
    }

    private static Optional<PgRow> at(Rows rows, PgId id, Epoch epoch, int index, DiskId current, DiskId previous) {
        return moving(rows, id, epoch, index).filter(pg -> pg.slots().get(index).current().equals(current)
                && pg.slots().get(index).previous().equals(Optional.of(previous)));
    }

    private static Optional<PgRow> moving(Rows rows, PgId id, Epoch epoch, int index) {
        return PlacementCatalog.pg(rows, id)
                .filter(pg -> pg.epoch().equals(epoch) && index < pg.slots().size() && pg.slots().get(index).moving());
    }

    private static void put(Step step, PgRow pg, int index, Slot slot) {
        PgRow now = PlacementCatalog.pg(step.rows(), pg.id()).orElse(pg);
        Epoch epoch = now.epoch().generation() == step.generation() ? now.epoch().next() : Epoch.of(step.generation(), 1);
        PgRow after = now.with(index, slot, epoch);
        PlacementCatalog.put(step, after);
        DisplacedGroups.changed(step.rows(), now, after);
    }

    private static String describe(Rows rows, PgId id, int index) {
        return PlacementCatalog.pg(rows, id).filter(pg -> index < pg.slots().size()).map(pg -> {
            Slot slot = pg.slots().get(index);
            return "the group is at epoch " + pg.epoch() + ", and the slot " + (slot.moving() ? "moves to" : "rests on") + " disk "
                    + slot.current()
                    + slot.settled().map(blob -> " and has passed blob " + blob).orElse("");
        }).orElse("there is no such slot");
    }
}
