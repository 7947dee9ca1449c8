package io.objectio.cli.command;

import io.objectio.cli.output.DiskFailView;
import io.objectio.cli.output.ErrorCode;
import io.objectio.common.cluster.DiskNames;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.DiskFailPlan;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "disk-fail", description = "Gives a disk up: it is FAILED, and what it holds is rebuilt on other disks. Shows first what that means for the data.", footer = {
        "", "Examples:", "  objectio-cli osd disk-fail osd1 /dev/vdc --dry-run", "  objectio-cli osd disk-fail osd1 /dev/vdc --yes"})
final class DiskFailCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(index = "0", paramLabel = "OSD", description = "Name of the OSD, as osd list shows it.")
    @Nullable
    OsdId osd;

    @Parameters(index = "1", paramLabel = "DISK", description = "The disk, as osd disk-status shows it; its last name or its id will do.")
    String disk = "";

    @Mixin
    DangerOptions danger = new DangerOptions();

    @Option(names = "--accept-data-loss", description = "Also where objects would be left with too few shards to be read.")
    boolean acceptDataLoss;

    DiskFailCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        OsdId of = osd;
        if (of == null) {
            throw new IllegalStateException("picocli lets no command run without its parameters");
        }
        DiskFailPlan plan = ask(of, disk, true);
        if (danger.dryRun && plan.refusal().isEmpty()) {
            return session.show(new DiskFailView(plan));
        }
        session.announce(new DiskFailView(plan));
        refuse(plan);
        danger.confirm(session.around(), List.of(DiskNames.lastPart(plan.disk().path()), plan.disk().path(), disk));
        // While the question stood, another disk may have come to the path, or others may have been lost.
        String id = plan.disk().id().toString();
        if (!danger.yes) {
            refuseIfWorse(plan, ask(of, id, true));
        }
        DiskFailPlan done = ask(of, id, false);
        refuse(done);
        return session.show(new DiskFailView(done));
    }

    private void refuseIfWorse(DiskFailPlan confirmed, DiskFailPlan now) throws CliFailure {
        if (now.lostAfter() > confirmed.lostAfter() || now.groupsReadOnly() > confirmed.groupsReadOnly()) {
            session.announce(new DiskFailView(now));
            throw new CliFailure(ErrorCode.NOT_CONFIRMED, "the plan has become worse since it was shown: nothing was changed");
        }
    }

    private DiskFailPlan ask(OsdId of, String name, boolean dryRun) throws CliFailure {
        return session.ask(meta -> meta.ask(new AdminRequest.FailDisk(of, name, dryRun, acceptDataLoss), DiskFailPlan.class));
    }

    private static void refuse(DiskFailPlan plan) throws CliFailure {
        if (!plan.refusal().isEmpty()) {
            throw new CliFailure(ErrorCode.DATA_WOULD_BE_LOST, plan.refusal());
        }
    }
}
