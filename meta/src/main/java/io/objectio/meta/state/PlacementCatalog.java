package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.meta.command.Command.CreatePgs;
import io.objectio.meta.command.Command.SetOsdState;
import io.objectio.meta.command.RebalancePlan;
import io.objectio.meta.state.ClusterCatalog.Counter;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.Mutation.DiskChanged;
import io.objectio.protocol.meta.Mutation.DiskCompared;
import io.objectio.protocol.meta.Mutation.FailDisk;
import io.objectio.protocol.meta.Mutation.RegisterOsd;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.ClusterCodec;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * OSDs, disks and placement groups. Every change of one raises the map's epoch, but for the cursor of a move; a command that changes nothing does not. How groups change is in
 * {@link SlotMoves}.
 *
 * <p>A disk that is FAILED stays so in this life: what it wrote last may be lost, and only a comparison of its whole inventory, or a new incarnation,
 * makes it good again; an older copy of a disk is FAILED from the start ({@link MountMarks}). A disk that its OSD does not name when it registers is AWAY. A disk that reports an older life than was recorded is a restored or cloned one: the recorded life is AWAY then.
 */
final class PlacementCatalog {
    private static final byte[] REBALANCE = Keys.utf8("rebalance");

    private PlacementCatalog() {}

    static MutationAnswer register(Step step, RegisterOsd command) {
        List<DiskReport> reports = command.disks().stream().filter(report -> !LeavingDisks.removed(step.rows(), report)).toList();
        if (reports.isEmpty() && LeavingDisks.removed(step.rows(), command.osd())) {
            return new MutationAnswer.Done();
        }
        LeavingDisks.back(step, command.osd());
        OsdRow osd = new OsdRow(command.osd(), command.address(), OsdState.UP);
        boolean changed = putOsd(step, osd);
        for (DiskReport report : reports) {
            if (report.shards() > 0 && disk(step.rows(), report.disk()).isEmpty()) {
                RemovalSwitch.stop(step, "disk " + report.disk() + " of " + command.osd() + " is new to the metadata and has "
                        + report.shards() + " shards: the metadata may have lost what it knew of them");
            }
            boolean otherCopy = otherCopy(step, report);
            boolean newLife = disk(step.rows(), report.disk()).filter(row -> row.incarnation().compareTo(report.incarnation()) < 0)
                    .isPresent();
            DiskRow row = registered(step.rows(), command.osd(), command.domain(), report);
            changed |= putDisk(step, otherCopy ? row.withState(DiskState.FAILED) : row);
            if (newLife) {
                SlotMoves.emptied(step, report.disk());
            }
        }
        for (DiskRow row : disks(step.rows())) {
            boolean named = command.disks().stream().anyMatch(report -> report.disk().equals(row.id()));
            if (row.osd().equals(command.osd()) && !named) {
                changed |= putDisk(step, row.withState(nextState(step.rows(), row, DiskState.AWAY)));
            }
        }
        return done(step, changed);
    }

    /** Whether what is reported is an older copy, or a clone, of the disk in its present life: FAILED until it was compared. */
    private static boolean otherCopy(Step step, DiskReport report) {
        boolean present = disk(step.rows(), report.disk()).map(DiskRow::incarnation)
                .filter(life -> life.compareTo(report.incarnation()) > 0)
                .isEmpty();
        if (report.mount().isEmpty() || !present) {
            return false;
        }
        boolean other = MountMarks.otherCopy(step.rows(), report.disk(), report.incarnation()).isPresent()
                || MountMarks.isOtherCopy(step.rows(), report.disk(), report.incarnation(), report.mount().get());
        if (other) {
            MountMarks.otherCopyCame(step.rows(), report.disk(), report.incarnation(), report.mount().get());
        } else {
            MountMarks.takenIn(step.rows(), report.disk(), report.incarnation(), report.mount().get());
        }
        return other;
    }

    static MutationAnswer diskChanged(Step step, DiskChanged command) throws Refusal {
        DiskRow row = disk(step.rows(), command.disk())
                .orElseThrow(() -> new Refusal(MetaError.NO_SUCH_DISK, "disk " + command.disk() + " was never registered"));
        if (!row.incarnation().equals(command.incarnation())) {
            throw new Refusal(MetaError.NO_SUCH_DISK, "disk " + command.disk() + " is recorded with incarnation " + row.incarnation()
                    + ", the report is of " + command.incarnation() + ": register it again");
        }
        return changed(step, row.withState(nextState(step.rows(), row, command.state())));
    }

