package io.objectio.meta.store;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDBException;

/** For tests that must know a store's tables. */
public final class Compaction {
    private Compaction() {}

    /** Of a closed store: leaves no table that RocksDB would write once more by itself, at some start that lasts long enough. */
    public static void finish(Path folder) throws IOException, RocksDBException {
        try (RocksMemory memory = new RocksMemory(64L << 20);
                RocksRowStore store = RocksRowStore.open(folder, memory);
                CompactRangeOptions all = new CompactRangeOptions()) {
            all.setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);
            for (Family family : Family.values()) {
                store.database().compactRange(store.handle(family), null, null, all);
            }
        }
    }
}
