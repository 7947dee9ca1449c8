package io.objectio.cli.command;

import io.objectio.cli.output.ErrorCode;
import io.objectio.cli.output.RepairStartedView;
import io.objectio.common.cluster.DiskNames;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Disk;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "start", description = "Reads every shard of a bucket, an OSD or a disk, and rebuilds what is not good. What is known to be missing is repaired without it.", footer = {
        "", "Examples:", "  objectio-cli repair start --bucket critical-data", "  objectio-cli repair start --osd osd3 --disk /dev/vdc"})
final class RepairStartCommand implements Callable<Integer> {
    private final Session session;

    @Option(names = "--bucket", paramLabel = "BUCKET", description = "All objects of this bucket.")
    @Nullable
    String bucket;

    @Option(names = "--osd", paramLabel = "OSD", description = "All shards of this OSD.")
    @Nullable
    OsdId osd;

    @Option(names = "--disk", paramLabel = "DISK", description = "With --osd: only this disk, as osd disk-status shows it.")
    @Nullable
    String disk;

    RepairStartCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        if ((bucket == null) == (osd == null) || (disk != null && osd == null)) {
            throw new CliFailure(ErrorCode.USAGE, "repair start takes --bucket BUCKET, or --osd OSD, or --osd OSD --disk DISK");
        }
        return session.show(session.ask(this::start));
    }

    private RepairStartedView start(MetaLink meta) throws CliFailure {
        AdminRequest.StartRepair order = new AdminRequest.StartRepair(scope(meta));
        AdminResponse.RepairStatus before = meta.ask(new AdminRequest.GetRepairStatus(), AdminResponse.RepairStatus.class);
        return new RepairStartedView(meta.ask(order, AdminResponse.RepairStarted.class),
                before.paused() || before.workers() == 0 ? Optional.of(before.reason()) : Optional.empty());
    }

    private RepairScope scope(MetaLink meta) throws CliFailure {
        String ofBucket = bucket;
        OsdId ofOsd = osd;
        String ofDisk = disk;
        if (ofBucket != null) {
            return new RepairScope.OfBucket(ofBucket);
        }
        if (ofOsd == null) {
            throw new IllegalStateException("checked before");
        }
        if (ofDisk == null) {
            return new RepairScope.OfOsd(ofOsd);
        }
        List<Disk> disks = meta.ask(new AdminRequest.ListDisks(Optional.of(ofOsd)), AdminResponse.DisksAre.class).disks();
        List<String> paths = disks.stream().map(Disk::path).toList();
        List<String> meant = DiskNames.meant(ofDisk, paths);
        return new RepairScope.OfDisk(disks.stream()
                .filter(one -> one.id().toString().equals(ofDisk) || (meant.size() == 1 && one.path().equals(meant.getFirst()))).findFirst()
                .orElseThrow(() -> new CliFailure(ErrorCode.NO_SUCH_DISK, DiskNames.unclear(ofOsd, ofDisk, paths))).id());
    }
}
