package io.objectio.gateway.read;

import io.objectio.codec.layout.CellPiece;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.MetaClient;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts a range of an object in stripes to read, in order. Meta names a thousand extents at a time; the others are asked for before the first stripe, because an object
 * that is replaced or deleted has none any more, though its bytes stay for a while for who reads them. A long download asks anew every few minutes: where the object is
 * still the same, its bytes may have other places, and the old ones are given up in time. While {@link ExtentMemory} is short it asks as it goes, and so ends
 * early if the object is replaced. One thread.
 */
final class StripeJobs {
    /** As many as an upload can have parts, some MiB; only beyond that are more asked for on the way. */
    private static final int MOST_KEPT = 10_000;
    private static final int PAGE = 1_000;
    /** Half of the time for which what nobody owns any more stays at least. */
    private static final long FRESH_NANOS = Duration.ofMinutes(5).toNanos();
    private static final Logger log = LoggerFactory.getLogger(StripeJobs.class);
    private static final LimitedLog limited = new LimitedLog(log);

    private final MetaClient meta;
    private final Duration deadline;
    private final Ticker ticker;
    private final ExtentMemory.Share memory;
    private final InstanceId instance;
    private final long last;
    private final Deque<Extent> extents = new ArrayDeque<>();
    private final Map<BlobId, MetaResponse.BlobRow> blobs = new HashMap<>();
    private final Deque<StripeRead.Job> cut = new ArrayDeque<>();
    private boolean more;
    private boolean begun;
    private long askedAt;
    private long position;

    /** found: the first extents of the instance's range and the rows of their blobs. */
    StripeJobs(MetaClient meta, Duration deadline, Ticker ticker, ExtentMemory.Share memory, InstanceId instance,
            MetaResponse.Extents found, long first, long last) {
        this.meta = meta;
        this.deadline = deadline;
        this.ticker = ticker;
        this.memory = memory;
        this.askedAt = ticker.nanos();
        this.instance = instance;
        this.last = last;
        this.position = first;
        this.more = found.more();
        add(found.extents(), found.blobs());
    }

