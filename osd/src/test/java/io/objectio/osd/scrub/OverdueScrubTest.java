package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.meta.MetaRequest.NotScrubbed;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OverdueScrubTest extends ScrubFixture {
    @Test
    void aDiskForWhichCronNeverRanIsToldOfAfterHalfAYearUntilAPassHasEnded() throws Exception {
        DiskStore store = memoryStore();
        put(store, 1, 100);
        try (Scrubs scrubs = scrubs(store, 1 << 20)) {
            order(scrubs, store, ScrubOrder.STATUS);
            time.pass(Duration.ofDays(179));
            assertThat(scrubs.overdue()).isEmpty();

            time.pass(Duration.ofDays(2));
            assertThat(scrubs.overdue()).contains(new NotScrubbed(1, store.identity().created()));

            order(scrubs, store, ScrubOrder.START);
            awaitEnd(scrubs, store);
            assertThat(scrubs.overdue()).isEmpty();
        }
    }
}
