package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.protocol.meta.RepairTask;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
@DisplayName("S29: an object is completed once, by the task that leaves it with all its shards")
class CompletedTest {
    private final FakeCluster cluster = new FakeCluster(1, 0);
    private final Tools tools = cluster.tools();

    @BeforeEach
    void fill() { cluster.put(1); }

    @AfterEach
    void metaWasToldTheTruth() { assertThat(cluster.problems).isEmpty(); }

    @Test
    void aMissingShardAndThenALostDisk() throws Exception {
        miss(5);
        cluster.lose(1, 7);
        assertThat(afterExceptions()).isZero();
        assertThat(afterMove()).isOne();
    }

    @Test
    void twoDisksWhoseMovesComeOneAfterTheOther() throws Exception {
        cluster.states.put(2, DiskState.AWAY);
        cluster.lose(1, 7);
        assertThat(afterMove()).isZero();
        cluster.lose(2, 8);
        assertThat(afterMove()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSourceThatIsFoundDamaged(boolean byAMove) throws Exception {
        cluster.rot(2);
        if (byAMove) {
            cluster.lose(1, 7);
        } else {
            miss(0);
        }
        assertThat(byAMove ? afterMove() : afterExceptions()).isZero();
        assertThat(after(new CheckRun(new RepairTask.Check(3, 1, cluster.doubted), tools))).isOne();
    }

    @Test
    void aMissingShardAlone() throws Exception {
        miss(5);
        assertThat(afterExceptions()).isOne();
    }

    @Test
    void aShardThatItsDiskRefuses() throws Exception {
        miss(5);
        cluster.refusing.add(6);
        assertThat(afterExceptions()).isZero();
        assertThat(cluster.place(blob(1), 5)).isEmpty();
    }

    private void miss(int index) {
        cluster.on(disk(index + 1)).clear();
        cluster.blobs.get(blob(1)).put(index, Optional.empty());
    }

    private long afterMove() throws Exception { return after(new MoveRun(new RepairTask.Move(1, 1, PG), tools)); }

    private long afterExceptions() throws Exception {
        return after(new ExceptionsRun(new RepairTask.Exceptions(2, 1, PG, 1), tools, new ConcurrentHashMap<>()));
    }

    private long after(TaskRun task) throws Exception {
        task.run();
        return tools.figures().objects();
    }
}
