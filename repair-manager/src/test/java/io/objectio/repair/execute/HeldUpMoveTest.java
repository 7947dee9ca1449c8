package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.osd.OsdRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("R22, R23: what cannot be made in a move stops nothing that can")
@Timeout(20)
class HeldUpMoveTest {
    private static final int BLOBS = 1_000;

    private final FakeCluster cluster = new FakeCluster(1, 0);

    @BeforeEach
    void fill() { IntStream.rangeClosed(1, BLOBS).forEach(cluster::put); }

    /** Turn after turn, until all has moved or one says that it has to wait. */
    private void move() throws Exception {
        boolean progress = true;
        while (progress && !cluster.moved()) {
            progress = new MoveRun(new RepairTask.Move(1, 0, PG), cluster.tools()).run().progress();
        }
        assertThat(cluster.problems).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "FAILED", "AWAY"})
    void aSlotGoesOnWithoutAnotherWhoseTargetTakesNothing(DiskState target) throws Exception {
        cluster.lose(3, 7);
        cluster.lose(4, 8);
        cluster.states.put(7, target);

        move();
        assertThat(cluster.slots.get(3).settled()).hasValue(blob(BLOBS));
        assertThat(cluster.slots.get(2).settled()).isEmpty();

        cluster.states.remove(7);
        move();
        assertThat(cluster.lacking()).isEmpty();
    }

    @Test
    void theCursorPassesAMissingShardForWhichNoDiskIsFree() throws Exception {
        cluster.lose(3, 7);
        cluster.states.put(4, DiskState.AWAY);
        cluster.states.put(8, DiskState.AWAY);
        cluster.blobs.get(blob(5)).put(2, Optional.empty());
        cluster.blobs.get(blob(5)).put(3, Optional.of(disk(7)));

        move();

        assertThat(cluster.moved()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 67108864", "5, 12, 67108864", "1, 800, 4096", "1000, 1000, 4096"})
    void badSectorsOnAThirdDiskCostOnlyTheirBlobs(int first, int last, int blobBytes) throws Exception {
        cluster.blobBytes = blobBytes;
        cluster.lose(3, 7);
        cluster.lose(4, 8);
        IntStream.rangeClosed(first, last).forEach(counter -> cluster.spoil(counter, 0));
        move();
        assertThat(cluster.moved()).isTrue();
        assertThat(cluster.lacking()).hasSize(3 * (last - first + 1));
    }

    @Test
    void aThirdDiskThatGivesNothingIsWaitedFor() throws Exception {
        cluster.lose(3, 7);
        cluster.lose(4, 8);
        IntStream.rangeClosed(1, BLOBS).forEach(counter -> cluster.spoil(counter, 0));
        move();
        assertThat(cluster.slots.get(2).settled()).isEmpty();
    }

    @Test
    void theCursorPassesBlobsThatWereWrittenWithFiveShards() throws Exception {
        cluster.lose(3, 7);
        cluster.states.put(4, DiskState.AWAY);
        IntStream.rangeClosed(1, 500).forEach(this::neverWritten);
        move();
        assertThat(cluster.moved()).isTrue();
    }

    @Test
    void aSlotThatWaitsForItsTargetBecauseOfOneBlobLeavesNoOtherShort() throws Exception {
        cluster.lose(3, 7);
        move();
        cluster.states.putAll(Map.of(4, DiskState.AWAY, 7, DiskState.AWAY));
        neverWritten(5);
        exceptions(3);
        assertThat(cluster.lacking()).filteredOn(shard -> shard.index() == 2).containsExactly(new ShardId(PG, blob(5), 2));
    }

    @Test
    void aBlobThatOnlyItsStandInKeepsReadableDoesNotWaitForTheCursor() throws Exception {
        cluster.blobs.get(blob(900)).put(0, Optional.of(disk(8)));
        cluster.on(disk(8)).add(new ShardId(PG, blob(900), 0));
        cluster.states.putAll(Map.of(1, DiskState.AWAY, 2, DiskState.AWAY));
        cluster.lose(3, 7);
        exceptions(2);
        assertThat(cluster.place(blob(900), 2)).hasValue(disk(7));
    }

    @Test
    void theCursorPassesABlobWhoseOwnStandInHasTheOnlyFreeDisk() throws Exception {
        cluster.blobs.get(blob(5)).put(0, Optional.of(disk(8)));
        cluster.on(disk(8)).add(new ShardId(PG, blob(5), 0));
        cluster.lose(3, 7);
        cluster.states.putAll(Map.of(1, DiskState.FULL, 7, DiskState.FULL));
        move();
        assertThat(cluster.lacking()).containsExactly(new ShardId(PG, blob(5), 2));
    }

    @Test
    @DisplayName("R25: a target is not left alone because the OSD at the other end of a cut link does not reach it")
    void theSearchForADetourBansNoTarget() throws Exception {
        cluster.lose(3, 7);
        cluster.cut.addAll(List.of("osd4", "osd1"));
        Tools tools = cluster.tools(() -> 0);
        cluster.refusing.addAll(List.of(4, 5, 6));
        assertThat(new MoveRun(new RepairTask.Move(1, 1, PG), tools).run().progress()).isFalse();
        assertThat(tools.gate().banned(disk(7))).isEmpty();
    }

    @Test
    void theDiskThatASlotLeavesStandsInWhileItsTargetIsAway() throws Exception {
        cluster.lose(1, 7);
        cluster.states.putAll(Map.of(1, DiskState.SUSPECT, 7, DiskState.AWAY, 8, DiskState.AWAY));
        neverWritten(5);
        exceptions(1);
        assertThat(cluster.lacking()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"osd3, false", "osd3, true", "worker, false", "worker, true"})
    @DisplayName("R25: behind a cut link, a blob that is past repair does not hold up its group")
    void aDetourIsFoundBehindABlobThatCannotBeMade(String otherEnd, boolean knownToTheRows) throws Exception {
        cluster.blobBytes = 1 << 30;
        cluster.lose(3, 7);
        cluster.states.putAll(Map.of(1, DiskState.FULL, 4, DiskState.AWAY));
        cluster.cut.addAll(List.of("osd4", otherEnd));
        neverWritten(1);
        if (!knownToTheRows) {
            cluster.blobs.get(blob(1)).clear();
        }

        move();

        assertThat(cluster.lacking()).filteredOn(shard -> shard.index() == 2).containsExactly(new ShardId(PG, blob(1), 2));
    }

    @Test
    @DisplayName("R25: nor does one whose two targets are at the two ends of the cut")
    void theCursorPassesALostBlobWhoseMakerDoesNotReachTheNewDisk() throws Exception {
        cluster.lose(3, 7);
        cluster.states.put(4, DiskState.AWAY);
        cluster.cut.addAll(List.of("osd4", "osd1"));
        neverWritten(1);

        move();

        assertThat(cluster.moved()).isTrue();
    }

    @Test
    @DisplayName("R25: nor does one that was also tried by OSDs which reach fewer sources than its target's")
    void aCutBetweenTwoOthersDoesNotHoldTheCursorUp() throws Exception {
        cluster.blobBytes = 1 << 30;
        cluster.lose(3, 7);
        cluster.states.put(4, DiskState.FAILED);
        IntStream.rangeClosed(1, BLOBS).forEach(counter -> cluster.spoil(counter, 3));
        cluster.cut.addAll(List.of("osd1", "osd3"));
        cluster.on(disk(1)).remove(new ShardId(PG, blob(1), 0));

        move();

        assertThat(cluster.lacking()).filteredOn(shard -> shard.index() == 2).containsExactly(new ShardId(PG, blob(1), 2));
    }

    @Test
    @DisplayName("R25: a target that another task did not reach is left alone, and gets its shards by a detour")
    void aBanForSilenceDoesNotHideTheDetour() throws Exception {
        cluster.lose(3, 7);
        cluster.cut.addAll(List.of("osd4", "worker"));
        Tools tools = cluster.tools(() -> 0);
        tools.gate().failed(disk(7), "down");
        tools.detours().called("osd4", false);

        new MoveRun(new RepairTask.Move(1, 1, PG), tools).run();

        assertThat(cluster.lacking()).isEmpty();
    }

    @Test
    @DisplayName("R25: a target that was only started anew makes its own shards, and no link is said to be cut")
    void aRestartIsNoCut() throws Exception {
        cluster.lose(3, 7);
        AtomicBoolean restarts = new AtomicBoolean(true);
        cluster.down = request -> request instanceof OsdRequest.RebuildShards && restarts.getAndSet(false);
        Tools tools = cluster.tools(() -> 0);

        new MoveRun(new RepairTask.Move(1, 1, PG), tools).run();

        assertThat(cluster.lacking()).isEmpty();
        assertThat(tools.detours().reason()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"worker", "osd1"})
    @DisplayName("R25: a detour stays where the target still is out of reach, or answers and does not reach its sources")
    void aCutIsNoRestart(String otherEnd) throws Exception {
        cluster.lose(3, 7);
        cluster.cut.addAll(List.of("osd4", otherEnd));
        Tools tools = cluster.tools(() -> 0);
        tools.detours().metTrouble("osd4", true);

        new MoveRun(new RepairTask.Move(1, 1, PG), tools).run();

        assertThat(tools.detours().reason()).contains("a link of the OSD at osd4 seems cut");
    }

    private void neverWritten(int counter) {
        cluster.on(disk(1)).remove(new ShardId(PG, blob(counter), 0));
        cluster.blobs.get(blob(counter)).put(0, Optional.empty());
    }

    /** In one turn, as its time stands still. */
    private void exceptions(int gone) throws Exception {
        new ExceptionsRun(new RepairTask.Exceptions(1, 2 - gone, PG, gone), cluster.tools(() -> 0), new ConcurrentHashMap<>()).run();
        assertThat(cluster.problems).isEmpty();
    }
}
