package io.objectio.it.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.gateway.cluster.CalmHealth;
import io.objectio.gateway.write.PgChooser;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.LogCommand;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts objects where a gateway would, which now and then finds a disk slow. They are large, so that a move takes several steps. */
final class ModelWriter {
    static final String BUCKET = "bucket";
    private static final long BYTES = 4 * ModelDisk.SHARD_BYTES;
    /** So few that some objects are overwritten. */
    private static final int KEYS = 100;

    private final ModelCluster cluster;
    private final PgChooser chooser;
    private final BucketId bucket;
    private SessionId session = SessionId.NONE;
    private long commands;

    ModelWriter(ModelCluster cluster) {
        this.cluster = cluster;
        this.chooser = new PgChooser(cluster.random);
        restart();
        this.bucket = ((MutationAnswer.BucketCreated) submit(new Mutation.CreateBucket(BUCKET, StateDriver.ACCOUNT, "us-east-1")))
                .bucket();
    }

    void restart() {
        cluster.lead(new Command.EndSession(session));
        session = ((MutationAnswer.SessionOpened) cluster.submit(new Mutation.OpenSession(new NodeId("gw"), RpcPeer.Role.GATEWAY)))
                .session();
        commands = 0;
    }

    /** False if no group takes it. */
    boolean put() {
        CalmHealth health = new CalmHealth();
        if (cluster.random.nextInt(4) == 0) {
            health.slowToWrite.add(cluster.any(cluster.disks).id);
        }
        Optional<PgChooser.Choice> choice = chooser.choose(cluster.map(), health, BYTES, _ -> true);
        choice.ifPresent(this::write);
        return choice.isPresent();
    }

    private void write(PgChooser.Choice choice) {
        PgRow group = choice.pg();
        BlobId blob = new BlobId(session, commands + 1);
        List<WrittenBlob.Place> places = new ArrayList<>();
        for (int index = 0; index < group.slots().size(); index++) {
            if (!choice.absent().contains(index)) {
                ModelDisk disk = cluster.disk(choice.standIns().getOrDefault(index, group.slots().get(index).current()));
                disk.shards.add(new ShardId(group.id(), blob, index));
                places.add(new WrittenBlob.Place(index, disk.id, disk.life));
            }
        }
        WrittenBody body = new WrittenBody(new InstanceId(session.value(), blob.counter()),
                List.of(new Extent(0, group.id(), blob, 0, BYTES)),
                List.of(new WrittenBlob(group.id(), blob, BYTES, 0, CrcList.of(1, 2, 3, 4, 5, 6), places)));
        assertThat(submit(StateDriver.commit(bucket, "key" + cluster.random.nextInt(KEYS), "etag", body, Condition.NONE)))
                .isInstanceOf(MutationAnswer.Committed.class);
        chooser.done(group.id());
    }

    private MutationAnswer submit(Mutation mutation) {
        commands++;
        return cluster.apply(new LogCommand(session, commands, commands - 1, cluster.time.now(), new Command.Outside(mutation)));
    }
}
