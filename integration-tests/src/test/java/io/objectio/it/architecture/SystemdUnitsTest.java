package io.objectio.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped units, by systemd's own judgement where it is installed. S32, S46, S54, R57. */
class SystemdUnitsTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final double MAX_EXPOSURE = 2.5;

    @TempDir
    Path directory;

    private record Said(int exitCode, String text) {}

    private static Said run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Said(process.exitValue(), text);
    }

    /** A copy that names the launchers of this tree, as they are not installed here. */
    private Path copy(String unit) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-analyze")), "systemd-analyze is not installed here");
        for (String other : List.of("objectio.target", unit)) {
            String text = Files.readString(ROOT.resolve("systemd").resolve(other));
            Files.writeString(directory.resolve(other), text.replace("/opt/objectio/bin/", ROOT.resolve("bin") + "/"));
        }
        return directory.resolve(unit);
    }

    @ParameterizedTest
    @ValueSource(strings = {"objectio-osd@.service", "objectio-meta@.service", "objectio-gateway.service", "objectio-repair.service"})
    void areCleanAndExposeLittle(String unit) throws Exception {
        Path copy = copy(unit);
        Said verified = run("systemd-analyze", "verify", copy.toString());
        assertThat(verified.exitCode()).as(verified.text()).isZero();
        assertThat(verified.text().lines().filter(line -> line.contains("objectio"))).isEmpty();

        Said security = run("systemd-analyze", "security", "--offline=true", copy.toString());
        Matcher exposure = Pattern.compile("Overall exposure level for \\S+: ([0-9.]+)").matcher(security.text());
        assertThat(exposure.find()).as(security.text()).isTrue();
        assertThat(Double.parseDouble(exposure.group(1))).isLessThanOrEqualTo(MAX_EXPOSURE);
    }

    /** Whatever else of the store is on that host, or is not. */
    @Test
    void startWithTheHostOnceEnabled() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemctl")), "systemctl is not installed here");
        Path units = Files.createDirectories(directory.resolve("etc/systemd")).resolve("system");
        Trees.copy(ROOT.resolve("systemd"), units);
        String[] all = {"objectio-osd@osd1.service", "objectio-meta@meta1.service", "objectio-gateway.service", "objectio-repair.service"};
        for (String unit : all) {
            Said enabled = run("systemctl", "--root=" + directory, "enable", unit);
            assertThat(enabled.exitCode()).as(enabled.text()).isZero();
        }
        assertThat(units.resolve("multi-user.target.wants").toFile().list()).containsExactlyInAnyOrder(all);
        assertThat(units.resolve("objectio.target.wants").toFile().list()).containsExactlyInAnyOrder(all);
    }

    @Test
    void doNotRestartWhatWillNotGetBetter() throws Exception {
        String never = "RestartPreventExitStatus=" + ExitCode.USAGE.code() + " " + ExitCode.REFUSED.code();
        for (String unit : List.of("objectio-osd@.service", "objectio-meta@.service", "objectio-gateway.service",
                "objectio-repair.service")) {
            assertThat(Files.readString(ROOT.resolve("systemd").resolve(unit))).as(unit).contains(never, "Restart=on-failure");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"osd@", "meta@", "gateway", "repair", "standalone"})
    void doNotDependOnTheHostsTmp(String daemon) throws Exception {
        assertThat(Files.readAllLines(ROOT.resolve("systemd/objectio-" + daemon + ".service")))
                .contains("TemporaryFileSystem=/run/objectio:mode=1777", "Environment=TMPDIR=/run/objectio");
    }
}
