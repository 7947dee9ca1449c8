package io.objectio.meta;

import static io.objectio.protocol.meta.RepairReport.Ended.RECALLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RepairAction;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import io.objectio.protocol.rpc.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators tell repair to do: passes, limits, a pause. */
class RepairOrdersTest {
    private RepairFixture store;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception { store = new RepairFixture(directory); }

    @AfterEach
    void close() throws Exception { store.close(); }

    @Test
    @DisplayName("a pass looks again at what nobody could look at, and tells of blobs that were not read")
    void aPassCountsOnlyWhatWasRead() throws Exception {
        BucketId bucket = store.createBucket(1, "photos");
        BlobId good = store.putObject(bucket, "a", 2);
        BlobId away = store.putObject(bucket, "b", 3);
        store.ask(new AdminRequest.StartRepair(new RepairScope.OfBucket("photos")));

        RepairTask.Check first = (RepairTask.Check) store.awaitTask("rm1");
        assertThat(first.blobs()).extracting(CheckedBlob::blob).containsExactly(good, away);
        store.lease("rm1", List.of(), List.of(new RepairReport.Ended(first.lease(), false, "meta did not answer", List.of())));
        assertThat(pass().blobs()).isZero();

        RepairTask.Check again = (RepairTask.Check) store.awaitTask("rm1");
        assertThat(again.blobs()).isEqualTo(first.blobs());
        List<RepairReport.Shard> shards = List.of(shard(first, 0, List.of(), ""), shard(first, 1, List.of(), "its disk is away"));
        store.lease("rm1", List.of(), List.of(new RepairReport.Ended(again.lease(), false, "its disk is away", shards)));
        assertThat(pass()).isEqualTo(new AdminResponse.RepairPass(1, "bucket photos", 1, 0, 1, true));
    }

    @Test
    @DisplayName("S31: a pass that is paused takes its slice again, and blames no disk")
    void aPausedPassSkipsNothing() throws Exception {
        BucketId bucket = store.createBucket(1, "photos");
        store.putObject(bucket, "a", 2);
        store.putObject(bucket, "b", 3);
        store.ask(new AdminRequest.StartRepair(new RepairScope.OfBucket("photos")));
        RepairTask.Check first = store.awaitTask("rm1", RepairTask.Check.class);
        assertThat(first.ofFindings()).isFalse();
        assertThat(recall(first, shard(first, 0, List.of(1, 2, 3, 4), ""), shard(first, 1, List.of(), RECALLED)))
                .extracting(task -> ((RepairTask.Check) task).blobs()).containsExactly(first.blobs());
        assertThat(pass()).isEqualTo(new AdminResponse.RepairPass(1, "bucket photos", 0, 1, 0, false));
        assertThat(status().reason()).startsWith("a pass reads");
    }

