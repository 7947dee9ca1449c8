package io.objectio.osd.scrub;

import io.objectio.common.id.ShardId;
import io.objectio.osd.scrub.ScrubPlace.Phase;
import io.objectio.osd.scrub.ShardJudge.Verdict;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.segment.LogStretch;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.client.MetaChannel;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Goes through the phases of {@link ScrubPlace} at the scrub's rate. The place is noted every few seconds: what was checked after the last note is checked again.
 * One virtual thread.
 */
final class ScrubPass {
    private static final Logger log = LoggerFactory.getLogger(ScrubPass.class);
    private static final int PAGE = 256;
    /** What a line of the inventory counts as: small shards are not free. */
    private static final int ROW_BYTES = 64;
    /** Both copies of a superblock, or of a segment's header. */
    private static final int HEADER_BYTES = 8192;
    /** Shards that are read for a whole blob; what the scheme is, does not matter so exactly. */
    private static final int BLOB_TIMES = 4;
    /** A shard that was written alone fills a block, and the mark behind it another. The limit is on shards, not on that. */
    private static final long PADDING_BYTES = 8192;
    private static final int STRETCHES_A_SECOND = 8;
    /** Each takes a walk through the whole inventory. */
    private static final int MAX_DOUBTS = 32;
    private static final long NOTE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long WORTH_WAITING_NANOS = Duration.ofMillis(5).toNanos();
    private static final Duration BUSY_PAUSE = Duration.ofMillis(50);
    private static final Duration REPAIR_PAUSE = Duration.ofMillis(200);
    private static final Duration META_PATIENCE = Duration.ofSeconds(2);
    private static final int REPAIR_PAUSES = 10;

    private final DiskScrub scrub;
    private final DiskStore store;
    private final DiskScrub.Surroundings around;
    private final RateLimit limit;
    /** The log may grow faster than it is read. */
    private long logBytesLeft;
    /** A page is listed again for each shard that cannot be judged at once. */
    private Optional<ShardId> comparedTo = Optional.empty();
    private int doubts;
    private long notedAt;

    ScrubPass(DiskScrub scrub, DiskScrub.Surroundings around) {
        this.scrub = scrub;
        this.store = scrub.store();
        this.around = around;
        this.limit = new RateLimit(around.ticker(), around.settings().bytesPerSecond());
        this.logBytesLeft = store.stats().logBytes();
        this.notedAt = around.ticker().nanos();
    }

    /** False if it was stopped. */
    boolean run() throws InterruptedException, ExecutionException {
        while (scrub.wanted()) {
            ScrubPlace place = scrub.state().cursor();
            if (!scrub.usable()) {
                around.scheduler().pause(DiskScrub.AWAY_PAUSE);
            } else if (place.phase() == Phase.LOG) {
                checkStretch(place);
            } else if (!checkPage(place)) {
                if (place.phase() == Phase.REST) {
                    forgetWhatIsDeleted();
                    return checkHeaders();
                }
                moveTo(ScrubPlace.inLog(place.log().nextSegment()));
            }
        }
        return false;
    }

    private void checkStretch(ScrubPlace place) throws InterruptedException, ExecutionException {
        giveWay();
        int bytes = Math.clamp(around.settings().bytesPerSecond() / STRETCHES_A_SECOND, HEADER_BYTES, DiskStore.MAX_READ_BYTES);
        switch (logBytesLeft < 0 ? new LogStretch.End() : store.checkLog(place.log(), bytes).get()) {
            case LogStretch.Sound(LogCursor next, int shards, long shardBytes, long readBytes) -> {
                scrub.standsStill("");
                logBytesLeft -= next.equals(place.log()) ? 0 : readBytes;
                count(ScrubPlace.inLog(next), shards, shardBytes, false);
                pay(Math.max(shardBytes, (readBytes - shards * PADDING_BYTES) / 2));
                // This was paid afterwards, and the next read has to wait for it.
                pay(0);
            }
            case LogStretch.Doubtful(String why) -> {
                log.info("scrub verifies a segment's shards one by one disk={} segment={} cause=\"{}\"", store.identity().disk(),
                        place.log().segment(), why);
                moveTo(place.turnTo(++doubts > MAX_DOUBTS ? Phase.REST : Phase.SEGMENT));
            }
            case LogStretch.Later _ -> around.scheduler().pause(BUSY_PAUSE);
            case LogStretch.End _ -> moveTo(place.turnTo(Phase.REST));
        }
    }

