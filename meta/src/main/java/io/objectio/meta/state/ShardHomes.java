package io.objectio.meta.state;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ShardId;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import java.util.List;
import java.util.Optional;

/** What the row of a group and the exception rows of a blob say together about a shard. */
final class ShardHomes {
    private ShardHomes() {}

    /**
     * The exception row of a shard that is on that disk and nowhere else; empty where the slot says so already.
     *
     * <pre>
     * slot            disk       blob           row
     * at rest         current    any            none
     * moving          previous   not settled    none
     * moving          previous   settled        previous
     * moving          current    any            current: the move may be given up, and then nothing else says so
     * any             another    any            that one
     * </pre>
     */
    static Optional<ShardException> row(PgRow pg, BlobId blob, int index, DiskId disk, Incarnation incarnation) {
        Slot slot = pg.slots().get(index);
        boolean home = !slot.settled(blob) && slot.home(blob).equals(disk);
        return home ? Optional.empty() : Optional.of(new ShardException(index, Optional.of(new Elsewhere(disk, incarnation))));
    }

    static ShardException missing(int index) { return new ShardException(index, Optional.empty()); }

    static Optional<ShardException> of(List<ShardException> exceptions, int index) {
        return exceptions.isEmpty() ? Optional.empty() : exceptions.stream().filter(row -> row.index() == index).findFirst();
    }

    /** May the disk hold this shard by what the state says? */
    static boolean named(PgRow pg, List<ShardException> exceptions, int index, DiskId disk) {
        return pg.slots().get(index).names(disk)
                || of(exceptions, index).flatMap(ShardException::elsewhere).filter(at -> at.disk().equals(disk)).isPresent();
    }

    /** May the disk hold another shard of the blob? Two on one disk are lost together. */
    static boolean holdsAnother(Rows rows, PgRow pg, List<ShardException> exceptions, ShardId shard, DiskId disk) {
        for (int index = 0; index < pg.slots().size(); index++) {
            Optional<ShardException> exception = of(exceptions, index);
            boolean holds = exception.isPresent()
                    ? exception.get().elsewhere().filter(at -> at.disk().equals(disk) && ofThisLife(rows, at)).isPresent()
                    : pg.slots().get(index).names(disk);
            if (index != shard.index() && holds) {
                return true;
            }
        }
        return false;
    }

    /** The row as it counts now: a disk that came back empty has nothing of its earlier life, whose rows nobody goes through. */
    static ShardException current(Rows rows, ShardException row) {
        return new ShardException(row.index(), row.elsewhere().filter(at -> ofThisLife(rows, at)));
    }

    static boolean ofThisLife(Rows rows, Elsewhere at) {
        return PlacementCatalog.disk(rows, at.disk()).filter(disk -> disk.incarnation().equals(at.incarnation())).isPresent();
    }
}
