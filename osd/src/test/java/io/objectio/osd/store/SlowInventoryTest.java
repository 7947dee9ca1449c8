package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.WatchedLooks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A look at the file of a large shard takes seeks, and after a power cut every disk looks at all of them. */
class SlowInventoryTest extends FaultyStoreFixture {
    private static final int SHARDS = 3;

    private final CompletableFuture<DiskStore> opened = new CompletableFuture<>();

    /** The store looks for calls that hang at the end of the last look. */
    private DiskStore openWithLooksOf(Duration each) throws Exception {
        try (DiskStore store = open()) {
            for (int number = 1; number <= SHARDS; number++) {
                assertThat(get(putLarge(store, number))).isInstanceOf(WriteResult.Stored.class);
            }
        }
        opened.complete(open(new WatchedLooks(disk, path -> {
            if (path.startsWith(root.resolve("large")) && nanos.addAndGet(each.toNanos()) == SHARDS * each.toNanos()) {
                opened.join().tick();
            }
        }), indexes));
        return opened.join();
    }

    @Test
    @DisplayName("S5: a page that takes longer than an I/O may does not fail a disk that answers each look")
    void isNoHang() throws Exception {
        try (DiskStore store = openWithLooksOf(Duration.ofSeconds(20))) {
            assertThat(get(store.list(Optional.empty(), 10, true))).hasSize(SHARDS);
            assertThat(Duration.ofNanos(nanos.get())).hasMinutes(1);
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
        }
    }

    @Test
    void singleLookPastTheDeadlineIsOne() throws Exception {
        try (DiskStore store = openWithLooksOf(Duration.ofSeconds(30))) {
            assertThatThrownBy(() -> get(store.list(Optional.empty(), 10, true))).hasCauseInstanceOf(NotListedException.class);
            assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        }
    }

    @Test
    void indexAloneIsListedWithoutALook() throws Exception {
        try (DiskStore store = openWithLooksOf(Duration.ofSeconds(1))) {
            assertThat(get(store.list(Optional.empty(), 10, false))).hasSize(SHARDS);
            assertThat(nanos).hasValue(0);
        }
    }
}
