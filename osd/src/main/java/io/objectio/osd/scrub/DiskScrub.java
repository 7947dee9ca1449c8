package io.objectio.osd.scrub;

import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scrub of one disk.
 *
 * <pre>
 * from     event                        to       action
 * new      the disk's note              idle, or running if a pass was under way when the process ended
 * idle     order, schedule              running  on from the cursor, or a new pass
 * running  order to stop                idle     cursor noted
 * running  shards and headers checked   idle     pass counted, noted
 * running  the disk is AWAY or FAILED   running  waits, asks again every ten seconds
 * running  closing                      closed   cursor noted; goes on at the next start
 * </pre>
 *
 * <p>Damage is believed when it is read twice, an I/O error at once. What is in quarantine or has lost its file counts as damaged, too.
 * The cursor is noted every few seconds: what was checked after the last note is checked again.
 * Threads: any; the pass has its own virtual thread.
 */
final class DiskScrub {
    private static final Logger log = LoggerFactory.getLogger(DiskScrub.class);
    static final String NOTE = "scrub";
    private static final int PAGE = 256;
    /** What a record has beside its data, roughly: small shards are not free. */
    private static final int HEAD_BYTES = 128;
    /** Both copies of a superblock, or of a segment's header. */
    private static final int HEADER_BYTES = 8192;
    /** Shards that are read for a whole blob; what the scheme is, does not matter so exactly. */
    private static final int BLOB_TIMES = 4;
    private static final long NOTE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long WORTH_WAITING_NANOS = Duration.ofMillis(5).toNanos();
    private static final Duration BUSY_PAUSE = Duration.ofMillis(50);
    private static final Duration AWAY_PAUSE = Duration.ofSeconds(10);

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
                    runIfWanted();
                }
            }
        });
    }

    synchronized void start() {
        if (loaded && !closed && !state.wanted()) {
            state = state.started(around.clock().now());
            log.info("scrub before=idle after=running disk={} from={}", store.identity().disk(),
                    state.cursor().map(ShardId::toString).orElse("the beginning"));
            runIfWanted();
        }
    }

    /** The pass ends after the shard that is being read. */
    synchronized void stop() {
        if (loaded && state.wanted()) {
            state = state.stopped();
            log.info("scrub before=running after=idle disk={} cause=\"by order\" shards={}", store.identity().disk(), state.shards());
            CompletableFuture<Boolean> _ = keep();
        }
    }

    /** Starts a pass that has become due since the last look; a clock that jumps starts one at most. */
    void tick() {
        Instant now = around.clock().now();
        Instant since;
        synchronized (this) {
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
                store.stats().usedBytes(), state.damaged(), state.blobs(), state.wrongBlobs(), state.passes(),
                around.settings().bytesPerSecond(),
                next(around.clock().now()),
                !state.wanted() ? "" : usable() ? note : "the disk is " + store.stats().state() + ": " + store.stats().stateCause());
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
            pass();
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

    private synchronized boolean wanted() { return state.wanted() && !closed; }

    private void pass() throws InterruptedException, ExecutionException {
        RateLimit limit = new RateLimit(around.ticker(), around.settings().bytesPerSecond());
        long notedAt = around.ticker().nanos();
        while (wanted()) {
            Optional<ShardId> cursor;
            synchronized (this) {
                cursor = state.cursor();
            }
            Optional<List<ShardEntry>> page = page(cursor);
            if (page.isEmpty()) {
                around.scheduler().pause(AWAY_PAUSE);
                continue;
            }
            if (page.get().isEmpty()) {
                if (checkHeaders(limit)) {
                    ended();
                }
                return;
            }
            for (ShardEntry entry : page.get()) {
                pay(limit, entry.length() + HEAD_BYTES);
                if (!wanted()) {
                    break;
                }
                Optional<Boolean> bad = check(entry);
                if (bad.isEmpty()) {
                    break;
                }
                around.watch().checked(entry.length(), bad.get());
                if (!bad.get() && sampled(entry.shard())) {
                    checkWhole(entry, limit);
                }
                synchronized (this) {
                    state = state.checked(entry.shard(), entry.length(), bad.get());
                }
                if (around.ticker().nanos() - notedAt >= NOTE_NANOS) {
                    notedAt = around.ticker().nanos();
                    keep().get();
                }
            }
        }
    }

    private void pay(RateLimit limit, long bytes) throws InterruptedException {
        long wait = limit.take(bytes);
        if (wait > WORTH_WAITING_NANOS) {
            around.scheduler().pause(Duration.ofNanos(wait));
        }
    }

    /** False if it was stopped; they are few, and have no cursor. */
    private boolean checkHeaders(RateLimit limit) throws InterruptedException, ExecutionException {
        Optional<Long> at = Optional.of(0L);
        while (at.isPresent() && wanted()) {
            pay(limit, HEADER_BYTES);
            Optional<Long> next = store.checkHeaders(at.get()).get();
            if (next.equals(at)) {
                around.scheduler().pause(usable() ? BUSY_PAUSE : AWAY_PAUSE);
            }
            at = next;
        }
        return at.isEmpty();
    }

    /** Whether what it answers says anything about single shards. */
    private boolean usable() {
        DiskState now = store.stats().state();
        return now != DiskState.AWAY && now != DiskState.FAILED;
    }

    /** Empty if the disk cannot be judged now. */
    private Optional<List<ShardEntry>> page(Optional<ShardId> after) throws InterruptedException {
        if (!usable()) {
            return Optional.empty();
        }
        try {
            List<ShardEntry> page = store.list(after, PAGE, true).get();
            note = "";
            return usable() ? Optional.of(page) : Optional.empty();
        } catch (ExecutionException e) {
            note = "its inventory cannot be read: " + e.getCause();
            return Optional.empty();
        }
    }

    /** Whether it is damaged; empty if that cannot be said now. */
    private Optional<Boolean> check(ShardEntry entry) throws InterruptedException, ExecutionException {
        if (entry.lost()) {
            return Optional.of(found(entry.shard(), "its file is gone, or it is in quarantine"));
        }
        ShardVerification result = verify(entry.shard());
        if (result instanceof ShardVerification.Corrupt) {
            result = verify(entry.shard());
        }
        return switch (result) {
            case ShardVerification.Intact _,ShardVerification.Absent _ -> Optional.of(false);
            case ShardVerification.Corrupt corrupt -> Optional.of(found(entry.shard(), corrupt.what()));
            case ShardVerification.Unavailable unavailable -> usable()
                    ? Optional.of(found(entry.shard(), "cannot be read: " + unavailable.cause()))
                    : Optional.empty();
            case ShardVerification.Busy _ -> Optional.empty();
        };
    }

    /** By the disk that has the blob's first shard. */
    private synchronized boolean sampled(ShardId shard) {
        int of = around.settings().wholeBlobs();
        return of > 0 && shard.index() == 0 && hasItsTurn(shard.blob().counter(), state.passes(), of);
    }

    /** One blob of so many, others in each pass. The turn moves on from one run of counters to the next, as a single writer's may all be even. */
    static boolean hasItsTurn(long counter, long pass, int of) {
        return Math.floorMod(counter + counter / of + pass, of) == 0;
    }

    /** The other shards are read at this disk's expense. */
    private void checkWhole(ShardEntry entry, RateLimit limit) throws InterruptedException {
        ShardId shard = entry.shard();
        BlobCheck.Outcome outcome = around.blobs().check(shard.pg(), shard.blob());
        pay(limit, entry.length() * BLOB_TIMES);
        switch (outcome) {
            case BlobCheck.Outcome.Good _ -> blobChecked(false);
            case BlobCheck.Outcome.Wrong(String what) -> {
                log.error(
                        "scrub found a blob that is not what was committed, which no repair can mend; keep this log pg={} blob={} what=\"{}\"",
                        shard.pg(), shard.blob(), what);
                blobChecked(true);
            }
            case BlobCheck.Outcome.Unknown(String why) ->
                log.debug("blob not checked pg={} blob={} cause=\"{}\"", shard.pg(), shard.blob(), why);
        }
    }

    private void blobChecked(boolean wrong) {
        around.watch().blobChecked(wrong);
        synchronized (this) {
            state = state.blobChecked(wrong);
        }
    }

    private boolean found(ShardId shard, String what) {
        log.warn("scrub found damage disk={} shard={} what=\"{}\"", store.identity().disk(), shard, what);
        around.findings().damaged(store, List.of(shard));
        return true;
    }

    private ShardVerification verify(ShardId shard) throws InterruptedException, ExecutionException {
        ShardVerification result = store.verify(shard).get();
        while (result instanceof ShardVerification.Busy && wanted()) {
            around.scheduler().pause(BUSY_PAUSE);
            result = store.verify(shard).get();
        }
        return result;
    }

    private void ended() {
        ScrubState ended;
        synchronized (this) {
            if (!state.wanted()) {
                return;
            }
            state = state.ended(around.clock().now());
            ended = state;
        }
        log.info("scrub before=running after=idle disk={} cause=\"all checked\" shards={} bytes={} damaged={} passes={}",
                store.identity().disk(), ended.shards(), ended.bytes(), ended.damaged(), ended.passes());
        CompletableFuture<Boolean> _ = keep();
    }

    private CompletableFuture<Boolean> keep() {
        ScrubState now;
        synchronized (this) {
            now = state;
        }
        return store.keepNote(NOTE, now.encode());
    }
}
