package io.objectio.osd.rebuild;

import io.objectio.codec.ErasureCodec;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.lifecycle.LowPriority;
import io.objectio.common.lifecycle.VitalPool;
import io.objectio.common.time.Scheduler;
import io.objectio.osd.service.Rebuilder;
import io.objectio.osd.service.WriteFence;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.OsdResponse.Refused;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds of one OSD. Small blobs are made many at a time by {@link SmallBlobs}. The others, and those with which something is the matter, have a
 * thread each, so many at once as {@link ReadTurns}, {@link RebuildMemory} and a bound allow. All threads are of low priority, and none is one that serves clients.
 * Rebuilds of the same blob come one after another. Threads: any; nothing waits on the caller's.
 */
public final class Rebuilds implements Rebuilder {
    /**
     * Enough for a disk to commit many small shards together while others are read. More only queue up before the sources' disks, where clients'
     * reads wait behind them: with 64 in four OSDs the read queues ran full, and all waited for each other.
     */
    private static final int BLOBS_AT_ONCE = 16;
    /**
     * All calls of two repair managers: with three hosts every shard of a lost disk is made on its own OSD, and a refused call sets its whole task back.
     * One that waits holds no shard's bytes.
     */
    private static final int REQUESTS_AT_ONCE = 24;
    /**
     * While some read, the bytes of others are decoded or synced. A new disk in the place of a lost one gets all shards: with two threads these were all that
     * worked.
     */
    private static final int SMALL_THREADS = 5;
    /** Blobs made together: one group for the log, or two. */
    private static final int SMALL_AT_ONCE = 128;
    private static final long SMALL_BYTES_AT_ONCE = 4 << 20;
    private static final long MAX_BLOB_BYTES = 64L << 20;
    private static final Duration CALL_DEADLINE = Duration.ofSeconds(10);
    private static final Duration MEMORY_PATIENCE = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(Rebuilds.class);

    private record Asked(RebuildBlob blob, ReadTurns turns, CompletableFuture<RebuildResult> result) {}

    private final BiFunction<Integer, Integer, ErasureCodec> codecs;
    private final RebuildMemory memory;
    private final WriteFence fence;
    private final Calls calls;
    private final SilentSources silent;
    private final Executor small = new VitalPool(SMALL_THREADS, new LinkedBlockingQueue<>(), LowPriority.threads("rebuild-"));
    private final Executor single = new VitalPool(BLOBS_AT_ONCE, new LinkedBlockingQueue<>(), LowPriority.threads("rebuild-one-"));
    private final BlobSums blobSums;
    private final AtomicInteger requests = new AtomicInteger();
    private final Map<BlobId, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

    /** @param codecs by k and m */
    public Rebuilds(BiFunction<Integer, Integer, ErasureCodec> codecs, RebuildMemory memory, WriteFence fence, Rpc rpc,
            Scheduler scheduler) {
        this.codecs = codecs;
        this.memory = memory;
        this.fence = fence;
        this.calls = new Calls(rpc, scheduler, CALL_DEADLINE);
        this.silent = new SilentSources(scheduler);
        this.blobSums = new BlobSums(memory, rpc, scheduler);
    }

    @Override
    public Optional<CompletableFuture<List<RebuildResult>>> rebuild(DiskStore store, List<RebuildBlob> blobs) {
        if (requests.incrementAndGet() > REQUESTS_AT_ONCE) {
            requests.decrementAndGet();
            return Optional.empty();
        }
        ReadTurns turns = new ReadTurns(BlobRebuild.PIECE_BYTES);
        List<Asked> all = blobs.stream().map(blob -> new Asked(blob, turns, new CompletableFuture<>())).toList();
        List<Asked> together = new ArrayList<>();
        long bytes = 0;
        for (Asked asked : all) {
            long length = shardLength(asked.blob());
            if (!SmallBlobs.fits(store, asked.blob(), length)) {
                alone(store, asked, 0);
                continue;
            }
            boolean full = together.size() >= SMALL_AT_ONCE || bytes + length > SMALL_BYTES_AT_ONCE
                    || (!together.isEmpty() && !together.getFirst().blob().scheme().equals(asked.blob().scheme()));
            if (full) {
                together(store, List.copyOf(together));
                together.clear();
                bytes = 0;
            }
            together.add(asked);
            bytes += length;
        }
        if (!together.isEmpty()) {
            together(store, List.copyOf(together));
        }
        return Optional.of(CompletableFuture.allOf(all.stream().map(Asked::result).toArray(CompletableFuture[]::new))
                .whenComplete((_, _) -> requests.decrementAndGet())
                .thenApply(_ -> all.stream().map(asked -> asked.result().join()).toList()));
    }

