package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RepairDeskTest {
    private final StateDriver driver = new StateDriver();
    private long term = 1;
    private final AtomicLong nanos = new AtomicLong();
    private final RepairDesk desk = new RepairDesk(() -> term, () -> true,
            command -> CompletableFuture.completedFuture(driver.lead(command)),
            Runnable::run, new StateCache(), nanos::get);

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

    private List<RepairTask> lease() { return lease(1); }

    private List<RepairTask> lease(int want) {
        var figures = new RepairReport.Figures(1, 0, 0, 0, 0, 0, 0, List.of(), "", RepairReport.Brakes.NONE);
        var request = new MetaRequest.LeaseRepair(new NodeId("repair1"), figures, List.of(), List.of(), want);
        return driver.reading(reader -> desk.lease(reader, request)).tasks();
    }

    private void leaseAFinding() {
        BlobId blob = driver.nextBlob();
        driver.put(driver.createBucket("photos"), "k", "etag", driver.body(StateDriver.blob(blob, 100)));
        desk.findings(driver.reading(MetaReader::map),
                List.of(new Finding(new ShardId(StateDriver.PG, blob, 0), StateDriver.disk(1), Finding.Kind.CORRUPT)));
        assertThat(lease()).hasSize(1);
    }

    @Test
    @DisplayName("D7: a check keeps copies too many in its own group only")
    void aCheckIsARepairOfItsOwnGroupOnly() {
        leaseAFinding();
        assertThat(desk.repairing(PgId.of(StateDriver.PG.value() + 1))).isFalse();
    }

    @Test
    void leasesOfTheOnlyWorkerRunOut() {
        leaseAFinding();
        assertThat(desk.repairing(StateDriver.PG)).isTrue();
        nanos.addAndGet(RepairLeases.LEASE.toNanos() + 1);

        assertThat(driver.<Boolean>reading(reader -> {
            desk.expire(reader);
            return desk.repairing(StateDriver.PG);
        })).isFalse();
    }

    @Test
    @DisplayName("R23: repair status names a manager that has died with tasks, in place of what that said last")
    void aSilentWorkerIsTheReason() {
        leaseAFinding();
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        assertThat(reason()).startsWith("looks at shards");

        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThat(reason()).isEqualTo("repair manager repair1 does not report; its tasks are taken from it in 8s");

        lease();
        assertThat(reason()).startsWith("looks at shards");
    }

    @Test
    @DisplayName("R23: a manager that says it stops is not counted any more, and its task is the next one's at once")
    void aWorkerThatLeavesIsNotWaitedFor() {
        var blobs = List.of(new RepairTask.CheckedBlob(StateDriver.PG, driver.nextBlob(), List.of(0)));
        var answer = desk.check(blobs);
        assertThat(lease()).hasSize(1);

        assertThat(lease(MetaRequest.LeaseRepair.LEAVING)).isEmpty();

        assertThat(reason()).isEqualTo("no repair manager is in touch with the metadata leader");
        assertThat(answer).isNotDone();
        assertThat(lease()).singleElement()
                .isInstanceOfSatisfying(RepairTask.Check.class, check -> assertThat(check.blobs()).isEqualTo(blobs));
    }

    @Test
    void slotsWithNowhereToGoAreToldApartFromThoseThatWaitForTheirDisk() {
        lease();
        var resting = new MovePlanning.Resting(driver.reading(MetaReader::map).epoch(), Optional.of(Duration.ofMillis(4_200)), 2);

        assertThat(reason(3, Optional.of(resting)))
                .startsWith("3 slots are on disks that are away or have failed; no other disk can take 2 of them")
                .endsWith("or add one; a disk that is away may come back, and is waited for 5s more");
    }

    private String reason() { return reason(0, Optional.empty()); }

    private String reason(int waiting, Optional<MovePlanning.Resting> resting) {
        return driver.reading(
                reader -> RepairReason.of(reader, reader.map(), reader.countsBy(reader.map()), desk.view(reader), waiting, resting));
    }

    @Test
    void aFindingIsNotTriedAgainOnceItsDiskHasFailed() {
        leaseAFinding();
        assertThat(lease()).as("the worker has forgotten it").hasSize(1);
        driver.submit(new Mutation.FailDisk(StateDriver.disk(1), Incarnation.of(1, 1)));

        assertThat(lease()).isEmpty();
    }
}
