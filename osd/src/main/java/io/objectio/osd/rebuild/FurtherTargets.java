package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.rpc.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Small shards of blobs that lost several, on their way to other disks than the one of the request: a call each, all under way at once. What does not
 * come to its end is not placed, and said nothing of. Closed after the last of them was asked for. One thread, which waits here.
 */
final class FurtherTargets implements AutoCloseable {
    private record Sent(ShardId shard, Payload bytes, Supplier<CompletableFuture<Message>> send, CompletableFuture<Message> call) {}

    private final Calls calls;
    private final List<Sent> open = new ArrayList<>();

    FurtherTargets(Calls calls) { this.calls = calls; }

    /** Which of the shards that go elsewhere are not there yet, for certain: a call to each disk. */
    Set<ShardId> missing(List<SmallBlob> blobs) throws InterruptedException {
        Map<Place, List<ShardId>> byDisk = new LinkedHashMap<>();
        for (SmallBlob blob : blobs) {
            List<Place> targets = blob.asked().targets();
            for (Place place : targets.subList(1, targets.size())) {
                byDisk.computeIfAbsent(new Place(0, place.disk(), place.address()), _ -> new ArrayList<>()).add(blob.shard(place));
            }
        }
        Set<ShardId> missing = new HashSet<>();
        for (Map.Entry<Place, List<ShardId>> disk : byDisk.entrySet()) {
            Calls.Answer answer = calls.ask(disk.getKey().address(),
                    new OsdRequest.VerifyShards(disk.getKey().disk(), disk.getValue()));
            if (answer instanceof Calls.Answer.Said(OsdResponse.Verified(var checks))) {
                checks.stream().filter(ShardCheck.Missing.class::isInstance).forEach(check -> missing.add(check.shard()));
            } else if (answer instanceof Calls.Answer.Said(OsdResponse other)) {
                other.payload().release();
            }
        }
        return missing;
    }

    /** Takes the bytes over. */
    void send(RebuildBlob blob, Place place, Bytes manifest, CrcList granules, Payload bytes) {
        ShardId shard = new ShardId(blob.pg(), blob.blob(), place.index());
        OsdRequest.Seal seal = new OsdRequest.Seal(blob.shardCrcs().get(place.index()), manifest);
        // Each call has a reference of its own, so that it can be made again.
        Supplier<CompletableFuture<Message>> send = () -> calls.begin(place.address(), new OsdRequest.WriteCell(place.disk(), shard,
                blob.pgEpoch(), bytes.length(), 0, granules, Optional.of(seal), bytes.retain()));
        open.add(new Sent(shard, bytes, send, send.get()));
    }

    /** Waits for all that were sent; those that are durable. */
    Set<ShardId> durable() throws InterruptedException {
        Set<ShardId> durable = new HashSet<>();
        while (!open.isEmpty()) {
            Sent sent = open.getLast();
            Calls.Answer answer = calls.end(sent.call(), sent.send());
            open.removeLast();
            sent.bytes().release();
            if (answer instanceof Calls.Answer.Said(OsdResponse response)) {
                if (response instanceof OsdResponse.ShardDurable) {
                    durable.add(sent.shard());
                }
                response.payload().release();
            }
        }
        return durable;
    }

    @Override
    public void close() {
        open.forEach(sent -> {
            sent.bytes().release();
            CompletableFuture<Void> _ = sent.call().thenAccept(message -> message.payload().release());
        });
        open.clear();
    }
}
