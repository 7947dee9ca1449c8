package io.objectio.it.cluster;

import io.objectio.common.net.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code objectio standalone} in a JVM of its own, as a user starts it, on ports that are free. */
public final class StandaloneProcess implements AutoCloseable {
    private static final long START_SECONDS = 120;
    private static final long STOP_SECONDS = 60;
    /** From the base on; the last four are used with five metadata members only. */
    private static final int PORTS = 8;
    static final List<String> FLAGS = List.of("--enable-native-access=ALL-UNNAMED", "--add-modules", "jdk.incubator.vector",
            "--sun-misc-unsafe-memory-access=allow", "-XX:+ExitOnOutOfMemoryError", "-Xmx512m", "-Dlogback.configurationFile=logback.xml");
    private static final String SHORT_LIFE = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -ea:io.objectio...";
    /**
     * More flags for the store's JVM, divided by spaces. Most stores here live for seconds, in which the optimizing compiler and the measuring of
     * codecs would take more of the CPU than the test; what measures sets both properties to what users have. With assertions on, messages within
     * the process go through their bytes.
     */
    private static final String MORE_FLAGS = System.getProperty("objectio.it.jvm", SHORT_LIFE);
    /** Java's ciphers are fast in the optimizing compiler alone, so it gets what runs as often as they do. */
    private static final String CIPHERS_ONLY = "-ea:io.objectio... -XX:+UseSerialGC -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000"
            + " -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000";
    private static final String CODEC = System.getProperty("objectio.it.codec", "swar");

    private final Process process;
    private final Path data;
    private final List<String> output = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch readyOrEnded = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Map<String, CompletableFuture<Void>> expected = new ConcurrentHashMap<>();
    private volatile String endpoint = "";