    @Override
    public CompletableFuture<OsdResponse> sum(OsdRequest.SumBlob request) {
        CompletableFuture<OsdResponse> answer = new CompletableFuture<>();
        single.execute(() -> {
            try {
                answer.complete(summed(request));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                answer.completeExceptionally(e);
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** From the first k places that give their bytes. */
    private OsdResponse summed(OsdRequest.SumBlob request) throws InterruptedException {
        int k = request.scheme().k();
        int m = request.scheme().m();
        List<RebuildBlob.Place> places = new ArrayList<>(request.sources());
        boolean indexes = places.stream().mapToInt(RebuildBlob.Place::index).distinct().filter(index -> index < k + m).count() == places
                .size();
        if (request.blobLength() < 1 || request.blobLength() > MAX_BLOB_BYTES || !indexes) {
            return new Refused(Reason.BAD_REQUEST, "no blob of " + request.blobLength() + " bytes from " + places);
        }
        String why = "";
        while (places.size() >= k) {
            try {
                BlobSums.Sums sums = blobSums.sum(codecs.apply(k, m), request.pg(), request.blob(),
                        new StripeLayout(k, m, request.blobLength(), request.scheme().cellBytes()), places.subList(0, k), request.runs());
                return new OsdResponse.BlobSummed(sums.plainCrc(), sums.shardCrcs(), sums.md5s());
            } catch (BlobSums.NotReadable e) {
                places.remove(e.place());
                why = why + "; " + e.getMessage();
            } catch (TimeoutException e) {
                return new Refused(Reason.BUSY, String.valueOf(e.getMessage()));
            }
        }
        return new Refused(Reason.TOO_FEW_SOURCES, places.size() + " shards can be read and " + k + " are needed" + why);
    }

    /** A blob by itself, on a thread of its own; so much of it was read before in vain. */
    private void alone(DiskStore store, Asked asked, long readBefore) {
        asked.turns().add(shardLength(asked.blob()), () -> {
            CompletableFuture<Void> read = new CompletableFuture<>();
            single.execute(() -> alone(store, asked, readBefore, () -> read.complete(null)));
            return read;
        });
    }

    /** endTurn: may be run twice. */
    private void alone(DiskStore store, Asked asked, long readBefore, Runnable endTurn) {
        try {
            RebuildBlob tried = silent.without(asked.blob());
            RebuildResult result = afterOthersOfTheBlob(store, tried, endTurn);
            long inVain = readBefore;
            if (!tried.equals(asked.blob()) && result.targets().stream().anyMatch(TargetResult.Failed.class::isInstance)) {
                tried = asked.blob();
                inVain += result.bytesRead();
                result = afterOthersOfTheBlob(store, tried, endTurn);
            }
            if (silent.learn(result)) {
                // Where it cannot be done without, a source that hangs would cost its deadline for one blob after the other.
                asked.turns().open();
            }
            asked.result().complete(SilentSources.told(new RebuildResult(result.pg(), result.blob(), result.targets(), result.faults(),
                    result.bytesRead() + inVain, result.bytesWritten()), asked.blob(), tried));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            asked.result().completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            asked.result().completeExceptionally(e);
        } finally {
            endTurn.run();
        }
    }

    /** Small blobs of one scheme; those that do not come to their end so easily go on alone. */
    private void together(DiskStore store, List<Asked> some) {
        small.execute(() -> {
            List<SmallBlob> blobs = some.stream().map(asked -> new SmallBlob(silent.without(asked.blob()), (int) shardLength(asked.blob())))
                    .toList();
            try {
                smallOnes(store, blobs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | Error e) {
                log.error("small blobs could not be rebuilt together, each is tried alone", e);
            }
            for (int i = 0; i < some.size(); i++) {
                Asked asked = some.get(i);
                SmallBlob how = blobs.get(i);
                how.result().map(result -> SilentSources.told(result, asked.blob(), how.asked())).ifPresentOrElse(asked.result()::complete,
                        () -> alone(store, asked, how.bytesRead()));
            }
        });
    }

    private void smallOnes(DiskStore store, List<SmallBlob> blobs) throws InterruptedException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        List<BlobId> turns = new ArrayList<>();
        List<SmallBlob> free = new ArrayList<>();
        try {
            for (SmallBlob one : blobs) {
                RebuildBlob blob = one.asked();
                BlobId key = blob.blob();
                // What is being made or may not be written is found out alone.
                if (fence.check(blob.pg(), blob.pgEpoch()).isEmpty() && running.putIfAbsent(key, end) == null) {
                    turns.add(key);
                    free.add(one);
                }
            }
            if (free.isEmpty()) {
                return;
            }
            CodingScheme scheme = free.getFirst().asked().scheme();
            long bytes = (long) scheme.k() * OsdRequest.MAX_READ_BYTES + SmallBlobs.madeBytes(free);
            try (RebuildMemory.Lease lease = memory.lease(bytes, MEMORY_PATIENCE)) {
                new SmallBlobs(store, codecs.apply(scheme.k(), scheme.m()), calls, lease).run(free);
            } catch (TimeoutException e) {
                log.debug("small blobs are tried alone", e);
            }
        } finally {
            turns.forEach(key -> running.remove(key, end));
            end.complete(null);
        }
    }

    private RebuildResult afterOthersOfTheBlob(DiskStore store, RebuildBlob blob, Runnable endTurn) throws InterruptedException {
        BlobId key = blob.blob();
        CompletableFuture<Void> end = new CompletableFuture<>();
        for (CompletableFuture<Void> other = running.putIfAbsent(key, end); other != null; other = running.putIfAbsent(key, end)) {
            try {
                other.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
        try {
            return rebuild(store, blob, endTurn);
        } finally {
            running.remove(key, end);
            end.complete(null);
        }
    }

    private RebuildResult rebuild(DiskStore store, RebuildBlob blob, Runnable endTurn) throws InterruptedException {
        Optional<Refused> shut = fence.check(blob.pg(), blob.pgEpoch());
        if (shut.isPresent()) {
            return refused(blob, shut.get().reason(), shut.get().message());
        }
        long shardLength = shardLength(blob);
        ErasureCodec codec = codecs.apply(blob.scheme().k(), blob.scheme().m());
        try (RebuildMemory.Lease lease = memory.lease(need(blob, shardLength), MEMORY_PATIENCE)) {
            return new BlobRebuild(blob, targets(store, blob, shardLength), shardLength, codec, lease, calls).run(endTurn);
        } catch (TimeoutException e) {
            return refused(blob, Reason.BUSY, String.valueOf(e.getMessage()));
        }
    }

    private List<ShardTarget> targets(DiskStore store, RebuildBlob blob, long shardLength) {
        List<ShardTarget> targets = new ArrayList<>();
        for (RebuildBlob.Place place : blob.targets()) {
            targets.add(place.disk().equals(store.identity().disk())
                    ? new LocalTarget(store, blob, place, shardLength, calls)
                    : new RemoteTarget(blob, place, shardLength, calls));
        }
        return targets;
    }

    /** Two pieces of each source: one in work and the next. A small shard is gathered whole; of a large one three pieces are under way. */
    private long need(RebuildBlob blob, long shardLength) {
        int piece = (int) Math.min(shardLength, BlobRebuild.PIECE_BYTES);
        long pieces = Math.ceilDiv(shardLength, (long) BlobRebuild.PIECE_BYTES);
        long perTarget = shardLength < DiskStore.LARGE_SHARD_BYTES ? pieces : Math.min(pieces, 3);
        return memory.cost(piece) * (blob.scheme().k() * Math.min(2, pieces) + blob.targets().size() * perTarget);
    }

    private static long shardLength(RebuildBlob blob) {
        return new StripeLayout(blob.scheme().k(), blob.scheme().m(), blob.blobLength(), blob.scheme().cellBytes()).shardLength();
    }

    private static RebuildResult refused(RebuildBlob blob, Reason reason, String message) {
        return new RebuildResult(blob.pg(), blob.blob(), blob.targets().stream()
                .<TargetResult>map(target -> new TargetResult.Failed(target.index(), target.disk(), reason, message)).toList(), List.of(),
                0,
                0);
    }

    /** What is wrong with a request whatever the disks hold. */
    @Override
    public Optional<OsdResponse> wrong(OsdRequest.RebuildShards request) {
        if (request.blobs().isEmpty() || request.blobs().size() > OsdRequest.MAX_REBUILD_BLOBS) {
            return bad("RebuildShards takes 1 to " + OsdRequest.MAX_REBUILD_BLOBS + " blobs, not " + request.blobs().size());
        }
        long bytes = 0;
        for (RebuildBlob blob : request.blobs()) {
            int shards = blob.scheme().shardCount();
            if (blob.blobLength() < 1 || blob.blobLength() > MAX_BLOB_BYTES || blob.shardCrcs().size() != shards || !indexesFit(blob)) {
                return bad("blob " + blob.blob() + " of " + blob.blobLength() + " bytes with " + blob.shardCrcs().size()
                        + " CRCs is no blob of " + blob.scheme());
            }
            if (blob.targets().isEmpty()) {
                return bad("blob " + blob.blob() + " has no target");
            }
            bytes += shardLength(blob) * blob.targets().size();
        }
        return bytes > OsdRequest.MAX_REBUILD_BYTES
                ? bad("RebuildShards makes at most " + OsdRequest.MAX_REBUILD_BYTES + " bytes of shards, not " + bytes)
                : Optional.empty();
    }

    /** All are of the scheme, and no target's is there twice. */
    private static boolean indexesFit(RebuildBlob blob) {
        boolean[] wanted = new boolean[blob.scheme().shardCount()];
        for (RebuildBlob.Place target : blob.targets()) {
            if (target.index() < 0 || target.index() >= wanted.length || wanted[target.index()]) {
                return false;
            }
            wanted[target.index()] = true;
        }
        for (RebuildBlob.Place source : blob.sources()) {
            if (source.index() < 0 || source.index() >= wanted.length) {
                return false;
            }
        }
        return true;
    }

    private static Optional<OsdResponse> bad(String message) { return Optional.of(new Refused(Reason.BAD_REQUEST, message)); }
}
