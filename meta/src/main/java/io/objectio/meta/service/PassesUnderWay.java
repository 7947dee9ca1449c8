package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.command.RepairSettings.Pass;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.RepairReport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes that operators started: how far each is, ahead of the state's row, which follows every few seconds. A slice of which nothing could be looked at is taken
 * again, after longer and longer waits; after {@value #MAX_TRIES} tries the pass goes on without it and says so. In the leader's memory: a new leader goes on from
 * the state's row, which therefore stays before the first blob that was not read. One thread at a time.
 */
final class PassesUnderWay {
    private static final Logger log = LoggerFactory.getLogger(PassesUnderWay.class);
    private static final long KEEP_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long FIRST_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
    static final int MAX_TRIES = 8;
    /** Whoever started a pass finds how it went. */
    private static final int ENDED = 3;

    /** unread: blobs with a shard that could neither be read nor be made again, because something is away. */
    record Seen(Pass pass, long unread, boolean done) {}

    private record Progress(Seen seen, int failures, long notBefore) {}

    private final Map<Long, Progress> progress = new HashMap<>();
    private final Deque<Seen> ended = new ArrayDeque<>();
    private long keptAt;

    void clear() {
        progress.clear();
        ended.clear();
    }

    /** The last that ended, then those of the state's row. */
    List<Seen> all(RepairSettings settings) {
        List<Seen> all = new ArrayList<>(ended);
        settings.passes().stream().map(this::seen)
                .filter(seen -> ended.stream().noneMatch(one -> one.pass().number() == seen.pass().number()))
                .forEach(all::add);
        return all;
    }

    /** Where the pass is, which was there when the state's row was written. */
    private Seen seen(Pass stored) {
        return Optional.ofNullable(progress.get(stored.number())).map(Progress::seen).orElse(new Seen(stored, 0, false));
    }

    /** The pass's next blobs, if it is not done and does not wait. Slices without a blob are passed over, one with each call. */
    Optional<RepairPasses.Slice> next(MetaReader reader, ClusterMap map, Pass stored, long now) {
        Seen seen = seen(stored);
        Progress known = progress.get(stored.number());
        if (seen.done() || (known != null && known.failures() > 0 && known.notBefore() - now > 0)) {
            return Optional.empty();
        }
        RepairPasses.Slice slice = RepairPasses.next(reader, map, seen.pass());
        if (!slice.blobs().isEmpty()) {
            return Optional.of(slice);
        }
        advance(seen, slice, 0, 0, 0);
        return Optional.empty();
    }

    /** What a worker says of a slice. */
    void looked(Pass stored, RepairPasses.Slice slice, RepairReport.Ended report, long now) {
        Seen seen = seen(stored);
        long repaired = report.shards().stream().filter(shard -> shard.good() && !shard.sources().isEmpty()).count();
        if (report.recalled()) {
            // The cursor stays, so the slice is taken again.
            advance(seen, new RepairPasses.Slice(List.of(), seen.pass().cursor(), false), 0, repaired, 0);
            return;
        }
        if (!report.progress() && report.shards().isEmpty()) {
            int failures = Optional.ofNullable(progress.get(stored.number())).map(Progress::failures).orElse(0) + 1;
            if (failures < MAX_TRIES) {
                progress.put(stored.number(), new Progress(seen, failures, now + (FIRST_WAIT_NANOS << (failures - 1))));
                return;
            }
            log.warn("repair pass goes on without blobs pass={} blobs={} tries={} cause=\"{}\"", stored.number(), slice.blobs().size(),
                    failures,
                    report.cause());
            advance(seen, slice, 0, 0, slice.blobs().size());
            return;
        }
        Set<BlobId> unread = report.shards().stream().filter(shard -> !shard.good() && !shard.lasting()).map(RepairReport.Shard::blob)
                .collect(Collectors.toSet());
        advance(seen, slice, slice.blobs().size() - unread.size(), repaired, unread.size());
    }

    private void advance(Seen before, RepairPasses.Slice slice, long blobs, long repaired, long unread) {
        Pass pass = before.pass();
        Pass now = new Pass(pass.number(), pass.scope(), slice.cursor(), pass.blobs() + blobs, pass.repaired() + repaired);
        progress.put(pass.number(), new Progress(new Seen(now, before.unread() + unread, slice.last()), 0, 0));
    }

    /** The state's row as it should be, if it is time to bring it up to what passes have done. */
    Optional<RepairSettings> toKeep(RepairSettings settings, long now) {
        progress.keySet().removeIf(number -> settings.passes().stream().noneMatch(pass -> pass.number() == number));
        List<Seen> seen = settings.passes().stream().map(this::seen).toList();
        List<Pass> left = settings.passes().stream().filter(stored -> !seen(stored).done())
                .map(stored -> seen(stored).unread() > 0 ? stored : seen(stored).pass()).toList();
        if (left.equals(settings.passes()) || now - keptAt < KEEP_NANOS) {
            return Optional.empty();
        }
        keptAt = now;
        seen.stream().filter(Seen::done).forEach(this::end);
        return Optional.of(settings.withPasses(settings.lastPass(), left));
    }

    private void end(Seen seen) {
        if (ended.stream().anyMatch(one -> one.pass().number() == seen.pass().number())) {
            return;
        }
        Pass pass = seen.pass();
        log.info("repair pass done pass={} scope=\"{}\" blobs={} repaired={} notRead={}", pass.number(), pass.scope(), pass.blobs(),
                pass.repaired(),
                seen.unread());
        ended.add(seen);
        if (ended.size() > ENDED) {
            ended.remove();
        }
    }
}