    @Test
    @DisplayName("S31: of passes that are started at once each is started once, under its own number")
    void ordersAtOnceAreEachDoneOnce() throws Exception {
        store.putObject(store.createBucket(1, "photos"), "a", 2);
        Callable<Message> start = () -> store.ask(new AdminRequest.StartRepair(new RepairScope.OfBucket("photos")));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(4, start))).extracting(Future::resultNow).doesNotHaveDuplicates()
                    .hasOnlyElementsOfType(AdminResponse.RepairStarted.class);
        }
        assertThat(status().passes()).hasSize(4);
    }

    @Test
    @DisplayName("S31: a pass that is cancelled gets no further slice, also after its worker's report; others go on")
    void aCancelledPassEnds() throws Exception {
        store.putObject(store.createBucket(1, "photos"), "a", 2);
        store.ask(new AdminRequest.StartRepair(new RepairScope.OfBucket("photos")));
        RepairTask.Check first = store.awaitTask("rm1", RepairTask.Check.class);

        assertThat(((AdminResponse.RepairStatus) store.ask(new AdminRequest.CancelRepair(1))).passes()).isEmpty();
        assertThat(recall(first, shard(first, 0, List.of(), RECALLED))).isEmpty();

        store.ask(new AdminRequest.StartRepair(new RepairScope.OfBucket("photos")));
        assertThat(store.refusal(new AdminRequest.CancelRepair(1))).isInstanceOfSatisfying(MetaResponse.Failed.class,
                failed -> assertThat(failed.message()).startsWith("no repair pass 1 is under way"));
        assertThat(pass().number()).isEqualTo(2);
    }

    @Test
    void aRecalledGroupIsLeasedAgainAtOnce() throws Exception {
        store.lose(store.putObject(store.createBucket(1, "photos"), "a", 2), 1);
        assertThat(recall(store.awaitTask("rm1"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("S67: object repair goes on under a lower limit, and answers at a pause")
    void repairOfAnObjectOutlastsALowerLimit(boolean pause) throws Exception {
        store.putObject(store.createBucket(1, "photos"), "a", 2);
        var answer = new FutureTask<>(() -> store.refusal(new AdminRequest.RepairObject("photos", "a", Optional.empty())));
        Thread.startVirtualThread(answer);
        RepairTask.Check first = store.awaitTask("rm1", RepairTask.Check.class);
        store.ask(new AdminRequest.RepairControl(pause ? RepairAction.PAUSE : RepairAction.THROTTLE, 1));
        for (RepairTask again : recall(first, shard(first, 0, List.of(), RECALLED))) {
            var mended = shard((RepairTask.Check) again, 0, List.of(1, 2, 3, 4), "");
            store.lease("rm1", List.of(), List.of(new RepairReport.Ended(again.lease(), true, "", List.of(mended))));
        }
        if (pause) {
            assertThat(((MetaResponse.Failed) answer.get()).message()).contains("when repair was paused");
        } else {
            assertThat(((AdminResponse.ObjectRepaired) answer.get()).shards().getFirst().problem()).isEmpty();
        }
    }

    @Test
    @DisplayName("S67: an object that the repair manager did not get to look at is not called lost")
    void repairOfAnObjectThatWasGivenUpSaysNothingOfIt() throws Exception {
        store.putObject(store.createBucket(1, "photos"), "a", 2);
        var answer = new FutureTask<>(() -> store.refusal(new AdminRequest.RepairObject("photos", "a", Optional.empty())));
        Thread.startVirtualThread(answer);
        RepairTask.Check task = store.awaitTask("rm1", RepairTask.Check.class);
        store.lease("rm1", List.of(), List.of(new RepairReport.Ended(task.lease(), false, "meta did not answer", List.of())));
        assertThat(answer.get()).isInstanceOfSatisfying(MetaResponse.Failed.class,
                failed -> assertThat(failed.error()).isEqualTo(MetaError.INDETERMINATE));
    }

    private List<RepairTask> recall(RepairTask task, RepairReport.Shard... shards) throws Exception {
        return store.lease("rm1", List.of(), List.of(new RepairReport.Ended(task.lease(), false, RECALLED, List.of(shards)))).tasks();
    }

    private static RepairReport.Shard shard(RepairTask.Check check, int blob, List<Integer> sources, String problem) {
        CheckedBlob checked = check.blobs().get(blob);
        return new RepairReport.Shard(checked.pg(), checked.blob(), 0, sources, Optional.of(new DiskId(1, 0)), problem, false);
    }

    private AdminResponse.RepairPass pass() throws Exception { return status().passes().getFirst(); }

    private AdminResponse.RepairStatus status() throws Exception {
        return (AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus());
    }

    @Test
    @DisplayName("S30: work that no repair manager has begun is not blamed on the disks")
    void saysThatWorkHasNotBegun() throws Exception {
        PgRow pg = store.group();
        BlobId blob = store.putObject(store.createBucket(1, "photos"), "a", 2);
        store.submit(new Mutation.ShardsLost(pg.slots().get(2).current(), Incarnation.of(1, 1), List.of(new ShardId(pg.id(), blob, 2))));
        store.awaitTask("rm1");
        assertThat(status().reason()).isEqualTo("a repair manager is about to take the next task");
    }

    @Test
    @DisplayName("repair throttle is the limit of all repair managers together")
    void aLimitIsForAllWorkersTogether() throws Exception {
        BucketId bucket = store.createBucket(1, "photos");
        store.putObject(bucket, "a", 2);
        store.ask(new AdminRequest.RepairControl(RepairAction.THROTTLE, 1_000));
        assertThat(store.lease("rm1", List.of(), List.of()).limits().bytesPerSecond()).isEqualTo(1_000);
        store.ask(new AdminRequest.StartRepair(new RepairScope.OfBucket("photos")));
        RepairTask task = store.awaitTask("rm1");
        assertThat(store.lease("rm2", List.of(), List.of()).limits().bytesPerSecond()).isEqualTo(500);
        assertThat(store.lease("rm1", List.of(task.lease()), List.of()).limits().bytesPerSecond()).isEqualTo(1_000);
    }

    @Test
    @DisplayName("object repair while repair is paused says so at once")
    void repairOfAnObjectIsRefusedWhilePaused() throws Exception {
        store.putObject(store.createBucket(1, "photos"), "a", 2);
        store.ask(new AdminRequest.RepairControl(RepairAction.PAUSE, 0));
        assertThat(store.refusal(new AdminRequest.RepairObject("photos", "a", Optional.empty())))
                .isInstanceOfSatisfying(MetaResponse.Failed.class, failed -> assertThat(failed.error()).isEqualTo(MetaError.REPAIR_PAUSED));
    }

    @Test
    void whatTheOnlyWorkerHadIsNotShownAsActiveOnceItIsSilent() throws Exception {
        store.lose(store.putObject(store.createBucket(1, "photos"), "a", 2), 0);
        store.awaitTask("rm1");
        AdminRequest active = new AdminRequest.ListRepairs(Optional.of(AdminResponse.RepairState.ACTIVE), "", 10);
        assertThat(((AdminResponse.RepairsAre) store.ask(active)).repairs()).hasSize(1);

        store.nodes.nanosAhead.set(Duration.ofSeconds(16).toNanos());

        await().untilAsserted(() -> assertThat(((AdminResponse.RepairsAre) store.ask(active)).repairs()).isEmpty());
    }
}
