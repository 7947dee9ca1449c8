package io.objectio.osd.store;

import io.objectio.common.buffer.BufferRegion;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Where the cells of small shards wait for the last one, for all disks of a process. A slow client holds its part for as long as it likes, so nobody ever waits
 * for this (decision 0036). Threads: any.
 */
final class GatherMemory {
    /** All shards of 32 objects of 2 MiB. */
    static final int BYTES = 96 << 20;

    private static final BufferRegion REGION = new BufferRegion(BYTES);

    private final Semaphore free = new Semaphore(BYTES);

    /** So many bytes for the caller to fill and to release; empty if there is no room now. */
    Optional<Payload> take(int bytes) {
        if (!free.tryAcquire(BufferRegion.capacity(bytes))) {
            return Optional.empty();
        }
        ByteBuffer buffer = REGION.take(bytes);
        return Optional.of(new CountedPayload(buffer.slice(0, bytes), () -> {
            REGION.give(buffer);
            free.release(BufferRegion.capacity(bytes));
        }));
    }
}
