package io.objectio.cli.command;

import io.objectio.cli.output.ScrubView;
import io.objectio.cli.output.View;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs of scrub; each shows how the scrubs stand after it. */
final class ScrubCommands {
    private ScrubCommands() {}

    /** Which disks are meant. */
    static final class Which {
        @Parameters(index = "0", paramLabel = "OSD", arity = "0..1", description = "Only the disks of this OSD.")
        @Nullable
        OsdId osd;

        @Parameters(index = "1", paramLabel = "DISK", arity = "0..1", description = "Only this one, as osd disk-status shows it; its last name or its id will do.")
        @Nullable
        String disk;

        AdminRequest.ControlScrubs order(ScrubOrder order) {
            return new AdminRequest.ControlScrubs(order, Optional.ofNullable(osd), Optional.ofNullable(disk));
        }
    }

    private static ScrubView view(MetaLink meta, Session session, AdminRequest.ControlScrubs order) throws CliFailure {
        return new ScrubView(meta.ask(order, AdminResponse.ScrubsAre.class).disks(), session.around().clock().now());
    }

    /** Starts or stops. */
    abstract static class Order implements Callable<Integer> {
        @Mixin
        Which which = new Which();

        private final Session session;
        private final ScrubOrder order;

        Order(Session session, ScrubOrder order) {
            this.session = session;
            this.order = order;
        }

        @Override
        public Integer call() throws CliFailure { return session.show(session.ask(meta -> view(meta, session, which.order(order)))); }
    }

    @Command(name = "start", description = {
            "Begins to read all that the disks hold, or goes on where it was stopped. It goes on over restarts until all is read.",
            "What is found damaged is rebuilt by itself."}, footer = {"", "Examples:", "  objectio-cli scrub start",
                    "  objectio-cli scrub start osd1 disk2"})
    static final class Start extends Order {
        Start(Session session) { super(session, ScrubOrder.START); }
    }

    @Command(name = "stop", description = "Stops reading, until the next start by order or by schedule; the place is kept.", footer = {"",
            "Examples:", "  objectio-cli scrub stop", "  objectio-cli scrub stop osd1"})
    static final class Stop extends Order {
        Stop(Session session) { super(session, ScrubOrder.STOP); }
    }

    @Command(name = "status", description = "Shows how far the scrubs are and what they found; exit code 8 if a disk cannot be read.", footer = {
            "", "Examples:", "  objectio-cli scrub status", "  objectio-cli scrub status osd1 --watch"})
    static final class Status extends ReadCommand {
        @Mixin
        Which which = new Which();

        private final Session session;

        Status(Session session) {
            super(session);
            this.session = session;
        }

        @Override
        View ask(MetaLink meta) throws CliFailure { return view(meta, session, which.order(ScrubOrder.STATUS)); }
    }
}
