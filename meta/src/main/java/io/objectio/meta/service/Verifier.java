package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.DamagedShard;
import io.objectio.meta.service.ShardChecks.Expected;
import io.objectio.meta.service.ShardChecks.Found;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has OSDs read shards whole and compares what they find with the metadata: of one object, or of everything in pages. What the pages find
 * damaged or absent is given to repair. One object is only looked at, as {@code object repair} follows and says what it did.
 *
 * <p>Cursor of the pages: empty, then {@code b:PG:SESSION:COUNTER} behind the last blob checked, then {@code i:DISK:} and
 * {@code i:DISK:PG:SESSION:COUNTER:INDEX} through the inventories, and {@code r:} with a place among the rows. Blocking: for virtual threads.
 */
final class Verifier {
    private static final Logger log = LoggerFactory.getLogger(Verifier.class);
    private static final int MAX_PAGE_BLOBS = 256;
    private static final long MAX_PAGE_BYTES = 128L << 20;
    private static final int INVENTORY_PAGE = 2_000;
    private static final int MAX_PROBLEMS = 100;
    private static final String ROWS = "r:";
    private static final String WAITED = "+";

    private final FreshReads reads;
    /** For what takes long: clients' lookups do not wait behind it. */
    private final LongStep<MetaReader.RowsChecked> rowSteps;
    private final StateCache cache;
    private final RepairDesk desk;
    private final DivergedMembers diverged;
    private final DiskCalls calls;
    private final ShardChecks checks;

    Verifier(FreshReads reads, FreshReads walks, StateCache cache, RepairDesk desk, DivergedMembers diverged, Rpc rpc) {
        this.reads = reads;
        this.rowSteps = new LongStep<>(place -> walks.view(reader -> reader.checkRows(cache.map(reader), place)), Duration.ofSeconds(30));
        this.cache = cache;
        this.desk = desk;
        this.diverged = diverged;
        this.calls = new DiskCalls(rpc, ShardChecks.DEADLINE);
        this.checks = new ShardChecks(rpc,
                blobs -> reads.view(reader -> new ShardChecks.Rows(cache.map(reader), reader.current(blobs))).join());
    }

    // ---- one object

    Message object(String bucket, String key, Optional<ObjectCursor> from) {
        return switch (reads.view(reader -> ObjectSlice.of(reader, cache.map(reader), bucket, key, from)).join()) {
            case ObjectSlice.Refused(var answer) -> answer;
            case ObjectSlice.Blobs slice -> checkObject(bucket, key, slice);
        };
    }

    private Message checkObject(String bucket, String key, ObjectSlice.Blobs rows) {
        ShardChecks.Checked checked = checks.check(new ShardChecks.Rows(rows.map(), rows.blobs()));
        if (checked.rows().blobs().size() < rows.blobs().size()) {
            return new MetaResponse.Failed(MetaError.SOURCE_CHANGED, bucket + "/" + key + " has changed meanwhile; begin again");
        }
        List<AdminResponse.VerifiedShard> shards = checked.shards().stream().map(shard -> {
            Found what = checked.of(shard);
            Optional<DiskRow> disk = shard.disk().flatMap(checked.rows().map()::disk);
            return new AdminResponse.VerifiedShard(rows.firstNumber() + shard.blob(), shard.shard().index(), what.health(), shard.crc(),
                    what.crc(),
                    disk.map(row -> row.osd().name()).orElse(""), disk.map(DiskRow::path).orElse(""), what.detail());
        }).toList();
        int k = rows.blobs().isEmpty() ? 0 : rows.map().pg(rows.blobs().getFirst().pg()).map(pg -> pg.scheme().k()).orElse(0);
        int m = rows.blobs().isEmpty() ? 0 : rows.map().pg(rows.blobs().getFirst().pg()).map(pg -> pg.scheme().m()).orElse(0);
        return new AdminResponse.ObjectVerified(bucket, key, rows.size(), k, m, shards, rows.next());
    }

    // ---- everything, in pages

    Message page(String cursor) {
        if (cursor.startsWith("i:")) {
            return inventoryPage(cursor);
        }
        if (cursor.startsWith(ROWS)) {
            return rowsPage(cursor.substring(ROWS.length()));
        }
        if (!cursor.isEmpty() && !cursor.startsWith("b:")) {
            return new MetaResponse.Failed(MetaError.BAD_REQUEST, "not a cursor: " + cursor);
        }
        return blobPage(cursor);
    }

    private record BlobPage(ClusterMap map, List<BlobRow> blobs, long total, Set<ShardId> givenUp) {}

