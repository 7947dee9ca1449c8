package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.repair.execute.Rebuilding.Made;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.Outcome;
import io.objectio.repair.plan.RepairPlanner;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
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

    @Test
    @DisplayName("R9: of two tries in vain the damage that either has met is reported")
    void keepsTheFindingsOfBothTries() {
        Outcome inVain = new Outcome.Unrepairable("too few", true);
        List<Finding> found = Stream.of(0, 1)
                .map(index -> new Finding(new ShardId(FakeCluster.PG, FakeCluster.blob(1), index), disk(index + 1), Finding.Kind.CORRUPT))
                .toList();
        Made direct = new Made(inVain, List::of, found.subList(0, 1), Set.of(disk(2), disk(3)));
        Made around = new Made(inVain, List::of, found.subList(1, 2), Set.of(disk(1)));

        assertThat(direct.after(around)).extracting(Made::damaged, Made::silent).containsExactly(found, around.silent());
    }
}
