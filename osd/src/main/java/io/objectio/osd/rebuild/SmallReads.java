package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Bytes;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardPart;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.rpc.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Small shards of many blobs, read with one call to each source; all calls are under way at once. Holds their memory until closed. One thread. */
final class SmallReads implements AutoCloseable {
    /** What an answer has room for. */
    private static final long CALL_BYTES = OsdRequest.MAX_READ_BYTES;
    /** A shard takes the blocks of the disk that it touches, with its head. */
    private static final long BLOCKS_MORE_BYTES = 8 << 10;

    private record Call(Place place, List<SmallBlob> blobs) {

        CompletableFuture<Message> begin(Calls calls) {
            return calls.begin(place.address(),
                    new OsdRequest.ReadShards(place.disk(), blobs.stream().map(blob -> blob.shard(place)).toList()));
        }
    }

    private final List<OsdResponse.ShardsData> answers = new ArrayList<>();
    private boolean allAnswered = true;

    private SmallReads() {}

    /** As many blobs each as one answer of a source has room for. */
    static List<List<SmallBlob>> portions(List<SmallBlob> blobs) {
        List<List<SmallBlob>> portions = new ArrayList<>();
        long room = 0;
        for (SmallBlob blob : blobs) {
            long bytes = blob.shardLength() + BLOCKS_MORE_BYTES;
            if (room < bytes || portions.getLast().size() == OsdRequest.MAX_READ_SHARDS) {
                portions.add(new ArrayList<>());
                room = CALL_BYTES;
            }
            portions.getLast().add(blob);
            room -= bytes;
        }
        return portions;
    }

    /** Asks the sources of one of the {@link #portions}, waits, and tells each blob what came. */
    static SmallReads of(Calls calls, List<SmallBlob> blobs)
            throws InterruptedException {
        SmallReads reads = new SmallReads();
        boolean complete = false;
        List<Call> asked = calls(blobs);
        List<CompletableFuture<Message>> running = new ArrayList<>(
                asked.stream().map(call -> call.begin(calls)).toList());
        try {
            for (Call call : asked) {
                reads.take(call, calls.end(running.getFirst(), () -> call.begin(calls)));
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

    private static List<Call> calls(List<SmallBlob> blobs) {
        Map<Place, Call> calls = new LinkedHashMap<>();
        int first = 0;
        for (int end = 1; end <= blobs.size(); end++) {
            List<Place> sources = blobs.get(first).sources();
            if (end == blobs.size() || !blobs.get(end).sources().equals(sources)) {
                for (Place place : sources) {
                    calls.computeIfAbsent(place, source -> new Call(source, new ArrayList<>())).blobs().addAll(blobs.subList(first, end));
                }
                first = end;
            }
        }
        return List.copyOf(calls.values());
    }

    private void take(Call call, Calls.Answer answer) {
        if (!(answer instanceof Calls.Answer.Said(OsdResponse response))) {
            allAnswered = false;
            return;
        }
        if (!(response instanceof OsdResponse.ShardsData data) || data.parts().size() != call.blobs.size()) {
            response.payload().release();
            return;
        }
        answers.add(data);
        ByteBuffer bytes = data.data().bytes();
        for (int i = 0; i < call.blobs.size(); i++) {
            if (data.parts().get(i) instanceof ShardPart.Found(int at, int length, int crc, _, Bytes manifest)
                    && at >= 0 && length >= 0 && at <= bytes.limit() - length) {
                call.blobs.get(i).came(call.place,
                        new SmallBlob.Shard(bytes.slice(at, length), crc, manifest));
            }
        }
    }

    boolean allAnswered() { return allAnswered; }

    @Override
    public void close() {
        answers.forEach(answer -> answer.data().release());
        answers.clear();
    }
}
