package io.objectio.meta.store;

import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * A range of one family. An iterator that ends for an error is an error, never the end of the range.
 *
 * <p>RocksDB knows where the range ends: otherwise it looks for the next row behind it, past all rows that were deleted meanwhile. After a disk with
 * 15,000 shards had been swept, each of the thousands of short ranges of one command cost milliseconds, and metadata stood still.
 */
final class RocksCursor implements RowCursor {
    private final RocksRowStore store;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator iterator;
    private final byte[] from;
    private boolean valid;

    RocksCursor(RocksRowStore store, Family family, ReadOptions options, byte[] from, byte[] end) {
        this.store = store;
        this.from = from.clone();
        this.end = new Slice(end);
        this.options = new ReadOptions(options).setIterateUpperBound(this.end);
        this.iterator = store.database().newIterator(store.handle(family), this.options);
        iterator.seek(from);
        check();
    }

    @Override
    public boolean valid() { return valid; }

    @Override
    public byte[] key() {
        requireValid();
        return iterator.key();
    }

    @Override
    public byte[] value() {
        requireValid();
        return iterator.value();
    }

    @Override
    public void next() {
        requireValid();
        iterator.next();
        check();
    }

    @Override
    public void seek(byte[] key) {
        iterator.seek(Arrays.compareUnsigned(key, from) < 0 ? from : key);
        check();
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        end.close();
    }

    private void requireValid() {
        if (!valid()) {
            throw new IllegalStateException("the cursor is at the end of its range");
        }
    }

    private void check() {
        valid = iterator.isValid();
        if (!valid) {
            try {
                iterator.status();
            } catch (RocksDBException e) {
                throw store.failure("scanning", e);
            }
        }
    }
}
