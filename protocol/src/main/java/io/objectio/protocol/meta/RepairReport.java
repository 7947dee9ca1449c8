package io.objectio.protocol.meta;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import java.util.List;
import java.util.Optional;

/** What repair managers tell the leader. */
public final class RepairReport {
    private RepairReport() {}

    /**
     * Sums since the worker's start, so that a repeated, late or lost report changes nothing.
     *
     * @param run      names the worker's start: another one begins at zero
     * @param shards   rebuilt or copied, durable and told to meta
     * @param objects  (blob, owner) pairs that lack nothing any more
     * @param inFlight (blob, owner) pairs being worked on now
     * @param pace     why it goes as fast as it goes, for people
     */
    public record Figures(long run, long shards, long objects, long bytesRead, long bytesWritten, long unrepairable, int inFlight,
            List<DiskWork> disks, String pace, Brakes brakes) {
        public Figures { disks = List.copyOf(disks); }
    }

    /**
     * What keeps a worker from going as fast as the disks could, which its rates do not show.
     *
     * @param bytesPerSecond the most that it may write now, by an operator's word and its configuration; 0: no limit
     * @param restedNanos    of pauses between calls for the sake of clients, since its start
     */
    public record Brakes(long bytesPerSecond, long restedNanos) {
        public static final Brakes NONE = new Brakes(0, 0);
    }

    /** What one disk received since the worker's start. */
    public record DiskWork(DiskId disk, long shards, long bytes) {}

    /**
     * A lease that the worker is done with.
     *
     * @param progress false: nothing could be done now, wait before the next try
     * @param cause    why there was none; empty otherwise
     * @param shards   of Check tasks: what became of each doubted shard
     */
    public record Ended(long lease, boolean progress, String cause, List<Shard> shards) {
        /** The cause of a task that was given back unfinished, also to be planned anew. Part of the protocol; a leader that does not know it takes it for a failed try. */
        public static final String RECALLED = "repair was paused, or its limit lowered";

        public Ended { shards = List.copyOf(shards); }

        /** Nothing has failed: what is left may be leased again at once. */
        public boolean recalled() { return cause.equals(RECALLED); }
    }

    /**
     * One doubted shard.
     *
     * @param sources indexes that it was rebuilt from; itself alone where it was copied; empty where it was good
     * @param disk    where it is now, if it is anywhere
     * @param problem why it is not good; empty: it is
     * @param lasting it is not good and cannot be made good from what is there: it was read and is damaged, or no disk that is away would help
     */
    public record Shard(PgId pg, BlobId blob, int index, List<Integer> sources, Optional<DiskId> disk, String problem, boolean lasting) {
        public Shard {
            sources = List.copyOf(sources);
            if (lasting && problem.isEmpty()) {
                throw new IllegalArgumentException("a good shard has no lasting problem: " + blob + " " + index);
            }
        }

        public ShardId id() { return new ShardId(pg, blob, index); }

        public boolean good() { return problem.isEmpty(); }
    }
}
