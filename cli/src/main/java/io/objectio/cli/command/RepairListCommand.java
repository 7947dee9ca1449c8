package io.objectio.cli.command;

import io.objectio.cli.output.RepairListView;
import io.objectio.cli.output.View;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists what is to be repaired, the most endangered first.", footer = {"", "Examples:",
        "  objectio-cli repair list", "  objectio-cli repair list --state unrepairable -o json"})
final class RepairListCommand extends ReadCommand {
    private static final int PAGE = 1000;

    @Option(names = "--state", paramLabel = "STATE", description = "Only those: queued, active, waiting or unrepairable.")
    AdminResponse.@Nullable RepairState state;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "100", description = "At most so many (default 100; 0: all).")
    int limit = 100;

    RepairListCommand(Session session) { super(session); }

    @Override
    View ask(MetaLink meta) throws CliFailure {
        List<AdminResponse.Repair> repairs = new ArrayList<>();
        String after = "";
        boolean more = true;
        while (more && (limit <= 0 || repairs.size() < limit)) {
            int wanted = limit <= 0 ? PAGE : Math.min(PAGE, limit - repairs.size());
            AdminResponse.RepairsAre page = meta.ask(new AdminRequest.ListRepairs(Optional.ofNullable(state), after, wanted),
                    AdminResponse.RepairsAre.class);
            repairs.addAll(page.repairs());
            more = !page.after().isEmpty() && !page.after().equals(after);
            after = page.after();
        }
        return new RepairListView(repairs, more, more && state == null && anyUnrepairable(meta));
    }

    /** They come last in the list. */
    private static boolean anyUnrepairable(MetaLink meta) throws CliFailure {
        AdminResponse.RepairsAre first = meta.ask(new AdminRequest.ListRepairs(Optional.of(AdminResponse.RepairState.UNREPAIRABLE), "", 1),
                AdminResponse.RepairsAre.class);
        return !first.repairs().isEmpty() || !first.after().isEmpty();
    }
}
