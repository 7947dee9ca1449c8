package io.objectio.standalone;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.disk.SwitchedDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import io.objectio.osd.rebuild.RebuildMemory;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.osd.store.ReadMemory;
import io.objectio.osd.store.SpaceLedger;

/** What all OSDs of the process share: memory of indexes and reads, and the ledger of space promised on each device. */
final class OsdMemory implements AutoCloseable {
    /** For all RocksDB indexes of the process together (DESIGN 5). */
    private static final long INDEX_BYTES = 64L << 20;

    /** What clients' reads may hold: 75 stripes of 1 MiB. */
    static final long CLIENT_READ_BYTES = 80L << 20;
    /** The same with two more of four cells for reads whose disks are late, and what rebuilds and scrubs hold at most. */
    private static final long READ_BYTES = CLIENT_READ_BYTES * 3 / 2 + RebuildMemory.STANDARD_BYTES;

    private final IndexMemory indexes = new IndexMemory(INDEX_BYTES);
    /** For drills; whoever tries standalone may try what a broken disk does. */
    private final SwitchedDiskIo disks = new SwitchedDiskIo(new FileDiskIo());
    private final DiskStoreOpener opener;

    OsdMemory(Clock clock, Ticker ticker, RandomSource random) {
        this.opener = new DiskStoreOpener(disks, directory -> new RocksShardIndex(directory, indexes), clock, ticker, random,
                new ReadMemory(READ_BYTES), new SpaceLedger());
    }

    DiskStoreOpener opener() { return opener; }

    /** What all files of the disks pass through. */
    SwitchedDiskIo switches() { return disks; }

    @Override
    public void close() { indexes.close(); }
}
