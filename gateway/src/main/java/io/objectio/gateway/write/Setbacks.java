package io.objectio.gateway.write;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.DiskId;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.RpcException;
import java.util.List;
import java.util.Optional;

/** What a refusal, a lost answer or a newer map means for one shard of a blob: it is set to be sent again, or its loss is returned. Pure; one thread. */
final class Setbacks {
    /** suspect: other writes should keep away from its disk for a while. */
    record Loss(String why, boolean suspect) {}

    private final PgChooser.Choice choice;
    private final List<ShardProgress> shards;
    private final WriteLimits limits;

    /** shards: all of the blob, as its machine keeps them. */
    Setbacks(PgChooser.Choice choice, List<ShardProgress> shards, WriteLimits limits) {
        this.choice = choice;
        this.shards = shards;
        this.limits = limits;
    }

    /** One that is STALE afterwards waits for {@link #retarget}. */
    Optional<Loss> refused(ShardProgress shard, int cell, OsdResponse.Reason reason, String message, long now) {
        return switch (reason) {
            case BUSY -> busy(shard, message, now);
            case STALE_EPOCH -> stale(shard, message, now);
            case WRONG_CRC -> shard.mustResend || shard.crcTries-- > 0
                    ? again(shard, now)
                    : lost("bytes arrived damaged again and again: " + message, true);
            case BAD_SEQUENCE -> cell > shard.lowestUnacknowledged() ? again(shard, now) : lost("out of order: " + message, false);
            case UNKNOWN_DISK, DISK_FAILED, DISK_AWAY, DISK_FULL, FENCED -> lost(reason + ": " + message, true);
            case DIFFERENT_BYTES, ABSENT, CORRUPT, BAD_REQUEST, TOO_FEW_SOURCES -> lost(reason + ": " + message, false);
        };
    }

    Optional<Loss> unanswered(ShardProgress shard, RpcException.Code code, String message, long now) {
        return switch (code) {
            case BUSY -> busy(shard, message, now);
            case UNREACHABLE, CONNECTION_LOST, INTERNAL ->
                shard.mustResend || shard.lostTries-- > 0 ? again(shard, now) : lost(code + ": " + message, true);
            case DEADLINE, REFUSED, UNSUPPORTED -> lost(code + ": " + message, true);
        };
    }

    private Optional<Loss> busy(ShardProgress shard, String message, long now) {
        return shard.mustResend || shard.busyTries-- > 0
                ? again(shard, now + limits.busyPause().toNanos())
                : lost("busy for too long: " + message, busyAlone(shard));
    }

    /**
     * It has taken nothing, and k others took their first cell at once: the next try would meet it again. Where the whole store is busy no disk is better
     * than another, and later in a blob this one may be needed to mend it.
     */
    private boolean busyAlone(ShardProgress shard) {
        return !shard.acknowledged(0) && shards.stream().filter(this::hasRoom).count() >= choice.pg().scheme().k();
    }

    private boolean hasRoom(ShardProgress shard) {
        return shard.busyTries == limits.busyTries() && (shard.acknowledged(0) || shard.state == ShardProgress.State.DURABLE);
    }

    private static Optional<Loss> stale(ShardProgress shard, String message, long now) {
        if (!shard.mustResend) {
            if (shard.staleTries-- <= 0) {
                return lost("its epoch stayed too old: " + message, false);
            }
            shard.state = ShardProgress.State.STALE;
        }
        return again(shard, now);
    }

    /** It goes on by the newer row, on the disk that its slot has there. */
    Optional<Loss> retarget(ShardProgress shard, ClusterMap map, long now) {
        shard.state = ShardProgress.State.OPEN;
        PgRow row = map.pg(choice.pg().id()).orElse(null);
        if (row == null) {
            return lost("its group is gone from the map", false);
        }
        DiskId disk = choice.standIns().getOrDefault(shard.index, row.slots().get(shard.index).current());
        boolean newer = row.epoch().compareTo(shard.epoch) > 0;
        if (disk.equals(shard.disk)) {
            shard.again(newer ? now : now + limits.busyPause().toNanos());
        } else if (shards.stream().anyMatch(other -> other != shard && other.disk.equals(disk)) || !map.writable(disk)) {
            return lost("its slot moved to disk " + disk + ", which cannot take it", false);
        } else {
            shard.moveTo(disk);
            map.disk(disk).ifPresent(found -> shard.incarnation = found.incarnation());
        }
        if (newer) {
            shard.epoch = row.epoch();
        }
        return Optional.empty();
    }

    private static Optional<Loss> again(ShardProgress shard, long notBefore) {
        shard.again(notBefore);
        return Optional.empty();
    }

    private static Optional<Loss> lost(String why, boolean suspect) { return Optional.of(new Loss(why, suspect)); }
}
