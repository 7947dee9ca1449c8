package io.objectio.meta.command;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A change of the state: from outside, or the leader's own. Applying one never depends on anything but the state, the command and its time. */
public sealed interface Command {
    /** Something that a gateway, an OSD or an admin asked for. */
    record Outside(Mutation mutation) implements Command {}

    /**
     * What only the leader puts in the log. Each names the value that it continues from and does nothing (answer Done) where the state has another:
     * two leaders, or one that repeats itself, cannot do a thing twice.
     */
    sealed interface LeaderCommand extends Command {}

    /** The first command of a cluster. Does nothing if the state has one. generation is at least 1. */
    record InitCluster(ClusterId cluster, int generation) implements LeaderCommand {}

    /** Heard of again, or not heard of for the heartbeat timeout. Does nothing unless the row says from. */
    record SetOsdState(OsdId osd, OsdState from, OsdState to) implements LeaderCommand {}

    /**
     * New placement groups as {@code PgPlanner} chose them, numbered from firstNumber on in this generation. Does nothing unless firstNumber is the
     * next one of the state.
     */
    record CreatePgs(long firstNumber, List<PgRow> pgs) implements LeaderCommand {
        public CreatePgs { pgs = List.copyOf(pgs); }
    }

    /** Groups have become full, or have room again; at most {@value #MAX_PGS}. May be repeated. */
    record MarkFull(boolean full, List<PgId> pgs) implements LeaderCommand {
        public static final int MAX_PGS = 500;

        public MarkFull { pgs = List.copyOf(pgs); }
    }

    /** The lease of the session ran out. Does nothing if it ended before. */
    record EndSession(SessionId session) implements LeaderCommand {}

    /**
     * The next step of a task that is too large for one command (answers of an ended session, an aborted upload, a large deleted object): see
     * {@code MetaReader.tasks}. Does nothing unless the task's row has exactly this cursor.
     */
    record ContinueTask(Bytes task, Bytes cursor) implements LeaderCommand {}

    /** What operators say of repair, and how far their passes are. Refused STALE unless the state has the version before this one. */
    record SetRepair(RepairSettings settings) implements LeaderCommand {}

    /** What workers found of damaged shards that nobody can make again: those that are, and those that are so no more. May be repeated. */
    record KeepDamaged(List<DamagedShard> found, List<ShardId> mended) implements LeaderCommand {
        public KeepDamaged {
            found = List.copyOf(found);
            mended = List.copyOf(mended);
        }
    }

    /** The leader's open findings, for who leads next: those that have come, and those that are done with. May be repeated. */
    record KeepFindings(List<Finding> open, List<ShardId> settled) implements LeaderCommand {
        public KeepFindings {
            open = List.copyOf(open);
            settled = List.copyOf(settled);
        }
    }

    /** problem: why it cannot be made again, for people. */
    record DamagedShard(ShardId shard, Optional<DiskId> disk, String problem) {}

    /** A slot at rest on from begins to move to a known disk that the group does not name. Does nothing unless slot and epoch of the group are so. */
    record BeginMove(PgId pg, int slot, DiskId from, DiskId to, Epoch pgEpoch) implements LeaderCommand {}

    /**
     * A slot that moves to from, which is lost or leaving, moves to another disk, from the beginning. Does nothing unless slot and epoch are so, nor
     * while from is there and the previous disk is not: from has the only good copies of what is settled then.
     */
    record RetargetMove(PgId pg, int slot, DiskId from, DiskId to, Epoch pgEpoch) implements LeaderCommand {}

    /**
     * The move is done. Does nothing unless slot and epoch are so, the current disk is there, and every blob of the group is behind the cursor or has an exception row for the
     * slot, which is looked up in the rows themselves.
     */
    record EndMove(PgId pg, int slot, DiskId current, DiskId previous, Epoch pgEpoch) implements LeaderCommand {}

    /** The previous disk is back and compared: the slot is there again. Does nothing unless slot and epoch are so and that disk is not FAILED. */
    record CancelMove(PgId pg, int slot, DiskId current, DiskId previous, Epoch pgEpoch) implements LeaderCommand {}

