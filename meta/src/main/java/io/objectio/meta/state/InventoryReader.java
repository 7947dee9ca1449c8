package io.objectio.meta.state;

import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaRequest.CompareInventory;
import io.objectio.protocol.meta.MetaResponse.InventoryCompared;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation.ShardsLost;
import io.objectio.protocol.wire.FieldReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What the state has on a disk and the disk has not. Reads a bounded number of rows; whoever asks goes on from there. */
final class InventoryReader {
    private static final int MAX_ROWS = 5000;
    private static final int LAST_INDEX = 255;

    private final Rows rows;
    private final CompareInventory asked;
    /** With its place in the question. */
    private final Map<ShardId, Integer> present = new HashMap<>();
    private final List<ShardId> missing = new ArrayList<>();
    private int read;
    /** The last blob that was compared, of whatever group. */
    private Optional<ShardId> last = Optional.empty();

    private InventoryReader(Rows rows, CompareInventory asked) {
        this.rows = rows;
        this.asked = asked;
        for (int i = 0; i < asked.present().size(); i++) {
            present.put(asked.present().get(i), i);
        }
    }

    static InventoryCompared compare(Rows rows, CompareInventory asked) {
        InventoryReader reader = new InventoryReader(rows, asked);
        return new InventoryCompared(reader.missing, reader.walk());
    }

    /** Where it stopped, if it did not come to the end. */
    private Optional<ShardId> walk() {
        for (PgRow pg : PlacementCatalog.pgs(rows, asked.after().map(ShardId::pg), asked.upTo().map(ShardId::pg))) {
            boolean slot = pg.slots().stream().anyMatch(one -> one.names(asked.disk()));
            if (!slot && CountCatalog.standIns(rows, pg.id(), asked.disk()) == 0) {
                continue;
            }
            Optional<ShardId> stopped = walk(pg, slot ? Family.BLOBS : Family.EXCEPTIONS);
            if (stopped.isPresent()) {
                return stopped;
            }
        }
        return Optional.empty();
    }

    /** All blobs of a group that has the disk in a slot; of another only those with exceptions, which may name it. */
    private Optional<ShardId> walk(PgRow pg, Family family) {
        byte[] prefix = Keys.pg(pg.id());
        // One look in place of one for each blob.
        boolean excepted = BlobCatalog.anyException(rows, pg.id());
        try (RowCursor cursor = rows.cursor(family, prefix, Keys.behind(prefix))) {
            asked.after().filter(after -> after.pg().equals(pg.id())).ifPresent(after -> cursor.seek(Keys.blob(pg.id(), after.blob())));
            for (; cursor.valid(); cursor.next()) {
                FieldReader key = KeyReader.at(cursor.key(), prefix.length);
                BlobId blob = key.blob();
                if (asked.upTo().filter(upTo -> upTo.pg().equals(pg.id()) && blob.compareTo(upTo.blob()) > 0).isPresent()) {
                    return Optional.empty();
                }
                ShardId end = new ShardId(pg.id(), blob, LAST_INDEX);
                if (last.filter(end::equals).isPresent()) {
                    continue;
                }
                if (last.isPresent() && (read >= MAX_ROWS || missing.size() > ShardsLost.MAX_SHARDS - pg.slots().size())) {
                    return last;
                }
                last = Optional.of(end);
                read++;
                compare(pg, blob, excepted ? BlobCatalog.exceptions(rows, pg.id(), blob) : List.of(),
                        () -> family == Family.BLOBS ? Optional.of(BlobRecord.of(cursor.value())) : BlobCatalog.find(rows, pg.id(), blob));
            }
        }
        return Optional.empty();
    }

    private void compare(PgRow pg, BlobId blob, List<ShardException> exceptions, Supplier<Optional<BlobRecord>> record) {
        for (int index = 0; index < pg.slots().size(); index++) {
            ShardId shard = new ShardId(pg.id(), blob, index);
            boolean inRange = asked.after().filter(after -> shard.compareTo(after) <= 0).isEmpty()
                    && asked.upTo().filter(upTo -> shard.compareTo(upTo) > 0).isEmpty();
            if (inRange && expected(pg, blob, exceptions, index) && lacks(shard, record)) {
                missing.add(shard);
            }
        }
    }

    private boolean lacks(ShardId shard, Supplier<Optional<BlobRecord>> record) {
        Integer at = present.get(shard);
        return (at == null || asked.crcs().size() > 0) && record.get().filter(blob -> blob.life() != BlobRecord.Life.CONDEMNED
                && (at == null || blob.shardCrcs().get(shard.index()) != asked.crcs().get(at))).isPresent();
    }

    /** Is the shard on the disk, by the rows? What has been brought to a slot's next disk is on the one before as well, which may get the slot back. */
    private boolean expected(PgRow pg, BlobId blob, List<ShardException> exceptions, int index) {
        Slot slot = pg.slots().get(index);
        return ShardHomes.of(exceptions, index)
                .map(row -> row.elsewhere().filter(at -> at.disk().equals(asked.disk()) && ShardHomes.ofThisLife(rows, at)).isPresent())
                .orElseGet(() -> slot.home(blob).equals(asked.disk()) || (slot.settled(blob) && slot.names(asked.disk())));
    }
}