    /** A disk's row as it is to be from now on; nothing if it is so. */
    static MutationAnswer changed(Step step, DiskRow row) {
        return done(step, putDisk(step, row));
    }

    /** Gives a disk up. The mark beside the row names the life that is meant: a new incarnation is not bound by it. */
    static MutationAnswer failDisk(Step step, FailDisk command) throws Refusal {
        DiskRow row = disk(step.rows(), command.disk())
                .orElseThrow(() -> new Refusal(MetaError.NO_SUCH_DISK, "disk " + command.disk() + " was never registered"));
        if (!row.incarnation().equals(command.incarnation())) {
            throw new Refusal(MetaError.NO_SUCH_DISK, "disk " + command.disk() + " is recorded with incarnation " + row.incarnation()
                    + ", the order is for " + command.incarnation() + ": look again");
        }
        step.rows().put(Family.STATE, givenUp(command.disk()), RowFields.ofLong(command.incarnation().value()));
        return done(step, putDisk(step, row.withState(DiskState.FAILED)));
    }

    /**
     * FAILED by I/O, or as an older copy, ends with this; an operator's word does not. What an older copy lacks was compared with the rows, but
     * somebody may still be about to name a shard that the disk took before the copy came: a rebuild, which is looked for again, or a commit. So the
     * sessions of gateways end, and clients send once more what was under way.
     */
    static MutationAnswer diskCompared(Step step, DiskCompared command) throws Refusal {
        DiskRow row = disk(step.rows(), command.disk())
                .orElseThrow(() -> new Refusal(MetaError.NO_SUCH_DISK, "disk " + command.disk() + " was never registered"));
        if (!row.incarnation().equals(command.incarnation())) {
            throw new Refusal(MetaError.NO_SUCH_DISK, "disk " + command.disk() + " is recorded with incarnation " + row.incarnation()
                    + ", what was compared is of " + command.incarnation());
        }
        if (failedByOperator(step.rows(), row)) {
            throw new Refusal(MetaError.DISK_GIVEN_UP, "disk " + command.disk() + " was given up by an operator");
        }
        Optional<Long> copy = MountMarks.otherCopy(step.rows(), command.disk(), command.incarnation());
        boolean compared = copy.isPresent()
                ? copy.get() == command.mount().token()
                : !MountMarks.isOtherCopy(step.rows(), command.disk(), command.incarnation(), command.mount());
        if (!compared) {
            throw new Refusal(MetaError.STALE, "what was compared of disk " + command.disk() + " is not the copy that is there now");
        }
        MountMarks.takenIn(step.rows(), command.disk(), command.incarnation(), command.mount());
        if (copy.isPresent()) {
            LostCatalog.lostUnseen(step, command.disk());
            SessionCatalog.endGateways(step);
        }
        return done(step, row.state() == DiskState.FAILED && putDisk(step,
                row.withState(LeavingDisks.shown(step.rows(), row.id(), row.incarnation(), DiskState.HEALTHY))));
    }

    /** Did an operator give the disk up in its present life? Then nothing but a new incarnation makes it good again. */
    static boolean failedByOperator(Rows rows, DiskRow disk) {
        return rows.get(Family.STATE, givenUp(disk.id())).filter(value -> RowFields.toLong(value) == disk.incarnation().value())
                .isPresent();
    }

    static void forgetNotes(RowBatch rows, DiskId disk) { rows.delete(Family.STATE, givenUp(disk)); }

    private static byte[] givenUp(DiskId disk) { return Keys.utf8("given-up/" + disk); }

    static MutationAnswer setOsdState(Step step, SetOsdState command) {
        Optional<OsdRow> row = osd(step.rows(), command.osd()).filter(osd -> osd.state() == command.from());
        return done(step, row.isPresent() && putOsd(step, new OsdRow(row.get().id(), row.get().address(), command.to())));
    }

    static MutationAnswer setRebalance(Step step, RebalancePlan plan) {
        if (rebalance(step.rows()).version() + 1 == plan.version()) {
            FieldWriter out = RowFields.writer();
            RebalancePlan.put(out, plan);
            step.rows().put(Family.STATE, REBALANCE, out.toArray());
        }
        return new MutationAnswer.Done();
    }

