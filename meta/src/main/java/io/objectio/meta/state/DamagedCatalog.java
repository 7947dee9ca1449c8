package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.DamagedShard;
import io.objectio.meta.command.Command.KeepDamaged;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Damaged shards that nobody can make again, for people to see. They go with their blob, or when somebody found them good or has placed them anew.
 *
 * <pre>{@code group | 87 | PG 8 | blob 16 | slot 1 : disk known 1 | disk 16 | problem text}</pre>
 */
final class DamagedCatalog {
    private DamagedCatalog() {}

    static MutationAnswer keep(Step step, KeepDamaged command) {
        RowBatch rows = step.rows();
        for (DamagedShard one : command.found()) {
            ShardId shard = one.shard();
            if (BlobCatalog.findKept(rows, shard.pg(), shard.blob()).isPresent()) {
                rows.put(Family.TASKS, key(shard), RowFields.writer().optional(one.disk(), Fields::putDisk).text(one.problem()).toArray());
            }
        }
        command.mended().forEach(shard -> rows.delete(Family.TASKS, key(shard)));
        return new MutationAnswer.Done();
    }

    static boolean has(Rows rows, ShardId shard) { return rows.get(Family.TASKS, key(shard)).isPresent(); }

    static List<DamagedShard> all(Rows rows, int limit) {
        List<DamagedShard> found = new ArrayList<>();
        byte[] kind = Keys.start().u8(TaskCatalog.DAMAGED_INDEX).toArray();
        try (RowCursor cursor = rows.cursor(Family.TASKS, kind, Keys.behind(kind))) {
            for (; cursor.valid() && found.size() < limit; cursor.next()) {
                FieldReader value = RowFields.reader(cursor.value());
                found.add(new DamagedShard(KeyReader.at(cursor.key(), kind.length).shard(), value.optional(Fields::getDisk), value.text()));
            }
        }
        return found;
    }

    /** Their blobs and those of the findings, judged by the disks as the map has them. */
    static List<DamagedBlob> blobs(Rows rows, ClusterMap map, List<Finding> findings) {
        return Stream.concat(all(rows, Integer.MAX_VALUE).stream(), findings.stream().map(DamagedCatalog::shard))
                .collect(Collectors.groupingBy(one -> one.shard().blob(), LinkedHashMap::new, Collectors.toList())).values().stream()
                .flatMap(shards -> blob(rows, map, shards).stream()).toList();
    }

    static boolean concerns(Rows rows, ClusterMap map, Finding finding) {
        return !has(rows, finding.shard()) && blob(rows, map, List.of(shard(finding))).filter(DamagedBlob::worthReading).isPresent();
    }

    private static DamagedShard shard(Finding finding) {
        return new DamagedShard(finding.shard(), Optional.of(finding.disk()), finding.kind().name());
    }

    private static Optional<DamagedBlob> blob(Rows rows, ClusterMap map, List<DamagedShard> listed) {
        BlobId blob = listed.getFirst().shard().blob();
        return map.pg(listed.getFirst().shard().pg()).flatMap(pg -> BlobCatalog.findKept(rows, pg.id(), blob).map(record -> {
            var exceptions = BlobCatalog.exceptions(rows, pg.id(), blob);
            Slots slots = Slots.of(pg, blob, exceptions);
            int gone = slots.gone(map, pg);
            List<DamagedShard> shards = listed.stream().filter(one -> one.shard().index() < pg.slots().size())
                    .map(one -> (gone >>> one.shard().index() & 1) == 0
                            ? one
                            : new DamagedShard(one.shard(), Optional.empty(), one.problem()))
                    .filter(one -> one.disk().map(slots.home(pg, one.shard().index())::equals).orElse(true)).toList();
            int bad = shards.stream().mapToInt(one -> 1 << one.shard().index()).reduce(gone, (one, other) -> one | other);
            return new DamagedBlob(pg.id(), blob, pg.scheme(), shards, Integer.bitCount(gone), Integer.bitCount(bad), !exceptions.isEmpty(),
                    BlobOwners.known(rows, blob, record), record.length());
        }));
    }

    static void madeAnew(RowBatch rows, ShardId shard) {
        if (has(rows, shard)) {
            rows.delete(Family.TASKS, key(shard));
        }
    }

    static void forget(RowBatch rows, PgId pg, BlobId blob) {
        byte[] prefix = Keys.start().u8(TaskCatalog.DAMAGED_INDEX).pg(pg).blob(blob).toArray();
        try (RowCursor cursor = rows.cursor(Family.TASKS, prefix, Keys.behind(prefix))) {
            for (; cursor.valid(); cursor.next()) {
                rows.delete(Family.TASKS, cursor.key());
            }
        }
    }

    private static byte[] key(ShardId shard) { return Keys.start().u8(TaskCatalog.DAMAGED_INDEX).shard(shard).toArray(); }
}
