package io.objectio.meta.state;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation.MoveExtent;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Blobs, the extents that name them, and who owns them.
 *
 * <p>A blob that one instance has all the extents of names it in its row; with the second owner every extent of it gets an `owners` row. A blob
 * without owner is GARBAGE and can be owned again until it is CONDEMNED.
 */
final class BlobCatalog {
    /** A blob is at most this long. */
    private static final long MAX_BLOB_BYTES = 64L << 20;

    private BlobCatalog() {}

    /** An owner has one row for each place in a blob, so an instance cannot have two extents that begin there. */
    record BlobPlace(BlobId blob, long offset) {}

    /**
     * Writes the extents of a new instance and the rows of its blobs.
     *
     * @throws Refusal if the body contradicts itself, a blob is condemned or of an ended session, or too few shards are good
     */
    static void add(Step step, WrittenBody body, long size) throws Refusal {
        RowBatch rows = step.rows();
        checkExtents(body, size);
        Refusal.badUnless(!inUse(rows, body), () -> "instance " + body.instance() + " is in use");
        Map<BlobId, WrittenBlob> written = new HashMap<>();
        for (WrittenBlob blob : body.blobs()) {
            Refusal.badUnless(written.put(blob.blob(), blob) == null, () -> "blob " + blob.blob() + " is named twice");
        }
        create(step, body.blobs());
        boolean only = body.extents().size() == 1;
        for (Extent extent : body.extents()) {
            name(step, extent, body.instance(), only);
        }
        requireNamed(rows, body.blobs());
    }

    /** An instance has the same body wherever it is named, so one of a single extent has no other row than that at 0: to look for it is cheaper than a range. */
    private static boolean inUse(Rows rows, WrittenBody body) {
        byte[] first = Keys.instance(body.instance(), 0);
        if (body.extents().size() == 1) {
            return rows.get(Family.EXTENTS, first).isPresent() || rows.get(Family.LAYOUT, first).isPresent();
        }
        byte[] end = Keys.behind(Keys.instance(body.instance()));
        return rows.any(Family.EXTENTS, first, end) || rows.any(Family.LAYOUT, first, end);
    }

    /** The bytes of an extent are in another blob from now on, if it still is what the command says. */
    static void move(Step step, MoveExtent command) throws Refusal {
        Extent from = command.from();
        InstanceId instance = command.to().instance();
        byte[] key = Keys.instance(instance, from.offset());
        Optional<byte[]> row = step.rows().get(Family.EXTENTS, key);
        if (row.isEmpty() || !extent(key, row.get()).equals(from)) {
            throw new Refusal(MetaError.STALE, instance + " has another extent at " + from.offset() + " by now, or none");
        }
        checkExtents(command.to(), from.length());
        Refusal.badUnless(command.to().extents().size() == 1,
                () -> "an extent is moved to one place, not " + command.to().extents().size());
        Extent to = command.to().extents().getFirst();
        create(step, command.to().blobs());
        disown(step, from, instance);
        name(step, new Extent(from.offset(), to.pg(), to.blob(), to.blobOffset(), to.length()), instance, false);
        requireNamed(step.rows(), command.to().blobs());
    }

    /** Rows for those blobs that have none, without an owner yet; refuses as {@link ShardJudge#judge}. */
    static void create(Step step, List<WrittenBlob> blobs) throws Refusal {
        createJudged(step, ShardJudge.judge(step.rows(), blobs));
    }

    static void createJudged(Step step, List<ShardJudge.Verdict> verdicts) throws Refusal {
        for (ShardJudge.Verdict verdict : verdicts) {
            create(step, verdict);
        }
    }

    /** only: the instance has no other extent, so that it cannot own the blob already. */
    private static void name(Step step, Extent extent, InstanceId instance, boolean only) throws Refusal {
        own(step, extent, instance, only);
        step.rows().put(Family.EXTENTS, Keys.instance(instance, extent.offset()), toBytes(extent));
    }

    private static void requireNamed(Rows rows, List<WrittenBlob> blobs) throws Refusal {
        for (WrittenBlob blob : blobs) {
            BlobRecord record = require(rows, blob.pg(), blob.blob());
            Refusal.badUnless(record.life() == BlobRecord.Life.LIVE, () -> "no extent names the blob " + blob.blob());
        }
    }

