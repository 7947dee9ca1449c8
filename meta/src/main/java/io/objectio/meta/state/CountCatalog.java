package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts, kept in the batch that changes what they count.
 *
 * <pre>
 * 1 totals : -                                            buckets 8 | objects 8 | bytes 8
 * 2 load   : PG 8                                         blobs 8 | plain bytes 8
 * 3 loss   : PG 8, slots (see Slots)                      (blob, owner) pairs 8 | blobs without owner 8 | blobs 8 | plain bytes 8
 * </pre>
 *
 * What a lost disk means for the blobs of its groups is then a sum over few rows and no scan of blobs. Rows of version 2 have the first two numbers of a
 * loss only; the others are taken from the average blob of the group.
 */
final class CountCatalog {
    private static final int TOTALS = 1;
    private static final int LOAD = 2;
    private static final int LOSS = 3;
    private static final int LOSS_VERSION = 3;

    private CountCatalog() {}

    static void addTotals(RowBatch rows, long buckets, long objects, long bytes) {
        add(rows, Keys.start().u8(TOTALS).toArray(), buckets, objects, bytes);
    }

    static void addLoad(RowBatch rows, PgId pg, long blobs, long bytes) { add(rows, load(pg), blobs, bytes); }

    static void addLoss(RowBatch rows, PgId pg, Slots slots, BlobSum more) {
        if (more.equals(BlobSum.NONE)) {
            return;
        }
        byte[] key = slots.put(losses(pg)).toArray();
        BlobSum sum = rows.get(Family.COUNTS, key).map(value -> sum(rows, pg, value)).orElse(BlobSum.NONE).plus(more);
        if (sum.none()) {
            rows.delete(Family.COUNTS, key);
        } else {
            rows.put(Family.COUNTS, key,
                    RowFields.writer(LOSS_VERSION).i64(sum.pairs()).i64(sum.garbage()).i64(sum.blobs()).i64(sum.bytes())
                            .toArray());
        }
    }

    private static BlobSum sum(Rows rows, PgId pg, byte[] value) {
        if (RowFields.version(value) == LOSS_VERSION) {
            FieldReader in = RowFields.reader(value, LOSS_VERSION);
            return new BlobSum(in.i64(), in.i64(), in.i64(), in.i64());
        }
        long[] counts = longs(value, 2);
        long[] load = rows.get(Family.COUNTS, load(pg)).map(row -> longs(row, 2)).orElse(new long[2]);
        long blobs = counts[0] + counts[1];
        return new BlobSum(counts[0], counts[1], blobs, blobs * (load[1] / Math.max(1, load[0])));
    }

    /** A slot's move ended or began anew: nothing is settled of it. */
    static void clearSettled(RowBatch rows, PgId pg, int slot) {
        LossChanges changes = new LossChanges();
        for (Loss loss : losses(rows, pg)) {
            if (loss.slots().settled(slot)) {
                changes.move(pg, loss.slots(), loss.slots().withoutSettled(slot), loss.sum());
            }
        }
        changes.write(rows);
    }

    static List<Loss> losses(Rows rows, PgId pg) { return losses(rows, pg, pg); }

    /** Of the groups that the map has, with one cursor: a sixth of the time that one for each takes. */
    static List<Loss> losses(Rows rows, ClusterMap map) {
        List<PgRow> groups = map.pgs();
        return groups.isEmpty()
                ? List.of()
                : losses(rows, groups.getFirst().id(), groups.getLast().id()).stream().filter(loss -> map.pg(loss.pg()).isPresent())
                        .toList();
    }

    private static List<Loss> losses(Rows rows, PgId first, PgId last) {
        List<Loss> losses = new ArrayList<>();
        try (RowCursor cursor = rows.cursor(Family.COUNTS, losses(first).toArray(), Keys.behind(losses(last).toArray()))) {
            for (; cursor.valid(); cursor.next()) {
                FieldReader key = KeyReader.at(cursor.key(), KeyReader.GROUP_BYTES + 1);
                PgId pg = key.pg();
                losses.add(new Loss(pg, Slots.get(key), sum(rows, pg, cursor.value())));
            }
        }
        return losses;
    }

    /** Shards that would be gone with the disk, but for those that have been made elsewhere. */
    static long shardsOn(Rows rows, List<PgRow> groups, DiskId disk) {
        return groups.stream().mapToLong(pg -> losses(rows, pg.id()).stream()
                .mapToLong(loss -> loss.slots().on(pg, disk) * loss.sum().blobs()).sum()).sum();
    }

