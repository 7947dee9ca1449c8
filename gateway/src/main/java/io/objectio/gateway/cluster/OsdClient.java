package io.objectio.gateway.cluster;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The door to the disks: finds the OSD of a disk in the map, sends, and remembers for each disk how long answers took in the last minute and
 * whether calls failed a short while ago or its OSD has gone silent. Any thread; nothing waits.
 */
public final class OsdClient implements DiskHealth {
    private static final Logger log = LoggerFactory.getLogger(OsdClient.class);
    private static final long MILLI = 1_000_000L;
    /** Own evidence against a disk is believed this long; by then the map knows, or the disk is asked again. */
    private static final long SUSPECT_NANOS = 3_000 * MILLI;
    /** Below this many answers in the last minute the percentiles say nothing. */
    private static final long MIN_SAMPLES = 20;
    /** DESIGN 7: stragglers have max(200 ms, 3 x p99), 2 s at most. */
    private static final long MIN_GRACE = 200 * MILLI;
    private static final long MAX_GRACE = 2_000 * MILLI;
    /**
     * An OSD that answers nothing for so long is done without until it does; three times the p99 of its disk's writes where that is more, as a slow disk is not a
     * silent host. Reads are to go on within a second.
     */
    private static final long MIN_SILENCE = 500 * MILLI;
    private static final long MAX_SILENCE = 800 * MILLI;
    /** A disk that takes in no write for so long, or for its grace if that is more, is done without until it does. */
    private static final long MIN_WRITE_SILENCE = 1_000 * MILLI;
    /** A single slow write is no reason to do without a disk; this many in a row are. */
    private static final int MAX_STRAGGLES = 3;
    /** Without samples a read waits this long for a disk; with samples never longer than MAX_HEDGE and never shorter than MIN_HEDGE. */
    private static final long UNKNOWN_HEDGE = 100 * MILLI;
    private static final long MIN_HEDGE = 2 * MILLI;
    private static final long MAX_HEDGE = 1_000 * MILLI;
    /** Of a disk's newest sixteen answers: it is slow if others are on time. */
    private static final int MANY_LATE = 12;
    private static final long SLOW_READ = 20 * MILLI;
    private static final long SLOW_WRITE = 50 * MILLI;

