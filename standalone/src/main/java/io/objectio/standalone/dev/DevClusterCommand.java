package io.objectio.standalone.dev;

import io.objectio.cli.output.Format;
import io.objectio.cli.output.Printer;
import io.objectio.common.config.ConfigException;
import io.objectio.common.config.Durations;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.DaemonProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code objectio dev-cluster}: starts a cluster of real processes and stops it at the end; its sub-commands look at it and break it. */
@Command(name = "dev-cluster", mixinStandardHelpOptions = true, sortOptions = false, description = {
        "Starts a cluster of real daemons on loopback ports of this machine, to try it out and to break it.", ""}, footer = {"",
                "Examples:",
                "  objectio dev-cluster --meta 3 --osd 6 --gateways 2 --data ./cluster",
                "  objectio dev-cluster list -o json --data ./cluster", "  objectio dev-cluster kill meta1 --data ./cluster"})
public final class DevClusterCommand implements Callable<Integer> {
    private static final Duration STOP_WITHIN = Duration.ofSeconds(30);
    private static final Duration START_WITHIN = Duration.ofSeconds(30);

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "./objectio-cluster", scope = ScopeType.INHERIT, description = "Where the"
            + " cluster lives. Default: ${DEFAULT-VALUE}")
    private Path data = Path.of("./objectio-cluster");

    @Option(names = "--meta", paramLabel = "N", defaultValue = "3", description = "Metadata nodes: 1, 3 or 5. Default: ${DEFAULT-VALUE}")
    private int meta = 3;

    @Option(names = "--osd", paramLabel = "N", defaultValue = "6", description = "OSDs, each a host of its own to the cluster. Default: ${DEFAULT-VALUE}")
    private int osd = 6;

    @Option(names = "--disks", paramLabel = "N", defaultValue = "2", description = "Disks of each OSD. Default: ${DEFAULT-VALUE}")
    private int disks = 2;

    @Option(names = "--gateways", paramLabel = "N", defaultValue = "2", description = "Gateways. Default: ${DEFAULT-VALUE}")
    private int gateways = 2;

    @Option(names = "--repair", paramLabel = "N", defaultValue = "1", description = "Repair managers. Default: ${DEFAULT-VALUE}")
    private int repair = 1;

    @Option(names = "--port-base", paramLabel = "N", defaultValue = "27000", description = "Gateways serve S3 at N, N+10, ...; metadata answers at"
            + " N+101, N+111, ... Default: ${DEFAULT-VALUE}")
    private int portBase = 27_000;

    @Option(names = "--heartbeat-timeout", paramLabel = "DURATION", defaultValue = "30s", description = "After which a silent OSD is DOWN."
            + " Default: ${DEFAULT-VALUE}")
    private String heartbeatTimeout = "30s";

    @Option(names = "--jvm-options", paramLabel = "OPTIONS", defaultValue = "-Xmx512m -XX:+UseSerialGC", description = "For each daemon."
            + " Default: ${DEFAULT-VALUE}")
    private String jvmOptions = "-Xmx512m -XX:+UseSerialGC";

    @Option(names = "--netns", description = "Gives each node a network of its own, so that cut and slow can break the links between them."
            + " Needs root on Linux, and iproute2.")
    private boolean netns;

    @Override
    public Integer call() {
        DaemonProcess.run("objectio", () -> DevCluster.start(folder(), new DevPlan(meta, osd, disks, gateways, repair, portBase, jvmOptions,
                Durations.parse(heartbeatTimeout), netns)));
        return ExitCode.FAILED.code();
    }

    private Path folder() { return data.toAbsolutePath().normalize(); }

    /** What a sub-command does with the cluster that lies in the folder. */
    private interface Action {
        int on(DevPlan plan, DevProcesses processes) throws IOException, InterruptedException;
    }

    private int with(Action action) {
        try {
            Optional<DevPlan> plan = DevPlan.read(folder());
            if (plan.isEmpty()) {
                System.err.println("objectio: there is no development cluster in " + folder() + ". Name its folder with --data.");
                return ExitCode.NOT_FOUND.code();
            }
            return action.on(plan.get(), new DevProcesses(folder(), plan.get()));
        } catch (IOException | ConfigException e) {
            System.err.println("objectio: " + e.getMessage());
            return ExitCode.FAILED.code();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED.code();
        }
    }

    private interface NodeAction {
        int on(DevProcesses processes, DevNode node, Optional<ProcessHandle> running, List<DevNode> all)
                throws IOException, InterruptedException;
    }

    private int with(String name, NodeAction action) {
        return with((plan, processes) -> {
            List<DevNode> nodes = plan.nodes(folder());
            Optional<DevNode> node = nodes.stream().filter(one -> one.name().equals(name)).findFirst();
            if (node.isEmpty()) {
                System.err.println("objectio: there is no node " + name + "; there are "
                        + names(nodes) + ".");
                return ExitCode.NOT_FOUND.code();
            }
            return action.on(processes, node.get(), processes.find(node.get()), nodes);
        });
    }

    private static int done(String what) {
        System.out.println(what);
        return ExitCode.OK.code();
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Shows the nodes: process, addresses, directories.")
    int list(@Option(names = {"-o",
            "--output"}, paramLabel = "FORMAT", defaultValue = "table", description = "table, wide, json or yaml.") Format format) {
        return with((plan, processes) -> {
            List<DevListView.Entry> entries = new ArrayList<>();
            for (DevNode node : plan.nodes(folder())) {
                entries.add(new DevListView.Entry(node, processes.find(node).map(ProcessHandle::pid)));
            }
            PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            new Printer(out, false).print(new DevListView(entries), format);
            out.flush();
            return ExitCode.OK.code();
        });
    }

    @Command(name = "kill", mixinStandardHelpOptions = true, description = "Kills a node with SIGKILL, as a crash would.")
    int kill(@Parameters(paramLabel = "NODE", description = "As list shows it.") String name) {
        return with(name, (_, node, running, _) -> {
            if (running.isEmpty()) {
                return done(node.name() + " does not run");
            }
            DevProcesses.kill(running.get());
            return done("killed " + node.name() + " (process " + running.get().pid() + ")");
        });
    }

    @Command(name = "stop", mixinStandardHelpOptions = true, description = "Stops a node with SIGTERM and waits for its end.")
    int stop(@Parameters(paramLabel = "NODE", description = "As list shows it.") String name) {
        return with(name, (_, node, running, _) -> {
            if (running.isEmpty()) {
                return done(node.name() + " does not run");
            }
            return DevProcesses.stop(running.get(), STOP_WITHIN)
                    ? done("stopped " + node.name() + " (process " + running.get().pid() + ")")
                    : done(node.name() + " did not stop within " + STOP_WITHIN.toSeconds() + " s and was killed");
        });
    }

    private interface NetworkAction {
        String on(DevNetwork network, List<DevNode> nodes, List<DevNode> others) throws IOException, InterruptedException;
    }

    private static String names(List<DevNode> nodes) { return String.join(", ", nodes.stream().map(DevNode::name).toList()); }

    /** others: those named, or all but the nodes. */
    private int network(List<String> names, List<String> toNames, NetworkAction action) {
        return with((plan, _) -> {
            Optional<DevNetwork> network = plan.network(folder());
            if (network.isEmpty()) {
                System.err.println(
                        "objectio: this cluster was not made with --netns: its nodes share one network, which cannot be cut. Between"
                                + " metadata nodes, 'objectio-cli test partition' does it.");
                return ExitCode.REFUSED.code();
            }
            List<DevNode> all = plan.nodes(folder());
            List<String> known = all.stream().map(DevNode::name).toList();
            Optional<String> unknown = Stream.concat(names.stream(), toNames.stream()).filter(name -> !known.contains(name)).findFirst();
            if (unknown.isPresent()) {
                System.err.println("objectio: there is no node " + unknown.get() + "; there are " + String.join(", ", known) + ".");
                return ExitCode.NOT_FOUND.code();
            }
            return done(action.on(network.get(), all.stream().filter(node -> names.contains(node.name())).toList(),
                    all.stream().filter(node -> !names.contains(node.name()) && (toNames.isEmpty() || toNames.contains(node.name())))
                            .toList()));
        });
    }

    @Command(name = "cut", mixinStandardHelpOptions = true, description = "Cuts the links between these nodes and the others: what is sent is lost"
            + " without a word. Of a cluster made with --netns.")
    int cut(@Parameters(paramLabel = "NODE", arity = "1..*", description = "As list shows them; they still reach each other.") List<String> names,
            @Option(names = "--to", paramLabel = "NODE", split = ",", description = "Only the links to these. Default: to all others.") List<String> to,
            @Option(names = "--one-way", description = "What the others send still arrives.") boolean oneWay) {
        return network(names, to == null ? List.of() : to, (network, nodes, others) -> {
            for (DevNode node : nodes) {
                network.cut(node, others);
            }
            for (DevNode other : oneWay ? List.<DevNode>of() : others) {
                network.cut(other, nodes);
            }
            return "cut " + (oneWay ? "what goes from " : "") + names(nodes) + (oneWay ? " to " : " off from ") + names(others);
        });
    }

    @Command(name = "slow", mixinStandardHelpOptions = true, description = "Lets what the node sends pass at this rate at most. Of a cluster made"
            + " with --netns.")
    int slow(@Parameters(paramLabel = "NODE", description = "As list shows it.") String name,
            @Parameters(paramLabel = "RATE", description = "As tc writes it: 1mbit, 500kbit.") String rate) {
        return network(List.of(name), List.of(), (network, nodes, _) -> {
            network.slow(nodes.getFirst(), rate);
            return "slowed " + name + " to " + rate;
        });
    }

    @Command(name = "mend", mixinStandardHelpOptions = true, description = "Undoes every cut and every slow link.")
    int mend() {
        return network(List.of(), List.of(), (network, _, _) -> {
            network.mend();
            return "mended all links";
        });
    }

    @Command(name = "start", mixinStandardHelpOptions = true, description = "Starts a node again, and says why if it ends at once. A metadata node"
            + " whose folder is empty, or whose group was given up, joins the others.")
    int start(@Parameters(paramLabel = "NODE", description = "As list shows it.") String name,
            @Option(names = "--bootstrap-single", description = "Metadata: goes on alone with what it has, as the others are lost.") boolean single,
            @Option(names = "--force", description = "With --bootstrap-single: also where something is missing.") boolean force) {
        return with(name, (processes, node, running, all) -> {
            if (running.isPresent()) {
                return done(node.name() + " runs already (process " + running.get().pid() + ")");
            }
            List<String> more = new ArrayList<>();
            if (single) {
                more.add("--bootstrap-single");
            }
            if (force) {
                more.add("--force");
            }
            String others = all.stream().filter(other -> other.daemon().equals("meta") && !other.equals(node))
                    .map(DevNode::address).collect(Collectors.joining(","));
            if (node.daemon().equals("meta") && !single && !others.isEmpty()) {
                more.addAll(List.of("--join", others));
            }
            NodeLog log = NodeLog.fromNow(processes.log(node));
            Process process = processes.start(node, more);
            if (log.awaitReady(process, START_WITHIN)) {
                return done("started " + node.name() + " (process " + process.pid() + ")");
            }
            if (process.isAlive()) {
                return done(node.name() + " is still starting after " + START_WITHIN.toSeconds() + " s (process " + process.pid() + "); "
                        + log.last());
            }
            System.err.println("objectio: " + node.name() + " ended with " + process.exitValue() + "; " + log.last());
            return ExitCode.FAILED.code();
        });
    }
}
