package io.objectio.osd.store;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.ShardTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The shards of a disk as its index has them, and whether their files are there. Called on threads that may wait for the disk. */
final class Inventory {
    private final StoreParts parts;
    private final StoreGate gate;
    private final ShardTable table;
    private final BooleanSupplier present;

    Inventory(StoreParts parts, StoreGate gate, BooleanSupplier present) {
        this.parts = parts;
        this.gate = gate;
        this.table = parts.log().table();
        this.present = present;
    }

    List<ShardEntry> page(Optional<ShardId> after, int limit, boolean lookAtFiles) throws DiskIoException, IndexException {
        List<ShardEntry> entries = new ArrayList<>();
        for (Map.Entry<ShardId, IndexEntry> row : table.list(after, limit)) {
            if (gate.closed()) {
                throw new NotListedException("the store is closed");
            }
            IndexEntry entry = row.getValue();
            entries.add(new ShardEntry(row.getKey(), entry.dataLength(), entry.shardCrc(), entry.segment(), entry.offset(),
                    !entry.live() || isSegmentGone(row.getKey(), entry)
                            || (lookAtFiles && entry.kind() == IndexEntry.Kind.LARGE && isFileGone(row.getKey(), entry))));
        }
        return entries;
    }

    /** Compaction may have moved it since the page was read. */
    private boolean isSegmentGone(ShardId shard, IndexEntry entry) throws IndexException {
        return !parts.log().hasSegment(entry.segment()) && table.find(shard).filter(now -> now.segment() == entry.segment()).isPresent();
    }

    private boolean isFileGone(ShardId shard, IndexEntry entry) throws DiskIoException, IndexException {
        try {
            if (parts.io().identify(parts.layout().largeFile(shard, entry.fileNumber())).isPresent()) {
                return false;
            }
        } catch (DiskIoException e) {
            parts.health().readFailed(e);
            if (e.kind() != DiskIoException.Kind.FAILED || parts.health().condition().failed()) {
                throw e;
            }
            // One rotten inode is one lost shard, and must not hide all behind it.
            parts.errors().countOnce(shard, entry, entry.shardCrc(), 0, "cannot be looked at: " + e.getMessage());
        }
        if (!present.getAsBoolean()) {
            throw new DiskIoException(DiskIoException.Kind.NOT_FOUND, "look at", parts.layout().root(), "the disk's directory is gone");
        }
        // One that was deleted since the page was read is no damage.
        return table.find(shard).filter(now -> now.fileNumber() == entry.fileNumber()).isPresent();
    }
}
