package io.objectio.it.convergence;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.common.placement.RebalancePlanner;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.RebalancePlan;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.Mutation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What befalls disks, and what operators do. Any number of them may be away; nothing is destroyed that would leave a blob fewer than k shards. */
final class ModelFaults {
    private final ModelCluster cluster;
    private final List<Command> untold = new ArrayList<>();

    ModelFaults(ModelCluster cluster) { this.cluster = cluster; }

    /** The metadata learns of the last fault, and of disks that have got full or have room again. A link without a way around it is mended. */
    void tell() {
        for (ModelDisk disk : cluster.disks) {
            if (disk.full() ? disk.state.writable() : disk.state == DiskState.FULL) {
                turn(disk, disk.full() ? DiskState.FULL : DiskState.HEALTHY);
            }
        }
        untold.forEach(cluster::lead);
        untold.clear();
        if (cluster.disks.stream().filter(cluster::works).allMatch(disk -> cluster.cut.contains(disk.osd.name()))) {
            cluster.cut = List.of();
        }
    }

    void one() {
        tell();
        ModelDisk disk = cluster.any(cluster.disks);
        List<ModelDisk> ill = cluster.disks.stream().filter(one -> !cluster.map().writable(one.id)).toList();
        if (cluster.random.nextInt(4) < ill.size()) {
            cure(cluster.any(ill));
            return;
        }
        switch (cluster.random.nextInt(16)) {
            case 0, 1 -> turn(disk, DiskState.AWAY);
            case 2 -> fillUp();
            case 3 -> turn(disk, DiskState.SUSPECT);
            case 4 -> turn(disk, DiskState.FAILED);
            case 5, 6 -> destroy(disk);
            case 7 -> stop(disk.osd);
            case 8 -> cluster.lead(new Command.DrainDisk(disk.id, disk.life, true, 0));
            case 9 -> loseShards(disk);
            case 10 -> rebalance();
            case 11, 12 -> rot(disk);
            case 13 -> cluster.cut = List.of(disk.osd.name(), cluster.any(cluster.disks).osd.name());
            case 14 -> cluster.cut = List.of(disk.osd.name(), ModelRpc.CALLER);
            default -> cluster.addDisk(1 + cluster.random.nextInt(cluster.map().osds().size() + 1));
        }
    }

    /** It comes back, or a new one takes the place of one that is FAILED and empty. */
    void cure(ModelDisk disk) {
        if (disk.state == DiskState.FAILED && disk.all().isEmpty()) {
            disk.life = disk.life.next();
        } else if (disk.state == DiskState.FAILED) {
            cluster.submit(new Mutation.DiskCompared(disk.id, disk.life, new DiskMount(List.of(1L))));
        }
        disk.state = DiskState.HEALTHY;
        disk.limit = ModelDisk.CAPACITY;
        cluster.register(disk.osd);
        cluster.lead(new Command.DrainDisk(disk.id, disk.life, false, 0));
    }

    private void turn(ModelDisk disk, DiskState state) {
        if (disk.state != DiskState.FAILED) {
            disk.state = state;
            untold.add(new Command.Outside(new Mutation.DiskChanged(disk.id, disk.life, state, "by the model")));
        }
    }

    private void fillUp() {
        cluster.disks.stream().filter(_ -> cluster.random.nextInt(3) == 0)
                .forEach(disk -> disk.limit = disk.shards.size() + cluster.random.nextInt(6));
    }

    private void stop(OsdId osd) {
        cluster.down.add(osd);
        untold.add(new Command.SetOsdState(osd, OsdState.UP, OsdState.DOWN));
    }

    private void destroy(ModelDisk disk) {
        if (dispensable(disk).size() == disk.shards.size()) {
            disk.all().forEach(disk::delete);
            turn(disk, DiskState.FAILED);
        }
    }

    private void loseShards(ModelDisk disk) {
        untold.add(new Command.Outside(new Mutation.ShardsLost(disk.id, disk.life, takeSome(disk))));
    }

    private void rot(ModelDisk disk) { disk.rotten.addAll(takeSome(disk)); }

    private List<ShardId> takeSome(ModelDisk disk) {
        List<ShardId> some = dispensable(disk).stream().filter(_ -> cluster.random.nextInt(3) == 0).toList();
        some.forEach(disk.shards::remove);
        return some;
    }

    /** Second copies do not count: a good one may be deleted for a bad one that nobody knows of. */
    private List<ShardId> dispensable(ModelDisk disk) {
        Predicate<NamedShards.Copy> safe = copy -> cluster.disk(copy.disk()).shards.contains(copy.shard())
                && !disk.shards.contains(copy.shard())
                && cluster.disks.stream().noneMatch(any -> any.rotten.contains(copy.shard()));
        Set<BlobId> frail = cluster.blobs().stream().filter(blob -> blob.shards(safe) < blob.group().scheme().k())
                .map(blob -> blob.row().blob()).collect(Collectors.toSet());
        return disk.shards.stream().filter(shard -> !frail.contains(shard.blob())).toList();
    }

    private void rebalance() {
        ClusterMap map = cluster.map();
        cluster.lead(new Command.SetRebalance(cluster.read(
                reader -> new RebalancePlan(reader.rebalance().version() + 1, RebalancePlanner.plan(map, reader.slotBytes(map))))));
    }
}
