package io.objectio.repair;

import io.objectio.common.config.DaemonCommand;
import io.objectio.common.config.HostPort;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.protocol.client.OsdReach;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.node.NodeProcess;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.List;
import java.util.Set;

/** objectio-repair: {@code --config FILE}, and any key of it as a flag. */
public final class RepairMain {
    static final DaemonCommand<RepairDaemonConfig> COMMAND = new DaemonCommand<>("objectio-repair", "repair.toml",
            RepairDaemonConfig.DEFAULT,
            Set.of(), RepairDaemonConfig::missing);

    private RepairMain() {}

    /** Runs until SIGTERM or SIGINT. */
    public static void main(String[] words) {
        DaemonProcess.run(COMMAND.program(), () -> start(COMMAND.read(System.getenv(), words).config()));
    }

    static DaemonProcess.Service start(RepairDaemonConfig config) throws StartRefused, InterruptedException {
        return NodeProcess.start(config.cluster(), RpcPeer.Role.REPAIR, config.name(), config.eventLoops(), node -> {
            RepairNode repair = node.resources().add("repair manager",
                    RepairNode.start(config.repair(), new NodeId(config.name()), node.rpc(),
                            config.cluster().meta(), node.metrics(), node.ticker(), node.random()));
            node.scheduler().repeat(MetaRequest.Notice.EVERY, OsdReach.ofRepairManager(node.rpc(), config.cluster().meta())::round);
            node.serveOps(HostPort.parse(config.opsListen()), () -> repair.inTouch() ? List.of() : List.of("meta-unreachable"));
            return config.name();
        });
    }
}
