package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.osd.service.Reasons;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardHead;
import io.objectio.osd.store.ShardVerification;
import io.objectio.osd.store.ShardWrite;
import io.objectio.osd.store.WriteOpening;
import io.objectio.osd.store.WriteResult;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.OsdResponse.Refused;
import io.objectio.protocol.osd.RebuildBlob;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** A disk of this OSD. */
final class LocalTarget implements ShardTarget {
    private final DiskStore store;
    private final RebuildBlob.Place place;
    private final ShardHead head;
    private final int crc;
    private final Calls calls;
    private Optional<ShardWrite> open = Optional.empty();
    private Optional<CompletableFuture<WriteResult>> appending = Optional.empty();

    LocalTarget(DiskStore store, RebuildBlob blob, RebuildBlob.Place place, long shardLength, Calls calls) {
        this.store = store;
        this.place = place;
        this.head = new ShardHead(new ShardId(blob.pg(), blob.blob(), place.index()), blob.scheme(), shardLength, Bytes.empty());
        this.crc = blob.shardCrcs().get(place.index());
        this.calls = calls;
    }

    @Override
    public RebuildBlob.Place place() { return place; }

    @Override
    public Found look() throws RebuildFailed, InterruptedException {
        return switch (await(() -> store.verify(head.shard()), ShardVerification.Busy.class)) {
            // No part of other bytes is good; they stay until the proven ones take their place.
            case ShardVerification.Intact(_, long length, int found) ->
                length == head.length() && found == crc ? Found.GOOD : Found.NOTHING;
            case ShardVerification.Absent _ -> Found.NOTHING;
            case ShardVerification.Corrupt _ -> Found.DAMAGED;
            case ShardVerification.Unavailable(_, var state, var cause) -> throw failed(Reasons.unavailable(state, cause));
            case ShardVerification.Busy _ -> throw new RebuildFailed(Reason.BUSY, "the disk's read queue is full");
        };
    }

    @Override
    public void begin() throws RebuildFailed, InterruptedException {
        abandon();
        for (int tries = 0;; tries++) {
            switch (store.openShardWriteInBackground(this, head)) {
                case WriteOpening.Opened(ShardWrite write) -> {
                    open = Optional.of(write);
                    return;
                }
                case WriteOpening.Refused(WriteResult why) -> {
                    if (!(why instanceof WriteResult.Busy) || !Calls.patient(tries)) {
                        throw failed(Reasons.of(why));
                    }
                    calls.pause(tries);
                }
            }
        }
    }

    @Override
    public void append(long offset, CrcList granuleCrcs, Payload piece) throws RebuildFailed, InterruptedException {
        boolean handedOver = false;
        try {
            settle();
            handedOver = true;
            appending = Optional.of(open.orElseThrow().append(granuleCrcs, piece));
        } finally {
            if (!handedOver) {
                piece.release();
            }
        }
    }

    /** Until the last piece is off our hands. */
    private void settle() throws RebuildFailed, InterruptedException {
        if (appending.isPresent()) {
            WriteResult result = get(appending.get());
            appending = Optional.empty();
            if (!(result instanceof WriteResult.Taken)) {
                throw failed(Reasons.of(result));
            }
        }
    }

    @Override
    public void finish(int shardCrc, Bytes manifest) throws RebuildFailed, InterruptedException {
        settle();
        ShardWrite write = open.orElseThrow();
        open = Optional.empty();
        WriteResult result = get(write.finish(shardCrc, manifest));
        if (!(result instanceof WriteResult.Stored)) {
            throw failed(Reasons.of(result));
        }
    }

    @Override
    public void abandon() {
        open.ifPresent(ShardWrite::abandon);
        open = Optional.empty();
        appending = Optional.empty();
    }

    private <T> T await(Supplier<CompletableFuture<T>> work, Class<? extends T> busy) throws InterruptedException {
        for (int tries = 0;; tries++) {
            T result = get(work.get());
            if (!busy.isInstance(result) || !Calls.patient(tries)) {
                return result;
            }
            calls.pause(tries);
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a disk's store failed unexpectedly", e);
        }
    }

    private static RebuildFailed failed(OsdResponse why) {
        return why instanceof Refused(Reason reason, String message)
                ? new RebuildFailed(reason, message)
                : new RebuildFailed(Reason.BAD_SEQUENCE, "unexpected outcome of a write: " + why);
    }
}