    /** Shards of the group that exception rows have on the disk, in whichever of its lives. */
    static long standIns(Rows rows, PgId pg, DiskId disk) {
        return losses(rows, pg).stream()
                .mapToLong(loss -> loss.slots().elsewhere().stream().filter(at -> at.disk().equals(disk)).count() * loss.sum().blobs())
                .sum();
    }

    /** As {@link GroupLoss#needsSettled}, of any blob of the group. */
    static boolean needsSettled(Rows rows, PgRow pg, int slot) {
        ClusterMap map = PlacementCatalog.mapOf(rows, pg);
        SpreadBounds bounds = new SpreadBounds(map);
        return losses(rows, pg.id()).stream().anyMatch(loss -> loss.judged(map, bounds, pg).needsSettled(pg, slot));
    }

    static Counts read(Rows rows, ClusterMap map) {
        long[] totals = totals(rows);
        Counts blobs = blobs(rows, map);
        return new Counts(totals[0], totals[1], totals[2], blobs.missing(), blobs.lost(), blobs.garbage(), blobs.groups());
    }

    /** Buckets, objects and their bytes. */
    static long[] totals(Rows rows) {
        return rows.get(Family.COUNTS, Keys.start().u8(TOTALS).toArray()).map(value -> longs(value, 3)).orElse(new long[3]);
    }

    static Counts.Load loadOf(Rows rows, PgId pg) {
        long[] load = rows.get(Family.COUNTS, load(pg)).map(value -> longs(value, 2)).orElse(new long[2]);
        return new Counts.Load(load[0], load[1]);
    }

    /** Of blobs alone, in the groups that the map has. */
    static Counts blobs(Rows rows, ClusterMap map) {
        Map<PgId, Counts.Load> groups = new HashMap<>();
        int maxMissing = 0;
        for (PgRow pg : map.pgs()) {
            groups.put(pg.id(), loadOf(rows, pg.id()));
            maxMissing = Math.max(maxMissing, pg.scheme().m());
        }
        Tally tally = new Tally(maxMissing);
        for (Loss loss : losses(rows, map)) {
            PgRow pg = map.pg(loss.pg()).orElseThrow();
            tally.add(Integer.bitCount(loss.slots().gone(map, pg)), pg.scheme().m(), loss.sum());
        }
        return new Counts(0, 0, 0, tally.missing, tally.lost, tally.garbage, groups);
    }

    /** What the shards that are gone and can be made again come to. */
    static Volume toRepair(Rows rows, ClusterMap map) {
        Volume all = Volume.NONE;
        for (Loss loss : losses(rows, map)) {
            PgRow pg = map.pg(loss.pg()).orElseThrow();
            int gone = Integer.bitCount(loss.slots().gone(map, pg));
            if (gone <= pg.scheme().m()) {
                all = all.plus(new Volume(gone * loss.sum().blobs(), gone * loss.sum().bytes() / pg.scheme().k()));
            }
        }
        return all;
    }

    private static FieldWriter losses(PgId pg) { return Keys.start().u8(LOSS).pg(pg); }

    private static byte[] load(PgId pg) { return Keys.start().u8(LOAD).pg(pg).toArray(); }

    private static void add(RowBatch rows, byte[] key, long... more) {
        long[] sum = rows.get(Family.COUNTS, key).map(value -> longs(value, more.length)).orElse(new long[more.length]);
        boolean zero = true;
        var out = RowFields.writer();
        for (int i = 0; i < more.length; i++) {
            out.i64(sum[i] + more[i]);
            zero &= sum[i] + more[i] == 0;
        }
        if (zero) {
            rows.delete(Family.COUNTS, key);
        } else {
            rows.put(Family.COUNTS, key, out.toArray());
        }
    }

    private static long[] longs(byte[] value, int count) {
        FieldReader in = RowFields.reader(value);
        long[] numbers = new long[count];
        for (int i = 0; i < count; i++) {
            numbers[i] = in.i64();
        }
        return numbers;
    }

    /** What is summed up over groups. */
    static final class Tally {
        final List<Long> missing;
        long lost;
        long garbage;

        Tally(int maxMissing) { missing = new ArrayList<>(Collections.nCopies(maxMissing + 1, 0L)); }

        void add(int gone, int m, BlobSum blobs) {
            garbage += blobs.garbage();
            if (gone > m) {
                lost += blobs.pairs();
            } else {
                missing.set(gone, missing.get(gone) + blobs.pairs());
            }
        }
    }
}
