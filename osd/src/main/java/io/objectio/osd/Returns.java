package io.objectio.osd;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.DiskId;
import java.time.Duration;

/**
 * How often a disk has come back from FAILED, and what follows from that (docs/decisions/0047). Each return gives up the rebuild of the disk, so one that dies slowly
 * would never be rebuilt. Under the lock of its {@link DiskSlot}.
 *
 * <pre>
 * it fails after it has served for   the wait before it is asked again   its returns in a row
 * less than an hour                  is doubled                          count on
 * less than a day                    is 5 s                              count on
 * longer                             is 5 s                              are forgotten
 * </pre>
 */
final class Returns {
    static final int TOO_MANY = 3;
    private static final long FIRST_WAIT_NANOS = Duration.ofSeconds(5).toNanos();
    /** 5 s, doubled nine times, is 43 minutes. */
    private static final int MAX_DOUBLINGS = 9;
    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final long DAY = Duration.ofDays(1).toNanos();

    private int doublings;
    private int inARow;
    private long servesSince;
    /** Not while it is compared, which may take hours. */
    private boolean serves;

    void cameBack() {
        doublings++;
        inARow++;
        serves = false;
    }

    void compared(long now) {
        if (!serves) {
            serves = true;
            servesSince = now;
        }
    }

    void failed(long now) {
        long served = serves ? now - servesSince : 0;
        doublings = served > HOUR ? 0 : doublings;
        inARow = served > DAY ? 0 : inARow;
    }

    /** What it failed for was a drill. */
    void excuse() { inARow = 0; }

    long waitNanos() { return FIRST_WAIT_NANOS << Math.min(doublings, MAX_DOUBLINGS); }

    boolean tooMany() { return inARow >= TOO_MANY; }

    /** Does a group wait for a disk, or have too few others to read from? Then a bad disk is better than none. */
    static boolean isNeeded(ClusterMap map, DiskId disk) {
        return map.pgs().stream()
                .anyMatch(group -> group.slots().stream().anyMatch(slot -> slot.current().equals(disk) || !map.there(slot.current()))
                        || (group.names(disk) && sourcesBesides(map, group, disk) < group.scheme().k()));
    }

    private static long sourcesBesides(ClusterMap map, PgRow group, DiskId disk) {
        return group.slots().stream().map(slot -> slot.previous().orElse(slot.current())).filter(one -> !one.equals(disk) && map.there(one))
                .count();
    }
}
