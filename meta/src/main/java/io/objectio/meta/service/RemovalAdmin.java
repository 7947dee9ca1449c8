package io.objectio.meta.service;

import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the CLI about removal. Blocking: for virtual threads. */
final class RemovalAdmin {
    private static final Logger log = LoggerFactory.getLogger(RemovalAdmin.class);
    private static final Duration BORNE_AHEAD = Duration.ofMinutes(1);
    /** A status is asked for every few seconds by who watches. */
    private static final int UPLOAD_ROWS = 10_000;

    private final RemovalConfig config;
    private final MetaLog metaLog;
    private final FreshReads reads;
    private final Heartbeats heartbeats;
    private final OrphanSweep orphans;
    private final Reconciler reconciler;
    private final Ticker ticker;

    RemovalAdmin(RemovalConfig config, MetaLog metaLog, FreshReads reads, Heartbeats heartbeats, OrphanSweep orphans, Reconciler reconciler,
            Ticker ticker) {
        this.reconciler = reconciler;
        this.config = config;
        this.metaLog = metaLog;
        this.reads = reads;
        this.heartbeats = heartbeats;
        this.orphans = orphans;
        this.ticker = ticker;
    }

    Message answer(AdminRequest.OfRemoval request) {
        return switch (request) {
            case AdminRequest.GetGcStatus _ -> status();
            case AdminRequest.ResumeGc _ -> resume();
        };
    }

    private Message status() {
        boolean pressed = pressed();
        return reads.view(reader -> status(reader, pressed)).join();
    }

    private boolean pressed() { return RemovalWork.shortOfSpace(heartbeats.reportsNow(ticker.nanos())).isPresent(); }

    private Duration window(boolean pressed) { return pressed ? config.underPressure() : config.window(); }

    /** Why nothing of that age is removed, for people. With zero: only what does not pass by waiting. */
    Optional<String> standsStill(MetaReader reader, Duration age) {
        return reader.removalStopped().or(() -> metaLog.waits(age)).or(() -> ahead(reader.time(), metaLog.now()));
    }

    /** What gateways are to write anew; nothing while the old blobs would stay, as that only takes space. */
    MetaResponse.SparseBlobs sparse(MetaReader reader, int skip, int limit) {
        return new MetaResponse.SparseBlobs(standsStill(reader, Duration.ZERO).isPresent()
                ? List.of()
                : reader.sparse(metaLog.now().minus(window(pressed())), skip, limit));
    }

    private AdminResponse.GcStatus status(MetaReader reader, boolean pressed) {
        Optional<Long> oldest = reader.garbage(Instant.EPOCH, 1).stream().findFirst()
                .map(blob -> millisSince(blob.since()));
        Duration window = window(pressed);
        return new AdminResponse.GcStatus(
                standsStill(reader, window), window.toMillis(),
                pressed,
                reader.counts().garbage(), oldest, orphans.alarm(),
                reader.openUploads(UPLOAD_ROWS).map(open -> new AdminResponse.UnfinishedUploads(open.count(), open.more(),
                        millisSince(open.oldest()), ObjectNames.buckets(reader).getOrDefault(open.bucket(), "a deleted bucket"))));
    }

    private long millisSince(Instant time) { return Math.max(0, Duration.between(time, metaLog.now()).toMillis()); }

    /** The state's time never goes back. */
    private static Optional<String> ahead(Instant state, Instant now) {
        return Optional.of(state).filter(now.plus(BORNE_AHEAD)::isBefore).map(_ -> "a clock that was wrong has set the metadata's time to "
                + state.truncatedTo(ChronoUnit.SECONDS) + "; until then objects get that date, and what is deleted stays");
    }

    private Message resume() {
        if (!reconciler.hasEnded() && reads.view(MetaReader::removalStoppedByRecovery).join()) {
            return new MetaResponse.Failed(MetaError.REMOVAL_STOPPED,
                    "objects that the recovery has forgotten would be erased, and this leader has not seen anybody"
                            + " look for them: first objectio-cli meta reconcile (with --dry-run if they are not wanted)");
        }
        int generation = reads.view(MetaReader::generation).join();
        log.warn("an operator lets removal go on generation={}", generation);
        MutationAnswer answer = metaLog.submit(new Command.ResumeRemoval(generation)).join();
        if (answer instanceof MutationAnswer.Refused(var error, var message)) {
            return new MetaResponse.Failed(error, message);
        }
        orphans.believe();
        return status();
    }
}
