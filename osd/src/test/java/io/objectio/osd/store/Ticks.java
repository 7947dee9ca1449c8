package io.objectio.osd.store;

import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskState;
import java.time.Duration;
import java.util.concurrent.Callable;

/** A store looks at its disk on a thread of its own, which a busy machine may hold up for any number of ticks. */
final class Ticks {
    private Ticks() {}

    static void until(DiskStore store, DiskState wanted) { until(store, () -> store.stats().state(), wanted); }

    static <T> void until(DiskStore store, Callable<T> found, T wanted) {
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(30)).until(() -> {
            store.tick();
            return found.call();
        }, wanted::equals);
    }
}
