package io.objectio.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** No repeated action ends in silence. */
class SystemSchedulerTest {
    private final CountDownLatch halted = new CountDownLatch(1);

    @Test
    void goesOnAfterAnError() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(2);
        try (SystemScheduler scheduler = new SystemScheduler("test", halted::countDown)) {
            Scheduler.Cancellable _ = scheduler.repeat(Duration.ofMillis(10), () -> {
                runs.countDown();
                throw new NoClassDefFoundError("a test");
            });

            assertThat(runs.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(halted.getCount()).isOne();
        }
    }

    @Test
    void endsTheProcessWithoutMemory() throws InterruptedException {
        try (SystemScheduler scheduler = new SystemScheduler("test", halted::countDown)) {
            Scheduler.Cancellable _ = scheduler.repeat(Duration.ofMillis(10), () -> {
                throw new OutOfMemoryError("unable to create native thread, says a test");
            });

            assertThat(halted.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }
}
