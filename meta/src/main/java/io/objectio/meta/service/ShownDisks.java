package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import java.util.List;

/** Disks as tables and metrics show them. */
public final class ShownDisks {
    private ShownDisks() {}

    /** All but those whose place another disk has taken. */
    public static List<DiskRow> of(ClusterMap map) {
        return map.disks().stream().filter(row -> Superseded.by(map, row).isEmpty()).toList();
    }

    public static DiskState state(ClusterMap map, DiskRow disk) { return awayWithItsOsd(map, disk) ? DiskState.AWAY : disk.state(); }

    /** A disk of an OSD that is DOWN is AWAY, whatever it was when last heard of, unless it had FAILED. */
    static boolean awayWithItsOsd(ClusterMap map, DiskRow disk) {
        return disk.state() != DiskState.FAILED && map.osd(disk.osd()).filter(osd -> osd.state() == OsdState.DOWN).isPresent();
    }
}
