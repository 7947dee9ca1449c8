package io.objectio.standalone.dev;

import io.objectio.common.config.ConfigException;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileErrors;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.OsdId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.setup.ClusterSetup;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.RaftMember;
import io.objectio.osd.NewDisks;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All nodes of a development cluster: started together, and stopped together, also those that others started again meanwhile. */
public final class DevCluster implements DaemonProcess.Service {
    private static final Logger log = LoggerFactory.getLogger(DevCluster.class);
    private static final Duration READY_WITHIN = Duration.ofMinutes(5);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(20);
    private static final long LOOK_MILLIS = 100;

    private final Path data;
    private final DevPlan plan;
    private final List<DevNode> nodes;
    private final DevProcesses processes;
    private final List<Balancer> doors = new ArrayList<>();
    private final Ticker ticker = Ticker.system();
    private final CountDownLatch closed = new CountDownLatch(1);

    private DevCluster(Path data, DevPlan plan) {
        this.data = data;
        this.plan = plan;
        this.nodes = plan.nodes(data);
        this.processes = new DevProcesses(data, plan);
    }

    /**
     * Makes what is missing, starts every node, and returns when all are ready.
     *
     * @param wanted for a first start; later ones go by what the folder says
     */
    static DevCluster start(Path data, DevPlan wanted) throws StartRefused, InterruptedException {
        try {
            Files.createDirectories(data);
            Optional<DevPlan> known = DevPlan.read(data);
            if (known.isEmpty()) {
                wanted.write(data);
            } else if (!known.get().equals(wanted)) {
                log.info("the cluster stays as it was made plan={}", known.get());
            }
            DevCluster cluster = new DevCluster(data, known.orElse(wanted));
            // Ctrl-C in the middle of a start ends it; what has begun is closed as ever.
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop-start").unstarted(cluster.closed::countDown));
            cluster.refuseIfRunning();
            cluster.prepare();
            boolean serves = false;
            try {
                if (cluster.network().isPresent()) {
                    cluster.makeNetwork(cluster.network().get());
                }
                cluster.startAll();
                serves = true;
                return cluster;
            } finally {
                if (!serves) {
                    cluster.close();
                }
            }
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, "the cluster in " + data + " cannot start: " + FileErrors.reason(e), e);
        } catch (ConfigException e) {
            throw new StartRefused(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private Optional<DevNetwork> network() { return plan.network(data); }

    /** And doors to the gateways, at the ports of this machine that they would have without it. */
    private void makeNetwork(DevNetwork network) throws IOException, InterruptedException {
        network.make();
        for (DevNode gateway : gateways()) {
            URI endpoint = URI.create("http://" + gateway.address());
            doors.add(new Balancer(List.of(endpoint), endpoint.getPort()));
        }
    }

    private List<DevNode> gateways() { return nodes.stream().filter(node -> node.daemon().equals("gateway")).toList(); }

    private void refuseIfRunning() throws IOException, StartRefused {
        for (DevNode node : nodes) {
            Optional<ProcessHandle> running = processes.find(node);
            if (running.isPresent()) {
                throw new StartRefused(ExitCode.REFUSED, node.name() + " of " + data + " runs already, as process " + running.get().pid()
                        + ". Stop what started it, or that process, first.");
            }
        }
    }

    private void prepare() throws IOException, ConfigException, StartRefused {
        List<ClusterSetup.Node> setup = nodes.stream().map(node -> new ClusterSetup.Node(node.daemon(), node.name(), node.address()))
                .toList();
        ClusterId cluster = ClusterId
                .parse(new ClusterSetup(data, Optional.empty(), Clock.system(), RandomSource.secure()).make(setup).credentials()
                        .clusterId());
        for (DevNode node : nodes) {
            if (node.daemon().equals("osd")) {
                new NewDisks(Clock.system(), RandomSource.secure()).format(cluster, new OsdId(node.name()), node.directories());
            }
        }
    }

    private void startAll() throws IOException, InterruptedException, StartRefused {
        DevNode first = nodes.getFirst();
        boolean fresh = !RaftMember.inUse(first.directories().getFirst());
        for (DevNode node : nodes) {
            boolean newcomer = node.daemon().equals("meta") && !RaftMember.inUse(node.directories().getFirst());
            List<String> more = !newcomer
                    ? List.of()
                    : fresh && node.equals(first) ? List.of("--bootstrap") : List.of("--join", first.address());
            Process process = processes.start(node, more);
            var _ = process.onExit().thenAccept(ended -> {
                if (closed.getCount() > 0) {
                    log.warn("node ended node={} exitCode={} log={}", node.name(), ended.exitValue(), processes.log(node));
                }
            });
        }
        long end = ticker.nanos() + READY_WITHIN.toNanos();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (DevNode node : nodes) {
                awaitReady(http, node, end);
            }
        }
    }

    private void awaitReady(HttpClient http, DevNode node, long end) throws IOException, InterruptedException, StartRefused {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + node.ops() + "/health/ready")).timeout(Duration.ofSeconds(2))
                .build();
        while (closed.getCount() > 0 && !answersOk(http, request)) {
            if (processes.find(node).isEmpty() || ticker.nanos() > end) {
                throw new StartRefused(ExitCode.FAILED, node.name() + (processes.find(node).isEmpty() ? " ended" : " is not ready in time")
                        + "; " + new NodeLog(processes.log(node), 0).last());
            }
            var _ = closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static boolean answersOk(HttpClient http, HttpRequest request) throws InterruptedException {
        try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void announce(PrintStream out) {
        gateways().forEach(gateway -> out.println("READY http://127.0.0.1:" + URI.create("http://" + gateway.address()).getPort()));
        out.println();
        out.println("  " + plan.meta() + " metadata nodes, " + plan.osd() + " OSDs of " + plan.disks() + " disks, " + plan.gateways()
                + " gateways, " + plan.repair() + " repair managers; each a process of its own.");
        out.println("  Keys are in " + data.resolve("credentials.json") + "; each node's log is " + data.resolve("NODE") + "/log.");
        out.println("  look:    bin/objectio-cli --data " + data + " cluster status");
        out.println("           bin/objectio dev-cluster list --data " + data);
        out.println("  break:   bin/objectio dev-cluster kill meta1 --data " + data + "      (SIGKILL; stop: SIGTERM)");
        if (plan.netns()) {
            out.println(
                    "           bin/objectio dev-cluster cut meta1 --data " + data + "       (--to osd1,osd2, --one-way; or slow, mend)");
        }
        out.println("  mend:    bin/objectio dev-cluster start meta1 --data " + data);
        out.println("  Ctrl-C stops all of them; the next start finds everything.");
        out.flush();
    }

    /** Gateways first, metadata last. */
    @Override
    public void close() {
        closed.countDown();
        for (String daemon : List.of("gateway", "repair", "osd", "meta")) {
            List<ProcessHandle> running = nodes.stream().filter(node -> node.daemon().equals(daemon))
                    .flatMap(node -> running(node).stream())
                    .toList();
            running.forEach(ProcessHandle::destroy);
            for (ProcessHandle process : running) {
                try {
                    if (!DevProcesses.stop(process, STOP_WITHIN)) {
                        log.warn("node did not stop in time and was killed pid={}", process.pid());
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
        removeNetwork();
    }

    private void removeNetwork() {
        try {
            for (Balancer door : doors) {
                door.close();
            }
            if (network().isPresent()) {
                network().get().remove();
            }
        } catch (IOException e) {
            log.warn("the cluster's network is not removed; its next start does it", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<ProcessHandle> running(DevNode node) {
        try {
            return processes.find(node);
        } catch (IOException e) {
            log.error("the process of a node cannot be found node={}", node.name(), e);
            return Optional.empty();
        }
    }
}
