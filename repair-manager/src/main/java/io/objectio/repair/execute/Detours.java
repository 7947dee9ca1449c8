package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.repair.plan.BlobPlan;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which OSD makes the shards for another one that is up and cannot: a link is cut between it and its sources, or between it and this worker
 * (docs/decisions/0021). In a worker's memory. Threads: any.
 */
final class Detours {
    /** Then the direct way is tried again, which may cost the deadline of a call. */
    static final Duration KEPT = Duration.ofMinutes(2);
    private static final Logger log = LoggerFactory.getLogger(Detours.class);

    private record Detour(Place via, long since) {}

    private final Ticker ticker;
    /** By the address of the target's OSD. */
    private final Map<String, Detour> detours = new TreeMap<>();

    Detours(Ticker ticker) { this.ticker = ticker; }

    /** A disk of each other OSD that may be tried, sources first. None where the map explains the failure: then nobody would do better. */
    static List<Place> candidates(ClusterMap map, BlobPlan plan, int k) {
        Place target = plan.firstTarget();
        List<Place> there = plan.sources().stream().filter(source -> map.there(source.disk())).toList();
        if (!map.writable(target.disk()) || there.stream().map(Place::index).distinct().count() < k) {
            return List.of();
        }
        Set<String> seen = new HashSet<>(Set.of(target.address()));
        Stream<Place> bystanders = map.disks().stream().filter(disk -> map.there(disk.id()))
                .map(disk -> new Place(target.index(), disk.id(), map.osd(disk.osd()).orElseThrow().address()));
        return Stream.concat(there.stream(), bystanders).filter(source -> seen.add(source.address())).limit(k).toList();
    }

    /** Whose OSD is to be asked for shards that go there: as a rule the target's own. */
    synchronized Place maker(Place target) {
        Detour detour = current().get(target.address());
        return detour == null ? target : detour.via();
    }

    /** A shard has come to the target that way. */
    synchronized void found(Place target, Place via) {
        if (current().put(target.address(), new Detour(via, ticker.nanos())) == null) {
            log.warn("another OSD makes the shards for one that is out of reach or does not reach its sources target={} via={}",
                    target.address(), via.address());
        }
    }

    /** That maker has failed; one that was found meanwhile stays. */
    synchronized void failed(Place target, Place maker) {
        if (maker(target).equals(maker)) {
            detours.remove(target.address());
        }
    }

    /** To be appended to why repair goes at its speed; empty without detours. */
    synchronized String reason() {
        return current().entrySet().stream().map(entry -> "; a link of the OSD at " + entry.getKey() + " seems cut, the one at "
                + entry.getValue().via().address() + " makes its shards").collect(Collectors.joining());
    }

    private Map<String, Detour> current() {
        long now = ticker.nanos();
        detours.values().removeIf(detour -> now - detour.since() > KEPT.toNanos());
        return detours;
    }
}
