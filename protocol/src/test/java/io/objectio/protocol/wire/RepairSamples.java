package io.objectio.protocol.wire;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** One sample of every message of repair. */
final class RepairSamples {
    private static final DiskId DISK = new DiskId(0x0102030405060708L, 0x090a0b0c0d0e0f10L);
    private static final PgId PG = new PgId(0, 1, 42);
    private static final BlobId BLOB = new BlobId(SessionId.of(1, 7), 99);

    private RepairSamples() {}

    static List<Message> messages() {
        RepairReport.Shard mended = new RepairReport.Shard(PG, BLOB, 2, List.of(0, 1, 3, 4), Optional.of(DISK), "", false);
        RepairReport.Shard lost = new RepairReport.Shard(PG, BLOB, 3, List.of(), Optional.empty(), "3 good shards, 4 are needed", true);
        RepairReport.Figures figures = new RepairReport.Figures(77, 5, 4, 100, 25, 1, 3, List.of(new RepairReport.DiskWork(DISK, 5, 25)),
                "at its limit", new RepairReport.Brakes(1 << 20, 750));
        PgRow group = new PgRow(PG, CodingScheme.RS_4_2, Epoch.of(1, 4),
                IntStream.range(0, 6).mapToObj(i -> Slot.of(new DiskId(i, i))).toList());
        MetaResponse.BlobRow row = new MetaResponse.BlobRow(PG, Epoch.of(1, 4), BLOB, 1 << 20, 0xcafebabe, CrcList.of(1, 2, 3, 4, 5, 6),
                List.of(new MetaResponse.ShardException(5, Optional.empty())));
        return List.of(
                new MetaRequest.LeaseRepair(new NodeId("repair1"), figures, List.of(8L, 9L),
                        List.of(new RepairReport.Ended(7, true, "", List.of(mended, lost)),
                                new RepairReport.Ended(6, false, "disk full", List.of())),
                        2),
                new MetaRequest.ListRepairBlobs(PG, Optional.of(BLOB), 1, 1000), new MetaRequest.GetRepairBlobs(PG, List.of(BLOB)),
                new MetaRequest.ReportFindings(List.of(new Finding(new ShardId(PG, BLOB, 5), DISK, Finding.Kind.MISSING))),
                new MetaResponse.RepairLeased(Epoch.of(1, 9),
                        List.of(new RepairTask.Move(1, 1, PG), new RepairTask.Exceptions(2, 0, PG, 2),
                                new RepairTask.Check(3, -1, List.of(new RepairTask.CheckedBlob(PG, BLOB, List.of(0, 5))))),
                        List.of(4L), new MetaResponse.RepairLimits(true, 1 << 20)),
                new MetaResponse.RepairBlobs(group, List.of(new MetaResponse.RepairBlob(row, 2)), Optional.of(BLOB), true, 17),
                new MetaResponse.FindingsTaken(1), new AdminRequest.GetRepairStatus(),
                new AdminRequest.ListRepairs(Optional.of(AdminResponse.RepairState.UNREPAIRABLE), "after", 100),
                new AdminRequest.RepairControl(AdminRequest.RepairAction.THROTTLE, 1 << 20),
                new AdminRequest.StartRepair(new AdminRequest.RepairScope.OfBucket("photos")), new AdminRequest.CancelRepair(7),
                new AdminRequest.RepairObject("photos", "a", Optional.of(new ObjectCursor(new InstanceId(1, 2), 3, 5, 1))),
                new AdminResponse.RepairStatus(true, 1 << 20, 5432, 100, 2100, Optional.of(6300L), "paused by an operator",
                        List.of(1_203_441L, 5432L, 0L), 1, 2, 3, 4, 5, 1, 1 << 20, 16,
                        List.of(new AdminResponse.DiskRate(DISK, new OsdId("osd1"), "/srv/disk1", 1 << 20, 16)),
                        List.of(new AdminResponse.RepairPass(3, "bucket photos", 10, 2, 1, false))),
                new AdminResponse.RepairsAre(List.of(new AdminResponse.Repair(AdminResponse.RepairState.UNREPAIRABLE, "blob", PG,
                        Optional.of(BLOB), 1, -1, Optional.of("photos/a"), "3 good shards, 4 are needed")), "next"),
                new AdminRequest.ListLostObjects("photos/a"),
                new AdminResponse.LostObjectsAre(List.of(new AdminResponse.LostObject("photos", "b", 9, 4)), 2, 7, "photos/c"),
                new AdminResponse.RepairStarted(3, "bucket photos"), new AdminResponse.ObjectRepaired("photos", "a", 4, 2, false,
                        List.of(new AdminResponse.RepairedShard(0, 2, List.of(0, 1, 3, 4), "osd1", "/srv/disk1", "")),
                        Optional.of(new ObjectCursor(new InstanceId(1, 2), 3, 5, 1))));
    }
}
