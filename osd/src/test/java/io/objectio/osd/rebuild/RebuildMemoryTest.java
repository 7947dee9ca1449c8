package io.objectio.osd.rebuild;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Places and bytes of rebuilds come back exactly once. */
class RebuildMemoryTest {
    private final RebuildMemory memory = new RebuildMemory(8 << 20, 1);

    @Test
    void rebuildThatWaitsForItsSyncsLetsOneOtherWork() throws Exception {
        RebuildMemory.Lease syncing = memory.lease(6 << 20, Duration.ZERO);
        syncing.onlyWrites(1 << 20);
        try (RebuildMemory.Lease _ = memory.lease(6 << 20, Duration.ZERO)) {
            assertThat(memory.inUse()).isEqualTo(7 << 20);
            syncing.close();
            assertThatThrownBy(() -> memory.lease(1, Duration.ZERO)).isInstanceOf(TimeoutException.class);
        }
        assertThat(memory.inUse()).isZero();
    }
}
