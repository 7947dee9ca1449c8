package io.objectio.cli.command;

import io.objectio.cli.output.LostObjectsView;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.LostObject;
import io.objectio.protocol.admin.AdminResponse.LostObjectsAre;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "lost", description = "Names every object that has too few shards now: what to restore if no disk comes back. Exit code 9 if there is any.", footer = {
        "", "Examples:", "  objectio-cli repair lost", "  objectio-cli repair lost --limit 0 -o json > lost.json"})
final class RepairLostCommand implements Callable<Integer> {
    private final Session session;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "100", description = "At most so many (default 100; 0: all).")
    int limit = 100;

    RepairLostCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure { return session.show(session.ask(this::walk)); }

    private LostObjectsView walk(MetaLink meta) throws CliFailure {
        LostObjectsAre page = meta.ask(new AdminRequest.ListLostObjects(""), LostObjectsAre.class);
        List<LostObject> lost = new ArrayList<>(page.objects());
        if (!page.after().isEmpty() && !tooMany(lost)) {
            ProgressReport progress = session.progress("objects");
            long looked = page.looked();
            try {
                do {
                    page = session.insist(meta, new AdminRequest.ListLostObjects(page.after()), LostObjectsAre.class);
                    lost.addAll(page.objects());
                    looked += page.looked();
                    progress.at(looked, Math.max(looked, page.total()));
                } while (!page.after().isEmpty() && !tooMany(lost));
            } finally {
                progress.end();
            }
        }
        return tooMany(lost) ? new LostObjectsView(lost.subList(0, limit), true) : new LostObjectsView(lost, false);
    }

    private boolean tooMany(List<LostObject> lost) { return limit > 0 && lost.size() > limit; }
}
