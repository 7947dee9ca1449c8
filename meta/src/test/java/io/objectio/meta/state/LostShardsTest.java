package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.blob;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.ShardPlaced;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Messages are late and doubled: the word that a shard is there is not believed when it is older than the loss of the shard. */
class LostShardsTest {
    private static final ShardException MISSING = new ShardException(5, Optional.empty());

    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("photos");
    private final BlobId blob = driver.nextBlob();
    private final ShardId shard = new ShardId(PG, blob, 5);

    @Test
    void aDoubledWordOfAStragglerIsNotBelievedAfterTheShardWasLost() {
        putWithoutTheLast();
        placed(disk(6), ShardPlaced.WITH_ITS_BLOB);
        assertThat(exceptions()).isEmpty();
        lost(disk(6));
        placed(disk(6), ShardPlaced.WITH_ITS_BLOB);
        assertThat(exceptions()).containsExactly(MISSING);
        assertThat(driver.reading(MetaReader::counts).missing()).containsExactly(0L, 1L, 0L);
    }

    @Test
    void whatWasLostBeforeItsArrivalWasToldIsNotThere() {
        putWithoutTheLast();
        long seen = driver.reading(MetaReader::lossesSeen);
        lost(disk(6));
        placed(disk(6), seen);
        assertThat(exceptions()).containsExactly(MISSING);
    }

    @Test
    void aWorkerThatHadSeenTheLossIsBelievedAndALaterLossCountsAgain() {
        putWithoutTheLast();
        lost(disk(6));
        long seen = driver.reading(MetaReader::lossesSeen);
        placed(disk(6), seen);
        assertThat(exceptions()).isEmpty();
        lost(disk(6));
        placed(disk(6), seen);
        assertThat(exceptions()).containsExactly(MISSING);
    }

    @Test
    void aLateWordCostsNoGoodCopyOnAnotherDisk() {
        putWithoutTheLast();
        placed(disk(8), ShardPlaced.WITH_ITS_BLOB);
        lost(disk(6));
        placed(disk(6), ShardPlaced.WITH_ITS_BLOB);
        assertThat(exceptions()).containsExactly(new ShardException(5, Optional.of(new Elsewhere(disk(8), LIFE))));
        assertThat(condemned(8)).isEmpty();
    }

    @Test
    void anAdvanceCountsWhatTheTargetLostMeanwhileAsNotPlaced() {
        driver.put(bucket, "a", "e", driver.body(blob(blob, 10)));
        long seen = driver.reading(MetaReader::lossesSeen);
        driver.lead(new Command.BeginMove(PG, 5, disk(6), disk(8), driver.reading(MetaReader::map).pg(PG).orElseThrow().epoch()));
        lost(disk(8));
        MutationAnswer answer = driver.submitWithout(new Mutation.SlotAdvanced(PG, 5,
                driver.reading(MetaReader::map).pg(PG).orElseThrow().epoch(), disk(8), LIFE, Optional.empty(), blob, List.of(blob), seen));
        assertThat(answer).isEqualTo(new MutationAnswer.Done());
        assertThat(exceptions()).containsExactly(new ShardException(5, Optional.of(new Elsewhere(disk(6), LIFE))));
    }

    @Test
    void aCopyThatWasDeletedIsNotClaimedByALateWordOnceItsMarkIsGone() {
        putWithoutTheLast();
        placed(disk(8), ShardPlaced.WITH_ITS_BLOB);
        long seen = driver.reading(MetaReader::lossesSeen);
        placed(disk(6), seen);
        assertThat(condemned(8)).containsExactly(shard);
        driver.submitWithout(new Mutation.ShardsDeleted(disk(8), LIFE, List.of(shard)));
        driver.renewSession();
        driver.submitWithout(new Mutation.ShardsDeleted(disk(8), LIFE, List.of(shard)));
        driver.lead(new Command.EndSession(driver.session()));
        driver.submitWithout(new Mutation.ShardsDeleted(disk(8), LIFE, List.of(shard)));
        assertThat(condemned(8)).isEmpty();
        lost(disk(6));
        placed(disk(8), seen);
        assertThat(exceptions()).containsExactly(MISSING);
    }

