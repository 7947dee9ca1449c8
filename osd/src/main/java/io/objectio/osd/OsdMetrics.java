package io.objectio.osd;

import io.objectio.common.id.DiskId;
import io.objectio.common.metrics.CounterMetric;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.scrub.ScrubWatch;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the OSDs of a process count together. Threads: any. */
public final class OsdMetrics implements ScrubWatch {
    private static final String NEW = "new";

    private final CounterMetric transitions;
    private final CounterMetric scrubbedShards;
    private final CounterMetric scrubbedBytes;
    private final CounterMetric damaged;
    private final CounterMetric blobs;
    private final Map<DiskId, DiskState> shown = new ConcurrentHashMap<>();
    private final Map<Path, DiskState> unopened = new ConcurrentHashMap<>();
    private final Map<Path, Instant> lastPasses = new ConcurrentHashMap<>();

    /** Once for each registry. */
    public OsdMetrics(MetricsRegistry metrics) {
        this.transitions = metrics.counter("objectio_osd_disk_transitions_total", "Changes of the state that a disk is shown in", "before",
                "after");
        this.scrubbedShards = metrics.counter("objectio_osd_scrub_shards_total", "Shards read by scrubs");
        this.scrubbedBytes = metrics.counter("objectio_osd_scrub_bytes_total", "Bytes of shards read by scrubs");
        this.damaged = metrics.counter("objectio_osd_scrub_damaged_total", "Shards that scrubs found damaged");
        this.blobs = metrics.counter("objectio_osd_scrub_blobs_total", "Whole blobs that scrubs compared with their commits", "outcome");
        metrics.gauge("objectio_osd_scrub_ended_seconds", "When the last whole scrub of a disk ended, or it was made; seconds since 1970",
                sample -> lastPasses.forEach((path, ended) -> sample.is((double) ended.getEpochSecond(), path.toString())), "path");
        // With zeros, so that the first is a change of something that was there.
        List.of("suspect", "failed", "away").forEach(after -> transitions.add(0, "healthy", after));
        blobs.add(0, "wrong");
        scrubbedShards.add(0);
        scrubbedBytes.add(0);
        damaged.add(0);
    }

    /** The disk is shown in that state now; counted if it is another one than before. */
    void shown(DiskId disk, DiskState state) {
        count(shown.put(disk, state), state);
    }

    /** The same for a disk that has never said who it is. */
    void shown(Path path, DiskState state) {
        count(unopened.put(path, state), state);
    }

    private void count(@Nullable DiskState before, DiskState state) {
        if (before != state) {
            transitions.increment(before == null ? NEW : before.name().toLowerCase(Locale.ROOT), state.name().toLowerCase(Locale.ROOT));
        }
    }

    @Override
    public void checked(int shards, long bytes, boolean bad) {
        scrubbedShards.add(shards);
        scrubbedBytes.add(bytes);
        damaged.add(bad ? 1 : 0);
    }

    @Override
    public void blobChecked(boolean wrong) { blobs.increment(wrong ? "wrong" : "good"); }

    @Override
    public void lastPass(Path disk, Instant ended) { lastPasses.put(disk, ended); }

    @Override
    public void closed(Path disk) { lastPasses.remove(disk); }
}
