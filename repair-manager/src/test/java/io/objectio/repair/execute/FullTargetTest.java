package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.Slot;
import io.objectio.protocol.meta.RepairTask;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The slot of disk 3, which is lost, moves to disk 7, and that takes nothing more after ten blobs. Disk 8 is free. */
class FullTargetTest {
    private final FakeCluster cluster = new FakeCluster(1, 0);
    private final Tools tools = cluster.tools();

    @BeforeEach
    void moveTenOfThirty() {
        cluster.slots.set(2, new Slot(disk(7), Optional.of(disk(3)), Optional.of(blob(10))));
        IntStream.rangeClosed(1, 30).forEach(cluster::put);
        cluster.states.put(3, DiskState.AWAY);
        cluster.states.put(7, DiskState.FULL);
    }

    private TaskRun.Result turn() throws Exception {
        TaskRun.Result result = new MoveRun(new RepairTask.Move(1, 1, PG), tools).run();
        assertThat(cluster.problems).isEmpty();
        return result;
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "DRAINING"})
    @DisplayName("S25, D6: the rest is made on other disks, and the move comes to its end")
    void theRestGoesToStandIns(DiskState target) throws Exception {
        cluster.states.put(7, target);

        assertThat(turn().progress()).isTrue();

        assertThat(cluster.lacking()).isEmpty();
        assertThat(cluster.on(disk(8))).hasSize(20);
        assertThat(cluster.moved()).isTrue();
        assertThat(tools.figures().objects()).isEqualTo(20);
    }

    @Test
    void theCursorStaysWhereNoDiskHasRoom() throws Exception {
        cluster.states.put(8, DiskState.FULL);

        assertThat(turn().cause()).contains("no other disk");
        assertThat(cluster.advanceSizes).isEmpty();
    }

    @Test
    void theCursorStaysWhereTheStandInRefuses() throws Exception {
        cluster.refusing.add(8);

        assertThat(turn().cause()).contains("no room");
        assertThat(cluster.advanceSizes).isEmpty();
    }

    @Test
    void goodShardsWaitForTheMoveToTurnElsewhere() throws Exception {
        cluster.states.put(3, DiskState.DRAINING);

        assertThat(turn().progress()).isFalse();
        assertThat(cluster.rebuilds).isZero();
    }
}
