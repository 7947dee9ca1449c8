package io.objectio.cli.command;

import io.objectio.cli.output.StopCheckView;
import io.objectio.cli.output.View;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ok-to-stop", description = "Says what would happen to reads and writes without OSDs, hosts, racks, datacenters, metadata nodes or gateways, all at once. Exit code 0 if all goes on, 8 if not.", footer = {
        "", "Examples:", "  objectio-cli cluster ok-to-stop host2 && ssh host2 reboot",
        "  objectio-cli cluster ok-to-stop host2 host3 gateway2"})
final class OkToStopCommand extends ReadCommand {
    @Parameters(paramLabel = "TARGET", arity = "1..*", description = "Its name, as cluster topology, meta status or the gateway's configuration has it.")
    List<String> targets = List.of();

    OkToStopCommand(Session session) { super(session); }

    @Override
    View ask(MetaLink meta) throws CliFailure {
        return new StopCheckView(meta.ask(new AdminRequest.CheckStop(targets), AdminResponse.StopCheck.class));
    }
}
