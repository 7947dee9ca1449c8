package io.objectio.repair.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.config.ByteRate;
import io.objectio.common.config.ByteSize;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RepairConfigTest {
    @Test
    void reportsMayNotBeSoRareThatLeasesEnd() {
        assertThat(pollingEvery(5).poll()).hasSeconds(5);
        assertThatThrownBy(() -> pollingEvery(30)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("poll=30s is too long, at most 5s");
    }

    private static RepairConfig pollingEvery(int seconds) {
        return new RepairConfig(1, 1, 1, 1, new ByteSize(1), new ByteRate(0), new ByteRate(0), Duration.ofMinutes(1),
                Duration.ofSeconds(seconds));
    }
}
