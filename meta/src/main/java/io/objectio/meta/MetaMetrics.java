package io.objectio.meta;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.meta.service.MetaService;
import io.objectio.meta.service.ShownDisks;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.DiskReport;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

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
        metrics.gauge("objectio_disks", "Disks of an OSD in each state, as disk-status shows them",
                sample -> service.get().flatMap(MetaService::map).ifPresent(map -> disks(map, sample)), "osd", "state");
        ofDisks(metrics, service, "objectio_disk_capacity_bytes", "Size of a disk's file system", DiskReport::capacityBytes);
        ofDisks(metrics, service, "objectio_disk_free_bytes", "What is free in a disk's file system, its reserve included",
                DiskReport::freeBytes);
        metrics.gauge("objectio_metadata_clock_offset_seconds", "How far this node's clock is ahead of the median of the metadata nodes'",
                sample -> service.get().ifPresent(now -> sample.is(now.clockAhead().toMillis() / 1000.0)));
        ofRows(metrics, service, "objectio_objects_exposed",
                "Objects that lack no shard and would not survive the loss of one failure domain, though the disks allow better",
                (reader, map) -> reader.spread(map).exposedObjects());
        ofRows(metrics, service, "objectio_repair_paused", "Whether an operator has paused repair (1) or not (0)",
                (reader, _) -> reader.repairSettings().paused() ? 1 : 0);
        metrics.gauge("objectio_removal_stopped",
                "Whether deleted objects keep their space until gc resume or a right clock (1) or not (0)",
                sample -> service.get().ifPresent(now -> sample.is(now.removalStands() ? 1 : 0)));
    }

    private static void ofRows(MetricsRegistry metrics, Supplier<Optional<MetaService>> service, String name, String help,
            BiFunction<MetaReader, ClusterMap, Number> value) {
        metrics.gauge(name, help, sample -> service.get().ifPresent(now -> sample.is(now.read(value).doubleValue())));
    }

    private static void ofDisks(MetricsRegistry metrics, Supplier<Optional<MetaService>> service, String name, String help,
            ToLongFunction<DiskReport> value) {
        metrics.gauge(name, help, sample -> service.get().ifPresent(now -> now.map().ifPresent(map -> {
            // By path, which a disk that was replaced may still share with the new one.
            Map<List<String>, Long> values = new HashMap<>();
            now.diskReports().stream().filter(DiskReport::knowsItsSpace).forEach(report -> map.disk(report.disk())
                    .ifPresent(row -> values.put(List.of(row.osd().name(), report.path()), value.applyAsLong(report))));
            values.forEach((labels, bytes) -> sample.is((double) bytes, labels.getFirst(), labels.getLast()));
        })), "osd", "path");
    }

    /** With zeros, so that the first failure is a change of something that was there. */
    private static void disks(ClusterMap map, MetricsRegistry.Sample sample) {
        ShownDisks.of(map).stream().collect(Collectors.groupingBy(DiskRow::osd)).forEach((osd, disks) -> {
            for (DiskState state : DiskState.values()) {
                sample.is((double) disks.stream().filter(disk -> ShownDisks.state(map, disk) == state).count(), osd.name(),
                        state.name().toLowerCase(Locale.ROOT));
            }
        });
    }
}
