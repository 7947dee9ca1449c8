package io.objectio.osd.rebuild;

import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sources of a blob: which of them to read now, and what was wrong with those that are out. One thread. */
final class Sources {
    /** Faults that a message names; a shard may have been looked for on every disk. */
    private static final int MAX_DESCRIBED = 8;

    private final int k;
    private final List<Place> usable;
    /** Damaged somewhere, those that failed last at the end. */
    private final SequencedSet<Place> inParts = new LinkedHashSet<>();
    /** Those of them that have not failed for the piece at hand. */
    private final List<Place> lastResort = new ArrayList<>(0);
    private final Map<Place, SourceFault> faults = new LinkedHashMap<>();

    Sources(int k, List<Place> sources) {
        this.k = k;
        this.usable = new ArrayList<>(sources);
    }

    /** Those of the blob; a target is no source: what is there is damaged or not there. */
    static Sources of(RebuildBlob blob) {
        return new Sources(blob.scheme().k(), blob.sources().stream().filter(source -> blob.targets().stream()
                .noneMatch(target -> target.disk().equals(source.disk()) && target.index() == source.index())).toList());
    }

    /**
     * The places to read for those shards: the first k of different indexes in the order given, filled up with damaged ones that are to be tried. Where each
     * shard has a copy among those that are not damaged, only these.
     *
     * @throws RebuildFailed TOO_FEW_SOURCES
     */
    List<Place> choose(Set<Integer> wanted) throws RebuildFailed {
        Map<Integer, Place> chosen = new LinkedHashMap<>();
        for (Place place : usable) {
            if (chosen.size() < k) {
                chosen.putIfAbsent(place.index(), place);
            }
        }
        if (chosen.keySet().containsAll(wanted)) {
            return chosen.values().stream().filter(place -> wanted.contains(place.index())).toList();
        }
        for (Place place : lastResort) {
            if (chosen.size() < k) {
                chosen.putIfAbsent(place.index(), place);
            }
        }
        if (chosen.size() < k) {
            throw new RebuildFailed(Reason.TOO_FEW_SOURCES,
                    chosen.size() + " shards can be read " + chosen.keySet().stream().map(index -> index + 1).sorted().toList() + " and "
                            + k + " are needed; " + describe());
        }
        return List.copyOf(chosen.values());
    }

    /** Places that may know the manifest, which the first m + 1 shards carry in a head with a CRC of its own. */
    List<Place> carriers(int m) {
        return Stream.concat(usable.stream(), inParts.stream()).filter(place -> place.index() <= m).toList();
    }

    /** A target that was found good, to be asked last. */
    void add(Place place) { usable.add(place); }

    /** It is not used again, unless it is said to be {@link #goodInParts}. */
    void out(Place place, Kind kind, String message) {
        usable.remove(place);
        inParts.remove(place);
        lastResort.remove(place);
        faults.putIfAbsent(place, new SourceFault(place.index(), place.disk(), kind, message));
    }

    /** A target, or a source that is out, is damaged somewhere: it may be read after {@link #tryDamagedOnes}. */
    void goodInParts(Place place) {
        inParts.add(place);
    }

    /** Are they k with the damaged ones? */
    boolean enoughInParts() {
        return Stream.concat(usable.stream(), inParts.stream()).map(Place::index).distinct().count() >= k;
    }

    /** For the next piece, each once. */
    void tryDamagedOnes() {
        lastResort.clear();
        lastResort.addAll(inParts);
    }

    List<SourceFault> faults() { return List.copyOf(faults.values()); }

    /** People count shards from 1. */
    private String describe() {
        return faults.isEmpty()
                ? "no other source was named"
                : faults.values().stream().sorted(Comparator.comparing(fault -> fault.kind() == Kind.ABSENT)).limit(MAX_DESCRIBED)
                        .map(fault -> "shard " + (fault.index() + 1) + " " + fault.kind() + ": " + fault.message())
                        .collect(Collectors.joining("; "));
    }
}
