package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.ManualTime;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An opening holds the disk's lock and writes to its index, so the close waits for it. */
@Timeout(60)
class OsdDisksTest {
    private final CompletableFuture<Void> diskAnswers = new CompletableFuture<>();
    private final ManualTime time = new ManualTime();
    private final OsdDisks disks = new OsdDisks(OsdNodeFixture.OSD, List.of(Path.of("/no/disk")), (_, _) -> {
        diskAnswers.join();
        throw new OutOfMemoryError("unable to create native thread");
    }, _ -> {}, new OsdDisks.Watcher() {
        @Override
        public void opened(DiskIdentity disk, DiskState state) {}

        @Override
        public void toCompare(DiskStore store) {}

        @Override
        public void changed(DiskIdentity disk, DiskState state, String cause) {}

        @Override
        public void refused(Path path, Optional<DiskId> last, DiskState state) {}
    }, Optional::empty, time);

    @BeforeEach
    void beginOpening() { disks.tick(); }

    @AfterEach
    void endOpening() { diskAnswers.complete(null); }

    @Test
    void closeWaitsForADiskThatIsBeingOpened() throws InterruptedException {
        Thread closing = Thread.ofPlatform().start(disks::close);
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING || !closing.isAlive());
        assertThat(closing.isAlive()).isTrue();

        diskAnswers.complete(null);

        assertThat(closing.join(Duration.ofSeconds(20))).isTrue();
    }

    @Test
    void aDiskThatTheProcessHadNoThreadForSaysSoAndIsLeftAlone() {
        diskAnswers.complete(null);

        DiskSlot slot = disks.slots().getFirst();
        await().untilAsserted(() -> assertThat(slot.cause()).contains("unable to create native thread"));
        assertThat(slot.state()).isEqualTo(DiskState.AWAY);
        assertThat(slot.beginOpening(time.nanos() + Duration.ofDays(1).toNanos())).isFalse();
    }

    @Test
    void anOpeningThatHangsIsLeftBehind() {
        await().until(() -> {
            disks.close(Duration.ofMillis(10));
            return true;
        });
    }
}
