package io.objectio.protocol.admin;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** Requests of the CLI to meta's port 9101. Only an account with policy ADMIN (or a node of the cluster) may ask them. */
public sealed interface AdminRequest extends Message {
    /** Could carrying it out twice, or an answer that is lost, matter? What only has damage repaired does not count. */
    default boolean changes() {
        return switch (this) {
            case ListOsds _,ListDisks _,GetMetaStatus _,GetClusterStatus _,VerifyObject _,VerifyFull _,ListUsers _,GetRepairStatus _ ->
                false;
            case ListRepairs _,ListLostObjects _,RepairObject _,GetDrains _,GetTopology _,CheckStop _,GetGcStatus _ -> false;
            case AddUser _,TestDiskFault _,RepairControl _,StartRepair _,CancelRepair _,UndrainDisks _,ResumeGc _,OfGroup _ -> true;
            case Reconcile order -> !order.dryRun();
            case FailDisk order -> !order.dryRun();
            case InitDisk order -> !order.dryRun();
            case AddDisk order -> !order.dryRun();
            case DrainDisks order -> !order.dryRun();
            case RemoveDisks order -> !order.dryRun();
            case ControlRebalance order -> !order.dryRun() && order.action() != RebalanceAction.STATUS;
            case ControlScrubs order -> order.order() != OsdRequest.ScrubOrder.STATUS;
        };
    }

    /** Answer: OsdsAre. */
    record ListOsds() implements AdminRequest {}

    /** Disks of one OSD or of all. Answer: DisksAre, or Failed NO_SUCH_OSD. */
    record ListDisks(Optional<OsdId> osd) implements AdminRequest {}

    /** Answer: MetaStatus. */
    record GetMetaStatus() implements AdminRequest {}

    /** Answer: ClusterStatus. */
    record GetClusterStatus() implements AdminRequest {}

    /**
     * Reads and checks every shard of a slice of an object. from: empty at first, then what the last answer said. Answer: ObjectVerified, or Failed
     * NO_SUCH_BUCKET / NO_SUCH_KEY / SOURCE_CHANGED.
     */
    record VerifyObject(String bucket, String key, Optional<ObjectCursor> from) implements AdminRequest {}

    /**
     * Checks a page of all blobs (every shard read and compared), then, after the last blob, compares each disk's inventory with the metadata.
     * Damaged and absent shards are given to repair. cursor: empty at first, then what the last answer said. Answer: VerifiedPage.
     */
    record VerifyFull(String cursor) implements AdminRequest {}

    /**
     * After the end of the metadata's log was lost: a page of what all disks have is compared with the rows, and then the objects that only the disks know are taken
     * in, some with each request. One at a time; it begins anew where another node has come to lead. Does nothing while removal goes on.
     *
     * @param cursor empty at first, then what the last answer said
     * @param dryRun  only counts. Answer: Reconciled
     * @param uploads also the parts of uploads of which nobody knows whether they were completed
     */
    record Reconcile(String cursor, boolean dryRun, boolean uploads) implements AdminRequest {}

    /** Makes an account with random keys. Answer: UserIs, or Failed NAME_IN_USE. */
    record AddUser(String name, Account.Policy policy) implements AdminRequest {}

    /** Answer: UsersAre. */
    record ListUsers() implements AdminRequest {}

    /**
     * Gives a disk up (S13); what it holds is rebuilt elsewhere. Answer: DiskFailPlan, or Failed NO_SUCH_OSD / NO_SUCH_DISK.
     *
     * @param disk           path as disk-status shows it, its last name, or the disk's id
     * @param dryRun         only says what it would mean
     * @param acceptDataLoss also where blobs would be left with fewer than k shards
     */
    record FailDisk(OsdId osd, String disk, boolean dryRun, boolean acceptDataLoss) implements AdminRequest {}

    /**
     * Makes a disk of an empty directory of that OSD (S15). Answer: DiskChangePlan, or Failed NO_SUCH_OSD.
     *
     * @param path  absolute, or the last name of a disk that is listed there
     * @param force wipes a disk of this cluster that is FAILED and that no placement group needs any more
     */
    record InitDisk(OsdId osd, String path, boolean dryRun, boolean force) implements AdminRequest {}

    /**
     * A drill (S78): the disk behaves as broken in that way for so long, and then works again by itself. Only where fault switches are on. Answer:
     * DiskChangePlan, or Failed NO_SUCH_OSD / NO_SUCH_DISK.
     *
     * @param disk as in FailDisk
     */
    record TestDiskFault(OsdId osd, String disk, OsdRequest.DiskFault fault, long millis) implements AdminRequest {}

    /** Takes a disk that InitDisk made into service (S16). Answer: DiskChangePlan, or Failed NO_SUCH_OSD. */
    record AddDisk(OsdId osd, String path, boolean dryRun) implements AdminRequest {}

    /** The repair manager as operators see it. */
    sealed interface OfRepair extends AdminRequest {}

    /** Answer: RepairStatus. */
    record GetRepairStatus() implements OfRepair {}

    /**
     * What there is to repair, most endangered first. state: only those. after: empty at first, then what the last answer said. At most 1,000.
     * Answer: RepairsAre.
     */
    record ListRepairs(Optional<AdminResponse.RepairState> state, String after, int limit) implements OfRepair {}

