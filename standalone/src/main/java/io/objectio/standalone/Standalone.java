package io.objectio.standalone;

import io.objectio.codec.CodecStart;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.config.Credentials;
import io.objectio.common.config.CredentialsFile;
import io.objectio.common.config.HostPort;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileErrors;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.Liveness;
import io.objectio.common.lifecycle.Resources;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.lifecycle.UsualPriority;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.ops.OpsServer;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.GatewayConfig;
import io.objectio.gateway.GatewayNode;
import io.objectio.osd.OsdMetrics;
import io.objectio.osd.OsdNode;
import io.objectio.osd.OsdSettings;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.rebuild.RebuildMemory;
import io.objectio.osd.store.DiskStoreConfig;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import io.objectio.protocol.rpc.memory.MemoryRpc;
import io.objectio.repair.RepairNode;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The whole store in one process: reads from top to bottom as it starts, and stops in the reverse order.
 *
 * <p>The disks are made and checked first, because what is wrong there must be said before anything serves; then metadata, and beside it the
 * disks; then OSDs, gateway.
 */
final class Standalone implements DaemonProcess.Service {
    private static final Logger log = LoggerFactory.getLogger(Standalone.class);
    private static final NodeId GATEWAY = new NodeId("gateway1");
    private static final NodeId REPAIR = new NodeId("repair1");
    static final Duration READY_WITHIN = Duration.ofSeconds(60);
    private static final int MAX_PENDING = 65_536;
    private static final int MAX_CONCURRENT = 16_384;

    private final StandaloneConfig config;
    private final Resources resources = new Resources();
    private final Clock clock;
    private final Ticker ticker = Ticker.system();
    private final RandomSource random = RandomSource.secure();
    private final MetricsRegistry metrics = new MetricsRegistry().withJvm();
    private final MemoryNetwork network = new MemoryNetwork();
    private final SystemScheduler scheduler;
    private final CodecStart codecs;
    private final DataDirectory directory;
    private final Roster roster;
    private final StandaloneMeta meta;
    private final Credentials credentials;

    static Standalone start(StandaloneConfig config, Clock clock) throws StartRefused, InterruptedException {
        return new Standalone(config, clock);
    }

