package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.config.ConfigLoader;
import io.objectio.common.config.Loaded;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MetaDaemonConfigTest {
    @Test
    void theShippedFileHasEveryKeyAtItsDefault() throws Exception {
        Path file = Path.of("..", "conf", "meta.toml");
        Loaded<MetaDaemonConfig> loaded = new ConfigLoader<>(MetaDaemonConfig.DEFAULT, "").load(Optional.of(file), Map.of(), Map.of());

        assertThat(loaded.config()).isEqualTo(MetaDaemonConfig.DEFAULT);
        assertThat(loaded.origins().values()).allSatisfy(origin -> assertThat(origin).startsWith(file + ":"));
    }

    @Test
    void namesEverythingThatMustBeSaidAtOnce() {
        assertThatThrownBy(() -> MetaMain.COMMAND.read(Map.of())).isInstanceOfSatisfying(StartRefused.class,
                refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE)).hasMessageContaining("'node_id'")
                .hasMessageContaining("'cluster.id'").hasMessageContaining("'cluster.secret_key_file'")
                .hasMessageContaining("'cluster.meta'");
    }

    @Test
    @DisplayName("A config that names its own node as the one to join is refused with that reason")
    void refusesToJoinItself() {
        assertThatThrownBy(
                () -> MetaMain.COMMAND.read(Map.of(), "--node-id", "2", "--advertise", "10.0.0.2:9101", "--join", "10.0.0.2:9101"))
                .isInstanceOfSatisfying(StartRefused.class, refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE))
                .hasMessageContaining("'join' names this node itself, 10.0.0.2:9101");
    }

    @Test
    void refusesALeaseThatGatewaysDoNotRenewInTime() {
        assertThatThrownBy(() -> MetaMain.COMMAND.read(Map.of(), "--session-lease", "5s"))
                .hasMessageContaining("'session_lease' is below 30s");
    }
}
