package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.protocol.meta.RepairTask;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
}
