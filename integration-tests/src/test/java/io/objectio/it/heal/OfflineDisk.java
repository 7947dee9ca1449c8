package io.objectio.it.heal;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.DiskStoreConfig;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.osd.store.ReadMemory;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardLookup;
import io.objectio.osd.store.ShardPut;
import io.objectio.osd.store.ShardRead;
import io.objectio.osd.store.Shards;
import io.objectio.osd.store.SpaceLedger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A disk of a store that is stopped, opened by itself: to plant in it what no store would write. */
final class OfflineDisk implements AutoCloseable {
    private final IndexMemory memory = new IndexMemory(8 << 20);
    private final DiskStore store;

    OfflineDisk(Path directory, ClusterId cluster) throws DiskRefused {
        this.store = new DiskStoreOpener(new FileDiskIo(), path -> new RocksShardIndex(path, memory), Clock.system(), Ticker.system(),
                RandomSource.secure(), ReadMemory.standard(), new SpaceLedger())
                .open(directory, cluster, DiskStoreConfig.DEFAULT, (before, after, cause) -> {});
    }

    DiskStore store() { return store; }

    List<ShardId> shards() { return store.list(Optional.empty(), 10_000, true).join().stream().map(ShardEntry::shard).toList(); }

    /** Deletes a small shard; what is returned writes it again, to any disk. */
    ShardPut takeOut(ShardId shard) {
        ShardLookup.Present record = (ShardLookup.Present) store.describe(shard).join();
        ShardRead.Intact read = (ShardRead.Intact) store.read(shard, 0, (int) record.head().length()).join();
        ByteBuffer copy = ByteBuffer.allocateDirect(read.bytes().length()).put(read.bytes().bytes()).flip();
        read.bytes().release();
        store.delete(List.of(shard)).join();
        return new ShardPut(record.head(), record.granuleCrcs(), record.shardCrc(), Shards.payload(copy));
    }

    @Override
    public void close() {
        store.close();
        memory.close();
    }
}
