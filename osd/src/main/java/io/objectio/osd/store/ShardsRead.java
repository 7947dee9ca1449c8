package io.objectio.osd.store;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import java.util.List;
import java.util.Optional;

/**
 * Whole small shards in one piece of memory.
 *
 * @param parts one for each shard in the order asked; empty: it is not among the bytes, and a read of it alone says why
 * @param bytes belongs to the receiver, who releases it
 */
public record ShardsRead(List<Optional<Part>> parts, Payload bytes) {
    /** Length bytes at at, as the disk gave them; the rest is from a head that had its CRC. */
    public record Part(int at, int length, int shardCrc, CrcList granuleCrcs, Bytes manifest) {}

    public ShardsRead { parts = List.copyOf(parts); }

    static ShardsRead nothing(int shards) {
        return new ShardsRead(java.util.Collections.nCopies(shards, Optional.empty()), Payload.empty());
    }
}
