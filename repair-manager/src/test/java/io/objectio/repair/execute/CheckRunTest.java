package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.osd.OsdRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards that cannot be mended where they are. */
@Timeout(20)
class CheckRunTest {
    private final FakeCluster cluster = new FakeCluster(1, 0);
    private final Tools tools = cluster.tools();

    @BeforeEach
    void fill() { cluster.put(1); }

    private RepairReport.Shard checkTheFirstShard(int spares) throws Exception {
        var task = new RepairTask.Check(1, spares, List.of(new RepairTask.CheckedBlob(PG, blob(1), List.of(0))));
        RepairReport.Shard shard = new CheckRun(task, tools).run().shards().getFirst();
        assertThat(cluster.problems).isEmpty();
        assertThat(shard.good()).as("told as good").isEqualTo(cluster.lacking().isEmpty());
        return shard;
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "DRAINING", "FAILED"})
    @DisplayName("R9, D20: a damaged shard on a disk that takes nothing is made on another, and the rows say so")
    void damageLeavesADiskThatTakesNothing(DiskState state) throws Exception {
        cluster.rot(1);
        cluster.states.put(1, state);
        assertThat(checkTheFirstShard(1).good()).isTrue();
        assertThat(tools.figures().objects()).isEqualTo(1);
    }

    @Test
    void aCopyThatMetaDoesNotTakeHasMendedNothing() throws Exception {
        cluster.rot(1);
        cluster.states.put(1, DiskState.FULL);
        cluster.replacesNothing = true;
        assertThat(checkTheFirstShard(1).problem()).contains("did not take");
        assertThat(tools.figures().objects()).isZero();
    }

    @Test
    void whatIsPastRepairIsListedWhereItLies() throws Exception {
        List.of(1, 2, 3).forEach(cluster::rot);
        cluster.states.put(1, DiskState.FULL);
        RepairReport.Shard shard = checkTheFirstShard(1);
        assertThat(shard.lasting()).isTrue();
        assertThat(shard.disk()).hasValue(disk(1));
        assertThat(tools.figures().unrepairableCount()).isOne();
    }

    @Test
    @DisplayName("S81: a deleted object whose shards are removed during its check raises no alarm")
    void whatIsRemovedMeanwhileIsNotPastRepair() throws Exception {
        cluster.down = request -> {
            if (request instanceof OsdRequest.VerifyShards) {
                cluster.blobs.clear();
                IntStream.rangeClosed(1, 6).forEach(number -> cluster.on(disk(number)).clear());
            }
            return false;
        };
        var task = new RepairTask.Check(1, RepairTask.Check.OF_PASS, List.of(new RepairTask.CheckedBlob(PG, blob(1), List.of(0))));

        assertThat(new CheckRun(task, tools).run().shards()).isEmpty();
        assertThat(tools.figures().unrepairableCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {RepairTask.Check.ASKED, RepairTask.Check.OF_PASS})
    @DisplayName("S31, S67: what an operator asks for does not wait for the rebuild of its disk")
    void goesAheadOfAMove(int spares) throws Exception {
        cluster.lose(1, 7);
        assertThat(checkTheFirstShard(spares).sources()).hasSize(4);
        assertThat(cluster.place(blob(1), 0)).hasValue(disk(7));
    }

    @Test
    void aShardThatIsOnlyAwayIsNotCalledPastRepair() throws Exception {
        cluster.lose(1, 7);
        List.of(2, 3).forEach(cluster::rot);
        assertThat(checkTheFirstShard(RepairTask.Check.ASKED).lasting()).isFalse();
    }

    @Test
    @DisplayName("D20: a good shard that cannot go home is not listed as damaged")
    void aGoodShardOnAStandInIsToldAsGoodWhereItLies() throws Exception {
        cluster.on(disk(7)).addAll(cluster.on(disk(1)));
        cluster.blobs.get(blob(1)).put(0, Optional.of(disk(7)));
        cluster.refusing.add(1);
        assertThat(checkTheFirstShard(1).disk()).hasValue(disk(7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("R9: a shard that nobody could look at is neither good nor lost, and its check waits")
    void whatCannotBeLookedAtWaits(boolean away) throws Exception {
        cluster.rot(1);
        cluster.states.put(1, away ? DiskState.AWAY : DiskState.HEALTHY);
        cluster.down = OsdRequest.class::isInstance;
        var task = new RepairTask.Check(1, 1, List.of(new RepairTask.CheckedBlob(PG, blob(1), List.of(0))));
        TaskRun.Result result = new CheckRun(task, tools).run();
        assertThat(result.progress()).isFalse();
        assertThat(result.cause()).startsWith(away ? "its disk is away" : "its OSD did not answer");
        assertThat(result.shards()).singleElement().matches(shard -> !shard.good() && !shard.lasting());
        assertThat(cluster.place(blob(1), 0)).hasValue(disk(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("R9, R25: damage on an OSD that the worker does not reach is mended by another one; a false alarm counts for nothing")
    void damageOutOfReachIsMendedUnseen(boolean damaged) throws Exception {
        if (damaged) {
            cluster.rot(1);
        }
        cluster.cut.addAll(List.of("worker", "osd1"));
        assertThat(checkTheFirstShard(1).disk()).hasValue(disk(1));
        assertThat(cluster.lacking()).isEmpty();
        assertThat(tools.figures().objects()).isEqualTo(damaged ? 1 : 0);
    }

    @Test
    void aPassRebuildsNothingThatItCouldNotLookAt() throws Exception {
        cluster.cut.addAll(List.of("worker", "osd1"));
        var task = new RepairTask.Check(1, RepairTask.Check.OF_PASS, List.of(new RepairTask.CheckedBlob(PG, blob(1), List.of(0))));
        assertThat(new CheckRun(task, tools).run().shards().getFirst().problem()).contains("did not answer");
        assertThat(cluster.rebuilds).isZero();
    }
}
