package io.objectio.osd.disk;

import java.nio.ByteBuffer;

/** An open file of which only that is read which the page cache has: nobody waits for a disk. Threads: any, but none may read when it is closed. */
public interface CachedFile extends AutoCloseable {
    /** Fills the direct buffer from offset on. false: the cache does not have all of it, and what is in the target now means nothing. */
    boolean read(ByteBuffer target, long offset);

    /** Asks that the bytes from..to come into the cache, and says nothing of what comes of it. This alone may wait, for room in the device's queue. */
    void fetch(long from, long to);

    @Override
    void close();
}
