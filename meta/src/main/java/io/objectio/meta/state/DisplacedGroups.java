package io.objectio.meta.state;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.DomainCount;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.wire.FieldReader;
import java.util.List;
import java.util.Optional;

/**
 * Groups that stand in fewer failure domains than they once did, or than the cluster had when they were made. The leader spreads these without an order
 * (decision 0061); a group that is crowded only because the cluster has grown is not among them.
 *
 * <p>{@code state, displaced/PG : datacenters 4 | racks 4 | hosts 4}, which are those that it is due. A moving slot counts where it comes from, so a
 * move that is called off changes nothing here.
 */
final class DisplacedGroups {
    private DisplacedGroups() {}

    static boolean contains(Rows rows, PgId pg) { return rows.get(Family.STATE, key(pg)).isPresent(); }

    /** disks: all of the cluster, also those that take no shards now. */
    static void created(RowBatch rows, PgRow pg, List<DiskRow> disks) {
        judge(rows, pg, DomainCount.of(disks, pg.slots().size()));
    }

    static void changed(RowBatch rows, PgRow before, PgRow after) {
        DomainCount had = domains(rows, before);
        judge(rows, after, due(rows, after.id()).map(had::max).orElse(had));
    }

    private static void judge(RowBatch rows, PgRow pg, DomainCount due) {
        if (domains(rows, pg).fewerThan(due)) {
            rows.put(Family.STATE, key(pg.id()), RowFields.writer().i32(due.datacenters()).i32(due.racks()).i32(due.hosts()).toArray());
        } else if (contains(rows, pg.id())) {
            rows.delete(Family.STATE, key(pg.id()));
        }
    }

    private static DomainCount domains(Rows rows, PgRow pg) {
        return DomainCount.of(pg.slots().stream().flatMap(slot -> slot.previous().flatMap(disk -> PlacementCatalog.disk(rows, disk))
                .or(() -> PlacementCatalog.disk(rows, slot.current())).stream()).toList(), pg.slots().size());
    }

    private static Optional<DomainCount> due(Rows rows, PgId pg) {
        return rows.get(Family.STATE, key(pg)).map(value -> {
            FieldReader in = RowFields.reader(value);
            return new DomainCount(in.i32(), in.i32(), in.i32());
        });
    }

    private static byte[] key(PgId pg) { return Keys.utf8("displaced/" + pg); }
}
