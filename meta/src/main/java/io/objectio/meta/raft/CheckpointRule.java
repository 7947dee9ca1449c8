package io.objectio.meta.raft;

import java.time.Duration;

/**
 * When a member takes a checkpoint. That drops the log before it and an older checkpoint, so a leader puts it off for a follower that still needs them: or one whose
 * snapshot is on its way for longer than two checkpoints would never arrive (decision 0030). Pure.
 *
 * @param entries   applied since the last checkpoint
 * @param age       of the last checkpoint
 * @param logBytes  of all segments
 * @param freeBytes on their disk
 * @param heapBytes that the process may have
 */
record CheckpointRule(long entries, Duration age, long logBytes, long freeBytes, long heapBytes) {
    private static final long ENTRIES = 100_000;
    private static final long LOG_BYTES = 128L << 20;
    private static final Duration AGE = Duration.ofHours(1);
    private static final Duration PUT_OFF_AT_MOST = Duration.ofDays(1);
    /** Ratis keeps about so much in the heap for each entry of its log. */
    private static final long HEAP_PER_ENTRY = 200;

    boolean due() { return entries >= ENTRIES || logBytes > LOG_BYTES || age.compareTo(AGE) > 0; }

    /** The log may take a quarter of the heap, and half of the space that it has. */
    boolean mayWait() {
        return entries * HEAP_PER_ENTRY < heapBytes / 4 && logBytes < freeBytes && age.compareTo(PUT_OFF_AT_MOST) < 0;
    }
}
