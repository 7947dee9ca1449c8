package io.objectio.osd.scrub;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.service.Disks;
import io.objectio.osd.service.ScrubControl;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import io.objectio.protocol.osd.OsdResponse.WrongBlobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The scrubs of all disks of an OSD. Threads: any; {@link #tick} by one. */
public final class Scrubs implements ScrubControl, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Scrubs.class);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(5);
    /** Longer than the period of any schedule that is meant, with a pass over a large disk. */
    private static final Duration OVERDUE = Duration.ofDays(180);

    private final Disks disks;
    private final DiskScrub.Surroundings around;
    private final Map<DiskId, DiskScrub> scrubs = new ConcurrentHashMap<>();
    /** The last orders for disks that could not note them: one that had FAILED is opened anew, and begins with its note. */
    private final Map<DiskId, ScrubOrder> unnoted = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public Scrubs(Disks disks, ScrubSettings settings, Findings findings, BlobCheck blobs, ScrubWatch watch, Clock clock, Ticker ticker,
            Scheduler scheduler) {
        this.disks = disks;
        this.around = new DiskScrub.Surroundings(settings, findings, blobs, watch, clock, ticker, scheduler);
    }

    /** Once a second: takes in disks that were opened, lets go of those that were closed, starts what is due. */
    public void tick() {
        if (!closed) {
            disks.open().forEach(this::tick);
            scrubs.forEach((disk, scrub) -> {
                if (!disks.open().contains(scrub.store()) && scrubs.remove(disk, scrub)) {
                    CompletableFuture<Void> _ = scrub.close();
                    around.watch().closed(scrub.store().identity().path());
                }
            });
        }
    }

    private void tick(DiskStore store) {
        DiskScrub scrub = of(store);
        scrub.tick();
        if (scrub.usable()) {
            unnoted.computeIfPresent(store.identity().disk(), (_, order) -> scrub.carryOut(order) ? null : order);
        }
    }

    @Override
    public CompletableFuture<ScrubStatus> control(DiskStore store, ScrubOrder order) {
        DiskScrub scrub = of(store);
        return scrub.load().thenApply(_ -> {
            if (order != ScrubOrder.STATUS) {
                unnoted.compute(store.identity().disk(), (_, _) -> scrub.carryOut(order) ? null : order);
            }
            return scrub.status();
        });
    }

    /** Waits for no disk. */
    public List<WrongBlobs> wrongBlobs() {
        return scrubs.values().stream().flatMap(scrub -> scrub.wrongBlobs().stream()).toList();
    }

    /** A cron job that does not run tells nobody. Waits for no disk. */
    public Optional<MetaRequest.NotScrubbed> overdue() {
        Instant limit = around.clock().now().minus(OVERDUE);
        List<Instant> since = scrubs.values().stream().flatMap(scrub -> scrub.unreadSince().stream()).filter(limit::isAfter).toList();
        return since.stream().min(Instant::compareTo).map(oldest -> new MetaRequest.NotScrubbed(since.size(), oldest));
    }

    /** Of the store as it is open now; a disk that was opened anew begins with its note. */
    private DiskScrub of(DiskStore store) {
        return scrubs.compute(store.identity().disk(), (_, known) -> {
            if (known != null && known.store().equals(store)) {
                return known;
            }
            if (known != null) {
                CompletableFuture<Void> _ = known.close();
                around.watch().closed(known.store().identity().path());
            }
            DiskScrub scrub = new DiskScrub(store, around);
            CompletableFuture<Void> _ = scrub.load();
            return scrub;
        });
    }

    /** Notes where each scrub stands; before the disks are closed. */
    @Override
    public void close() {
        closed = true;
        List<CompletableFuture<Void>> ends = scrubs.values().stream().map(DiskScrub::close).toList();
        try {
            CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).get(CLOSE_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.warn("a scrub did not note where it stands cause={}", e.toString());
        }
    }
}
