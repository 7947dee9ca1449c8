package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A disk of another OSD, written cell by cell as a gateway does. The last piece is kept back until the bytes are proven. */
final class RemoteTarget implements ShardTarget {
    private record Piece(long offset, CrcList crcs, Payload bytes) {}

    /** A cell on its way; its bytes are kept until the answer, so that it can be sent again. */
    private record Sending(Piece piece, CompletableFuture<Message> call) {}

    private final RebuildBlob blob;
    private final RebuildBlob.Place place;
    private final ShardId shard;
    private final long shardLength;
    private final Calls calls;
    private Optional<Piece> kept = Optional.empty();
    private Optional<Sending> sending = Optional.empty();
    private boolean begun;

    RemoteTarget(RebuildBlob blob, RebuildBlob.Place place, long shardLength, Calls calls) {
        this.blob = blob;
        this.place = place;
        this.shard = new ShardId(blob.pg(), blob.blob(), place.index());
        this.shardLength = shardLength;
        this.calls = calls;
    }

    @Override
    public RebuildBlob.Place place() { return place; }

    @Override
    public Found look() throws RebuildFailed, InterruptedException {
        OsdResponse answer = said(calls.ask(place.address(), new OsdRequest.VerifyShards(place.disk(), List.of(shard))));
        if (!(answer instanceof OsdResponse.Verified(var checks) && checks.size() == 1)) {
            throw failed(answer);
        }
        int crc = blob.shardCrcs().get(place.index());
        return switch (checks.getFirst()) {
            case ShardCheck.Intact(_, long length, int found) -> {
                if (length != shardLength || found != crc) {
                    throw other(shard, length, found, shardLength, crc);
                }
                yield Found.GOOD;
            }
            case ShardCheck.Missing _ -> Found.NOTHING;
            case ShardCheck.Corrupt _ -> Found.DAMAGED;
            case ShardCheck.Unreadable(_, String why) -> throw new RebuildFailed(Reason.DISK_FAILED, why);
        };
    }

    /** Only its own OSD replaces it. */
    private static RebuildFailed other(ShardId shard, long length, int crc, long wantedLength, int wantedCrc) {
        return new RebuildFailed(Reason.DIFFERENT_BYTES,
                String.format(
                        "%s is there intact with %d bytes and crc %08x, and its commit says %d bytes and crc %08x; it is left as it is",
                        shard, length, crc, wantedLength, wantedCrc));
    }

    @Override
    public void begin() {
        abandon();
        begun = true;
    }

    @Override
    public void append(long offset, CrcList granuleCrcs, Payload piece) throws RebuildFailed, InterruptedException {
        Optional<Piece> before = kept;
        kept = Optional.of(new Piece(offset, granuleCrcs, piece));
        if (before.isPresent()) {
            try {
                settle();
            } catch (RebuildFailed | InterruptedException e) {
                before.get().bytes().release();
                throw e;
            }
            sending = Optional.of(new Sending(before.get(), send(before.get(), Optional.empty())));
        }
    }

    /** The call has a reference of its own. */
    private CompletableFuture<Message> send(Piece piece, Optional<OsdRequest.Seal> seal) {
        return calls.begin(place.address(), new OsdRequest.WriteCell(place.disk(), shard, blob.pgEpoch(), shardLength, piece.offset(),
                piece.crcs(), seal, piece.bytes().retain()));
    }

    private void settle() throws RebuildFailed, InterruptedException {
        if (sending.isPresent()) {
            Sending last = sending.get();
            OsdResponse answer = said(calls.end(last.call(), () -> send(last.piece(), Optional.empty())));
            sending = Optional.empty();
            last.piece().bytes().release();
            if (!(answer instanceof OsdResponse.CellReceived)) {
                throw failed(answer);
            }
        }
    }

    @Override
    public void finish(int shardCrc, Bytes manifest) throws RebuildFailed, InterruptedException {
        settle();
        Piece last = kept.orElseThrow();
        Optional<OsdRequest.Seal> seal = Optional.of(new OsdRequest.Seal(shardCrc, manifest));
        OsdResponse answer = said(calls.end(send(last, seal), () -> send(last, seal)));
        if (!(answer instanceof OsdResponse.ShardDurable)) {
            throw failed(answer);
        }
        begun = false;
        last.bytes().release();
        kept = Optional.empty();
    }

    @Override
    public void abandon() {
        kept.ifPresent(piece -> piece.bytes().release());
        sending.ifPresent(last -> last.piece().bytes().release());
        if (begun && kept.isPresent()) {
            CompletableFuture<Message> _ = calls.begin(place.address(), new OsdRequest.AbandonShard(place.disk(), shard));
        }
        kept = Optional.empty();
        sending = Optional.empty();
        begun = false;
    }

    private static OsdResponse said(Calls.Answer answer) throws RebuildFailed {
        return switch (answer) {
            case Calls.Answer.Said(OsdResponse response) -> response;
            case Calls.Answer.Nothing(String why) -> throw new RebuildFailed(Reason.DISK_FAILED, "the target's OSD did not answer: " + why);
        };
    }

    private static RebuildFailed failed(OsdResponse answer) {
        answer.payload().release();
        return answer instanceof OsdResponse.Refused(Reason reason, String message)
                ? new RebuildFailed(reason, message)
                : new RebuildFailed(Reason.BAD_SEQUENCE, "the target answered " + answer.getClass().getSimpleName());
    }
}
