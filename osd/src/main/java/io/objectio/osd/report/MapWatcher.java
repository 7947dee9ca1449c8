package io.objectio.osd.report;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.Epoch;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.service.WriteFence;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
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
        Optional<Epoch> known = fence.map().map(ClusterMap::epoch);
        long sent = ticker.nanos();
        MetaRequest question = new MetaRequest.GetMap(known, (int) timings.mapWait().toMillis());
        MetaChannel.then(meta.ask(question, MetaResponse.OfMap.class, timings.mapDeadline()), (answer, failure) -> {
            boolean news = false;
            if (answer instanceof MetaResponse.MapIs(var map)) {
                news = known.isEmpty() || map.epoch().compareTo(known.get()) > 0;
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
