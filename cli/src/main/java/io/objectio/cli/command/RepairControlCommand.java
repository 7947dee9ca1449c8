package io.objectio.cli.command;

import io.objectio.cli.output.RepairStatusView;
import io.objectio.common.config.ByteRate;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RepairAction;
import io.objectio.protocol.admin.AdminResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The verbs that steer repair; each shows how it stands after it. */
abstract class RepairControlCommand implements Callable<Integer> {
    private final Session session;

    RepairControlCommand(Session session) { this.session = session; }

    abstract AdminRequest.OfRepair order();

    @Override
    public Integer call() throws CliFailure {
        AdminRequest.OfRepair order = order();
        return session.show(new RepairStatusView(session.ask(meta -> meta.ask(order, AdminResponse.RepairStatus.class)), false));
    }

    @Command(name = "pause", description = "Stops repair of everything until it is resumed, over restarts too. What is missing stays missing meanwhile.", footer = {
            "", "Examples:", "  objectio-cli repair pause", "  objectio-cli repair resume"})
    static final class Pause extends RepairControlCommand {
        Pause(Session session) { super(session); }

        @Override
        AdminRequest.RepairControl order() { return new AdminRequest.RepairControl(RepairAction.PAUSE, 0); }
    }

    @Command(name = "resume", description = "Lets repair go on.", footer = {"", "Examples:", "  objectio-cli repair resume",
            "  objectio-cli repair resume -o json"})
    static final class Resume extends RepairControlCommand {
        Resume(Session session) { super(session); }

        @Override
        AdminRequest.RepairControl order() { return new AdminRequest.RepairControl(RepairAction.RESUME, 0); }
    }

    @Command(name = "throttle", description = "Limits repair to so many bytes a second in all; off takes the limit away.", footer = {"",
            "Examples:", "  objectio-cli repair throttle 50MiB/s", "  objectio-cli repair throttle off"})
    static final class Throttle extends RepairControlCommand {
        @Parameters(paramLabel = "RATE", description = "Bytes written in a second: 50MiB/s, 200MB/s; or off.")
        ByteRate rate = new ByteRate(0);

        Throttle(Session session) { super(session); }

        @Override
        AdminRequest.RepairControl order() { return new AdminRequest.RepairControl(RepairAction.THROTTLE, rate.bytesPerSecond()); }
    }

    @Command(name = "cancel", description = "Ends a pass that repair start began. What is known to be missing or damaged is repaired all the same.", footer = {
            "", "Examples:", "  objectio-cli repair status", "  objectio-cli repair cancel 3"})
    static final class Cancel extends RepairControlCommand {
        @Parameters(paramLabel = "PASS", description = "Its number, as repair start and repair status show it.")
        long pass;

        Cancel(Session session) { super(session); }

        @Override
        AdminRequest.CancelRepair order() { return new AdminRequest.CancelRepair(pass); }
    }
}