    /** The next stripe to read, which stays the next one until it is removed; empty at the end of the range. */
    Optional<StripeRead.Job> peek() throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        if (!begun) {
            if (!memory.needs(more ? PAGE : extents.size())) {
                throw new ReadUnavailableException(
                        "too many downloads of objects of many parts at once, for the heap (-Xmx) of this gateway");
            }
            begun = true;
            fetchAhead();
        }
        if (cut.isEmpty() && position <= last && ticker.nanos() - askedAt > FRESH_NANOS) {
            askAnew();
        }
        while (cut.isEmpty() && position <= last) {
            Extent extent = extentAt(position);
            cut(extent, Math.min(last, extent.end() - 1));
        }
        return Optional.ofNullable(cut.peek());
    }

    void remove() { cut.remove(); }

    /** It is the next one again. */
    void putBack(StripeRead.Job job) { cut.push(job); }

    /**
     * The same stripe by a fresh map and the row that its blob has now, which the stripes after it get too: a stand-in gives its shard up as soon as that is at home. As
     * it was if meta does not answer.
     */
    StripeRead.Job locateAnew(StripeRead.Job job) throws ReadUnavailableException, InterruptedException {
        BlobId blob = job.blob().blob();
        try {
            meta.refreshMap(deadline);
            if (meta.ask(new MetaRequest.GetRepairBlobs(job.blob().pg(), List.of(blob)), deadline) instanceof MetaResponse.RepairBlobs found
                    && !found.blobs().isEmpty()) {
                MetaResponse.BlobRow row = found.blobs().getFirst().row();
                PgRow _ = group(row);
                blobs.replace(blob, row);
                List<StripeRead.Job> later = cut.stream().map(one -> one.blob().blob().equals(blob) ? one.by(row) : one).toList();
                cut.clear();
                cut.addAll(later);
                return job.by(row);
            }
        } catch (MetaUnavailableException e) {
            limited.info("shards not looked up after a failed read blob={} cause=\"{}\"", blob, e.getMessage());
        }
        return job;
    }

    private Extent extentAt(long offset) throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        while (true) {
            Extent extent = extents.peek();
            if (extent == null && more) {
                blobs.clear();
                fetchMore(offset);
                fetchAhead();
                continue;
            }
            if (extent == null || extent.offset() > offset) {
                throw new ReadUnavailableException("no extent of " + instance + " has byte " + offset);
            }
            if (extent.end() > offset) {
                return extent;
            }
            extents.remove();
        }
    }

    /** What is at hand stays where the object was replaced, and where meta does not answer: its bytes are there for a while longer. */
    private void askAnew() throws InterruptedException {
        StripeJobs anew = new StripeJobs(meta, deadline, ticker, memory, instance, new MetaResponse.Extents(List.of(), List.of(), true),
                position,
                last);
        askedAt = anew.askedAt;
        try {
            anew.fetchMore(position);
            anew.fetchAhead();
        } catch (ReadUnavailableException | MetaUnavailableException e) {
            log.debug("a download goes on with the extents that it has instance={} position={}", instance, position, e);
            return;
        }
        extents.clear();
        extents.addAll(anew.extents);
        blobs.clear();
        blobs.putAll(anew.blobs);
        more = anew.more;
    }

    private void fetchAhead() throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        while (more && !extents.isEmpty() && extents.size() < MOST_KEPT && memory.wishes(extents.size() + PAGE)) {
            fetchMore(extents.getLast().end());
        }
    }

    private void fetchMore(long offset) throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        MetaResponse answer = meta.ask(new MetaRequest.GetExtents(instance, offset, last), deadline);
        if (!(answer instanceof MetaResponse.Extents(var list, var rows, var evenMore)) || list.isEmpty()) {
            throw new ReadUnavailableException(
                    "meta has no extents of " + instance + " from byte " + offset + ": " + answer);
        }
        add(list, rows);
        more = evenMore;
    }

    private void add(List<Extent> list, List<MetaResponse.BlobRow> rows) {
        extents.addAll(list);
        rows.forEach(row -> blobs.put(row.blob(), row));
    }

    private void cut(Extent extent, long to) throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        MetaResponse.BlobRow blob = blobs.get(extent.blob());
        if (blob == null) {
            throw new ReadUnavailableException("meta named no row of blob " + extent.blob());
        }
        PgRow pg = group(blob);
        StripeLayout layout = new StripeLayout(pg.scheme().k(), pg.scheme().m(), blob.length(), pg.scheme().cellBytes());
        long from = extent.blobOffset() + position - extent.offset();
        long length = to - position + 1;
        if (from + length > blob.length()) {
            throw new ReadUnavailableException("extent " + extent + " goes beyond its blob of " + blob.length() + " bytes");
        }
        boolean whole = from == 0 && length == blob.length();
        int stripe = -1;
        Map<Integer, CellRange> wanted = new TreeMap<>();
        for (CellPiece piece : layout.pieces(from, length)) {
            if (piece.stripe() != stripe && stripe >= 0) {
                cut.add(new StripeRead.Job(blob, layout, stripe, wanted, whole));
                wanted = new TreeMap<>();
            }
            stripe = piece.stripe();
            int start = (int) (piece.offsetInShard() - layout.cellOffset(stripe));
            wanted.put(piece.shardIndex(), new CellRange(start, start + piece.length()));
        }
        cut.add(new StripeRead.Job(blob, layout, stripe, wanted, whole));
        position = to + 1;
    }

    private PgRow group(MetaResponse.BlobRow blob) throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        Optional<PgRow> known = meta.map().pg(blob.pg());
        if (known.isEmpty() || known.get().epoch().compareTo(blob.pgEpoch()) < 0) {
            known = meta.refreshMap(deadline).pg(blob.pg());
        }
        return known.orElseThrow(() -> new ReadUnavailableException(blob.pg() + " is in no map"));
    }
}