    /** Takes one extent's ownership away; its blob becomes garbage with its last owner. The extent's row goes too. */
    static void disown(Step step, Extent extent, InstanceId instance) {
        RowBatch rows = step.rows();
        rows.delete(Family.EXTENTS, Keys.instance(instance, extent.offset()));
        Optional<BlobRecord> found = find(rows, extent.pg(), extent.blob());
        if (found.isEmpty() || found.get().life() != BlobRecord.Life.LIVE) {
            return;
        }
        BlobRecord record = found.get();
        long live = record.liveBytes() - extent.length();
        if (record.owner().equals(instance)) {
            // The only owner goes with all its extents, so its last extent of this blob is the one that brings the live bytes to nothing.
            setRecord(step, extent, record, live > 0 ? record.live(live, step.time(), instance) : record.garbage(step.time()),
                    live > 0 ? 0 : -1);
            return;
        }
        rows.delete(Family.OWNERS, Keys.owner(extent.blob(), extent.blobOffset(), instance));
        int pairs = BlobOwners.owns(rows, extent.blob(), instance) ? 0 : -1;
        byte[] prefix = Keys.owners(extent.blob());
        boolean owned = rows.any(Family.OWNERS, prefix, Keys.behind(prefix));
        setRecord(step, extent, record,
                owned ? record.live(Math.max(live, 0), step.time(), BlobRecord.NO_OWNER) : record.garbage(step.time()), pairs);
    }

    static Optional<BlobRecord> find(Rows rows, PgId pg, BlobId blob) {
        return rows.get(Family.BLOBS, Keys.blob(pg, blob)).map(BlobRecord::of);
    }

    /** Unless it is condemned: such a row only waits for its shards to be deleted, and nothing more is recorded of them. */
    static Optional<BlobRecord> findKept(Rows rows, PgId pg, BlobId blob) {
        return find(rows, pg, blob).filter(record -> record.life() != BlobRecord.Life.CONDEMNED);
    }

    /** Exceptions of a blob, by index. */
    static List<ShardException> exceptions(Rows rows, PgId pg, BlobId blob) {
        byte[] prefix = Keys.blob(pg, blob);
        List<ShardException> exceptions = new ArrayList<>();
        try (RowCursor cursor = rows.cursor(Family.EXCEPTIONS, prefix, Keys.behind(prefix))) {
            for (; cursor.valid(); cursor.next()) {
                FieldReader in = RowFields.reader(cursor.value());
                exceptions.add(new ShardException(KeyReader.at(cursor.key(), prefix.length).u8(),
                        in.optional(field -> new Elsewhere(Fields.getDisk(field), Fields.getIncarnation(field)))));
            }
        }
        return exceptions;
    }

    /** Has any blob of the group an exception? */
    static boolean anyException(Rows rows, PgId pg) {
        return rows.any(Family.EXCEPTIONS, Keys.pg(pg), Keys.behind(Keys.pg(pg)));
    }

    /** Has any blob behind after, up to last, an exception? One look in place of one for each. */
    static boolean anyException(Rows rows, PgId pg, Optional<BlobId> after, BlobId last) {
        byte[] from = after.map(blob -> Keys.behind(Keys.blob(pg, blob))).orElse(Keys.pg(pg));
        return rows.any(Family.EXCEPTIONS, from, Keys.behind(Keys.blob(pg, last)));
    }

    /** Replaces what is said of one slot of a blob; empty: it is where the group says. Moves the blob in the counts. */
    static void setException(RowBatch rows, PgRow pg, BlobId blob, int slot, Optional<ShardException> exception) {
        LossChanges losses = new LossChanges();
        setException(rows, losses, pg, blob, slot, exception);
        losses.write(rows);
    }

