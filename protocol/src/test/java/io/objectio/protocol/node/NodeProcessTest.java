package io.objectio.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.config.ClusterConfig;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.ClusterId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.ClusterAuthority;
import io.objectio.common.tls.NodeName;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProcessTest {
    @Test
    void aHostThatBootsWithItsClockYearsBehindEndsSoThatItsUnitTriesAgain(@TempDir Path directory) throws Exception {
        ClusterId cluster = new ClusterId(1, 2);
        ClusterAuthority authority = new ClusterAuthority(directory.resolve("ca.pem"),
                () -> Clock.system().now().plus(Duration.ofDays(1000)),
                RandomSource.secure());
        Path secret = Files.setPosixFilePermissions(Files.writeString(directory.resolve("secret"), "the cluster's"),
                PosixFilePermissions.fromString("rw-------"));
        Path own = Files.writeString(directory.resolve("osd1.pem"), authority.newNode(new NodeName(cluster, "osd", "osd1")));
        Path ca = Files.writeString(directory.resolve("ca.crt"), authority.certificate());
        ClusterConfig config = new ClusterConfig(cluster.toString(), secret.toString(), own.toString(), ca.toString(), true,
                List.of("127.0.0.1:1"));

        assertThatThrownBy(() -> NodeProcess.start(config, RpcPeer.Role.OSD, "osd1", 1, _ -> "")).hasMessageContaining("Correct the clock")
                .isInstanceOfSatisfying(StartRefused.class, refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.FAILED));
    }
}
