package io.objectio.cli.command;

import io.objectio.cli.output.ErrorCode;
import io.objectio.cli.output.FaultView;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "fail-disk", description = "A drill: the disk behaves as broken for a while and works again by itself, also if this command is dead by then. Refused where fault switches are off.", footer = {
        "", "Examples:", "  objectio-cli test fail-disk osd1 /dev/vdc --duration 5m",
        "  objectio-cli test fail-disk osd1 disk2 --mode eio --duration 2m"})
final class TestFailDiskCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(index = "0", paramLabel = "OSD", description = "Name of the OSD, as osd list shows it.")
    @Nullable
    OsdId osd;

    @Parameters(index = "1", paramLabel = "DISK", description = "The disk, as osd disk-status shows it; its last name or its id will do.")
    String disk = "";

    @Option(names = "--duration", paramLabel = "TIME", required = true, description = "For how long: 30s, 5m, 1h, 1h30m.")
    Duration duration = Duration.ZERO;

    @Option(names = "--mode", paramLabel = "HOW", defaultValue = "dead", description = {
            "dead: it has FAILED and answers nothing (default)", "vanish: as if its directory were gone",
            "eio: each call is an I/O error", "enospc: there is no space left", "hang: calls do not come back until it is over",
            "slow: reads and syncs take a quarter of a second longer"})
    DiskFault mode = DiskFault.DEAD;

    TestFailDiskCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        OsdId of = osd;
        if (of == null) {
            throw new IllegalStateException("picocli lets no command run without its parameters");
        }
        // On the wire no name stands for the whole OSD.
        if (disk.isBlank()) {
            throw new CliFailure(ErrorCode.USAGE, "DISK is empty: name one as osd disk-status shows it. For all of an OSD: test fail-osd");
        }
        DiskChangePlan done = session
                .ask(meta -> meta.ask(new AdminRequest.TestDiskFault(of, disk, mode, duration.toMillis()), DiskChangePlan.class));
        if (!done.refusal().isEmpty()) {
            throw new CliFailure(ErrorCode.DISK_REFUSED, done.refusal());
        }
        return session.show(new FaultView(done, mode, duration, session.around().clock().now().plus(duration)));
    }
}
