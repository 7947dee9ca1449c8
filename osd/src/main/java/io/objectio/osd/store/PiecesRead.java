package io.objectio.osd.store;

import io.objectio.osd.index.IndexEntry;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Which pieces of large shards were read a short while ago. Most large objects are read once, and their bytes only push others out of the page cache; one that is
 * read again is to be found there from then on. Any thread.
 */
final class PiecesRead {
    /** A cell. A shard has 64 of them at most, as a blob has 64 MiB; pieces of a longer one would share their marks. */
    static final int PIECE_BYTES = 256 << 10;

    private final Map<IndexEntry, Long> marks;

    /** shards: so many are remembered, the last ones read. */
    PiecesRead(int shards) {
        this.marks = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<IndexEntry, Long> eldest) { return size() > shards; }
        };
    }

    /** Is the piece at this offset read for the first time that is remembered? It is remembered from now on. */
    synchronized boolean first(IndexEntry entry, long offset) {
        long mark = 1L << (offset / PIECE_BYTES);
        long before = marks.getOrDefault(entry, 0L);
        marks.put(entry, before | mark);
        return (before & mark) == 0;
    }

    /** Where the pieces begin that were read in a row up to the one at this offset. */
    synchronized long rowFrom(IndexEntry entry, long offset) {
        long read = marks.getOrDefault(entry, 0L);
        long from = offset;
        while (from >= PIECE_BYTES && (read & 1L << (from / PIECE_BYTES - 1)) != 0) {
            from -= PIECE_BYTES;
        }
        return from;
    }
}
