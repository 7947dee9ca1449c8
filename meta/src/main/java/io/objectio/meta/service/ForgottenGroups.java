package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Rows for placement groups that were made in the part of the log that was lost, out of where the shards of one of their blobs lie. Pure. */
final class ForgottenGroups {
    private ForgottenGroups() {}

    /** One for each group of these blobs that the map lacks, if there are disks enough. */
    static List<PgRow> of(ClusterMap map, List<WrittenBlob> blobs) {
        Map<PgId, PgRow> groups = new TreeMap<>();
        blobs.stream().filter(blob -> map.pg(blob.pg()).isEmpty())
                .forEach(blob -> row(map, blob).ifPresent(row -> groups.putIfAbsent(blob.pg(), row)));
        return List.copyOf(groups.values());
    }

    /** A slot whose shard is nowhere gets any disk that is left; should that be a bad place, the slot moves like any other. */
    private static Optional<PgRow> row(ClusterMap map, WrittenBlob blob) {
        Map<Integer, DiskId> disks = new TreeMap<>();
        blob.durable().stream().filter(place -> !disks.containsValue(place.disk()))
                .forEachOrdered(place -> disks.put(place.index(), place.disk()));
        Iterator<DiskId> others = map.disks().stream().map(DiskRow::id).filter(disk -> !disks.containsValue(disk))
                .sorted(Comparator.comparing(disk -> !map.writable(disk))).toList().iterator();
        int slots = blob.shardCrcs().size();
        for (int index = 0; index < slots && others.hasNext(); index++) {
            disks.computeIfAbsent(index, _ -> others.next());
        }
        return disks.size() < slots
                ? Optional.empty()
                : Optional.of(new PgRow(blob.pg(), TopologyAdmin.SCHEME, map.epoch(), disks.values().stream().map(Slot::of).toList()));
    }
}
