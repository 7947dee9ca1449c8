package io.objectio.gateway.write;

import io.objectio.common.id.DiskId;
import io.objectio.gateway.cluster.DiskHealth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Times the one shard of a blob that has not acknowledged a cell which all the others have. Its window need not be full for that: where many write, each has a
 * single stripe, and waits for the memory that such shards keep. Pure; one thread.
 */
final class StallWatch {
    /** The least grace. Hundreds may have chosen a disk before it fell silent, and each holds memory in turn for as long as it waits. */
    private static final long SILENT_NANOS = 200_000_000;

    private final int needed;
    private final long stallNanos;
    private final DiskHealth health;
    private Optional<ShardProgress> behind = Optional.empty();
    private int cell;
    private long since;
    private long ends = Long.MAX_VALUE;

    /** needed: shards that have to become durable. */
    StallWatch(int needed, Duration stall, DiskHealth health) {
        this.needed = needed;
        this.stallNanos = stall.toNanos();
        this.health = health;
    }

    void look(List<ShardProgress> shards, long now) {
        int open = 0;
        int lowest = Integer.MAX_VALUE;
        Optional<ShardProgress> last = Optional.empty();
        for (ShardProgress shard : shards) {
            open += shard.over() ? 0 : 1;
            if (!shard.over() && shard.lowestUnacknowledged() <= lowest) {
                last = shard.lowestUnacknowledged() < lowest ? Optional.of(shard) : Optional.empty();
                lowest = shard.lowestUnacknowledged();
            }
        }
        last = open > needed ? last : Optional.empty();
        if (!last.equals(behind) || lowest != cell) {
            behind = last;
            cell = lowest;
            since = now;
            ends = last.map(shard -> now + patienceNanos(shard.disk, shards)).orElse(Long.MAX_VALUE);
        }
    }

    /** Only one can be spared, so it must be the right one. */
    private long patienceNanos(DiskId disk, List<ShardProgress> shards) {
        boolean certain = health.silent(disk)
                && shards.stream().noneMatch(other -> !other.over() && !other.disk.equals(disk) && health.suspect(other.disk));
        return certain ? Math.min(stallNanos, SILENT_NANOS) : stallNanos;
    }

    /** For the last shard, when the others are durable. */
    long graceNanos(DiskId disk) {
        long usual = health.graceNanos(disk);
        return usual > SILENT_NANOS && health.silent(disk) ? SILENT_NANOS : usual;
    }

    /** MAX_VALUE for never. */
    long ends() { return ends; }

    long millis() { return TimeUnit.NANOSECONDS.toMillis(ends - since); }

    Optional<ShardProgress> overdue(long now) { return behind.filter(_ -> now - ends >= 0); }
}
