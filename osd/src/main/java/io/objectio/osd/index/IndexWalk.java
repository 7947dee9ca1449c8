package io.objectio.osd.index;

import io.objectio.common.id.ShardId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** Finds many rows with one iterator: a rebuild asks for one blob after the other, and the step to the next row is cheaper than a search. One thread. */
final class IndexWalk {
    /** Sorts behind every key. */
    private static final byte[] END = behindAll();

    private final RocksIterator iterator;
    /** No row lies between these: the key that was asked for last, and the iterator's. */
    private byte[] asked = END;
    private byte[] at = END;

    private IndexWalk(RocksIterator iterator) { this.iterator = iterator; }

    /** The entry of each, in the order given, which may be any. */
    static List<Optional<IndexEntry>> find(RocksDB db, ColumnFamilyHandle family, List<ShardId> shards) throws RocksDBException {
        byte[][] keys = new byte[shards.size()][];
        byte[] highest = {};
        for (int i = 0; i < keys.length; i++) {
            keys[i] = IndexKeys.key(shards.get(i));
            highest = Arrays.compareUnsigned(keys[i], highest) > 0 ? keys[i] : highest;
        }
        // Without a bound RocksDB would look for the next row past all that were deleted, as on a disk that came back and was swept.
        try (Slice behind = new Slice(Arrays.copyOf(highest, highest.length + 1));
                ReadOptions options = new ReadOptions().setIterateUpperBound(behind);
                RocksIterator iterator = db.newIterator(family, options)) {
            IndexWalk walk = new IndexWalk(iterator);
            List<Optional<IndexEntry>> entries = new ArrayList<>(keys.length);
            for (byte[] key : keys) {
                entries.add(walk.find(key));
            }
            return entries;
        }
    }

    private Optional<IndexEntry> find(byte[] key) throws RocksDBException {
        if (Arrays.compareUnsigned(at, key) < 0) {
            iterator.next();
            moved();
        }
        if (Arrays.compareUnsigned(at, key) < 0 || Arrays.compareUnsigned(key, asked) < 0) {
            iterator.seek(key);
            moved();
        }
        asked = key;
        return Arrays.equals(at, key) ? Optional.of(IndexKeys.entry(iterator.value())) : Optional.empty();
    }

    private void moved() throws RocksDBException {
        if (iterator.isValid()) {
            at = iterator.key();
        } else {
            iterator.status();
            at = END;
        }
    }

    private static byte[] behindAll() {
        byte[] key = new byte[IndexKeys.KEY_BYTES + 1];
        Arrays.fill(key, (byte) 0xff);
        return key;
    }
}
