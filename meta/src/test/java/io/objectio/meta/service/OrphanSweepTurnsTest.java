package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.ShardId;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a disk has its turn to be swept. */
class OrphanSweepTurnsTest extends OrphanSweepFixture {
    @Test
    @DisplayName("R26: a store that is started anew every few hours is swept all the same")
    void passesSoonAfterAStart() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(1)).isEmpty();
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofMinutes(10).toNanos());
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    @DisplayName("R26: a majority that is lost for a moment every few hours does not put the pass off for ever")
    void passesThoughNobodyLeadsForAWholeInterval() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        for (int hour = 0; hour < 12; hour++) {
            sweep.tick(hour % 5 != 0, driver.reading(MetaReader::map), Duration.ofHours(hour).toNanos());
        }
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    @DisplayName("R26: a disk that gives no answer does not keep the others from being swept")
    void goesOnBehindASilentDisk() {
        store(2, new ShardId(StateDriver.PG, driver.nextBlob(), 1), MIB);
        driver.renewSession();
        silent = Set.of(StateDriver.disk(1), StateDriver.disk(3));

        sweep.pass(_ -> true);

        assertThat(condemned(2)).hasSize(1);
    }

    @Test
    void copiesOfAGroupUnderRepairStay() {
        driver.put(bucket, "kept", 10);
        ShardId copy = store(8, new ShardId(StateDriver.PG, blobOf("kept"), 0), 10);
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        repairing = true;
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofMinutes(10).toNanos());
        assertThat(condemned(8)).isEmpty();
        repairing = false;
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofHours(1).toNanos());
        assertThat(condemned(8)).as("long before the next pass").containsExactly(copy);
    }

    @Test
    @DisplayName("D7: a disk that is back and misses one call is asked again after a rest, not in hours and not at once")
    void aReturnedDiskThatGaveNoAnswerIsAskedAgain() {
        ShardId copy = returnWithACopy(() -> sweep.tick(true, driver.reading(MetaReader::map), 0));
        listingFails = true;
        sweep.tick(true, driver.reading(MetaReader::map), 1);
        listingFails = false;
        sweep.tick(true, driver.reading(MetaReader::map), 2);
        assertThat(condemned(8)).isEmpty();

        sweep.tick(false, driver.reading(MetaReader::map), Duration.ofHours(1).toNanos());
        sweep.pass(_ -> false);
        assertThat(condemned(8)).containsExactly(copy);
    }

    @Test
    @DisplayName("D7: a disk that comes back during a pass of days is the next one")
    void aReturnedDiskDoesNotWaitForThePassToEnd() {
        List<Boolean> swept = new ArrayList<>();
        sweep.pass(_ -> {
            if (swept.isEmpty()) {
                returnWithACopy(() -> sweep.tick(false, driver.reading(MetaReader::map), 0));
                sweep.tick(false, driver.reading(MetaReader::map), 1);
            }
            swept.add(!condemned(8).isEmpty());
            return false;
        });
        assertThat(swept).startsWith(false, true);
    }

    @Test
    @DisplayName("D7: a disk whose sweep takes hours is not owed the next one when it ends")
    void aLongSweepIsNotRepeated() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        sweep.tick(false, driver.reading(MetaReader::map), 0);
        afterACommand = () -> sweep.tick(false, driver.reading(MetaReader::map), Duration.ofHours(2).toNanos());
        sweep.pass(_ -> true);

        assertThat(listings).containsOnlyOnce(StateDriver.disk(1));
        sweep.pass(_ -> false);
        assertThat(listings).containsOnlyOnce(StateDriver.disk(1));
    }

    private ShardId returnWithACopy(Runnable whileItIsFailed) {
        driver.put(bucket, "kept", 10);
        driver.submitWithout(new Mutation.DiskChanged(StateDriver.disk(8), StateDriver.LIFE, DiskState.FAILED, "EIO"));
        whileItIsFailed.run();
        driver.submitWithout(new Mutation.DiskCompared(StateDriver.disk(8), StateDriver.LIFE, new DiskMount(List.of(12L))));
        return store(8, new ShardId(StateDriver.PG, blobOf("kept"), 0), 20 * 1024 * MIB);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("A second copy outlives the comparison of the disk that is named for its shard, and goes if that disk has it")
    void copiesWaitForComparisons(boolean lost) {
        driver.put(bucket, "kept", 10);
        ShardId copy = store(8, new ShardId(StateDriver.PG, blobOf("kept"), 0), 10);
        comparing = true;
        sweep.pass(_ -> true);
        assertThat(condemned(8)).isEmpty();

        if (lost) {
            driver.submitWithout(new Mutation.ShardsLost(StateDriver.disk(1), StateDriver.LIFE, List.of(copy)));
        }
        comparing = false;
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(8)).isEqualTo(lost ? List.of() : List.of(copy));
    }

    /** It may bring back all that was made anew elsewhere, which is more than any cap. */
    @Test
    void aDiskThatFailedAndIsBackIsLookedThroughOnceNothingMoves() {
        ShardId copy = returnWithACopy(() -> sweep.tick(true, driver.reading(MetaReader::map), 0));
        repairing = true;
        sweep.tick(true, driver.reading(MetaReader::map), 1);
        assertThat(condemned(8)).isEmpty();
        repairing = false;
        views = 0;
        sweep.tick(true, driver.reading(MetaReader::map), 2);
        views = Integer.MAX_VALUE;
        sweep.tick(true, driver.reading(MetaReader::map), 3);
        assertThat(condemned(8)).containsExactly(copy);
    }

    @Test
    @DisplayName("R26: where no pass comes to its end, the last disk is looked through all the same")
    void reachesEveryDiskThoughPassesEndEarly() {
        store(8, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        for (int pass = 0; pass < 100; pass++) {
            views = 8;
            sweep.tick(true, driver.reading(MetaReader::map), pass * Duration.ofHours(6).toNanos());
        }
        assertThat(condemned(8)).hasSize(1);
    }
}
