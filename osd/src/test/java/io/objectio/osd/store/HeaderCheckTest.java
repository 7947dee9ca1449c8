package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.index.MemoryIndexes;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Superblocks and the headers of segments go bad under a store that runs. */
class HeaderCheckTest extends FaultyStoreFixture {
    private final Path a = root.resolve(SuperblockStore.FILE_A);
    private final Path b = root.resolve(SuperblockStore.FILE_B);
    private final Path segment = new DiskLayout(root).segment(1);

    /** False if it stood still. */
    private static boolean checkAll(DiskStore store) throws Exception {
        Optional<Long> before = Optional.empty();
        Optional<Long> at = Optional.of(0L);
        while (at.isPresent() && !at.equals(before)) {
            before = at;
            at = get(store.checkHeaders(at.get()));
        }
        return at.isEmpty();
    }

    @Test
    @DisplayName("S7, R70: both copies of superblock and segment header rot beneath the cache; they are mended, so the next start loses nothing")
    void mendsAllCopies() throws Exception {
        try (DiskStore store = open()) {
            get(put(store, 1));
            disk.rotBeneathTheCache(a, 30);
            disk.rotBeneathTheCache(b, 30);
            disk.rotBeneathTheCache(segment, 20);
            disk.rotBeneathTheCache(segment, 4096 + 20);
            assertThat(checkAll(store)).isTrue();
            assertThat(checkAll(store)).isTrue();
            assertThat(store.stats().errorCount()).as("each once").isEqualTo(4);
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
            disk.cutPowerAt(1);
        }
        disk.powerOn(Loss.LOST, 1);
        indexes.crash(1);
        try (DiskStore again = open()) {
            assertThat(verify(again, 1)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    @DisplayName("R71: a power cut at any step of the mending leaves the good copies as they were")
    void powerCutAtEachStep(Loss loss) throws Exception {
        boolean done = false;
        for (int at = 1; !done; at++) {
            assertThat(at).as("steps of the mending").isLessThan(100);
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            try (DiskStore store = open(copy, with)) {
                get(put(store, 1));
                copy.rotBeneathTheCache(b, 30);
                copy.rotBeneathTheCache(segment, 20);
                copy.cutPowerAt(at);
                done = checkAll(store);
            }
            copy.powerOn(loss, at);
            with.crash(at);
            try (DiskStore again = open(copy, with)) {
                assertThat(verify(again, 1)).as("cut at %d", at).isInstanceOf(ShardVerification.Intact.class);
            }
        }
    }

    @Test
    @DisplayName("S5: a header that cannot be read is written anew, and counts as a read error")
    void writesOverABadSector() throws Exception {
        try (DiskStore store = open()) {
            disk.failOn(Call.READ, b::equals, 1, DiskIoException.Kind.FAILED, true);
            assertThat(checkAll(store)).isTrue();
            assertThat(store.stats().lastError()).contains("header of superblock.b was corrupt, and is mended");
            assertThat(store.stats().state()).isEqualTo(DiskState.SUSPECT);
        }
    }

    @Test
    void aDiskThatDoesNotKeepWhatIsMendedHasFailed() throws Exception {
        try (DiskStore store = open()) {
            disk.rotBeneathTheCache(a, 30);
            disk.skipFileSyncs();
            assertThat(checkAll(store)).isFalse();
            assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        }
    }

    @Test
    void writesNothingToWhatHasTakenTheDisksPlace() throws Exception {
        try (DiskStore store = open()) {
            disk.unlink(a);
            disk.open(a, DiskIo.Mode.CREATE_NEW).close();
            assertThat(checkAll(store)).isFalse();
            assertThat(disk.content(a)).isEmpty();
            assertThat(store.stats().state()).isEqualTo(DiskState.AWAY);
        }
    }
}
