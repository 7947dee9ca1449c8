package io.objectio.gateway.read;

import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Reads a stripe of which too few cells are good as a whole. Damage spoils one granule, and the code works on the same granule of each shard: so the stripe is read
 * granule by granule, each from whichever k shards have it. On the caller's thread, which waits here.
 */
final class StripeSalvage {
    private StripeSalvage() {}

    /**
     * The job's wanted cells in order, as {@link StripeRead#take} gives them.
     *
     * @throws ReadUnavailableException fewer than k shards have one of the granules
     */
    static List<ReadCell> read(ShardedObjectReader.Parts parts, StripeRead.Job job, List<List<StripeReadMachine.Source>> sources)
            throws ReadUnavailableException, InterruptedException {
        Map<Integer, ByteBuffer> cells = new TreeMap<>();
        job.wanted().forEach((index, range) -> cells.put(index, ByteBuffer.allocateDirect(range.length())));
        for (int from = 0; cells.values().stream().anyMatch(ByteBuffer::hasRemaining); from += Crc.GRANULE_BYTES) {
            StripeRead.Job granule = job.within(new CellRange(from, from + Crc.GRANULE_BYTES));
            if (granule.wanted().isEmpty()) {
                continue;
            }
            StripeRead read = new StripeRead(parts, granule, sources);
            read.start(true);
            for (ReadCell part : read.take()) {
                try (Payload bytes = part.bytes()) {
                    Objects.requireNonNull(cells.get(part.index())).put(bytes.bytes());
                }
            }
        }
        return cells.entrySet().stream().map(cell -> new ReadCell(cell.getKey(), job.offset(cell.getKey()),
                CountedPayload.unpooled(cell.getValue().flip()), CrcList.empty())).toList();
    }
}
