package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Do the rows agree with each other? First that each extent of an object has its blob, then that the kept counts are those of the blobs, group by group, then of
 * objects. In steps, each of one view; a step's place is a text.
 */
final class RowCheck {
    private static final String EXTENTS = "e:";
    private static final String GROUPS = "g:";
    private static final String OBJECTS = "o:";
    private static final int STEP_EXTENTS = 50_000;
    private static final int STEP_BLOBS = 50_000;

    private final Rows rows;
    private final ClusterMap map;

    RowCheck(Rows rows, ClusterMap map) {
        this.rows = rows;
        this.map = map;
    }

    MetaReader.RowsChecked step(String place) {
        return switch (place.isEmpty() ? EXTENTS : place.substring(0, Math.min(2, place.length()))) {
            case EXTENTS -> extents(place.isEmpty() ? Keys.all() : HexFormat.of().parseHex(place, 2, place.length()));
            case GROUPS -> groups(Integer.parseInt(place.substring(2)));
            case OBJECTS -> objects();
            default -> throw new IllegalArgumentException("not a place among the rows: " + place);
        };
    }

    private MetaReader.RowsChecked extents(byte[] from) {
        List<String> problems = new ArrayList<>();
        long dangling = 0;
        try (RowCursor cursor = rows.cursor(Family.EXTENTS, from, Keys.behind(Keys.all()))) {
            for (int looked = 0; cursor.valid(); cursor.next(), looked++) {
                if (looked == STEP_EXTENTS) {
                    return new MetaReader.RowsChecked(problems, dangling, EXTENTS + HexFormat.of().formatHex(cursor.key()));
                }
                Extent extent = BlobCatalog.extent(cursor.key(), cursor.value());
                if (BlobCatalog.findKept(rows, extent.pg(), extent.blob()).isEmpty()) {
                    dangling++;
                    problems.add("bytes " + extent.offset() + " to " + extent.end() + " of object instance "
                            + Fields.getInstance(KeyReader.at(cursor.key(), KeyReader.GROUP_BYTES)) + " are in blob " + extent.blob()
                            + ", which has no row");
                }
            }
        }
        return new MetaReader.RowsChecked(problems, dangling, GROUPS + 0);
    }

    /** So many groups that about {@value #STEP_BLOBS} blobs are counted. */
    private MetaReader.RowsChecked groups(int first) {
        List<PgRow> all = map.pgs();
        List<PgRow> taken = new ArrayList<>();
        long blobs = 0;
        while (first + taken.size() < all.size() && blobs < STEP_BLOBS) {
            PgRow next = all.get(first + taken.size());
            blobs += CountCatalog.losses(rows, next.id()).stream().mapToLong(loss -> loss.sum().blobs()).sum();
            taken.add(next);
        }
        ClusterMap part = new ClusterMap(map.cluster(), map.epoch(), map.osds(), map.disks(), taken);
        Counts kept = CountCatalog.blobs(rows, part);
        Counts found = Recount.blobs(rows, part);
        int next = first + taken.size();
        return new MetaReader.RowsChecked(kept.equals(found)
                ? List.of()
                : List.of("the kept counts of groups " + taken.getFirst().id() + " to " + taken.getLast().id()
                        + " are not those of the rows: " + kept
                        + ", the rows say " + found),
                0, next < all.size() ? GROUPS + next : OBJECTS);
    }

    private MetaReader.RowsChecked objects() {
        long[] kept = CountCatalog.totals(rows);
        long[] found = Recount.totals(rows);
        return new MetaReader.RowsChecked(Arrays.equals(kept, found)
                ? List.of()
                : List.of("the kept counts of buckets, objects and bytes are " + Arrays.toString(kept) + ", the rows say "
                        + Arrays.toString(found)),
                0, "");
    }
}
