package io.objectio.osd.store;

import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskState;
import java.time.Duration;

/** A store looks at its disk on a thread of its own, which a busy machine may hold up for any number of ticks. */
final class Ticks {
    private Ticks() {}

    static void until(DiskStore store, DiskState wanted) {
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(30)).until(() -> {
            store.tick();
            return store.stats().state();
        }, wanted::equals);
    }
}
