package io.objectio.protocol.admin;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Responses to the CLI. Failures come as {@code MetaResponse.Failed}. Unknown numbers are empty, never zero. */
public sealed interface AdminResponse extends Message {
    record OsdsAre(List<Osd> osds) implements AdminResponse {
        public OsdsAre { osds = List.copyOf(osds); }
    }

    /** lastSeenMillis: how long ago the last heartbeat came; empty if this leader has heard none. objects: shards on its disks. */
    record Osd(OsdId id, String address, OsdState state, int disks, Optional<Long> objects, Optional<Long> lastSeenMillis) {}

    record DisksAre(List<Disk> disks) implements AdminResponse {
        public DisksAre { disks = List.copyOf(disks); }
    }

    record Disk(DiskId id, OsdId osd, String path, DiskState state, Optional<Long> usedBytes, Optional<Long> capacityBytes,
            Optional<Long> objects,
            long errors, String errorText, DiskPace pace) {}

    /** syncing: nodes that get a snapshot or are being taken in; the latter are no members yet. */
    record MetaStatus(Optional<String> leader, long term, long committed, List<Member> members,
            List<String> syncing) implements AdminResponse {
        public MetaStatus {
            members = List.copyOf(members);
            syncing = List.copyOf(syncing);
        }

        /** While nobody syncs. */
        public MetaStatus(Optional<String> leader, long term, long committed, List<Member> members) {
            this(leader, term, committed, members, List.of());
        }
    }

    /**
     * behind: entries that it lacks; empty for the leader. lastSeenMillis: empty when it is in touch. damage: of its files; diverged: how its state differs
     * from the others'. Both are for people; it may be healthy all the same, and then counts for a majority.
     */
    record Member(String name, boolean leader, boolean healthy, long logIndex, Optional<Long> behind, Optional<Long> lastSeenMillis,
            Optional<String> damage, Optional<String> diverged) {
        /** One that is not known to be damaged or diverged. */
        public Member(String name, boolean leader, boolean healthy, long logIndex, Optional<Long> behind, Optional<Long> lastSeenMillis) {
            this(name, leader, healthy, logIndex, behind, lastSeenMillis, Optional.empty(), Optional.empty());
        }
    }

    /**
     * missing.get(n): blobs (as owners count them) with n shards missing, n = 0..m; lost: with fewer than k good. removalStopped: why nothing is
     * removed; empty where removal goes on. noRepairManager: the leader has heard of none for a while.
     * exposed: objects that have all shards, and more than m in one failure domain though the disks allow better. freeBytes: of the
     * file systems of those disks that have said so lately.
     */
    record ClusterStatus(String cluster, List<Osd> osds, List<Disk> disks, MetaStatus meta, int placementGroups, int writableGroups,
            int degradedGroups, long buckets, long objects, long bytes, List<Long> missing, long lost, boolean repairPaused,
            Optional<String> removalStopped, boolean noRepairManager, Crowding crowding, long exposed,
            Map<DiskId, Long> freeBytes, Alarms alarms) implements AdminResponse {
        public ClusterStatus {
            freeBytes = Map.copyOf(freeBytes);
            osds = List.copyOf(osds);
            disks = List.copyOf(disks);
            missing = List.copyOf(missing);
        }
    }

    /**
     * Groups whose shards could stand further apart now.
     *
     * @param crowded   those that wait for a rebalance
     * @param displaced those that an outage or a drain has crowded: they are spread without one, or are on their way
     */
    record Crowding(int crowded, int displaced) {
        public static final Crowding NONE = new Crowding(0, 0);
    }

    /**
     * What is amiss beside disks and shards.
     *
     * @param silent     OSDs that are UP and do not answer at their address, or have not been heard of for half the time after which they are DOWN
     * @param noGateway  none has a session, and they have had the time to find this leader
     * @param wrongBlobs that a scrub found to be other than they were committed, on the disks that answered
     * @param orphans    why shards that nobody owns are not removed
     * @param notices    of the last seconds, by the names of their nodes; a CannotCall names only OSDs that answer the leader, and one at least
     */
    record Alarms(List<OsdId> silent, boolean noGateway, long wrongBlobs, Optional<String> orphans, List<Noticed> notices) {
        public static final Alarms NONE = new Alarms(List.of(), false, 0, Optional.empty(), List.of());

