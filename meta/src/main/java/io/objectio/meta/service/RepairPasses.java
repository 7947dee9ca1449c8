package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a pass looks at next, read from the rows. The cursor of a bucket is {@code k:} and the last key that is done, or
 * {@code o:OFFSET:KEY} within a large object; that of an OSD or disk {@code b:PG:SESSION:COUNTER}, in hex, of the last blob. Stateless.
 */
final class RepairPasses {
    static final int SLICE_BLOBS = 64;
    private static final int SLICE_KEYS = 32;
    private static final int READ_BLOBS = 256;
    private static final int READS = 8;
    private static final BlobId BEHIND_ALL = new BlobId(new SessionId(-1), Long.MAX_VALUE);

    /** Blobs to be checked, where the pass is when they are, and whether it ends there. */
    record Slice(List<CheckedBlob> blobs, String cursor, boolean last) {}

    private RepairPasses() {}

    static String text(RepairScope scope) {
        return switch (scope) {
            case RepairScope.OfBucket(var bucket) -> "bucket " + bucket;
            case RepairScope.OfOsd(var osd) -> "osd " + osd.name();
            case RepairScope.OfDisk(var disk) -> "disk " + disk;
        };
    }

    static Slice next(MetaReader reader, ClusterMap map, RepairSettings.Pass pass) {
        int blank = pass.scope().indexOf(' ');
        String kind = pass.scope().substring(0, blank);
        String name = pass.scope().substring(blank + 1);
        return switch (kind) {
            case "bucket" -> ofBucket(reader, map, name, pass.cursor());
            case "osd" -> ofDisks(reader, map, map.disks().stream().filter(disk -> disk.osd().equals(new OsdId(name)))
                    .map(disk -> disk.id()).collect(Collectors.toSet()), pass.cursor());
            case "disk" -> ofDisks(reader, map, Set.of(DiskId.parse(name)), pass.cursor());
            default -> throw new IllegalStateException("a repair pass over " + pass.scope());
        };
    }

    static CheckedBlob whole(ClusterMap map, BlobRow row) {
        return new CheckedBlob(row.pg(), row.blob(),
                IntStream.range(0, map.pg(row.pg()).map(pg -> pg.slots().size()).orElse(0)).boxed().toList());
    }

    private static Slice ofBucket(MetaReader reader, ClusterMap map, String name, String cursor) {
        if (!(reader.answer(new MetaRequest.GetBucket(name)) instanceof MetaResponse.BucketFound(var bucket))) {
            return new Slice(List.of(), cursor, true);
        }
        if (cursor.startsWith("o:")) {
            String[] parts = cursor.split(":", 3);
            return ofObject(reader, map, bucket.id(), parts[2], Long.parseLong(parts[1]));
        }
        String after = cursor.startsWith("k:") ? cursor.substring(2) : "";
        if (!(reader.answer(new MetaRequest.ListObjects(bucket.id(), "", after, "", SLICE_KEYS)) instanceof MetaResponse.ObjectPage page)) {
            return new Slice(List.of(), cursor, true);
        }
        List<CheckedBlob> blobs = new ArrayList<>();
        String reached = "k:" + after;
        for (MetaResponse.ListedObject object : page.objects()) {
            if (blobs.size() >= SLICE_BLOBS || reached.startsWith("o:")) {
                return new Slice(blobs, reached, false);
            }
            Slice first = ofObject(reader, map, bucket.id(), object.key(), 0);
            if (blobs.size() + first.blobs().size() > ObjectSlice.MAX_BLOBS) {
                return new Slice(blobs, reached, false);
            }
            blobs.addAll(first.blobs());
            reached = first.cursor();
        }
        return new Slice(blobs, reached, page.next().isEmpty() && reached.startsWith("k:"));
    }

    /** Of whatever has the key now: an object that took the place of another in between is too new to need a pass. */
    private static Slice ofObject(MetaReader reader, ClusterMap map, BucketId bucket, String key, long offset) {
        if (!(reader.answer(new MetaRequest.Lookup(bucket, new ObjectKey(key),
                Optional.of(new MetaRequest.ByteRange(offset, Long.MAX_VALUE)))) instanceof MetaResponse.ObjectFound found)) {
            return new Slice(List.of(), "k:" + key, false);
        }
        ObjectSlice.Blobs slice = ObjectSlice.first(map, found, 0);
        return new Slice(slice.blobs().stream().map(row -> whole(map, row)).toList(),
                slice.next().map(next -> "o:" + next.offset() + ":" + key).orElse("k:" + key), false);
    }

    private static Slice ofDisks(MetaReader reader, ClusterMap map, Set<DiskId> disks, String cursor) {
        List<CheckedBlob> blobs = new ArrayList<>();
        Optional<MetaReader.BlobCursor> at = place(cursor);
        for (int read = 0; read < READS && blobs.size() < SLICE_BLOBS; read++) {
            List<BlobRow> page = reader.blobs(at, READ_BLOBS);
            if (page.isEmpty()) {
                return new Slice(blobs, text(at), true);
            }
            for (BlobRow row : page) {
                List<Integer> indexes = map.pg(row.pg()).map(group -> on(group, row, disks)).orElse(List.of());
                if (!indexes.isEmpty()) {
                    blobs.add(new CheckedBlob(row.pg(), row.blob(), indexes));
                }
                at = Optional.of(new MetaReader.BlobCursor(row.pg(), row.blob()));
                if (blobs.size() >= SLICE_BLOBS) {
                    break;
                }
            }
            // Most groups of a large cluster have nothing on these disks, and millions of blobs.
            at = at.map(place -> mayHave(reader, map, place.pg(), disks) ? place : new MetaReader.BlobCursor(place.pg(), BEHIND_ALL));
        }
        return new Slice(blobs, text(at), false);
    }

    private static boolean mayHave(MetaReader reader, ClusterMap map, PgId pg, Set<DiskId> disks) {
        return map.pg(pg).filter(group -> disks.stream().anyMatch(group::names)).isPresent()
                || disks.stream().anyMatch(disk -> reader.standIns(pg, disk) > 0);
    }

    private static List<Integer> on(PgRow group, BlobRow row, Set<DiskId> disks) {
        return IntStream.range(0, group.slots().size()).filter(index -> {
            Optional<ShardException> exception = row.exceptions().stream().filter(one -> one.index() == index).findFirst();
            return exception.isPresent()
                    ? exception.get().elsewhere().filter(place -> disks.contains(place.disk())).isPresent()
                    : disks.contains(group.slots().get(index).home(row.blob()));
        }).boxed().toList();
    }

    /** Empty if the cursor is not one of a blob. */
    static Optional<MetaReader.BlobCursor> place(String cursor) {
        if (!cursor.startsWith("b:")) {
            return Optional.empty();
        }
        String[] parts = cursor.split(":", -1);
        return Optional.of(new MetaReader.BlobCursor(PgId.of(Long.parseUnsignedLong(parts[1], 16)),
                new BlobId(new SessionId(Long.parseUnsignedLong(parts[2], 16)), Long.parseUnsignedLong(parts[3], 16))));
    }

    static String text(Optional<MetaReader.BlobCursor> at) {
        return at.map(place -> "b:" + Long.toHexString(place.pg().value()) + ":" + Long.toHexString(place.blob().session().value()) + ":"
                + Long.toHexString(place.blob().counter())).orElse("");
    }
}
