package io.objectio.osd.store;

import io.objectio.osd.disk.CachedFile;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.segment.SegmentReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Brings the next cells of a client's shard into the page cache with the same seek, where {@link ReadAheadChoice} says that it pays. Nothing is checked and nothing
 * fails here: both are for the read that follows. Called on the read threads of one disk.
 */
final class ReadAhead {
    /** Takes a hard disk about as long as a seek, and is its share of a part of 8 MiB. */
    static final int WINDOW_BYTES = 2 << 20;

    private final DiskIo io;

    ReadAhead(DiskIo io) { this.io = io; }

    /** All of a small shard. */
    void ofRecord(Path segment, IndexEntry entry) {
        io.openCached(segment).ifPresent(file -> {
            try (file) {
                fetch(file, entry.offset(), entry.offset() + SegmentReader.headLength(entry) + entry.dataLength());
            }
        });
    }

    /**
     * For a cell of a large shard: the rest of its window, unless it is the first of a row, which may be all that is wanted.
     *
     * @param rowFrom as {@link PiecesRead#rowFrom}; the threads of those cells may come here later
     * @return whether the cell was there already, and is in target now. Read the usual way, it would make a slow disk look quick
     */
    boolean ofFile(Path path, long rowFrom, long offset, ByteBuffer target) {
        long window = offset - offset % WINDOW_BYTES;
        return io.openCached(path).filter(file -> {
            try (file) {
                fetch(file, Math.max(window, rowFrom), rowFrom < offset ? window + WINDOW_BYTES : offset + target.remaining());
                return file.read(target, offset);
            }
        }).isPresent();
    }

    /** Two that ask for the same pages at once take them from each other, and make dozens of short requests. */
    private synchronized void fetch(CachedFile file, long from, long to) {
        file.fetch(from, to);
    }
}
