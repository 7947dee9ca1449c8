package io.objectio.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.config.ConfigLoader;
import io.objectio.common.config.Loaded;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepairDaemonConfigTest {
    @Test
    void theShippedFileHasEveryKeyAtItsDefault() throws Exception {
        Path file = Path.of("..", "conf", "repair.toml");
        Loaded<RepairDaemonConfig> loaded = new ConfigLoader<>(RepairDaemonConfig.DEFAULT, "").load(Optional.of(file), Map.of(), Map.of());

        assertThat(loaded.config()).isEqualTo(RepairDaemonConfig.DEFAULT);
        assertThat(loaded.origins().values()).allSatisfy(origin -> assertThat(origin).startsWith(file + ":"));
    }

    @Test
    void namesEverythingThatMustBeSaidAtOnce() {
        assertThatThrownBy(() -> RepairMain.COMMAND.read(Map.of())).isInstanceOfSatisfying(StartRefused.class,
                refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE)).hasMessageContaining("'name'")
                .hasMessageContaining("'cluster.id'").hasMessageContaining("'cluster.secret_key_file'")
                .hasMessageContaining("'cluster.meta'");
    }
}