    private Message blobPage(String cursor) {
        Optional<MetaReader.BlobCursor> after = cursor.isEmpty() ? Optional.empty() : Optional.of(blobCursor(cursor));
        BlobPage page = reads.view(reader -> new BlobPage(cache.map(reader), bounded(reader.blobs(after, MAX_PAGE_BLOBS)),
                after.isEmpty() ? reader.countsBy(cache.map(reader)).groups().values().stream().mapToLong(load -> load.blobs()).sum() : 0,
                reader.damagedShards(Integer.MAX_VALUE).stream().map(DamagedShard::shard).collect(Collectors.toSet()))).join();
        if (page.blobs().isEmpty()) {
            Optional<DiskId> first = page.map().disks().stream().map(DiskRow::id).min(Comparator.naturalOrder());
            return new AdminResponse.VerifiedPage(first.map(disk -> "i:" + disk + ":").orElse(""), first.isEmpty(), page.total(), 0, 0, 0,
                    0, 0,
                    0, 0, List.of());
        }
        ShardChecks.Checked checked = checks.check(new ShardChecks.Rows(page.map(), page.blobs()));
        ShardChecks.Rows now = checked.rows();
        Map<BlobId, Boolean> unreadable = unreadable(checked);
        Tally tally = new Tally();
        for (Expected shard : checked.shards()) {
            if (!unreadable.getOrDefault(shard.shard().blob(), true)) {
                continue;
            }
            Found what = checked.of(shard);
            tally.count(shard, what, now.map());
            if (what.health() == ShardHealth.OK && page.givenUp().contains(shard.shard())) {
                // It was a cable, or somebody has put the file back: it counts again when repair has seen that too.
                tally.doubt(shard, Finding.Kind.CORRUPT);
            }
        }
        desk.findings(now.map(), tally.findings);
        long unrecoverable = unreadable.values().stream().filter(owned -> owned).count();
        BlobRow last = page.blobs().getLast();
        return new AdminResponse.VerifiedPage("b:" + place(last.pg(), last.blob()), false, page.total(), now.blobs().size(),
                checked.shards().size(), tally.corrupt, tally.missing, tally.unreachable, unrecoverable, 0, tally.problems);
    }

    /** Blobs with too few intact shards, and whether anybody owns them: a lost object that was deleted since is no finding. */
    private Map<BlobId, Boolean> unreadable(ShardChecks.Checked checked) {
        Map<BlobId, Long> good = checked.shards().stream().filter(shard -> checked.of(shard).health() == ShardHealth.OK)
                .collect(Collectors.groupingBy(shard -> shard.shard().blob(), Collectors.counting()));
        List<BlobRow> blobs = checked.rows().blobs().stream().filter(
                blob -> good.getOrDefault(blob.blob(), 0L) < checked.rows().map().pg(blob.pg()).map(pg -> pg.scheme().k()).orElse(0))
                .toList();
        return blobs.isEmpty()
                ? Map.of()
                : reads.view(
                        reader -> blobs.stream().collect(Collectors.toMap(BlobRow::blob, blob -> reader.blobOwned(blob.pg(), blob.blob()))))
                        .join();
    }

    /** Shards are read whole: so many blobs that a page is answered in seconds. */
    private static List<BlobRow> bounded(List<BlobRow> blobs) {
        List<BlobRow> page = new ArrayList<>();
        long bytes = 0;
        for (BlobRow blob : blobs) {
            if (!page.isEmpty() && bytes + blob.length() > MAX_PAGE_BYTES) {
                break;
            }
            page.add(blob);
            bytes += blob.length();
        }
        return page;
    }

    private static final class Tally {
        private long corrupt;
        private long missing;
        private long unreachable;
        private final List<String> problems = new ArrayList<>();
        /** Without those that are on no disk: repair has them already. */
        private final List<Finding> findings = new ArrayList<>();

        void count(Expected shard, Found what, ClusterMap map) {
            switch (what.health()) {
                case OK -> {
                    if (what.detail().isEmpty()) {
                        return;
                    }
                    missing++;
                }
                case CORRUPT -> {
                    corrupt++;
                    doubt(shard, Finding.Kind.CORRUPT);
                }
                case MISSING -> {
                    missing++;
                    doubt(shard, Finding.Kind.MISSING);
                }
                case UNREACHABLE -> unreachable++;
            }
            if (problems.size() < MAX_PROBLEMS) {
                String where = shard.disk().flatMap(map::disk).map(row -> row.osd() + " " + row.path()).orElse("no disk");
                problems.add("shard " + shard.shard() + " on " + where + ": " + what.health() + (what.detail().isEmpty() ? "" : ", ")
                        + what.detail());
            }
        }

        void doubt(Expected shard, Finding.Kind kind) {
            shard.disk().ifPresent(disk -> findings.add(new Finding(shard.shard(), disk, kind)));
        }
    }