        public Alarms {
            silent = List.copyOf(silent);
            notices = List.copyOf(notices);
        }
    }

    /** What a node has told the leader. */
    record Noticed(RpcPeer.Role role, String node, MetaRequest.Notice notice) {}

    /** One entry for each shard of each blob of a slice of the object, in order of blob, then index. next: empty at its end. */
    record ObjectVerified(String bucket, String key, long size, int k, int m, List<VerifiedShard> shards,
            Optional<ObjectCursor> next) implements AdminResponse {
        public ObjectVerified { shards = List.copyOf(shards); }
    }

    /** The byte form is the ordinal: append only. */
    enum ShardHealth {
        OK, CORRUPT, MISSING, UNREACHABLE
    }

    /** blob counts from 0 in the order of the object's bytes; index from 0; disk and osd where the shard should be. */
    record VerifiedShard(int blob, int index, ShardHealth health, int expectedCrc, int actualCrc, String osd, String disk, String detail) {
        /** Whether it can be relied on. One that is OK and has a detail was read, but from a disk that has FAILED. */
        public boolean sound() {
            return health == ShardHealth.OK && detail.isEmpty();
        }
    }

    /**
     * The counts are of this page alone; the CLI adds them up. done: no further page. problems are for people, at most 100 a page.
     *
     * @param blobsTotal   of the store; in the first page only
     * @param missing      shards that the metadata has on a disk that lacks them
     * @param unreferenced shards on disks that no row names and that no open session may still name
     */
    record VerifiedPage(String cursor, boolean done, long blobsTotal, long blobs, long shards, long corrupt, long missing, long unreachable,
            long unrecoverable,
            long unreferenced, List<String> problems) implements AdminResponse {
        public VerifiedPage { problems = List.copyOf(problems); }
    }

    record UserIs(Account account) implements AdminResponse {}

    record UsersAre(List<User> users) implements AdminResponse {
        public UsersAre { users = List.copyOf(users); }
    }

    record User(String name, AccountId id, Account.Policy policy, String accessKey) {}

    /**
     * What giving a disk up means, and whether it was done.
     *
     * @param before         blobs (as owners count them) by missing shards as it is now, and as it would be (after)
     * @param lostBefore     with fewer than k good shards; lostAfter likewise
     * @param groups         placement groups that use the disk
     * @param groupsReadOnly how many of all groups could not be written to any more
     * @param refusal        why it was not done; empty if nothing speaks against it
     */
    record DiskFailPlan(Disk disk, List<Long> before, long lostBefore, List<Long> after, long lostAfter, int groups, int groupsReadOnly,
            int groupsInAll, String refusal, boolean done) implements AdminResponse {
        public DiskFailPlan {
            before = List.copyOf(before);
            after = List.copyOf(after);
        }
    }

    /** What disk-init or disk-add would do, or has done. steps and refusal are for people; refusal is empty if nothing speaks against it. */
    record DiskChangePlan(OsdId osd, String path, List<String> steps, String refusal, boolean done) implements AdminResponse {
        public DiskChangePlan { steps = List.copyOf(steps); }
    }

    /** Answers to {@link AdminRequest.OfRepair}. */
    sealed interface OfRepair extends AdminResponse {}

    /**
     * Objects here are (blob, owner) pairs: an object of 80 blobs counts 80.
     *
     * @param queue          those that lack shards and can be rebuilt, from the rows and the disks' states
     * @param inFlight       of them, being worked on now
     * @param completed      made whole since the present leader began or the queue was last empty, whichever is later
     * @param etaSeconds     by the rate of the last minute; empty where there is nothing to do or no rate yet
     * @param reason         why it goes as fast as it goes, for people
     * @param missing        missing.get(n): objects with n shards missing, n = 0..m
     * @param lost           objects with fewer than k good shards
     * @param waiting        groups with a lost slot that has no new disk yet, because its time has not come or there is none
     * @param findings       doubted shards that wait to be looked at
     * @param bytesPerSecond shards written in the last seconds
     * @param disks          disks that received shards in the last seconds
     */
    record RepairStatus(boolean paused, long throttleBytesPerSecond, long queue, long inFlight, long completed, Optional<Long> etaSeconds,
            String reason, List<Long> missing, long lost, int movingSlots, int waiting, long misplaced, long findings, int workers,
            long bytesPerSecond, long shardsPerSecond, List<DiskRate> disks, List<RepairPass> passes) implements OfRepair {
        public RepairStatus {
            missing = List.copyOf(missing);
            disks = List.copyOf(disks);
            passes = List.copyOf(passes);
        }
    }