    /** Moves of good shards that an operator wants. */
    static RebalancePlan rebalance(Rows rows) {
        return rows.get(Family.STATE, REBALANCE).map(value -> RebalancePlan.get(RowFields.reader(value))).orElse(RebalancePlan.NONE);
    }

    /** New groups; nothing if the state has given out another number since they were planned. */
    static MutationAnswer createPgs(Step step, CreatePgs command) throws Refusal {
        if (command.firstNumber() != nextPgNumber(step.rows())) {
            return new MutationAnswer.Done();
        }
        long number = command.firstNumber();
        List<DiskRow> disks = disks(step.rows());
        for (PgRow pg : command.pgs()) {
            PgId next = new PgId(Keys.GROUP, step.generation(), number++);
            Refusal.badUnless(pg.id().equals(next), () -> pg.id() + " is not the next group " + next);
            create(step, pg);
            DisplacedGroups.created(step.rows(), pg, disks);
        }
        ClusterCatalog.advance(step.rows(), Counter.PG, command.pgs().size());
        return done(step, !command.pgs().isEmpty());
    }

    /** Groups that were made in a part of the log that is lost; those that have a row stay as they are. */
    static void adoptPgs(Step step, List<PgRow> pgs) throws Refusal {
        for (PgRow pg : pgs) {
            Refusal.badUnless(pg.id().generation() < step.generation(), () -> pg.id() + " is of no generation that has ended");
            if (pg(step.rows(), pg.id()).isEmpty()) {
                create(step, pg);
                ClusterCatalog.next(step.rows(), Counter.MAP_EPOCH);
            }
        }
    }

    private static void create(Step step, PgRow pg) throws Refusal {
        for (var slot : pg.slots()) {
            Refusal.badUnless(disk(step.rows(), slot.current()).isPresent(), () -> pg.id() + " names the unknown disk " + slot.current());
        }
        put(step, Family.PGS, Keys.pg(pg.id()), pg, ClusterCodec::putPg);
    }

    /**
     * A group's row in which only the cursor of a moving slot is another. The map keeps its epoch: whoever has the cursor of before finds the shards
     * all the same, as the disk that a slot leaves has them until the move ends, and nobody has to fetch the map for each thousand blobs.
     */
    static void putCursor(Step step, PgRow pg) {
        put(step, Family.PGS, Keys.pg(pg.id()), pg, ClusterCodec::putPg);
        ClusterCatalog.next(step.rows(), Counter.CURSORS);
    }

    /** A changed row of a group. */
    static void put(Step step, PgRow pg) {
        put(step, Family.PGS, Keys.pg(pg.id()), pg, ClusterCodec::putPg);
        ClusterCatalog.next(step.rows(), Counter.MAP_EPOCH);
    }

    static List<DiskRow> disks(Rows rows) { return all(rows, Family.DISKS, ClusterCodec::getDisk); }

    static List<PgRow> pgs(Rows rows) { return all(rows, Family.PGS, ClusterCodec::getPg); }

    /** From one to another, with both; empty: no bound. */
    static List<PgRow> pgs(Rows rows, Optional<PgId> first, Optional<PgId> last) {
        return between(rows, Family.PGS, first.map(Keys::pg).orElseGet(Keys::all), Keys.behind(last.map(Keys::pg).orElseGet(Keys::all)),
                ClusterCodec::getPg);
    }

    static long nextPgNumber(Rows rows) { return ClusterCatalog.last(rows, Counter.PG) + 1; }

    static Optional<PgRow> pg(Rows rows, PgId pg) { return rows.get(Family.PGS, Keys.pg(pg)).map(of(ClusterCodec::getPg)); }

    /** The epoch alone, which each look-up of an object tells. */
    static Optional<Epoch> epoch(Rows rows, PgId pg) {
        return rows.get(Family.PGS, Keys.pg(pg)).map(of(ClusterCodec::getPgEpoch));
    }

    static Optional<DiskRow> disk(Rows rows, DiskId disk) { return rows.get(Family.DISKS, Keys.disk(disk)).map(of(ClusterCodec::getDisk)); }

    static Optional<OsdRow> osd(Rows rows, OsdId osd) { return rows.get(Family.NODES, Keys.node(osd)).map(of(ClusterCodec::getOsd)); }

    static ClusterMap map(Rows rows) { return map(rows, pgs(rows), FullGroups.all(rows)); }

