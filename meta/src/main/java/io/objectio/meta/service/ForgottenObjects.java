package io.objectio.meta.service;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Extent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Objects put together again out of the manifests of blobs that no row names. Of several versions of a key the newest counts. The parts of an upload tell
 * neither whether it was completed nor with which of them: they are an object only if somebody says so. Only adds up; one thread at a time.
 */
final class ForgottenObjects {
    /** Some bytes of an object, and where they are. */
    record Run(long offset, Inventories.Blob blob, long blobOffset, long length) {
        private Run shifted(long by) { return new Run(offset + by, blob, blobOffset, length); }

        private long shards() { return blob.copies().stream().map(Inventories.Copy::index).distinct().count(); }
    }

    /** What can be taken in. */
    sealed interface Item {
        /** In order, without a gap. */
        List<Run> runs();

        long size();
    }

    /** An object. parts: 0 for what was written at once. */
    record Found(BucketId bucket, ObjectKey key, InstanceId instance, Instant written, long size, List<Run> runs,
            int parts) implements Item {}

    /** Bytes that the rows know, in a blob out of which they were written anew, and which may be deleted by now. */
    record Rewritten(InstanceId instance, Extent from, Run run) implements Item {
        @Override
        public List<Run> runs() { return List.of(run); }

        @Override
        public long size() { return run.length(); }
    }

    /** Of the same bytes in two blobs: one may have been half written or half deleted. */
    private static final Comparator<Run> BETTER = Comparator.comparingLong(Run::shards).thenComparing(run -> run.blob().blob());
    /** A write that the loss has cut off must not hide the one before it, which was acknowledged. */
    private static final Comparator<Found> NEWER = Comparator
            .<Found, Boolean>comparing(found -> found.runs().stream().allMatch(run -> run.shards() >= TopologyAdmin.SCHEME.k()))
            .thenComparing(Found::written);

    record Name(BucketId bucket, ObjectKey key) {}

    /** What one instance has, and what was said of it first. */
    private record Written(Manifest.Owner first, List<Run> runs, List<Long> sizes) {}

    private final Map<InstanceId, Written> written = new LinkedHashMap<>();
    private final Map<InstanceId, Written> knownParts = new HashMap<>();
    private final Map<Map.Entry<InstanceId, Extent>, Rewritten> rewritten = new LinkedHashMap<>();

    /** extent: where the rows have just these bytes of the owner, if they know them. */
    void add(Inventories.Blob blob, Manifest.Owner owner, Optional<Extent> extent) {
        Run run = new Run(owner.partOffset(), blob, owner.blobOffset(), owner.length());
        if (extent.isPresent()) {
            rewritten.merge(Map.entry(owner.instance(), extent.get()), new Rewritten(owner.instance(), extent.get(), run),
                    BinaryOperator.maxBy(Comparator.comparing(Rewritten::run, BETTER)));
            return;
        }
        add(written, owner, run);
    }

    /** Of a blob that has a row: no object is made of such alone. */
    void addKnown(Inventories.Blob blob, Manifest.Owner owner) {
        if (owner.part() > 0) {
            add(knownParts, owner, new Run(owner.partOffset(), blob, owner.blobOffset(), owner.length()));
        }
    }

    private static void add(Map<InstanceId, Written> to, Manifest.Owner owner, Run run) {
        Written one = to.computeIfAbsent(owner.instance(), _ -> new Written(owner, new ArrayList<>(), new ArrayList<>()));
        one.runs().add(run);
        owner.size().ifPresent(one.sizes()::add);
    }

