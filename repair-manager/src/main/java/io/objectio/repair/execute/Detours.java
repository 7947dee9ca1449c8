package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.CodingScheme;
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
    /** Addresses whose last call had no answer. */
    private final Set<String> silent = new HashSet<>();
    /** Addresses whose last trouble was a connection that broke or was not made, whatever they have answered since. */
    private final Set<String> unconnected = new HashSet<>();

    Detours(Ticker ticker) { this.ticker = ticker; }

    /**
     * The plans that other OSDs are tried with: two, as one may be past repair. None where the map explains the failure, as nobody would do better. If their maker is silent,
     * the first one in any case: a cursor waits at a blob until some OSD has said that it cannot be made.
     */
    List<BlobPlan> probes(ClusterMap map, List<BlobPlan> plans, CodingScheme scheme) {
        List<BlobPlan> writable = plans.stream().filter(plan -> map.writable(plan.firstTarget().disk())).toList();
        List<BlobPlan> hopeful = writable.stream()
                .filter(plan -> plan.hopeful(scheme) && there(map, plan).map(Place::index).distinct().count() >= scheme.k()).toList();
        return Stream.concat(hopeful.isEmpty() ? Stream.empty() : Stream.of(hopeful.getFirst(), hopeful.getLast()),
                writable.stream().limit(1).filter(plan -> isSilent(plan.firstTarget().address()))).distinct().toList();
    }

    private static Stream<Place> there(ClusterMap map, BlobPlan plan) {
        return plan.sources().stream().filter(source -> map.there(source.disk()));
    }

    /** A disk of each other OSD that may be tried, sources first. */
    static List<Place> candidates(ClusterMap map, BlobPlan plan, int k) {
        Place target = plan.firstTarget();
        Set<String> seen = new HashSet<>(Set.of(target.address()));
        Stream<Place> bystanders = map.disks().stream().filter(disk -> map.there(disk.id()))
                .map(disk -> new Place(target.index(), disk.id(), map.osd(disk.osd()).orElseThrow().address()));
        return Stream.concat(there(map, plan), bystanders).filter(source -> seen.add(source.address())).limit(k).toList();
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

    synchronized void called(String address, boolean answered) {
        if (answered) {
            silent.remove(address);
        } else {
            silent.add(address);
        }
    }

    /** That maker gave no answer, or got none from its sources. ofConnection: the worker had none to it, or lost it. */
    synchronized void metTrouble(String address, boolean ofConnection) {
        if (ofConnection) {
            unconnected.add(address);
        } else {
            unconnected.remove(address);
        }
    }

    /** Would any answer of it show that its last trouble is over, as after a restart? */
    synchronized boolean onlyLackedAConnection(String address) {
        return unconnected.contains(address);
    }

    synchronized boolean isSilent(String address) { return silent.contains(address); }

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