    private Message inventoryPage(String cursor) {
        String[] parts = cursor.split(":", -1);
        DiskId disk;
        Optional<ShardId> after;
        try {
            disk = DiskId.parse(parts[1]);
            after = parts.length == 6 ? Optional.of(shardAt(parts)) : Optional.empty();
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            return new MetaResponse.Failed(MetaError.BAD_REQUEST, "not a cursor: " + cursor);
        }
        ClusterMap map = reads.view(cache::map).join();
        List<String> problems = new ArrayList<>();
        Message answer = calls.ask(map, new OsdRequest.ListShards(disk, after, INVENTORY_PAGE, false)).join();
        if (answer instanceof OsdResponse.ShardPage(var shards, var more)) {
            // Nothing is deleted on a disk that FAILED: what it has is looked through when it comes back.
            boolean kept = ShardChecks.isFailed(map, disk);
            // Read after the listing: whatever was committed before it is known by then.
            List<ShardId> strangers = kept ? List.of() : reads.view(reader -> strangers(reader, shards)).join();
            strangers.stream().limit(MAX_PROBLEMS)
                    .forEach(shard -> problems.add("shard " + shard + " on disk " + disk + ": no row names it"));
            String next = more && !shards.isEmpty() ? "i:" + disk + ":" + shardPlace(shards.getLast().shard()) : nextDisk(map, disk);
            return new AdminResponse.VerifiedPage(next, false, 0, 0, 0, 0, 0, 0, 0, strangers.size(), problems);
        }
        // A lost disk that no group uses any more has nothing to say: what rows still have on it was looked for blob by blob.
        if (map.pgs().stream().anyMatch(group -> group.names(disk))) {
            String where = map.disk(disk).map(row -> row.osd() + " " + row.path()).orElse("disk " + disk);
            problems.add("inventory of " + where + " could not be read: " + DiskCalls.why(answer));
        }
        String next = nextDisk(map, disk);
        return new AdminResponse.VerifiedPage(next, false, 0, 0, 0, 0, 0, 0, 0, 0, problems);
    }

    /** What operators are told of missing shards is counted as rows change; here it is compared with the rows, and the rows with each other. */
    private Message rowsPage(String cursor) {
        // A mark for each call that has waited in vain, as a cursor that stands still is an error to the CLI.
        String place = cursor.replace(WAITED, "");
        Optional<MetaReader.RowsChecked> step = rowSteps.at(place, cursor.contains(WAITED));
        if (step.isEmpty()) {
            return new AdminResponse.VerifiedPage(ROWS + cursor + WAITED, false, 0, 0, 0, 0, 0, 0, 0, 0, List.of());
        }
        MetaReader.RowsChecked checked = step.get();
        List<String> problems = new ArrayList<>(checked.next().isEmpty() ? diverged.find() : List.of());
        problems.addAll(checked.problems());
        problems.forEach(problem -> log.error("verification: {}", problem));
        return new AdminResponse.VerifiedPage(checked.next().isEmpty() ? "" : ROWS + checked.next(), checked.next().isEmpty(), 0, 0, 0, 0,
                0, 0,
                checked.dangling(), 0, problems.stream().limit(MAX_PROBLEMS).toList());
    }

    /** Shards without a row whose session has ended: an open one may still name them. */
    private static List<ShardId> strangers(MetaReader reader, List<OsdResponse.ShardEntry> shards) {
        Map<SessionId, Boolean> open = new HashMap<>();
        return shards.stream().map(OsdResponse.ShardEntry::shard)
                .filter(shard -> !reader.blobKnown(shard.pg(), shard.blob())
                        && !open.computeIfAbsent(shard.blob().session(), reader::sessionOpen))
                .toList();
    }

    private static String nextDisk(ClusterMap map, DiskId disk) {
        return map.disks().stream().map(DiskRow::id).filter(id -> id.compareTo(disk) > 0).min(Comparator.naturalOrder())
                .map(next -> "i:" + next + ":").orElse(ROWS);
    }

    private static String place(PgId pg, BlobId blob) {
        return Long.toHexString(pg.value()) + ":" + Long.toHexString(blob.session().value()) + ":" + Long.toHexString(blob.counter());
    }

    private static String shardPlace(ShardId shard) { return place(shard.pg(), shard.blob()) + ":" + shard.index(); }

    private static ShardId shardAt(String[] parts) {
        return new ShardId(PgId.of(Long.parseUnsignedLong(parts[2], 16)), blobAt(parts[3], parts[4]), Integer.parseInt(parts[5]));
    }

    private static BlobId blobAt(String session, String counter) {
        return new BlobId(new SessionId(Long.parseUnsignedLong(session, 16)), Long.parseUnsignedLong(counter, 16));
    }

    private static MetaReader.BlobCursor blobCursor(String cursor) {
        String[] parts = cursor.split(":", -1);
        if (parts.length != 4) {
            throw new IllegalArgumentException("not a cursor: " + cursor);
        }
        return new MetaReader.BlobCursor(PgId.of(Long.parseUnsignedLong(parts[1], 16)), blobAt(parts[2], parts[3]));
    }
}
