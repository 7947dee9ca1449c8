package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.RepairState;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the moment that damage is reported until it is mended, no figure and no plan takes the shard for a good one. */
class KnownDamageTest {
    private static final OsdId OSD = new OsdId("osd1");

    private RepairFixture store;
    private PgRow pg;
    private BlobId blob;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        store = new RepairFixture(directory);
        pg = store.group();
        BucketId bucket = store.createBucket(1, "photos");
        blob = store.putObject(bucket, "damaged", 2);
        store.putObject(bucket, "whole", 3);
    }

    @AfterEach
    void close() throws Exception { store.close(); }

    @Test
    @DisplayName("S30: a finding counts as missing while it waits and while it is looked at, and no longer")
    void countsUntilMended() throws Exception {
        find(1, disk(1));
        assertThat(missing()).containsExactly(1L, 1L, 0L);
        assertThat(((AdminResponse.RepairsAre) store.ask(new AdminRequest.ListRepairs(Optional.empty(), "", 100))).repairs())
                .extracting(row -> row.what() + " " + row.spares() + " " + row.object().orElse(""))
                .containsExactly("check 1 photos/damaged");
        assertThat(states()).containsExactly(RepairState.QUEUED);
        RepairTask check = store.awaitTask("rm1");
        assertThat(states()).containsExactly(RepairState.ACTIVE);
        assertThat(missing()).containsExactly(1L, 1L, 0L);
        end(check, "");
        assertThat(missing()).containsExactly(2L, 0L, 0L);
    }

    @Test
    @DisplayName("S30: a finding outlasts its leader, and is forgotten for good once it is mended")
    void outlastsItsLeader() throws Exception {
        find(1, disk(1));
        await().until(() -> store.keptFindings() == 1);
        store.restart();
        assertThat(missing()).containsExactly(1L, 1L, 0L);

        end(store.awaitTask("rm1", RepairTask.Check.class), "");
        await().until(() -> store.keptFindings() == 0);
        store.restart();
        assertThat(missing()).containsExactly(2L, 0L, 0L);
    }

    @Test
    void moreFindingsThanOneCommandHoldsAreAllKept() throws Exception {
        for (int from = 100; from < 2_600; from += 250) {
            findInOtherBlobs(from, from + 250);
        }
        await().until(() -> store.keptFindings() == 2_500);
    }

    @Test
    void whatIsFoundWhereTheShardDoesNotLieIsNoDamage() throws Exception {
        find(1, disk(2));
        find(6, disk(2));
        assertThat(missing()).containsExactly(2L, 0L, 0L);
    }

    @Test
    void aFindingOutlastsAnOsdThatDoesNotAnswer() throws Exception {
        find(1, disk(1));
        List<RepairTask> tasks = List.of(store.awaitTask("rm1"));
        for (int tries = 0; !tasks.isEmpty(); tries++) {
            assertThat(tries).as("tries without a rest").isLessThan(20);
            tasks = end(tasks.getFirst(), "its OSD did not answer");
        }
        assertThat(status().reason()).endsWith("did not answer");
        assertThat(missing()).containsExactly(1L, 1L, 0L);
    }

    @Test
    @DisplayName("S13, S15: the disk with the fourth good shard is neither given up unasked nor wiped")
    void theLastSourceIsGuarded() throws Exception {
        find(0, disk(0));
        find(1, disk(1));
        assertThat(giveUp(disk(2), false).refusal()).startsWith("1 objects would be left with fewer shards");
        String path = giveUp(disk(2), true).disk().path();
        assertThat(((AdminResponse.DiskChangePlan) store.ask(new AdminRequest.InitDisk(OSD, path, false, true))).refusal())
                .contains("may be their last source");
        assertThat(((AdminResponse.LostObjectsAre) store.ask(new AdminRequest.ListLostObjects(""))).objects())
                .extracting(AdminResponse.LostObject::key).containsExactly("damaged");
        assertThat(((AdminResponse.StopCheck) store.ask(new AdminRequest.CheckStop(List.of("osd1")))).effects())
                .contains("Reads: 1 objects could not be read until it is back");
    }

    @Test
    @DisplayName("R22: the blob with two damaged shards comes first and in one task, however late and far apart they were found")
    void theMostDamagedComesFirst() throws Exception {
        findInOtherBlobs(100, 200);
        find(0, disk(0));
        findInOtherBlobs(200, 300);
        find(1, disk(1));

        assertThat(store.awaitTask("rm1", RepairTask.Check.class).blobs())
                .startsWith(new RepairTask.CheckedBlob(pg.id(), blob, List.of(0, 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BUSY", RepairReport.Ended.RECALLED})
    @DisplayName("R22: what can lose no more is still the first after a try that came to nothing")
    void theMostDamagedKeepsItsPlace(String cause) throws Exception {
        findInOtherBlobs(100, 500);
        find(0, disk(0));
        find(1, disk(1));
        var again = (RepairTask.Check) end(store.awaitTask("rm1"), cause).getFirst();
        assertThat(again.blobs().getFirst().blob()).isEqualTo(blob);
    }

    @Test
    @DisplayName("R22: a finding moves up when another shard of its blob goes with a disk")
    void aFindingMovesUpWhenADiskFails() throws Exception {
        findInOtherBlobs(100, 200);
        find(1, disk(1));
        giveUp(disk(0), false);

        assertThat(store.awaitTask("rm1", RepairTask.Check.class).blobs().getFirst().blob()).isEqualTo(blob);
    }

    @Test
    @DisplayName("S30: under a limit a check is a second's worth, and says how urgent it is")
    void checksAreSmallUnderALimit() throws Exception {
        store.ask(new AdminRequest.RepairControl(AdminRequest.RepairAction.THROTTLE, 20));
        find(0, disk(0));
        find(1, disk(1));
        findInOtherBlobs(3, 4);

        assertThat(store.lease("rm1", List.of(), List.of()).tasks()).extracting(RepairTask::spares).containsExactly(0, 1);
    }

    @Test
    void whatWasMendedIsNotReadAgainForTheFailureOfAnotherBlob() throws Exception {
        find(1, disk(1));
        findInOtherBlobs(100, 101);
        var ended = new RepairReport.Ended(store.awaitTask("rm1").lease(), false, "no answer", List.of(seen("", false)));

        var again = (RepairTask.Check) store.lease("rm1", List.of(), List.of(ended)).tasks().getFirst();
        assertThat(again.blobs()).extracting(one -> one.blob().counter()).containsExactly(100L);
    }

    @Test
    void whatIsPastRepairCountsThoughItsListHasNoRoom() throws Exception {
        find(1, disk(1));
        var ended = new RepairReport.Ended(store.awaitTask("rm1").lease(), true, "", Collections.nCopies(10_001, seen("too few", true)));

        assertThat(store.lease("rm1", List.of(), List.of(ended)).tasks()).isEmpty();
        assertThat(missing()).containsExactly(1L, 1L, 0L);
        assertThat(states()).containsExactly(RepairState.WAITING);
    }

    @Test
    @DisplayName("S29: Completed begins anew with damage, not with a finding that is out of date")
    void completedBeginsAnewWithDamage() throws Exception {
        store.lease("rm1", List.of(), List.of());
        var seven = new RepairReport.Figures(1, 7, 7, 0, 0, 0, 0, List.of(), "", RepairReport.Brakes.NONE);
        store.ask(new MetaRequest.LeaseRepair(new NodeId("rm1"), seven, List.of(), List.of(), 0));
        find(1, disk(2));
        assertThat(status().completed()).isEqualTo(7);
        find(1, disk(1));
        assertThat(status().completed()).isZero();
    }

    private AdminResponse.RepairStatus status() throws Exception {
        return (AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus());
    }

    private List<RepairState> states() throws Exception {
        return ((AdminResponse.RepairsAre) store.ask(new AdminRequest.ListRepairs(Optional.empty(), "", 100))).repairs().stream()
                .map(AdminResponse.Repair::state).toList();
    }

    private RepairReport.Shard seen(String problem, boolean lasting) {
        return new RepairReport.Shard(pg.id(), blob, 1, List.of(), Optional.of(disk(1)), problem, lasting);
    }

    private void findInOtherBlobs(int from, int to) throws Exception {
        store.ask(new MetaRequest.ReportFindings(IntStream.range(from, to)
                .mapToObj(number -> new Finding(new ShardId(pg.id(), new BlobId(store.session, number), 0), disk(0), Finding.Kind.CORRUPT))
                .toList()));
    }

    private DiskId disk(int index) { return pg.slots().get(index).current(); }

    private void find(int index, DiskId disk) throws Exception {
        store.ask(new MetaRequest.ReportFindings(List.of(new Finding(new ShardId(pg.id(), blob, index), disk, Finding.Kind.CORRUPT))));
    }

    private List<RepairTask> end(RepairTask check, String problem) throws Exception {
        var shard = seen(problem, false);
        return store.lease("rm1", List.of(), List.of(new RepairReport.Ended(check.lease(), shard.good(), problem, List.of(shard)))).tasks();
    }

    private AdminResponse.DiskFailPlan giveUp(DiskId disk, boolean acceptLoss) throws Exception {
        return (AdminResponse.DiskFailPlan) store.ask(new AdminRequest.FailDisk(OSD, disk.toString(), false, acceptLoss));
    }

    private List<Long> missing() throws Exception {
        List<Long> missing = status().missing();
        assertThat(((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).missing()).isEqualTo(missing);
        int worst = status().lost() > 0 ? 3 : IntStream.range(0, 3).filter(lacking -> missing.get(lacking) > 0).max().orElse(0);
        assertThat(((AdminResponse.TopologyIs) store.ask(new AdminRequest.GetTopology())).survival().spares().reads()).as("disks to spare")
                .isEqualTo(2 - worst);
        return missing;
    }
}
