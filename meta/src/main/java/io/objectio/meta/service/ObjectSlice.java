package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ObjectKey;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** As many blobs of an object as are read in one request of an operator. A blob that has bytes of the object in two slices is in both. */
sealed interface ObjectSlice {
    /** With 4+2 a quarter of it is on one disk at most: seconds, also beside clients. */
    long MAX_BYTES = 1L << 30;
    int MAX_BLOBS = 128;

    /** size: of the object. firstNumber: of the first of the blobs, among all of the object. next: empty at its end. */
    record Blobs(ClusterMap map, long size, int firstNumber, List<BlobRow> blobs, Optional<ObjectCursor> next) implements ObjectSlice {}

    record Refused(MetaResponse answer) implements ObjectSlice {}

    static ObjectSlice of(MetaReader reader, ClusterMap map, String bucketName, String key, Optional<ObjectCursor> from) {
        if (!(reader.answer(new MetaRequest.GetBucket(bucketName)) instanceof MetaResponse.BucketFound(var bucket))) {
            return new Refused(new MetaResponse.Failed(MetaError.NO_SUCH_BUCKET, "no bucket " + bucketName));
        }
        MetaRequest.ByteRange rest = new MetaRequest.ByteRange(from.map(ObjectCursor::offset).orElse(0L), Long.MAX_VALUE);
        MetaResponse looked = reader.answer(new MetaRequest.Lookup(bucket.id(), new ObjectKey(key), Optional.of(rest)));
        if (!(looked instanceof MetaResponse.ObjectFound found)) {
            return new Refused(looked);
        }
        if (from.isPresent() && !from.get().instance().equals(found.version().instance())) {
            return new Refused(
                    new MetaResponse.Failed(MetaError.SOURCE_CHANGED, bucketName + "/" + key + " was overwritten meanwhile; begin again"));
        }
        return first(map, found, from.map(ObjectCursor::blobs).orElse(0));
    }

    /** Of the range that was looked up. */
    static Blobs first(ClusterMap map, MetaResponse.ObjectFound found, int firstNumber) {
        Map<BlobId, BlobRow> untaken = new HashMap<>();
        found.blobs().forEach(row -> untaken.put(row.blob(), row));
        List<BlobRow> blobs = new ArrayList<>();
        long size = found.version().head().size();
        long end = size;
        long bytes = 0;
        for (Extent extent : found.extents()) {
            BlobRow row = untaken.remove(extent.blob());
            if (row != null) {
                if (bytes >= MAX_BYTES || blobs.size() >= MAX_BLOBS) {
                    break;
                }
                blobs.add(row);
                bytes += row.length();
            }
            end = extent.end();
        }
        return new Blobs(map, size, firstNumber, blobs,
                end < size
                        ? Optional.of(new ObjectCursor(found.version().instance(), end, size, firstNumber + blobs.size()))
                        : Optional.empty());
    }
}