    /** False if none is left. */
    private boolean checkPage(ScrubPlace place) throws InterruptedException, ExecutionException {
        List<ShardEntry> page;
        try {
            page = store.list(place.shard(), PAGE, place.phase() == Phase.REST).get();
        } catch (ExecutionException e) {
            scrub.standsStill("its inventory cannot be read: " + e.getCause());
            around.scheduler().pause(DiskScrub.AWAY_PAUSE);
            return true;
        }
        if (!scrub.usable() || (place.phase() == Phase.REST && !compare(place, page))) {
            return true;
        }
        scrub.standsStill("");
        for (ShardEntry entry : page) {
            pay(ROW_BYTES + (place.wants(entry) ? entry.length() : 0));
            if (place.wants(entry)) {
                giveWay();
            }
            if (!scrub.wanted() || !check(place, entry)) {
                break;
            }
        }
        return !page.isEmpty();
    }

    /** False if it was stopped, or has to be done again. */
    private boolean compare(ScrubPlace place, List<ShardEntry> page) throws InterruptedException, ExecutionException {
        Optional<ShardId> last = page.isEmpty() ? Optional.empty() : Optional.of(page.getLast().shard());
        if (last.isPresent() && comparedTo.filter(to -> last.get().compareTo(to) <= 0).isPresent()) {
            return true;
        }
        Optional<ShardId> after = Stream.concat(place.shard().stream(), comparedTo.stream()).max(Comparator.naturalOrder());
        do {
            ComparedPage compared;
            try {
                compared = ComparedPage.of(store, around.findings(), after, page);
                doubt(compared.different());
            } catch (ExecutionException e) {
                scrub.standsStill("its inventory cannot be compared with the metadata: "
                        + (e.getCause() instanceof MetaChannel.NoAnswer silence ? silence.getMessage() : e.getCause()));
                around.scheduler().pause(META_PATIENCE);
                return false;
            }
            if (!compared.absent().isEmpty()) {
                log.warn("scrub misses shards disk={} count={} first={}", store.identity().disk(), compared.absent().size(),
                        compared.absent().getFirst());
                report(compared.absent());
            }
            for (int i = compared.absent().size() + compared.different().size(); i > 0; i--) {
                count(place, 0, 0, true);
            }
            after = compared.next();
        } while (after.isPresent() && scrub.wanted());
        comparedTo = after.isEmpty() && last.isPresent() ? last : comparedTo;
        return after.isEmpty();
    }

    /** Not reported lost: it may be the commit that is wrong. */
    private void doubt(List<ShardId> different) throws InterruptedException, ExecutionException {
        if (!different.isEmpty()) {
            around.findings().doubted(store, different).get();
            log.error(
                    "scrub found shards that are sound and not the committed ones; no disk does that, keep this log disk={} count={} first={}",
                    store.identity().disk(), different.size(), different.getFirst());
        }
    }

    /** False if it cannot be judged now. */
    private boolean check(ScrubPlace place, ShardEntry entry) throws InterruptedException, ExecutionException {
        Verdict verdict = place.wants(entry) ? new ShardJudge(store).of(entry) : Verdict.GOOD;
        if (verdict == Verdict.NOT_NOW) {
            around.scheduler().pause(BUSY_PAUSE);
            return false;
        }
        if (verdict == Verdict.DAMAGED) {
            report(List.of(entry.shard()));
        }
        if (verdict == Verdict.GOOD && place.phase() == Phase.REST && isSampled(entry.shard())) {
            checkWhole(entry);
        }
        int shards = place.wants(entry) && !place.hasCounted(entry) ? 1 : 0;
        count(place.behind(entry.shard()), shards, shards * entry.length(), verdict == Verdict.DAMAGED);
        return true;
    }

