package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a pass over the inventories condemns, and what it does not believe. */
class OrphanSweepTest extends OrphanSweepFixture {
    @Test
    @DisplayName("R26: the space of uploads that never came to an end is given back, and no other")
    void condemnsWhatBrokenUploadsLeftInAllPagesAndNothingElse() {
        driver.put(bucket, "kept", 10);
        ShardId kept = store(1, new ShardId(StateDriver.PG, blobOf("kept"), 0), 10);
        for (int i = 0; i < OrphanSweep.PAGE + 5; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1_000);
        }
        sweep.pass(_ -> true);
        assertThat(condemned(1)).as("their session is open").isEmpty();
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(OrphanSweep.PAGE + 5).doesNotContain(kept);
        assertThat(sweep.alarm()).isEmpty();
    }

    @Test
    @DisplayName("D7: one pass condemns more than it can remember, and only after all of the disk was held against the cap")
    void goesOnBehindWhatItRemembers() {
        int orphans = 2 * OrphanSweep.MAX_REMEMBERED + 5;
        for (int i = 0; i < orphans; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1);
        }
        ShardId last = store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 20 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).isEmpty();

        store(1, last, 1);
        sweep.pass(_ -> true);

        long condemnedBytes = driver.reading(reader -> reader.orphanBytes(StateDriver.disk(1)));
        assertThat(condemnedBytes).isEqualTo(orphans + 1);
    }

    @Test
    void condemnsNoMoreOnADiskThatHasFailedMeanwhile() {
        for (int i = 0; i < OrphanSweep.PAGE; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1);
        }
        driver.renewSession();
        afterACommand = () -> driver
                .submitWithout(new Mutation.DiskChanged(StateDriver.disk(1), StateDriver.LIFE, DiskState.FAILED, "EIO"));

        sweep.pass(_ -> true);

        long condemnedBytes = driver.reading(reader -> reader.orphanBytes(StateDriver.disk(1)));
        assertThat(condemnedBytes).isBetween(1L, OrphanSweep.PAGE / 2L);
    }

    /** A metadata answer of "unknown" for everything: nothing may be erased. */
    @Test
    void moreThanTheCapIsNotBelievedAndAnAlarmSaysSo() {
        for (int i = 0; i < 11; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1024 * MIB);
        }
        store(2, new ShardId(StateDriver.PG, driver.nextBlob(), 1), MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).isEmpty();
        assertThat(condemned(2)).as("a disk with little goes on").hasSize(1);
        assertThat(sweep.alarm()).hasValueSatisfying(alarm -> assertThat(alarm).contains("/disk1", "11 shards", "go by themselves"));
        stored.remove(StateDriver.disk(1));
        sweep.pass(_ -> true);
        assertThat(sweep.alarm()).isEmpty();
    }

    @Test
    @DisplayName("R26: a disk that is back with more than the cap of what was deleted meanwhile gets its space back on an operator's word, once")
    void whatAnOperatorBelievesGoesAndNoMore() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(sweep.alarm()).hasValueSatisfying(alarm -> assertThat(alarm).contains("gc resume"));

        sweep.believe();
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(1)).as("it is more than was shown").isEmpty();

        sweep.believe();
        sweep.tick(true, driver.reading(MetaReader::map), 1);
        assertThat(condemned(1)).hasSize(2);
        assertThat(sweep.alarm()).isEmpty();

        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).as("the cap is as before").hasSize(2);
    }

    @Test
    @DisplayName("R26: an alarm and an operator's word outlast passes that cannot count the disk")
    void whatWasNotCountedIsStillShownAndStillLetGo() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        listingFails = true;
        sweep.pass(_ -> true);
        assertThat(sweep.alarm()).get().asString().contains("/disk1", "say objectio-cli gc resume");

        listingFails = false;
        timeCounts = false;
        sweep.believe();
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(sweep.alarm()).get().asString().contains("/disk1", "They were let go", "the clock jumped");

        timeCounts = true;
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(1);
        assertThat(sweep.alarm()).isEmpty();
    }

    @Test
    @DisplayName("D4: where removal was let go on too early after a recovery, much that may be forgotten stops it again, so that it can be taken in")
    void muchThatMayBeForgottenStopsRemoval() {
        for (int disk = 1; disk <= 2; disk++) {
            store(disk, new ShardId(StateDriver.PG, driver.nextBlob(), disk), 30 * 1024 * MIB);
        }
        driver.lead(new Command.BeginGeneration(1));
        driver.lead(new Command.EndSession(driver.session()));
        driver.lead(new Command.ResumeRemoval(2));

        sweep.pass(_ -> true);
        assertThat(driver.reading(MetaReader::removalStopped)).get().asString().contains("meta reconcile");
        assertThat(sweep.alarm()).get().asString().contains("/disk1", "/disk2", "first objectio-cli meta reconcile");

        driver.lead(new Command.ResumeRemoval(2));
        sweep.believe();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(1);
        assertThat(condemned(2)).hasSize(1);
        assertThat(driver.reading(MetaReader::removalStopped)).isEmpty();
    }

    @Test
    void anOperatorsWordDuringAPassHolds() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        AtomicBoolean behindIt = new AtomicBoolean();
        AtomicBoolean said = new AtomicBoolean();
        while (!said.get()) {
            behindIt.set(false);
            sweep.pass(disk -> {
                if (behindIt.getAndSet(disk.equals(StateDriver.disk(1))) && !said.getAndSet(true)) {
                    sweep.believe();
                }
                return true;
            });
        }

        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    void whileTheClockIsInDoubtOrADiskDoesNotAnswerNothingGoes() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        timeCounts = false;
        sweep.pass(_ -> true);
        timeCounts = true;
        listingFails = true;
        sweep.pass(_ -> true);
        assertThat(condemned(1)).isEmpty();
        listingFails = false;
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    @DisplayName("R26: an operator's word outlasts a sweep that breaks off in the middle")
    void whatWasLetGoGoesThoughADiskMissesACall() {
        int orphans = OrphanSweep.MAX_REMEMBERED + 5;
        for (int i = 0; i < orphans; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 3 * MIB);
        }
        driver.renewSession();
        sweep.pass(_ -> true);
        sweep.believe();
        afterACommand = () -> listingFails = true;
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(sweep.alarm()).get().asString().contains("They were let go");

        listingFails = false;
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofHours(1).toNanos());
        assertThat(driver.<Long>reading(reader -> reader.orphanBytes(StateDriver.disk(1)))).isEqualTo(orphans * 3 * MIB);
        assertThat(sweep.alarm()).isEmpty();
    }
}
