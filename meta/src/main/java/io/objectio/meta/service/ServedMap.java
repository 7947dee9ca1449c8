package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.Epoch;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.wire.ClusterCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The map that daemons are given, and the epoch in which this node first saw each of its rows as it is: who has an earlier map gets only the rows that are newer
 * (decision 0063). There is one for an epoch, so its cursors are those of the first question. Immutable.
 */
final class ServedMap {
    private final ClusterMap map;
    private final int crc;
    /** The oldest map whose difference is known. */
    private final Epoch since;
    /** By the id of an OSD, disk or group; none for a row that is as it was then. */
    private final Map<Object, Epoch> changedIn;

    ServedMap(ClusterMap first) { this(first, first.epoch(), Map.of()); }

    private ServedMap(ClusterMap map, Epoch since, Map<Object, Epoch> changedIn) {
        this.map = map;
        this.crc = ClusterCodec.crc(map);
        this.since = since;
        this.changedIn = changedIn;
    }

    Epoch epoch() { return map.epoch(); }

    /** Changes cannot say that a row has gone, which is rare: everybody gets the whole map then. */
    ServedMap next(ClusterMap newer) {
        if (!map.osds().stream().allMatch(osd -> newer.osd(osd.id()).isPresent())
                || !map.disks().stream().allMatch(disk -> newer.disk(disk.id()).isPresent())
                || !map.pgs().stream().allMatch(pg -> newer.pg(pg.id()).isPresent())) {
            return new ServedMap(newer);
        }
        Map<Object, Epoch> changed = new HashMap<>(changedIn);
        newer.osds().stream().filter(osd -> !map.osd(osd.id()).equals(Optional.of(osd)))
                .forEach(osd -> changed.put(osd.id(), newer.epoch()));
        newer.disks().stream().filter(disk -> !map.disk(disk.id()).equals(Optional.of(disk)))
                .forEach(disk -> changed.put(disk.id(), newer.epoch()));
        newer.pgs().stream()
                .filter(pg -> !map.pg(pg.id()).equals(Optional.of(pg)) || map.full().contains(pg.id()) != newer.full().contains(pg.id()))
                .forEach(pg -> changed.put(pg.id(), newer.epoch()));
        return new ServedMap(newer, since, changed);
    }

    /** For who has the map of that epoch, or none. */
    MetaResponse.OfMap answer(Optional<Epoch> known) {
        if (known.equals(Optional.of(epoch()))) {
            return new MetaResponse.MapUnchanged();
        }
        return known.filter(old -> old.compareTo(since) >= 0 && old.compareTo(epoch()) < 0).<MetaResponse.OfMap>map(this::changesAfter)
                .orElseGet(() -> new MetaResponse.MapIs(map));
    }

    private MetaResponse.MapChanged changesAfter(Epoch known) {
        Predicate<Object> newer = id -> changedIn.getOrDefault(id, since).compareTo(known) > 0;
        List<PgRow> groups = map.pgs().stream().filter(pg -> newer.test(pg.id())).toList();
        return new MetaResponse.MapChanged(new ClusterMap(map.cluster(), epoch(),
                map.osds().stream().filter(osd -> newer.test(osd.id())).toList(),
                map.disks().stream().filter(disk -> newer.test(disk.id())).toList(), groups,
                groups.stream().map(PgRow::id).filter(map.full()::contains).collect(Collectors.toSet())), crc);
    }
}