    /** A disk is away, its slot moves, it comes back, and is lost for good within the hour: the shards go to the same target as before. */
    @Test
    void aCopyThatWasDeletedAsOneTooManyCanBeMadeAnewOnTheSameDisk() {
        putWithoutTheLast();
        placed(disk(8), ShardPlaced.WITH_ITS_BLOB);
        placed(disk(6), driver.reading(MetaReader::lossesSeen));
        lost(disk(6));
        notYet(disk(8));
        assertThat(exceptions()).as("the disk may be about to delete it").containsExactly(MISSING);
        driver.submitWithout(new Mutation.ShardsDeleted(disk(8), LIFE, List.of(shard)));
        placed(disk(8), driver.reading(MetaReader::lossesSeen) - 1);
        assertThat(exceptions()).as("seen before the deletion").containsExactly(MISSING);
        placed(disk(8), driver.reading(MetaReader::lossesSeen));
        assertThat(exceptions()).containsExactly(new ShardException(5, Optional.of(new Elsewhere(disk(8), LIFE))));
        driver.renewSession();
        assertThat(condemned(8)).as("it is not deleted once more").isEmpty();
    }

    @Test
    void aCopyThatIsListedForItsLastDeletionIsNotTakenForPlaced() {
        putWithoutTheLast();
        placed(disk(8), ShardPlaced.WITH_ITS_BLOB);
        placed(disk(6), driver.reading(MetaReader::lossesSeen));
        driver.submitWithout(new Mutation.ShardsDeleted(disk(8), LIFE, List.of(shard)));
        lost(disk(6));
        driver.renewSession();
        assertThat(condemned(8)).containsExactly(shard);
        notYet(disk(8));
        assertThat(exceptions()).containsExactly(MISSING);
    }

    @Test
    void aCommitThatNamesAShardLostSinceItWasWrittenCountsItAsMissing() {
        lost(disk(6));
        driver.put(bucket, "a", "e", driver.body(blob(blob, 10)));
        assertThat(exceptions()).containsExactly(MISSING);
    }

    @Test
    void lossesAreForgottenInBoundsAndNothingOlderIsBelievedThen() {
        putWithoutTheLast();
        long seen = driver.reading(MetaReader::lossesSeen);
        lost(disk(6));
        for (int i = 0; i < 3 * LostCatalog.KEPT; i++) {
            driver.submitWithout(new Mutation.ShardsLost(disk(1), LIFE, List.of(new ShardId(PG, driver.nextBlob(), 0))));
        }
        assertThat(driver.finishTasks()).isPositive();
        int known = driver.reading(reader -> reader.lossesKnown(Integer.MAX_VALUE));
        assertThat(known).isBetween((int) LostCatalog.KEPT,
                2 * (int) LostCatalog.KEPT);
        placed(disk(6), seen);
        assertThat(exceptions()).as("whoever looked before what is forgotten").containsExactly(MISSING);
        driver.renewSession();
        BlobId young = driver.nextBlob();
        driver.put(bucket, "young", "e", driver.body(blob(young, 10, 0, 1, 2, 3, 4)));
        driver.submitWithout(new ShardPlaced(new ShardId(PG, young, 5), disk(6), LIFE, ShardPlaced.WITH_ITS_BLOB));
        assertThat(driver.reading(MetaReader::counts).missing()).as("the straggler of a blob younger than that").containsExactly(1L, 1L,
                0L);
        placed(disk(6), driver.reading(MetaReader::lossesSeen));
        assertThat(exceptions()).isEmpty();
    }

