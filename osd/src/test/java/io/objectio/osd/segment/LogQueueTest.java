package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.segment.LogQueue.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class LogQueueTest {
    private static final int MAX_BYTES = 8 << 20;

    private final LogQueue queue = new LogQueue(
            new LogConfig(128 << 10, 512 << 10, 256 << 10, 64, 200, MAX_BYTES, Duration.ofMillis(1), 3));

    private static Waiting put(int length) { return new Waiting(LogHarness.put(1, length), new CompletableFuture<>()); }

    @Test
    void keepsTheOrderOfWhatCameTogetherAndWhatWasPutBack() throws Exception {
        List<Waiting> all = List.of(put(1), put(2), put(3));
        assertThat(queue.offer(all.subList(0, 2))).isTrue();
        queue.wake();
        assertThat(queue.offer(all.subList(2, 3))).isTrue();

        queue.putBack(queue.poll(60_000).orElseThrow());

        for (Waiting next : all) {
            assertThat(queue.poll()).containsSame(next);
        }
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void takesNothingBeyondItsBytesUntilSomeAreGivenOut() {
        assertThat(queue.offer(List.of(put(MAX_BYTES), put(1)))).isTrue();
        assertThat(queue.offer(List.of(put(1), put(1)))).isFalse();

        assertThat(queue.poll()).isPresent();

        assertThat(queue.offer(List.of(put(1)))).isTrue();
    }

    @Test
    void closingEndsAWaitAndTakesNoMore() throws Exception {
        queue.close();

        assertThat(queue.offer(List.of(put(1)))).isFalse();
        assertThat(queue.poll(60_000)).isEmpty();
    }
}
