package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.exit.ExitCode;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DaemonProcessTest {
    /** Its start waits for a node that never comes. */
    static final class Lonely {
        private Lonely() {}

        static void main() {
            DaemonProcess.run("lonely", () -> {
                System.out.println("waiting");
                while (true) {
                    DaemonProcess.throwIfStopping();
                }
            });
        }
    }

    @Test
    void startThatWaitsForOthersEndsAtASignalWithZero() throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), Lonely.class.getName()).redirectErrorStream(true).start();
        try (BufferedReader out = process.inputReader()) {
            assertThat(out.lines().anyMatch("waiting"::equals)).isTrue();
            process.toHandle().destroy();

            assertThat(process.onExit().get(30, TimeUnit.SECONDS).exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void saysWhatToDoAboutANoexecFolder() {
        Error unmapped = new UnsatisfiedLinkError("/tmp/librocksdbjni1.so: failed to map segment from shared object");

        assertThat(DaemonProcess.noexecAdvice(new StartRefused(ExitCode.FAILED, "no metadata", unmapped))).contains("noexec", "TMPDIR");
        assertThat(DaemonProcess.noexecAdvice(new UnsatisfiedLinkError("no isal"))).isEmpty();
    }
}
