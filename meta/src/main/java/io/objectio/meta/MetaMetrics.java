package io.objectio.meta;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.meta.service.MetaService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What a metadata node shows of its state. */
final class MetaMetrics {
    private MetaMetrics() {}

    /** service: empty while the node does not run, or has no state yet. */
    static void register(MetricsRegistry metrics, Supplier<Optional<MetaService>> service) {
        metrics.gauge("objectio_osd_up", "Whether an OSD is UP (1) or DOWN (0), from the metadata's rows",
                sample -> service.get().flatMap(MetaService::map).map(ClusterMap::osds).orElse(List.of())
                        .forEach(osd -> sample.is(osd.state() == OsdState.UP ? 1 : 0, osd.id().name())),
                "osd");
        metrics.gauge("objectio_blobs",
                "Objects, counted by their blobs' owners, by the number of shards that are not there; counted from the metadata's rows and findings",
                sample -> service.get().map(MetaService::counts).ifPresent(now -> {
                    for (int missing = 0; missing < now.missing().size(); missing++) {
                        sample.is((double) now.missing().get(missing), Integer.toString(missing));
                    }
                    sample.is((double) now.lost(), "unrepairable");
                }), "missing");
        metrics.gauge("objectio_objects_exposed",
                "Objects that lack no shard and would not survive the loss of one failure domain, though the disks allow better",
                sample -> service.get().ifPresent(now -> sample.is((double) now.exposedObjects())));
    }
}