    record DiskRate(DiskId disk, OsdId osd, String path, long bytesPerSecond, long shardsPerSecond) {}

    /**
     * A pass that somebody started.
     *
     * @param scope    for people
     * @param blobs    read
     * @param repaired shards
     * @param unread   blobs with a shard that could neither be read nor be made again, because a disk or OSD was away
     */
    record RepairPass(long number, String scope, long blobs, long repaired, long unread, boolean done) {}

    /** The byte form is the ordinal: append only. */
    enum RepairState {
        /** Waits for its turn. */
        QUEUED,
        /** A worker has it. */
        ACTIVE,
        /** No disk can take the shards; or the last try failed, and it is tried again after a while. */
        WAITING,
        /** Fewer than k good shards are known. */
        UNREPAIRABLE
    }

    /** after: for the next page; empty: there is none. */
    record RepairsAre(List<Repair> repairs, String after) implements OfRepair {
        public RepairsAre { repairs = List.copyOf(repairs); }
    }

    /**
     * What was lost among some objects; a page may have none and not be the last.
     *
     * @param looked objects that this page went through, of total in all buckets
     * @param after  for the next page; empty: there is none
     */
    record LostObjectsAre(List<LostObject> objects, long looked, long total, String after) implements OfRepair {
        public LostObjectsAre { objects = List.copyOf(objects); }
    }

    /** lostBytes: those of its size that lie in blobs with too few shards. */
    record LostObject(String bucket, String key, long size, long lostBytes) {}

    /**
     * One thing to repair: a group's moving slots, a group's exceptions, or (UNREPAIRABLE) one blob or a damaged shard of it.
     *
     * @param what    "move", "exceptions", "check", "blob" or "shard"
     * @param objects (blob, owner) pairs
     * @param spares  shards that the most endangered blob can still lose; below 0: fewer than k are good
     * @param object  bucket/key of an owner, if known
     * @param detail  for people
     */
    record Repair(RepairState state, String what, PgId pg, Optional<BlobId> blob, long objects, int spares, Optional<String> object,
            String detail) {}

    record RepairStarted(long pass, String scope) implements OfRepair {}

    /**
     * One entry for each shard, in order of blob, then index (both from 0).
     *
     * @param healthy every shard of this slice is good now
     * @param next    empty at the object's end
     */
    record ObjectRepaired(String bucket, String key, int k, int m, boolean healthy, List<RepairedShard> shards,
            Optional<ObjectCursor> next) implements OfRepair {
        public ObjectRepaired { shards = List.copyOf(shards); }
    }

    /**
     * One shard of an object that was to be repaired.
     *
     * @param sources indexes that it was rebuilt from, itself alone where it was copied; empty: it was good, or it could not be mended
     * @param problem why it is not good now; empty: it is
     */
    record RepairedShard(int blob, int index, List<Integer> sources, String osd, String disk, String problem) {
        public RepairedShard { sources = List.copyOf(sources); }
    }
    /** Answers to {@link AdminRequest.OfLayout}. */
    sealed interface OfLayout extends AdminResponse {}

    /** What the layout can lose: any so many disks, and the worst domain of each level. obstacle: why nothing new could be placed, if so. */
    record Survival(LayoutCheck.Spares spares, List<LayoutCheck.LevelLoss> levels, Optional<String> obstacle) {
        public Survival { levels = List.copyOf(levels); }
    }

