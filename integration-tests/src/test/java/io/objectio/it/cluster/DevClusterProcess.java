package io.objectio.it.cluster;

import io.objectio.common.config.ConfigException;
import io.objectio.common.config.Credentials;
import io.objectio.common.config.CredentialsFile;
import io.objectio.common.time.Ticker;
import io.objectio.standalone.dev.DevClusterCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import software.amazon.awssdk.services.s3.S3Client;

/** {@code objectio dev-cluster} as a user starts it: every daemon a JVM of its own. */
public final class DevClusterProcess implements AutoCloseable {
    private static final Pattern LEADER = Pattern.compile("Leader: {5}(meta\\d) \\(term: \\d+\\)");
    private static final long START_SECONDS = 120;
    private static final long STOP_SECONDS = 120;
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    /** What a cluster's ports span; their last digits are 0 to 3, so that another one fits in five further up. */
    private static final int PORTS = 400;
    private static final int FIRST_PORT = 30_000;
    private static final int PLACES = 12;
    private static final AtomicInteger NEXT_PLACE = new AtomicInteger();

    private final Process process;
    private final Path data;
    private final int gateways;
    private final int portBase;
    private final List<String> output = Collections.synchronizedList(new ArrayList<>());
    private final List<URI> endpoints = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch readyOrEnded = new CountDownLatch(1);

    private DevClusterProcess(Path data, int gateways, int portBase, List<String> arguments) throws IOException, InterruptedException {
        this.data = data;
        this.gateways = gateways;
        this.portBase = portBase;
        List<String> command = new ArrayList<>(List.of(JAVA.toString()));
        command.addAll(StandaloneProcess.FLAGS);
        command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(StoreClasses.arguments(JAVA, StandaloneProcess.FLAGS));
        command.addAll(List.of("dev-cluster", "--data", data.toString(), "--gateways", Integer.toString(gateways)));
        command.addAll(arguments);
        this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Thread.ofPlatform().daemon().name("dev-cluster-output").start(this::readOutput);
    }

