package io.objectio.osd.scrub;

import io.objectio.common.time.Clock;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import io.objectio.protocol.osd.OsdResponse.WrongBlobs;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scrub of one disk.
 *
 * <pre>
 * from     event                        to       action
 * new      the disk's note              idle, or running if a pass was under way when the process ended
 * idle     order, schedule, missed too  running  on from the cursor, or a new pass; an order is noted
 * running  order to stop                idle     cursor noted
 * running  shards and headers checked   idle     pass counted, noted
 * running  the disk is AWAY or FAILED   running  waits, asks again every ten seconds
 * running  closing                      closed   cursor noted; goes on at the next start
 * </pre>
 *
 * <p>Threads: any; the {@link ScrubPass} has its own virtual thread.
 */
final class DiskScrub {
    private static final Logger log = LoggerFactory.getLogger(DiskScrub.class);
    static final String NOTE = "scrub";
    static final Duration AWAY_PAUSE = Duration.ofSeconds(10);

    /** Time and settings that the scrubs of an OSD share. */
    record Surroundings(ScrubSettings settings, Findings findings, BlobCheck blobs, ScrubWatch watch, Clock clock, Ticker ticker,
            Scheduler scheduler) {}

    private final DiskStore store;
    private final Surroundings around;
    private ScrubState state = ScrubState.NEVER;
    private boolean loaded;
    private boolean closed;
    private Optional<Thread> running = Optional.empty();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile String note = "";
    private Instant lookedAt;
    private Due due = new Due(Instant.MAX, Optional.empty());

    DiskScrub(DiskStore store, Surroundings around) {
        this.store = store;
        this.around = around;
        this.lookedAt = around.clock().now();
    }

    DiskStore store() { return store; }

    /** Reads what the disk has noted, once: it may hang later. Done when orders are taken. */
    synchronized CompletableFuture<Void> load() {
        if (loaded) {
            return CompletableFuture.completedFuture(null);
        }
        return store.note(NOTE).thenAccept(found -> {
            synchronized (this) {
                // an order that came first is not undone
                if (!loaded) {
                    state = found.flatMap(ScrubState::decode).orElse(ScrubState.NEVER);
                    loaded = true;
                    lookedAt = state.idleSince().orElse(store.identity().created());
                    runIfWanted();
                }
            }
        });
    }

    /** Notes it on the disk too. False if that takes no notes now. */
    synchronized boolean carryOut(ScrubOrder order) {
        switch (order) {
            case START -> start();
            case STOP -> stop();
            case STATUS -> throw new IllegalArgumentException("a question is no order");
        }
        return loaded && !closed && usable() && keep().getNow(true);
    }

    private synchronized void start() {
        if (loaded && !closed && !state.wanted()) {
            state = state.started(around.clock().now());
            note = "";
            log.info("scrub before=idle after=running disk={} shards={}", store.identity().disk(), state.shards());
            runIfWanted();
        }
    }

    /** The pass ends after the shard that is being read. */
    private void stop() {
        if (loaded && state.wanted()) {
            lookedAt = around.clock().now();
            state = state.stopped(lookedAt);
            log.info("scrub before=running after=idle disk={} cause=\"by order\" shards={}", store.identity().disk(), state.shards());
        }
    }

    /** Starts a pass that has become due since the last look, or while the disk was closed; a clock that jumps starts one at most. */
    void tick() {
        Instant now = around.clock().now();
        Instant since;
        synchronized (this) {
            if (!loaded) {
                return;
            }
            around.watch().lastPass(store.identity().path(), lastPass());
            since = lookedAt;
            lookedAt = now;
        }
        if (next(since).filter(due -> !due.isAfter(now)).isPresent()) {
            start();
        }
    }

    /** What the schedules say is kept until it is due: to work it out each second was most of what an idle OSD did. */
    private synchronized Optional<Instant> next(Instant time) {
        if (!due.holds(time)) {
            due = new Due(time,
                    around.settings().schedules().stream().flatMap(schedule -> schedule.after(time).stream()).min(Instant::compareTo));
        }
        return due.at();
    }

