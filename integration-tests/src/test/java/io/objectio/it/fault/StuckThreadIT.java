package io.objectio.it.fault;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import io.objectio.common.net.FreePorts;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A debugger holds one thread of a store, as a bug would. It takes twenty seconds until that is noticed. */
@Tag("long")
class StuckThreadIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Pattern DEBUGGER_PORT = Pattern.compile("dt_socket at address: (\\d+)");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"scheduler", "rpc-0", "s3-io"})
    @DisplayName("R48: the probes of a process with a stuck thread fail, and its log says where the thread stands")
    void probesFailWhileAThreadIsStuck(String name) throws Exception {
        int base = FreePorts.inARow(9);
        try (StandaloneProcess store = StandaloneProcess.startForDebugger(folder.resolve("data"), base + 8, "--port-base", "" + base);
                HttpClient http = HttpClient.newHttpClient()) {
            URI ops = URI.create("http://127.0.0.1:" + (base + 2));
            List<URI> probes = (name.equals("s3-io") ? List.of(ops) : List.of(ops, store.endpoint())).stream()
                    .flatMap(port -> List.of(port.resolve("/health/live"), port.resolve("/health/ready")).stream()).toList();
            ThreadReference thread = thread(base + 8, name);

            thread.suspend();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(store.text()).contains("a thread is stuck", "where it stands"));
            assertThat(store.text()).contains("thread=" + thread.name());
            for (URI probe : probes) {
                HttpResponse<String> answer = get(http, probe);
                assertThat(answer.statusCode()).as("%s", probe).isEqualTo(503);
                assertThat(answer.body()).contains("threads-stuck");
            }

            // The other loop is the one that answers the CLI.
            if (!name.equals("rpc-0")) {
                awaitStatus(store.data(), "The store's process has 1 stuck thread (" + thread.name() + ")");
            }

            thread.resume();
            for (URI probe : probes) {
                await().atMost(PATIENCE).until(() -> get(http, probe).statusCode() == 200);
            }
            assertThat(store.stop()).as(store::text).isZero();
        }
    }

    @Test
    @DisplayName("R48: a leader with a stuck thread ends before an OSD is DOWN, unless the majority needs it")
    void stuckLeaderMakesRoom() throws Exception {
        try (DevClusterProcess cluster = clusterForDebugger(); S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket("photos"));
            String first = cluster.leader();
            thread(debuggerPort(cluster, first), "rpc-0").suspend();

            client.putObject(request -> request.bucket("photos").key("one"), RequestBody.fromString("one"));
            assertThat(log(cluster, first)).contains("halting cause=this leader has a stuck thread").doesNotContain("after=DOWN");

            String second = cluster.leader();
            thread(debuggerPort(cluster, second), "scheduler").suspend();
            await().atMost(PATIENCE).until(() -> log(cluster, second).contains("a thread is stuck"));
            await().during(Duration.ofSeconds(5)).atMost(PATIENCE).until(() -> !log(cluster, second).contains("halting"));
            assertThat(client.getObjectAsBytes(request -> request.bucket("photos").key("one")).asUtf8String()).isEqualTo("one");

            cluster.start(first);
            await().atMost(PATIENCE).until(() -> log(cluster, second).contains("halting"));
        }
    }

    @Test
    @DisplayName("R48: cluster status names daemons with a stuck thread, until it moves again")
    void statusNamesStuckDaemons() throws Exception {
        try (DevClusterProcess cluster = clusterForDebugger()) {
            ThreadReference ofGateway = thread(debuggerPort(cluster, "gateway1"), "s3-io");
            ThreadReference ofRepair = thread(debuggerPort(cluster, "repair1"), "scheduler");
            ofGateway.suspend();
            ofRepair.suspend();
            awaitStatus(cluster.data(), "RED", "gateway1 has 1 stuck thread (s3-io", "repair1 has 1 stuck thread (scheduler)");

            ofGateway.resume();
            ofRepair.resume();
            awaitStatus(cluster.data(), "GREEN");
        }
    }

    private DevClusterProcess clusterForDebugger() throws Exception {
        return DevClusterProcess.startAsUsersDo(folder.resolve("cluster"), 1, "--osd", "3",
                "--jvm-options=-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback.xml"
                        + " -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0");
    }

    private static void awaitStatus(Path data, String... words) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(OperatorCli.run(data, "cluster", "status").out()).contains(words));
    }

    private static String log(DevClusterProcess cluster, String node) throws Exception {
        return Files.readString(cluster.data().resolve(node).resolve("log"));
    }

    private static int debuggerPort(DevClusterProcess cluster, String node) throws Exception {
        return Integer.parseInt(DEBUGGER_PORT.matcher(log(cluster, node)).results().findFirst().orElseThrow().group(1));
    }

    private static HttpResponse<String> get(HttpClient http, URI probe) throws Exception {
        return http.send(HttpRequest.newBuilder(probe).timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static ThreadReference thread(int port, String name) throws Exception {
        AttachingConnector socket = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.SocketAttach")).findFirst().orElseThrow();
        Map<String, Connector.Argument> arguments = socket.defaultArguments();
        requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
        return socket.attach(arguments).allThreads().stream().filter(one -> one.name().startsWith(name)).findFirst().orElseThrow();
    }
}
