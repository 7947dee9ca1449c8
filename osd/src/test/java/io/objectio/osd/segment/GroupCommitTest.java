package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.store.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Many submit at the same time, the power goes at any moment, and each holds the log to what it was told. */
class GroupCommitTest {
    private static final int SUBMITTERS = 4;
    private static final int SHARDS_EACH = 12;
    private static final int RUNS = 150;

    /** What submitters were told: bytes of a shard that is there, 0 for one that is gone. */
    private final Map<Long, Integer> told = new ConcurrentHashMap<>();

    private static boolean done(LogHarness harness, LogEntry entry) {
        return harness.log().submit(entry).map(CompletableFuture::join).filter(LogOutcome.Done.class::isInstance).isPresent();
    }

    /** Puts its shards one after another and deletes every third again; ends with the first that is not acknowledged. */
    private void submit(LogHarness harness, int submitter, long seed) {
        Random random = new Random(seed * SUBMITTERS + submitter);
        for (int i = 0; i < SHARDS_EACH; i++) {
            long number = 100L * submitter + i + 1;
            int length = 100 + random.nextInt(3000);
            if (!done(harness, LogHarness.put(number, length))) {
                return;
            }
            told.put(number, length);
            if (i % 3 == 2) {
                told.remove(number);
                if (!done(harness, new LogEntry.Delete(Shards.id(number)))) {
                    return;
                }
                told.put(number, 0);
            }
        }
    }

    private void run(LogHarness harness, long seed) throws DiskIoException, IndexException, InterruptedException {
        harness.open();
        harness.whileWriting(() -> {
            List<Thread> submitters = new ArrayList<>();
            for (int i = 0; i < SUBMITTERS; i++) {
                int submitter = i;
                submitters.add(Thread.ofPlatform().start(() -> submit(harness, submitter, seed)));
            }
            for (Thread submitter : submitters) {
                submitter.join();
            }
        });
    }

    @Test
    @DisplayName("R3: what is acknowledged to one of many submitters outlives the power")
    void whatWasAcknowledgedIsKept() throws Exception {
        LogHarness base = LogHarness.fresh();
        base.open();
        base.closeFiles();
        int cuts = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
            told.clear();
            LogHarness harness = base.copy(seed);
            harness.disk.cutPowerAt(4 + seed % 100);
            try {
                run(harness, seed);
            } catch (DiskIoException e) {
                assertThat(harness.disk.powerIsCut()).as("seed %d: %s", seed, e).isTrue();
            }
            cuts += harness.disk.powerIsCut() ? 1 : 0;
            harness.disk.powerOn(Loss.values()[seed % Loss.values().length], seed);
            harness.indexes.crash(seed);
            assertThat(harness.open().damage()).as("seed %d", seed).isEmpty();
            for (Map.Entry<Long, Integer> one : told.entrySet()) {
                assertThat(harness.read(one.getKey()).map(bytes -> bytes.remaining()).orElse(0)).as("seed %d, shard %d", seed, one.getKey())
                        .isEqualTo(one.getValue());
            }
        }
        assertThat(cuts).as("runs in which the power went").isGreaterThan(RUNS / 3);
    }
}