    /** The same, which shares with another map the rows of groups that are at rest under the same epoch. */
    static ClusterMap map(Rows rows, ClusterMap other) {
        List<PgRow> groups = new ArrayList<>(other.pgs().size());
        try (RowCursor cursor = rows.cursor(Family.PGS, Keys.all(), Keys.behind(Keys.all()))) {
            for (; cursor.valid(); cursor.next()) {
                byte[] value = cursor.value();
                groups.add(other.pg(RowFields.reader(value).pg())
                        .filter(known -> !known.moving() && known.epoch().equals(of(ClusterCodec::getPgEpoch).apply(value)))
                        .orElseGet(() -> of(ClusterCodec::getPg).apply(value)));
            }
        }
        return map(rows, groups, FullGroups.all(rows));
    }

    /** Enough to judge the disks of this group; a cluster has many thousands. */
    static ClusterMap mapOf(Rows rows, PgRow only) {
        return map(rows, List.of(only), Set.of());
    }

    private static ClusterMap map(Rows rows, List<PgRow> groups, Set<PgId> full) {
        ClusterId cluster = ClusterCatalog.find(rows).map(ClusterCatalog.Identity::cluster).orElse(new ClusterId(0, 0));
        return new ClusterMap(cluster, ClusterCatalog.mapEpoch(rows), all(rows, Family.NODES, ClusterCodec::getOsd),
                disks(rows), groups, full);
    }

    private static DiskRow registered(Rows rows, OsdId osd, FailureDomain domain, DiskReport report) {
        Optional<DiskRow> known = disk(rows, report.disk());
        DiskRow reported = new DiskRow(report.disk(), osd, report.path(), report.incarnation(), report.state(), report.capacityBytes(),
                domain);
        if (known.isEmpty() || known.get().incarnation().compareTo(report.incarnation()) < 0) {
            return reported;
        }
        if (known.get().incarnation().compareTo(report.incarnation()) > 0) {
            return known.get().state() == DiskState.FAILED ? known.get() : known.get().withState(DiskState.AWAY);
        }
        // A disk that is AWAY says nothing of its size.
        long capacity = report.capacityBytes() > 0 ? report.capacityBytes() : known.get().capacityBytes();
        return new DiskRow(report.disk(), osd, report.path(), report.incarnation(), nextState(rows, known.get(), report.state()),
                capacity,
                domain);
    }

    private static DiskState nextState(Rows rows, DiskRow from, DiskState to) {
        return from.state() == DiskState.FAILED ? from.state() : LeavingDisks.shown(rows, from.id(), from.incarnation(), to);
    }

    private static boolean putOsd(Step step, OsdRow row) {
        if (osd(step.rows(), row.id()).filter(row::equals).isPresent()) {
            return false;
        }
        put(step, Family.NODES, Keys.node(row.id()), row, ClusterCodec::putOsd);
        return true;
    }

    private static boolean putDisk(Step step, DiskRow row) {
        if (disk(step.rows(), row.id()).filter(row::equals).isPresent()) {
            return false;
        }
        put(step, Family.DISKS, Keys.disk(row.id()), row, ClusterCodec::putDisk);
        return true;
    }

    private static MutationAnswer done(Step step, boolean changed) {
        if (changed) {
            ClusterCatalog.next(step.rows(), Counter.MAP_EPOCH);
        }
        return new MutationAnswer.Done();
    }

    private static <T> void put(Step step, Family family, byte[] key, T row, java.util.function.BiConsumer<FieldWriter, T> codec) {
        FieldWriter out = RowFields.writer();
        codec.accept(out, row);
        step.rows().put(family, key, out.toArray());
    }

    private static <T> Function<byte[], T> of(Function<FieldReader, T> codec) { return value -> codec.apply(RowFields.reader(value)); }

    private static <T> List<T> all(Rows rows, Family family, Function<FieldReader, T> codec) {
        return between(rows, family, Keys.all(), Keys.behind(Keys.all()), codec);
    }

    private static <T> List<T> between(Rows rows, Family family, byte[] from, byte[] end, Function<FieldReader, T> codec) {
        List<T> values = new ArrayList<>();
        try (RowCursor cursor = rows.cursor(family, from, end)) {
            for (; cursor.valid(); cursor.next()) {
                values.add(codec.apply(RowFields.reader(cursor.value())));
            }
        }
        return values;
    }
}
