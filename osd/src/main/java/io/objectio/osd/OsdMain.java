package io.objectio.osd;

import io.objectio.codec.CodecStart;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.config.DaemonCommand;
import io.objectio.common.config.HostPort;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.OsdId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.disk.SwitchedDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import io.objectio.osd.rebuild.RebuildMemory;
import io.objectio.osd.report.HostFacts;
import io.objectio.osd.report.ReportTimings;
import io.objectio.osd.store.DiskStoreConfig;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.osd.store.ReadMemory;
import io.objectio.osd.store.SpaceLedger;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.node.NodeProcess;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** objectio-osd: {@code --config FILE}, any key of it as a flag, and once, on a new host, {@code --format-disks}. */
public final class OsdMain {
    /** Makes disks of the empty directories that the configuration names, and ends. */
    static final String FORMAT = "format-disks";
    static final DaemonCommand<OsdConfig> COMMAND = new DaemonCommand<>("objectio-osd", "osd.toml", OsdConfig.DEFAULT, Set.of(FORMAT),
            OsdConfig::missing);
    private static final Logger log = LoggerFactory.getLogger(OsdMain.class);

    private OsdMain() {}

    /** Runs until SIGTERM or SIGINT. */
    public static void main(String[] words) {
        if (List.of(words).contains("--" + FORMAT)) {
            System.exit(formatDisks(words).code());
        }
        DaemonProcess.run(COMMAND.program(), () -> start(COMMAND.read(System.getenv(), words).config()));
    }

    private static ExitCode formatDisks(String... words) {
        try {
            OsdConfig config = COMMAND.read(System.getenv(), words).config();
            new NewDisks(Clock.system(), RandomSource.secure())
                    .format(config.cluster().clusterId(), new OsdId(config.name()), directories(config)).forEach(System.out::println);
            return ExitCode.OK;
        } catch (StartRefused e) {
            System.err.println(COMMAND.program() + ": " + e.getMessage());
            return e.exitCode();
        } catch (IllegalArgumentException e) {
            System.err.println(COMMAND.program() + ": " + e.getMessage());
            return ExitCode.USAGE;
        }
    }

    private static List<Path> directories(OsdConfig config) {
        return config.disks().stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }

    static DaemonProcess.Service start(OsdConfig config) throws StartRefused, InterruptedException {
        return NodeProcess.start(config.cluster(), RpcPeer.Role.OSD, config.name(), config.eventLoops(), node -> {
            HostFacts host = HostFacts.read();
            log.info("start config={} host={}", config, host);
            OsdSettings settings = settings(config, node, host);
            CodecStart codecs = CodecStart.begin(config.codec(), node.metrics(), node.ticker()::nanos);
            IndexMemory memory = node.resources().add("memory of the indexes", new IndexMemory(config.indexMemory().bytes()));
            Optional<SwitchedDiskIo> switches = config.test().enabled()
                    ? Optional.of(new SwitchedDiskIo(new FileDiskIo()))
                    : Optional.empty();
            DiskStoreOpener opener = new DiskStoreOpener(switches.<DiskIo>map(io -> io).orElseGet(FileDiskIo::new),
                    path -> new RocksShardIndex(path, memory), node.clock(),
                    node.ticker(), node.random(), ReadMemory.standard(), new SpaceLedger());
            OsdNode osd = node.resources().add("osd",
                    new OsdNode(settings, node.rpc(), opener,
                            new OsdNode.Healing(codecs::codec, RebuildMemory.standard(Runtime.getRuntime().availableProcessors()),
                                    config.scrub().settings(),
                                    config.slowDisk().limits(),
                                    new OsdMetrics(node.metrics()), node.clock()),
                            node.ticker(),
                            node.scheduler(), new OsdNode.Orders(OsdNode.PathKeeper.CONFIGURATION, switches)));
            codecs.await();
            node.serve(HostPort.parse(config.listen()), Optional.empty(), osd.handler());
            osd.start();
            node.scheduler().repeat(MetaRequest.Notice.EVERY, osd.reach()::round);
            node.mayCall(osd::osdAddresses, node.scheduler());
            node.serveOps(HostPort.parse(config.opsListen()), () -> obstacles(osd));
            codecs.settleLater(node.scheduler());
            log.info("serving osd={} address={} disks={}", config.name(), config.address(), osd.disks().size());
            return config.name() + " " + config.address();
        });
    }

    private static List<String> obstacles(OsdNode osd) {
        return !osd.registered().isDone() ? List.of("not-registered") : osd.takesWrites() ? List.of() : List.of("meta-unreachable");
    }

    private static OsdSettings settings(OsdConfig config, NodeProcess node, HostFacts host) throws StartRefused {
        String hostName = config.domain().host().isEmpty() ? host.hostName() : config.domain().host();
        ReportTimings timings = ReportTimings.DEFAULT;
        try {
            return new OsdSettings(new OsdId(config.name()), node.cluster(), config.address(),
                    new FailureDomain(config.domain().datacenter(), config.domain().rack(), hostName),
                    directories(config), config.cluster().meta(),
                    DiskStoreConfig.DEFAULT.withFailures(config.failedDisk()),
                    new ReportTimings(config.heartbeat(), timings.callDeadline(), timings.retry(), timings.mapWait()),
                    config.lease(), config.openPatience());
        } catch (IllegalArgumentException e) {
            throw new StartRefused(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
