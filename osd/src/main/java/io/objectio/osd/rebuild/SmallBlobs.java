package io.objectio.osd.rebuild;

import io.objectio.codec.ErasureCodec;
import io.objectio.common.buffer.BufferRegion;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardHead;
import io.objectio.osd.store.ShardPut;
import io.objectio.osd.store.WriteResult;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * Makes the shards of several small blobs together, where all is as it should be: one of each on a disk of this OSD, and what else a blob lost on others.
 *
 * <pre>
 * 1 one look at each disk's index    which of them are not there yet
 * 2 a call to each source            brings its shards of as many blobs as an answer holds
 * 3 for each blob                    the records' CRCs are the commit's, decoded, the CRC of the commit; 2 again for the next ones
 * 4 logs sync them together          and then they are placed
 * </pre>
 *
 * <p>Whatever is otherwise with a blob (something is there already, a source fails, the disk is busy) leaves it to {@link BlobRebuild}, which is told
 * how much was read in vain. So nothing is decided here but "it is done". One thread of its own, which waits here.
 */
final class SmallBlobs {
    /** With the portion that gets there about 2 MiB, as a large shard's file: clients' reads wait behind a sync, and with 4 MiB these were their slowest. */
    private static final int SYNC_FROM_BYTES = 3 << 19;

    /** here: owns its bytes until it is given to the disk. */
    private record Made(SmallBlob blob, ShardPut here) {}

    private final DiskStore store;
    private final ErasureCodec codec;
    private final Calls calls;
    private final RebuildMemory.Lease memory;

    /** memory: held by the caller until {@link #run} has returned, for an answer of each source and {@link #madeBytes}. */
    SmallBlobs(DiskStore store, ErasureCodec codec, Calls calls, RebuildMemory.Lease memory) {
        this.store = store;
        this.codec = codec;
        this.calls = calls;
        this.memory = memory;
    }

    static boolean fits(DiskStore store, RebuildBlob blob, long shardLength) {
        return blob.targets().getFirst().disk().equals(store.identity().disk()) && shardLength < DiskStore.LARGE_SHARD_BYTES;
    }

    /** Memory for the shards of all their targets. */
    static long madeBytes(List<SmallBlob> blobs) {
        return blobs.stream().mapToLong(blob -> (long) BufferRegion.capacity(blob.shardLength()) * blob.asked().targets().size()).sum();
    }

    /** Each blob knows afterwards how far it came. They have the same scheme, and none of them is there twice. */
    void run(List<SmallBlob> blobs) throws InterruptedException {
        try (FurtherTargets further = new FurtherTargets(calls)) {
            Set<ShardId> missing = new HashSet<>(
                    get(store.unknown(blobs.stream().map(blob -> blob.shard(blob.asked().targets().getFirst())).toList())));
            missing.addAll(further.missing(blobs));
            chooseSources(blobs, missing);
            List<Made> made = new ArrayList<>();
            List<CompletableFuture<WriteResult>> written = new ArrayList<>();
            try {
                List<List<SmallBlob>> portions = SmallReads.portions(blobs);
                for (int i = 0; i < portions.size() && readAndMake(portions.get(i), further, made); i++) {
                    if (made.stream().skip(written.size()).mapToInt(one -> one.blob().shardLength()).sum() >= SYNC_FROM_BYTES) {
                        putTheRest(made, written);
                    }
                }
            } finally {
                // They are proven, whatever became of the others.
                putTheRest(made, written);
            }
            memory.onlyWrites(madeBytes(blobs));
            Set<ShardId> durable = further.durable();
            for (int i = 0; i < made.size(); i++) {
                SmallBlob blob = made.get(i).blob();
                if (get(written.get(i)) instanceof WriteResult.Stored && blob.targetsIn(durable, 1)) {
                    blob.placed();
                }
            }
        }
    }

    private void putTheRest(List<Made> made, List<CompletableFuture<WriteResult>> written) {
        written.addAll(store.putAllInBackground(made.subList(written.size(), made.size()).stream().map(Made::here).toList()));
    }

    /** False if a source gave no answer: one that hangs would cost its deadline again for each portion. */
    private boolean readAndMake(List<SmallBlob> blobs, FurtherTargets further, List<Made> made) throws InterruptedException {
        try (SmallReads reads = SmallReads.of(calls, blobs)) {
            for (SmallBlob blob : blobs) {
                if (blob.canBeMade()) {
                    make(blob, further).ifPresent(made::add);
                }
            }
            return reads.allAnswered();
        }
    }

    /** For those of which nothing is there yet. Most blobs have the places of the one before them. */
    private static void chooseSources(List<SmallBlob> blobs, Set<ShardId> missing) {
        RebuildBlob like = blobs.getFirst().asked();
        List<Place> chosen = sources(like);
        for (SmallBlob blob : blobs) {
            if (!blob.asked().sources().equals(like.sources()) || !blob.asked().targets().equals(like.targets())) {
                like = blob.asked();
                chosen = sources(like);
            }
            if (blob.targetsIn(missing, 0)) {
                blob.readFrom(chosen);
            }
        }
    }

    /** None where they are too few, which the blob's own rebuild will say. */
    private static List<Place> sources(RebuildBlob blob) {
        try {
            return Sources.of(blob).choose(blob.targets().stream().map(Place::index).collect(Collectors.toSet()));
        } catch (RebuildFailed e) {
            return List.of();
        }
    }

    /** Empty if a shard has not the CRC of the commit; else those for other disks are on their way. */
    private Optional<Made> make(SmallBlob blob, FurtherTargets further) {
        RebuildBlob asked = blob.asked();
        List<ByteBuffer> made = new ArrayList<>(asked.targets().size());
        try {
            while (made.size() < asked.targets().size()) {
                made.add(memory.take(blob.shardLength()));
            }
            Optional<List<CrcList>> granules = blob.make(codec, made);
            if (granules.isEmpty()) {
                return Optional.empty();
            }
            for (int i = made.size() - 1; i > 0; i--) {
                Place place = asked.targets().get(i);
                further.send(asked, place, blob.manifest(place), granules.get().get(i), memory.payload(made.removeLast()));
            }
            Place here = asked.targets().getFirst();
            ShardHead head = new ShardHead(blob.shard(here), asked.scheme(), blob.shardLength(), blob.manifest(here));
            return Optional.of(new Made(blob,
                    new ShardPut(head, granules.get().getFirst(), asked.shardCrcs().get(here.index()), memory.payload(made.removeLast()))));
        } finally {
            made.forEach(memory::give);
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a disk's store failed unexpectedly", e);
        }
    }
}
