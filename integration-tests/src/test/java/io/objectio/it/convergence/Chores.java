package io.objectio.it.convergence;

import io.objectio.common.placement.DomainCount;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What the leader and the OSDs do from time to time. */
final class Chores {
    private static final int ROUNDS_OF_TASKS = 16;
    private static final int PAGE = 100;

    private final ModelCluster cluster;

    Chores(ModelCluster cluster) { this.cluster = cluster; }

    void lead() {
        cluster.read(reader -> cluster.leader.commands(reader, disk -> cluster.disk(disk.id()).freeBytes())).forEach(cluster::lead);
        cluster.map().pgs().stream().filter(pg -> !pg.moving())
                .forEach(pg -> cluster.widest.merge(pg.id(), cluster.domains(pg), DomainCount::max));
    }

    /** The leader's tasks go on, garbage is condemned, and disks delete. */
    void remove() {
        for (int i = 0; i < ROUNDS_OF_TASKS; i++) {
            cluster.read(reader -> reader.tasks(PAGE)).forEach(task -> cluster.lead(new Command.ContinueTask(task.task(), task.cursor())));
        }
        cluster.read(reader -> reader.garbage(Instant.EPOCH, 1))
                .forEach(blob -> cluster.lead(new Command.CondemnBlobs(Duration.ZERO, List.of(blob))));
        working().forEach(disk -> {
            if (cluster.ask(new MetaRequest.GetCondemned(disk.id, PAGE)) instanceof MetaResponse.CondemnedAre(var _, var shards)
                    && !shards.isEmpty()) {
                shards.forEach(disk::delete);
                cluster.submit(new Mutation.ShardsDeleted(disk.id, disk.life, shards));
            }
        });
    }

    void scrub() {
        cluster.ask(new MetaRequest.ReportFindings(
                working().flatMap(disk -> disk.rotten.stream().map(shard -> new Finding(shard, disk.id, Finding.Kind.CORRUPT))).toList()));
    }

    /** Offers every shard as an orphan: the state has to know which are. */
    void sweep() {
        working().forEach(disk -> cluster.lead(new Command.CondemnOrphans(disk.id, disk.life, Long.MAX_VALUE,
                disk.all().stream().map(shard -> new Command.Orphan(shard, 1)).toList())));
    }

    private Stream<ModelDisk> working() { return cluster.disks.stream().filter(cluster::works); }
}
