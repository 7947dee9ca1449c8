package io.objectio.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.objectio.common.ops.Warnings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailureIsAnErrorUnlessTheCloseHasOvertakenTheAction(boolean overtaken) {
        List<String> errors = Warnings.of(SystemScheduler.class, () -> {
            CompletableFuture<Thread> runner = new CompletableFuture<>();
            CompletableFuture<Void> goOn = new CompletableFuture<>();
            SystemScheduler scheduler = new SystemScheduler("test", halted::countDown);
            scheduler.later(Duration.ZERO, () -> {
                runner.complete(Thread.currentThread());
                goOn.join();
                throw new IllegalStateException("a test");
            });
            scheduler.later(Duration.ZERO, scheduler::close);
            Thread thread = runner.join();
            if (overtaken) {
                scheduler.close();
            }
            goOn.complete(null);
            assertThatNoException().isThrownBy(thread::join);
        });

        assertThat(errors).hasSize(overtaken ? 0 : 1);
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
