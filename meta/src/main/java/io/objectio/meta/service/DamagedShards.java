package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.DamagedShard;
import io.objectio.meta.command.Command.KeepDamaged;
import io.objectio.meta.state.DamagedBlob;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.RepairReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Shards that are damaged where they should be and that nobody can make again: they stay where they are, as the good part of them may still serve a
 * reader, so no exception row names them. Their list is kept with the state, for who leads next. One thread at a time.
 */
final class DamagedShards {
    /** What is more is found again when these are mended or gone. */
    private static final int MAX_REMEMBERED = 10_000;
    /** In one command. */
    private static final int MAX_FORGOTTEN = 256;
    private static final long LOOK_AGAIN_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long TRY_AGAIN_NANOS = Duration.ofMinutes(10).toNanos();

    /** What a try depends on. For a blob with enough good shards also the time: its try has failed for another reason, or was not reported. */
    private record Try(List<DamagedShard> shards, int gone, long period) {
        Try(DamagedBlob blob, long now) { this(blob.shards(), blob.gone(), blob.spares() < 0 ? 0 : now / TRY_AGAIN_NANOS); }
    }

    private Set<Try> tried = Set.of();
    private OptionalLong lookedAt = OptionalLong.empty();

    /** Is it time to look at the list again? */
    boolean due(long now) {
        if (lookedAt.isPresent() && now - lookedAt.getAsLong() < LOOK_AGAIN_NANOS) {
            return false;
        }
        lookedAt = OptionalLong.of(now);
        return true;
    }

    /** Listed shards that a move has made anew on another disk: their rows would hide damage there. Not before its end, as it may turn back. */
    static Optional<KeepDamaged> outdated(MetaReader reader, ClusterMap map) {
        Set<ShardId> current = reader.damagedBlobs(map).stream().flatMap(blob -> blob.shards().stream()).map(DamagedShard::shard)
                .collect(Collectors.toSet());
        List<ShardId> moved = reader.damagedShards(MAX_REMEMBERED).stream().map(DamagedShard::shard)
                .filter(shard -> !current.contains(shard) && map.pg(shard.pg()).filter(pg -> !pg.moving()).isPresent())
                .limit(MAX_FORGOTTEN).toList();
        return moved.isEmpty() ? Optional.empty() : Optional.of(new KeepDamaged(List.of(), moved));
    }

    /**
     * All shards of the listed blobs of which something has changed, once: a disk that is back may have what was lacking, and where one shard could not be
     * made, more are damaged than is known.
     */
    List<ShardId> toTryAgain(MetaReader reader, ClusterMap map, long now) {
        List<DamagedBlob> listed = reader.damagedBlobs(map).stream().filter(DamagedBlob::worthReading).toList();
        Set<Try> before = tried;
        tried = listed.stream().map(blob -> new Try(blob, now)).collect(Collectors.toSet());
        return listed.stream().filter(blob -> !before.contains(new Try(blob, now))).flatMap(DamagedBlob::allShards).toList();
    }

    /** What was to be tried is forgotten. */
    void clear() { tried = Set.of(); }

    /** What the list lacks of a worker's report; empty if it says the same. */
    static Optional<KeepDamaged> news(MetaReader reader, List<RepairReport.Shard> shards) {
        List<DamagedShard> found = new ArrayList<>();
        List<ShardId> mended = new ArrayList<>();
        for (RepairReport.Shard shard : shards) {
            ShardId id = shard.id();
            if (shard.lasting() && !reader.isDamaged(id)) {
                found.add(new DamagedShard(id, shard.disk(), shard.problem()));
            } else if (shard.good() && reader.isDamaged(id)) {
                mended.add(id);
            }
        }
        if (!found.isEmpty() && reader.damagedShards(MAX_REMEMBERED).size() + found.size() > MAX_REMEMBERED) {
            found.clear();
        }
        return found.isEmpty() && mended.isEmpty() ? Optional.empty() : Optional.of(new KeepDamaged(found, mended));
    }
}
