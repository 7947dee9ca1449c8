package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.RepairTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Good shards of a blob that are not where its slots want them; those are on disks 1 to 6. */
class GoingHomeTest {
    private final FakeCluster cluster = new FakeCluster(1, 0);

    private void standOn(int... disks) {
        cluster.put(1);
        for (int index = 0; index < disks.length; index++) {
            if (disks[index] != index + 1) {
                ShardId shard = new ShardId(PG, blob(1), index);
                cluster.on(disk(index + 1)).remove(shard);
                cluster.on(disk(disks[index])).add(shard);
                cluster.blobs.get(blob(1)).put(index, Optional.of(disk(disks[index])));
            }
        }
    }

    private List<DiskId> places() { return IntStream.range(0, 6).mapToObj(index -> cluster.place(blob(1), index).orElseThrow()).toList(); }

    private void repair() throws Exception {
        for (int turn = 1; turn <= 8; turn++) {
            new ExceptionsRun(new RepairTask.Exceptions(turn, 2, PG, 0), cluster.tools(), new ConcurrentHashMap<>()).run();
            assertThat(places()).doesNotHaveDuplicates();
            assertThat(cluster.lacking()).isEmpty();
        }
        assertThat(cluster.problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 3, 3", "1, 3, 2, 3", "2, 3, 1, 4", "3, 1, 2, 4", "2, 3, 7, 3", "7, 3, 2, 4"})
    @DisplayName("S25: shards on each other's homes get home, a ring of them for one copy more")
    void allGetHome(int first, int second, int third, int copies) throws Exception {
        standOn(first, second, third);

        repair();

        assertThat(places()).startsWith(disk(1), disk(2), disk(3));
        assertThat(cluster.shardsRead).isEqualTo(4 * copies);
    }

    @Test
    void aRingStaysWhereNoDiskIsFree() throws Exception {
        standOn(2, 1);
        cluster.osdsDown.add(4);

        repair();

        assertThat(cluster.rebuilds).isZero();
    }

    @Test
    void aStandInIsDrainedThoughTheHomeIsFull() throws Exception {
        standOn(7);
        cluster.states.put(1, DiskState.FULL);
        cluster.states.put(7, DiskState.DRAINING);

        repair();

        assertThat(places()).startsWith(disk(8));
    }

    @Test
    @DisplayName("S30: an object that is only moved is not one that was repaired")
    void aDrainCompletesNoObject() throws Exception {
        cluster.put(1);
        cluster.lose(3, 7);
        cluster.states.put(3, DiskState.DRAINING);
        Tools tools = cluster.tools();

        new MoveRun(new RepairTask.Move(1, 2, PG), tools).run();

        assertThat(tools.figures().shards()).isOne();
        assertThat(tools.figures().objects()).isZero();
    }

    @Test
    void manyShardsThatCannotGoHomeAreNoReasonToGoOnAtOnce() throws Exception {
        IntStream.rangeClosed(1, 1_000).forEach(cluster::put);
        cluster.blobs.values().forEach(rows -> rows.put(0, Optional.of(disk(7))));
        cluster.states.put(1, DiskState.FULL);
        AtomicLong now = new AtomicLong();
        Tools slow = cluster.tools(() -> now.addAndGet(100_000_000));
        ConcurrentHashMap<String, BlobId> stoppedAt = new ConcurrentHashMap<>();

        assertThat(new ExceptionsRun(new RepairTask.Exceptions(1, 2, PG, 0), slow, stoppedAt).run().progress()).isFalse();
        assertThat(stoppedAt).isNotEmpty();
    }

    @Test
    @DisplayName("R23: blobs that are past repair use up no limit, and a turn among them is no progress")
    void hopelessBlobsTakeNoBudget() throws Exception {
        IntStream.rangeClosed(1, 1_000).forEach(cluster::put);
        cluster.blobs.values().forEach(rows -> rows.put(0, Optional.empty()));
        List.of(1, 2, 3, 4, 5, 6).forEach(number -> cluster.on(disk(number)).clear());
        AtomicLong now = new AtomicLong();
        Tools slow = cluster.tools(() -> now.addAndGet(100_000_000));
        slow.gate().limits(false, 1);

        TaskRun.Result result = assertTimeoutPreemptively(Duration.ofSeconds(20),
                () -> new ExceptionsRun(new RepairTask.Exceptions(1, 1, PG, 1), slow, new ConcurrentHashMap<>()).run());

        assertThat(cluster.rebuilds).isPositive();
        assertThat(slow.gate().reason()).doesNotContain("limit of bytes");
        assertThat(result).isEqualTo(TaskRun.Result.recalled(List.of()));
    }
}
