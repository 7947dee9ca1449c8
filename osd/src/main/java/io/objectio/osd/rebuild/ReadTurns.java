package io.objectio.osd.rebuild;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The blobs of one call read in turn, one piece's worth at a time. So the number of calls, which the repair manager lowers when clients wait, says how much
 * stands in the disks' queues in front of them. Threads: any; nothing waits.
 */
final class ReadTurns {
    private record Waiting(long bytes, Supplier<CompletableFuture<Void>> read) {}

    private final long roomBytes;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long readingBytes;
    private boolean open;

    /** roomBytes: of the shards that are read at the same time; a longer one is read alone. */
    ReadTurns(long roomBytes) {
        this.roomBytes = roomBytes;
    }

    /** read: hands the work to another thread when its turn has come, and says when it reads no more. */
    synchronized void add(long shardBytes, Supplier<CompletableFuture<Void>> read) {
        waiting.add(new Waiting(shardBytes, read));
        admit();
    }

    /** From now on nobody waits for a turn. */
    synchronized void open() {
        open = true;
        admit();
    }

    private void admit() {
        while (!waiting.isEmpty() && (open || readingBytes == 0 || readingBytes + waiting.element().bytes() <= roomBytes)) {
            Waiting next = waiting.remove();
            readingBytes += next.bytes();
            CompletableFuture<Void> _ = next.read().get().whenComplete((_, _) -> ended(next.bytes()));
        }
    }

    private synchronized void ended(long bytes) {
        readingBytes -= bytes;
        admit();
    }
}
