package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskIoException.Kind;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk.Call;
import java.nio.file.Path;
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
}