    /** Waits until meta has it: behind a cursor that is noted, it would be forgotten by a restart. */
    private void report(List<ShardId> shards) throws InterruptedException, ExecutionException {
        CompletableFuture<Void> taken = around.findings().damaged(store, shards);
        try {
            taken.get(META_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            scrub.standsStill("the metadata service has not yet taken the damage that it found");
            taken.get();
            scrub.standsStill("");
        }
    }

    /** By the disk that has the blob's first shard; one that was wrong in every pass. */
    private boolean isSampled(ShardId shard) {
        int of = around.settings().wholeBlobs();
        return scrub.state().wrong().contains(shard)
                || (of > 0 && shard.index() == 0 && hasItsTurn(shard.blob().counter(), scrub.state().passes(), of));
    }

    private void forgetWhatIsDeleted() throws InterruptedException, ExecutionException {
        for (ShardId shard : scrub.state().wrong()) {
            if (store.verify(shard).get() instanceof ShardVerification.Absent) {
                scrub.change(state -> state.gone(shard));
            }
        }
    }

    /** One blob of so many, others in each pass. The turn moves on from one run of counters to the next, as a single writer's may all be even. */
    static boolean hasItsTurn(long counter, long pass, int of) {
        return Math.floorMod(counter + counter / of + pass, of) == 0;
    }

    /** The other shards are read at this disk's expense. */
    private void checkWhole(ShardEntry entry) throws InterruptedException {
        ShardId shard = entry.shard();
        BlobCheck.Outcome outcome = around.blobs().check(shard.pg(), shard.blob());
        pay(entry.length() * BLOB_TIMES);
        switch (outcome) {
            case BlobCheck.Outcome.Good _ -> blobChecked(shard, false);
            case BlobCheck.Outcome.Wrong(String what) -> {
                log.error(
                        "scrub found a blob that is not what was committed; keep this log pg={} blob={} what=\"{}\"",
                        shard.pg(), shard.blob(), what);
                blobChecked(shard, true);
            }
            case BlobCheck.Outcome.Unknown(String why) ->
                log.debug("blob not checked pg={} blob={} cause=\"{}\"", shard.pg(), shard.blob(), why);
        }
    }

    private void blobChecked(ShardId shard, boolean wrong) {
        around.watch().blobChecked(wrong);
        scrub.change(state -> state.blobChecked(shard, wrong));
    }

    /** False if it was stopped; they are few, and have no cursor. */
    private boolean checkHeaders() throws InterruptedException, ExecutionException {
        Optional<Long> at = Optional.of(0L);
        while (at.isPresent() && scrub.wanted()) {
            pay(HEADER_BYTES);
            Optional<Long> next = store.checkHeaders(at.get()).get();
            if (next.equals(at)) {
                around.scheduler().pause(scrub.usable() ? BUSY_PAUSE : DiskScrub.AWAY_PAUSE);
            }
            at = next;
        }
        return at.isEmpty();
    }

    private void moveTo(ScrubPlace next) throws InterruptedException, ExecutionException { count(next, 0, 0, false); }

    private void count(ScrubPlace next, int shards, long bytes, boolean bad) throws InterruptedException, ExecutionException {
        around.watch().checked(shards, bytes, bad);
        scrub.change(state -> state.checked(next, shards, bytes, bad));
        if (around.ticker().nanos() - notedAt >= NOTE_NANOS) {
            notedAt = around.ticker().nanos();
            scrub.keep().get();
        }
    }

    /** The more of a disk's time a rebuild takes, the longer this does. */
    private void giveWay() throws InterruptedException {
        for (int i = 0; i < REPAIR_PAUSES && store.seeksForRepair(); i++) {
            around.scheduler().pause(REPAIR_PAUSE);
        }
    }

    private void pay(long bytes) throws InterruptedException {
        long wait = limit.take(bytes);
        if (wait > WORTH_WAITING_NANOS) {
            around.scheduler().pause(Duration.ofNanos(wait));
        }
    }
}
