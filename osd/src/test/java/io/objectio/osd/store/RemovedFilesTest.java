package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.checksum.Crc;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody removes files of a disk. Those that are open can still be read and written, and are gone with the next start. */
class RemovedFilesTest extends FaultyStoreFixture {
    private final DiskLayout layout = new DiskLayout(root);

    @Test
    @DisplayName("S14: a disk fails when the segment that it writes is removed, and acknowledges no more shards")
    void failsWhenItsSegmentIsRemoved() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
            disk.unlink(layout.segment(1));

            Ticks.until(store, DiskState.FAILED);
            assertThat(store.stats().stateCause()).contains(layout.segment(1).toString(), "removed");
            assertThat(get(put(store, 2))).isInstanceOf(WriteResult.Unavailable.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("S14: the shards of an older segment that was removed are lost in the inventory, and can be written again")
    void knowsWhatWasInARemovedSegment(boolean wasOpen) throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        }
        try (DiskStore store = open()) {
            assertThat(get(put(store, 2))).isInstanceOf(WriteResult.Stored.class);
            if (wasOpen) {
                assertThat(verify(store, 1)).as("its segment is open from here on").isInstanceOf(ShardVerification.Intact.class);
                disk.unlink(layout.segment(1));
            } else {
                for (long number = 3; number < 700; number++) {
                    assertThat(get(put(store, number))).as("newer segments close it").isInstanceOf(WriteResult.Stored.class);
                }
                disk.unlink(layout.segment(1));
                assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Unavailable.class);
            }
            Ticks.until(store, DiskState.FAILED);
        }
        try (DiskStore store = open()) {
            assertThat(get(store.list(Optional.empty(), 1000, true))).filteredOn(ShardEntry::lost).extracting(ShardEntry::shard)
                    .containsExactly(Shards.id(1));
            assertThat(verify(store, 2)).isInstanceOf(ShardVerification.Intact.class);
            assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @Test
    @DisplayName("S5: a disk that lacks one of its folders is broken, not absent")
    void aDiskWithoutItsFolderOfLargeShardsIsNotCalledAbsent() throws Exception {
        disk.unlink(layout.large());

        assertThatThrownBy(this::open).hasMessageContaining(layout.large().toString()).hasMessageContaining("osd disk-init")
                .isInstanceOfSatisfying(DiskRefused.class, refused -> assertThat(refused.reason()).isEqualTo(DiskRefused.Reason.IO_ERROR));
        disk.assertNothingOpen();
    }

    @Test
    @DisplayName("S14: a write that was begun before the disk failed is not acknowledged after it")
    void acknowledgesNothingThatWasUnderWay() throws Exception {
        try (DiskStore store = open()) {
            ByteBuffer bytes = Shards.bytes(1, 3000);
            ShardWrite write = ((WriteOpening.Opened) store.openShardWrite("connection", Shards.head(Shards.id(1), 3000))).write();
            assertThat(get(write.append(Shards.crcs(Shards.id(1), 0, bytes), Shards.payload(bytes.duplicate()))))
                    .isInstanceOf(WriteResult.Taken.class);
            store.fail("a test");

            assertThat(get(write.finish(Crc.of(bytes), Shards.manifest(Shards.id(1))))).isInstanceOf(WriteResult.Indeterminate.class);
        }
    }
}
