package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static io.objectio.meta.state.StateDriver.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer.Done;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The moves of a slot and what they say of blobs. */
class SlotMovesTest extends SlotFixture {
    @Test
    void movesASlotBlobByBlobAndKeepsTheCountsExactOnTheWay() {
        fail(1);
        assertThat(missing()).containsExactly(0L, 2L, 0L);
        begin(B);
        assertThat(missing()).as("nothing is there yet").containsExactly(0L, 2L, 0L);
        assertThat(advance(Optional.empty(), first, first)).isEqualTo(new Done());
        assertThat(slot()).isEqualTo(new Slot(B, Optional.of(A), Optional.of(first)));
        assertThat(missing()).containsExactly(1L, 1L, 0L);
        end();
        assertThat(slot().moving()).as("a blob is not there yet").isTrue();
        assertThat(advance(Optional.of(first), second, second)).isEqualTo(new Done());
        end();
        assertThat(slot()).isEqualTo(Slot.of(B));
        assertThat(missing()).containsExactly(2L, 0L, 0L);
        assertThat(exceptions("first")).isEmpty();
    }

    @Test
    void raisesTheEpochOfTheGroupWithEachStepButTheAdvance() {
        Epoch start = pg().epoch();
        begin(B);
        advance(Optional.empty(), first, first);
        assertThat(pg().epoch()).isEqualTo(start.next());
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(slot()).isEqualTo(Slot.moving(A, C));
        cancel();
        assertThat(pg().epoch()).isEqualTo(start.next().next().next());
    }

    @Test
    void doesNothingForCommandsOfAnotherEpochOrPlace() {
        Epoch old = pg().epoch();
        begin(B);
        PgRow moving = pg();
        driver.lead(new Command.BeginMove(PG, 0, A, C, old));
        driver.lead(new Command.BeginMove(PG, 1, disk(2), B, pg().epoch()));
        driver.lead(new Command.BeginMove(PG, 1, disk(2), A, pg().epoch()));
        driver.lead(new Command.BeginMove(PG, 1, disk(2), disk(99), pg().epoch()));
        driver.lead(new Command.RetargetMove(PG, 0, B, C, old));
        driver.lead(new Command.EndMove(PG, 0, B, A, old));
        driver.lead(new Command.EndMove(PG, 0, C, A, pg().epoch()));
        driver.lead(new Command.CancelMove(PG, 0, B, A, old));
        driver.lead(new Command.CancelMove(PG, 9, B, A, pg().epoch()));
        assertThat(pg()).isEqualTo(moving);
    }

    @Test
    void refusesAnAdvanceOfAnotherMoveOrPlace() {
        Epoch old = pg().epoch();
        assertStale(advanced(old, B, Optional.empty(), first));
        begin(B);
        assertStale(advanced(old, B, Optional.empty(), first));
        assertStale(advanced(pg().epoch(), C, Optional.empty(), first));
        assertStale(advanced(pg().epoch(), B, Optional.of(first), second));
        assertThat(advanced(pg().epoch(), B, Optional.empty(), first)).isEqualTo(new Done());
        assertStale(advanced(pg().epoch(), B, Optional.empty(), first));
        fail(7);
        assertStale(advanced(pg().epoch(), B, Optional.of(first), second));
    }

    @Test
    void namesWhatCouldNotBeBroughtToTheTarget() {
        begin(B);
        assertThat(advance(Optional.empty(), second, second)).isEqualTo(new Done());
        assertThat(exceptions("first")).containsExactly(elsewhere(A));
        assertThat(missing()).containsExactly(2L, 0L, 0L);
        fail(1);
        assertThat(missing()).containsExactly(1L, 1L, 0L);
        end();
        assertThat(slot()).isEqualTo(Slot.of(B));
        driver.submitWithout(new Mutation.ShardPlaced(new ShardId(PG, first, 0), B, LIFE, losses()));
        assertThat(exceptions("first")).isEmpty();
        assertThat(missing()).containsExactly(2L, 0L, 0L);
    }

