package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.config.ByteRate;
import io.objectio.common.config.ByteSize;
import io.objectio.protocol.osd.OsdResponse.Foreground;
import io.objectio.repair.budget.RepairConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(10)
class GateTest {
    private static final Duration CALL = Duration.ofSeconds(1);
    private static final Foreground NOBODY = new Foreground(0, 0, 0, 0, false);

    private final AtomicLong now = new AtomicLong();

    private Gate gate(long bytesPerSecond, long perDisk) {
        return new Gate(new RepairConfig(2, 4, 2, 16, new ByteSize(1 << 20), new ByteRate(bytesPerSecond), new ByteRate(perDisk),
                Duration.ofSeconds(5), Duration.ofSeconds(1)), now::get);
    }

    /** For one object. */
    private static GateQueue.Call to(int target, long bytes, boolean endangered) {
        return new GateQueue.Call(Map.of(disk(target), bytes), 1, endangered, endangered, 0);
    }

    private static FutureTask<Optional<Gate.Pass>> waiting(Gate gate, GateQueue.Call call) {
        FutureTask<Optional<Gate.Pass>> entering = new FutureTask<>(() -> gate.enter(call.bytes().keySet().iterator().next(), call));
        Thread thread = Thread.ofPlatform().daemon().start(entering);
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return entering;
    }

    private void call(Gate gate, int target, boolean endangered, Foreground seen) throws InterruptedException {
        Gate.Pass pass = gate.enter(disk(target), to(target, 1, endangered)).orElseThrow();
        now.addAndGet(CALL.toNanos());
        pass.end("osd" + target, seen);
    }

    @Test
    @DisplayName("S30: calls that nobody answers are not told as a limit")
    void saysThatNobodyAnswers() throws Exception {
        Gate gate = gate(0, 0);
        now.set(Duration.ofHours(1).toNanos());
        Gate.Pass pass = gate.enter(disk(1), to(1, 1, false)).orElseThrow();
        assertThat(gate.reason()).doesNotContain("answered");
        now.addAndGet(Duration.ofSeconds(11).toNanos());
        assertThat(gate.reason()).startsWith("no call to an OSD has been answered for 11 s");
        pass.end();
        assertThat(gate.reason()).doesNotContain("answered");
    }

    @Test
    @DisplayName("S30: the limit that is told for the ETA is the lower of the configuration's and the operator's")
    void tellsTheLowerLimit() {
        assertThat(gate(0, 0).brakes().bytesPerSecond()).isZero();
        Gate gate = gate(500, 0);
        assertThat(gate.brakes().bytesPerSecond()).isEqualTo(500);
        gate.limits(false, 900);
        assertThat(gate.brakes().bytesPerSecond()).isEqualTo(500);
        gate.limits(false, 300);
        assertThat(gate.brakes().bytesPerSecond()).isEqualTo(300);
    }

    @Test
    @DisplayName("S30: the limit for a disk counts for each disk that is written to, and not for what is endangered")
    void addsTheLimitsOfItsTargets() throws Exception {
        Gate gate = gate(500, 100);
        call(gate, 7, false, NOBODY);
        call(gate, 8, false, NOBODY);
        assertThat(gate.brakes().bytesPerSecond()).isEqualTo(200);

        now.addAndGet(Duration.ofMinutes(1).toNanos());
        call(gate, 8, false, NOBODY);
        assertThat(gate.brakes().bytesPerSecond()).isEqualTo(100);

        call(gate, 8, true, NOBODY);
        assertThat(gate.brakes().bytesPerSecond()).isEqualTo(500);
    }

    @Test
    @DisplayName("R23: what is endangered passes a disk's limit, and leaves no debt that stops all other repair")
    void rescueLeavesNoDebt() throws Exception {
        Gate gate = gate(0, 100);
        gate.enter(disk(7), to(7, 1L << 30, true)).orElseThrow().end();
        assertThat(gate.enter(disk(7), to(7, 1, false))).isPresent();
    }

