package io.objectio.it.convergence;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A blob, and all copies of its shards that the metadata counts on, whatever the state of their disks. */
record NamedShards(PgRow group, BlobRow row, List<Copy> copies) {
    record Copy(ShardId shard, DiskId disk) {}

    static NamedShards of(ClusterMap map, BlobRow row) {
        PgRow group = map.pg(row.pg()).orElseThrow();
        List<Copy> copies = new ArrayList<>();
        for (int index = 0; index < group.slots().size(); index++) {
            ShardId shard = new ShardId(row.pg(), row.blob(), index);
            disks(map, group.slots().get(index), row, index).forEach(disk -> copies.add(new Copy(shard, disk)));
        }
        return new NamedShards(group, row, copies);
    }

    private static Stream<DiskId> disks(ClusterMap map, Slot slot, BlobRow row, int index) {
        for (ShardException exception : row.exceptions()) {
            if (exception.index() == index) {
                return exception.elsewhere().filter(at -> map.disk(at.disk()).orElseThrow().incarnation().equals(at.incarnation()))
                        .map(Elsewhere::disk).stream();
            }
        }
        return slot.homes(row.blob()).stream().limit(slot.settled(row.blob()) ? 2 : 1).filter(disk -> !disk.equals(Slot.NOWHERE));
    }

    /** How many different shards have such a copy. */
    int shards(Predicate<Copy> counts) {
        return (int) copies.stream().filter(counts).map(Copy::shard).distinct().count();
    }

    boolean uses(DiskId disk) { return copies.stream().anyMatch(copy -> copy.disk().equals(disk)); }
}
