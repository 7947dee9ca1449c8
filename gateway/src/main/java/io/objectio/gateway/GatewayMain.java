package io.objectio.gateway;

import io.objectio.codec.CodecStart;
import io.objectio.common.config.DaemonCommand;
import io.objectio.common.config.HostPort;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.protocol.node.NodeProcess;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** objectio-gateway: {@code --config FILE}, and any key of it as a flag. Holds nothing: any request may go to any gateway (S54). */
public final class GatewayMain {
    static final DaemonCommand<GatewayDaemonConfig> COMMAND = new DaemonCommand<>("objectio-gateway", "gateway.toml",
            GatewayDaemonConfig.DEFAULT, Set.of(), GatewayDaemonConfig::missing);
    private static final Logger log = LoggerFactory.getLogger(GatewayMain.class);
    /** The port is open from the start; READY waits so long for metadata and placement groups, then it is said all the same. */
    private static final Duration READY_WITHIN = Duration.ofSeconds(60);

    private GatewayMain() {}

    /** Runs until SIGTERM or SIGINT. */
    public static void main(String[] words) {
        DaemonProcess.run(COMMAND.program(), () -> start(COMMAND.read(System.getenv(), words).config()));
    }

    static DaemonProcess.Service start(GatewayDaemonConfig config) throws StartRefused, InterruptedException {
        return NodeProcess.start(config.cluster(), RpcPeer.Role.GATEWAY, config.name(), config.eventLoops(), node -> {
            CodecStart codecs = CodecStart.begin(config.codec(), node.metrics(), node.ticker()::nanos);
            GatewayConfig gatewayConfig = config.gateway();
            GatewayNode gateway = node.resources().add("gateway", GatewayNode.start(gatewayConfig, new NodeId(config.name()), node.rpc(),
                    config.cluster().meta(), codecs.await(), node.metrics(), node.clock(), node.ticker(), node.scheduler(), node.random()));
            node.resources().<AutoCloseable>add("clients", gateway::drain);
            node.serveOps(HostPort.parse(config.opsListen()), gateway::obstacles);
            if (!gateway.awaitReady(READY_WITHIN)) {
                log.warn("serving without being fully ready obstacles={}", gateway.obstacles());
            }
            codecs.settleLater(node.scheduler());
            HostPort listen = HostPort.parse(config.listen());
            return (gatewayConfig.tls().isPresent() ? "https://" : "http://") + new HostPort(listen.host(), gateway.address().getPort());
        });
    }
}