    /**
     * What emptying disks means, and whether it has begun.
     *
     * @param shards    to copy, each with one read and one write
     * @param bytes     of them
     * @param groups    placement groups that change
     * @param after     what the layout can lose when the disks are out
     * @param refusal   why it was not begun; empty if nothing speaks against it
     */
    record DrainPlan(OsdId osd, List<Disk> disks, long shards, long bytes, int groups, int groupsInAll, Survival after,
            String refusal, boolean done) implements OfLayout {
        public DrainPlan { disks = List.copyOf(disks); }
    }

    record TopologyIs(List<OsdRow> osds, List<DiskRow> disks, Survival survival) implements OfLayout {
        public TopologyIs {
            osds = List.copyOf(osds);
            disks = List.copyOf(disks);
        }
    }

    /** target: the names that were asked for. parts: what belongs to them. ok: clients would go on reading and writing. effects: sentences for people. */
    record StopCheck(String target, String parts, boolean ok, List<String> effects) implements OfLayout {
        public StopCheck { effects = List.copyOf(effects); }
    }

    /**
     * Moves of good shards.
     *
     * @param begun     whether they are wanted, or only planned
     * @param moves     in all; done and moving of them; one is a slot of a placement group
     * @param bytesLeft of those that are not done and can still be made
     */
    record RebalanceIs(boolean begun, int moves, int done, int moving, long bytesLeft, List<DiskShare> disks) implements OfLayout {
        public RebalanceIs { disks = List.copyOf(disks); }
    }

    /** What a disk holds, and what it will when the moves are done. */
    record DiskShare(OsdId osd, String path, long capacityBytes, long bytesNow, long bytesThen) {}

    /** pace: why it goes as fast as it goes, for people. */
    record DrainsAre(List<Drain> drains, String pace) implements OfLayout {
        public DrainsAre { drains = List.copyOf(drains); }
    }

    /**
     * A disk that is being emptied.
     *
     * @param left       shards that are on it and nowhere else yet; 0: it may be removed
     * @param begun      how many there were at the beginning
     * @param etaSeconds by the rate of the last seconds; empty: none yet, or nothing left
     */
    record Drain(Disk disk, long left, long begun, Optional<Long> etaSeconds) {}

    /** Responses about removal. */
    sealed interface OfRemoval extends AdminResponse {}

    /**
     * What one request of a reconciliation did.
     *
     * @param cursor  for the next request; empty: this was the last one
     * @param blobs   that were looked at
     * @param total   that have a row
     * @param placed  shards that were elsewhere than the rows said, or nowhere
     * @param objects that were taken in, and their bytes
     * @param left    what could not be taken in, and why, for people
     */
    record Reconciled(String cursor, long blobs, long total, long placed, long objects, long bytes,
            List<String> left) implements AdminResponse {
        public Reconciled { left = List.copyOf(left); }
    }

    /**
     * How removal stands.
     *
     * @param stopped      why nothing is removed; empty where removal goes on
     * @param windowMillis how long a blob stays that nobody owns any more, as it holds now
     * @param shortOfSpace the window is at its floor because a disk is short of space
     * @param garbage      blobs that nobody owns and that still may be owned again
     * @param oldestMillis how long the oldest of them is garbage; empty where there is none
     * @param orphans      shards that no row names and that are too many to go by themselves, for people; empty where there are none
     */
    record GcStatus(Optional<String> stopped, long windowMillis, boolean shortOfSpace, long garbage,
            Optional<Long> oldestMillis, Optional<String> orphans, Optional<UnfinishedUploads> uploads) implements OfRemoval {}

    /** Multipart uploads that are neither completed nor aborted. more: not all were counted. bucket: of the oldest one. */
    record UnfinishedUploads(long count, boolean more, long oldestMillis, String bucket) {}

    /** Answers to {@link AdminRequest.OfGroup}. message: what was done and what comes next, for people. done: nothing is left to do. */
    record GroupChanged(boolean done, String message) implements AdminResponse {}

    record ScrubsAre(List<DiskScrub> disks) implements AdminResponse {
        public ScrubsAre { disks = List.copyOf(disks); }
    }

    /**
     * The scrub of one disk.
     *
     * @param status  empty where its OSD could not be asked, or does not have the disk now
     * @param problem why status is empty; empty where it is not
     */
    record DiskScrub(DiskId id, OsdId osd, String path, DiskState state, Optional<ScrubStatus> status, String problem) {}

}
