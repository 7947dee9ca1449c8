package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.InstanceId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Who owns parts of a blob: the instance that its row names, or with more of them the `owners` rows, one for each extent. */
final class BlobOwners {
    private BlobOwners() {}

    static void put(RowBatch rows, Extent extent, InstanceId owner) {
        rows.put(Family.OWNERS, Keys.owner(extent.blob(), extent.blobOffset(), owner), RowFields.ofLong(extent.length()));
    }

    /** The only owner gets a row for each of its extents in the blob, as it is not the only one any more. */
    static void spellOut(RowBatch rows, BlobId blob, InstanceId owner) {
        extents(rows, blob, owner).forEach(extent -> put(rows, extent, owner));
    }

    /** Does an extent of the instance name the blob? By its own extents: they are few, while a blob may have many owners. */
    static boolean owns(Rows rows, BlobId blob, InstanceId instance) {
        return !extents(rows, blob, instance).isEmpty();
    }

    /** The extents of the instance that name the blob. */
    static List<Extent> extents(Rows rows, BlobId blob, InstanceId instance) {
        List<Extent> extents = new ArrayList<>();
        byte[] prefix = Keys.instance(instance);
        try (RowCursor cursor = rows.cursor(Family.EXTENTS, prefix, Keys.behind(prefix))) {
            for (; cursor.valid(); cursor.next()) {
                Extent extent = BlobCatalog.extent(cursor.key(), cursor.value());
                if (extent.blob().equals(blob)) {
                    extents.add(extent);
                }
            }
        }
        return extents;
    }

    /** How many `owners` rows the blob has, counted as far as limit. */
    static int rows(Rows rows, BlobId blob, int limit) {
        byte[] prefix = Keys.owners(blob);
        int count = 0;
        try (RowCursor cursor = rows.cursor(Family.OWNERS, prefix, Keys.behind(prefix))) {
            for (; cursor.valid() && count < limit; cursor.next()) {
                count++;
            }
        }
        return count;
    }

    /** All of them, each once. */
    static Set<InstanceId> of(Rows rows, BlobId blob, BlobRecord record) {
        if (record.life() != BlobRecord.Life.LIVE) {
            return Set.of();
        }
        if (!record.owner().equals(BlobRecord.NO_OWNER)) {
            return Set.of(record.owner());
        }
        byte[] prefix = Keys.owners(blob);
        Set<InstanceId> owners = new LinkedHashSet<>();
        try (RowCursor cursor = rows.cursor(Family.OWNERS, prefix, Keys.behind(prefix))) {
            for (; cursor.valid(); cursor.next()) {
                owners.add(Fields.getInstance(KeyReader.at(cursor.key(), prefix.length + Long.BYTES)));
            }
        }
        return Collections.unmodifiableSet(owners);
    }

    /** How many there are: what the blob counts for. */
    static int known(Rows rows, BlobId blob, BlobRecord record) {
        return record.owners() == BlobRecord.UNCOUNTED ? of(rows, blob, record).size() : record.owners();
    }
}
