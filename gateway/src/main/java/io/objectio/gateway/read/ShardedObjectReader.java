package io.objectio.gateway.read;

import io.objectio.codec.ErasureCodecs;
import io.objectio.common.buffer.BufferRegion;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.MetaClient;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.gateway.cluster.OsdClient;
import io.objectio.gateway.stripe.Waiting;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads objects: {@link ObjectRead} stripe by stripe, {@link StripeRead} each of them by the rules of {@link StripeReadMachine}. */
public final class ShardedObjectReader implements ObjectReader {
    private static final Logger log = LoggerFactory.getLogger(ShardedObjectReader.class);

    /** One part in so many of the memory is for small reads alone. */
    private static final int SMALL_SHARE = 8;

    /** What all reads share. smallMemory: what small reads have for themselves when the rest is taken. */
    record Parts(MetaClient meta, OsdClient osds, ErasureCodecs codecs, BufferRegion decodeMemory, ReadMemory memory,
            ReadMemory smallMemory, HedgeTokens hedges, Findings findings, ReadLimits limits, Ticker ticker, Scheduler scheduler,
            Waiting waiting) {}

    private final Parts parts;
    private final ExtentMemory extentMemory = new ExtentMemory(Runtime.getRuntime().maxMemory() / 4);

    /** decodeMemory is for cells that parity replaces; they count within the limits as those that were read, so nobody waits for it. */
    public ShardedObjectReader(MetaClient meta, OsdClient osds, ErasureCodecs codecs, BufferRegion decodeMemory, Findings findings,
            ReadLimits limits, Ticker ticker, Scheduler scheduler) {
        this(meta, osds, codecs, decodeMemory, findings, limits, ticker, scheduler, Waiting.PLAIN);
    }

    /** With a way to wait of one's own. */
    public ShardedObjectReader(MetaClient meta, OsdClient osds, ErasureCodecs codecs, BufferRegion decodeMemory, Findings findings,
            ReadLimits limits, Ticker ticker, Scheduler scheduler, Waiting waiting) {
        long small = limits.totalBytes() / SMALL_SHARE;
        this.parts = new Parts(meta, osds, codecs, decodeMemory, new ReadMemory(limits.totalBytes() - small), new ReadMemory(small),
                new HedgeTokens(), findings, limits, ticker, scheduler, waiting);
    }

    /** Units of memory in use; zero when nothing runs, which is what leak tests ask. */
    public int memoryInUse() {
        return parts.memory().inUse() + parts.smallMemory().inUse();
    }

    /** Reads wait because clients hold all memory with what they have not taken. */
    public boolean lacksMemory() {
        return parts.memory().isWaitedFor() || parts.smallMemory().isWaitedFor();
    }

    @Override
    public void read(MetaResponse.ObjectFound found, long first, long last, Sink sink)
            throws IOException, ReadUnavailableException, MetaUnavailableException, InterruptedException {
        if (first <= last) {
            read(found.version().instance(), new MetaResponse.Extents(found.extents(), found.blobs(), found.more()), first, last, sink);
        }
    }

    /** Streams all bytes of a blob, and fails before the last ones unless they have its plain CRC. Errors: as {@link #read}. */
    public void read(MetaResponse.BlobRow blob, Sink sink)
            throws IOException, ReadUnavailableException, MetaUnavailableException, InterruptedException {
        // Of no object: a long read asks where its object's bytes are now, and has to stay with this blob.
        read(new InstanceId(0, 0),
                new MetaResponse.Extents(List.of(new Extent(0, blob.pg(), blob.blob(), 0, blob.length())), List.of(blob), false), 0,
                blob.length() - 1, sink);
    }

    private void read(InstanceId instance, MetaResponse.Extents found, long first, long last, Sink sink)
            throws IOException, ReadUnavailableException, MetaUnavailableException, InterruptedException {
        try (ExtentMemory.Share share = extentMemory.share()) {
            new ObjectRead(parts,
                    new StripeJobs(parts.meta(), parts.limits().cellDeadline(), parts.ticker(), share, instance, found, first, last), sink)
                    .run();
        }
    }

    /** Whose bytes the blob holds, by the first shard that can be asked and says it; empty if none does. */
    public Optional<Manifest> manifest(MetaResponse.BlobRow blob) throws ReadUnavailableException, InterruptedException {
        List<List<StripeReadMachine.Source>> sources = ShardSources.of(parts.meta().map(), blob);
        Optional<Manifest> manifest = manifest(blob, sources, false);
        return manifest.isPresent() ? manifest : manifest(blob, sources, true);
    }

    /** last: of the disks that are away by the map, each of which may cost a deadline. */
    private Optional<Manifest> manifest(MetaResponse.BlobRow blob, List<List<StripeReadMachine.Source>> sources, boolean last)
            throws InterruptedException {
        for (int index = 0; index < sources.size(); index++) {
            for (StripeReadMachine.Source source : sources.get(index).stream().filter(one -> one.last() == last).toList()) {
                ShardId shard = new ShardId(blob.pg(), blob.blob(), index);
                try {
                    Message answer = parts.osds().call(new OsdRequest.DescribeShard(source.disk(), shard), parts.limits().cellDeadline())
                            .get();
                    if (answer instanceof OsdResponse.Described(var _, var _, var bytes) && bytes.length() > 0) {
                        return Optional.of(Manifest.decode(bytes));
                    }
                    answer.payload().release();
                } catch (ExecutionException e) {
                    log.debug("no manifest shard={} disk={}", shard, source.disk(), e);
                }
            }
        }
        return Optional.empty();
    }
}
