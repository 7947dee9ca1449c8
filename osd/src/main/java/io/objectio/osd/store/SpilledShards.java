package io.objectio.osd.store;

import io.objectio.common.buffer.BufferPool;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIoException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;

/**
 * Brings small shards back into memory whose cells were gathered in a file, as {@link GatherMemory} had no room. Of one disk, on its file threads: they wait here
 * for its own log, and never for a client.
 */
final class SpilledShards {
    /** Two groups of the log. */
    private static final int AT_ONCE = 8;
    /** A disk that takes so long has been given up by then. */
    private static final long PATIENCE_MILLIS = 60_000;

    private final BufferPool buffers = new BufferPool("spilled shards", DiskStore.LARGE_SHARD_BYTES, AT_ONCE);

    /** The caller's to release. The file was never synced, so only the CRC tells whether the system has lost some of it. */
    Payload read(Path path, DiskFile file, int length, int shardCrc) throws DiskIoException, InterruptedException, TimeoutException {
        ByteBuffer buffer = buffers.take(PATIENCE_MILLIS);
        try (Payload whole = new CountedPayload(buffer.slice(0, length), () -> buffers.give(buffer))) {
            if (file.read(whole.bytes(), 0) < length || Crc.of(whole.bytes()) != shardCrc) {
                throw new DiskIoException(DiskIoException.Kind.FAILED, "read back", path, "it has other bytes than were written");
            }
            return whole.retain();
        }
    }
}
