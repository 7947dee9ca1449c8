package io.objectio.meta.state;

import static io.objectio.meta.state.ObjectCommitTest.assertRefused;
import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.blob;
import static io.objectio.meta.state.StateDriver.disk;
import static io.objectio.meta.state.StateDriver.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse.CondemnedAre;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.MutationAnswer.Committed;
import io.objectio.protocol.meta.MutationAnswer.Done;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Blobs without owner, from the deletion of their object to the last row that is known of them. Row D7's metadata side. */
class GarbageTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("photos");

    @Test
    void condemnsOnlyWhatIsGarbageForTheWholeWindow() {
        BlobId blob = putAndDelete("a");
        assertThat(garbage()).containsExactly(new Command.GarbageBlob(PG, blob, driver.now()));
        List<Command.GarbageBlob> named = garbage();

        later(HOUR.minusMillis(1));
        condemn(HOUR, named);
        assertThat(garbage()).hasSize(1);
        assertThat(condemned(1)).isEmpty();

        later(Duration.ofMillis(1));
        condemn(HOUR, named);
        assertThat(garbage()).isEmpty();
        for (int disk = 1; disk <= 6; disk++) {
            assertThat(condemned(disk)).containsExactly(new ShardId(PG, blob, disk - 1));
        }
        assertThat(driver.reading(MetaReader::counts)).satisfies(counts -> {
            assertThat(counts.garbage()).isZero();
            assertThat(counts.groups()).containsEntry(PG, new Counts.Load(0, 0));
        });
    }

    @Test
    @DisplayName("A blob that somebody owns again between the leader's look and the command stays (D19)")
    void sparesABlobThatIsOwnedAgain() {
        BlobId blob = putAndDelete("a");
        List<Command.GarbageBlob> named = garbage();
        later(HOUR);
        assertThat(refer("b", blob, 10)).isInstanceOf(Committed.class);
        assertThat(garbage()).isEmpty();
        condemn(HOUR, named);
        assertThat(condemned(1)).isEmpty();
        assertThat(driver.reading(MetaReader::counts).missing()).containsExactly(1L, 0L, 0L);

        driver.delete(bucket, "b");
        condemn(HOUR, named);
        assertThat(garbage()).as("a new time without owner, a new window").containsExactly(new Command.GarbageBlob(PG, blob, driver.now()));
    }

    @Test
    void refusesEverythingThatNamesACondemnedBlob() {
        BlobId blob = putAndDelete("a");
        condemnAll();
        assertRefused(refer("b", blob, 10), MetaError.BLOB_CONDEMNED);
        assertRefused(driver.put(bucket, "c", "e", driver.body(blob(blob, 10))), MetaError.BLOB_CONDEMNED);
        driver.submitWithout(new Mutation.ShardPlaced(new ShardId(PG, blob, 0), disk(1), LIFE, 0));
        assertThat(condemned(1)).hasSize(1);
    }

    private List<Command.DamagedShard> damaged() { return driver.reading(reader -> reader.damagedShards(10)); }

    @Test
    void aDamagedShardIsListedUntilItsBlobIsGivenUp() {
        BlobId blob = putAndDelete("a");
        List<Command.DamagedShard> damaged = List.of(new Command.DamagedShard(new ShardId(PG, blob, 3), Optional.of(disk(4)), "rotten"));
        driver.lead(new Command.KeepDamaged(damaged, List.of()));
        assertThat(damaged()).isEqualTo(damaged);
        condemnAll();
        driver.lead(new Command.KeepDamaged(damaged, List.of()));
        assertThat(damaged()).isEmpty();
    }

    @Test
    void marksEveryDiskWhereAShardMayBe() {
        PgId moving = new PgId(0, 1, 2);
        List<Slot> slots = new ArrayList<>(IntStream.rangeClosed(1, 6).mapToObj(number -> Slot.of(disk(number))).toList());
        slots.set(0, Slot.moving(disk(1), disk(7)));
        driver.lead(new Command.CreatePgs(2, List.of(new PgRow(moving, CodingScheme.RS_4_2, Epoch.of(1, 1), slots))));
        BlobId blob = driver.nextBlob();
        // shard 0 on neither disk of its slot, shard 1 missing
        List<WrittenBlob.Place> places = new ArrayList<>(IntStream.rangeClosed(2, 5)
                .mapToObj(index -> new WrittenBlob.Place(index, disk(index + 1), LIFE)).toList());
        places.add(new WrittenBlob.Place(0, disk(8), LIFE));
        driver.put(bucket, "a", "e", driver.body(new WrittenBlob(moving, blob, 10, 1, CrcList.of(1, 2, 3, 4, 5, 6), places)));
        driver.delete(bucket, "a");
        condemnAll();
        assertThat(condemned(1)).containsExactly(new ShardId(moving, blob, 0));
        assertThat(condemned(7)).containsExactly(new ShardId(moving, blob, 0));
        assertThat(condemned(8)).containsExactly(new ShardId(moving, blob, 0));
        assertThat(condemned(2)).as("recorded as missing, but it may have landed late").containsExactly(new ShardId(moving, blob, 1));
        assertThat(condemned(6)).containsExactly(new ShardId(moving, blob, 5));
    }

    @Test
    void forgetsABlobWithItsLastMarkAndNotBefore() {
        BlobId blob = putAndDelete("a");
        condemnAll();
        sweep(IntStream.rangeClosed(1, 6).toArray());
        assertThat(condemned(1)).isEmpty();
        assertThat(known(blob)).as("a late write of an open session could still bring a shard").isTrue();

        driver.lead(new Command.EndSession(driver.session()));
        assertThat(condemned(1)).as("once more").hasSize(1);
        sweep(1, 2, 3, 4, 5);
        assertThat(known(blob)).isTrue();
        sweep(6);
        assertThat(known(blob)).isFalse();
        assertThat(condemned(6)).isEmpty();
    }

    @Test
    void findsWhatIsToBeDeletedBehindAnyNumberOfMarksThatWait() {
        int objects = 400;
        for (int i = 0; i < objects; i++) {
            driver.put(bucket, "old" + i, 10);
            driver.delete(bucket, "old" + i);
        }
        condemnAll();
        for (List<ShardId> page = condemned(1); !page.isEmpty(); page = condemned(1)) {
            driver.submitWithout(new Mutation.ShardsDeleted(disk(1), LIFE, page));
        }
        BlobId blob = putAndDelete("new");
        condemnAll();
        assertThat(condemned(1)).containsExactly(new ShardId(PG, blob, 0));
        driver.lead(new Command.EndSession(driver.session()));
        assertThat(condemned(1)).as("a page, now that nobody can write them any more").hasSize(100);
    }

    @Test
    void takesAsManyAsOneCommandHasRoomFor() {
        for (int i = 0; i < 150; i++) {
            driver.put(bucket, "a" + i, 10);
            driver.delete(bucket, "a" + i);
        }
        later(HOUR);
        int left = 150;
        for (int command = 0; left > 0; command++) {
            condemn(HOUR, garbage());
            assertThat(garbage().size()).isLessThan(left);
            left = garbage().size();
            assertThat(command).isLessThan(5);
        }
    }

    @Test
    @DisplayName("Metadata that lost its memory removes nothing until an operator says so")
    void stopsWhenANewDiskHasShards() {
        putAndDelete("a");
        later(HOUR);
        DiskReport old = report(20, LIFE, DiskState.HEALTHY);
        driver.register(9, new DiskReport(old.disk(), old.path(), LIFE, DiskState.HEALTHY, 1L << 40, 0, 1L << 40, 17, 0, ""));
        assertThat(driver.reading(MetaReader::removalStopped)).hasValueSatisfying(reason -> assertThat(reason).contains("17 shards"));
        assertRefused(driver.lead(new Command.CondemnBlobs(HOUR, garbage())), MetaError.REMOVAL_STOPPED);
        assertThat(condemned(1)).isEmpty();
        driver.lead(new Command.ResumeRemoval(2));
        assertThat(driver.reading(MetaReader::removalStopped)).as("said for another generation").isPresent();
        driver.lead(new Command.ResumeRemoval(1));
        assertThat(driver.lead(new Command.CondemnBlobs(HOUR, garbage()))).isEqualTo(new Done());
        assertThat(condemned(1)).hasSize(1);
    }

    private BlobId putAndDelete(String key) {
        BlobId id = driver.nextBlob();
        driver.put(bucket, key, "e" + id.counter(), driver.body(blob(id, 10)));
        driver.delete(bucket, key);
        return id;
    }

    /** A new object of the bytes of a blob that is there already. */
    private MutationAnswer refer(String key, BlobId blob, long length) {
        return driver.put(bucket, key, "copy",
                new WrittenBody(driver.nextInstance(), List.of(new Extent(0, PG, blob, 0, length)), List.of()));
    }

    private void later(Duration by) { driver.setNow(driver.now().plus(by)); }

    private void condemnAll() {
        later(HOUR);
        while (!garbage().isEmpty()) {
            condemn(HOUR, garbage());
        }
    }

    private void condemn(Duration window, List<Command.GarbageBlob> blobs) {
        assertThat(driver.lead(new Command.CondemnBlobs(window, blobs))).isEqualTo(new Done());
    }

    private void sweep(int... disks) {
        for (int number : disks) {
            driver.submitWithout(new Mutation.ShardsDeleted(disk(number), LIFE, condemned(number)));
        }
    }

    private List<Command.GarbageBlob> garbage() { return driver.reading(reader -> reader.garbage(Instant.EPOCH, 1000)); }

    private boolean known(BlobId blob) { return driver.reading(reader -> reader.blobKnown(PG, blob)); }

    private List<ShardId> condemned(int disk) {
        return ((CondemnedAre) driver.ask(new MetaRequest.GetCondemned(disk(disk), 100))).shards();
    }

    @Test
    @DisplayName("D7: deleting in bulk leaves no tasks, which would come faster than they are done")
    void aBatchOfDeletionsIsDoneAtOnce() {
        String[] keys = IntStream.range(0, Mutation.DeleteObjects.KEYS_AT_ONCE).mapToObj(number -> "key" + number).toArray(String[]::new);
        for (String key : keys) {
            driver.put(bucket, key, 10);
        }
        driver.delete(bucket, keys);

        assertThat(driver.finishTasks()).isZero();
    }
}
