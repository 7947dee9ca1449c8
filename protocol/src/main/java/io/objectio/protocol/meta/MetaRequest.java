package io.objectio.protocol.meta;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Requests to the metadata service (port 9101). All but Submit only read; reads are linearizable. */
public sealed interface MetaRequest extends Message {
    /**
     * A change. (session, number) names it: a repeat is answered, not done again. confirmed: answers up to this number have arrived and may be
     * dropped. Session NONE: for mutations that are idempotent by themselves. Answer: Submitted or Failed.
     */
    record Submit(SessionId session, long number, long confirmed, Mutation mutation) implements MetaRequest {}

    /** Keeps the session alive; answered with SessionAlive or Failed SESSION_ENDED. */
    record RenewSession(SessionId session) implements MetaRequest {}

    /** Answer: BucketFound, or Failed NO_SUCH_BUCKET. */
    record GetBucket(String name) implements MetaRequest {}

    /** Buckets of an account (of all accounts when empty), in order of name, behind after. Answer: BucketPage. */
    record ListBuckets(Optional<AccountId> account, Optional<String> after, int limit) implements MetaRequest {}

    /**
     * The newest version of a key, and the extents of a range of it (none without range). Answer: ObjectFound, or Failed NO_SUCH_KEY /
     * NO_SUCH_BUCKET. At most 1,000 extents; the rest by GetExtents.
     */
    record Lookup(BucketId bucket, ObjectKey key, Optional<ByteRange> range) implements MetaRequest {}

    /** More extents of an instance that a Lookup has named. Answer: Extents. */
    record GetExtents(InstanceId instance, long first, long last) implements MetaRequest {}

    /** Parts of a completed upload by its instance, in order of number, behind afterPart. No parts for other instances. Answer: ObjectParts. */
    record GetParts(InstanceId instance, int afterPart, int limit) implements MetaRequest {}

    /** First and last byte, inclusive. first below 0: the last -first bytes. last = Long.MAX_VALUE: to the end. */
    record ByteRange(long first, long last) {
        public static final ByteRange ALL = new ByteRange(0, Long.MAX_VALUE);
    }

    /**
     * A page of the newest versions in byte order of keys. startAfter is exclusive; if it ends with the delimiter and is a common prefix, all
     * keys under it are skipped. delimiter may be empty. Answer: ObjectPage.
     */
    record ListObjects(BucketId bucket, String prefix, String startAfter, String delimiter, int limit) implements MetaRequest {}

    /** Answer: UploadFound, or Failed NO_SUCH_UPLOAD. */
    record GetUpload(BucketId bucket, ObjectKey key, String uploadId) implements MetaRequest {}

    /** Answer: PartPage, or Failed NO_SUCH_UPLOAD. */
    record ListParts(BucketId bucket, ObjectKey key, String uploadId, int afterPart, int limit) implements MetaRequest {}

    /** Uploads that are open, by key and upload id. Answer: UploadPage. */
    record ListUploads(BucketId bucket, String prefix, String keyMarker, String uploadIdMarker, String delimiter,
            int limit) implements MetaRequest {}

    /** The map; when known is the present epoch the answer is held back until it changes or waitMillis have passed. Answer: MapIs; with a known epoch also MapChanged or MapUnchanged. */
    record GetMap(Optional<Epoch> known, int waitMillis) implements MetaRequest {}

    /** All accounts with their keys, for gateways to check signatures; held back like GetMap. Answer: AccountsAre. */
    record GetAccounts(long knownVersion, int waitMillis) implements MetaRequest {}

    /** An OSD is alive and its disks are so. Answer: HeartbeatSeen. */
    record Heartbeat(OsdId osd, List<DiskReport> disks) implements MetaRequest {
        public Heartbeat { disks = List.copyOf(disks); }
    }

    /** What only the caller knows, for {@code cluster status}. It says so every {@link #EVERY} for as long as it is true. Answer: Noted. */
    sealed interface Notice extends MetaRequest {
        Duration EVERY = Duration.ofSeconds(5);
    }

    /** The caller's own certificate ends soon, or has ended. */
    record CertificateEnds(Instant at) implements Notice {}

    /** The certificate that the caller, a gateway, shows to S3 clients. ended: by the caller's clock. */
    record HttpsEnds(Instant at, boolean ended) implements Notice {}

    /** The caller, a gateway, last broke a read off then, as sound shards gave other bytes than were committed. */
    record WrongBlobRead(Instant at) implements Notice {}

    /** Under the folder of the caller, a metadata node, which ends when none is left. */
    record SpaceRunsOut(long freeBytes) implements Notice {}

    /** So many disks of the caller have not been read whole for half a year; one of them not since then, or since it was made then. */
    record NotScrubbed(int disks, Instant since) implements Notice {}

    /** These OSDs are UP and do not answer the caller. Empty, once: all do again. */
    record CannotCall(List<OsdId> osds) implements Notice {
        public CannotCall { osds = List.copyOf(osds); }
    }

    /** The leader's own: these daemons keep asking another metadata node, and are not heard here. */
    record CutFromLeader(List<Caller> callers) implements Notice {
        public CutFromLeader { callers = List.copyOf(callers); }
    }

    /** The leader's own: these members follow it in Raft, and do not answer at the address that daemons would call. */
    record MembersClosed(List<String> nodes) implements Notice {
        public MembersClosed { nodes = List.copyOf(nodes); }
    }

