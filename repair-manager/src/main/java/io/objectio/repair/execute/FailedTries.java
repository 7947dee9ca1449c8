package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.repair.plan.BlobPlan;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Blobs that could not be rebuilt, so that what is left of them is not read over and over from disks that may be dying. Each rests for as long as it has been
 * failing, an hour at most, and not at all once its plan, a disk or an OSD is another than before. In a worker's memory: nothing is lost with it but reads.
 * Threads: any. Times are nanoseconds of a ticker.
 */
final class FailedTries {
    /** More are tried at each turn of their group. */
    static final int MAX_BLOBS = 50_000;
    private static final long MAX_REST_NANOS = Duration.ofHours(1).toNanos();

    /** plan: a hash; one that is equal by chance makes a try later. */
    private record Failure(int plan, long firstAt, long lastAt, String why) {}

    private final Map<BlobId, Failure> failures = new HashMap<>();
    private int mapShape;

    /** Before the plans that were made with this map are asked about. */
    synchronized void see(ClusterMap map, long now) {
        int shape = Objects.hash(map.osds(), map.disks());
        if (shape != mapShape) {
            mapShape = shape;
            failures.clear();
        } else if (failures.size() >= MAX_BLOBS) {
            // Nobody has asked for these when they were due: they were deleted, or are another worker's.
            failures.values().removeIf(failure -> now - failure.lastAt() > 2 * MAX_REST_NANOS);
        }
    }

    /** Why it failed, if it is not to be tried now. */
    synchronized Optional<String> rests(BlobPlan plan, long now) {
        return known(plan).filter(failure -> now - failure.lastAt() < Math.min(MAX_REST_NANOS, failure.lastAt() - failure.firstAt()))
                .map(Failure::why);
    }

    synchronized void failed(BlobPlan plan, String why, long now) {
        if (failures.size() < MAX_BLOBS || failures.containsKey(blob(plan))) {
            failures.put(blob(plan), new Failure(hash(plan), known(plan).map(Failure::firstAt).orElse(now), now, why));
        }
    }

    synchronized void forget(BlobPlan plan) { failures.remove(blob(plan)); }

    private Optional<Failure> known(BlobPlan plan) {
        return Optional.ofNullable(failures.get(blob(plan))).filter(failure -> failure.plan() == hash(plan));
    }

    private static BlobId blob(BlobPlan plan) { return plan.blob().row().blob(); }

    /** The order of disks that are searched is drawn anew each time. */
    private static int hash(BlobPlan plan) {
        return Objects.hash(Set.copyOf(plan.sources()), plan.targets());
    }
}
