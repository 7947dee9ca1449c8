package io.objectio.it.convergence;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.DiskReport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What is true of a disk. One that is FAILED still gives the shards that it has. */
final class ModelDisk {
    static final long SHARD_BYTES = 16 << 20;
    static final int CAPACITY = 200;

    final DiskId id;
    final OsdId osd;
    /** Those that are good. */
    final Set<ShardId> shards = new TreeSet<>();
    final Set<ShardId> rotten = new TreeSet<>();
    Incarnation life = Incarnation.of(1, 1);
    DiskState state = DiskState.HEALTHY;
    /** With so many shards it is full. */
    int limit = CAPACITY;

    ModelDisk(int number, int host) {
        this.id = new DiskId(7, number);
        this.osd = new OsdId("osd" + host);
    }

    boolean full() { return shards.size() >= limit; }

    /** With a reserve of a twentieth. */
    long freeBytes() { return (Math.max(0, limit - shards.size()) + CAPACITY / 20) * SHARD_BYTES; }

    List<ShardId> all() { return Stream.concat(shards.stream(), rotten.stream()).toList(); }

    void delete(ShardId shard) {
        shards.remove(shard);
        rotten.remove(shard);
    }

    DiskReport report() { return new DiskReport(id, "/disk" + id.low(), life, state, CAPACITY * SHARD_BYTES, 0, freeBytes(), 0, 0, ""); }
}
