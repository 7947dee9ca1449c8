package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.repair.budget.RepairConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator lowers the limit or pauses while a task runs: it tells what is done, and nothing is forgotten. */
@Timeout(20)
class RecallTest {
    private static final int BLOBS = 150;
    private static final int FIRST_CALL = RepairConfig.DEFAULT.batchBlobs();

    private final FakeCluster cluster = new FakeCluster(1, 0);
    private final Tools tools = cluster.tools();
    private final Gate gate = tools.gate();

    @BeforeEach
    void fill() {
        IntStream.rangeClosed(1, BLOBS).forEach(cluster::put);
        gate.limits(false, 0);
    }

    private void duringTheFirstCall(boolean pause) {
        cluster.down = request -> {
            if (request instanceof OsdRequest.RebuildShards && cluster.callSizes.isEmpty()) {
                gate.limits(pause, pause ? 0 : 1 << 20);
            }
            return false;
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("S30, R24: the cursor of a move passes what is durable, and no more")
    void aMoveTellsWhatIsDone(boolean pause) throws Exception {
        cluster.lose(3, 7);
        duringTheFirstCall(pause);
        assertThat(new MoveRun(new RepairTask.Move(1, 1, PG), tools).run()).isEqualTo(TaskRun.Result.recalled(List.of()));
        assertThat(cluster.slots.get(2).settled()).hasValue(blob(FIRST_CALL));
        assertThat(tools.figures().objects()).isEqualTo(FIRST_CALL);
        assertThat(cluster.problems).isEmpty();
    }

    @Test
    void theNextTurnMakesTheExceptionsThatWereLeft() throws Exception {
        cluster.on(disk(1)).clear();
        cluster.blobs.values().forEach(rows -> rows.put(0, Optional.empty()));
        duringTheFirstCall(false);
        var task = new RepairTask.Exceptions(1, 1, PG, 1);
        var places = new ConcurrentHashMap<String, BlobId>();
        assertThat(new ExceptionsRun(task, tools, places).run()).isEqualTo(TaskRun.Result.recalled(List.of()));
        assertThat(cluster.lacking()).hasSize(BLOBS - FIRST_CALL);
        assertThat(new ExceptionsRun(task, tools, places).run()).isEqualTo(TaskRun.Result.done());
        assertThat(cluster.lacking()).isEmpty();
    }

    @Test
    @DisplayName("S31: damage that a paused pass has met is told to the leader")
    void aPausedPassReportsItsDamage() throws Exception {
        duringTheFirstCall(true);
        assertThat(checkRottenDisk(RepairTask.Check.OF_PASS).cause()).isEqualTo(RepairReport.Ended.RECALLED);
        assertThat(cluster.doubted).hasSize(BLOBS - FIRST_CALL).flatMap(CheckedBlob::shards).isEqualTo(cluster.lacking());
    }

    @ParameterizedTest
    @CsvSource({RepairTask.Check.OF_PASS + ", " + BLOBS, RepairTask.Check.ASKED + ", " + BLOBS, "1, 0"})
    @DisplayName("S31, S67: so is damage whose disk takes nothing, but a finding does not call for itself")
    void damageOnAFullDiskIsReportedOnce(int spares, int reported) throws Exception {
        cluster.refusing.add(1);
        assertThat(checkRottenDisk(spares).cause()).contains("no room");
        assertThat(cluster.doubted).hasSize(reported);
    }

    private TaskRun.Result checkRottenDisk(int spares) throws Exception {
        cluster.rot(1);
        List<CheckedBlob> all = cluster.blobs.keySet().stream().map(blob -> new CheckedBlob(PG, blob, List.of(0))).toList();
        return new CheckRun(new RepairTask.Check(1, spares, all), tools).run();
    }
}
