package io.objectio.it.fault;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import io.objectio.common.net.FreePorts;
import io.objectio.it.cluster.StandaloneProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A debugger holds one thread of a store, as a bug would. Each case waits for half a minute. */
@Tag("long")
class StuckThreadIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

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
            ThreadReference thread = attach(base + 8).allThreads().stream().filter(one -> one.name().startsWith(name)).findFirst()
                    .orElseThrow();

            thread.suspend();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(store.text()).contains("a thread is stuck", "where it stands"));
            assertThat(store.text()).contains("thread=" + thread.name());
            for (URI probe : probes) {
                HttpResponse<String> answer = get(http, probe);
                assertThat(answer.statusCode()).as("%s", probe).isEqualTo(503);
                assertThat(answer.body()).contains("threads-stuck");
            }

            thread.resume();
            for (URI probe : probes) {
                await().atMost(PATIENCE).until(() -> get(http, probe).statusCode() == 200);
            }
            assertThat(store.stop()).as(store::text).isZero();
        }
    }

    private static HttpResponse<String> get(HttpClient http, URI probe) throws Exception {
        return http.send(HttpRequest.newBuilder(probe).timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static VirtualMachine attach(int port) throws Exception {
        AttachingConnector socket = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.SocketAttach")).findFirst().orElseThrow();
        Map<String, Connector.Argument> arguments = socket.defaultArguments();
        requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
        return socket.attach(arguments);
    }
}
