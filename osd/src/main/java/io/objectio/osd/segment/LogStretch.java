package io.objectio.osd.segment;

/** What came of checking a piece of the log. */
public sealed interface LogStretch {
    /**
     * Nothing is wrong up to next; it may be where the stretch began.
     *
     * @param shards    the small ones in it that the index names, of shardBytes together
     * @param readBytes with heads, padding and dead records
     */
    record Sound(LogCursor next, int shards, long shardBytes, long readBytes) implements LogStretch {}

    /** Any shard of this segment may be damaged, or none: each has to be verified. */
    record Doubtful(String why) implements LogStretch {}

    /** The disk cannot be asked now. */
    record Later() implements LogStretch {}

    /** No segment is left. */
    record End() implements LogStretch {}
}
