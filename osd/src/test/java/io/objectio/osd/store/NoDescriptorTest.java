package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskIoException.Kind;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.index.MemoryIndexes;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A process that has run out of file descriptors. */
class NoDescriptorTest extends FaultyStoreFixture {
    @ParameterizedTest
    @EnumSource(value = Call.class, names = {"OPEN_NEW", "SYNC_DIRECTORY", "READ"})
    void isBusyAndBlamesNeitherShardNorDisk(Call call) throws Exception {
        try (DiskStore store = open()) {
            for (int number = 1; number <= 4; number++) {
                assertThat(get(putLarge(store, number))).isInstanceOf(WriteResult.Stored.class);
            }
            Path large = new DiskLayout(root).large();
            disk.failOn(call, path -> path.startsWith(large), 0, Kind.NO_DESCRIPTOR, false);
            for (int number = 1; number <= 4; number++) {
                assertThat(call == Call.READ ? verify(store, number) : get(putLarge(store, 10 + number)))
                        .isInstanceOfAny(ShardVerification.Busy.class, WriteResult.Busy.class);
            }
            disk.noFault();
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);
            assertThat(get(putLarge(store, 11))).isInstanceOf(WriteResult.Stored.class);
        }
        disk.assertNothingOpen();
    }

    @ParameterizedTest
    @EnumSource(value = Call.class, names = {"OPEN_NEW", "SYNC_DIRECTORY"})
    void theLogGoesOnWhenItCanMakeASegmentAgain(Call call) throws Exception {
        long refused = 1;
        try (DiskStore store = open()) {
            Path log = new DiskLayout(root).log();
            disk.failOn(call, path -> path.startsWith(log), 0, Kind.NO_DESCRIPTOR, false);
            while (get(put(store, refused)) instanceof WriteResult.Stored) {
                assertThat(++refused).as("shards in the segments that were ready").isLessThan(1000);
            }
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
            disk.noFault();
            assertThat(get(put(store, refused))).isInstanceOf(WriteResult.Stored.class);
            assertThat(disk.list(log)).as("half-made segments").filteredOn(name -> name.endsWith(".tmp")).hasSizeLessThan(2);
        }
        try (DiskStore store = open(disk, new MemoryIndexes())) {
            for (long number = 1; number <= refused; number++) {
                assertThat(verify(store, number)).isInstanceOf(ShardVerification.Intact.class);
            }
        }
        disk.assertNothingOpen();
    }

    @Test
    void aHeaderThatCouldNotBeReadIsCheckedLaterAndNotCalledCorrupt() throws Exception {
        try (DiskStore store = open()) {
            disk.failOn(Call.READ, path -> root.equals(path.getParent()), 0, Kind.NO_DESCRIPTOR, true);
            assertThat(get(store.checkHeaders(0))).contains(0L);
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
            assertThat(get(store.checkHeaders(0))).isNotEqualTo(Optional.of(0L));
        }
    }
}
