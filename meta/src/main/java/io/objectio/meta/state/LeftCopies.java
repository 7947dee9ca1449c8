package io.objectio.meta.state;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation.SlotAdvanced;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What is to be put right behind a move, blob by blob: tasks that go on by a cursor. */
final class LeftCopies {
    /** Rows that a step looks at. */
    private static final int MAX_ROWS_PER_STEP = 1_000;

    private LeftCopies() {}

    /** Where a task stands: behind this row of the family, or done. */
    record Place(Optional<byte[]> behind, boolean done) {
        static final Place DONE = new Place(Optional.empty(), true);
    }

    /** Condemns the copies that a disk still has of a slot's shards, as far as nothing names them and the shard is there without them. What is passed
     * over, and all after a recovery, is left to the search for orphans. */
    static Place condemn(Step step, PgId id, int slot, DiskId disk, Incarnation incarnation, Optional<byte[]> behind,
            Optional<BlobId> upTo) {
        RowBatch rows = step.rows();
        Optional<PgRow> pg = PlacementCatalog.pg(rows, id).filter(row -> !row.slots().get(slot).names(disk));
        boolean sameLife = PlacementCatalog.disk(rows, disk).filter(row -> row.incarnation().equals(incarnation)).isPresent();
        if (pg.isEmpty() || !sameLife || RemovalSwitch.recovered(rows, step.generation())) {
            return Place.DONE;
        }
        byte[] all = Keys.pg(id);
        int seen = 0;
        byte[] last = behind.orElse(all);
        // One look in place of one for each blob.
        boolean excepted = BlobCatalog.anyException(rows, id);
        Map<DiskId, Boolean> seenThere = new HashMap<>();
        Predicate<DiskId> there = one -> seenThere.computeIfAbsent(one, _ -> SlotMoves.there(rows, one));
        byte[] end = upTo.map(blob -> Keys.next(Keys.blob(id, blob))).orElse(Keys.behind(all));
        try (RowCursor cursor = rows.cursor(Family.BLOBS, behind.map(Keys::next).orElse(all), end)) {
            for (; cursor.valid(); cursor.next()) {
                if (!step.hasRoom() || ++seen > MAX_ROWS_PER_STEP) {
                    return new Place(Optional.of(last), false);
                }
                last = cursor.key();
                BlobId blob = KeyReader.at(last, all.length).blob();
                List<ShardException> exceptions = excepted ? BlobCatalog.exceptions(rows, id, blob) : List.of();
                Slot now = pg.get().slots().get(slot);
                boolean spare = ShardHomes.of(exceptions, slot)
                        .map(row -> row.elsewhere().filter(at -> there.test(at.disk()) && ShardHomes.ofThisLife(rows, at)).isPresent())
                        .orElseGet(() -> there.test(now.home(blob)) || now.previous().filter(there).isPresent());
                if (spare && !ShardHomes.named(pg.get(), exceptions, slot, disk)) {
                    CondemnedCatalog.condemn(step, new ShardId(id, blob, slot), disk, incarnation);
                }
            }
        }
        return Place.DONE;
    }

    /** The last blob that a move may have brought to its next disk: what is settled, and one advance more. Empty: any. */
    static Optional<BlobId> reach(Rows rows, PgId pg, Slot moving) {
        byte[] all = Keys.pg(pg);
        byte[] from = moving.settled().map(blob -> Keys.next(Keys.blob(pg, blob))).orElse(all);
        try (RowCursor cursor = rows.cursor(Family.BLOBS, from, Keys.behind(all))) {
            for (int i = 1; i < SlotAdvanced.MAX_BLOBS_WALKED && cursor.valid(); i++) {
                cursor.next();
            }
            return cursor.valid() ? Optional.of(KeyReader.at(cursor.key(), all.length).blob()) : Optional.empty();
        }
    }

    /**
     * After a recovery, takes back the condemnation of copies too many: in the part of the log that is lost, one may have been made anew and be the only one.
     */
    static Place forgetOld(Step step, Optional<byte[]> behind) {
        byte[] last = behind.orElse(Keys.all());
        int seen = 0;
        try (RowCursor cursor = step.rows().cursor(Family.CONDEMNED, behind.map(Keys::next).orElse(Keys.all()), Keys.behind(Keys.all()))) {
            for (; cursor.valid(); cursor.next()) {
                if (!step.hasRoom() || ++seen > MAX_ROWS_PER_STEP) {
                    return new Place(Optional.of(last), false);
                }
                last = cursor.key();
                CondemnedCatalog.forgetIfOld(step, last, cursor.value());
            }
        }
        return Place.DONE;
    }

    /** Takes away exception rows of a slot that say what the slot has come to say by itself. */
    static Place tidy(Step step, PgId id, int slot, Optional<byte[]> behind) {
        RowBatch rows = step.rows();
        Optional<PgRow> pg = PlacementCatalog.pg(rows, id);
        if (pg.isEmpty()) {
            return Place.DONE;
        }
        byte[] all = Keys.pg(id);
        int seen = 0;
        byte[] last = behind.orElse(all);
        try (RowCursor cursor = rows.cursor(Family.EXCEPTIONS, behind.map(Keys::next).orElse(all), Keys.behind(all))) {
            for (; cursor.valid(); cursor.next()) {
                if (!step.hasRoom() || ++seen > MAX_ROWS_PER_STEP) {
                    return new Place(Optional.of(last), false);
                }
                last = cursor.key();
                var key = KeyReader.at(last, all.length);
                BlobId blob = key.blob();
                if (key.u8() == slot) {
                    tidy(rows, pg.get(), blob, slot);
                }
            }
        }
        return Place.DONE;
    }

    private static void tidy(RowBatch rows, PgRow pg, BlobId blob, int slot) {
        ShardHomes.of(BlobCatalog.exceptions(rows, pg.id(), blob), slot).flatMap(ShardException::elsewhere)
                .filter(at -> ShardHomes.ofThisLife(rows, at))
                .filter(at -> ShardHomes.row(pg, blob, slot, at.disk(), at.incarnation()).isEmpty())
                .ifPresent(_ -> BlobCatalog.setException(rows, pg, blob, slot, Optional.empty()));
    }
}
