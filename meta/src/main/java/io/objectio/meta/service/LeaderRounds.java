package io.objectio.meta.service;

import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.store.StoreFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread on which a metadata node does what nobody asks for, one round at a time: the {@link LeaderWork}, then leases and findings of repair, then
 * orphans. Followers make their rounds too, in which they let go of what they held as leader. Any thread may ask for a round.
 */
final class LeaderRounds implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LeaderRounds.class);

    private final MetaLog metaLog;
    private final StateCache cache;
    private final LeaderWork leaderWork;
    private final RepairDesk desk;
    private final OrphanSweep orphans;
    private final RoundRest rest;
    private final Ticker ticker;
    private final FaultHandler faults;
    private final ExecutorService thread = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().name("meta-leader-work").daemon().factory());
    private final AtomicBoolean pending = new AtomicBoolean();
    private final CompletableFuture<Void> initialised = new CompletableFuture<>();
    private volatile boolean closed;

    LeaderRounds(MetaServiceConfig config, MetaLog metaLog, StateCache cache, LeaderWork leaderWork, RepairDesk desk, OrphanSweep orphans,
            MetaService.Surroundings around) {
        this.metaLog = metaLog;
        this.cache = cache;
        this.leaderWork = leaderWork;
        this.desk = desk;
        this.orphans = orphans;
        this.rest = new RoundRest(config);
        this.ticker = around.ticker();
        this.faults = around.faults();
    }

    /** Ends with the first round that finds a cluster in the state. */
    CompletableFuture<Void> whenInitialised() { return initialised; }

    /** Something was applied, so the next tick makes a round. */
    void stateChanged() { rest.stateChanged(); }

    /** A round, unless {@link RoundRest nothing can be due}. */
    void tick() {
        if (!rest.rests(ticker.nanos())) {
            soon();
        }
    }

    /** A round begins after this call; calls before it has begun share it. */
    void soon() {
        if (!closed && pending.compareAndSet(false, true)) {
            thread.execute(this::round);
        }
    }

    private void round() {
        pending.set(false);
        if (closed || metaLog.member().installs()) {
            return;
        }
        rest.begins();
        try {
            if (leaderWork.round() && !initialised.isDone()) {
                initialised.complete(null);
            }
            rest.ended(leaderWork.idle(), ticker.nanos());
            desk.reign();
            boolean leads = metaLog.member().status().ready();
            try (MetaReader reader = metaLog.read()) {
                if (reader.initialised()) {
                    desk.expire(reader);
                    if (leads) {
                        desk.keepFindings(reader);
                    }
                    orphans.tick(!closed && leads, cache.map(reader), ticker.nanos());
                }
            }
        } catch (StoreFailure e) {
            if (!closed) {
                faults.fault("the metadata store failed under a read", e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.error("a round of the leader's work failed, the next one tries again", e);
        }
    }

    /** Interrupts the round that runs, waits up to 5 s for its end, and begins no other. */
    @Override
    public void close() {
        closed = true;
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
                log.warn("the leader's work did not end in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
