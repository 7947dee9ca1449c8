package io.objectio.gateway.write;

import io.objectio.codec.ErasureCodecs;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.DiskHealth;
import io.objectio.gateway.cluster.MetaClient;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.gateway.cluster.OsdClient;
import io.objectio.gateway.stripe.StripeMemory;
import io.objectio.gateway.stripe.Waiting;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Writes bodies as stripes of shards. See {@link ObjectWriteMachine} for the rules and {@link WriteDriver} for the threads. */
public final class StripedObjectWriter implements ObjectWriter, AutoCloseable {
    /** A body waits this long for memory before its client is told to slow down. */
    private static final Duration MEMORY_WAIT = Duration.ofSeconds(10);

    /** What all writes share. slowFills: one permit for each stripe that a slow client fills. */
    record Parts(MetaClient meta, OsdClient osds, ErasureCodecs codecs, StripeMemory memory, Semaphore slowFills, PgChooser chooser,
            WriteLimits limits, ShardRebuilder rebuilder, BackgroundCalls background, Clock clock, Ticker ticker, Scheduler scheduler,
            Duration memoryWait) {
        WriteDriver.Surroundings surroundings() {
            return new WriteDriver.Surroundings() {
                @Override
                public ClusterMap map() { return meta.map(); }

                @Override
                public DiskHealth health() { return osds; }

                @Override
                public BlobId nextBlob() throws MetaUnavailableException { return meta.nextBlob(); }

                @Override
                public Optional<PgChooser.Choice> choose(ClusterMap map, long blobBytes, Predicate<PgRow> allowed) {
                    return chooser.choose(map, osds, blobBytes, allowed);
                }

                @Override
                public OsdClient osds() { return osds; }

                @Override
                public Ticker ticker() { return ticker; }

                @Override
                public Scheduler scheduler() { return scheduler; }

                @Override
                public void refreshMap(Consumer<ClusterMap> then) { background.refreshMap(then); }

                @Override
                public void submitLater(Mutation mutation) { background.submit(mutation); }

                @Override
                public void blobDone(BlobId blob) { meta.blobDone(blob); }

                @Override
                public void groupLeft(PgId pg) { chooser.done(pg); }
            };
        }
    }

    private final Parts parts;
    private final SmallWrites small;

    /** memory is shared by all writes of the process; nothing is started and nothing but background threads is closed. */
    public StripedObjectWriter(MetaClient meta, OsdClient osds, ErasureCodecs codecs, StripeMemory memory, WriteLimits limits, Clock clock,
            Ticker ticker, Scheduler scheduler, RandomSource random) {
        this(meta, osds, codecs, memory, limits, clock, ticker, scheduler, random, MEMORY_WAIT);
    }

    StripedObjectWriter(MetaClient meta, OsdClient osds, ErasureCodecs codecs, StripeMemory memory, WriteLimits limits, Clock clock,
            Ticker ticker, Scheduler scheduler, RandomSource random, Duration memoryWait) {
        this.parts = new Parts(meta, osds, codecs, memory, new Semaphore(memory.slowFills(), true), new PgChooser(random), limits,
                new ShardRebuilder(meta, osds, codecs, memory, limits, scheduler, Waiting.PLAIN),
                new BackgroundCalls(meta), clock, ticker, scheduler, memoryWait);
        this.small = new SmallWrites(parts);
    }

    @Override
    public MutationAnswer write(BodySource body, long length, CommitMaker commit)
            throws IOException, WriteUnavailableException, MetaUnavailableException, InterruptedException {
        return write(body, length, Optional.empty(), commit);
    }

    @Override
    public MutationAnswer write(BodySource body, long length, Owner owner, CommitMaker commit)
            throws IOException, WriteUnavailableException, MetaUnavailableException, InterruptedException {
        return write(body, length, Optional.of(owner), commit);
    }

    private MutationAnswer write(BodySource body, long length, Optional<Owner> owner, CommitMaker commit)
            throws IOException, WriteUnavailableException, MetaUnavailableException, InterruptedException {
        if (length < 0) {
            throw new IllegalArgumentException("the length of a body is known before its bytes, not " + length);
        }
        Upload upload = new Upload(new Manifest.Owner(owner.map(Owner::bucket), owner.map(Owner::key), parts.meta().nextInstance(),
                owner.map(Owner::part).orElse(0), 0, 0, length, parts.clock().millis(), Optional.of(length)), commit);
        return length > 0 && length <= MAX_SMALL_BYTES ? small.write(body, upload) : ObjectWrite.run(parts, upload, body, () -> {});
    }

    /**
     * Writes bytes anew that have a name already. whole: what manifests say of them, its length that of the body. Answers and errors: as
     * {@link #write}.
     */
    public MutationAnswer rewrite(BodySource body, Manifest.Owner whole, CommitMaker commit)
            throws IOException, WriteUnavailableException, MetaUnavailableException, InterruptedException {
        return ObjectWrite.run(parts, new Upload(whole, commit), body, () -> {});
    }

    /** Would a blob that is written now lack one of its own disks at most? What can wait is not written otherwise, as it may be crowded on few hosts. */
    public boolean writesWell() {
        return parts.chooser().anyLacksOneAtMost(parts.meta().map(), parts.osds());
    }

    /** Longer ones have blobs of their own. */
    public static final int MAX_SMALL_BYTES = 64 << 10;

    /** At most {@link #MAX_SMALL_BYTES} of an object, for {@link #rewriteTogether}. */
    public record Small(Manifest.Owner whole, ByteBuffer bytes, Mutation.OfBody commit) {}

    /** Writes them anew in blobs that they share and commits each by itself; returns how many became visible there. Logs why others did not. */
    public int rewriteTogether(List<Small> objects) throws WriteUnavailableException, InterruptedException {
        return small.together(objects);
    }

    @Override
    public void close() { parts.background().close(); }
}