    /** As above, with the counts left to the caller to write. */
    static void setException(RowBatch rows, LossChanges losses, PgRow pg, BlobId blob, int slot, Optional<ShardException> exception) {
        Slots before = Slots.of(pg, blob, exceptions(rows, pg.id(), blob));
        exception.ifPresentOrElse(row -> putException(rows, pg.id(), blob, row),
                () -> rows.delete(Family.EXCEPTIONS, Keys.exception(pg.id(), blob, slot)));
        Slots after = Slots.of(pg, blob, exceptions(rows, pg.id(), blob));
        find(rows, pg.id(), blob).ifPresent(record -> recount(rows, losses, pg.id(), blob, record, before, after));
    }

    static void putException(RowBatch rows, PgId pg, BlobId blob, ShardException exception) {
        rows.put(Family.EXCEPTIONS, Keys.exception(pg, blob, exception.index()), toBytes(exception));
    }

    /** The shards of a blob are in other places than before: the counts follow. */
    static void recount(Rows rows, LossChanges losses, PgId pg, BlobId blob, BlobRecord record, Slots before, Slots after) {
        losses.move(pg, before, after, BlobSum.of(BlobOwners.known(rows, blob, record), record));
    }

    /** A blob without owner is given up: it counts no more, and what is said of its places goes. The row stays while shards are marked. */
    static void setCondemned(Step step, PgId pg, BlobId blob, BlobRecord record, SessionId mark) {
        RowBatch rows = step.rows();
        CountCatalog.addLoss(rows, pg, slots(rows, pg, blob), BlobSum.of(0, record).negated());
        CountCatalog.addLoad(rows, pg, -1, -record.length());
        exceptions(rows, pg, blob).forEach(exception -> rows.delete(Family.EXCEPTIONS, Keys.exception(pg, blob, exception.index())));
        BlobRecord condemned = record.condemned(step.time(), mark);
        rows.put(Family.BLOBS, Keys.blob(pg, blob), condemned.toBytes());
        GarbageCatalog.follow(rows, pg, blob, record, condemned);
        DamagedCatalog.forget(rows, pg, blob);
    }

    /** Where the shards of a blob are, as it is counted. */
    static Slots slots(Rows rows, PgId pg, BlobId blob) {
        PgRow row = PlacementCatalog.pg(rows, pg)
                .orElseThrow(() -> new IllegalStateException("blob " + blob + " is in " + pg + ", which has no row"));
        return Slots.of(row, blob, exceptions(rows, pg, blob));
    }

    static byte[] toBytes(Extent extent) {
        // encryption descriptor: none
        return RowFields.writer().pg(extent.pg()).blob(extent.blob()).i64(extent.blobOffset()).i64(extent.length()).bool(false).toArray();
    }

    static Extent extent(byte[] key, byte[] value) {
        long offset = KeyReader.at(key, KeyReader.GROUP_BYTES + 16).i64();
        FieldReader in = RowFields.reader(value);
        return new Extent(offset, in.pg(), in.blob(), in.i64(), in.i64());
    }

    private static void checkExtents(WrittenBody body, long size) throws Refusal {
        Refusal.badUnless(!body.instance().equals(BlobRecord.NO_OWNER), "a body needs an instance");
        long total = 0;
        Set<BlobPlace> places = new HashSet<>();
        for (Extent extent : body.extents()) {
            Refusal.badUnless(places.add(new BlobPlace(extent.blob(), extent.blobOffset())),
                    () -> "two extents begin at " + extent.blobOffset() + " in blob " + extent.blob());
            long end = total;
            Refusal.badUnless(extent.offset() == end,
                    () -> "an extent begins at " + extent.offset() + " where the one before ends at " + end);
            Refusal.badUnless(extent.length() <= MAX_BLOB_BYTES && extent.blobOffset() <= MAX_BLOB_BYTES,
                    () -> "an extent of " + extent.length()
                            + " bytes at " + extent.blobOffset() + ", blobs have at most " + MAX_BLOB_BYTES);
            total = extent.end();
        }
        long covered = total;
        Refusal.badUnless(covered == size, () -> "the extents have " + covered + " bytes, the head says " + size);
    }

