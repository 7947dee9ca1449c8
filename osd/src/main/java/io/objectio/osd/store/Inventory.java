package io.objectio.osd.store;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.ShardLog;
import io.objectio.osd.segment.ShardTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The shards of a disk as its index has them, and whether their files are there. Called on threads that may wait for the disk. */
final class Inventory {
    private final DiskIo io;
    private final DiskLayout layout;
    private final ShardLog log;
    private final ShardTable table;
    private final BooleanSupplier present;

    Inventory(DiskIo io, DiskLayout layout, ShardLog log, BooleanSupplier present) {
        this.io = io;
        this.layout = layout;
        this.log = log;
        this.table = log.table();
        this.present = present;
    }

    List<ShardEntry> page(Optional<ShardId> after, int limit) throws DiskIoException, IndexException {
        List<ShardEntry> entries = new ArrayList<>();
        for (Map.Entry<ShardId, IndexEntry> row : table.list(after, limit)) {
            IndexEntry entry = row.getValue();
            entries.add(new ShardEntry(row.getKey(), entry.dataLength(), entry.shardCrc(),
                    !entry.live() || isFileGone(row.getKey(), entry)));
        }
        return entries;
    }

    private boolean isFileGone(ShardId shard, IndexEntry entry) throws DiskIoException, IndexException {
        if (!log.hasSegment(entry.segment())) {
            // Compaction may have moved it since the page was read.
            return table.find(shard).filter(now -> now.segment() == entry.segment()).isPresent();
        }
        if (entry.kind() != IndexEntry.Kind.LARGE || io.identify(layout.largeFile(shard, entry.fileNumber())).isPresent()) {
            return false;
        }
        if (!present.getAsBoolean()) {
            throw new DiskIoException(DiskIoException.Kind.NOT_FOUND, "look at", layout.root(), "the disk's directory is gone");
        }
        // One that was deleted since the page was read is no damage.
        return table.find(shard).filter(now -> now.fileNumber() == entry.fileNumber()).isPresent();
    }
}
