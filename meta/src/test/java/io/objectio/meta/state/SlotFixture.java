package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.blob;
import static io.objectio.meta.state.StateDriver.disk;
import static io.objectio.meta.state.StateDriver.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.store.MemoryRowStore;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Two objects in a group whose slot 0 is on disk 1, and the commands that move their shards. Disks 7 and 8 are free. */
abstract class SlotFixture {
    static final DiskId A = disk(1);
    static final DiskId B = disk(7);
    static final DiskId C = disk(8);

    final MemoryRowStore store = new MemoryRowStore();
    final StateDriver driver = new StateDriver(store);
    final BucketId bucket = driver.createBucket("photos");
    final BlobId first = put("first");
    final BlobId second = put("second");

    /** The shard is lost, made on that disk, and brought home. */
    void condemnCopy(ShardId shard, DiskId disk) {
        driver.submitWithout(new Mutation.ShardsLost(A, LIFE, List.of(shard)));
        driver.submitWithout(new Mutation.ShardPlaced(shard, disk, LIFE, losses()));
        driver.submitWithout(new Mutation.ShardPlaced(shard, A, LIFE, losses()));
    }

    BlobId put(String key) { return put(key, A); }

    /** With shard 0 on that disk. */
    BlobId put(String key, DiskId disk) {
        driver.nextBlob();
        BlobId id = driver.nextBlob();
        driver.put(bucket, key, "e", driver.body(written(id, disk)));
        return id;
    }

    static WrittenBlob written(BlobId id, DiskId disk) {
        WrittenBlob home = blob(id, 10);
        List<WrittenBlob.Place> places = new ArrayList<>(home.durable());
        places.set(0, new WrittenBlob.Place(0, disk, LIFE));
        return new WrittenBlob(PG, id, 10, home.plainCrc(), home.shardCrcs(), places);
    }

    BlobId blobOf(String key) { return ((MetaResponse.ObjectFound) driver.lookup(bucket, key)).blobs().getFirst().blob(); }

    List<ShardException> exceptions(String key) {
        return ((MetaResponse.ObjectFound) driver.lookup(bucket, key)).blobs().getFirst().exceptions();
    }

    static ShardException elsewhere(DiskId disk) { return new ShardException(0, Optional.of(new Elsewhere(disk, LIFE))); }

    void fail(int number) { driver.submitWithout(new Mutation.DiskChanged(disk(number), LIFE, DiskState.FAILED, "EIO")); }

    PgRow pg() { return driver.reading(MetaReader::map).pg(PG).orElseThrow(); }

    Slot slot() { return pg().slots().getFirst(); }

    void begin(DiskId to) { driver.lead(new Command.BeginMove(PG, 0, slot().current(), to, pg().epoch())); }

    void end() { driver.lead(new Command.EndMove(PG, 0, slot().current(), slot().previous().orElseThrow(), pg().epoch())); }

    void cancel() { driver.lead(new Command.CancelMove(PG, 0, slot().current(), slot().previous().orElseThrow(), pg().epoch())); }

    MutationAnswer advance(Optional<BlobId> from, BlobId to, BlobId... placed) {
        return driver.submitWithout(new Mutation.SlotAdvanced(PG, 0, pg().epoch(), B, LIFE, from, to, List.of(placed), losses()));
    }

    MutationAnswer advanced(Epoch epoch, DiskId target, Optional<BlobId> from, BlobId to) {
        return driver.submitWithout(new Mutation.SlotAdvanced(PG, 0, epoch, target, LIFE, from, to, List.of(to), losses()));
    }

    static void assertStale(MutationAnswer answer) {
        assertThat(answer).isInstanceOfSatisfying(MutationAnswer.Refused.class,
                refused -> assertThat(refused.error()).isEqualTo(MetaError.STALE));
    }

    List<Long> missing() {
        assertThat(driver.reading(MetaReader::counts)).isEqualTo(driver.reading(MetaReader::recount));
        assertThat(driver.reading(MetaReader::lossesHold)).isTrue();
        return driver.reading(MetaReader::counts).missing();
    }

    List<BlobId> condemned(int disk) {
        return ((MetaResponse.CondemnedAre) driver.ask(new MetaRequest.GetCondemned(disk(disk), 100))).shards().stream()
                .map(ShardId::blob).toList();
    }

    long losses() { return driver.reading(MetaReader::lossesSeen); }

    static ShardId shard(BlobId blob) { return new ShardId(PG, blob, 0); }

    void lost(BlobId blob, DiskId disk) { driver.submitWithout(new Mutation.ShardsLost(disk, LIFE, List.of(shard(blob)))); }

    void deleted(BlobId blob, DiskId disk) { driver.submitWithout(new Mutation.ShardsDeleted(disk, LIFE, List.of(shard(blob)))); }

    Mutation.ShardPlaced placed(BlobId blob, DiskId disk) { return new Mutation.ShardPlaced(shard(blob), disk, LIFE, losses()); }

    void away(DiskId disk) { driver.submitWithout(new Mutation.DiskChanged(disk, LIFE, DiskState.AWAY, "unplugged")); }

    /** B comes back empty. */
    void wipeB() {
        driver.register(4, report(7, LIFE.next(), DiskState.HEALTHY), report(8, LIFE, DiskState.HEALTHY));
    }
}
