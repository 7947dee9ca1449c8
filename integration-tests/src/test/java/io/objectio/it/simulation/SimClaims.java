package io.objectio.it.simulation;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ShardId;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the metadata says of shards, compared with the disks and with itself. */
final class SimClaims {
    /** Also the counts that only the ETA of a repair is made of; bin/long-tests asks for it. */
    private static final boolean EVERY_COUNT = Boolean.getBoolean("objectio.simulation.everyCount");

    private SimClaims() {}

    /** The disks that may have a shard, by the metadata; the likely one first. */
    static List<DiskId> places(PgRow pg, BlobRow row, int index) {
        Optional<ShardException> exception = row.exceptions().stream().filter(one -> one.index() == index).findFirst();
        return exception.isPresent()
                ? exception.get().elsewhere().map(at -> List.of(at.disk())).orElse(List.of())
                : pg.slots().get(index).homes(row.blob()).stream().filter(disk -> !disk.equals(Slot.NOWHERE)).toList();
    }

    /** The same, and the homes of one that is recorded as missing: the word that it was lost may have been a late one. */
    static List<DiskId> searched(PgRow pg, BlobRow row, int index) {
        List<DiskId> places = places(pg, row, index);
        return places.isEmpty()
                ? pg.slots().get(index).homes(row.blob()).stream().filter(disk -> !disk.equals(Slot.NOWHERE)).toList()
                : places;
    }

    /**
     * Every shard is on the disk that the metadata names (but for what a disk lost and has not told yet), no disk has two of a blob, nothing named is condemned, and the counts are those of the rows.
     */
    static void check(SimMeta meta, List<SimOsd> osds, Set<SimOsd.Durable> untold) {
        try (MetaReader reader = meta.read()) {
            ClusterMap map = reader.map();
            Set<SimOsd.Durable> claims = new HashSet<>();
            for (BlobRow row : reader.blobs(Optional.empty(), Integer.MAX_VALUE)) {
                PgRow pg = map.pg(row.pg()).orElseThrow();
                Set<DiskId> disks = new HashSet<>();
                for (int index = 0; index < pg.slots().size(); index++) {
                    List<SimOsd.Durable> claimed = claimed(map, pg, row, index);
                    claims.addAll(claimed);
                    if (!claimed.isEmpty() && !disks.add(claimed.getFirst().disk())) {
                        throw new Violation("two shards of " + row.blob() + " are on disk " + claimed.getFirst().disk());
                    }
                }
            }
            for (SimOsd osd : osds) {
                compare(reader, osd, claims, untold);
            }
            String place = "";
            do {
                MetaReader.RowsChecked checked = reader.checkRows(map, place);
                if (!checked.problems().isEmpty()) {
                    throw new Violation(String.join("; ", checked.problems()));
                }
                place = checked.next();
            } while (!place.isEmpty());
            if (EVERY_COUNT && !reader.lossesHold()) {
                throw new Violation("the counts of blobs by where their shards are do not hold");
            }
        }
    }

    /** Where the metadata says that a shard is for certain. */
    static List<SimOsd.Durable> claimed(ClusterMap map, PgRow pg, BlobRow row, int index) {
        ShardId shard = new ShardId(row.pg(), row.blob(), index);
        List<DiskId> places = places(pg, row, index);
        Optional<Incarnation> named = row.exceptions().stream().filter(one -> one.index() == index).findFirst()
                .flatMap(ShardException::elsewhere).map(MetaResponse.Elsewhere::incarnation);
        boolean both = named.isEmpty() && pg.slots().get(index).settled(row.blob());
        List<SimOsd.Durable> claims = new ArrayList<>();
        for (DiskId disk : both ? places : places.stream().limit(1).toList()) {
            Optional<Incarnation> life = map.disk(disk).map(DiskRow::incarnation);
            boolean nothing = named.isEmpty() && !both && !pg.slots().get(index).home(row.blob()).equals(disk);
            if (life.isPresent() && !nothing && (named.isEmpty() || named.equals(life))) {
                claims.add(new SimOsd.Durable(disk, life.get(), shard));
            }
        }
        return claims;
    }

    private static void compare(MetaReader reader, SimOsd osd, Set<SimOsd.Durable> claims, Set<SimOsd.Durable> untold) {
        for (SimOsd.Durable claim : claims) {
            if (claim.disk().equals(osd.id()) && claim.incarnation().equals(osd.incarnation())
                    && !osd.disk().stored().containsKey(claim.shard()) && !untold.contains(claim)) {
                throw new Violation("the metadata has shard " + claim.shard() + " on disk " + osd.id() + ", where it is not");
            }
        }
        if (reader.answer(new MetaRequest.GetCondemned(osd.id(), 10_000)) instanceof MetaResponse.CondemnedAre(var _, var shards)) {
            for (ShardId shard : shards) {
                if (claims.contains(new SimOsd.Durable(osd.id(), osd.incarnation(), shard))) {
                    throw new Violation("shard " + shard + " on disk " + osd.id() + " is named by a row and condemned");
                }
            }
        }
    }
}
