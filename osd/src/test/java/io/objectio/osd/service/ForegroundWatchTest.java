package io.objectio.osd.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Foreground;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What repair hears of clients' requests. */
class ForegroundWatchTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ForegroundWatch watch = new ForegroundWatch(nanos::get);

    private void requests(int count, int micros) {
        for (int i = 0; i < count; i++) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            CompletableFuture<Void> _ = watch.measured(answer);
            nanos.addAndGet(micros * 1000L);
            answer.complete(null);
        }
    }

    @Test
    void twoSlowOnesOfSixtyAreNotWhatClientsSee() {
        requests(58, 1000);
        requests(2, 90_000);
        assertThat(watch.now(false).p99Micros()).isEqualTo(1000);
        requests(1, 90_000);
        assertThat(watch.now(false).p99Micros()).isEqualTo(90_000);
        assertThat(watch.now(false).samples()).isEqualTo(61);
    }

    @Test
    void theNinetyNinthOfAHundredWhereThereAreMany() {
        requests(250, 1000);
        requests(3, 20_000);
        assertThat(watch.now(false).p99Micros()).isEqualTo(20_000);
    }

    @Test
    @DisplayName("R23: the rebuild of a disk that hung does not give way to the calls that hung there")
    void whatAFailedDiskRefusesIsLeftOut() {
        CompletableFuture<OsdResponse> hanging = new CompletableFuture<>();
        for (int i = 0; i < 10; i++) {
            CompletableFuture<OsdResponse> _ = watch.measured(hanging);
        }
        requests(60, 1000);
        hanging.complete(new OsdResponse.Refused(OsdResponse.Reason.DISK_FAILED, "an I/O hangs"));

        assertThat(watch.now(false)).isEqualTo(new Foreground(0, 60, 1000, 1000, false));
    }
}