    @Test
    @DisplayName("R22: a rescue that needs two busy disks is not passed on each in turn, and holds up no other disk")
    void callToTwoDisksGetsItsTurn() throws Exception {
        Gate gate = gate(0, 0);
        for (int i = 0; i < 5; i++) {
            call(gate, 1, false, NOBODY);
        }
        List<Gate.Pass> running = new ArrayList<>();
        for (int target : List.of(7, 7, 8, 8)) {
            running.add(gate.enter(disk(target), to(target, 1, false)).orElseThrow());
        }
        var rescue = waiting(gate, new GateQueue.Call(Map.of(disk(7), 1L, disk(8), 1L), 1, true, true, 0));
        running.getFirst().end();
        now.incrementAndGet();
        var usual = waiting(gate, to(7, 1, false));
        assertThat(usual).isNotDone();
        now.incrementAndGet();
        gate.enter(disk(2), to(2, 1, false)).orElseThrow().end();

        running.getLast().end();

        assertThat(rescue.get()).isPresent();
        gate.limits(true, 0);
    }

    @Test
    @DisplayName("R23: what is quiet is learnt from the first answer of each OSD")
    void learnsQuietTimesFromEachOsd() throws Exception {
        Gate gate = gate(0, 0);
        call(gate, 7, false, NOBODY);
        call(gate, 8, false, new Foreground(1, 1_000, 1_000, 10_000, false));

        call(gate, 8, false, new Foreground(1, 1_000, 1_000, 20_000, false));

        assertThat(gate.reason()).startsWith("gives way to clients: their p99 is 20.0 ms, without repair about 10.0 ms");
    }

    @Test
    @DisplayName("R23: where a disk's limit holds repair back, that is the reason it gives")
    void namesTheLimitOfADisk() throws Exception {
        Gate byBytes = gate(0, 100);
        byBytes.enter(disk(7), to(7, 1_000, false)).orElseThrow().end();
        assertThat(byBytes.reason()).isEqualTo("at its limit of bytes per second for a disk");

        Gate byCalls = gate(0, 0);
        for (int i = 0; i < 4; i++) {
            call(byCalls, 7, false, NOBODY);
        }
        assertThat(byCalls.enter(disk(7), to(7, 1, false))).isPresent();
        assertThat(byCalls.enter(disk(7), to(7, 1, false))).isPresent();
        assertThat(byCalls.reason()).isEqualTo("at its limit of 2 calls at a time for a disk");
    }

    @ParameterizedTest
    @CsvSource({"100, 1", "0, 2"})
    @DisplayName("R23: a call to a disk at its limit of bytes or of calls waits, and one to another disk does not")
    void holdsToTheLimitsOfADisk(long bytesPerSecond, int running) throws Exception {
        Gate gate = gate(0, bytesPerSecond);
        for (int i = 0; i < 5; i++) {
            call(gate, 1, false, NOBODY);
        }
        for (int i = 0; i < running; i++) {
            assertThat(gate.enter(disk(7), to(7, 1_000, false))).isPresent();
        }

        FutureTask<Optional<Gate.Pass>> more = waiting(gate, to(7, 1, false));
        assertThat(gate.enter(disk(8), to(8, 1, false))).isPresent();
        gate.limits(true, 0);

        assertThat(more.get()).as("waited until all was paused").isEmpty();
    }

