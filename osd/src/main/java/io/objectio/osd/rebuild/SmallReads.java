package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardPart;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.rpc.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/** Small shards of many blobs, read with as few calls as hold them; all calls are under way at once. Holds their memory until closed. One thread. */
final class SmallReads implements AutoCloseable {
    /** What an answer has room for. */
    private static final long CALL_BYTES = OsdRequest.MAX_READ_BYTES;
    /** A shard takes the blocks of the disk that it touches, with its head. */
    private static final long BLOCKS_MORE_BYTES = 8 << 10;

    /** What came of a shard; the bytes are valid until the reads are closed. checked: they have their granules' CRCs. */
    record Shard(ByteBuffer bytes, boolean checked, int shardCrc, CrcList granuleCrcs, Bytes manifest) {}

    private record Key(ShardId shard, Place place) {}

    private record Call(List<Key> keys, OsdRequest.ReadShards request, String address) {}

    private final Map<Key, Shard> found = new HashMap<>();
    private final List<OsdResponse.ShardsData> answers = new ArrayList<>();

    private SmallReads() {}

    /** Asks for everything and waits for it. What cannot be had is not found afterwards. */
    static SmallReads of(Calls calls, Map<RebuildBlob, List<Place>> reading, ToLongFunction<RebuildBlob> shardLength)
            throws InterruptedException {
        SmallReads reads = new SmallReads();
        boolean complete = false;
        List<Call> asked = calls(reading, shardLength);
        List<CompletableFuture<Message>> running = new ArrayList<>(
                asked.stream().map(call -> calls.begin(call.address(), call.request())).toList());
        try {
            for (Call call : asked) {
                reads.take(call, calls.end(running.getFirst(), () -> calls.begin(call.address(), call.request())));
                running.removeFirst();
            }
            complete = true;
            return reads;
        } finally {
            if (!complete) {
                reads.close();
                running.forEach(call -> {
                    CompletableFuture<Void> _ = call.thenAccept(message -> message.payload().release());
                });
            }
        }
    }

    private static List<Call> calls(Map<RebuildBlob, List<Place>> reading, ToLongFunction<RebuildBlob> shardLength) {
        Map<Place, List<Key>> open = new LinkedHashMap<>();
        Map<Place, Long> bytes = new HashMap<>();
        List<Call> calls = new ArrayList<>();
        reading.forEach((blob, places) -> {
            long length = shardLength.applyAsLong(blob) + BLOCKS_MORE_BYTES;
            for (Place place : places) {
                Place disk = new Place(0, place.disk(), place.address());
                List<Key> keys = open.computeIfAbsent(disk, _ -> new ArrayList<>());
                if (!keys.isEmpty() && (keys.size() >= OsdRequest.MAX_READ_SHARDS || bytes.getOrDefault(disk, 0L) + length > CALL_BYTES)) {
                    calls.add(call(disk, keys));
                    keys.clear();
                    bytes.remove(disk);
                }
                keys.add(new Key(new ShardId(blob.pg(), blob.blob(), place.index()), place));
                bytes.merge(disk, length, Long::sum);
            }
        });
        open.forEach((disk, keys) -> calls.add(call(disk, keys)));
        return calls;
    }

    private static Call call(Place disk, List<Key> keys) {
        return new Call(List.copyOf(keys), new OsdRequest.ReadShards(disk.disk(), keys.stream().map(Key::shard).toList()), disk.address());
    }

    private void take(Call call, Calls.Answer answer) {
        if (!(answer instanceof Calls.Answer.Said(OsdResponse response))) {
            return;
        }
        if (!(response instanceof OsdResponse.ShardsData data) || data.parts().size() != call.keys().size()) {
            response.payload().release();
            return;
        }
        answers.add(data);
        ByteBuffer bytes = data.data().bytes();
        for (int i = 0; i < call.keys().size(); i++) {
            if (data.parts().get(i) instanceof ShardPart.Found(int at, int length, int crc, CrcList granules, Bytes manifest)
                    && at >= 0 && length >= 0 && at <= bytes.limit() - length) {
                found.put(call.keys().get(i), new Shard(bytes.slice(at, length), data.checkedHere(), crc, granules, manifest));
            }
        }
    }

    Optional<Shard> find(ShardId shard, Place place) { return Optional.ofNullable(found.get(new Key(shard, place))); }

    @Override
    public void close() {
        found.clear();
        answers.forEach(answer -> answer.data().release());
        answers.clear();
    }
}
