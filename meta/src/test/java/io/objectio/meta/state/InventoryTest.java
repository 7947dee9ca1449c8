package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse.InventoryCompared;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class InventoryTest {
    private static final DiskMount MOUNT = openings(1);

    private final StateDriver driver = new StateDriver();
    private BucketId bucket = BucketId.of(1, 1);

    @BeforeEach
    void makeBucket() { bucket = driver.createBucket("photos"); }

    /** Shard 0 of a new blob, which lies on disk 1. */
    private ShardId put(String key) {
        BlobId blob = driver.nextBlob();
        driver.put(bucket, key, "etag", driver.body(StateDriver.blob(blob, 100)));
        return new ShardId(PG, blob, 0);
    }

    private InventoryCompared compare(int number, Optional<ShardId> after, Optional<ShardId> upTo, ShardId... present) {
        return (InventoryCompared) driver.ask(new MetaRequest.CompareInventory(disk(number), after, upTo, List.of(present)));
    }

    @Test
    @DisplayName("S25 for disks: what a disk should have and lacks is named, and only that")
    void namesWhatTheDiskLacks() {
        ShardId first = put("a");
        ShardId second = put("b");
        ShardId third = put("c");
        assertThat(compare(1, Optional.empty(), Optional.empty(), first, second, third).missing()).isEmpty();
        assertThat(compare(1, Optional.empty(), Optional.empty(), first).missing()).containsExactly(second, third);
        assertThat(compare(1, Optional.of(first), Optional.of(second)).missing()).containsExactly(second);
        assertThat(compare(1, Optional.of(second), Optional.empty()).missing()).containsExactly(third);
        assertThat(compare(7, Optional.empty(), Optional.empty()).missing()).as("that disk is no slot").isEmpty();
    }

    @Test
    void expectsWhatExceptionsPutThereAndNotWhatTheyTookAway() {
        ShardId shard = put("a");
        driver.submitWithout(new Mutation.ShardsLost(disk(1), LIFE, List.of(shard)));
        assertThat(compare(1, Optional.empty(), Optional.empty()).missing()).as("known to be lost").isEmpty();
        driver.submitWithout(new Mutation.ShardPlaced(shard, disk(8), LIFE, 0));
        assertThat(compare(8, Optional.empty(), Optional.empty()).missing()).containsExactly(shard);
        assertThat(compare(1, Optional.empty(), Optional.empty()).missing()).isEmpty();

        driver.register(4, StateDriver.report(7, LIFE, DiskState.HEALTHY), StateDriver.report(8, Incarnation.of(1, 2), DiskState.HEALTHY));
        assertThat(compare(8, Optional.empty(), Optional.empty()).missing()).as("that was an earlier life's").isEmpty();
    }

    @Test
    @DisplayName("A disk that may get its slot back is asked for what was brought to the next one as well")
    void comparesWhatADiskHadBeforeItsSlotBeganToMove() {
        ShardId shard = put("a");
        driver.lead(new Command.BeginMove(PG, 0, disk(1), disk(7), Epoch.of(1, 1)));
        assertThat(driver.submitWithout(new Mutation.SlotAdvanced(PG, 0, Epoch.of(1, 2), disk(7), LIFE, Optional.empty(), shard.blob(),
                List.of(shard.blob()), 0))).isEqualTo(new MutationAnswer.Done());
        assertThat(compare(7, Optional.empty(), Optional.empty()).missing()).containsExactly(shard);
        assertThat(compare(1, Optional.empty(), Optional.empty()).missing()).containsExactly(shard);
    }

    @Test
    void answersInPagesThatACommandCanTake() {
        List<ShardId> all = new ArrayList<>();
        for (int i = 0; i < 1203; i++) {
            all.add(put("key" + i));
        }
        List<ShardId> missing = new ArrayList<>();
        Optional<ShardId> after = Optional.empty();
        int pages = 0;
        do {
            InventoryCompared page = compare(1, after, Optional.empty());
            assertThat(page.missing()).hasSizeLessThanOrEqualTo(Mutation.ShardsLost.MAX_SHARDS);
            missing.addAll(page.missing());
            after = page.next();
            pages++;
        } while (after.isPresent());
        assertThat(missing).containsExactlyElementsOf(all);
        assertThat(pages).isEqualTo(1203 / (Mutation.ShardsLost.MAX_SHARDS - 5) + 1);
    }

    @Test
    @DisplayName("S25 for disks: wherever a page of the disk ends, each shard of each group is named once")
    void comparesAcrossGroups() {
        PgRow one = driver.reading(MetaReader::map).pgs().getFirst();
        PgId next = new PgId(0, 1, 2);
        driver.lead(new Command.CreatePgs(2, List.of(new PgRow(next, one.scheme(), one.epoch(), one.slots()))));
        SortedSet<ShardId> all = new TreeSet<>();
        for (int i = 0; i < 3; i++) {
            WrittenBlob blob = StateDriver.blob(driver.nextBlob(), 100);
            driver.put(bucket, "b" + i, "etag", driver.body(new WrittenBlob(next, blob.blob(), 100, 0, blob.shardCrcs(), blob.durable())));
            all.addAll(List.of(put("a" + i), new ShardId(next, blob.blob(), 0)));
        }
        for (ShardId end : all) {
            List<ShardId> missing = new ArrayList<>(compare(1, Optional.empty(), Optional.of(end)).missing());
            missing.addAll(compare(1, Optional.of(end), Optional.empty()).missing());
            assertThat(missing).as("at %s", end).containsExactlyElementsOf(all);
        }
    }

    private DiskState state(int number) { return driver.reading(MetaReader::map).disk(disk(number)).orElseThrow().state(); }

    @Test
    void aDiskThatFailedByItsIoIsGoodAgainOnceItWasCompared() {
        driver.submitWithout(new Mutation.DiskChanged(disk(1), LIFE, DiskState.FAILED, "sync: I/O error"));
        driver.submitWithout(new Mutation.DiskChanged(disk(1), LIFE, DiskState.HEALTHY, "opened"));
        assertThat(state(1)).isEqualTo(DiskState.FAILED);
        assertThat(driver.submitWithout(new Mutation.DiskCompared(disk(1), LIFE.next(), MOUNT))).isInstanceOf(MutationAnswer.Refused.class);
        assertThat(state(1)).isEqualTo(DiskState.FAILED);
        assertThat(driver.submitWithout(new Mutation.DiskCompared(disk(1), LIFE, MOUNT))).isEqualTo(new MutationAnswer.Done());
        assertThat(state(1)).isEqualTo(DiskState.HEALTHY);
    }

    @Test
    void aDiskThatAnOperatorGaveUpStaysSo() {
        driver.submitWithout(new Mutation.FailDisk(disk(1), LIFE));
        assertThat(driver.submitWithout(new Mutation.DiskCompared(disk(1), LIFE, MOUNT))).isInstanceOfSatisfying(
                MutationAnswer.Refused.class,
                refused -> assertThat(refused.error()).isEqualTo(MetaError.DISK_GIVEN_UP));
        assertThat(state(1)).isEqualTo(DiskState.FAILED);
    }

    private static DiskMount openings(long... tokens) { return new DiskMount(LongStream.of(tokens).boxed().toList()); }

    private MutationAnswer compared(DiskMount mount) { return driver.submitWithout(new Mutation.DiskCompared(disk(1), LIFE, mount)); }

    private void register(DiskMount mount) {
        DiskReport report = StateDriver.report(1, LIFE, DiskState.HEALTHY);
        driver.register(1, new DiskReport(report.disk(), report.path(), LIFE, DiskState.HEALTHY, 1L << 40, 0, 1L << 40, 0, 0, "",
                Optional.of(mount), DiskPace.UNKNOWN));
    }

    @Test
    @DisplayName("An older copy of a disk, or a clone, counts as FAILED until its whole inventory was compared, and so does the original after that")
    void anOlderCopyIsKeptOutUntilItWasCompared() {
        register(openings(10));
        register(openings(10));
        register(openings(12, 11, 10));
        assertThat(state(1)).as("the disk itself, opened again, once before anybody was told").isEqualTo(DiskState.HEALTHY);

        register(openings(20, 10));
        assertThat(state(1)).as("a copy from before the last opening").isEqualTo(DiskState.FAILED);
        driver.submitWithout(new Mutation.DiskChanged(disk(1), LIFE, DiskState.HEALTHY, "opened"));
        register(openings(20, 10));
        assertThat(state(1)).isEqualTo(DiskState.FAILED);
        assertThat(compared(openings(12, 11, 10))).as("of what was there before").isInstanceOf(MutationAnswer.Refused.class);
        assertThat(compared(openings(20, 10))).isEqualTo(new MutationAnswer.Done());
        assertThat(state(1)).isEqualTo(DiskState.HEALTHY);
        register(openings(21, 20, 10));
        assertThat(state(1)).as("opened again").isEqualTo(DiskState.HEALTHY);

        register(openings(13, 12, 11, 10));
        assertThat(state(1)).as("what was there before the copy").isEqualTo(DiskState.FAILED);
    }

    @Test
    @DisplayName("An older copy is known however often it was opened before the metadata heard of it")
    void anOlderCopyIsKnownHoweverOftenItWasOpened() {
        register(openings(11, 10));
        register(openings(23, 22, 21, 20, 10));
        assertThat(state(1)).isEqualTo(DiskState.FAILED);
    }

    @Test
    @DisplayName("What was compared of a copy before the metadata had heard of it says nothing: rows may have named its shards since")
    void aCopyIsComparedAfterItWasSeen() {
        register(openings(10));
        assertThat(compared(openings(20))).isInstanceOfSatisfying(MutationAnswer.Refused.class,
                refused -> assertThat(refused.error()).isEqualTo(MetaError.STALE));
        register(openings(20));
        assertThat(compared(openings(20))).isEqualTo(new MutationAnswer.Done());
    }

    @Test
    @DisplayName("Shards that a disk took before an older copy came in its place are not believed to be there, whether a commit or a rebuild names them")
    void whatWasUnderWayToTheDiskBeforeTheCopyIsNotBelieved() {
        register(openings(10));
        ShardId lost = put("a");
        driver.submitWithout(new Mutation.ShardsLost(disk(1), LIFE, List.of(lost)));
        long seen = driver.reading(MetaReader::lossesSeen);
        WrittenBody underWay = driver.body(StateDriver.blob(driver.nextBlob(), 100));

        register(openings(11));
        compared(openings(11));

        assertThat(driver.put(bucket, "b", "etag", underWay)).isInstanceOfSatisfying(MutationAnswer.Refused.class,
                refused -> assertThat(refused.error()).isEqualTo(MetaError.SESSION_ENDED));
        driver.submitWithout(new Mutation.ShardPlaced(lost, disk(1), LIFE, seen));
        assertThat(compare(1, Optional.empty(), Optional.empty()).missing()).as("known to be missing").isEmpty();
        driver.submitWithout(new Mutation.ShardPlaced(lost, disk(1), LIFE, driver.reading(MetaReader::lossesSeen)));
        assertThat(compare(1, Optional.empty(), Optional.empty()).missing()).as("said by one who looked since").containsExactly(lost);
    }

    @Test
    @DisplayName("R8: a shard with another CRC than its commit's is named, at home or elsewhere")
    void namesWhatIsNotTheCommittedShard() {
        List<ShardId> shards = List.of(put("a"), put("b"), put("c"));
        driver.submitWithout(new Mutation.ShardsLost(disk(1), LIFE, List.of(shards.getLast())));
        driver.submitWithout(new Mutation.ShardPlaced(shards.getLast(), disk(8), LIFE, 0));

        for (int number : List.of(1, 8)) {
            var asked = new MetaRequest.CompareInventory(disk(number), Optional.empty(), Optional.empty(), shards, CrcList.of(1, 9, 9));
            assertThat(((InventoryCompared) driver.ask(asked)).missing()).containsExactly(shards.get(number == 1 ? 1 : 2));
        }
    }

    @Test
    void readsNoExceptionsOfAGroupThatHasNothingOnTheDisk() {
        for (int i = 0; i < 5_001; i++) {
            driver.put(bucket, "key" + i, "etag", driver.body(StateDriver.blob(driver.nextBlob(), 100, 0, 1, 2, 3, 4)));
        }
        assertThat(compare(7, Optional.empty(), Optional.empty()).next()).isEmpty();
    }
}
