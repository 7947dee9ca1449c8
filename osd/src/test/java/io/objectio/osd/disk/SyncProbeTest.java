package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.ManualTime;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Logs are written past the page cache only on disks that are clearly faster so; what was found for a device holds for all its directories. */
class SyncProbeTest {
    private static final Path FOLDER = Path.of("/d/log");

    private final ManualTime time = new ManualTime();
    private Duration cached = Duration.ZERO;
    private Duration direct = Duration.ZERO;
    private int syncs;

    /** Both ways are asked in turn, after one sync that is not measured. */
    private final DiskIo disk = new ForwardingDiskIo(new FaultyDisk()) {
        @Override
        long before(Call call, Path path) {
            if (call == Call.SYNC) {
                time.advance(syncs++ % 2 == 0 ? direct : cached);
            }
            return 0;
        }

        @Override
        void after(Call call, long before) {}
    };
    private final SyncProbe probe = new SyncProbe(disk, time);

    private SyncMethod choose(int cachedMicros, int directMicros) throws DiskIoException {
        cached = Duration.ofNanos(cachedMicros * 1_000L);
        direct = Duration.ofNanos(directMicros * 1_000L);
        return probe.choose(FOLDER);
    }

    @Test
    void whatIsClearlyFasterIsChosenAndStays() throws DiskIoException {
        disk.createDirectories(FOLDER);

        assertThat(choose(200, 100)).isEqualTo(SyncMethod.DIRECT);
        assertThat(choose(100, 200)).as("the same device").isEqualTo(SyncMethod.DIRECT);
        assertThat(disk.list(FOLDER)).as("left behind").isEmpty();
    }

    @Test
    void theShortestSyncOfEitherWayIsKnownOfItsDeviceAlone() throws DiskIoException {
        disk.createDirectories(FOLDER);
        long device = disk.identify(FOLDER).orElseThrow().device();

        assertThat(choose(2900, 3000)).isEqualTo(SyncMethod.FDATASYNC);

        assertThat(probe.shortestNanos(device)).isEqualTo(2_900_000);
        assertThat(probe.shortestNanos(device + 1)).isZero();
    }

    @Test
    void aLittleFasterIsNotWorthReadingFromTheDiskAgain() throws DiskIoException {
        disk.createDirectories(FOLDER);

        assertThat(choose(110, 100)).isEqualTo(SyncMethod.FDATASYNC);
    }

    @Test
    void aProcessThatStandsStillBeforeTheFirstRoundStillMeasuresOne() throws DiskIoException {
        disk.createDirectories(FOLDER);
        SyncProbe stalled = new SyncProbe(disk, () -> {
            time.advance(Duration.ofSeconds(1));
            return time.nanos();
        });

        assertThat(stalled.choose(FOLDER)).isEqualTo(SyncMethod.FDATASYNC);
    }

    @Test
    void aStartOnASlowDiskDoesNotWaitForAllRounds() throws DiskIoException {
        disk.createDirectories(FOLDER);

        assertThat(choose(30_000, 10_000)).isEqualTo(SyncMethod.DIRECT);
        assertThat(Duration.ofNanos(time.nanos())).isLessThan(Duration.ofMillis(300));
    }
}
