package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.NodeId;
import io.objectio.meta.state.Volume;
import io.objectio.protocol.meta.RepairReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RepairRatesTest {
    private static final NodeId ONE = new NodeId("repair1");
    private static final DiskId DISK = new DiskId(1, 1);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long SMALL = 16 << 10;

    private final RepairRates rates = new RepairRates();

    private static RepairReport.Figures figures(long run, long objects) {
        return new RepairReport.Figures(run, objects, objects, objects * 64, objects * 16, 0, 3,
                List.of(new RepairReport.DiskWork(DISK, objects, objects * 16)), "pace", RepairReport.Brakes.NONE);
    }

    private static RepairReport.Figures small(long shards, RepairReport.Brakes brakes) {
        return new RepairReport.Figures(1, shards, shards, 4 * SMALL * shards, SMALL * shards, 0, 3, List.of(), "pace", brakes);
    }

    @Test
    @DisplayName("S30: at 20 objects a second 1,000 take 50 seconds")
    void foretellsTheEndFromTheRate() {
        rates.queueIs(2_200);
        for (int second = 0; second <= 60; second++) {
            rates.report(ONE, figures(1, second * 20L), second * SECOND);
        }

        assertThat(rates.etaSeconds(new Volume(1_000, 16_000), 60 * SECOND)).hasValue(50L);
        assertThat(rates.completed()).isEqualTo(1_200);
        assertThat(rates.speed(60 * SECOND).shards()).isEqualTo(20);
        assertThat(rates.speed(60 * SECOND).bytes()).isEqualTo(320);
        assertThat(rates.speed(61 * SECOND - 1).bytes()).as("just before the next report").isEqualTo(320);
        assertThat(rates.speed(60 * SECOND).disks().get(DISK)).isEqualTo(new RepairReport.DiskWork(DISK, 20, 320));
        assertThat(rates.inFlight(60 * SECOND)).isEqualTo(3);
    }

    @Test
    @DisplayName("S30: large shards behind small ones take as long as the limits of the workers that work say")
    void foretellsNoEndBeforeTheLimitAllowsIt() {
        long limit = 6 << 20;
        rates.queueIs(50_000);
        for (int second = 0; second <= 60; second++) {
            long shards = second * limit / SMALL;
            RepairReport.Figures figures = small(shards, new RepairReport.Brakes(limit, 0));
            rates.report(ONE, figures, second * SECOND);
            rates.report(new NodeId("repair2"), figures, second * SECOND);
            rates.report(new NodeId("idle"), small(0, new RepairReport.Brakes(limit, 0)), second * SECOND);
        }

        assertThat(rates.etaSeconds(new Volume(360, 720 << 20), 60 * SECOND)).hasValue(60L);
    }

    @Test
    @DisplayName("S30: pauses for clients will slow large shards as they have slowed small ones")
    void takesPausesForNoCostOfSmallShards() {
        RepairRates unhindered = new RepairRates();
        for (int second = 0; second <= 60; second++) {
            unhindered.report(ONE, small(second * 2_000L, RepairReport.Brakes.NONE), second * SECOND);
            rates.report(ONE, small(second * 500L, new RepairReport.Brakes(0, second * SECOND * 3 / 4)), second * SECOND);
        }

        Volume large = new Volume(5_000, 10_000L << 20);
        assertThat(rates.etaSeconds(large, 60 * SECOND).orElseThrow())
                .isCloseTo(4 * unhindered.etaSeconds(large, 60 * SECOND).orElseThrow(), withinPercentage(3));
    }

    @Test
    @DisplayName("S30: nothing to do has no end to foretell")
    void saysNoEndWithoutQueueOrRate() {
        assertThat(rates.etaSeconds(Volume.NONE, 0)).isEmpty();
        rates.report(ONE, figures(1, 0), 0);
        assertThat(rates.etaSeconds(new Volume(10, 160), SECOND)).isEmpty();
    }

    @Test
    @DisplayName("S30: a repair that stands still has no ETA, though its worker goes on reporting")
    void saysNoEndWhileNothingIsMade() {
        Volume left = new Volume(1_000, 16_000);
        for (int second = 0; second <= 120; second++) {
            rates.report(ONE, figures(1, Math.min(second, 10) * 20L), second * SECOND);
            if (second > 30) {
                assertThat(rates.etaSeconds(left, second * SECOND)).as("after %d s", second).isEmpty();
            }
        }
        rates.report(ONE, figures(1, 220), 121 * SECOND);
        assertThat(rates.etaSeconds(left, 121 * SECOND)).as("it goes on").isPresent();
    }

    @Test
    @DisplayName("S30: without a repair manager there is no ETA, whatever the last one made")
    void saysNoEndWhenTheLastWorkerHasLeft() {
        Volume left = new Volume(1_000, 16_000);
        for (int second = 0; second <= 10; second++) {
            rates.report(ONE, figures(1, second * 20L), second * SECOND);
        }
        assertThat(rates.etaSeconds(left, 10 * SECOND)).isPresent();

        rates.left(ONE);

        assertThat(rates.etaSeconds(left, 10 * SECOND)).isEmpty();
    }

    @Test
    @DisplayName("S30: a repair that waits for its limit after a large shard keeps its ETA")
    void foretellsTheEndWhileALargeShardIsPaidFor() {
        RepairReport.Brakes low = new RepairReport.Brakes(SMALL, 0);
        for (int second = 0; second <= 50; second++) {
            rates.report(ONE, small(second < 2 ? 0 : 64, low), second * SECOND);
        }

        assertThat(rates.etaSeconds(new Volume(640, 640 * SMALL), 50 * SECOND)).hasValue(640L);
    }

    @Test
    @DisplayName("R21: reports twice, late, or of another start of the worker count once")
    void repeatedAndLateReportsChangeNothing() {
        rates.report(ONE, figures(1, 0), 0);
        rates.report(ONE, figures(1, 10), SECOND);
        rates.report(ONE, figures(1, 10), 2 * SECOND);
        rates.report(ONE, figures(1, 4), 3 * SECOND);
        rates.report(ONE, figures(1, 12), 4 * SECOND);
        assertThat(rates.completed()).isEqualTo(12);

        rates.report(ONE, figures(2, 0), 5 * SECOND);
        rates.report(ONE, figures(2, 3), 6 * SECOND);
        assertThat(rates.completed()).isEqualTo(15);
        assertThat(rates.pace(6 * SECOND)).hasValue("pace");

        rates.report(ONE, figures(1, 12), 7 * SECOND);
        rates.report(ONE, figures(2, 3), 8 * SECOND);
        assertThat(rates.completed()).as("a late one of the first start").isEqualTo(15);
    }

    @Test
    void saysThatTwoWorkersHaveOneName() {
        for (int second = 0; second <= 30; second++) {
            rates.report(ONE, figures(second < 10 ? second % 2 : 1, 0), second * SECOND);
            assertThat(rates.pace(second * SECOND).orElseThrow()).as("after %d s", second)
                    .startsWith(second >= 2 && second < 24 ? "two repair managers are called repair1" : "pace");
        }
    }

    @Test
    @DisplayName("S30: the time in which no worker was there is no part of the ETA")
    void anAbsenceIsNoSpeed() {
        for (int second = 0; second <= 30; second++) {
            rates.report(ONE, figures(1, second * 20L), second * SECOND);
        }
        rates.report(ONE, figures(1, 605), 30 * SECOND + SECOND / 4);
        for (int second = 0; second <= 10; second++) {
            rates.report(ONE, figures(2, second * 20L), (630 + second) * SECOND);
        }

        assertThat(rates.etaSeconds(new Volume(1_000, 16_000), 640 * SECOND)).hasValue(50L);
    }

    @Test
    void countsAWorkerThatThisLeaderFirstHearsOfFromThereOn() {
        rates.report(ONE, figures(1, 500), 0);
        rates.report(ONE, figures(1, 501), SECOND);

        assertThat(rates.completed()).isEqualTo(1);
    }

    @Test
    void completedBeginsAtZeroWithTheNextRepair() {
        rates.report(ONE, figures(1, 0), 0);
        rates.queueIs(10);
        rates.report(ONE, figures(1, 10), SECOND);
        rates.queueIs(0);
        assertThat(rates.completed()).isEqualTo(10);

        rates.queueIs(5);
        assertThat(rates.completed()).isZero();
    }

    @Test
    void silentWorkersAreNotCounted() {
        rates.report(ONE, figures(1, 0), 0);

        assertThat(rates.workers(SECOND)).isEqualTo(1);
        assertThat(rates.workers(20 * SECOND)).isZero();
        assertThat(rates.inFlight(20 * SECOND)).isZero();
    }
}
