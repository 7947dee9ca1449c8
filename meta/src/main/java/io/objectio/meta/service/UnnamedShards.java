package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.meta.state.MetaReader;
import java.util.Optional;

/** A disk that no row names may still have shards that count. Whoever removes or wipes one asks here first. */
final class UnnamedShards {
    private UnnamedShards() {}

    /** Why the disk has to stay as it is, for people. */
    static Optional<String> mayBeOn(MetaReader reader, ClusterMap map, DiskRow disk) {
        if (reader.removalStoppedByRecovery()) {
            return Optional.of(
                    disk.path() + " may have shards that the recovery of the metadata has forgotten: first meta reconcile, then gc resume");
        }
        // Repair asks every FAILED disk for what a move had brought there before it turned.
        boolean sought = disk.state() == DiskState.FAILED && map.pgs().stream().filter(PgRow::moving)
                .anyMatch(pg -> reader.losses(map, pg).stream().anyMatch(loss -> loss.pairs() > 0 && loss.gone() > pg.scheme().m()));
        return sought
                ? Optional.of("objects have too few shards, and " + disk.path()
                        + " may be their last source, as a rebuild may have written to it. Wait until that has ended. Where it cannot: bring disks back, add an empty one,"
                        + " or delete what `repair lost` lists")
                : Optional.empty();
    }
}