    private static final ShardId NO_SHARD = new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.NONE, 0), 0);
    private static final Duration KNOCK = Duration.ofSeconds(1);

    private static final class Seen {
        private final LatencyWindow reads = new LatencyWindow();
        private final LatencyWindow writes = new LatencyWindow();
        private final LateAnswers lateReads = new LateAnswers();
        private final LateAnswers lateWrites = new LateAnswers();
        private final AtomicLong cellsRead = new AtomicLong();
        private volatile long suspectUntil;
        private volatile boolean suspected;
        /** Empty once it has given bytes again. */
        private volatile OptionalLong overdueAt = OptionalLong.empty();
        private volatile Line line = new Line();
        /** Of its writes alone: where it hangs, its OSD still answers for other disks and out of the page cache. */
        private final Line writeLine = new Line();
        private final AtomicInteger straggles = new AtomicInteger();
    }

    private final Rpc rpc;
    private final Supplier<ClusterMap> map;
    private final Ticker ticker;
    private final ConcurrentHashMap<DiskId, Seen> seen = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<OsdId, Line> lines = new ConcurrentHashMap<>();
    private final Set<Line> knocking = ConcurrentHashMap.newKeySet();
    private final PeerPace allReads = new PeerPace(SLOW_READ, MIN_SAMPLES);
    private final PeerPace allWrites = new PeerPace(SLOW_WRITE, MIN_SAMPLES);

    public OsdClient(Rpc rpc, Supplier<ClusterMap> map, Ticker ticker) {
        this.rpc = rpc;
        this.map = map;
        this.ticker = ticker;
    }

    /** Sends to the OSD that has the disk by the newest map. Takes over the request's payload, in every outcome. */
    public CompletableFuture<Message> call(OsdRequest request, Duration deadline) {
        Optional<OsdRow> osd = osdOf(request.disk());
        if (osd.isEmpty()) {
            request.payload().release();
            return CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE,
                    "disk " + request.disk() + " is not in the map of epoch " + map.get().epoch()));
        }
        long from = ticker.nanos();
        Line line = lines.computeIfAbsent(osd.get().id(), this::lineOfAllDisks);
        Seen row = of(request.disk());
        row.line = line;
        long number = line.asked(from);
        // The first cells of a small shard do not reach the disk: one that hangs takes them too.
        boolean write = request instanceof OsdRequest.WriteCell cell
                && (cell.seal().isPresent() || cell.shardLength() >= OsdRequest.LARGE_SHARD_BYTES);
        if (write) {
            long _ = row.writeLine.asked(from);
        }
        long cellsBefore = row.cellsRead.get();
        CompletableFuture<Message> answer = rpc.call(osd.get().address(), request, deadline);
        return answer.whenComplete((response, failure) -> {
            long now = ticker.nanos();
            line.ended(response != null, now);
            if (response != null) {
                line.answered(number);
            }
            if (RpcException.causeOf(failure) instanceof RpcException lost
                    && (lost.code() == RpcException.Code.UNREACHABLE || lost.code() == RpcException.Code.REFUSED)) {
                line.broke(now + SUSPECT_NANOS);
            }
            if (write) {
                row.writeLine.ended(response instanceof OsdResponse.ShardDurable || response instanceof OsdResponse.CellReceived, now);
            }
            if (response instanceof OsdResponse.CellData) {
                row.overdueAt = OptionalLong.empty();
                answered(request.disk(), now - from, row.cellsRead.incrementAndGet() - cellsBefore, now, row.reads, allReads,
                        seen -> seen.lateReads);
            } else if (response instanceof OsdResponse.ShardDurable) {
                row.straggles.set(0);
                // Writes share a sync, however many they are.
                answered(request.disk(), now - from, 1, now, row.writes, allWrites, seen -> seen.lateWrites);
            }
        });
    }

    /** Has the disk forget a shard that was begun. Nobody waits: without this word it does so when the connection ends. */
    public void abandon(DiskId disk, ShardId shard, Duration deadline) {
        CompletableFuture<?> _ = call(new OsdRequest.AbandonShard(disk, shard), deadline).whenComplete((_, failure) -> {
            if (failure != null) {
                log.debug("abandon not answered shard={} disk={} cause={}", shard, disk, failure.toString());
            }
        });
    }

    /** A write has three tries, and a host may have sixty disks. */
    private Line lineOfAllDisks(OsdId osd) {
        Line line = new Line();
        map.get().disks().stream().filter(disk -> disk.osd().equals(osd) && disk.state() != DiskState.FAILED)
                .forEach(disk -> of(disk.id()).line = line);
        return line;
    }

    private void answered(DiskId disk, long took, long turns, long now, LatencyWindow own, PeerPace peers,
            Function<Seen, LateAnswers> kind) {
        own.record(now, took);
        LateAnswers late = kind.apply(of(disk));
        if (late.answered(now - took, now, peers.late(now, took, turns)) >= MANY_LATE && othersAreOnTime(disk, kind, now)
                && late.found(now)) {
            log.warn("disk found slow, others are asked first disk={} what={} newestMillis={} medianOfAllMillis={}", disk,
                    peers == allReads ? "reads" : "writes", took / MILLI, peers.median(now) / MILLI);
        }
    }

    /** Where others are late, too, it is the load, the host or the network. */
    private boolean othersAreOnTime(DiskId disk, Function<Seen, LateAnswers> kind, long now) {
        int others = 0;
        int late = 0;
        for (Map.Entry<DiskId, Seen> other : seen.entrySet()) {
            if (!other.getKey().equals(disk)) {
                others++;
                late += kind.apply(other.getValue()).count(now);
            }
        }
        return late * 4 < others * LateAnswers.NEWEST;
    }

    @Override
    public boolean suspect(DiskId disk) {
        Seen row = seen.get(disk);
        return row != null && (blamed(row) || row.line.broken(ticker.nanos()) || silent(disk));
    }

    @Override
    public boolean silent(DiskId disk) {
        Seen row = seen.get(disk);
        return row != null && (answersNothing(row) || takesNoWrites(disk, row));
    }

    private boolean blamed(Seen row) { return row.suspected && row.suspectUntil - ticker.nanos() > 0; }

    private boolean takesNoWrites(DiskId disk, Seen row) {
        long silent = row.writeLine.silentNanos(ticker.nanos());
        return silent > MIN_WRITE_SILENCE && silent > graceNanos(disk);
    }

    private boolean answersNothing(Seen row) {
        long now = ticker.nanos();
        long silent = row.line.silentNanos(now);
        return silent > MIN_SILENCE && silent > Math.min(MAX_SILENCE, 3 * row.writes.percentiles(now).p99());
    }

    @Override
    public void suspect(DiskId disk, String cause) {
        Seen row = of(disk);
        boolean already = blamed(row);
        row.suspectUntil = ticker.nanos() + SUSPECT_NANOS;
        row.suspected = true;
        if (!already) {
            log.warn("disk suspected disk={} cause=\"{}\" forMillis={}", disk, cause, SUSPECT_NANOS / MILLI);
        }
    }

    @Override
    public boolean slow(DiskId disk) {
        Seen row = seen.get(disk);
        if (row == null) {
            return false;
        }
        long now = ticker.nanos();
        OptionalLong overdueAt = row.overdueAt;
        return row.lateReads.slow(now) || (overdueAt.isPresent() && now - overdueAt.getAsLong() < SUSPECT_NANOS);
    }

    /** A disk that hangs gives no late answers to be judged by. It is {@link #slow} until it gives bytes, for as long as a suspicion lasts at most. */
    public void overdue(DiskId disk) {
        of(disk).overdueAt = OptionalLong.of(ticker.nanos());
        knock(disk);
    }

    /**
     * Is it the disk or its OSD that does not answer? With little traffic nothing else would tell, and the other disks of the OSD would be done without too. To give up
     * a shard that nobody has begun touches no disk.
     */
    private void knock(DiskId disk) {
        Line line = of(disk).line;
        if (line.silentNanos(ticker.nanos()) > 0 && knocking.add(line)) {
            CompletableFuture<?> _ = call(new OsdRequest.AbandonShard(disk, NO_SHARD), KNOCK).whenComplete((_, _) -> knocking.remove(line));
        }
    }

    @Override
    public boolean slowToWrite(DiskId disk) {
        Seen row = seen.get(disk);
        return row != null && row.lateWrites.slow(ticker.nanos());
    }

    @Override
    public long graceNanos(DiskId disk) {
        Seen row = seen.get(disk);
        if (row == null) {
            return MIN_GRACE;
        }
        return Math.clamp(3 * row.writes.percentiles(ticker.nanos()).p99(), MIN_GRACE, MAX_GRACE);
    }

    @Override
    public long hedgeNanos(DiskId disk) {
        Seen row = seen.get(disk);
        long now = ticker.nanos();
        LatencyWindow.Percentiles own = row == null ? LatencyWindow.Percentiles.NONE : row.reads.percentiles(now);
        if (own.count() < MIN_SAMPLES) {
            return UNKNOWN_HEDGE;
        }
        return Math.clamp(Math.max(own.p95(), 2 * allReads.median(now)), MIN_HEDGE, MAX_HEDGE);
    }

    @Override
    public void straggled(DiskId disk) {
        knock(disk);
        int count = of(disk).straggles.incrementAndGet();
        if (count >= MAX_STRAGGLES) {
            suspect(disk, count + " writes in a row took longer than their grace");
        }
    }

    private Seen of(DiskId disk) { return seen.computeIfAbsent(disk, _ -> new Seen()); }

    private Optional<OsdRow> osdOf(DiskId disk) {
        ClusterMap now = map.get();
        return now.disk(disk).map(DiskRow::osd).flatMap(now::osd);
    }
}
