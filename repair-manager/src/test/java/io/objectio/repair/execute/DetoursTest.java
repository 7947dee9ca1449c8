package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.RepairPlanner;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DetoursTest {
    private static final Place TARGET = new Place(2, disk(7), "osd4");
    private static final Place VIA = new Place(0, disk(1), "osd1");

    private final AtomicLong now = new AtomicLong();
    private final Detours detours = new Detours(now::get);

    @Test
    void holdsForAllDisksOfTheOsdUntilTheDirectWayIsDueAgain() {
        detours.found(TARGET, VIA);
        assertThat(detours.maker(new Place(5, disk(8), "osd4"))).isEqualTo(VIA);
        assertThat(detours.reason()).contains("osd4", "osd1");
        now.addAndGet(Detours.KEPT.toNanos() + 1);
        assertThat(detours.maker(TARGET)).isEqualTo(TARGET);
        assertThat(detours.reason()).isEmpty();
    }

    @Test
    void endsByItsOwnFailureAndNotByALateOneOfTheDirectWay() {
        detours.found(TARGET, VIA);
        detours.failed(TARGET, TARGET);
        assertThat(detours.maker(TARGET)).isEqualTo(VIA);
        detours.failed(TARGET, VIA);
        assertThat(detours.maker(TARGET)).isEqualTo(TARGET);
    }

    @Test
    void anOsdWithoutAShardOfTheBlobMayBeTheWayAround() {
        FakeCluster cluster = new FakeCluster(1, 0);
        cluster.put(1);
        RepairPlanner planner = new RepairPlanner(cluster.map(), cluster.map().pgs().getFirst(), 1);
        BlobPlan mending = planner.plan(cluster.row(FakeCluster.blob(1)), Set.of(0), false);
        assertThat(Detours.candidates(cluster.map(), mending, 4)).extracting(Place::address).containsExactly("osd2", "osd3", "osd4");
    }
}
