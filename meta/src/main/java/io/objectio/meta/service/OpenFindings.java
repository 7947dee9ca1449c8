package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Damage that was reported and that no check has settled: people see it as missing shards. A finding whose checks fail rests, and is tried again when its disk is there
 * or its slot is elsewhere. One thread at a time.
 */
final class OpenFindings {
    static final Duration REST = Duration.ofSeconds(30);
    /** After each rest: what fails for good must leave time for other repairs. Once half of them are settled, the next follow without a rest. */
    static final int MAX_WOKEN = 1_000;
    /** An hour. */
    private static final int RESTS_WITHOUT_DISK = 120;

    private final Map<ShardId, Finding> open = new LinkedHashMap<>();
    private final Set<ShardId> resting = new LinkedHashSet<>();
    /** Of the last waking, and not settled. */
    private final Set<ShardId> awake = new HashSet<>();
    /** Tried seldom: no slot names a stand-in either, and that may be waited for. */
    private final Set<ShardId> triedWithoutDisk = new HashSet<>();
    private KeptFindings kept = new KeptFindings(open);
    private int wakings;
    private int settledAwake;
    private long restingSince;
    private String lastCause = "";

    /** The caller sees to it that the shard is checked. */
    void add(Finding finding) {
        boolean fits = open.size() < RepairHints.MAX_HINTS || open.containsKey(finding.shard());
        if (fits && !finding.equals(open.put(finding.shard(), finding))) {
            kept.changed(finding.shard());
        }
    }

    /** It is good, or deleted, or the rows tell of it now. */
    void settle(ShardId shard) {
        if (open.remove(shard) != null) {
            kept.changed(shard);
        }
        triedWithoutDisk.remove(shard);
        settledAwake += awake.remove(shard) ? 1 : 0;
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

    /** What lies on a FAILED disk is left to the rebuild of that disk. It is kept until that has ended: the disk may come back first, damage and all. */
    void settleRebuilt(ClusterMap map) {
        for (ShardId shard : List.copyOf(resting)) {
            DiskId disk = Objects.requireNonNull(open.get(shard)).disk();
            if (isOnFailedDisk(map, shard) && map.pg(shard.pg()).filter(pg -> pg.names(disk)).isEmpty()) {
                settle(shard);
            }
        }
    }

    /** Those to be checked again, the longest resting first. */
    List<ShardId> wake(ClusterMap map, long now) {
        if (now - restingSince < REST.toNanos() && settledAwake < MAX_WOKEN / 2) {
            return List.of();
        }
        restingSince = now;
        if (++wakings % RESTS_WITHOUT_DISK == 0) {
            triedWithoutDisk.clear();
        }
        settleRebuilt(map);
        awake.clear();
        settledAwake = 0;
        List<ShardId> woken = new ArrayList<>();
        for (ShardId shard : List.copyOf(resting)) {
            DiskId disk = Objects.requireNonNull(open.get(shard)).disk();
            if (woken.size() < MAX_WOKEN && (map.there(disk) || (hasLeft(map, shard, disk) && triedWithoutDisk.add(shard)))) {
                resting.remove(shard);
                woken.add(shard);
            }
        }
        awake.addAll(woken);
        return List.copyOf(woken);
    }

    /** Or on one that has no row any more. */
    boolean isOnFailedDisk(ClusterMap map, ShardId shard) {
        Finding finding = open.get(shard);
        return finding != null && map.disk(finding.disk()).filter(row -> row.state() != DiskState.FAILED).isEmpty();
    }

    private static boolean hasLeft(ClusterMap map, ShardId shard, DiskId disk) {
        return map.pg(shard.pg()).filter(pg -> !pg.names(disk)).isPresent();
    }

    /** How many more shards the blob can lose, by the findings and the disks of its slots. Reads no rows, so it knows of no exceptions. */
    int spares(ClusterMap map, PgId group, BlobId blob) {
        return map.pg(group).map(pg -> pg.scheme().m() - (int) IntStream.range(0, pg.slots().size())
                .filter(index -> open.containsKey(new ShardId(group, blob, index)) || !map.there(pg.slots().get(index).home(blob))).count())
                .orElse(Integer.MAX_VALUE);
    }

    Stream<Finding> oldest(int limit) { return open.values().stream().limit(limit); }

    Optional<String> whyResting() { return resting.isEmpty() ? Optional.empty() : Optional.of(lastCause); }

    List<Finding> all() { return List.copyOf(open.values()); }

    boolean has(ShardId shard) { return open.containsKey(shard); }

    /** Another one after {@link #clear}. */
    KeptFindings kept() { return kept; }

    int size() { return open.size(); }

    void clear() {
        open.clear();
        kept = new KeptFindings(open);
        resting.clear();
        triedWithoutDisk.clear();
        awake.clear();
    }
}
