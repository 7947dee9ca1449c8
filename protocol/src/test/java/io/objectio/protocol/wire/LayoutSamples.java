package io.objectio.protocol.wire;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** One sample of every message about disks and domains. */
final class LayoutSamples {
    private static final OsdId OSD = new OsdId("osd4");
    private static final AdminResponse.Disk DISK = new AdminResponse.Disk(new DiskId(1, 7), OSD, "/srv/d7", DiskState.DRAINING,
            Optional.of(600L), Optional.of(1000L), Optional.of(17L), 0, "", DiskPace.UNKNOWN);
    private static final AdminResponse.Survival SURVIVAL = new AdminResponse.Survival(new LayoutCheck.Spares(2, -1),
            List.of(new LayoutCheck.LevelLoss(DomainLevel.HOST, 3, List.of("dc1", "rack1", "h2"),
                    new LayoutCheck.Outcome(2, 5, 1234, 3, 4, 5))),
            Optional.of("only 4 take shards now"));

    private LayoutSamples() {}

    static List<Message> messages() {
        return List.of(new AdminRequest.DrainDisks(OSD, Optional.of("/srv/d7"), true), new AdminRequest.UndrainDisks(OSD, Optional.empty()),
                new AdminRequest.GetDrains(), new AdminRequest.RemoveDisks(OSD, Optional.of("d7"), false),
                new AdminResponse.DrainPlan(OSD, List.of(DISK), 12_345, 45_200_000_000L, 24, 64, SURVIVAL, "no room", false),
                new AdminRequest.GetTopology(), new AdminRequest.CheckStop(List.of("h2", "gateway1")),
                new AdminRequest.ControlRebalance(AdminRequest.RebalanceAction.STOP, true),
                new AdminResponse.TopologyIs(List.of(new OsdRow(OSD, "h2:9200", OsdState.UP)),
                        List.of(new DiskRow(new DiskId(1, 7), OSD, "/srv/d7", Incarnation.of(1, 1), DiskState.DRAINING, 1000,
                                new FailureDomain("dc1", "rack1", "h2"))),
                        SURVIVAL),
                new AdminResponse.StopCheck("h2", "osd4, meta2", true, List.of("Reads go on", "Writes go on")),
                new AdminResponse.RebalanceIs(true, 120, 12, 8, 1 << 30,
                        List.of(new AdminResponse.DiskShare(OSD, "/srv/d7", 1000, 600, 300))),
                new AdminResponse.DrainsAre(List.of(new AdminResponse.Drain(DISK, 5, 17, Optional.of(60L))), "as fast as the disks go"));
    }
}