    /** Whole objects and rewritten bytes; those that share a blob together. withUploads: the parts of an upload are an object, too. */
    List<List<Item>> whole(boolean withUploads) {
        Map<Name, Found> newest = newestAtOnce();
        if (withUploads) {
            uploads().values().forEach(found -> newest.merge(name(found), found, ForgottenObjects::newer));
        }
        Map<BlobId, Set<Item>> byBlob = new HashMap<>();
        Set<Set<Item>> together = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Item found : Stream.<Item>concat(rewritten.values().stream(), newest.values().stream()).toList()) {
            Set<Item> own = new LinkedHashSet<>(List.of(found));
            found.runs().forEach(run -> own.addAll(byBlob.getOrDefault(run.blob().blob(), Set.of())));
            own.forEach(
                    one -> one.runs().forEach(run -> Optional.ofNullable(byBlob.put(run.blob().blob(), own)).ifPresent(together::remove)));
            together.add(own);
        }
        return together.stream().map(List::copyOf).toList();
    }

    private Map<Name, Found> newestAtOnce() {
        Map<Name, Found> newest = new LinkedHashMap<>();
        written.values().stream().flatMap(one -> whole(one).stream()).filter(found -> found.parts() == 0)
                .forEach(found -> newest.merge(name(found), found, ForgottenObjects::newer));
        return newest;
    }

    private static Name name(Found found) { return new Name(found.bucket(), found.key()); }

    private static Found newer(Found one, Found other) { return NEWER.compare(one, other) > 0 ? one : other; }

    /** What an instance has, if that is all of it. */
    private static Optional<Found> whole(Written one) {
        List<Run> runs = List.copyOf(one.runs().stream()
                .collect(Collectors.toMap(Run::offset, run -> run, BinaryOperator.maxBy(BETTER), TreeMap::new)).values());
        long end = 0;
        for (Run run : runs) {
            end = run.offset() == end ? end + run.length() : -1;
        }
        Manifest.Owner owner = one.first();
        return owner.bucket().isEmpty() || owner.key().isEmpty() || !one.sizes().contains(end)
                ? Optional.empty()
                : Optional.of(
                        new Found(owner.bucket().get(), owner.key().get(), owner.instance(), Instant.ofEpochMilli(owner.timeMillis()), end,
                                runs, owner.part()));
    }

    /** By their keys: the newest of each part behind one another, if none is missing from the first to the last and all seem to be of one upload. */
    Map<Name, Found> uploads() {
        Map<Name, List<Found>> known = parts(knownParts);
        Map<Name, Found> uploads = new LinkedHashMap<>();
        parts(written).forEach((name, forgotten) -> UploadParts.ofOneUpload(forgotten, known.getOrDefault(name, List.of()))
                .ifPresent(parts -> uploads.put(name, joined(parts))));
        return uploads;
    }

    private static Map<Name, List<Found>> parts(Map<InstanceId, Written> of) {
        return of.values().stream().flatMap(one -> whole(one).stream()).filter(found -> found.parts() > 0)
                .collect(Collectors.groupingBy(ForgottenObjects::name, LinkedHashMap::new, Collectors.toList()));
    }

    private static Found joined(Collection<Found> parts) {
        List<Run> runs = new ArrayList<>();
        long end = 0;
        for (Found part : parts) {
            long offset = end;
            part.runs().forEach(run -> runs.add(run.shifted(offset)));
            end += part.size();
        }
        Found first = parts.iterator().next();
        Instant last = parts.stream().map(Found::written).max(Comparator.naturalOrder()).orElseThrow();
        return new Found(first.bucket(), first.key(), first.instance(), last, end, runs, parts.size());
    }

    /** Names of which only some bytes are there, or too few shards of the newest version; what was copied has none. */
    Set<Name> incomplete() {
        Map<Name, Found> uploads = uploads();
        Map<Name, Found> newest = newestAtOnce();
        Set<Name> names = new LinkedHashSet<>();
        for (Written one : written.values()) {
            Manifest.Owner owner = one.first();
            if (owner.bucket().isPresent() && owner.key().isPresent()) {
                Name name = new Name(owner.bucket().get(), owner.key().get());
                if (whole(one).map(found -> found.parts() > 0
                        ? !uploads.containsKey(name)
                        : found.written().isAfter(Objects.requireNonNull(newest.get(name)).written())).orElse(true)) {
                    names.add(name);
                }
            }
        }
        return names;
    }
}
