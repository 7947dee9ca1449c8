package io.objectio.common.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** No two takers ever have the same byte, and memory that came back is used again. */
class BufferRegionTest {
    private static final int PAGE = 4096;
    private static final int CELL = 256 << 10;

    private final BufferRegion region = new BufferRegion(4 * CELL);

    private record Marked(ByteBuffer buffer, long mark) {}

    private static long address(ByteBuffer buffer) { return MemorySegment.ofBuffer(buffer.duplicate().clear()).address(); }

    /** How many pages another taker has written to. Holds more than the region has at times. */
    private int pagesOverwritten(Random random) {
        List<Marked> held = new ArrayList<>();
        int overwritten = 0;
        for (int step = 0; step < 3000; step++) {
            int bytes = random.nextInt(CELL);
            Marked fresh = new Marked(random.nextBoolean() ? region.take(bytes) : region.takeCold(bytes), random.nextLong());
            assertThat(fresh.buffer().remaining()).isEqualTo(BufferRegion.capacity(bytes)).isGreaterThanOrEqualTo(bytes);
            assertThat(fresh.buffer().alignmentOffset(0, PAGE)).isZero();
            for (int at = 0; at < fresh.buffer().capacity(); at += PAGE) {
                fresh.buffer().putLong(at, fresh.mark());
            }
            held.add(fresh);
            while (held.size() > random.nextInt(16)) {
                Marked old = held.remove(random.nextInt(held.size()));
                for (int at = 0; at < old.buffer().capacity(); at += PAGE) {
                    overwritten += old.buffer().getLong(at) == old.mark() ? 0 : 1;
                }
                region.give(old.buffer().position(random.nextInt(old.buffer().capacity() + 1)));
            }
        }
        held.forEach(one -> region.give(one.buffer()));
        return overwritten;
    }

    @Test
    void takersOnSeveralThreadsShareNoPageAndLeaveAllFree() throws Exception {
        ByteBuffer first = region.take(1);
        region.give(first);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Integer> one : threads.invokeAll(
                    IntStream.range(0, 4).<Callable<Integer>>mapToObj(seed -> () -> pagesOverwritten(new Random(seed))).toList())) {
                assertThat(one.get()).isZero();
            }
        }
        assertThat(address(region.take(8 * CELL))).isEqualTo(address(first));
    }

    @Test
    void takesTheFirstGapThatIsLongEnough() {
        ByteBuffer first = region.take(CELL);
        ByteBuffer second = region.take(CELL);
        region.give(first);
        assertThat(address(region.take(CELL + 1))).isEqualTo(address(second) + CELL);
        assertThat(address(region.take(CELL))).isEqualTo(address(first));
    }

    @Test
    void coldBuffersGoRoundBehindTheFrontOfALargeRegion() {
        BufferRegion large = new BufferRegion(2L * BufferRegion.ROUND_BYTES);
        long front = address(large.take(CELL));
        int round = BufferRegion.ROUND_BYTES / CELL;
        for (int i = 0; i < 3 * round; i++) {
            ByteBuffer cold = large.takeCold(CELL);
            assertThat(address(cold) - front).isEqualTo(BufferRegion.WARM_BYTES + (long) CELL * (i % round));
            large.give(cold);
        }
    }

    @Test
    @DisplayName("R23: a client's read gets the memory that it had before, whatever a rebuild holds")
    void coldBuffersDriveNobodyToUntouchedMemory() {
        BufferRegion large = new BufferRegion(2L * BufferRegion.ROUND_BYTES);
        ByteBuffer before = large.take(CELL);
        large.give(before);
        for (int held = 0; held < 2 * BufferRegion.ROUND_BYTES; held += CELL) {
            ByteBuffer _ = large.takeCold(CELL);
        }

        assertThat(address(large.take(CELL))).isEqualTo(address(before));
    }

    @Test
    void coldBufferTakesAGapBeforeItsTurnWhereNoneIsBehind() {
        ByteBuffer first = region.takeCold(CELL);
        ByteBuffer _ = region.take(7 * CELL);
        region.give(first);
        assertThat(address(region.takeCold(CELL))).isEqualTo(address(first));
    }

    @Test
    void givesOtherMemoryWhereNoGapIsLeft() {
        MemorySegment all = MemorySegment.ofBuffer(region.take(8 * CELL));
        region.give(region.take(CELL));
        assertThat(all.asOverlappingSlice(MemorySegment.ofBuffer(region.take(CELL)))).isEmpty();
    }

    @Test
    void refusesABufferThatComesBackTwice() {
        ByteBuffer buffer = region.take(CELL);
        region.give(buffer);
        assertThatThrownBy(() -> region.give(buffer)).isInstanceOf(IllegalStateException.class).hasMessageContaining("twice");
    }
}