    /** The first time after that one; the same after any in between. */
    private record Due(Instant from, Optional<Instant> at) {
        boolean holds(Instant time) { return !time.isBefore(from) && at.filter(when -> !when.isAfter(time)).isEmpty(); }
    }

    synchronized ScrubStatus status() {
        return new ScrubStatus(state.wanted(), state.open(), state.started(), state.ended(), state.shards(), state.bytes(),
                store.stats().shardCount(),
                store.stats().usedBytes(), state.damaged(), state.blobs(), state.wrong().size(), state.passes(),
                around.settings().bytesPerSecond(),
                next(around.clock().now()),
                !usable() ? "the disk is " + store.stats().state() + ": " + store.stats().stateCause() : state.wanted() ? note : "");
    }

    private synchronized Instant lastPass() { return state.ended().orElse(store.identity().created()); }

    /** When it was last read whole, or made; empty until its note is read, and while it could not be scrubbed. */
    synchronized Optional<Instant> unreadSince() {
        return loaded && usable() ? Optional.of(lastPass()) : Optional.empty();
    }

    /** Empty until its note is read. */
    synchronized Optional<WrongBlobs> wrongBlobs() {
        return loaded ? Optional.of(new WrongBlobs(store.identity().disk(), state.wrong().size())) : Optional.empty();
    }

    /** Ends the thread; done when it has noted its cursor. */
    CompletableFuture<Void> close() {
        synchronized (this) {
            closed = true;
            if (running.isEmpty()) {
                end.complete(null);
            }
            running.ifPresent(Thread::interrupt);
        }
        return end;
    }

    private synchronized void runIfWanted() {
        if (state.wanted() && running.isEmpty() && !closed) {
            Thread thread = Thread.ofVirtual().name("scrub-" + store.identity().disk()).unstarted(this::run);
            running = Optional.of(thread);
            thread.start();
        }
    }

    private void run() {
        boolean broken = false;
        try {
            if (new ScrubPass(this, around).run()) {
                ended();
            }
        } catch (InterruptedException e) {
            log.debug("scrub interrupted disk={}", store.identity().disk());
        } catch (ExecutionException | RuntimeException e) {
            broken = true;
            note = "it ended unexpectedly and goes on in " + AWAY_PAUSE.toSeconds() + " s: " + e;
            log.error("scrub ended unexpectedly, goes on in {} s disk={}", AWAY_PAUSE.toSeconds(), store.identity().disk(), e);
        } finally {
            synchronized (this) {
                running = Optional.empty();
                if (closed) {
                    CompletableFuture<Void> _ = keep().handle((_, _) -> end.complete(null)).thenAccept(_ -> {});
                } else if (broken) {
                    around.scheduler().schedule(AWAY_PAUSE, this::runIfWanted);
                } else {
                    // an order to start that came while this one was ending
                    runIfWanted();
                }
            }
        }
    }

    synchronized boolean wanted() { return state.wanted() && !closed; }

    synchronized ScrubState state() { return state; }

    synchronized void change(UnaryOperator<ScrubState> change) { state = change.apply(state); }

    /** Empty: it goes on. */
    void standsStill(String why) { note = why; }

    /** Whether what it answers says anything about single shards. */
    boolean usable() { return ShardJudge.isUsable(store.stats().state()); }

    private void ended() {
        ScrubState ended;
        synchronized (this) {
            if (!state.wanted()) {
                return;
            }
            lookedAt = around.clock().now();
            state = state.ended(lookedAt);
            ended = state;
        }
        log.info("scrub before=running after=idle disk={} cause=\"all checked\" shards={} bytes={} damaged={} passes={}",
                store.identity().disk(), ended.shards(), ended.bytes(), ended.damaged(), ended.passes());
        CompletableFuture<Boolean> _ = keep();
    }

    CompletableFuture<Boolean> keep() { return store.keepNote(NOTE, state().encode()); }
}
