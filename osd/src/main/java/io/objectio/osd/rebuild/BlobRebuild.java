package io.objectio.osd.rebuild;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.checksum.CrcSum;
import io.objectio.common.id.ShardId;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the wanted shards of one blob. The code works on bytes of the same offset in every shard, so a shard is made piece by piece, and a
 * source that fails in the middle is replaced from that piece on.
 *
 * <pre>
 * 1 look at each target       good there: done; other bytes: refused on another OSD; damaged: remembered
 * 2 for each piece            read a copy or k survivors (the next piece meanwhile), decode, append
 *                             too few: again from the start, granule by granule, with the good parts of damaged shards
 * 3 the CRC of the commit     differs: again from the start, without sources whose own CRC is not the commit's, and each granule is checked
 * 4 made durable              only now that the bytes are proven; each takes the place of a damaged shard in one step
 * </pre>
 *
 * <p>A crash leaves at each target what was or the good shard, and the same request does the rest. One thread of its own, which
 * waits here.
 */
final class BlobRebuild {
    /** Of a shard, read and written at once: as much as an OSD gives in one answer. */
    static final int PIECE_BYTES = OsdRequest.MAX_READ_BYTES;
    private static final Logger log = LoggerFactory.getLogger(BlobRebuild.class);

    private final RebuildBlob blob;
    private final List<ShardTarget> targets;
    private final long shardLength;
    private final ErasureCodec codec;
    private final RebuildMemory.Lease memory;
    private final Calls calls;
    private final Sources sources;
    private final SourceReads reads;
    private final Map<Place, TargetResult> results = new HashMap<>();
    private final List<ShardTarget> open = new ArrayList<>();
    private Map<ShardTarget, CrcSum> made = Map.of();
    private long bytesWritten;

    BlobRebuild(RebuildBlob blob, List<ShardTarget> targets, long shardLength, ErasureCodec codec, RebuildMemory.Lease memory,
            Calls calls) {
        this.blob = blob;
        this.targets = targets;
        this.shardLength = shardLength;
        this.codec = codec;
        this.memory = memory;
        this.calls = calls;
        this.sources = Sources.of(blob);
        this.reads = new SourceReads(blob, shardLength, sources, calls);
    }

    /** allRead: run when the bytes are proven, before their syncs are waited for. */
    RebuildResult run(Runnable allRead) throws InterruptedException {
        try {
            look();
            make();
            allRead.run();
            finish();
        } catch (RebuildFailed e) {
            List.copyOf(open).forEach(target -> failed(target, e));
        } finally {
            open.forEach(ShardTarget::abandon);
        }
        return new RebuildResult(blob.pg(), blob.blob(), blob.targets().stream().map(this::result).toList(), sources.faults(),
                reads.bytesRead(),
                bytesWritten);
    }

    private TargetResult result(Place place) {
        return java.util.Objects.requireNonNull(results.get(place), () -> "no result for " + place);
    }

    private void look() throws InterruptedException {
        for (ShardTarget target : targets) {
            try {
                switch (target.look()) {
                    case GOOD -> {
                        results.put(target.place(), new TargetResult.AlreadyThere(target.place().index(), target.place().disk()));
                        sources.add(target.place());
                    }
                    case DAMAGED -> {
                        open.add(target);
                        sources.goodInParts(target.place());
                    }
                    case NOTHING -> open.add(target);
                }
            } catch (RebuildFailed e) {
                failed(target, e);
            }
        }
    }

    private void failed(ShardTarget target, RebuildFailed why) {
        open.remove(target);
        target.abandon();
        results.put(target.place(),
                new TargetResult.Failed(target.place().index(), target.place().disk(), why.reason(), String.valueOf(why.getMessage())));
    }

    private Set<Integer> wanted() { return open.stream().map(target -> target.place().index()).collect(Collectors.toSet()); }

    private void make() throws RebuildFailed, InterruptedException {
        while (!open.isEmpty()) {
            try {
                copyOrDecode();
            } catch (RebuildFailed tooFew) {
                if (reads.salvage()) {
                    continue;
                }
                throw tooFew;
            }
            List<ShardTarget> wrong = open.stream().filter(target -> crcOf(target) != expected(target.place())).toList();
            if (wrong.isEmpty()) {
                return;
            }
            if (!reads.excludeWrongShards() && reads.suspicious()) {
                throw new RebuildFailed(Reason.WRONG_CRC,
                        String.format("shard %d was made with crc %08x, the commit says %08x, and no source is to blame",
                                wrong.getFirst().place().index(), crcOf(wrong.getFirst()), expected(wrong.getFirst().place())));
            }
            reads.suspect();
        }
    }

    private int crcOf(ShardTarget target) {
        CrcSum crc = made.get(target);
        return crc == null ? 0 : crc.value();
    }