    /** Starts a small one, whose JVMs compile as little as they can, and returns when all its nodes are ready. */
    public static DevClusterProcess start(Path data, int gateways, String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("--jvm-options", "-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "
                + "-Dlogback.configurationFile=logback.xml " + String.join(" ", BufferLeaks.FLAGS) + " "
                + String.join(" ", StoreClasses.archiveFlags(JAVA, StandaloneProcess.FLAGS))));
        all.addAll(List.of(arguments));
        return startAsUsersDo(data, gateways, all.toArray(String[]::new));
    }

    /** With the JVMs that it chooses itself. */
    public static DevClusterProcess startAsUsersDo(Path data, int gateways, String... arguments) throws IOException, InterruptedException {
        int portBase = freePorts();
        List<String> all = new ArrayList<>(List.of("--port-base", Integer.toString(portBase)));
        all.addAll(List.of(arguments));
        DevClusterProcess started = new DevClusterProcess(data, gateways, portBase, all);
        if (!started.readyOrEnded.await(START_SECONDS, TimeUnit.SECONDS) || started.endpoints.size() < gateways) {
            started.close();
            throw new IOException("the cluster is not ready:\n" + started.text());
        }
        return started;
    }

    private void readOutput() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.add(line);
                if (line.startsWith("READY ")) {
                    endpoints.add(URI.create(line.substring("READY ".length()).strip()));
                    if (endpoints.size() == gateways) {
                        readyOrEnded.countDown();
                    }
                }
            }
        } catch (IOException e) {
            output.add("reading the output failed: " + e);
        } finally {
            readyOrEnded.countDown();
        }
    }

    public Path data() { return data; }

    /** All lines that it has printed so far. */
    public String text() {
        synchronized (output) {
            return String.join("\n", output);
        }
    }

    /** Of the gateways. */
    public List<URI> endpoints() { return List.copyOf(endpoints); }

    /** The default client of the AWS SDK for one of the gateways, counted from 0. */
    public S3Client client(int gateway) throws IOException {
        return client(endpoints.get(gateway));
    }

    /** For what stands before the gateways. */
    public S3Client client(URI endpoint) throws IOException {
        Credentials keys = keys();
        return Clients.aws(endpoint, Optional.empty(), keys.accessKey(), keys.secretKey(), Duration.ofSeconds(60));
    }

    /** One that asks each thing once. */
    public S3Client clientWithoutRetries(int gateway) throws IOException {
        return clientWithoutRetries(endpoints.get(gateway));
    }

    /** The same, for what stands before the gateways. */
    public S3Client clientWithoutRetries(URI endpoint) throws IOException {
        Credentials keys = keys();
        return Clients.once(endpoint, keys.accessKey(), keys.secretKey(), Duration.ofSeconds(60));
    }

    private Credentials keys() throws IOException {
        try {
            return CredentialsFile.read(data.resolve(CredentialsFile.NAME)).orElseThrow();
        } catch (ConfigException e) {
            throw new IOException(e);
        }
    }

    public void kill(String node) { tell("kill", node); }

    public void start(String node) { tell("start", node); }

    /** The metadata node goes on alone. */
    public void startAlone(String node) { tell("start", node, "--bootstrap-single"); }

    /** Which metadata node has the latest log, as an operator is told when all are lost. */
    public String latestMetadata() {
        OperatorCli.Result result = OperatorCli.run(data, "meta", "recover", "--dry-run", "--timeout", "1s", "-o", "json");
        Matcher take = Pattern.compile("\"take\" *: *\"(meta\\d)\"").matcher(result.out());
        if (!take.find()) {
            throw new IllegalStateException("nobody is named:\n" + result.out() + result.err());
        }
        return take.group(1);
    }

    /** SIGCONT: it goes on where it was, and knows nothing of what happened meanwhile. */
    public void wake(String node) {
        onProcess(node, "kill", "-CONT");
    }

    /** SIGSTOP: its connections stay open and nothing answers, as with a host that lost its power. */
    public void silence(String node) {
        onProcess(node, "kill", "-STOP");
    }

    /** Its soft limit from now on; what it has open stays so. */
    public void limitOpenFiles(String node, long most) {
        onProcess(node, "prlimit", "--nofile=" + most + ":", "--pid");
    }

    /** Runs a command whose last word is the node's pid. */
    private void onProcess(String node, String... words) {
        try {
            List<String> command = new ArrayList<>(List.of(words));
            command.add(Files.readString(data.resolve(node).resolve("process"), StandardCharsets.UTF_8).split(" ", -1)[0]);
            Process process = new ProcessBuilder(command).inheritIO().start();
            if (process.waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " ended with " + process.exitValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What {@code meta status} prints. */
    public String metaStatus() {
        OperatorCli.Result result = OperatorCli.run(data, "meta", "status");
        return result.out() + result.err();
    }

    public String leader() {
        String[] found = new String[1];
        await("a leader", () -> {
            Matcher matcher = LEADER.matcher(metaStatus());
            if (matcher.find()) {
                found[0] = matcher.group(1);
                return true;
            }
            return false;
        });
        return found[0];
    }

    /** Until the metadata node follows and lacks nothing. */
    public void awaitCaughtUp(String node) {
        await(node + " is back, and lacks nothing", () -> metaStatus().lines().anyMatch(line -> line.matches(
                node + " +(Leader +Healthy +[0-9,]+ +-|Follower +Healthy +[0-9,]+ +[0-9]{1,2}) *")));
    }

    /** Until no shard is missing: the next loss is a first one again. */
    public void awaitWhole() {
        await("all shards are there", () -> OperatorCli.run(data, "cluster", "status").out()
                .contains(" full, 0 short of 1, 0 short of 2, 0 lost"));
    }

    /** Until its health says so. */
    public void awaitReady(String node) {
        await(node + " is ready", () -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), opsPort(node))) {
                socket.getOutputStream().write("GET /health/ready HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).endsWith(" 200");
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** The text of all its metrics. */
    public String metrics(String node) throws IOException, InterruptedException {
        return StoreNumbers.metricsAt(opsPort(node));
    }

    private int opsPort(String node) {
        int role = node.startsWith("meta") ? 100 : node.startsWith("osd") ? 200 : node.startsWith("repair") ? 300 : 0;
        int instance = Integer.parseInt(node.replaceAll("\\D", ""));
        return portBase + role + 10 * (instance - 1) + 2;
    }

    private void await(String what, BooleanSupplier condition) {
        long end = Ticker.system().nanos() + Duration.ofSeconds(START_SECONDS).toNanos();
        while (!condition.getAsBoolean()) {
            if (Ticker.system().nanos() > end) {
                throw new IllegalStateException("not within " + START_SECONDS + " s: " + what + "\n" + metaStatus() + "\n" + text());
            }
            LockSupport.parkNanos(200_000_000);
        }
    }

    /** {@code dev-cluster} with these words, as another process would say it: kill, stop, start, cut, slow, mend. */
    public void tell(String... words) {
        int exit = new CommandLine(new DevClusterCommand())
                .execute(Stream.concat(Stream.of(words), Stream.of("--data", data.toString())).toArray(String[]::new));
        if (exit != 0) {
            throw new IllegalStateException("dev-cluster " + String.join(" ", words) + " ended with " + exit);
        }
    }

    /** SIGTERM; returns the exit code. */
    public int stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("still running after " + STOP_SECONDS + " s:\n" + text());
        }
        return process.exitValue();
    }

    /** Ends it if it runs, and with it all its nodes; fails if one of them has leaked buffers. */
    @Override
    public void close() {
        try {
            if (process.isAlive()) {
                stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
        }
        assertNoLeaks();
    }

    private void assertNoLeaks() {
        try (Stream<Path> nodes = Files.list(data)) {
            for (Path log : nodes.map(node -> node.resolve("log")).filter(Files::isRegularFile).toList()) {
                BufferLeaks.assertNone(log.toString(), Files.readString(log, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Below the ports that the system hands out, and above those of {@link io.objectio.common.net.FreePorts}; two clusters never share one. */
    private static int freePorts() throws IOException {
        for (int tries = 0; tries < PLACES; tries++) {
            int place = Math.floorMod(ProcessHandle.current().pid() * 7 + NEXT_PLACE.getAndIncrement(), PLACES);
            int base = FIRST_PORT + place / 2 * PORTS + place % 2 * 5;
            if (free(base + 1, 0, 2, 10, 12, 101, 102, 103, 111, 112, 113, 121, 122, 123, 200, 202, 210, 212, 220, 222, 302)) {
                return base;
            }
        }
        throw new IOException("no free range of ports");
    }

    private static boolean free(int base, int... offsets) {
        for (int offset : offsets) {
            try (ServerSocket socket = new ServerSocket(base - 1 + offset)) {
                if (!socket.isBound()) {
                    return false;
                }
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }
}