    private Standalone(StandaloneConfig config, Clock clock) throws StartRefused, InterruptedException {
        this.config = config;
        this.clock = clock;
        this.codecs = CodecStart.begin(config.tuning().codec(), metrics, ticker::nanos);
        boolean serves = false;
        try {
            directory = resources.add("data directory", DataDirectory.open(config));
            scheduler = resources.add("scheduler", new SystemScheduler("scheduler"));
            resources.<AutoCloseable>add("watch of the scheduler", Liveness.ofThisProcess().watch(scheduler)::cancel);
            roster = new RosterMaker(config, directory, new FileDiskIo(), clock, random).make();

            MetadataDisks disks = new MetadataDisks(roster, directory);
            meta = resources.add("metadata",
                    new StandaloneMeta(config, directory, roster,
                            new MetadataMember.Surroundings(network, clock, ticker, scheduler, random, disks)));
            meta.register(metrics);
            List<OsdNode> osds = makeOsds(disks);
            DiskOpening opening = resources.add("opening of the disks", DiskOpening.begin(osds));
            meta.start();
            opening.await();
            for (OsdNode osd : osds) {
                osd.start();
            }
            await(CompletableFuture.allOf(osds.stream().map(OsdNode::registered).toArray(CompletableFuture[]::new)),
                    "OSDs to register with " + meta, Optional::empty);
            // Only while the OSDs serve: a verification that outlasts a restart would find all shards out of reach.
            meta.serveCli(resources);
            if (!roster.store().formed()) {
                directory.write(roster.store().whenFormed());
            }
            meta.beginCopies();
            GatewayConfig gatewayConfig = GatewayConfig.defaults(config.listen().host(), config.listen().port())
                    .withReadBytes(OsdMemory.CLIENT_READ_BYTES)
                    .withBaseDomain(config.domain()).withTls(StandaloneTls.prepare(config, clock, random, scheduler));
            GatewayNode gateway = openGateway(GATEWAY, gatewayConfig, metrics);
            resources.add("repair", RepairNode.start(config.tuning().repair(), REPAIR, rpc(resources, RpcPeer.Role.REPAIR, REPAIR.name()),
                    meta.addresses(), metrics, ticker, random));
            resources.add("ops", OpsServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), config.opsPort()), metrics,
                    gateway::obstacles));
            credentials = meta.credentials(new HostPort(config.listen().host(), gateway.address().getPort()));
            CredentialsFile.write(config.credentials(), credentials);
            // Placement groups appear when the OSDs have registered; before that a PUT would be told to come back.
            if (!gateway.awaitReady(READY_WITHIN)) {
                log.warn("serving without being fully ready obstacles={}", gateway.obstacles());
            }
            codecs.settleLater(scheduler);
            serves = true;
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, "the store cannot start: " + FileErrors.reason(e), e);
        } finally {
            if (!serves) {
                resources.close();
            }
        }
    }

    Credentials credentials() { return credentials; }

    @Override
    public void announce(PrintStream out) { Banner.print(out, config, roster, credentials); }

    /** Gateway first, so that running requests end; metadata after the OSDs, which tell it that they leave. */
    @Override
    public void close() { resources.close(); }

    private List<OsdNode> makeOsds(OsdNode.PathKeeper keeper) {
        OsdMemory memory = resources.add("memory of the OSDs", new OsdMemory(clock, ticker, random));
        List<OsdNode> osds = new ArrayList<>();
        // One after the other, those of many hard disks may take longer than systemd waits.
        List<Resources> ofOsds = new ArrayList<>();
        resources.add("OSDs", () -> Resources.closeSideBySide(ofOsds));
        // Rebuilds come long after the choice.
        OsdNode.Healing healing = new OsdNode.Healing(codecs::codec, RebuildMemory.standard(Runtime.getRuntime().availableProcessors()),
                config.tuning().scrub().settings(),
                config.tuning().slowDisk().limits(), new OsdMetrics(metrics), clock);
        for (Map.Entry<OsdId, List<Path>> entry : roster.pathsByOsd().entrySet()) {
            String name = entry.getKey().name();
            OsdSettings settings = OsdSettings.of(entry.getKey(), roster.cluster(), MemoryNetwork.SCHEME + name,
                    FailureDomain.ofHost("localhost"),
                    entry.getValue(), meta.addresses()).withStore(DiskStoreConfig.DEFAULT.withFailures(config.tuning().failedDisk()));
            Resources its = new Resources();
            ofOsds.add(its);
            OsdNode osd = its.add(name,
                    new OsdNode(settings, rpc(its, RpcPeer.Role.OSD, name), memory.opener(), healing, ticker, scheduler,
                            new OsdNode.Orders(keeper, Optional.of(memory.switches()))));
            // One thread hands the cells of an OSD over in the order in which they were sent; the disks have their own.
            ExecutorService order = its.add(name + " executor",
                    UsualPriority.singleThread(name + "-rpc"));
            its.add(name + " server", network.serve(name, osd.handler(), order, MAX_CONCURRENT));
            osds.add(osd);
        }
        return osds;
    }

    /** A gateway over this store's metadata and OSDs. Any number of them may serve side by side; they are closed with the store. */
    GatewayNode openGateway(NodeId node, GatewayConfig gatewayConfig, MetricsRegistry registry) throws StartRefused, InterruptedException {
        return resources.add(node.name(), GatewayNode.start(gatewayConfig, node, rpc(resources, RpcPeer.Role.GATEWAY, node.name()),
                meta.addresses(), codecs.await(), registry, clock, ticker, scheduler, random));
    }

    private Rpc rpc(Resources owner, RpcPeer.Role role, String name) {
        return owner.add("rpc of " + name, new MemoryRpc(network, role, name, ticker, scheduler, MAX_PENDING));
    }

    /** cause: as far as it is known when the time is over, with what to do. */
    static void await(CompletableFuture<Void> future, String what, Supplier<Optional<String>> cause)
            throws StartRefused, InterruptedException {
        try {
            future.get(READY_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new StartRefused(ExitCode.TIMED_OUT,
                    "waited " + READY_WITHIN.toSeconds() + " s for " + what + ". " + cause.get().orElse("The log says what hangs."), e);
        } catch (java.util.concurrent.ExecutionException e) {
            throw new StartRefused(ExitCode.FAILED, "failed while waiting for " + what + ": " + e.getCause(), e);
        }
    }
}
