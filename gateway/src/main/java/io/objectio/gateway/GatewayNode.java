package io.objectio.gateway;

import io.objectio.codec.ErasureCodecs;
import io.objectio.common.buffer.BufferRegion;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.gateway.cluster.OsdClient;
import io.objectio.gateway.cluster.SessionMetaClient;
import io.objectio.gateway.http.TlsCertificates;
import io.objectio.gateway.read.FindingReporter;
import io.objectio.gateway.read.LoggedFindings;
import io.objectio.gateway.read.ShardedObjectReader;
import io.objectio.gateway.rewrite.SparseBlobs;
import io.objectio.gateway.s3.Readiness;
import io.objectio.gateway.stripe.StripeMemory;
import io.objectio.gateway.write.StripedObjectWriter;
import io.objectio.gateway.write.WriteLimits;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.client.OsdReach;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.rpc.Rpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A whole gateway: metadata client, data path and S3 endpoint. Holds nothing that another gateway would need. */
public final class GatewayNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GatewayNode.class);
    /** 64 stripes of 1.5 MiB and their smaller kin: what all uploads of the process may hold in memory. */
    private static final int WRITE_STRIPES = 64;
    private static final int MAP_WAIT_MILLIS = 200;

    private final SessionMetaClient meta;
    private final StripedObjectWriter writer;
    private final GatewayServer server;
    private final FindingReporter findings;
    private final SparseBlobs sparse;
    private final OsdReach reach;
    private final List<Scheduler.Cancellable> timers;
    private final Optional<TlsCertificates> tls;
    private final Ticker ticker;

    private GatewayNode(SessionMetaClient meta, StripedObjectWriter writer, GatewayServer server, FindingReporter findings,
            SparseBlobs sparse, OsdReach reach, List<Scheduler.Cancellable> timers, Optional<TlsCertificates> tls, Ticker ticker) {
        this.meta = meta;
        this.writer = writer;
        this.server = server;
        this.findings = findings;
        this.sparse = sparse;
        this.reach = reach;
        this.timers = timers;
        this.tls = tls;
        this.ticker = ticker;
    }

    /**
     * Starts and returns when the port is open; whoever comes before metadata was reached is told to come again (see {@link #awaitReady}).
     *
     * @throws StartRefused the port cannot be had, or the TLS files cannot be used
     */
    public static GatewayNode start(GatewayConfig config, NodeId node, Rpc rpc, List<String> metaAddresses, ErasureCodecs codecs,
            MetricsRegistry metrics,
            Clock clock, Ticker ticker, Scheduler scheduler, RandomSource random) throws StartRefused {
        Optional<TlsCertificates> tls = certificates(config, clock);
        SessionMetaClient meta = new SessionMetaClient(rpc, metaAddresses, node, ticker);
        OsdClient osds = new OsdClient(rpc, meta::map, ticker);
        OsdReach reach = OsdReach.ofGateway(rpc, meta::map, metaAddresses);
        LoggedFindings findings = new LoggedFindings(clock);
        FindingReporter reporter = new FindingReporter(findings, meta, scheduler);
        GatewayMetrics gatewayMetrics = new GatewayMetrics(metrics, findings);
        StripedObjectWriter writer = new StripedObjectWriter(meta, osds, codecs, StripeMemory.standard(WRITE_STRIPES), WriteLimits.DEFAULT,
                clock, ticker,
                scheduler, random);
        ShardedObjectReader reader = new ShardedObjectReader(meta, osds, codecs, new BufferRegion(config.reads().totalBytes()), reporter,
                config.reads(), ticker, scheduler);
        GatewayServer server = new GatewayServer(config, tls, meta, writer, reader, () -> readiness(meta, reach), gatewayMetrics, clock,
                ticker,
                random);
        Scheduler.Cancellable stalledClients = scheduler.repeat(Duration.ofSeconds(1), () -> {
            if (reader.lacksMemory()) {
                server.cutOffStalled();
            }
        });
        GatewayNotices notices = new GatewayNotices(tls, findings, clock);
        MetaChannel leader = new MetaChannel(rpc, metaAddresses);
        Scheduler.Cancellable telling = scheduler.repeat(MetaRequest.Notice.EVERY, () -> {
            reach.round();
            notices.due().forEach(leader::tell);
        });
        GatewayNode gateway = new GatewayNode(meta, writer, server, reporter,
                new SparseBlobs(meta, reader, writer, ticker, scheduler, random), reach,
                List.of(stalledClients, telling), tls, ticker);
        try {
            meta.start();
            server.start();
            tls.ifPresent(certificates -> {
                gatewayMetrics.add(certificates);
                certificates.watch(scheduler);
            });
            return gateway;
        } catch (IOException e) {
            gateway.close();
            throw new StartRefused(ExitCode.FAILED,
                    "cannot serve S3: " + e.getMessage() + ". Another program may hold the port; choose another with --listen.", e);
        }
    }

    private static Optional<TlsCertificates> certificates(GatewayConfig config, Clock clock) throws StartRefused {
        try {
            return config.tls().isPresent() ? Optional.of(new TlsCertificates(config.tls().get(), clock)) : Optional.empty();
        } catch (IOException e) {
            throw new StartRefused(ExitCode.REFUSED, "https cannot be served: " + e.getMessage(), e);
        }
    }

    /** Where S3 listens, with the real port. */
    public InetSocketAddress address() { return server.address(); }

    /** What keeps this gateway from serving now; empty when nothing does. */
    public List<String> obstacles() {
        return readiness(meta, reach).reasons();
    }

    /** Waits until nothing keeps this gateway from serving; false if that was not so in time. */
    public boolean awaitReady(Duration atMost) throws InterruptedException {
        long deadline = ticker.nanos() + atMost.toNanos();
        while (!obstacles().isEmpty()) {
            DaemonProcess.throwIfStopping();
            if (ticker.nanos() > deadline) {
                return false;
            }
            try {
                ClusterMap map = meta.map();
                meta.ask(new MetaRequest.GetMap(Optional.of(map.epoch()), MAP_WAIT_MILLIS), Duration.ofSeconds(5));
                meta.refreshMap(Duration.ofSeconds(5));
            } catch (MetaUnavailableException e) {
                log.info("waiting for metadata cause=\"{}\"", e.getMessage());
            }
        }
        return true;
    }

    /** For one of several gateways, before {@link #close}: its clients go to the others. */
    void drain() { server.drain(); }

    /** Lets running requests end for a while, then ends the session. */
    @Override
    public void close() {
        tls.ifPresent(TlsCertificates::close);
        timers.forEach(Scheduler.Cancellable::cancel);
        server.close();
        sparse.close();
        writer.close();
        findings.close();
        meta.close();
    }

    private static Readiness readiness(SessionMetaClient meta, OsdReach reach) {
        List<String> reasons = new ArrayList<>();
        if (!meta.inTouch()) {
            reasons.add("meta-unreachable");
        }
        if (meta.map().pgs().isEmpty()) {
            reasons.add("no-placement-groups");
        }
        if (reach.halfAreCutOff()) {
            reasons.add("osds-unreachable");
        }
        return new Readiness(reasons.isEmpty(), reasons);
    }
}
