package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.DiskId;
import io.objectio.meta.state.GroupLoss;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * How long a disk that is away, or whose OSD is DOWN, is waited for before its slots leave it.
 *
 * <p>The wait is short where the loss leaves one spare or none and long where it leaves two; what an OSD that is DOWN has waited before counts, as it
 * was silent for the heartbeat timeout. A disk or OSD that was away a short while ago and came back is waited for longer, as beginnings that are called off
 * are work for nothing. Times are this leader's own, nanoseconds of its ticker: a new leader waits anew, and a disk that flaps begins anew each time. One thread.
 */
final class AwayDisks {
    /** So long after its return a disk is still one that flaps. */
    private static final Duration FLAPS_FOR = Duration.ofMinutes(10);

    private final Duration shortWait;
    private final Duration flapWait;
    private final Duration longWait;
    private final Map<DiskId, Long> awaySince = new HashMap<>();
    private final Map<DiskId, Long> backSince = new HashMap<>();

    /** The waits where one spare or none is left, the same for a disk that came back a short while ago, and where two are left. */
    AwayDisks(Duration shortWait, Duration flapWait, Duration longWait) {
        this.shortWait = shortWait;
        this.flapWait = flapWait.compareTo(shortWait) < 0 ? shortWait : flapWait;
        this.longWait = longWait;
    }

    void forget() {
        awaySince.clear();
        backSince.clear();
    }

    void see(ClusterMap map, long now) {
        Set<DiskId> away = new HashSet<>();
        for (DiskRow disk : map.disks()) {
            if (disk.state() == DiskState.AWAY || !up(map, disk)) {
                away.add(disk.id());
                awaySince.putIfAbsent(disk.id(), now);
            }
        }
        awaySince.keySet().stream().filter(disk -> !away.contains(disk)).forEach(disk -> backSince.put(disk, now));
        awaySince.keySet().retainAll(away);
        backSince.values().removeIf(back -> now - back > FLAPS_FOR.toNanos());
    }

    /** Until the group is to leave that disk: zero or less if it is due, as for one that is FAILED or DRAINING; empty if it stays there. */
    Optional<Duration> waitLeft(ClusterMap map, PgRow group, DiskId id, Function<PgRow, List<GroupLoss>> losses, long now) {
        Optional<DiskRow> disk = map.disk(id);
        if (disk.isEmpty() || disk.get().state() == DiskState.FAILED || disk.get().state() == DiskState.DRAINING) {
            return disk.map(_ -> Duration.ZERO);
        }
        Long since = awaySince.get(id);
        if (since == null) {
            return Optional.empty();
        }
        Duration least = backSince.containsKey(id) ? flapWait : up(map, disk.get()) ? shortWait : Duration.ZERO;
        // The long wait is only for groups whose worst blob can lose two more.
        int gone = losses.apply(group).stream().filter(loss -> loss.pairs() > 0 || loss.garbage() > 0).mapToInt(GroupLoss::gone).max()
                .orElse(1);
        return Optional.of((group.scheme().m() - gone >= 2 ? longWait : least).minusNanos(now - since));
    }

    static boolean up(ClusterMap map, DiskRow disk) { return map.osd(disk.osd()).filter(osd -> osd.state() == OsdState.UP).isPresent(); }
}
