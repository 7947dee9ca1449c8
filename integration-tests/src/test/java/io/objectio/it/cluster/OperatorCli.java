package io.objectio.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.cli.CliMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code objectio-cli}: within the test's own JVM, as starting one costs more than most commands, or as a process. */
public final class OperatorCli {
    private OperatorCli() {}

    /** What it printed and how it ended. */
    public record Result(int exitCode, String out, String err) {}

    /**
     * Whether {@code verify --full} finds nothing, for who waits for that. Fails at a damaged or absent shard that the store did not know of: verify gives
     * those to repair, so waiting would end well whatever the store had overlooked.
     */
    public static boolean verifies(Path data) {
        Result verify = run(data, "verify", "--full");
        assertThat(verify.out()).doesNotContainPattern(": (CORRUPT|MISSING\n)");
        return verify.exitCode() == 0;
    }

    public static Result run(StandaloneProcess store, String... arguments) { return run(store.data(), arguments); }

    public static Result run(Path data, String... arguments) {
        List<String> words = new ArrayList<>(List.of("--data", data.toString()));
        words.addAll(List.of(arguments));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = CliMain.run(new PrintWriter(out), new PrintWriter(err), false, words.toArray(String[]::new));
        return new Result(exit, out.toString(), err.toString());
    }

    /** In a JVM of its own, as an operator runs it. */
    public static Result process(Path data, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp",
                        System.getProperty("java.class.path"), "io.objectio.cli.CliMain", "--data", data.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).start();
        CompletableFuture<String> err = CompletableFuture.supplyAsync(() -> read(process.getErrorStream()));
        String out = read(process.getInputStream());
        return new Result(process.waitFor(), out, err.join());
    }

    private static String read(java.io.InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