    /** A row for a blob that has none; one that has is only compared. */
    private static void create(Step step, ShardJudge.Verdict verdict) throws Refusal {
        RowBatch rows = step.rows();
        WrittenBlob blob = verdict.blob();
        Optional<BlobRecord> known = find(rows, blob.pg(), blob.blob());
        if (known.isPresent()) {
            Refusal.badUnless(known.get().sameBytes(blob.length(), blob.plainCrc(), blob.shardCrcs()),
                    () -> "blob " + blob.blob() + " was committed before with other bytes");
            return;
        }
        Refusal.badUnless(blob.length() > 0 && blob.length() <= MAX_BLOB_BYTES,
                () -> "blob " + blob.blob() + " of " + blob.length() + " bytes");
        verdict.exceptions().forEach(exception -> putException(rows, blob.pg(), blob.blob(), exception));
        BlobRecord record = BlobRecord.unborn(blob.length(), blob.plainCrc(), blob.shardCrcs());
        rows.put(Family.BLOBS, Keys.blob(blob.pg(), blob.blob()), record.toBytes());
        CountCatalog.addLoad(rows, blob.pg(), 1, blob.length());
        CountCatalog.addLoss(rows, blob.pg(), slots(rows, blob.pg(), blob.blob()), BlobSum.of(0, record));
    }

    /** Adds an owner's extent to a blob's row and counts. */
    private static void own(Step step, Extent extent, InstanceId instance, boolean only) throws Refusal {
        RowBatch rows = step.rows();
        BlobRecord record = require(rows, extent.pg(), extent.blob());
        Refusal.badUnless(extent.blobOffset() + extent.length() <= record.length(), () -> "an extent ends at "
                + (extent.blobOffset() + extent.length()) + " in blob " + extent.blob() + " of " + record.length() + " bytes");
        long live = record.liveBytes() + extent.length();
        if (record.life() == BlobRecord.Life.GARBAGE) {
            setRecord(step, extent, record, record.live(live, step.time(), instance), 1);
        } else if (record.owner().equals(instance)) {
            setRecord(step, extent, record, record.live(live, step.time(), instance), 0);
        } else {
            if (!record.owner().equals(BlobRecord.NO_OWNER)) {
                BlobOwners.spellOut(rows, extent.blob(), record.owner());
            }
            int pairs = !only && BlobOwners.owns(rows, extent.blob(), instance) ? 0 : 1;
            BlobOwners.put(rows, extent, instance);
            setRecord(step, extent, record, record.live(live, step.time(), BlobRecord.NO_OWNER), pairs);
        }
    }

    private static void setRecord(Step step, Extent extent, BlobRecord from, BlobRecord changed, int pairs) {
        BlobRecord to = changed.withOwners(from.owners() == BlobRecord.UNCOUNTED
                ? BlobOwners.of(step.rows(), extent.blob(), changed).size()
                : from.owners() + pairs);
        step.rows().put(Family.BLOBS, Keys.blob(extent.pg(), extent.blob()), to.toBytes());
        GarbageCatalog.follow(step.rows(), extent.pg(), extent.blob(), from, to);
        SparseCatalog.follow(step.rows(), extent.pg(), extent.blob(), from, to);
        int garbage = (to.life() == BlobRecord.Life.GARBAGE ? 1 : 0) - (from.life() == BlobRecord.Life.GARBAGE ? 1 : 0);
        CountCatalog.addLoss(step.rows(), extent.pg(), slots(step.rows(), extent.pg(), extent.blob()),
                new BlobSum(pairs, garbage, 0, 0));
    }

    private static BlobRecord require(Rows rows, PgId pg, BlobId blob) throws Refusal {
        BlobRecord record = find(rows, pg, blob)
                .orElseThrow(
                        () -> new Refusal(MetaError.BAD_REQUEST, "an extent names the blob " + blob + " of " + pg + ", which has no row"));
        if (record.life() == BlobRecord.Life.CONDEMNED) {
            throw new Refusal(MetaError.BLOB_CONDEMNED, "blob " + blob + " was given up: write it again under another id");
        }
        return record;
    }

    private static byte[] toBytes(ShardException exception) {
        FieldWriter out = RowFields.writer();
        out.optional(exception.elsewhere(), (field, elsewhere) -> {
            Fields.putDisk(field, elsewhere.disk());
            Fields.putIncarnation(field, elsewhere.incarnation());
        });
        return out.toArray();
    }
}
