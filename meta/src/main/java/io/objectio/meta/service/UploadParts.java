package io.objectio.meta.service;

import io.objectio.meta.service.ForgottenObjects.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Which parts of one key are an upload. Manifests do not name the upload, so only numbers and times tell; where they leave a doubt there is no answer, as an
 * object with wrong bytes is worse than one that is listed as left. Pure.
 */
final class UploadParts {
    /** Clients begin several parts at once, in any order. */
    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    private UploadParts() {}

    /**
     * In their order.
     *
     * @param forgotten at least one
     * @param known     those in blobs that have a row: a short last part shares its blob, and is often the first to be done
     */
    static Optional<Collection<Found>> ofOneUpload(List<Found> forgotten, List<Found> known) {
        SortedMap<Integer, Found> parts = newest(forgotten);
        Instant from = parts.values().stream().map(Found::written).min(Comparator.naturalOrder()).orElseThrow().minus(AT_ONCE);
        return parts.lastKey() == parts.size() && !isMixed(forgotten, parts) && addLast(parts, newest(known), from)
                ? Optional.of(parts.values())
                : Optional.empty();
    }

    private static SortedMap<Integer, Found> newest(List<Found> parts) {
        return parts.stream().collect(
                Collectors.toMap(Found::parts, part -> part, BinaryOperator.maxBy(Comparator.comparing(Found::written)), TreeMap::new));
    }

    /** A part that has taken the place of another may have begun a second upload, of which the older ones are not. */
    private static boolean isMixed(List<Found> all, SortedMap<Integer, Found> newest) {
        return all.stream().filter(part -> !part.equals(newest.get(part.parts())))
                .map(part -> Objects.requireNonNull(newest.get(part.parts())).written()).min(Comparator.naturalOrder())
                .filter(anew -> newest.values().stream().anyMatch(part -> part.written().isBefore(anew.minus(AT_ONCE)))).isPresent();
    }

    /** False if the known ones may be of another upload, or older ones of this one, whose first parts were sent again. */
    private static boolean addLast(SortedMap<Integer, Found> parts, SortedMap<Integer, Found> known, Instant from) {
        int forgotten = parts.size();
        for (Found next = known.get(forgotten + 1); next != null; next = known.get(parts.size() + 1)) {
            if (next.written().isBefore(from)) {
                if (!known.containsKey(1)) {
                    return false;
                }
                break;
            }
            parts.put(next.parts(), next);
        }
        return parts.size() == forgotten || known.firstKey() > forgotten;
    }
}
