package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ObjectKey;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminResponse.LostObject;
import io.objectio.protocol.admin.AdminResponse.LostObjectsAre;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * {@code repair lost}: every object with bytes in a blob that has too few shards. No row leads from a blob to its keys, so all objects are gone through, a page of one
 * bucket at a time, and no disk is asked. The place is {@code BUCKET/KEY} of the last one looked at, or {@code BUCKET/} in front of a bucket. Stateless.
 */
final class LostObjects {
    private static final int PAGE_KEYS = 1_000;
    /** Of a page: one object may have as many. */
    private static final int PAGE_EXTENTS = 10_000;

    private LostObjects() {}

    static LostObjectsAre page(MetaReader reader, ClusterMap map, List<Finding> findings, String after) {
        Counts counts = after.isEmpty() ? reader.health(map, findings) : reader.countsBy(map);
        String[] place = after.split("/", 2);
        List<Map.Entry<BucketId, String>> buckets = ObjectNames.buckets(reader).entrySet().stream()
                .filter(bucket -> bucket.getValue().compareTo(place[0]) >= 0).sorted(Map.Entry.comparingByValue()).limit(2).toList();
        if ((after.isEmpty() && counts.lost() == 0) || buckets.isEmpty()) {
            return new LostObjectsAre(List.of(), 0, counts.objects(), "");
        }
        BucketId bucket = buckets.getFirst().getKey();
        String name = buckets.getFirst().getValue();
        String last = name.equals(place[0]) && place.length == 2 ? place[1] : "";
        MetaResponse.ObjectPage keys = (MetaResponse.ObjectPage) reader
                .answer(new MetaRequest.ListObjects(bucket, "", last, "", PAGE_KEYS));
        Predicate<BlobRow> isLost = reader.lost(map, findings);
        List<LostObject> lost = new ArrayList<>();
        int looked = 0;
        for (int extents = 0; looked < keys.objects().size() && extents < PAGE_EXTENTS; looked++) {
            MetaResponse.ListedObject listed = keys.objects().get(looked);
            last = listed.key();
            WholeObject object = WholeObject.of(reader, (MetaResponse.ObjectFound) reader
                    .answer(new MetaRequest.Lookup(bucket, new ObjectKey(last), Optional.of(MetaRequest.ByteRange.ALL))));
            extents += object.extents().size();
            long bytes = lostBytes(object, isLost);
            if (bytes > 0) {
                lost.add(new LostObject(name, last, listed.size(), bytes));
            }
        }
        boolean more = looked < keys.objects().size() || keys.next().isPresent();
        String next = more ? name + "/" + last : buckets.size() > 1 ? buckets.getLast().getValue() + "/" : "";
        return new LostObjectsAre(lost, looked, counts.objects(), next);
    }

    private static long lostBytes(WholeObject object, Predicate<BlobRow> isLost) {
        Set<BlobId> lost = object.blobs().stream().filter(isLost).map(BlobRow::blob).collect(Collectors.toSet());
        return object.extents().stream().filter(extent -> lost.contains(extent.blob())).mapToLong(Extent::length).sum();
    }
}
