package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.checksum.CrcSum;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.rpc.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Reads the sources of one blob piece by piece, and with more care after each pass that came to nothing. One thread, which waits here. */
final class SourceReads {
    private enum Care {
        /** Each wrong byte of a source changes what is made, and that is checked (docs/decisions/0015). */
        TRUSTING,
        /** Granules are checked, to find out who is to blame. */
        SUSPICIOUS,
        /** Too few sources are good as a whole: a piece is one granule, and may come from a damaged one. */
        SALVAGING
    }

    private record Asked(Place place, CompletableFuture<Message> call) {
        /** Its answer is not waited for any more. */
        void forget() {
            CompletableFuture<Void> _ = call.thenAccept(message -> message.payload().release());
        }
    }

    /** How far a source was read, and the CRCs that came with each piece of that. They are summed up only when somebody is to blame. */
    private static final class Read {
        private final List<CrcList> pieces = new ArrayList<>();
        private long bytes;
    }

    /** One reading from the first byte to the last. */
    final class Pass implements AutoCloseable {
        private final Supplier<Set<Integer>> wanted;
        private final List<Asked> asked = new ArrayList<>();

        private Pass(Supplier<Set<Integer>> wanted) { this.wanted = wanted; }

        /**
         * The next piece: bytes by shard index, enough for all that is wanted, which are the caller's. Others are asked in the place of those that fail, and the
         * piece after this one before it returns.
         *
         * @throws RebuildFailed TOO_FEW_SOURCES
         */
        Map<Integer, Payload> receive(long offset) throws RebuildFailed, InterruptedException {
            Map<Integer, Payload> pieces = new HashMap<>();
            try {
                do {
                    while (!asked.isEmpty()) {
                        Asked one = asked.removeLast();
                        checked(one, offset).ifPresent(bytes -> pieces.put(one.place().index(), bytes));
                    }
                    ask(offset, pieces.keySet());
                } while (!asked.isEmpty());
                begin(offset + pieceLength(offset));
                return pieces;
            } catch (RebuildFailed | InterruptedException | RuntimeException e) {
                pieces.values().forEach(Payload::release);
                throw e;
            }
        }

        private void begin(long offset) throws RebuildFailed {
            if (care == Care.SALVAGING) {
                sources.tryDamagedOnes();
            }
            if (offset < shardLength) {
                ask(offset, Set.of());
            }
        }

        private void ask(long offset, Set<Integer> atHand) throws RebuildFailed {
            for (Place place : sources.choose(wanted.get())) {
                if (!atHand.contains(place.index())) {
                    asked.add(new Asked(place, call(place, offset)));
                }
            }
        }

        @Override
        public void close() { asked.forEach(Asked::forget); }
    }

    private final RebuildBlob blob;
    private final long shardLength;
    private final Sources sources;
    private final Calls calls;
    private final Map<Place, Read> reads = new HashMap<>();
    private Care care = Care.TRUSTING;
    private long bytesRead;

    SourceReads(RebuildBlob blob, long shardLength, Sources sources, Calls calls) {
        this.blob = blob;
        this.shardLength = shardLength;
        this.sources = sources;
        this.calls = calls;
    }

    /** wanted: the indexes of the shards to make, which may get fewer. */
    Pass begin(Supplier<Set<Integer>> wanted) throws RebuildFailed {
        reads.clear();
        Pass pass = new Pass(wanted);
        pass.begin(0);
        return pass;
    }

    int pieceLength(long offset) {
        return (int) Math.min(care == Care.SALVAGING ? Crc.GRANULE_BYTES : BlobRebuild.PIECE_BYTES, shardLength - offset);
    }

    long bytesRead() { return bytesRead; }

    /** Is each granule checked? */
    boolean suspicious() { return care != Care.TRUSTING; }

    /** From the next pass on each granule is checked. */
    void suspect() { care = suspicious() ? care : Care.SUSPICIOUS; }