    /** The objects that have too few shards, by bucket and key. after: empty at first, then what the last answer said. Answer: LostObjectsAre. */
    record ListLostObjects(String after) implements OfRepair {}

    /** Holds for all repair managers and outlives restarts. bytesPerSecond: for THROTTLE; 0 takes the limit away. Answer: RepairStatus. */
    record RepairControl(RepairAction action, long bytesPerSecond) implements OfRepair {}

    /** The byte form is the ordinal: append only. */
    enum RepairAction {
        PAUSE, RESUME, THROTTLE
    }

    /** Begins a pass that reads every shard of the scope and repairs what is not good. Answer: RepairStarted, or Failed NO_SUCH_... */
    record StartRepair(RepairScope scope) implements OfRepair {}

    /** Ends a pass where it is; what is known to be missing or damaged is repaired all the same. Answer: RepairStatus, or Failed BAD_REQUEST. */
    record CancelRepair(long pass) implements OfRepair {}

    /** What a pass goes over. */
    sealed interface RepairScope {
        record OfBucket(String bucket) implements RepairScope {}

        record OfOsd(OsdId osd) implements RepairScope {}

        record OfDisk(DiskId disk) implements RepairScope {}
    }

    /**
     * As {@link VerifyObject}, but rebuilds the shards that are not good and waits for it. Answer: ObjectRepaired, the same failures, or NO_QUORUM where
     * no repair manager did it in two minutes.
     */
    record RepairObject(String bucket, String key, Optional<ObjectCursor> from) implements OfRepair {}

    /** Requests about the disks and domains that the cluster consists of. */
    sealed interface OfLayout extends AdminRequest {}

    /**
     * Has disks emptied: their shards are copied to others while all of them are served. Answer: DrainPlan, or Failed NO_SUCH_OSD / NO_SUCH_DISK.
     *
     * @param disk   as in FailDisk; empty: all of the OSD
     * @param dryRun only says what it would mean
     */
    record DrainDisks(OsdId osd, Optional<String> disk, boolean dryRun) implements OfLayout {}

    /** Calls that off: the disks take shards again, and what was copied away is deleted. Answer: DrainsAre, or Failed as above. */
    record UndrainDisks(OsdId osd, Optional<String> disk) implements OfLayout {}

    /** Answer: DrainsAre. */
    record GetDrains() implements OfLayout {}

    /**
     * Takes empty disks out of the cluster for good; without a disk named the OSD, too. Answer: DiskChangePlan, whose refusal says how many shards are
     * left; or Failed as above.
     */
    record RemoveDisks(OsdId osd, Optional<String> disk, boolean dryRun) implements OfLayout {}

    /** Answer: TopologyIs. */
    record GetTopology() implements OfLayout {}

    /** What would happen without all OSDs, hosts, racks, datacenters, metadata nodes and gateways of these names. Answer: StopCheck, or Failed NO_SUCH_OSD. */
    record CheckStop(List<String> targets) implements OfLayout {
        public CheckStop { targets = List.copyOf(targets); }
    }

    /** Moves of good shards that make disks equally full. Answer: RebalanceIs. */
    record ControlRebalance(RebalanceAction action, boolean dryRun) implements OfLayout {}

    /** The byte form is the ordinal: append only. */
    enum RebalanceAction {
        START, STATUS, STOP
    }

    /** Requests about removal. */
    sealed interface OfRemoval extends AdminRequest {}

    /** What waits to be removed, and whether removal goes on. Answer: GcStatus. */
    record GetGcStatus() implements OfRemoval {}

    /** Lets removal go on that was stopped. Answer: GcStatus as it is then. */
    record ResumeGc() implements OfRemoval {}

    /** Requests about the Raft group of the metadata. */
    sealed interface OfGroup extends AdminRequest {}

    /**
     * Looks whether the node there is a member or on its way to become one, and waits a while for it if it is there (S51, S53). A node that is
     * not started yet is no failure: it is taken in when it comes. Answer: GroupChanged.
     */
    record AddPeer(String address) implements OfGroup {}

    /** Takes a member out. Answer: GroupChanged, or Failed BAD_REQUEST where the rest would have no majority. */
    record RemovePeer(NodeId node) implements OfGroup {}

    /**
     * A drill: those metadata nodes and the others hear nothing of each other for a while. Answer: GroupChanged, done or why not. A member that is told by
     * another one tells nobody else.
     */
    record TestPartition(List<NodeId> nodes, long millis) implements OfGroup {
        public TestPartition { nodes = List.copyOf(nodes); }
    }

    /** Lets another member lead; empty: whichever is best. Answer: GroupChanged. */
    record TransferLeader(Optional<NodeId> to) implements OfGroup {}

    /**
     * Starts, stops or looks at the scrubs of all disks, of those of one OSD, or of one disk of it. Answer: ScrubsAre as they are then, or Failed
     * NO_SUCH_OSD / NO_SUCH_DISK.
     *
     * @param disk as in FailDisk; only with an OSD
     */
    record ControlScrubs(OsdRequest.ScrubOrder order, Optional<OsdId> osd, Optional<String> disk) implements AdminRequest {}
}
