package io.objectio.gateway.write;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.placement.Placer;
import io.objectio.common.placement.SpreadBound;
import io.objectio.common.time.RandomSource;
import io.objectio.gateway.cluster.DiskHealth;
import io.objectio.gateway.write.PgChooser.Choice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Finds other disks of one map for the slots of a blob whose own do not serve. Any thread. */
final class StandIns {
    private final ClusterMap map;
    private final RandomSource random;
    private final Map<CodingScheme, SpreadBound> bounds = new ConcurrentHashMap<>();

    StandIns(ClusterMap map, RandomSource random) {
        this.map = map;
        this.random = random;
    }

    /**
     * The choice as it is where they do not make k+1. Rather than no write at all, a failure domain takes one shard beyond its bound: as with a blob of k+1,
     * it cannot be spared until repair has brought the shards home (decision 0038).
     */
    Choice added(Choice choice, DiskHealth health) {
        PgRow pg = choice.pg();
        SpreadBound bound = bounds.computeIfAbsent(pg.scheme(), scheme -> SpreadBound.of(map.disks(), scheme));
        List<DiskRow> answering = map.writableDisks().stream().filter(disk -> !health.suspect(disk.id())).toList();
        List<DiskRow> quick = answering.stream().filter(disk -> !health.slowToWrite(disk.id())).toList();
        Optional<Choice> best = within(bound, pg, quick);
        long ownAnswering = pg.slots().stream().map(Slot::current).filter(disk -> map.writable(disk) && !health.suspect(disk)).count();
        if (ownAnswering >= pg.scheme().ackShards()) {
            return best.orElse(choice);
        }
        // A slow disk is better than a crowded host, and both are better than no write.
        return best.or(() -> quick.size() < answering.size() ? within(bound, pg, answering) : Optional.empty())
                .or(() -> within(bound.loosened(), pg, quick))
                .or(() -> within(bound.loosened(), pg, answering)).orElse(choice);
    }

    private Optional<Choice> within(SpreadBound bound, PgRow pg, List<DiskRow> usable) {
        Set<DiskId> own = pg.slots().stream().map(Slot::current).collect(Collectors.toSet());
        List<DiskRow> used = new ArrayList<>();
        List<DiskRow> free = new ArrayList<>();
        for (DiskRow disk : usable) {
            if (own.contains(disk.id())) {
                used.add(disk);
            } else if (!pg.names(disk.id())) {
                free.add(disk);
            }
        }
        Set<Integer> absent = new HashSet<>();
        Map<Integer, DiskId> standIns = new HashMap<>();
        long seed = Placer.standInSeed(pg.id(), random.nextLong());
        for (int i = 0; i < pg.slots().size(); i++) {
            DiskId disk = pg.slots().get(i).current();
            if (used.stream().anyMatch(row -> row.id().equals(disk))) {
                continue;
            }
            free.removeIf(row -> !bound.allows(used, row) || standIns.containsValue(row.id()));
            if (free.isEmpty()) {
                absent.add(i);
            } else {
                DiskId standIn = Placer.place(free, used, bound, _ -> 1, seed, used.size() + 1).getLast();
                used.add(map.disk(standIn).orElseThrow());
                standIns.put(i, standIn);
            }
        }
        return used.size() < pg.scheme().ackShards() ? Optional.empty() : Optional.of(new Choice(pg, absent, standIns));
    }
}
