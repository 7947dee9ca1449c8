package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.BlobRef;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No copy is listed for deletion that the rows count on, or that may be the last one. */
class NeededCopiesTest extends SlotFixture {
    private void movedToB() {
        begin(B);
        advance(Optional.empty(), second, first, second);
        end();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyThatWasLeftBeforeARecoveryMayBeNeededAgain(boolean markedAlready) {
        movedToB();
        if (markedAlready) {
            driver.finishTasks();
            assertThat(condemned(1)).containsExactly(first, second);
        }

        driver.lead(new Command.BeginGeneration(1));
        assertThat(condemned(1)).isEmpty();
        driver.finishTasks();
        driver.lead(new Command.ResumeRemoval(2));

        assertThat(condemned(1)).isEmpty();
        lost(first, B);
        driver.submitWithout(placed(first, A));
        assertThat(exceptions("first")).containsExactly(elsewhere(A));
    }

    @Test
    void whatWasGivenUpBeforeARecoveryGoesAfterIt() {
        BlobId blob = driver.nextBlob();
        driver.submit(new Mutation.GiveUpBlobs(List.of(new BlobRef(StateDriver.PG, blob, List.of(A)))));
        driver.lead(new Command.BeginGeneration(1));
        driver.finishTasks();
        assertThat(condemned(1)).containsExactly(blob);
    }

    @Test
    void aCopyThatAMoveLeftStaysWhereTheNewOneIsLostMeanwhile() {
        movedToB();
        lost(first, B);
        driver.finishTasks();
        assertThat(condemned(1)).containsExactly(second);
    }

    @Test
    void copiesThatAMoveLeftStayWhereTheNewDiskFailsMeanwhile() {
        movedToB();
        fail(7);
        driver.finishTasks();
        assertThat(condemned(1)).isEmpty();
    }

    @Test
    void aCopyThatAMoveMadeAnewIsNotDeletedOnceMore() {
        deletedOnce();
        begin(B);
        advance(Optional.empty(), second, first, second);
        assertThat(exceptions("first")).isEmpty();
        assertStaysOnB();
    }

    @Test
    void aCopyThatReplacesADamagedOneIsNotDeletedOnceMore() {
        deletedOnce();
        driver.submitWithout(new Mutation.ShardReplaced(placed(first, B), A));
        assertThat(exceptions("first")).containsExactly(elsewhere(B));
        assertStaysOnB();
    }

    @Test
    void aCopyThatTakesThePlaceOfAStandInIsNotDeletedOnceMore() {
        deletedOnce();
        standIn(C);
        away(C);
        driver.submitWithout(placed(first, B));
        assertThat(exceptions("first")).containsExactly(elsewhere(B));
        assertStaysOnB();
    }

    @Test
    void aCopyThatWasCondemnedTwiceIsNotDeletedOnceMore() {
        deletedOnce();
        SessionId later = driver.openSession("gateway2");
        begin(B);
        cancel();
        driver.finishTasks();
        deleted(first, B);
        standIn(B);
        driver.lead(new Command.EndSession(later));
        assertStaysOnB();
    }

    @Test
    void theCopyOnTheDiskThatASlotLeavesStaysWhileItCanGoBack() {
        begin(B);
        advance(Optional.empty(), second, second);
        assertThat(exceptions("first")).containsExactly(elsewhere(A));
        driver.submitWithout(placed(first, B));
        assertThat(exceptions("first")).containsExactly(elsewhere(B));
        assertThat(condemned(1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatAnEarlierTargetHasGoesOnlyIfTheSourceIsThere(boolean there) {
        begin(B);
        advance(Optional.empty(), first, first);
        away(B);
        if (!there) {
            fail(1);
        }
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        driver.finishTasks();
        assertThat(slot()).isEqualTo(Slot.moving(A, C));
        assertThat(condemned(7).contains(first)).isEqualTo(there);
    }

    @Test
    void noCopyIsAnOrphanWhileItsSlotMoves() {
        fail(1);
        begin(B);
        assertThat(orphanOnC()).isFalse();
    }

    @Test
    void aCopyBesideAStandInIsAnOrphanOnlyWhileThatHasTheShard() {
        standIn(B);
        assertThat(orphanOnC()).isTrue();
        away(B);
        assertThat(orphanOnC()).isFalse();
        wipeB();
        assertThat(orphanOnC()).isFalse();
    }

    @Test
    void aStandInThatCameBackEmptyIsNotPreferredToANewCopy() {
        standIn(B);
        wipeB();
        driver.submitWithout(placed(first, C));
        assertThat(exceptions("first")).containsExactly(elsewhere(C));
        assertThat(condemned(8)).isEmpty();
    }

    @Test
    void aLossOnAnotherDiskChangesNoRow() {
        standIn(C);
        begin(B);
        advance(Optional.empty(), second, second);
        lost(first, B);
        lost(second, C);
        assertThat(exceptions("first")).containsExactly(elsewhere(C));
        assertThat(exceptions("second")).isEmpty();
    }

    @Test
    void neitherAStandInNorTheEmptyTargetOfAMoveCanBeRemoved() {
        standIn(C);
        begin(B);
        assertThat(List.of(B, C)).allMatch(disk -> driver.lead(new Command.RemoveDisk(disk, LIFE)) instanceof MutationAnswer.Refused);
    }

    @Test
    void anOrderForAnEarlierLifeLeavesADiskAlone() {
        wipeB();
        driver.submitWithout(new Mutation.FailDisk(B, LIFE));
        driver.lead(new Command.RemoveDisk(B, LIFE));
        assertThat(driver.reading(MetaReader::map).writable(B)).isTrue();
    }

    private void standIn(DiskId disk) {
        lost(first, A);
        driver.submitWithout(placed(first, disk));
        assertThat(exceptions("first")).containsExactly(elsewhere(disk));
    }

    /** A copy on B, which is due for its last deletion when the session ends. */
    private void deletedOnce() {
        condemnCopy(shard(first), B);
        assertThat(condemned(7)).containsExactly(first);
        deleted(first, B);
    }

    private void assertStaysOnB() {
        driver.renewSession();
        assertThat(condemned(7)).doesNotContain(first);
    }

    private boolean orphanOnC() { return !driver.reading(reader -> reader.orphans(C, List.of(shard(first)), _ -> false)).isEmpty(); }

    @Test
    void aStandInKeepsItsCopyWhenHomeHasGoneAwaySinceItGotOne() {
        BlobId blob = put("third", C);
        away(A);

        assertStale(driver.submitWithout(placed(blob, A)));

        assertThat(exceptions("third")).containsExactly(elsewhere(C));
        assertThat(condemned(8)).isEmpty();
    }

    @Test
    void theEndOfAMoveLeavesTheOldCopyWhereTheStandInWasWiped() {
        BlobId blob = put("third", B);
        begin(C);
        driver.submitWithout(
                new Mutation.SlotAdvanced(PG, 0, pg().epoch(), C, LIFE, Optional.empty(), blob, List.of(first, second), losses()));
        wipeB();
        end();
        driver.finishTasks();

        assertThat(slot().moving()).isFalse();
        assertThat(condemned(1)).containsExactly(first, second);
    }
}