    /** Every mix of condemned copies on the target and on the disks that sort before and behind it, after every other. */
    @Test
    void anAdvanceTakesNoShardThatTheTargetIsToDeleteWhateverElseIsCondemned() {
        List<DiskId> disks = List.of(disk(0), B, C);
        driver.register(5, report(0, LIFE, DiskState.HEALTHY));
        List<BlobId> all = new ArrayList<>(List.of(first, second));
        List<Integer> mixes = IntStream.range(0, 64).flatMap(pair -> IntStream.of(pair / 8, pair % 8)).boxed().toList();
        for (int i = 0; i < mixes.size(); i++) {
            all.add(put("mix" + i));
            for (int bit = 0; bit < disks.size(); bit++) {
                if ((mixes.get(i) >> bit & 1) != 0) {
                    condemnCopy(new ShardId(PG, all.getLast(), 0), disks.get(bit));
                }
            }
        }
        begin(B);
        assertThat(advance(Optional.empty(), all.getLast(), all.reversed().toArray(BlobId[]::new))).isEqualTo(new Done());
        for (int i = 0; i < mixes.size(); i++) {
            assertThat(exceptions("mix" + i)).as("mix " + i).isEqualTo((mixes.get(i) & 2) == 0 ? List.of() : List.of(elsewhere(A)));
        }
    }

    /** A commit against a moving slot: the shard may be on either disk, by what the writer knew. */
    @Test
    void judgesACommitByTheSlotAsItIsNow() {
        begin(B);
        put("third", B);
        put("fourth", A);
        assertThat(exceptions("third")).containsExactly(elsewhere(B));
        assertThat(exceptions("fourth")).isEmpty();
        advance(Optional.empty(), blobOf("fourth"), first, second, blobOf("fourth"));
        BlobId behind = new BlobId(first.session(), 1);
        assertThat(behind).isLessThan(first);
        driver.put(bucket, "fifth", "e", driver.body(written(behind, A)));
        assertThat(exceptions("fifth")).as("the cursor has passed it").containsExactly(elsewhere(A));
        assertThat(missing()).containsExactly(5L, 0L, 0L);
        end();
        driver.finishTasks();
        assertThat(exceptions("third")).as("the slot says so itself now").isEmpty();
        assertThat(exceptions("fifth")).containsExactly(elsewhere(A));
        assertThat(condemned(1)).containsExactlyInAnyOrder(first, second, blobOf("fourth"), blobOf("third"));
    }

    @Test
    void cancelsAMoveWithoutLosingWhatOnlyTheTargetHas() {
        begin(B);
        put("third", B);
        advance(Optional.empty(), first, first);
        cancel();
        driver.finishTasks();
        assertThat(slot()).isEqualTo(Slot.of(A));
        assertThat(exceptions("first")).isEmpty();
        assertThat(exceptions("third")).containsExactly(elsewhere(B));
        assertThat(condemned(7)).containsExactlyInAnyOrder(first, second);
        assertThat(missing()).containsExactly(3L, 0L, 0L);
    }

    /** A FAILED disk deletes nothing, so the rows of what is condemned stay. */
    @Test
    void passesAnyNumberOfCondemnedBlobsPageByPage() {
        fail(1);
        for (int i = 0; i < 1_000; i++) {
            put("deleted");
            driver.delete(bucket, "deleted");
        }
        driver.setNow(driver.now().plus(Duration.ofHours(1)));
        List<Command.GarbageBlob> garbage = driver.reading(reader -> reader.garbage(Instant.EPOCH, 1_000));
        for (int from = 0; from < garbage.size(); from += 50) {
            driver.lead(new Command.CondemnBlobs(Duration.ofHours(1), garbage.subList(from, from + 50)));
        }
        BlobId third = put("third");
        begin(B);
        List<BlobId> moved = new ArrayList<>();
        boolean more = true;
        while (more) {
            var page = (MetaResponse.RepairBlobs) driver.ask(new MetaRequest.ListRepairBlobs(PG, slot().settled(), -1, 400));
            BlobId[] placed = page.blobs().stream().map(blob -> blob.row().blob()).toArray(BlobId[]::new);
            assertThat(advance(slot().settled(), page.last().orElseThrow(), placed)).isEqualTo(new Done());
            moved.addAll(List.of(placed));
            more = page.more();
        }
        end();
        assertThat(moved).containsExactly(first, second, third);
        assertThat(slot()).isEqualTo(Slot.of(B));
    }

    @Test
    void doesNotCancelToAFailedDisk() {
        fail(1);
        begin(B);
        cancel();
        assertThat(slot()).isEqualTo(Slot.moving(A, B));
    }

