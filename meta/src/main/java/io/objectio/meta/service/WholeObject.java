package io.objectio.meta.service;

import io.objectio.common.id.BlobId;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All extents of an object, and each of their blobs once, both in the order of its bytes. */
record WholeObject(List<Extent> extents, List<BlobRow> blobs) {
    /** found: looked up with all its range, which gives the first page of them. */
    static WholeObject of(MetaReader reader, MetaResponse.ObjectFound found) {
        List<Extent> extents = new ArrayList<>(found.extents());
        Map<BlobId, BlobRow> blobs = new LinkedHashMap<>();
        found.blobs().forEach(row -> blobs.put(row.blob(), row));
        boolean more = found.more();
        while (more && reader.answer(new MetaRequest.GetExtents(found.version().instance(), extents.getLast().end(),
                Long.MAX_VALUE)) instanceof MetaResponse.Extents page) {
            extents.addAll(page.extents());
            page.blobs().forEach(row -> blobs.putIfAbsent(row.blob(), row));
            more = page.more();
        }
        return new WholeObject(extents, List.copyOf(blobs.values()));
    }
}
