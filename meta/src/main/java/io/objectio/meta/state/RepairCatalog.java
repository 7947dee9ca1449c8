package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.meta.command.Command.SetRepair;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.command.RepairSettingsCodec;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.MetaResponse.RepairBlobs;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation.SlotAdvanced;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What repair managers read of blobs, and the row of what operators said of repair. */
final class RepairCatalog {
    private static final byte[] SETTINGS = Keys.utf8("repair");
    private static final int MAX_BLOBS = 1_000;
    /** Rows of exceptions that one page looks at, whether they fit or not. */
    private static final int MAX_LOOKED_AT = 10_000;
    /** Blobs that a page of all walks, condemned ones too: a SlotAdvanced has to pass them, and what others commit between them meanwhile. */
    private static final int MAX_WALKED = SlotAdvanced.MAX_BLOBS_WALKED - 100;

    private final Rows rows;

    RepairCatalog(Rows rows) { this.rows = rows; }

    static MutationAnswer set(Step step, SetRepair command) {
        if (settings(step.rows()).version() + 1 != command.settings().version()) {
            return new MutationAnswer.Refused(MetaError.STALE, "the settings of repair were changed meanwhile");
        }
        var out = RowFields.writer();
        RepairSettingsCodec.put(out, command.settings());
        step.rows().put(Family.STATE, SETTINGS, out.toArray());
        return new MutationAnswer.Done();
    }

    static RepairSettings settings(Rows rows) {
        return rows.get(Family.STATE, SETTINGS).map(value -> RepairSettingsCodec.get(RowFields.reader(value))).orElse(RepairSettings.NONE);
    }

    /** A page of a group's blobs, see MetaRequest.ListRepairBlobs; empty if there is no such group. */
    Optional<RepairBlobs> page(PgId pg, Optional<BlobId> after, int gone, int limit) {
        int most = Math.clamp(limit, 1, MAX_BLOBS);
        return PlacementCatalog.pg(rows, pg).map(group -> gone < 0 ? all(group, after, most) : withExceptions(group, after, gone, most));
    }

    /** The named blobs as far as they are there and not condemned; empty if there is no such group. */
    Optional<RepairBlobs> named(PgId pg, List<BlobId> blobs) {
        return PlacementCatalog.pg(rows, pg).map(group -> new RepairBlobs(group,
                blobs.stream().limit(MAX_BLOBS).flatMap(blob -> BlobCatalog.findKept(rows, pg, blob)
                        .map(record -> blob(group, blob, record, true)).stream()).toList(),
                Optional.empty(), false, LostCatalog.last(rows)));
    }

    /** Those of one page of the group's blobs that lack so many shards or more. */
    MetaReader.GonePage gone(ClusterMap map, PgRow group, Optional<BlobId> after, int least) {
        RepairBlobs page = all(group, after, MAX_BLOBS);
        return new MetaReader.GonePage(
                page.blobs().stream().map(blob -> new MetaReader.Gone(blob.row().blob(), gone(map, group, blob), blob.owners()))
                        .filter(blob -> blob.gone() >= least).toList(),
                page.last().filter(_ -> page.more()));
    }

    private RepairBlobs all(PgRow group, Optional<BlobId> after, int limit) {
        Map<BlobId, BlobRecord> page = new LinkedHashMap<>();
        byte[] prefix = Keys.pg(group.id());
        byte[] from = after.map(blob -> Keys.next(Keys.blob(group.id(), blob))).orElse(prefix);
        Optional<BlobId> last = Optional.empty();
        try (RowCursor cursor = rows.cursor(Family.BLOBS, from, Keys.behind(prefix))) {
            for (int walked = 0; cursor.valid() && page.size() < limit && walked < MAX_WALKED; cursor.next(), walked++) {
                BlobId blob = KeyReader.at(cursor.key(), prefix.length).blob();
                BlobRecord record = BlobRecord.of(cursor.value());
                if (kept(record)) {
                    page.put(blob, record);
                }
                last = Optional.of(blob);
            }
            boolean excepted = last.isPresent() && BlobCatalog.anyException(rows, group.id(), after, last.get());
            List<RepairBlob> blobs = new ArrayList<>(page.size());
            page.forEach((blob, record) -> blobs.add(blob(group, blob, record, excepted)));
            return new RepairBlobs(group, blobs, last, cursor.valid(), LostCatalog.last(rows));
        }
    }

    private RepairBlobs withExceptions(PgRow group, Optional<BlobId> after, int gone, int limit) {
        ClusterMap map = PlacementCatalog.mapOf(rows, group);
        List<RepairBlob> page = new ArrayList<>();
        byte[] prefix = Keys.pg(group.id());
        byte[] from = after.map(blob -> Keys.behind(Keys.blob(group.id(), blob))).orElse(prefix);
        Optional<BlobId> last = Optional.empty();
        try (RowCursor cursor = rows.cursor(Family.EXCEPTIONS, from, Keys.behind(prefix))) {
            for (int looked = 0; cursor.valid(); cursor.next(), looked++) {
                FieldReader key = KeyReader.at(cursor.key(), prefix.length);
                BlobId blob = key.blob();
                if (last.filter(blob::equals).isPresent()) {
                    continue;
                }
                if (page.size() >= limit || looked >= MAX_LOOKED_AT) {
                    return new RepairBlobs(group, page, last, true, LostCatalog.last(rows));
                }
                last = Optional.of(blob);
                BlobCatalog.findKept(rows, group.id(), blob).map(record -> blob(group, blob, record, true))
                        .filter(row -> gone(map, group, row) >= gone).ifPresent(page::add);
            }
        }
        return new RepairBlobs(group, page, last, false, LostCatalog.last(rows));
    }

    /** How many shards of the blob are not on a disk that counts as there. */
    private static int gone(ClusterMap map, PgRow group, RepairBlob blob) {
        return Integer.bitCount(Slots.of(group, blob.row().blob(), blob.row().exceptions()).gone(map, group));
    }

    private RepairBlob blob(PgRow group, BlobId blob, BlobRecord record, boolean mayHaveExceptions) {
        return new RepairBlob(new BlobRow(group.id(), group.epoch(), blob, record.length(), record.plainCrc(), record.shardCrcs(),
                mayHaveExceptions ? exceptions(group, blob) : List.of()), BlobOwners.known(rows, blob, record));
    }

    private List<ShardException> exceptions(PgRow group, BlobId blob) {
        return BlobCatalog.exceptions(rows, group.id(), blob).stream().map(row -> ShardHomes.current(rows, row)).toList();
    }

    private static boolean kept(BlobRecord record) { return record.life() != BlobRecord.Life.CONDEMNED; }
}