    /** A second failure during a move. */
    @Test
    void turnsToAnotherTargetWhenTheFirstIsLost() {
        fail(1);
        begin(B);
        advance(Optional.empty(), second, first, second);
        assertThat(missing()).containsExactly(2L, 0L, 0L);
        fail(7);
        assertThat(missing()).containsExactly(0L, 2L, 0L);
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(missing()).containsExactly(0L, 2L, 0L);
        assertThat(driver.submitWithout(
                new Mutation.SlotAdvanced(PG, 0, pg().epoch(), C, LIFE, Optional.empty(), second, List.of(first, second), losses())))
                .isEqualTo(new Done());
        assertThat(missing()).containsExactly(2L, 0L, 0L);
    }

    /** The copies on the old disk are given up only for others that are there. */
    @Test
    void doesNotEndOnADiskThatIsLost() {
        begin(B);
        advance(Optional.empty(), second, first, second);
        fail(7);
        end();
        assertThat(slot().moving()).isTrue();
        driver.finishTasks();
        assertThat(condemned(1)).isEmpty();
    }

    @Test
    void doesNotForgetTheOnlyGoodCopies() {
        fail(1);
        begin(B);
        advance(Optional.empty(), second, first, second);
        driver.submitWithout(new Mutation.DiskChanged(B, LIFE, DiskState.DRAINING, "drain"));
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(slot().current()).isEqualTo(B);
        driver.submitWithout(new Mutation.DiskChanged(B, LIFE, DiskState.AWAY, "pulled out"));
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(slot()).isEqualTo(Slot.moving(A, C));
        driver.finishTasks();
        assertThat(condemned(7)).as("it may come back before the others are made").isEmpty();
    }

    @Test
    @DisplayName("S15: what a stand-in had before it was replaced is missing, and the new disk is free for any shard of the blob")
    void aStandInThatCameBackEmptyHoldsNothing() {
        BlobId third = put("third", C);
        driver.register(4, report(7, LIFE, DiskState.HEALTHY), report(8, LIFE.next(), DiskState.HEALTHY));
        var told = (MetaResponse.RepairBlobs) driver.ask(new MetaRequest.GetRepairBlobs(PG, List.of(third)));
        assertThat(told.blobs().getFirst().row().exceptions()).containsExactly(ShardHomes.missing(0));
        ShardId other = new ShardId(PG, third, 1);
        driver.submitWithout(new Mutation.ShardsLost(disk(2), LIFE, List.of(other)));
        driver.submitWithout(new Mutation.ShardPlaced(other, C, LIFE.next(), losses()));
        assertThat(missing()).containsExactly(2L, 1L, 0L);
    }

    @Test
    void aRowThatRepeatsTheSlotGoesThoughItsDiskHasJustFailed() {
        begin(B);
        advance(Optional.empty(), second, first, second);
        put("third", B);
        end();
        fail(7);
        driver.finishTasks();
        assertThat(exceptions("third")).isEmpty();
    }

    @Test
    void doesNotWaitForADiskThatHasNothingOfTheLostBlob() {
        fail(1);
        begin(B);
        advance(Optional.empty(), first, first);
        driver.submitWithout(new Mutation.ShardsLost(disk(2), LIFE, List.of(new ShardId(PG, second, 1))));
        driver.submitWithout(new Mutation.ShardsLost(disk(3), LIFE, List.of(new ShardId(PG, second, 2))));
        driver.submitWithout(new Mutation.DiskChanged(B, LIFE, DiskState.AWAY, "unplugged"));
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(slot().current()).isEqualTo(C);
    }

    @Test
    void waitsForADiskThatIsAwayWhileABlobCannotBeReadWithoutIt() {
        fail(1);
        begin(B);
        advance(Optional.empty(), second, first, second);
        driver.submitWithout(new Mutation.ShardsLost(disk(2), LIFE, List.of(new ShardId(PG, first, 1))));
        driver.submitWithout(new Mutation.ShardsLost(disk(3), LIFE, List.of(new ShardId(PG, first, 2))));
        driver.submitWithout(new Mutation.DiskChanged(B, LIFE, DiskState.AWAY, "unplugged"));
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(slot().current()).as("it has the fourth shard of a blob").isEqualTo(B);

        driver.submitWithout(new Mutation.ShardPlaced(new ShardId(PG, first, 1), disk(2), LIFE, driver.reading(MetaReader::lossesSeen)));
        driver.lead(new Command.RetargetMove(PG, 0, B, C, pg().epoch()));
        assertThat(slot().current()).isEqualTo(C);
    }