    private int expected(Place place) { return blob.shardCrcs().get(place.index()); }

    private void copyOrDecode() throws RebuildFailed, InterruptedException {
        made = new HashMap<>();
        for (ShardTarget target : List.copyOf(open)) {
            made.put(target, new CrcSum());
            attempt(target, target::begin);
        }
        if (open.isEmpty()) {
            return;
        }
        try (SourceReads.Pass pass = reads.begin(this::wanted)) {
            for (long offset = 0; offset < shardLength && !open.isEmpty(); offset += reads.pieceLength(offset)) {
                Map<Integer, Payload> pieces = pass.receive(offset);
                try {
                    write(pieces, offset);
                } finally {
                    pieces.values().forEach(Payload::release);
                }
            }
        }
    }

    private ShardId shard(int index) { return new ShardId(blob.pg(), blob.blob(), index); }

    private void write(Map<Integer, Payload> pieces, long offset) throws InterruptedException {
        int length = reads.pieceLength(offset);
        Map<ShardTarget, ByteBuffer> filled = new LinkedHashMap<>();
        List<ShardTarget> decoded = new ArrayList<>();
        for (ShardTarget target : open) {
            ByteBuffer buffer = memory.take(length);
            filled.put(target, buffer);
            Payload copy = pieces.get(target.place().index());
            if (copy != null) {
                buffer.duplicate().put(copy.bytes());
            } else {
                decoded.add(target);
            }
        }
        if (!decoded.isEmpty()) {
            decode(pieces, decoded, filled, length);
        }
        for (Map.Entry<ShardTarget, ByteBuffer> entry : filled.entrySet()) {
            ShardTarget target = entry.getKey();
            ByteBuffer bytes = entry.getValue();
            int index = target.place().index();
            CrcList crcs = CrcList.of(Crc.granules(shard(index), offset, bytes));
            CrcSum whole = made.get(target);
            if (whole != null) {
                whole.add(blob.blob(), index, offset, crcs, length);
            }
            attempt(target, () -> target.append(offset, crcs, memory.payload(bytes)));
        }
    }

    private void decode(Map<Integer, Payload> pieces, List<ShardTarget> wanted, Map<ShardTarget, ByteBuffer> filled, int length) {
        List<Map.Entry<Integer, Payload>> present = List.copyOf(pieces.entrySet());
        try {
            codec.reconstruct(present.stream().mapToInt(Map.Entry::getKey).toArray(),
                    present.stream().map(entry -> entry.getValue().bytes()).toArray(ByteBuffer[]::new),
                    wanted.stream().mapToInt(target -> target.place().index()).toArray(),
                    wanted.stream().map(filled::get).toArray(ByteBuffer[]::new), length);
        } catch (CodecException e) {
            throw new IllegalStateException("decoding " + blob.blob() + " from shards " + pieces.keySet() + " failed", e);
        }
    }

    private interface Step {
        void run() throws RebuildFailed, InterruptedException;
    }

    /** A target that fails does not stop the others. */
    private void attempt(ShardTarget target, Step step) throws InterruptedException {
        try {
            step.run();
        } catch (RebuildFailed e) {
            failed(target, e);
        }
    }

    private void finish() throws InterruptedException {
        memory.onlyWrites(open.size() * (shardLength < DiskStore.LARGE_SHARD_BYTES ? shardLength : PIECE_BYTES));
        Bytes manifest = wanted().stream().anyMatch(index -> index <= blob.scheme().m()) ? manifest() : Bytes.empty();
        for (ShardTarget target : List.copyOf(open)) {
            Place place = target.place();
            attempt(target, () -> {
                target.finish(expected(place), place.index() <= blob.scheme().m() ? manifest : Bytes.empty());
                open.remove(target);
                bytesWritten += shardLength;
                results.put(place, new TargetResult.Placed(place.index(), place.disk()));
            });
        }
    }

    /** From the first survivor that carries it and has the CRC of its commit. The bytes matter more: without one the shard is written bare. */
    private Bytes manifest() throws InterruptedException {
        List<Place> carriers = sources.carriers(blob.scheme().m());
        for (Place place : carriers) {
            Calls.Answer answer = calls.ask(place.address(), new OsdRequest.DescribeShard(place.disk(), shard(place.index())));
            if (answer instanceof Calls.Answer.Said(OsdResponse.Described(long length, int crc, Bytes manifest)) && length == shardLength
                    && crc == expected(place) && manifest.length() > 0) {
                return manifest;
            }
            if (answer instanceof Calls.Answer.Said(OsdResponse response)) {
                response.payload().release();
            }
        }
        log.warn("no manifest found pg={} blob={} asked={}", blob.pg(), blob.blob(), carriers.size());
        return Bytes.empty();
    }
}
