package io.objectio.osd.rebuild;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.checksum.CrcSum;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One of the blobs that {@link SmallBlobs} makes together: what was read of it, and the shards that follow from that. One thread. */
final class SmallBlob {
    /** What came of a shard; the bytes are valid until the reads are closed. shardCrc: what its record says. */
    record Shard(ByteBuffer bytes, int shardCrc, Bytes manifest) {}

    private final RebuildBlob asked;
    private final int shardLength;
    /** Those that came and are of this blob, by index. */
    private final @Nullable Shard[] read;
    private List<Place> sources = List.of();
    private Bytes manifest = Bytes.empty();
    private long bytesRead;
    private boolean placed;

    SmallBlob(RebuildBlob asked, int shardLength) {
        this.asked = asked;
        this.shardLength = shardLength;
        this.read = new Shard[asked.scheme().shardCount()];
    }

    RebuildBlob asked() { return asked; }

    int shardLength() { return shardLength; }

    long bytesRead() { return bytesRead; }

    ShardId shard(Place place) { return new ShardId(asked.pg(), asked.blob(), place.index()); }

    /** None: it is not read. */
    List<Place> sources() { return sources; }

    void readFrom(List<Place> places) { sources = places; }

    /** Are the shards of its targets, from that one on, all among these? */
    boolean targetsIn(Set<ShardId> shards, int first) {
        for (int i = first; i < asked.targets().size(); i++) {
            if (!shards.contains(shard(asked.targets().get(i)))) {
                return false;
            }
        }
        return true;
    }

    /** It is used if the record's own CRC is the commit's. Wrong bytes show in {@link #make}: each of them changes what is made. */
    void came(Place from, Shard shard) {
        bytesRead += shard.bytes().remaining();
        if (shard.bytes().remaining() == shardLength && shard.shardCrc() == asked.shardCrcs().get(from.index())) {
            read[from.index()] = shard;
            if (carriesManifest(from) && manifest.length() == 0) {
                manifest = shard.manifest();
            }
        }
    }

    /** Has all come that its targets need? */
    boolean canBeMade() {
        for (Place source : sources) {
            if (read[source.index()] == null) {
                return false;
            }
        }
        return !sources.isEmpty() && (manifest.length() > 0 || asked.targets().stream().noneMatch(this::carriesManifest));
    }

    private boolean carriesManifest(Place place) { return place.index() <= asked.scheme().m(); }

    Bytes manifest(Place target) { return carriesManifest(target) ? manifest : Bytes.empty(); }

    /** Copies or decodes each target's shard into its buffer; their granules' CRCs, or empty unless each has the CRC of the commit. */
    Optional<List<CrcList>> make(ErasureCodec codec, List<ByteBuffer> into) {
        List<CrcList> all = new ArrayList<>(into.size());
        for (int i = 0; i < into.size(); i++) {
            Place target = asked.targets().get(i);
            Shard copy = read[target.index()];
            if (copy != null) {
                into.get(i).duplicate().put(copy.bytes().duplicate());
            } else {
                decode(codec, target, into.get(i));
            }
            all.add(granules(target, into.get(i)));
            CrcSum whole = new CrcSum();
            whole.add(asked.blob(), target.index(), 0, all.getLast(), shardLength);
            if (whole.value() != asked.shardCrcs().get(target.index())) {
                return Optional.empty();
            }
        }
        return Optional.of(all);
    }

    private void decode(ErasureCodec codec, Place target, ByteBuffer into) {
        int[] indexes = new int[sources.size()];
        ByteBuffer[] survivors = new ByteBuffer[sources.size()];
        for (int index = 0, count = 0; index < read.length; index++) {
            Shard shard = read[index];
            if (shard != null) {
                indexes[count] = index;
                survivors[count++] = shard.bytes();
            }
        }
        try {
            codec.reconstruct(indexes, survivors, new int[]{target.index()}, new ByteBuffer[]{into}, shardLength);
        } catch (CodecException e) {
            throw new IllegalStateException("decoding " + shard(target) + " from " + sources + " failed", e);
        }
    }

    private CrcList granules(Place place, ByteBuffer bytes) { return CrcList.of(Crc.granules(shard(place), 0, bytes)); }

    /** All its targets are durable. */
    void placed() { placed = true; }

    /** Empty unless it was placed. */
    Optional<RebuildResult> result() {
        if (!placed) {
            return Optional.empty();
        }
        List<TargetResult> targets = new ArrayList<>(asked.targets().size());
        for (Place target : asked.targets()) {
            targets.add(new TargetResult.Placed(target.index(), target.disk()));
        }
        return Optional.of(new RebuildResult(asked.pg(), asked.blob(), targets, List.of(), bytesRead, (long) targets.size() * shardLength));
    }
}