    @Test
    void countsWhatANewDiskUnderAnOldPlaceDoesNotHave() {
        driver.register(1, report(1, LIFE.next(), DiskState.HEALTHY), report(2, LIFE, DiskState.HEALTHY));
        assertThat(slot()).isEqualTo(Slot.moving(Slot.NOWHERE, A));
        assertThat(missing()).containsExactly(0L, 2L, 0L);
        assertThat(driver.submitWithout(
                new Mutation.SlotAdvanced(PG, 0, pg().epoch(), A, LIFE.next(), Optional.empty(), second, List.of(first, second), losses())))
                .isEqualTo(new Done());
        driver.lead(new Command.EndMove(PG, 0, A, Slot.NOWHERE, pg().epoch()));
        assertThat(slot()).isEqualTo(Slot.of(A));
        assertThat(missing()).containsExactly(2L, 0L, 0L);
    }

    @Test
    void recordsWhatADiskHasLost() {
        driver.submitWithout(new Mutation.ShardsLost(A, LIFE, List.of(new ShardId(PG, first, 0), new ShardId(PG, second, 1))));
        assertThat(exceptions("first")).containsExactly(new ShardException(0, Optional.empty()));
        assertThat(exceptions("second")).as("that one is on another disk").isEmpty();
        driver.submitWithout(new Mutation.ShardsLost(A, LIFE.next(), List.of(new ShardId(PG, second, 0))));
        assertThat(exceptions("second")).as("another life of the disk").isEmpty();
        begin(B);
        advance(Optional.empty(), second, second);
        assertThat(exceptions("first")).as("an exception keeps its row").containsExactly(new ShardException(0, Optional.empty()));
        driver.submitWithout(new Mutation.ShardsLost(B, LIFE, List.of(new ShardId(PG, second, 0))));
        assertThat(exceptions("second")).as("the other disk still has it").containsExactly(elsewhere(A));
    }

    @Test
    void bringsAMisplacedShardHomeAndCondemnsTheOtherCopy() {
        BlobId third = driver.nextBlob();
        driver.put(bucket, "third", "e", driver.body(written(third, C)));
        assertThat(exceptions("third")).containsExactly(elsewhere(C));
        ShardId shard = new ShardId(PG, third, 0);
        driver.submitWithout(new Mutation.ShardPlaced(shard, B, LIFE, losses()));
        assertThat(exceptions("third")).as("no better than before").containsExactly(elsewhere(C));
        driver.submitWithout(new Mutation.ShardPlaced(shard, A, LIFE, losses()));
        assertThat(exceptions("third")).isEmpty();
        assertThat(condemned(8)).containsExactly(third);
        driver.submitWithout(new Mutation.ShardsLost(A, LIFE, List.of(shard)));
        driver.submitWithout(new Mutation.ShardPlaced(shard, C, LIFE, losses()));
        assertThat(exceptions("third")).as("what is condemned counts for nothing").containsExactly(new ShardException(0, Optional.empty()));
        driver.submitWithout(new Mutation.ShardPlaced(shard, disk(2), LIFE, losses()));
        assertThat(exceptions("third")).as("that disk has shard 1").containsExactly(new ShardException(0, Optional.empty()));
    }

    /** What repair has made anew because the other copy cannot be read is not given up for it. */
    @Test
    void keepsARebuiltStandInWhileTheOsdOfTheOlderOneIsDown() {
        DiskId another = disk(9);
        driver.register(5, report(9, LIFE, DiskState.HEALTHY));
        ShardId shard = new ShardId(PG, put("third", C), 0);
        driver.lead(new Command.SetOsdState(new OsdId("osd4"), OsdState.UP, OsdState.DOWN));
        driver.submitWithout(new Mutation.ShardPlaced(shard, another, LIFE, losses()));
        assertThat(exceptions("third")).containsExactly(elsewhere(another));
        assertThat(condemned(9)).isEmpty();
        assertThat(condemned(8)).as("for when it comes back").containsExactly(shard.blob());
    }

    @Test
    void anAdvanceLeavesTheMapsEpochAsItIsSoThatNobodyFetchesTheMapForIt() {
        begin(B);
        Epoch begun = driver.reading(MetaReader::mapEpoch);
        Epoch group = pg().epoch();
        long cursors = driver.reading(MetaReader::cursors);
        advance(Optional.empty(), first, first);
        assertThat(driver.reading(MetaReader::mapEpoch)).isEqualTo(begun);
        assertThat(pg().epoch()).isEqualTo(group);
        assertThat(driver.reading(MetaReader::cursors)).as("but those who cache the map see it").isGreaterThan(cursors);
        advance(Optional.of(first), second, second);
        end();
        assertThat(driver.reading(MetaReader::mapEpoch)).isGreaterThan(begun);
    }
}
