package io.objectio.osd.store;

import io.objectio.common.id.ShardId;
import io.objectio.osd.index.IndexEntry;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts a disk's errors and keeps the last text for the status. A damaged shard is one error and one line of the log, though clients, the scrub and its repair
 * each read it. Threads: any.
 */
final class ErrorLog {
    private static final Logger log = LoggerFactory.getLogger(ErrorLog.class);
    /** Of more damaged shards than this the older ones may count again. */
    private static final int REMEMBERED = 4096;

    /** sequence: the shard has another one when it was written anew. */
    private record Damaged(ShardId shard, long sequence) {}

    private final String disk;
    private final AtomicLong count = new AtomicLong();
    private final SequencedSet<Damaged> known = new LinkedHashSet<>();
    private volatile Optional<String> last = Optional.empty();

    ErrorLog(String disk) { this.disk = disk; }

    void count(String text) {
        count.incrementAndGet();
        last = Optional.of(text);
    }

    /** Counts it as {@link #countOnce} does, and gives the answer that says so. */
    ShardLookup.Corrupt corrupt(ShardId shard, IndexEntry entry, int actual, String what) {
        countOnce(shard, entry, entry.shardCrc(), actual, what);
        return new ShardLookup.Corrupt(shard, entry.shardCrc(), actual, what);
    }

    void countOnce(ShardId shard, IndexEntry entry, int expected, int actual, String what) {
        if (!isNew(new Damaged(shard, entry.sequence()))) {
            return;
        }
        count("shard " + shard + " corrupt: " + what);
        log.warn("shard corrupt disk={} shard={} expectedCrc={} actualCrc={} what={}", disk, shard, String.format("%08x", expected),
                String.format("%08x", actual), what);
    }

    private synchronized boolean isNew(Damaged damaged) {
        boolean added = known.add(damaged);
        if (known.size() > REMEMBERED) {
            known.removeFirst();
        }
        return added;
    }

    long count() { return count.get(); }

    Optional<String> last() { return last; }
}
