package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.index.ShardIndex;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.segment.LogStretch;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A stretch of the log may have thousands of records, and the look-up of each may be a seek. */
class SlowLogCheckTest extends FaultyStoreFixture {
    private static final int SHARDS = 4;

    private final AtomicInteger lookUps = new AtomicInteger();
    private final CompletableFuture<Void> lastEnds = new CompletableFuture<>();

    private ShardIndex slow(ShardIndex index) {
        return (ShardIndex) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{ShardIndex.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("find") && Thread.currentThread().getName().startsWith("back-")) {
                        nanos.addAndGet(FailureLimits.DEFAULT.ioDeadline().toNanos() / 2);
                        if (lookUps.incrementAndGet() == SHARDS) {
                            lastEnds.join();
                        }
                    }
                    return method.invoke(index, arguments);
                });
    }

    @Test
    @DisplayName("S62: look-ups that together take longer than an I/O may do not fail the disk")
    void isNoHungCall() throws Exception {
        try (DiskStore store = open()) {
            for (int i = 0; i < SHARDS; i++) {
                get(put(store, i));
            }
        }
        try (DiskStore store = new DiskStoreOpener(disk, path -> slow(indexes.open(path)), Clock.system(), nanos::get,
                RandomSource.seeded(9),
                memory, ledger).open(root, CLUSTER, CONFIG, (_, _, _) -> {})) {
            // The first step counts the index.
            get(store.checkLog(LogCursor.START, 1));
            CompletableFuture<LogStretch> stretch = store.checkLog(LogCursor.before(1), DiskStore.MAX_READ_BYTES);
            try {
                await().until(() -> lookUps.get() == SHARDS);
                store.tick();
            } finally {
                lastEnds.complete(null);
            }

            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
            assertThat(get(stretch)).isInstanceOfSatisfying(LogStretch.Sound.class, sound -> assertThat(sound.shards()).isEqualTo(SHARDS));
        }
    }
}
