package io.objectio.gateway.write;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.codec.ErasureCodecs;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.ShardId;
import io.objectio.gateway.stripe.Stripe;
import io.objectio.gateway.stripe.StripeMemory;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBlob.Place;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * One reading of a blob that is not committed yet, which makes shards of it: k cells of each stripe, every granule checked. No shard is sealed unless it has the CRC that
 * was taken of the client's bytes. One stripe of memory at a time; waits on the caller's thread.
 */
final class MendPass {
    private final MendCalls calls;
    private final ErasureCodec codec;
    private final PgRow pg;
    private final WrittenBlob blob;
    private final Bytes manifest;
    private final StripeLayout layout;
    /** In the order in which they are asked; those that meta counts out may still be read. */
    private final List<Place> sources;

    MendPass(MendCalls calls, ErasureCodecs codecs, PgRow pg, Demand.Mend mend, Bytes manifest) {
        this.calls = calls;
        this.pg = pg;
        this.blob = mend.blob();
        this.manifest = manifest;
        this.layout = new StripeLayout(pg.scheme().k(), pg.scheme().m(), blob.length(), pg.scheme().cellBytes());
        this.codec = codecs.codec(layout.k(), layout.m());
        this.sources = new ArrayList<>(blob.durable());
        sources.sort(Comparator.comparing(place -> mend.wanted().contains(place.index())));
    }

    /**
     * Returns why targets did not take their shards; those of all others are durable. patient: with silent targets.
     *
     * @throws WriteUnavailableException if the blob cannot be read
     */
    Map<Place, String> write(List<Place> targets, StripeMemory memory, boolean patient)
            throws WriteUnavailableException, InterruptedException {
        Map<Place, String> failures = new LinkedHashMap<>();
        CRC32C[] crcs = Stream.generate(CRC32C::new).limit(pg.slots().size()).toArray(CRC32C[]::new);
        List<Place> going = new ArrayList<>(targets);
        List<Place> unsealed = new ArrayList<>(targets);
        try {
            for (int number = 0; number < layout.stripeCount() && !going.isEmpty(); number++) {
                Stripe stripe = take(memory, number);
                try {
                    long offset = layout.cellOffset(number);
                    boolean last = number == layout.stripeCount() - 1;
                    decode(stripe, read(stripe, offset), going);
                    going.forEach(target -> crcs[target.index()].update(stripe.cell(target.index())));
                    if (last) {
                        prove(going, crcs);
                    }
                    failures.putAll(
                            calls.ask(going, target -> cell(target, stripe, offset, last), (_, answer) -> untaken(answer, last), patient));
                    going.removeAll(failures.keySet());
                } finally {
                    stripe.release();
                }
            }
            unsealed.removeAll(going);
        } finally {
            unsealed.forEach(target -> calls.osds().abandon(target.disk(), shard(target), calls.limits().cellDeadline()));
        }
        return failures;
    }

    private Stripe take(StripeMemory memory, int number) throws WriteUnavailableException, InterruptedException {
        try {
            return memory.take(layout.cellLength(number), pg.slots().size(), calls.limits().cellDeadline().toMillis());
        } catch (TimeoutException e) {
            throw new WriteUnavailableException("no memory to mend a blob: " + e.getMessage(), e);
        }
    }

    /** Fills k cells and says which. A source that fails is the last one from then on. */
    private List<Integer> read(Stripe stripe, long offset) throws WriteUnavailableException, InterruptedException {
        List<Integer> present = new ArrayList<>();
        List<Place> unasked = new ArrayList<>(sources);
        Map<Place, String> failures = new LinkedHashMap<>();
        while (present.size() < layout.k()) {
            if (present.size() + unasked.size() < layout.k()) {
                throw new WriteUnavailableException(
                        "fewer than " + layout.k() + " shards of " + blob.blob() + " can be read to mend it" + MendCalls.text(failures));
            }
            List<Place> next = unasked.subList(0, layout.k() - present.size());
            failures.putAll(calls.ask(next, source -> new OsdRequest.ReadCell(source.disk(), shard(source), offset, stripe.cellBytes()),
                    (source, answer) -> fill(stripe.cell(source.index()), answer, shard(source), offset), true));
            next.stream().filter(source -> !failures.containsKey(source)).forEach(source -> present.add(source.index()));
            next.clear();
        }
        sources.sort(Comparator.comparing(failures::containsKey));
        return present.stream().sorted().toList();
    }

    private static Optional<String> fill(ByteBuffer cell, Message answer, ShardId shard, long offset) {
        if (!(answer instanceof OsdResponse.CellData data) || data.payload().length() != cell.remaining()) {
            return Optional.of(answer + " instead of " + cell.remaining() + " bytes");
        }
        cell.duplicate().put(data.payload().bytes().duplicate());
        return data.granuleCrcs().equals(CrcList.of(Crc.granules(shard, offset, cell)))
                ? Optional.empty()
                : Optional.of("damaged on the way");
    }

    private void decode(Stripe stripe, List<Integer> present, List<Place> targets) {
        int[] wanted = targets.stream().mapToInt(Place::index).filter(index -> !present.contains(index)).sorted().toArray();
        if (wanted.length == 0) {
            return;
        }
        try {
            codec.reconstruct(present.stream().mapToInt(Integer::intValue).toArray(),
                    present.stream().map(stripe::cell).toArray(ByteBuffer[]::new), wanted,
                    Arrays.stream(wanted).mapToObj(stripe::cell).toArray(ByteBuffer[]::new), stripe.cellBytes());
        } catch (CodecException e) {
            throw new IllegalStateException("decoding from " + present + " failed", e);
        }
    }

    private void prove(List<Place> targets, CRC32C[] crcs) throws WriteUnavailableException {
        for (Place target : targets) {
            int found = (int) crcs[target.index()].getValue();
            int expected = blob.shardCrcs().get(target.index());
            if (found != expected) {
                throw new WriteUnavailableException(
                        "shard %s was rebuilt to CRC %x instead of %x".formatted(shard(target), found, expected));
            }
        }
    }

    private OsdRequest cell(Place target, Stripe stripe, long offset, boolean last) {
        int index = target.index();
        OsdRequest.Seal seal = new OsdRequest.Seal(blob.shardCrcs().get(index), index <= layout.m() ? manifest : Bytes.empty());
        return new OsdRequest.WriteCell(target.disk(), shard(target), pg.epoch(), layout.shardLength(), offset,
                stripe.crcs(blob.blob(), index, offset),
                last ? Optional.of(seal) : Optional.empty(), stripe.lend(index));
    }

    /** A disk that has the shard already may say so early; only its word on the seal counts. */
    private static Optional<String> untaken(Message answer, boolean sealed) {
        boolean taken = answer instanceof OsdResponse.ShardDurable || (!sealed && answer instanceof OsdResponse.CellReceived);
        return taken ? Optional.empty() : Optional.of("it answered " + answer);
    }

    private ShardId shard(Place place) { return new ShardId(blob.pg(), blob.blob(), place.index()); }
}
