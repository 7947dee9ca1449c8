package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.blob;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.store.MemoryRowStore;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowStore;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.SlotAdvanced;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LeftCopiesTest {
    private final StateDriver driver = new StateDriver();

    @Test
    @DisplayName("R23: copies that moves have left are condemned slot after slot, so that a commit waits for one step at most")
    void slotsTakeTheirStepsOneAfterAnother() {
        BlobId blob = driver.nextBlob();
        driver.put(driver.createBucket("photos"), "key", "e", driver.body(blob(blob, 10)));
        beginAndCancel(0, disk(7));
        beginAndCancel(1, disk(8));

        List<MetaReader.PendingTask> together = driver.reading(reader -> reader.tasks(64));
        together.forEach(task -> driver.lead(new Command.ContinueTask(task.task(), task.cursor())));
        assertThat(condemned(disk(7))).containsExactly(new ShardId(PG, blob, 0));
        assertThat(condemned(disk(8))).isEmpty();

        driver.finishTasks();
        assertThat(condemned(disk(8))).containsExactly(new ShardId(PG, blob, 1));
    }

    @Test
    @DisplayName("R23: a host that is away for a minute costs the metadata no row for each of its shards")
    void aMoveThatIsGivenUpLeavesNoMoreThanItHasReached() {
        BucketId bucket = driver.createBucket("photos");
        List<BlobId> blobs = Stream.generate(driver::nextBlob).limit(2_000).toList();
        blobs.forEach(blob -> driver.put(bucket, blob.toString(), "e", driver.body(blob(blob, 10))));
        driver.lead(new Command.BeginMove(PG, 0, disk(1), disk(7), pg().epoch()));
        driver.submitWithout(
                new SlotAdvanced(PG, 0, pg().epoch(), disk(7), StateDriver.LIFE, Optional.empty(), blobs.get(9), blobs.subList(0, 10), 0));

        driver.lead(new Command.CancelMove(PG, 0, disk(7), disk(1), pg().epoch()));
        driver.finishTasks();

        assertThat(condemned(disk(7))).extracting(ShardId::blob).isEqualTo(blobs.subList(0, 10 + SlotAdvanced.MAX_BLOBS_WALKED));
    }

    @Test
    void lossesAreForgottenWhileCopiesAreCondemned() {
        beginAndCancel(0, disk(7));
        for (int i = 0; i < 2 * LostCatalog.KEPT; i++) {
            driver.submitWithout(new Mutation.ShardsLost(disk(1), StateDriver.LIFE, List.of(new ShardId(PG, driver.nextBlob(), 0))));
        }

        List<MetaReader.PendingTask> together = driver.reading(reader -> reader.tasks(64));
        assertThat(together).hasSize(2).last().extracting(MetaReader.PendingTask::task).isEqualTo(Bytes.of(TaskCatalog.forgetLosses()));
    }

    @Test
    @DisplayName("D7: a flood of deletions does not keep what a move has left on the disks")
    void earlierKindsOfTasksStarveNoLaterOne() {
        RowStore store = new MemoryRowStore();
        RowBatch rows = store.batch();
        for (int i = 0; i < 100; i++) {
            TaskCatalog.begin(rows, TaskCatalog.release(new InstanceId(1, i)));
        }
        List<byte[]> later = List.of(TaskCatalog.leftCopies(PG, 0, disk(7), StateDriver.LIFE, Optional.empty()),
                TaskCatalog.forgetCopies());
        later.forEach(task -> TaskCatalog.begin(rows, task));
        TaskCatalog.begin(rows, TaskCatalog.tidyExceptions(PG, 0));

        assertThat(TaskCatalog.pending(rows, 64)).hasSize(66).extracting(MetaReader.PendingTask::task)
                .endsWith(Bytes.of(later.getFirst()), Bytes.of(later.getLast()));
    }

    private void beginAndCancel(int slot, DiskId to) {
        DiskId from = pg().slots().get(slot).current();
        driver.lead(new Command.BeginMove(PG, slot, from, to, pg().epoch()));
        driver.lead(new Command.CancelMove(PG, slot, to, from, pg().epoch()));
    }

    private PgRow pg() { return driver.reading(MetaReader::map).pg(PG).orElseThrow(); }

    private List<ShardId> condemned(DiskId disk) {
        return ((MetaResponse.CondemnedAre) driver.ask(new MetaRequest.GetCondemned(disk, 10_000))).shards();
    }
}