    @Test
    @DisplayName("R23: a slow rebuild is believed however much other disks have lost or deleted meanwhile")
    void forgottenLossesOfOtherDisksDoNotCount() {
        putWithoutTheLast();
        lost(disk(6));
        long seen = driver.reading(MetaReader::lossesSeen);
        for (int i = 0; i < 3 * LostCatalog.KEPT; i++) {
            driver.submitWithout(new Mutation.ShardsLost(disk(1), LIFE, List.of(new ShardId(PG, driver.nextBlob(), 0))));
        }
        placed(disk(6), seen);
        assertThat(exceptions()).isEmpty();
    }

    @Test
    @DisplayName("R21: a shard is replaced only from where the state has it, once, and the stand-in that it leaves is cleared")
    void aReplacementComparesAndSets() {
        driver.put(bucket, "a", "e", driver.body(blob(blob, 10)));
        assertThat(replaced(7, 8)).as("it is not there").isFalse();
        assertThat(replaced(6, 1)).as("two on one disk").isFalse();
        assertThat(exceptions()).isEmpty();
        assertThat(replaced(6, 7)).isTrue();
        assertThat(replaced(6, 7)).as("repeated").isTrue();
        assertThat(replaced(7, 8)).isTrue();
        assertThat(replaced(6, 7)).as("late").isFalse();
        assertThat(exceptions()).containsExactly(new ShardException(5, Optional.of(new Elsewhere(disk(8), LIFE))));
        assertThat(condemned(6)).isEmpty();
        assertThat(condemned(7)).containsExactly(shard);
        assertThat(driver.reading(MetaReader::counts)).isEqualTo(driver.reading(MetaReader::recount));
    }

    @Test
    void aReplacementThatWasLostOrIsAwayIsNotTaken() {
        driver.put(bucket, "a", "e", driver.body(blob(blob, 10)));
        lost(disk(7));
        driver.submitWithout(new Mutation.DiskChanged(disk(8), LIFE, DiskState.AWAY, "unplugged"));
        assertThat(replaced(6, 7)).isFalse();
        assertThat(replaced(6, 8)).isFalse();
        assertThat(exceptions()).isEmpty();
    }

    @Test
    void aLossBeforeItsCommitCountsAmongThoseOfOlderBlobs() {
        BlobId newer = driver.nextBlob();
        lost(disk(6));
        driver.submitWithout(new Mutation.ShardsLost(disk(6), LIFE, List.of(new ShardId(PG, newer, 5))));
        lost(disk(6));
        driver.put(bucket, "a", "e", driver.body(blob(newer, 10)));
        assertThat(exceptions()).containsExactly(MISSING);
    }

    private boolean replaced(int from, int to) {
        return driver.submitWithout(
                new Mutation.ShardReplaced(new ShardPlaced(shard, disk(to), LIFE, 0), disk(from))) instanceof MutationAnswer.Done;
    }

    private void putWithoutTheLast() { driver.put(bucket, "a", "e", driver.body(blob(blob, 10, 0, 1, 2, 3, 4))); }

    private void placed(DiskId disk, long seen) {
        assertThat(driver.submitWithout(new ShardPlaced(shard, disk, LIFE, seen))).isEqualTo(new MutationAnswer.Done());
    }

    /** Whoever made it there has to know, or would make it again and again until the disk has deleted it. */
    private void notYet(DiskId disk) {
        assertThat(driver.submitWithout(new ShardPlaced(shard, disk, LIFE, driver.reading(MetaReader::lossesSeen))))
                .isInstanceOfSatisfying(MutationAnswer.Refused.class, refused -> assertThat(refused.error()).isEqualTo(MetaError.STALE));
    }

    private void lost(DiskId disk) { driver.submitWithout(new Mutation.ShardsLost(disk, LIFE, List.of(shard))); }

    private List<ShardException> exceptions() {
        return ((MetaResponse.ObjectFound) driver.lookup(bucket, "a")).blobs().getFirst().exceptions();
    }

    private List<ShardId> condemned(int disk) {
        return ((MetaResponse.CondemnedAre) driver.ask(new MetaRequest.GetCondemned(disk(disk), 10))).shards();
    }
}
