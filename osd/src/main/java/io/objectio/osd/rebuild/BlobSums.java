package io.objectio.osd.rebuild;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Scheduler;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.SumBlob.Run;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Reads whole blobs from k of their shards, a stripe at a time, makes the other shards' cells of them, and sums all of it up. Each cell that is read is
 * proven by its granules' CRCs. On the caller's thread.
 */
final class BlobSums {
    private static final Duration CALL_DEADLINE = Duration.ofSeconds(10);
    private static final Duration MEMORY_PATIENCE = Duration.ofSeconds(30);

    /** CRC-32C of the plain bytes and of each of the k + m shards, and the MD5 of each run. */
    record Sums(int plainCrc, CrcList shardCrcs, List<Bytes> md5s) {}

    /** Reading came to an end that says nothing of the blob: this place did not give its bytes. */
    static final class NotReadable extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Place place;

        NotReadable(Place place, String why) {
            super("shard " + (place.index() + 1) + " on disk " + place.disk() + ": " + why);
            this.place = place;
        }

        Place place() { return place; }
    }

    private record Digests(CRC32C plain, List<CRC32C> shards, List<Run> runs, List<MessageDigest> md5s) {
        Sums sums() {
            return new Sums((int) plain.getValue(), CrcList.of(shards.stream().mapToInt(crc -> (int) crc.getValue()).toArray()),
                    md5s.stream().map(md5 -> Bytes.of(md5.digest())).toList());
        }

        /** Bytes of the blob from there on. */
        void plain(long offset, ByteBuffer bytes) {
            plain.update(bytes.duplicate());
            for (int i = 0; i < runs.size(); i++) {
                long from = Math.max(runs.get(i).offset(), offset);
                long to = Math.min(runs.get(i).offset() + runs.get(i).length(), offset + bytes.remaining());
                if (from < to) {
                    md5s.get(i).update(bytes.slice(bytes.position() + (int) (from - offset), (int) (to - from)));
                }
            }
        }
    }

    private final RebuildMemory memory;
    private final Calls calls;

    BlobSums(RebuildMemory memory, Rpc rpc, Scheduler scheduler) {
        this.memory = memory;
        this.calls = new Calls(rpc, scheduler, CALL_DEADLINE);
    }

    /** places: k of different indexes. */
    Sums sum(ErasureCodec codec, PgId pg, BlobId blob, StripeLayout layout, List<Place> places, List<Run> runs)
            throws InterruptedException, NotReadable, TimeoutException {
        int shards = layout.k() + layout.m();
        Digests digests = new Digests(new CRC32C(), Stream.generate(CRC32C::new).limit(shards).toList(), runs,
                Stream.generate(BlobSums::md5).limit(runs.size()).toList());
        try (RebuildMemory.Lease lease = memory.lease(memory.cost(layout.cellLength(0)) * shards, MEMORY_PATIENCE)) {
            // The scrubs of all disks may wait for the same silent one, whose shards are to be rebuilt just then.
            lease.leavePlace();
            for (int stripe = 0; stripe < layout.stripeCount(); stripe++) {
                stripe(codec, pg, blob, layout, stripe, places, digests, lease);
            }
        }
        return digests.sums();
    }

    private void stripe(ErasureCodec codec, PgId pg, BlobId blob, StripeLayout layout, int stripe, List<Place> places, Digests digests,
            RebuildMemory.Lease lease) throws InterruptedException, NotReadable {
        int length = layout.cellLength(stripe);
        long offset = layout.cellOffset(stripe);
        List<CompletableFuture<Message>> asked = places.stream().map(place -> ask(pg, blob, place, offset, length)).toList();
        List<Payload> read = new ArrayList<>();
        int[] present = places.stream().mapToInt(Place::index).toArray();
        int[] absent = IntStream.range(0, layout.k() + layout.m()).filter(index -> IntStream.of(present).noneMatch(one -> one == index))
                .toArray();
        ByteBuffer[] made = IntStream.of(absent).mapToObj(_ -> lease.take(length)).toArray(ByteBuffer[]::new);
        int received = 0;
        try {
            for (; received < asked.size(); received++) {
                read.add(cell(pg, blob, places.get(received), asked.get(received), offset, length));
            }
            ByteBuffer[] cells = new ByteBuffer[present.length + absent.length];
            codec.reconstruct(present, read.stream().map(Payload::bytes).toArray(ByteBuffer[]::new), absent, made, length);
            for (int i = 0; i < present.length; i++) {
                cells[present[i]] = read.get(i).bytes();
            }
            for (int i = 0; i < absent.length; i++) {
                cells[absent[i]] = made[i];
            }
            for (int index = 0; index < cells.length; index++) {
                ByteBuffer cell = cells[index];
                digests.shards().get(index).update(cell.duplicate());
                if (index < layout.k()) {
                    digests.plain(layout.stripeStart(stripe) + (long) index * length,
                            cell.slice(cell.position(), layout.dataLength(stripe, index)));
                }
            }
        } catch (CodecException e) {
            throw new IllegalStateException("a stripe of " + blob + " could not be made of " + places, e);
        } finally {
            read.forEach(Payload::release);
            asked.stream().skip(received + 1L).forEach(call -> {
                CompletableFuture<Void> _ = call.thenAccept(message -> message.payload().release());
            });
            Stream.of(made).forEach(lease::give);
        }
    }

    private CompletableFuture<Message> ask(PgId pg, BlobId blob, Place place, long offset, int length) {
        return calls.begin(place.address(), new OsdRequest.ReadCell(place.disk(), new ShardId(pg, blob, place.index()), offset, length));
    }

    private Payload cell(PgId pg, BlobId blob, Place place, CompletableFuture<Message> asked, long offset, int length)
            throws InterruptedException, NotReadable {
        switch (calls.end(asked, () -> ask(pg, blob, place, offset, length))) {
            case Calls.Answer.Said(OsdResponse.CellData(_, CrcList crcs, Payload data, var _)) -> {
                OptionalLong wrong = Crc.firstWrong(new ShardId(pg, blob, place.index()), offset, data.bytes(), crcs);
                if (data.length() == length && wrong.isEmpty()) {
                    return data;
                }
                data.release();
                throw new NotReadable(place, "its bytes at " + wrong.orElse(offset) + " do not have their CRCs");
            }
            case Calls.Answer.Said(OsdResponse.Refused(var reason, String message)) -> throw new NotReadable(place, reason + " " + message);
            case Calls.Answer.Said(OsdResponse other) -> {
                other.payload().release();
                throw new NotReadable(place, "it answered " + other.getClass().getSimpleName());
            }
            case Calls.Answer.Nothing(String why) -> throw new NotReadable(place, why);
        }
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }
}
