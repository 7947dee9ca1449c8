package io.objectio.cli.output;

import io.objectio.common.setup.ClusterSetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code cluster init}. The keys themselves stay in their file. */
public record ClusterInitView(Path folder, ClusterSetup.Made made) implements View {
    @Override
    public String schema() { return "cluster.init/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        List<String> lines = new ArrayList<>();
        lines.add("Cluster " + made.credentials().clusterId() + " in " + folder);
        if (made.done().isEmpty()) {
            lines.add("  nothing was missing, nothing was changed");
        }
        made.done().forEach(done -> lines.add("  " + done));
        if (!made.added().isEmpty()) {
            lines.add("Next: copy " + folder + "/NODE/. to /etc/objectio on the hosts of " + String.join(", ", made.added())
                    + " (scp -rp), then start the daemons; the very first metadata"
                    + " node once with --bootstrap, the others once with --join. docs/operations.md has the steps.");
        }
        return lines;
    }

    @Override
    public Fields json() {
        return new Fields().put("cluster_id", made.credentials().clusterId()).put("folder", folder.toString()).putTexts("done",
                made.done());
    }
}
