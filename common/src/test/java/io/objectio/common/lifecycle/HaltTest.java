package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.exit.ExitCode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HaltTest {
    /** What the JVM says among its last work, which includes the class archive, if it is asked to. */
    private static final String LAST_WORDS = "-Xlog:gc+exit";

    private record End(int code, String output) {}

    static final class Faulty {
        private Faulty() {}

        static void main() { new HaltingFaultHandler().fault("two and two are five", new AssertionError()); }
    }

    static final class HaltedByTheJvm {
        private HaltedByTheJvm() {}

        static void main() { Runtime.getRuntime().halt(1); }
    }

    @Test
    void afterAFaultNoThreadServesWhileTheJvmDoesItsLastWork() throws Exception {
        End end = run(Faulty.class);

        assertThat(run(HaltedByTheJvm.class).output()).contains("[gc,exit]");
        assertThat(end.output()).doesNotContain("[gc,exit]");
        assertThat(end.code()).isEqualTo(ExitCode.FAILED.code());
    }

    private static End run(Class<?> main) throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), LAST_WORDS, "-cp",
                System.getProperty("java.class.path"), main.getName()).redirectErrorStream(true).start();
        try {
            String output = process.inputReader().readAllAsString();
            return new End(process.onExit().get(30, TimeUnit.SECONDS).exitValue(), output);
        } finally {
            process.destroyForcibly();
        }
    }
}
