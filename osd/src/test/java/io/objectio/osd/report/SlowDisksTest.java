package io.objectio.osd.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.service.MemoryStore;
import io.objectio.protocol.meta.DiskPace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SlowDisksTest {
    private static final DiskPace PEERS = new DiskPace(8_000, 20_000);

    private final MemoryStore store = new MemoryStore(new DiskId(0, 1), new OsdId("osd1"), Path.of("/d"));
    private final SlowDisks slow = new SlowDisks(SlowLimits.DEFAULT);

    private DiskState after(int looks, DiskPace own, DiskPace peers) {
        store.pace = own;
        for (int i = 0; i < looks; i++) {
            slow.look(List.of(store), peers);
        }
        return store.state;
    }

    @Test
    @DisplayName("A disk that is ten times slower than its peers for three heartbeats is SUSPECT, by reads or by syncs")
    void isSuspectAfterThreeLooks() {
        assertThat(after(2, new DiskPace(90_000, 20_000), PEERS)).isEqualTo(DiskState.HEALTHY);
        assertThat(after(1, new DiskPace(90_000, 20_000), PEERS)).isEqualTo(DiskState.SUSPECT);
        assertThat(store.stateCause).isEqualTo("slow: reads take 90.0 ms and syncs 20.0 ms, of the others 8.0 and 20.0");

        MemoryStore other = new MemoryStore(new DiskId(0, 2), new OsdId("osd1"), Path.of("/e"));
        other.pace = new DiskPace(0, 201_000);
        for (int i = 0; i < 3; i++) {
            slow.look(List.of(store, other), PEERS);
        }
        assertThat(other.state).isEqualTo(DiskState.SUSPECT);
    }

    @Test
    @DisplayName("Once SUSPECT it stays so until it has kept up for twenty heartbeats: one at the edge does not come and go")
    void doesNotComeAndGo() {
        after(3, new DiskPace(90_000, 20_000), PEERS);
        for (int i = 0; i < 10; i++) {
            assertThat(after(19, new DiskPace(30_000, 20_000), PEERS)).isEqualTo(DiskState.SUSPECT);
            assertThat(after(1, new DiskPace(60_000, 20_000), PEERS)).as("above half of the limit").isEqualTo(DiskState.SUSPECT);
        }
        assertThat(after(20, new DiskPace(30_000, 20_000), PEERS)).isEqualTo(DiskState.HEALTHY);
        for (int i = 0; i < 10; i++) {
            after(2, new DiskPace(90_000, 20_000), PEERS);
            assertThat(after(1, new DiskPace(30_000, 20_000), PEERS)).as("not three in a row").isEqualTo(DiskState.HEALTHY);
        }
    }

    @Test
    @DisplayName("A disk that is slow whenever it has work is not called HEALTHY in each pause: its wait doubles up to an hour, and is forgiven after one")
    void eachRelapseDoublesTheWait() {
        for (int wait : List.of(20, 40, 80, 160, 320, 640, 1280, 1280)) {
            after(3, new DiskPace(90_000, 20_000), PEERS);
            assertThat(after(wait - 1, DiskPace.UNKNOWN, PEERS)).isEqualTo(DiskState.SUSPECT);
            assertThat(after(1, DiskPace.UNKNOWN, PEERS)).isEqualTo(DiskState.HEALTHY);
        }

        after(1280, PEERS, PEERS);

        assertThat(after(3, new DiskPace(90_000, 20_000), PEERS)).isEqualTo(DiskState.SUSPECT);
        assertThat(after(20, PEERS, PEERS)).isEqualTo(DiskState.HEALTHY);
    }

    @Test
    void isNotSlowWhereNobodyKnowsBetterOrMinds() {
        assertThat(after(5, new DiskPace(90_000, 900_000), DiskPace.UNKNOWN)).as("too few peers").isEqualTo(DiskState.HEALTHY);
        assertThat(after(5, DiskPace.UNKNOWN, PEERS)).as("nothing was done").isEqualTo(DiskState.HEALTHY);
        assertThat(after(5, new DiskPace(49_000, 49_000), new DiskPace(100, 100))).as("below the floor").isEqualTo(DiskState.HEALTHY);
    }

    @Test
    void aDiskThatWasOpenedAnewIsJudgedAnew() {
        after(3, new DiskPace(90_000, 20_000), PEERS);
        slow.look(List.of(), PEERS);
        store.state = DiskState.HEALTHY;
        assertThat(after(2, new DiskPace(90_000, 20_000), PEERS)).isEqualTo(DiskState.HEALTHY);
    }

    @Test
    void refusesLimitsThatWouldSuspectEveryDisk() {
        assertThatThrownBy(() -> new SlowLimits(1, Duration.ofMillis(50))).hasMessageContaining("factor of 2 or more");
    }
}
