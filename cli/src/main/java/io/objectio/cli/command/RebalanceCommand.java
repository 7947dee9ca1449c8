package io.objectio.cli.command;

import io.objectio.cli.output.RebalanceView;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RebalanceAction;
import io.objectio.protocol.admin.AdminResponse.RebalanceIs;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rebalance", description = "Moves good shards so that they stand far apart and all disks are about equally full, as after new disks or the return of a host; what is missing anywhere comes first. start shows its plan first.", footer = {
        "", "Examples:", "  objectio-cli cluster rebalance start --dry-run", "  objectio-cli cluster rebalance status"})
final class RebalanceCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "start|status|stop", description = "stop calls off also what is under way.")
    RebalanceAction action = RebalanceAction.STATUS;

    @Mixin
    DangerOptions danger = new DangerOptions();

    RebalanceCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        if (action == RebalanceAction.START) {
            RebalanceView plan = ask(true);
            if (danger.dryRun || plan.rebalance().moves() == 0) {
                return session.show(plan);
            }
            session.announce(plan);
            danger.confirm(session.around(), List.of("rebalance"));
        }
        return session.show(ask(danger.dryRun));
    }

    private RebalanceView ask(boolean dryRun) throws CliFailure {
        return new RebalanceView(session.ask(meta -> meta.ask(new AdminRequest.ControlRebalance(action, dryRun), RebalanceIs.class)));
    }
}
