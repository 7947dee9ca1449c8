package io.objectio.osd.store;

import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.segment.LogConfig;
import java.time.Duration;

/**
 * Bounds of one disk's store.
 *
 * @param readThreads        platform threads that read; 4 keep an SSD busy, and a hung one costs a quarter
 * @param maxQueuedReads     reads that wait for them; more are answered Busy at once. 256 is 16 ms of an ordinary SSD
 * @param fileThreads        threads that write and sync files of large shards; 8, so that writes go on during syncs, and syncs share a flush
 * @param maxQueuedCells     cells of large shards that wait in memory: 256 of 256 KiB are 64 MiB
 * @param maxOpenWrites      shards in the making at once, of all connections; 1,024 are more than a gateway has streams
 * @param reservePercent     of the file system that new shards may not use: room for compaction, tombstones and the index
 * @param maxReserveBytes    the same in bytes, for large disks, where 5 % would be wasted
 * @param failures           what makes the disk FAILED
 * @param checkpointRecords  and checkpointBytes and checkpointInterval: what starts a checkpoint, whichever comes first. They bound replay:
 *                           256 MiB or 100,000 records are about a second
 * @param maxTableEntries    changes in memory that are not in the index yet, before the writer waits until the index takes them. A checkpoint alone
 *                           never gets there: the index has a second write buffer for some 40,000 rows, and only behind that the table fills.
 *                           65,536 are about 20 MiB a disk; one that takes nothing for longer is slower than its log, or hangs
 * @param compactionBytesPerSecond that compaction reads and writes: a tenth of a SATA SSD, enough to empty a 256 MiB segment in ten seconds
 * @param maxCachedHeads     heads (CRC lists) of large shards kept for readers, a few KiB each
 */
public record DiskStoreConfig(LogConfig log, int readThreads, int maxQueuedReads, int fileThreads, int maxQueuedCells, int maxOpenWrites,
        int reservePercent, long maxReserveBytes, FailureLimits failures, int checkpointRecords, long checkpointBytes,
        Duration checkpointInterval, int maxTableEntries, long compactionBytesPerSecond, int maxCachedHeads) {
    public static final DiskStoreConfig DEFAULT = new DiskStoreConfig(LogConfig.DEFAULT, 4, 256, 8, 256, 1024, 5, 8L << 30,
            FailureLimits.DEFAULT, 100_000, 256L << 20, Duration.ofMinutes(5), 65_536, 48L << 20, 256);

    public DiskStoreConfig {
        if (readThreads < 1 || fileThreads < 1 || maxQueuedReads < 1 || maxQueuedCells < 1 || maxOpenWrites < 1 || checkpointRecords < 1
                || compactionBytesPerSecond < 1) {
            throw new IllegalArgumentException("a bound of the disk store is below 1");
        }
        if (reservePercent < 0 || reservePercent > 50) {
            throw new IllegalArgumentException("a reserve of " + reservePercent + " % is outside 0..50");
        }
    }

    public DiskStoreConfig withLog(LogConfig other) {
        return new DiskStoreConfig(other, readThreads, maxQueuedReads, fileThreads, maxQueuedCells, maxOpenWrites, reservePercent,
                maxReserveBytes, failures, checkpointRecords, checkpointBytes, checkpointInterval, maxTableEntries,
                compactionBytesPerSecond, maxCachedHeads);
    }

    public DiskStoreConfig withFailures(FailureLimits other) {
        return new DiskStoreConfig(log, readThreads, maxQueuedReads, fileThreads, maxQueuedCells, maxOpenWrites, reservePercent,
                maxReserveBytes, other, checkpointRecords, checkpointBytes, checkpointInterval, maxTableEntries,
                compactionBytesPerSecond, maxCachedHeads);
    }
}
