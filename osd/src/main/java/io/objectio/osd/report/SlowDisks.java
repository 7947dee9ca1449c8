package io.objectio.osd.report;

import io.objectio.common.id.DiskId;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.meta.DiskPace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the disks that are slow against those of the whole cluster: SUSPECT after a few looks in a row, and not any more after many in a row below
 * half of that, so that a disk at the edge does not come and go. Nor does one that is slow whenever it has work: each relapse doubles its wait. One look is a heartbeat. Threads: one at a time.
 *
 * <pre>
 * shown  look                                              then
 * quick  middle above factor x the peers' and the floor    counted; the third in a row: slow
 * quick  other                                             counted from 0
 * slow   middle below half of that, or nothing to measure  counted; the twentieth in a row (fortieth after a relapse, ...): quick
 * slow   other                                             counted from 0
 * </pre>
 */
final class SlowDisks {
    private static final int LOOKS_TO_SLOW = 3;
    private static final int LOOKS_TO_QUICK = 20;
    /** About an hour. A disk that was quick for so long has no relapse. */
    private static final int MOST_LOOKS_TO_QUICK = LOOKS_TO_QUICK << 6;

    private final SlowLimits limits;
    private final Map<DiskId, Watched> watched = new HashMap<>();

    private static final class Watched {
        private final DiskStore store;
        private boolean slow;
        private int looks;
        private int looksToQuick;
        private long quickFor = MOST_LOOKS_TO_QUICK;

        Watched(DiskStore store) { this.store = store; }
    }

    SlowDisks(SlowLimits limits) { this.limits = limits; }

    synchronized void look(List<DiskStore> stores, DiskPace peers) {
        watched.values().removeIf(one -> !stores.contains(one.store));
        stores.forEach(store -> look(watched.computeIfAbsent(store.identity().disk(), _ -> new Watched(store)), peers));
    }

    private void look(Watched one, DiskPace peers) {
        DiskPace pace = one.store.pace();
        if (!one.slow) {
            boolean above = above(pace.read(), peers.read(), 1) || above(pace.sync(), peers.sync(), 1);
            one.looks = above ? one.looks + 1 : 0;
            one.quickFor++;
            if (one.looks == LOOKS_TO_SLOW) {
                one.looksToQuick = one.quickFor > MOST_LOOKS_TO_QUICK
                        ? LOOKS_TO_QUICK
                        : Math.min(MOST_LOOKS_TO_QUICK, 2 * one.looksToQuick);
                one.quickFor = 0;
                turn(one, true, text(pace, peers));
            }
        } else {
            boolean below = !above(pace.read(), peers.read(), 2) && !above(pace.sync(), peers.sync(), 2);
            one.looks = below ? one.looks + 1 : 0;
            if (one.looks == one.looksToQuick) {
                turn(one, false, "it keeps up with the others again, or has too little to do to tell");
            }
        }
    }

    private static void turn(Watched one, boolean slow, String why) {
        one.slow = slow;
        one.looks = 0;
        one.store.slow(slow, why);
    }

    private boolean above(int own, int peers, int part) { return own > 0 && peers > 0 && own > limits.micros(peers) / part; }

    private static String text(DiskPace pace, DiskPace peers) {
        return DiskReports.SLOW + String.format("reads take %.1f ms and syncs %.1f ms, of the others %.1f and %.1f", pace.read() / 1000.0,
                pace.sync() / 1000.0, peers.read() / 1000.0, peers.sync() / 1000.0);
    }
}
