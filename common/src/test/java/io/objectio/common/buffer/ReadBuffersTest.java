package io.objectio.common.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bound holds over all sizes, and what is counted in front is never less than what is taken. */
class ReadBuffersTest {
    private static final int MIB = 1 << 20;

    @Test
    void countsInFrontAtLeastWhatAReadTakes() {
        ReadBuffers buffers = new ReadBuffers(4 * MIB);
        for (int data : new int[]{1, 4096, 16 << 10, (16 << 10) + 1, 100_000, 256 << 10, 1_000_000, MIB, 2 * MIB}) {
            ByteBuffer taken = buffers.take(data + 1000).orElseThrow();
            assertThat(taken.capacity()).as("%s bytes", data).isGreaterThanOrEqualTo(data + 1000)
                    .isLessThanOrEqualTo(ReadBuffers.held(data));
            assertThat(buffers.inUse()).isEqualTo(taken.capacity());
            assertThat(data < 256 << 10 || taken.alignmentOffset(0, 4096) == 0).as("large ones can pass by the page cache").isTrue();
            buffers.give(taken);
            assertThat(buffers.inUse()).isZero();
        }
        assertThatThrownBy(() -> buffers.take(3 * MIB)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void refusesWhatPassesTheBoundAndHasRoomAgainForAnotherSize() {
        ReadBuffers buffers = new ReadBuffers(2 * MIB);
        List<ByteBuffer> small = new ArrayList<>();
        for (Optional<ByteBuffer> one = buffers.take(4096); one.isPresent(); one = buffers.take(4096)) {
            small.add(one.get());
        }
        assertThat(small).hasSize(2 * MIB / (16 << 10));
        small.forEach(buffers::give);
        ByteBuffer large = buffers.take(MIB + 1000).orElseThrow();
        assertThat(buffers.take(MIB + 1000)).as("a second one of 1 MiB and its head").isEmpty();
        buffers.give(large);
        assertThat(buffers.inUse()).isZero();
    }
}
