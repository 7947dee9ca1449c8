package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.osd.RebuildBlob.Place;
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
}
