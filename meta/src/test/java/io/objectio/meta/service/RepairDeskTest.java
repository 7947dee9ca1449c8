package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RepairDeskTest {
    private final StateDriver driver = new StateDriver();
    private long term = 1;
    private final RepairDesk desk = new RepairDesk(() -> term, command -> CompletableFuture.completedFuture(driver.lead(command)),
            Runnable::run, new StateCache(), Ticker.system());

    @Test
    void whoWaitsForALeasedCheckIsToldOfANewLeader() {
        var answer = desk.check(List.of(new RepairTask.CheckedBlob(StateDriver.PG, driver.nextBlob(), List.of(0))));
        var figures = new RepairReport.Figures(1, 0, 0, 0, 0, 0, 0, List.of(), "", RepairReport.Brakes.NONE);
        var request = new MetaRequest.LeaseRepair(new NodeId("repair1"), figures, List.of(), List.of(), 1);
        assertThat(driver.reading(reader -> desk.lease(reader, request)).tasks()).hasSize(1);
        desk.reign();
        assertThat(answer).isNotDone();

        term++;
        desk.reign();

        assertThat(answer).isCompletedExceptionally();
    }

    @Test
    void findingsComeASecondAtATimeForAWorkerWithALimit() {
        BucketId bucket = driver.createBucket("photos");
        for (int i = 0; i < 10; i++) {
            BlobId blob = driver.nextBlob();
            driver.put(bucket, "k" + i, "etag", driver.body(StateDriver.blob(blob, 4 << 20)));
            desk.findings(driver.reading(MetaReader::map),
                    List.of(new Finding(new ShardId(StateDriver.PG, blob, 0), StateDriver.disk(1), Finding.Kind.CORRUPT)));
        }
        var figures = new RepairReport.Figures(1, 0, 0, 0, 0, 0, 0, List.of(), "", new RepairReport.Brakes(2 << 20, 0));
        var request = new MetaRequest.LeaseRepair(new NodeId("repair1"), figures, List.of(), List.of(), 1);

        assertThat(driver.reading(reader -> desk.lease(reader, request)).tasks()).singleElement()
                .isInstanceOfSatisfying(RepairTask.Check.class, check -> assertThat(check.blobs()).hasSize(2));
    }
}
