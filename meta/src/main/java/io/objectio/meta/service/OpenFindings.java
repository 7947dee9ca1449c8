package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Damage that was reported and that no check has settled: people see it as missing shards. A finding whose checks fail rests, and is tried again when its disk is there. One
 * thread at a time.
 */
final class OpenFindings {
    static final Duration REST = Duration.ofSeconds(30);
    /** After each rest: what fails for good must leave time for other repairs. */
    static final int MAX_WOKEN = 1_000;

    private final Map<ShardId, Finding> open = new HashMap<>();
    private final Set<ShardId> resting = new LinkedHashSet<>();
    private long restingSince;
    private String lastCause = "";

    /** The caller sees to it that the shard is checked. */
    void add(Finding finding) {
        if (open.size() < RepairHints.MAX_HINTS || open.containsKey(finding.shard())) {
            open.put(finding.shard(), finding);
        }
    }

    /** It is good, or deleted, or the rows tell of it now. */
    void settle(ShardId shard) {
        open.remove(shard);
        resting.remove(shard);
    }

    void rest(ShardId shard, String cause, long now) {
        if (resting.isEmpty()) {
            restingSince = now;
        }
        if (open.containsKey(shard)) {
            resting.add(shard);
            lastCause = cause;
        }
    }

    /** Those to be checked again, the longest resting first. What lay on a disk that has FAILED is left to the rebuild of that disk. */
    List<ShardId> wake(ClusterMap map, long now) {
        if (now - restingSince < REST.toNanos()) {
            return List.of();
        }
        restingSince = now;
        List<ShardId> woken = new ArrayList<>();
        for (ShardId shard : List.copyOf(resting)) {
            DiskId disk = Objects.requireNonNull(open.get(shard)).disk();
            if (map.disk(disk).filter(row -> row.state() != DiskState.FAILED).isEmpty()) {
                settle(shard);
            } else if (map.there(disk) && woken.size() < MAX_WOKEN) {
                resting.remove(shard);
                woken.add(shard);
            }
        }
        return woken;
    }

    Optional<String> whyResting() { return resting.isEmpty() ? Optional.empty() : Optional.of(lastCause); }

    List<Finding> all() { return List.copyOf(open.values()); }

    int size() { return open.size(); }

    void clear() {
        open.clear();
        resting.clear();
    }
}
