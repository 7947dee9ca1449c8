package io.objectio.gateway.rewrite;

import io.objectio.common.buffer.Payload;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.MetaClient;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.gateway.read.ReadUnavailableException;
import io.objectio.gateway.read.ShardedObjectReader;
import io.objectio.gateway.write.BodySource;
import io.objectio.gateway.write.StripedObjectWriter;
import io.objectio.gateway.write.WriteUnavailableException;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.SparseBlob;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives back the space of blobs that are mostly dead (DESIGN 12): what is live in them is written anew, small extents together, and meta exchanges each
 * one if nobody changed it meanwhile; the old blob is garbage with its last. Every gateway does so, in an order of its own: what two do at a time costs
 * work and nothing else. Rests three times as long as it works. One pass at a time, on a virtual thread.
 */
public final class SparseBlobs implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SparseBlobs.class);
    private static final Duration EVERY = Duration.ofSeconds(10);
    /** What could not be read or written is seldom mended sooner. */
    private static final Duration AFTER_TROUBLE = Duration.ofMinutes(1);
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final int BLOBS_AT_ONCE = 16;
    private static final int REST_FACTOR = 3;

    /** Extents that have another place now, and blobs that stay as they are. */
    private record Round(int moved, int unreadable) {}

    private final MetaClient meta;
    private final ShardedObjectReader reader;
    private final StripedObjectWriter writer;
    private final Ticker ticker;
    private final RandomSource random;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long restsUntil;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Scheduler.Cancellable timer;

    public SparseBlobs(MetaClient meta, ShardedObjectReader reader, StripedObjectWriter writer, Ticker ticker, Scheduler scheduler,
            RandomSource random) {
        this.meta = meta;
        this.reader = reader;
        this.writer = writer;
        this.ticker = ticker;
        this.random = random;
        this.restsUntil = ticker.nanos();
        this.timer = scheduler.repeat(EVERY, this::begin);
    }

    private void begin() {
        if (ticker.nanos() - restsUntil >= 0 && running.compareAndSet(false, true)) {
            Thread _ = Thread.ofVirtual().name("sparse-blobs").start(this::pass);
        }
    }

    /** Until there is none, or none that can be rewritten now. */
    private void pass() {
        try {
            int unreadable = 0;
            boolean goesOn = true;
            while (goesOn) {
                long began = ticker.nanos();
                Round round = round(unreadable);
                unreadable += round.unreadable();
                goesOn = round.moved() + round.unreadable() > 0
                        && !closed.await(REST_FACTOR * (ticker.nanos() - began), TimeUnit.NANOSECONDS);
            }
            if (unreadable > 0) {
                restsUntil = ticker.nanos() + AFTER_TROUBLE.toNanos();
            }
        } catch (MetaUnavailableException e) {
            log.debug("no metadata now, blobs that are mostly dead are looked for later", e);
        } catch (WriteUnavailableException e) {
            restsUntil = ticker.nanos() + AFTER_TROUBLE.toNanos();
            log.info("blobs that are mostly dead are rewritten later cause=\"{}\"", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.set(false);
        }
    }

    /** Some of them, behind those that cannot be read. */
    private Round round(int skip) throws MetaUnavailableException, WriteUnavailableException, InterruptedException {
        if (!(meta.ask(new MetaRequest.ListSparse(skip, BLOBS_AT_ONCE), CALL) instanceof MetaResponse.SparseBlobs(var found))
                || found.isEmpty() || !writer.writesWell()) {
            return new Round(0, 0);
        }
        List<SparseBlob> blobs = new ArrayList<>(found);
        Collections.rotate(blobs, random.nextInt(blobs.size()));
        List<StripedObjectWriter.Small> small = new ArrayList<>();
        int moved = 0;
        int unreadable = 0;
        for (SparseBlob blob : blobs) {
            try {
                List<Manifest.Owner> owners = reader.manifest(blob.row()).map(Manifest::owners).orElse(List.of());
                Map<Boolean, List<LiveExtent>> bySize = blob.live().stream().map(owned -> new LiveExtent(blob.row(), owned))
                        .collect(Collectors.partitioningBy(live -> live.length() <= StripedObjectWriter.MAX_SMALL_BYTES));
                read(blob.row(), bySize.getOrDefault(true, List.of()))
                        .forEach((live, bytes) -> small.add(new StripedObjectWriter.Small(live.whole(owners), bytes,
                                live.move(new WrittenBody(live.owned().instance(), List.of(), List.of())))));
                for (LiveExtent live : bySize.getOrDefault(false, List.of())) {
                    moved += moveAlone(live, owners);
                }
            } catch (IOException | ReadUnavailableException e) {
                unreadable++;
                // repair finds and lists it; here it would be told at each pass
                log.debug("a blob that is mostly dead stays as it is pg={} blob={}", blob.row().pg(), blob.row().blob(), e);
            }
        }
        moved += writer.rewriteTogether(small);
        if (moved > 0) {
            log.info("rewritten blobs={} extents={}", blobs.size() - unreadable, moved);
        }
        return new Round(moved, unreadable);
    }

    /** Out of all of the blob, as only that has a CRC of its plain bytes: what was decoded from wrong parity would get good checksums, and replace the right bytes. */
    private Map<LiveExtent, ByteBuffer> read(MetaResponse.BlobRow blob, List<LiveExtent> wanted)
            throws IOException, ReadUnavailableException, MetaUnavailableException, InterruptedException {
        Map<LiveExtent, ByteBuffer> copies = new LinkedHashMap<>();
        wanted.forEach(live -> copies.put(live, ByteBuffer.allocate(Math.toIntExact(live.length()))));
        AtomicLong position = new AtomicLong();
        if (!copies.isEmpty()) {
            reader.read(blob, payload -> {
                try (Payload held = payload) {
                    long at = position.getAndAdd(held.length());
                    copies.forEach((live, copy) -> live.copy(held.bytes(), at, copy));
                }
            });
        }
        return copies;
    }

    /** Less than half of a blob, on the heap. */
    private int moveAlone(LiveExtent live, List<Manifest.Owner> owners)
            throws IOException, ReadUnavailableException, MetaUnavailableException, WriteUnavailableException, InterruptedException {
        ByteBuffer bytes = read(live.blob(), List.of(live)).values().iterator().next();
        return writer.rewrite(BodySource.of(bytes), live.whole(owners), live::move) instanceof MutationAnswer.Done ? 1 : 0;
    }

    @Override
    public void close() {
        timer.cancel();
        closed.countDown();
    }
}
