package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.meta.state.MetaReader;
import java.util.List;
import java.util.Optional;

/** A FAILED disk whose place another one has taken: tables leave it out, and its row stays only as long as something names it. */
final class Superseded {
    private Superseded() {}

    /** The disk of the same OSD that has the same path now and is not AWAY; of two FAILED ones the later life. */
    static Optional<DiskRow> by(ClusterMap map, DiskRow disk) {
        return disk.state() != DiskState.FAILED
                ? Optional.empty()
                : map.disks().stream().filter(other -> !other.id().equals(disk.id()) && other.osd().equals(disk.osd())
                        && other.path().equals(disk.path())
                        && other.state() != DiskState.AWAY
                        && (other.state() != DiskState.FAILED || other.incarnation().compareTo(disk.incarnation()) > 0))
                        .findFirst();
    }

    /** Those that nothing names any more. No operator sees them, so none would take them out. */
    static List<DiskRow> emptied(ClusterMap map, MetaReader reader) {
        return map.disks().stream().filter(disk -> by(map, disk).filter(other -> map.writable(other.id())).isPresent()
                && map.pgs().stream().noneMatch(pg -> pg.names(disk.id())) && reader.shardsOn(map, disk.id()) == 0
                && UnnamedShards.mayBeOn(reader, map, disk).isEmpty()).toList();
    }
}