    private StandaloneProcess(Path data, String moreFlags, String codec, List<String> arguments) throws IOException, InterruptedException {
        this.data = data;
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(FLAGS);
        command.addAll(BufferLeaks.FLAGS);
        command.addAll(Stream.of(moreFlags.split(" ")).filter(flag -> !flag.isEmpty()).toList());
        command.addAll(StoreClasses.arguments(java, FLAGS));
        command.addAll(List.of("standalone", "--data", data.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("OBJECTIO_STANDALONE_CODEC_BACKEND", codec);
        this.process = builder.start();
        Thread.ofPlatform().daemon().name("standalone-output").start(this::readOutput);
    }

    /** Starts and returns when the process has ended or has said READY. */
    public static StandaloneProcess launch(Path data, String... arguments) throws IOException, InterruptedException {
        return ready(begin(data, arguments));
    }

    private static StandaloneProcess ready(StandaloneProcess started) throws IOException, InterruptedException {
        if (!started.readyWithin(Duration.ofSeconds(START_SECONDS))) {
            started.kill();
            throw new IOException("not READY after " + START_SECONDS + " s:\n" + started.text());
        }
        return started;
    }

    /** Starts and returns at once. */
    public static StandaloneProcess begin(Path data, String... arguments) throws IOException, InterruptedException {
        boolean ciphers = MORE_FLAGS.equals(SHORT_LIFE) && List.of(arguments).contains("--tls");
        return new StandaloneProcess(data, ciphers ? CIPHERS_ONLY : MORE_FLAGS, CODEC, withPorts(arguments));
    }

    private static List<String> withPorts(String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        if (!all.contains("--listen")) {
            all.addAll(List.of("--listen", "127.0.0.1:0"));
        }
        if (!all.contains("--port-base")) {
            all.addAll(List.of("--port-base", Integer.toString(FreePorts.inARow(PORTS))));
        }
        return all;
    }

    /** Waits so long at most until the process has said READY or has ended; whether it has. */
    public boolean readyWithin(Duration time) throws InterruptedException {
        return readyOrEnded.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts a store that is expected to serve. */
    public static StandaloneProcess start(Path data, String... arguments) throws IOException, InterruptedException {
        return serving(launch(data, arguments));
    }

    /** The same with the compiler and the codec that users have. */
    public static StandaloneProcess startAsUsersDo(Path data, String... arguments) throws IOException, InterruptedException {
        return serving(ready(new StandaloneProcess(data, "", "auto", withPorts(arguments))));
    }

    /** The same with a port on loopback for a debugger. */
    public static StandaloneProcess startForDebugger(Path data, int port, String... arguments) throws IOException, InterruptedException {
        String agent = " -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
        return serving(ready(new StandaloneProcess(data, MORE_FLAGS + agent, CODEC, withPorts(arguments))));
    }

    private static StandaloneProcess serving(StandaloneProcess started) throws IOException, InterruptedException {
        if (started.endpoint.isEmpty()) {
            throw new IOException("the store ended with exit code " + started.exitCode() + ":\n" + started.text());
        }
        return started;
    }

    public URI endpoint() { return URI.create(endpoint); }

    public boolean ready() { return !endpoint.isEmpty(); }

    public Path data() { return data; }

    public String accessKey() throws IOException { return credential("access_key"); }

    public String secretKey() throws IOException { return credential("secret_key"); }

    public String credential(String name) throws IOException {
        return find(name).orElseThrow(() -> new IOException("credentials.json has no " + name));
    }

    /** What clients have to trust; empty over plain http. */
    public Optional<Path> caFile() throws IOException {
        return find("ca_file").map(Path::of);
    }

    private Optional<String> find(String name) throws IOException {
        Matcher matcher = Pattern.compile("\"" + name + "\"\\s*:\\s*\"([^\"]*)\"")
                .matcher(Files.readString(data.resolve("credentials.json")));
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** All lines that it has printed so far, on stdout and stderr. */
    public String text() {
        synchronized (output) {
            return String.join("\n", output);
        }
    }

    /** Completes with the next line that has these words. */
    public CompletableFuture<Void> says(String words) {
        return expected.computeIfAbsent(words, _ -> new CompletableFuture<>());
    }

    public long pid() { return process.pid(); }

    /** SIGSTOP: from here on it does and says nothing, as a machine without power. */
    public void freeze() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** Sends the signal of this name. */
    public void signal(String name) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid())).inheritIO().start();
        if (kill.waitFor() != 0) {
            throw new IOException("signal " + name + " did not reach process " + pid());
        }
    }

    /** SIGKILL: nothing is flushed, nothing is closed. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
        ended.await();
    }

    /** SIGTERM; returns the exit code. */
    public int stop() throws InterruptedException {
        // Process.destroy would close its output, too.
        process.toHandle().destroy();
        return exitCode();
    }

    /** Waits so long at most until the process has ended; whether it has. */
    public boolean endsWithin(Duration time) throws InterruptedException {
        return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    public int exitCode() throws InterruptedException {
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("still running after " + STOP_SECONDS + " s:\n" + text());
        }
        ended.await();
        return process.exitValue();
    }

    /** Ends it if it runs; fails if it has leaked buffers. */
    @Override
    public void close() {
        try {
            if (process.isAlive()) {
                kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the store was being killed", e);
        }
        BufferLeaks.assertNone("the store", text());
    }

    /** Directories named disk1 to diskN under the folder, joined by commas as --disks wants them. */
    public static String diskList(Path folder, int count) {
        return String.join(",", Stream.iterate(1, n -> n + 1).limit(count).map(n -> folder.resolve("disk" + n).toString()).toList());
    }

    private void readOutput() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.add(line);
                expected.keySet().stream().filter(line::contains).forEach(words -> expected.remove(words).complete(null));
                if (line.startsWith("READY ")) {
                    endpoint = line.substring("READY ".length()).strip();
                    readyOrEnded.countDown();
                }
            }
        } catch (IOException e) {
            output.add("reading the output failed: " + e);
        } finally {
            readyOrEnded.countDown();
            ended.countDown();
        }
    }
}