    /** From the next pass on the good parts of damaged shards are taken. False if that was tried, or cannot help. */
    boolean salvage() {
        if (care == Care.SALVAGING || shardLength <= Crc.GRANULE_BYTES || !sources.enoughInParts()) {
            return false;
        }
        care = Care.SALVAGING;
        return true;
    }

    /** Sources that were read whole and were written with other CRCs than were committed: another shard or an older one. Whether there were any. */
    boolean excludeWrongShards() {
        boolean found = false;
        for (Map.Entry<Place, Read> read : reads.entrySet()) {
            int crc = crcOf(read.getKey(), read.getValue());
            int expected = blob.shardCrcs().get(read.getKey().index());
            if (read.getValue().bytes == shardLength && crc != expected) {
                found = true;
                sources.out(read.getKey(), Kind.CORRUPT, String.format("its bytes have crc %08x and the commit says %08x", crc, expected));
            }
        }
        return found;
    }

    private int crcOf(Place place, Read read) {
        CrcSum crc = new CrcSum();
        long offset = 0;
        for (CrcList piece : read.pieces) {
            int length = pieceLength(offset);
            crc.add(blob.blob(), place.index(), offset, piece, length);
            offset += length;
        }
        return crc.value();
    }

    private CompletableFuture<Message> call(Place place, long offset) {
        return calls.begin(place.address(), new OsdRequest.ReadCell(place.disk(), shard(place), offset, pieceLength(offset)));
    }

    private ShardId shard(Place place) { return new ShardId(blob.pg(), blob.blob(), place.index()); }

    /** The bytes unless they are seen to be wrong; then the sources are told. */
    private Optional<Payload> checked(Asked asked, long offset) throws InterruptedException {
        Place place = asked.place();
        Calls.Answer answer;
        try {
            answer = calls.end(asked.call(), () -> call(place, offset));
        } catch (InterruptedException e) {
            asked.forget();
            throw e;
        }
        switch (answer) {
            case Calls.Answer.Nothing(String why) -> sources.out(place, Kind.UNREACHABLE, why);
            case Calls.Answer.Said(OsdResponse.CellData cell) -> {
                if (good(place, offset, cell)) {
                    return Optional.of(cell.payload());
                }
                cell.payload().release();
            }
            case Calls.Answer.Said(OsdResponse.Refused(Reason reason, String message)) -> refused(place, reason, message);
            case Calls.Answer.Said(OsdResponse other) -> {
                other.payload().release();
                sources.out(place, Kind.UNREACHABLE, "it answered " + other.getClass().getSimpleName());
            }
        }
        return Optional.empty();
    }

    private void refused(Place place, Reason reason, String message) {
        sources.out(place, reason == Reason.CORRUPT ? Kind.CORRUPT : reason == Reason.ABSENT ? Kind.ABSENT : Kind.UNREACHABLE, message);
        // A bad sector of a disk that has failed is told by that state.
        if (reason == Reason.CORRUPT || reason == Reason.DISK_FAILED || reason == Reason.DISK_FULL) {
            sources.goodInParts(place);
        }
    }

    private boolean good(Place place, long offset, OsdResponse.CellData cell) {
        int length = pieceLength(offset);
        if (cell.payload().length() != length) {
            sources.out(place, Kind.CORRUPT, cell.payload().length() + " bytes came instead of " + length + " at " + offset);
            return false;
        }
        CrcList crcs = cell.granuleCrcs();
        OptionalLong wrong = crcs.size() != Crc.granuleCount(length) || (suspicious() && !cell.checkedHere())
                ? Crc.firstWrong(shard(place), offset, cell.payload().bytes(), crcs)
                : OptionalLong.empty();
        if (wrong.isPresent()) {
            refused(place, Reason.CORRUPT, "its bytes at " + wrong.getAsLong() + " do not have the CRCs that came with them");
            return false;
        }
        Read read = reads.computeIfAbsent(place, _ -> new Read());
        if (read.bytes == offset) {
            read.pieces.add(crcs);
            read.bytes += length;
        }
        bytesRead += length;
        return true;
    }
}
