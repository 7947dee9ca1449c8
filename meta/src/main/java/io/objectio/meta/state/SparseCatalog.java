package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaResponse.OwnedExtent;
import io.objectio.protocol.meta.MetaResponse.SparseBlob;
import io.objectio.protocol.wire.FieldReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Blobs of which less than half is live, as owners left or were refused: what is live in them is to be written anew, so that the rest can go.
 *
 * <p>A row among the tasks, {@code group | 86 | since in ms 8 | PG 8 | blob 16}, is there exactly while the blob's own row says so: both change in one
 * batch.
 */
final class SparseCatalog {
    private SparseCatalog() {}

    /** Follows a blob's row from one state to the next. */
    static void follow(RowBatch rows, PgId pg, BlobId blob, BlobRecord from, BlobRecord to) {
        if (from.isSparse() != to.isSparse()) {
            if (to.isSparse()) {
                rows.put(Family.TASKS, key(to.since(), pg, blob), RowFields.writer().toArray());
            } else {
                rows.delete(Family.TASKS, key(from.since(), pg, blob));
            }
        }
    }

    /** Those that are so since before that time, in order, without the first so many. */
    static List<SparseBlob> oldest(Rows rows, Instant before, int skip, int limit) {
        int skipped = 0;
        List<SparseBlob> blobs = new ArrayList<>();
        byte[] kind = Keys.start().u8(TaskCatalog.SPARSE_INDEX).toArray();
        byte[] end = Keys.start().u8(TaskCatalog.SPARSE_INDEX).i64(before.toEpochMilli()).toArray();
        try (RowCursor cursor = rows.cursor(Family.TASKS, kind, end)) {
            for (; cursor.valid() && blobs.size() < limit; cursor.next()) {
                if (skipped++ < skip) {
                    continue;
                }
                FieldReader in = KeyReader.at(cursor.key(), kind.length + Long.BYTES);
                PgId pg = in.pg();
                BlobId blob = in.blob();
                BlobCatalog.find(rows, pg, blob).ifPresent(
                        record -> blobs.add(new SparseBlob(new ObjectReader(rows).blobRow(pg, blob, record), live(rows, blob, record))));
            }
        }
        return blobs;
    }

    private static List<OwnedExtent> live(Rows rows, BlobId blob, BlobRecord record) {
        return BlobOwners.of(rows, blob, record).stream()
                .flatMap(owner -> BlobOwners.extents(rows, blob, owner).stream().map(extent -> new OwnedExtent(owner, extent))).toList();
    }

    private static byte[] key(Instant since, PgId pg, BlobId blob) {
        return Keys.start().u8(TaskCatalog.SPARSE_INDEX).i64(since.toEpochMilli()).pg(pg).blob(blob).toArray();
    }
}