    /**
     * Blobs that are garbage since the named times, for at least the window, are given up for good: their shards may be deleted. Does nothing for a
     * blob that is anything else by now, and leaves to a later one what does not fit. Refused while removal is stopped.
     */
    record CondemnBlobs(Duration window, List<GarbageBlob> blobs) implements LeaderCommand {
        public CondemnBlobs { blobs = List.copyOf(blobs); }
    }

    /** A blob without owner since then. */
    record GarbageBlob(PgId pg, BlobId blob, Instant since) {}

    /** Removes the rows of uploads that are DONE since the named times, for at least so long. Does nothing for one that is anything else by now. */
    record ExpireUploads(Duration age, List<DoneUpload> uploads) implements LeaderCommand {
        public ExpireUploads { uploads = List.copyOf(uploads); }
    }

    /** An upload that was completed then. */
    record DoneUpload(BucketId bucket, ObjectKey key, String uploadId, Instant completed) {}

    /**
     * Shards on a disk that nothing needs are given up, each if it still is so, and all of them or none: none if they would pass the cap together with
     * what went of that disk in the last 24 hours. Refused while removal is stopped.
     */
    record CondemnOrphans(DiskId disk, Incarnation incarnation, long capBytes, List<Orphan> shards) implements LeaderCommand {
        public CondemnOrphans { shards = List.copyOf(shards); }
    }

    /** A shard on a disk and its length there. */
    record Orphan(ShardId shard, long bytes) {}

    /**
     * An operator has a disk emptied, or calls that off. Refused with NO_SUCH_DISK in another life of the disk.
     *
     * @param shards that are to be moved, for the progress
     */
    record DrainDisk(DiskId disk, Incarnation incarnation, boolean draining, long shards) implements LeaderCommand {}

    /** Takes a disk out of the cluster for good. Refused while a group or a shard is there; nothing if it is out. */
    record RemoveDisk(DiskId disk, Incarnation incarnation) implements LeaderCommand {}

    /** The same of an OSD that has no disks any more. */
    record RemoveOsd(OsdId osd) implements LeaderCommand {}

    /** Which good shards are to be moved. Does nothing unless the state has the version before this one. */
    record SetRebalance(RebalancePlan plan) implements LeaderCommand {}

    /**
     * Commands may have been lost: ids are given out in the next generation from here on, so that none is given twice, and nothing is removed until an
     * operator says so. Does nothing in another generation.
     */
    record BeginGeneration(int before) implements LeaderCommand {}

    /**
     * Objects that only the disks know, each with the blobs that it names: a commit was lost with the metadata that had it. All that share a blob come together, as
     * nobody looks for the others once the blob has a row. Answer: Each. Refused unless removal is stopped, as their shards may be gone then.
     *
     * @param groups  of their blobs, that were lost too
     * @param objects CommitObject, or MoveExtent for one whose bytes were only written anew
     * @param written of each of them, or of none: the time that its version gets, so that a later run can tell which of two is newer
     */
    record AdoptObjects(List<PgRow> groups, List<Mutation.OfBody> objects, List<Instant> written) implements LeaderCommand {
        /** With the time of the command. */
        public AdoptObjects(List<PgRow> groups, List<Mutation.OfBody> objects) {
            this(groups, objects, List.of());
        }

        public AdoptObjects {
            groups = List.copyOf(groups);
            objects = List.copyOf(objects);
            written = List.copyOf(written);
            if (!written.isEmpty() && written.size() != objects.size()) {
                throw new IllegalArgumentException(written.size() + " times for " + objects.size() + " objects");
            }
            if (!objects.stream().allMatch(one -> one instanceof Mutation.CommitObject || one instanceof Mutation.MoveExtent)) {
                throw new IllegalArgumentException("only objects and their extents are taken in");
            }
        }
    }

    /** Nothing is removed until {@link ResumeRemoval}. reason: for people, not empty; where removal is stopped already, the first one stays. */
    record StopRemoval(String reason) implements LeaderCommand {}

    /** An operator lets removal go on that was stopped. Does nothing in another generation. */
    record ResumeRemoval(int generation) implements LeaderCommand {}
}
