package io.objectio.it.convergence;

import io.objectio.meta.command.Command;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.MetaReader;
import java.util.ArrayList;
import java.util.List;

/** Gives the orders of {@code objectio-cli repair}. */
final class ModelOperator {
    private final ModelCluster cluster;

    ModelOperator(ModelCluster cluster) { this.cluster = cluster; }

    void order() {
        ModelDisk disk = cluster.any(cluster.disks);
        switch (cluster.random.nextInt(6)) {
            case 0 -> set(settings().withPaused(true));
            case 1 -> start(cluster.any(List.of("bucket " + ModelWriter.BUCKET, "osd " + disk.osd.name(), "disk " + disk.id)));
            case 2 -> set(settings().withPasses(settings().lastPass(), settings().passes().stream().skip(1).toList()));
            default -> resume();
        }
    }

    void resume() { set(settings().withPaused(false)); }

    /** They find what a scrub would. */
    void passOverAllOsds() { cluster.map().osds().forEach(osd -> start("osd " + osd.id().name())); }

    RepairSettings settings() { return cluster.read(MetaReader::repairSettings); }

    private void start(String scope) {
        RepairSettings now = settings();
        List<RepairSettings.Pass> passes = new ArrayList<>(now.passes());
        passes.add(new RepairSettings.Pass(now.lastPass() + 1, scope, "", 0, 0));
        if (passes.size() <= RepairSettings.MAX_PASSES) {
            set(now.withPasses(now.lastPass() + 1, passes));
        }
    }

    private void set(RepairSettings settings) { cluster.lead(new Command.SetRepair(settings)); }
}
