package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.time.RandomSource;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DiskProbeTest {
    private static final Path ROOT = Path.of("/disk");

    private final FaultyDisk disk = new FaultyDisk();

    @BeforeEach
    void makeRoot() throws DiskIoException { disk.createDirectories(ROOT); }

    @AfterEach
    void nothingStaysOpen() { disk.assertNothingOpen(); }

    @Test
    @DisplayName("S5, R49: a probe draws one secure number, not one for each byte, and leaves no file")
    void isCheapEnoughForEverySecond() throws DiskIoException {
        AtomicLong draws = new AtomicLong();

        new DiskProbe(disk, draws::incrementAndGet).run(ROOT);

        assertThat(draws).hasValue(1);
        assertThat(disk.names(ROOT)).isEmpty();
    }

    @Test
    @DisplayName("S5: a disk that garbles what it is given fails the probe, though the page cache has the right bytes")
    void readsWhatTheDiskHas() {
        DiskIo garbling = new ForwardingDiskIo(disk) {
            @Override
            long before(Call call, Path path) throws DiskIoException {
                if (call == Call.READ) {
                    disk.rotBeneathTheCache(path, 70_000);
                }
                return 0;
            }

            @Override
            void after(Call call, long before) {}
        };

        assertThatThrownBy(() -> new DiskProbe(garbling, RandomSource.seeded(1)).run(ROOT)).isInstanceOf(DiskIoException.class)
                .hasMessageContaining("other bytes are read than were written");
    }
}
