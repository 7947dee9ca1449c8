package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskRefused.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lock of a real disk, as the kernel shows it to other processes. */
class DiskLockTest {
    private final DiskIo io = new FileDiskIo();

    @TempDir
    Path root;

    @Test
    @DisplayName("S15: a disk stays locked when its own process has tried to open it a second time")
    void outlastsARefusedOpening() throws Exception {
        new DiskFormatter(io, new ManualTime(), RandomSource.seeded(1)).format(root, new ClusterId(1, 2), new OsdId("osd1"),
                Incarnation.of(1, 1));
        try (SuperblockStore _ = SuperblockStore.open(io, root)) {
            assertThatThrownBy(() -> SuperblockStore.open(io, root)).isInstanceOfSatisfying(DiskRefused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(Reason.IN_USE));
            assertThat(locks()).isNotEmpty();
        }
        assertThat(locks()).isEmpty();
    }

    private List<String> locks() throws IOException {
        long inode = FileDiskIo.identityOf(root.resolve(SuperblockStore.FILE_A)).inode();
        return Files.readAllLines(Path.of("/proc/locks")).stream().filter(line -> line.endsWith(":" + inode + " 0 EOF")).toList();
    }
}
