package io.objectio.meta.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/** What a follower has taken lately. Ratis keeps entries in the heap until they are applied, and a leader sends a long log faster than that. Any thread. */
final class Backlog {
    static final long BYTES = 16 << 20;

    private record Batch(long last, long bytes) {}

    private final Deque<Batch> batches = new ArrayDeque<>();
    private long bytes;

    /** Up to which index it must have applied before it takes more; -1 for none. */
    synchronized long due(long applied) {
        while (!batches.isEmpty() && batches.getFirst().last() <= applied) {
            bytes -= batches.removeFirst().bytes();
        }
        return bytes > BYTES ? batches.getFirst().last() : -1;
    }

    synchronized void add(long last, long length) {
        batches.add(new Batch(last, length));
        bytes += length;
    }
}