    @Test
    @DisplayName("R23: the first rebuild of a process has as many calls as the pace allows, from its first moment on")
    void waitsForNoTimeToPass() throws Exception {
        Gate gate = gate(0, 0);
        for (int i = 0; i < 5; i++) {
            gate.enter(disk(7), to(7, 1, false)).orElseThrow().end("osd7", NOBODY);
        }
        for (int target = 1; target <= 4; target++) {
            assertThat(gate.enter(disk(target), to(target, 1, false))).isPresent();
        }

        FutureTask<Optional<Gate.Pass>> more = waiting(gate, to(8, 1, false));
        gate.limits(true, 0);

        assertThat(more.get()).as("waited until all was paused").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 0, false", "false, 3001, true", "true, 1, true"})
    @DisplayName("R22: small shards go before large ones, unless these are endangered or have waited for some seconds")
    void makesMostObjectsWholeFirst(boolean endangered, long waitedMillis, boolean largeFirst) throws Exception {
        Gate gate = gate(0, 0);
        Gate.Pass running = gate.enter(disk(1), to(1, 1, false)).orElseThrow();
        FutureTask<Optional<Gate.Pass>> large = waiting(gate, to(2, 16 << 20, endangered));
        now.addAndGet(Duration.ofMillis(waitedMillis).toNanos());
        FutureTask<Optional<Gate.Pass>> small = waiting(gate, to(3, 16 << 10, false));

        running.end();

        assertThat((largeFirst ? large : small).get()).isPresent();
        gate.limits(true, 0);
        assertThat((largeFirst ? small : large).get()).as("waited until all was paused").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 5, true", "true, 31, false", "false, 5, false"})
    @DisplayName("R22: what can lose no more passes those that came before it, unless it has no chance or they have waited long")
    void rescuesGoFirst(boolean hopeful, long waitedSeconds, boolean rescueFirst) throws Exception {
        Gate gate = gate(1, 0);
        gate.enter(disk(1), to(1, 100, false)).orElseThrow().end();
        FutureTask<Optional<Gate.Pass>> usual = waiting(gate, to(2, 100, false));
        now.addAndGet(Duration.ofSeconds(waitedSeconds).toNanos());
        FutureTask<Optional<Gate.Pass>> rescue = waiting(gate, new GateQueue.Call(Map.of(disk(3), 100L), 1, true, hopeful, 0));
        now.set(Duration.ofSeconds(100).toNanos());
        gate.limits(false, 0);

        assertThat((rescueFirst ? rescue : usual).get()).isPresent();
        gate.limits(true, 0);
        assertThat((rescueFirst ? usual : rescue).get()).as("waited until all was paused").isEmpty();
    }

    @Test
    @DisplayName("R23: what went under a low limit is paid for at the higher one that follows")
    void aHigherLimitHoldsAtOnce() throws Exception {
        Gate gate = gate(0, 0);
        gate.limits(false, 1_000);
        gate.enter(disk(1), to(1, 2_000_000, false)).orElseThrow().end();
        gate.limits(false, 1_000_000);
        now.set(Duration.ofMillis(1_999).toNanos());
        assertThat(gate.reason()).contains("limit of bytes");
        now.set(Duration.ofMillis(2_001).toNanos());
        assertThat(gate.reason()).doesNotContain("limit of bytes");
    }

    @Test
    @DisplayName("S30: a limit that falls below half, also in steps, turns away what was cut for the higher one")
    void aMuchLowerLimitRecalls() throws Exception {
        Gate gate = gate(0, 0);
        gate.limits(false, 1_000);
        gate.limits(false, 500);
        gate.enter(disk(1), to(1, 5_000, false)).orElseThrow().end();
        FutureTask<Optional<Gate.Pass>> next = waiting(gate, to(1, 250, false));
        gate.limits(false, 400);
        assertThat(next.get()).isEmpty();
        gate.limits(false, 400);
        assertThat(gate.recalls()).isEqualTo(1);
    }

    @Test
    @DisplayName("S30: pauses for clients are told")
    void addsUpItsPauses() throws Exception {
        Gate gate = gate(0, 0);
        call(gate, 7, false, new Foreground(1, 1_000, 1_000, 10_000, false));
        assertThat(gate.brakes().restedNanos()).isZero();

        call(gate, 7, false, new Foreground(1, 1_000, 1_000, 500_000, false));

        // Half of the first 1.36 calls at a time.
        assertThat(gate.brakes().restedNanos()).isEqualTo((long) (CALL.toNanos() * (1 / 0.68 - 1)));
    }
}
