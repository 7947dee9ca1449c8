package io.objectio.osd.index;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Places of shards by id, with the replay position they reach up to. After a crash it is as it was after some batch: at least the last one
 * before the last {@link #flush}, and never half of one. Reads: any thread. Writes and flush: one thread each at a time.
 */
public interface ShardIndex extends AutoCloseable {
    /** Opens the index in a directory, an empty one included. */
    @FunctionalInterface
    interface Opener {
        ShardIndex open(Path directory) throws IndexException;
    }

    /**
     * Makes it this disk's, before anything is written. An index finds its files by their paths, so one that was open while two disks changed places may have
     * written itself onto the other one.
     *
     * @throws IndexException if it is another disk's: nothing that it says holds here
     */
    void claim(DiskId disk) throws IndexException;

    Optional<IndexEntry> find(ShardId shard) throws IndexException;

    /** As {@link #find} for each, and cheaper where they are neighbours in rising order. */
    List<Optional<IndexEntry>> findAll(List<ShardId> shards) throws IndexException;

    void write(IndexBatch batch) throws IndexException;

    /** Returns when everything written before is on stable storage. */
    void flush() throws IndexException;

    /** Gives back what deleted rows still take in the index's files, which are written anew: minutes on a large disk. Any thread, one at a time. */
    void reclaim() throws IndexException;

    /** Makes {@link #reclaim} return soon, now and from now on. Any thread. */
    void stopReclaiming();

    /** Of the last batch written; START in a new index. */
    ReplayPosition position();

    IndexTotals totals();

    /** Rows with ids greater than after, in order, at most limit. */
    List<Map.Entry<ShardId, IndexEntry>> list(Optional<ShardId> after, int limit) throws IndexException;

    /** The last failure that showed it {@link IndexException#damaged}; may be asked after {@link #close}, too. */
    Optional<IndexException> damage();

    /** Waits for calls that are under way; later ones fail. */
    @Override
    void close();
}
