package io.objectio.gateway.write;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.placement.SpreadBound;
import io.objectio.gateway.cluster.DiskHealth;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBlob.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Chooses the disks for shards that are made before a commit. Pure. */
final class MendTargets {
    private record Candidate(int index, DiskRow disk, boolean own) {}

    private MendTargets() {}

    /**
     * Best is a disk that answers and leaves the blob well spread, the slot's own before others. One that is in doubt, or another slot's, is taken only to reach k+1.
     *
     * @param good the shards that count
     * @param failed disks that did not take a shard of this blob a moment ago
     * @return may be too few
     */
    static List<Place> choose(ClusterMap map, PgRow pg, WrittenBlob blob, List<Place> good, Set<DiskId> failed, DiskHealth health) {
        List<DiskRow> used = new ArrayList<>(good.stream().flatMap(place -> map.disk(place.disk()).stream()).toList());
        SpreadBound bound = SpreadBound.of(map.disks(), pg.scheme());
        Predicate<Candidate> doubtful = one -> failed.contains(one.disk().id()) || health.suspect(one.disk().id());
        Predicate<Candidate> ofAnotherSlot = one -> !one.own() && pg.names(one.disk().id());
        Comparator<Candidate> better = Comparator.<Candidate, Boolean>comparing(one -> health.suspect(one.disk().id()))
                .thenComparing(one -> failed.contains(one.disk().id()))
                .thenComparing(ofAnotherSlot::test)
                .thenComparing(one -> !bound.allows(used, one.disk()))
                .thenComparing(one -> !bound.loosened().allows(used, one.disk()))
                .thenComparing(one -> !one.own())
                .thenComparingLong(one -> lot(blob.blob(), one.disk().id()));
        List<Candidate> candidates = candidates(map, pg, blob);
        List<Place> all = new ArrayList<>(good);
        while (true) {
            candidates.removeIf(one -> used.contains(one.disk()) || all.stream().anyMatch(place -> place.index() == one.index()));
            Optional<Candidate> best = candidates.stream().min(better)
                    .filter(one -> all.size() < pg.scheme().ackShards() || !doubtful.or(ofAnotherSlot).test(one));
            if (best.isEmpty()) {
                return List.copyOf(all.subList(good.size(), all.size()));
            }
            DiskRow disk = best.get().disk();
            used.add(disk);
            all.add(new Place(best.get().index(), disk.id(), disk.incarnation()));
        }
    }

    /** A disk that meta counts out for a shard of this blob is not asked again, but the slot's own may be under a new incarnation. */
    private static List<Candidate> candidates(ClusterMap map, PgRow pg, WrittenBlob blob) {
        List<Candidate> candidates = new ArrayList<>();
        for (DiskRow disk : map.disks()) {
            boolean held = blob.durable().stream().anyMatch(place -> place.disk().equals(disk.id()));
            for (int index = 0; index < pg.slots().size(); index++) {
                boolean own = pg.slots().get(index).current().equals(disk.id());
                if (map.writable(disk.id()) && (own || !held)) {
                    candidates.add(new Candidate(index, disk, own));
                }
            }
        }
        return candidates;
    }

    /** All uploads lose the same host at the same moment, and must not all turn to one disk. */
    private static long lot(BlobId blob, DiskId disk) {
        return new SplittableRandom(Objects.hash(blob, disk)).nextLong();
    }
}
