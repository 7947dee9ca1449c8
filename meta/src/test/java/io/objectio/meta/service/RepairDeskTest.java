package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import io.objectio.meta.state.StateDriver;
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
}