    /** The caller, a follower, has not reached these members at their Raft ports for ten seconds. */
    record CannotAskVotes(List<String> nodes) implements Notice {
        public CannotAskVotes { nodes = List.copyOf(nodes); }
    }

    /** Of a standalone's sole member: for a minute, fewer disks than wanted have had a copy of its folder that is up to date. */
    record CopiesBehind(int upToDate, int wanted) implements Notice {}

    /** The caller's process has nearly as many files and sockets open as it may. */
    record DescriptorsRunOut(long open, long limit) implements Notice {}

    /** These threads of the caller's process are in a deadlock, or take up no work. */
    record ThreadsStuck(List<String> threads) implements Notice {
        public ThreadsStuck { threads = List.copyOf(threads); }
    }

    /** A daemon, as its handshake names it. */
    record Caller(RpcPeer.Role role, String node) {}

    /** Condemned shards of a disk that are to be deleted. Answer: CondemnedAre. */
    record GetCondemned(DiskId disk, int limit) implements MetaRequest {}

    /**
     * Blobs of which less than half is live, and has been for as long as deleted data stays: what is live in them is to be written anew. The oldest first,
     * without so many that the asker could not read, at most 100. Answer: SparseBlobs.
     */
    record ListSparse(int skip, int limit) implements MetaRequest {}

    /** What repair managers ask, and findings for them. */
    sealed interface OfRepair extends MetaRequest {}

    /**
     * A repair manager says how it stands and asks for work. Leases live in the leader's memory and end when their worker is silent: doing a task
     * twice costs work and nothing else.
     *
     * @param held  leases that it works on: they are renewed
     * @param ended leases that it is done with
     * @param want  how many more tasks it takes, or {@link #LEAVING}. Answer: RepairLeased
     */
    record LeaseRepair(NodeId worker, RepairReport.Figures figures, List<Long> held, List<RepairReport.Ended> ended,
            int want) implements OfRepair {
        /** The last report of a worker that is being stopped. A leader that does not know it takes it for zero. */
        public static final int LEAVING = -1;

        public LeaseRepair {
            held = List.copyOf(held);
            ended = List.copyOf(ended);
        }
    }

    /**
     * Blobs of a group for repair, in order of id behind after; condemned ones are left out. At most 1,000. Answer: RepairBlobs.
     *
     * @param gone only blobs that lack so many shards or more as the state and the disks are now, or have one elsewhere where gone is 0; -1: all
     */
    record ListRepairBlobs(PgId pg, Optional<BlobId> after, int gone, int limit) implements OfRepair {}

    /** The named blobs of a group, as ListRepairBlobs has them; those that are not there are left out. At most 1,000. Answer: RepairBlobs. */
    record GetRepairBlobs(PgId pg, List<BlobId> blobs) implements OfRepair {
        public GetRepairBlobs { blobs = List.copyOf(blobs); }
    }

    /** At most 1,000. Any number of times, in any order; loss is harmless. Answer: FindingsTaken. */
    record ReportFindings(List<Finding> findings) implements OfRepair {
        public ReportFindings { findings = List.copyOf(findings); }
    }

    /** Among metadata nodes, about their group. Only a node of role META may ask these. */
    sealed interface OfGroup extends MetaRequest {}

    /**
     * A node that has no folder wants to become a member. Answered by the leader: Invited, or Failed BAD_REQUEST where a member of that name is
     * alive. Changes nothing in the group; again at any time.
     */
    record Invite(NodeId node) implements OfGroup {}

    /**
     * Takes an invited node in, in place of an earlier life of it; its Raft must listen by now. Answered by the leader when the node has caught
     * up and counts: Admitted. Again at any time; without an answer it may have happened.
     */
    record Admit(NodeId node, int incarnation, String raftAddress, String rpcAddress) implements OfGroup {}

    /** Who this member is and how far it is, whether it leads or not. Answer: MemberIs. */
    record GetMember() implements OfGroup {}

    /** Of this member's state after that log entry, whether it leads or not. Answer: DigestIs; BUSY if it is too far behind that, or ahead. */
    record GetDigest(long index) implements OfGroup {}

    /** What the scrub has found in the files of this member, and what its clock says, whether it leads or not; reads nothing. Answer: DamageIs. */
    record GetDamage() implements OfGroup {}

    /** Which daemons keep asking this member, whether it leads or not; reads nothing. Answer: CallersAre. */
    record GetCallers() implements OfGroup {}

    /**
     * Part of a disk's inventory: all shards that it has behind after, up to upTo (empty: to the end). Answer: InventoryCompared.
     *
     * @param present at most {@value #MAX_SHARDS}, in order
     * @param crcs    of those; one with another CRC than its commit's counts as missing. Empty: they are not compared
     */
    record CompareInventory(DiskId disk, Optional<ShardId> after, Optional<ShardId> upTo, List<ShardId> present,
            CrcList crcs) implements MetaRequest {
        public static final int MAX_SHARDS = 2000;

        public CompareInventory(DiskId disk, Optional<ShardId> after, Optional<ShardId> upTo, List<ShardId> present) {
            this(disk, after, upTo, present, CrcList.empty());
        }

        public CompareInventory {
            present = List.copyOf(present);
            if (present.size() > MAX_SHARDS) {
                throw new IllegalArgumentException(present.size() + " shards in one comparison, at most " + MAX_SHARDS);
            }
            if (crcs.size() != 0 && crcs.size() != present.size()) {
                throw new IllegalArgumentException(crcs.size() + " CRCs for " + present.size() + " shards");
            }
        }
    }
}
