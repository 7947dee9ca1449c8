package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.PG;
import static io.objectio.repair.execute.FakeCluster.blob;
import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.repair.budget.RepairConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("R23: a blob that cannot be rebuilt is not read over and over")
class FailedTriesTest {
    private final FakeCluster cluster = new FakeCluster(1, 0);
    private final AtomicLong now = new AtomicLong();
    private final FailedTries tries = new FailedTries();
    private long lease;

    @BeforeEach
    void loseThreeShards() { putWithThreeShards(1); }

    /** Meta knows of one that is missing. */
    private void putWithThreeShards(long counter) {
        putWithFiveShards(counter);
        cluster.on(disk(1)).remove(new ShardId(PG, blob(counter), 0));
        cluster.on(disk(2)).remove(new ShardId(PG, blob(counter), 1));
    }

    private void putWithFiveShards(long counter) {
        cluster.put(counter);
        cluster.on(disk(3)).remove(new ShardId(PG, blob(counter), 2));
        cluster.blobs.get(blob(counter)).put(2, Optional.empty());
    }

    /** The group's turn, a minute after the last one. */
    private TaskRun.Result turn() throws Exception {
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        Tools tools = new Tools(new MetaDoor(cluster, List.of(FakeCluster.META), now::get), cluster, RepairConfig.DEFAULT,
                new Gate(RepairConfig.DEFAULT, now::get), new WorkerFigures(), tries, new Detours(now::get), now::get);
        return new ExceptionsRun(new RepairTask.Exceptions(++lease, 1, PG, 1), tools, new ConcurrentHashMap<>()).run();
    }

    /** The minutes in which something was tried, from 0. */
    private List<Integer> turns(int minutes) throws Exception {
        List<Integer> tried = new ArrayList<>();
        for (int minute = 0; minute < minutes; minute++) {
            int before = cluster.rebuilds;
            assertThat(turn().cause()).as("what repair list shows").startsWith("TOO_FEW_SOURCES");
            if (cluster.rebuilds > before) {
                tried.add(minute);
            }
        }
        return tried;
    }

    @Test
    void restsTwiceAsLongEachTimeAndAnHourAtMost() throws Exception {
        assertThat(turns(200)).containsExactly(0, 1, 2, 4, 8, 16, 32, 64, 124, 184);
    }

    @Test
    void isTriedAtOnceWhenADiskHasChanged() throws Exception {
        turns(70);
        cluster.on(disk(1)).add(new ShardId(PG, blob(1), 0));
        assertThat(turn().progress()).isFalse();

        cluster.states.put(1, DiskState.SUSPECT);

        assertThat(turn().progress()).isTrue();
    }

    @Test
    void isTriedAtOnceWhenOneOfItsShardsIsElsewhere() throws Exception {
        turns(70);

        cluster.on(disk(7)).add(new ShardId(PG, blob(1), 0));
        cluster.blobs.get(blob(1)).put(0, Optional.of(disk(7)));

        assertThat(turn().progress()).isTrue();
    }

    @Test
    void restsAlsoWhereDisksAreSearchedForIt() throws Exception {
        cluster.blobs.get(blob(1)).put(0, Optional.empty());
        cluster.blobs.get(blob(1)).put(1, Optional.empty());

        assertThat(turns(10)).as("the same disks in another order are nothing new").containsExactly(0, 1, 2, 4, 8);
    }

    @Test
    void holdsUpNoOther() throws Exception {
        turns(70);

        putWithFiveShards(2);

        assertThat(turn().progress()).isTrue();
        assertThat(cluster.lacking()).extracting(ShardId::blob).containsOnly(blob(1));
    }

    @Test
    void beginsAnewAfterItWasRebuilt() throws Exception {
        turns(64);
        cluster.on(disk(1)).add(new ShardId(PG, blob(1), 0));
        assertThat(turn().progress()).isTrue();

        putWithThreeShards(1);

        assertThat(turns(4)).containsExactly(0, 1, 2);
    }

    @Test
    void deletedOnesMakeRoomForOthers() throws Exception {
        for (int counter = 2; counter <= FailedTries.MAX_BLOBS; counter++) {
            putWithThreeShards(counter);
        }
        turn();
        cluster.blobs.clear();
        putWithThreeShards(FailedTries.MAX_BLOBS + 1);
        assertThat(turns(4)).as("memory is bounded").containsExactly(0, 1, 2, 3);

        now.addAndGet(Duration.ofHours(2).toNanos());

        assertThat(turns(4)).containsExactly(0, 1, 2);
    }
}
