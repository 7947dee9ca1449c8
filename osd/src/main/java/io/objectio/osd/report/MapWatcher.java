package io.objectio.osd.report;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.service.WriteFence;
import io.objectio.protocol.client.MetaChannel;
import java.time.Duration;
import java.util.Optional;

/** Keeps the map fresh: asks, meta holds the question until there is a newer map, and is asked again. One question at a time. */
final class MapWatcher {
    private final MetaChannel meta;
    private final WriteFence fence;
    private final ReportTimings timings;
    private final Ticker ticker;
    private final Scheduler scheduler;
    private final Runnable onNewMap;
    private final Runnable onRetry;
    private volatile boolean stopped;

    /** onRetry: runs behind each question that follows one without an answer, as it may be the first to reach a new leader. */
    MapWatcher(MetaChannel meta, WriteFence fence, ReportTimings timings, Ticker ticker, Scheduler scheduler,
            Runnable onNewMap, Runnable onRetry) {
        this.meta = meta;
        this.fence = fence;
        this.timings = timings;
        this.ticker = ticker;
        this.scheduler = scheduler;
        this.onNewMap = onNewMap;
        this.onRetry = onRetry;
    }

    void start() { ask(); }

    void stop() { stopped = true; }

    private void ask() {
        if (stopped) {
            return;
        }
        Optional<ClusterMap> known = fence.map();
        long sent = ticker.nanos();
        MetaChannel.then(meta.map(known, timings.mapWait(), timings.mapDeadline()), (map, failure) -> {
            boolean news = false;
            if (map != null) {
                news = known.isEmpty() || map.epoch().compareTo(known.get().epoch()) > 0;
                fence.mapIs(map);
            }
            boolean held = failure == null && ticker.nanos() - sent >= timings.retry().toNanos();
            try {
                if (news) {
                    onNewMap.run();
                }
            } finally {
                // not from this stack: with a server in the same process answers may come at once
                scheduler.schedule(news || held ? Duration.ZERO : timings.retry(), failure == null ? this::ask : this::askAgain);
            }
        });
    }

    private void askAgain() {
        ask();
        onRetry.run();
    }
}
