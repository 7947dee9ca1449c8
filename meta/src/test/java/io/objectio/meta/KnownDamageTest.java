package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        RepairTask check = store.awaitTask("rm1");
        assertThat(missing()).containsExactly(1L, 1L, 0L);
        end(check, "");
        assertThat(missing()).containsExactly(2L, 0L, 0L);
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
        assertThat(((AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus())).reason()).endsWith("did not answer");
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
        assertThat(((AdminResponse.StopCheck) store.ask(new AdminRequest.CheckStop("osd1"))).effects())
                .contains("Reads: 1 objects could not be read until it is back");
    }

    private DiskId disk(int index) { return pg.slots().get(index).current(); }

    private void find(int index, DiskId disk) throws Exception {
        store.ask(new MetaRequest.ReportFindings(List.of(new Finding(new ShardId(pg.id(), blob, index), disk, Finding.Kind.CORRUPT))));
    }

    private List<RepairTask> end(RepairTask check, String problem) throws Exception {
        var shard = new RepairReport.Shard(pg.id(), blob, 1, List.of(), Optional.of(disk(1)), problem, false);
        return store.lease("rm1", List.of(), List.of(new RepairReport.Ended(check.lease(), shard.good(), problem, List.of(shard)))).tasks();
    }

    private AdminResponse.DiskFailPlan giveUp(DiskId disk, boolean acceptLoss) throws Exception {
        return (AdminResponse.DiskFailPlan) store.ask(new AdminRequest.FailDisk(OSD, disk.toString(), false, acceptLoss));
    }

    private List<Long> missing() throws Exception {
        List<Long> missing = ((AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus())).missing();
        assertThat(((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).missing()).isEqualTo(missing);
        return missing;
    }
}
