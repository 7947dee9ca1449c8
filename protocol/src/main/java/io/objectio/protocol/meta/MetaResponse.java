package io.objectio.protocol.meta;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.rpc.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Responses of the metadata service. */
public sealed interface MetaResponse extends Message {
    record Submitted(MutationAnswer answer) implements MetaResponse {}

    /** The request could not be answered, or what it asks for is not there. */
    record Failed(MetaError error, String message) implements MetaResponse {}

    /** A follower's answer to a daemon in place of NOT_LEADER: nothing was done, and the leader answers at that host:port. */
    record LeaderIs(String address) implements MetaResponse {}

    record SessionAlive(int leaseMillis) implements MetaResponse {}

    /** The leader has it in its memory. */
    record Noted() implements MetaResponse {}

    record BucketFound(Bucket bucket) implements MetaResponse {}

    record Bucket(BucketId id, String name, AccountId account, Instant created, String region) {}

    record BucketPage(List<Bucket> buckets, boolean more) implements MetaResponse {
        public BucketPage { buckets = List.copyOf(buckets); }
    }

    /** extents overlap the range, in order; blobs has a row for each blob that they name. more: the rest by GetExtents. */
    record ObjectFound(VersionHead version, List<Extent> extents, List<BlobRow> blobs, boolean more) implements MetaResponse {
        public ObjectFound {
            extents = List.copyOf(extents);
            blobs = List.copyOf(blobs);
        }
    }

    record Extents(List<Extent> extents, List<BlobRow> blobs, boolean more) implements MetaResponse {
        public Extents {
            extents = List.copyOf(extents);
            blobs = List.copyOf(blobs);
        }
    }

    /**
     * A blob and where its shards are: on the slots of its placement group (pgEpoch is that row's epoch) but for the exceptions.
     */
    record BlobRow(PgId pg, Epoch pgEpoch, BlobId blob, long length, int plainCrc, CrcList shardCrcs, List<ShardException> exceptions) {
        public BlobRow { exceptions = List.copyOf(exceptions); }
    }

    /** Shard index is on another disk than its slot says, or nowhere. */
    record ShardException(int index, Optional<Elsewhere> elsewhere) {}

    record Elsewhere(DiskId disk, Incarnation incarnation) {}

    /** Entries and common prefixes together are at most limit, and merged in byte order they are the page; next is where the next page starts after. */
    record ObjectPage(List<ListedObject> objects, List<String> prefixes, Optional<String> next) implements MetaResponse {
        public ObjectPage {
            objects = List.copyOf(objects);
            prefixes = List.copyOf(prefixes);
        }
    }

    record ListedObject(String key, long size, String etag, Instant modified, String storageClass,
            Optional<Checksum.Algorithm> checksumAlgorithm,
            Optional<Checksum.Type> checksumType) {}

    record UploadFound(Upload upload) implements MetaResponse {}

    record Upload(String key, String uploadId, AccountId account, Instant created, ObjectHead head) {}

    record PartPage(Upload upload, List<Part> parts, boolean more) implements MetaResponse {
        public PartPage { parts = List.copyOf(parts); }
    }

    record Part(int number, InstanceId instance, long size, String etag, Optional<Checksum> checksum, Instant modified) {}

    record ObjectParts(List<ObjectPart> parts, boolean more) implements MetaResponse {
        public ObjectParts { parts = List.copyOf(parts); }
    }

    /** A part of a finished object: size bytes from offset on. checksum: none for objects that were completed before it was kept. */
    record ObjectPart(int number, long offset, long size, Optional<Checksum> checksum) {}

    record UploadPage(List<Upload> uploads, List<String> prefixes, boolean more) implements MetaResponse {
        public UploadPage {
            uploads = List.copyOf(uploads);
            prefixes = List.copyOf(prefixes);
        }
    }

    /** Answers to {@link MetaRequest.GetMap}. */
    sealed interface OfMap extends MetaResponse {}

    record MapIs(ClusterMap map) implements OfMap {}

    /**
     * What has changed since the map that the asker knows: see {@link ClusterMap#withRowsOf}.
     *
     * @param rows no whole map: only the rows that are new or other
     * @param crc  of the whole map, by which the asker proves what it has made
     */
    record MapChanged(ClusterMap rows, int crc) implements OfMap {}

    /** The epoch that the asker knows is the present one. */
    record MapUnchanged() implements OfMap {}

    record AccountsAre(long version, List<Account> accounts) implements MetaResponse {
        public AccountsAre { accounts = List.copyOf(accounts); }
    }

    /**
     * known: false asks the OSD to register again. condemned: disks that have shards to delete. peers: the middle of all disks of the cluster, so
     * that an OSD finds its slow ones.
     */
    record HeartbeatSeen(boolean known, Epoch mapEpoch, List<DiskId> condemned, DiskPace peers) implements MetaResponse {
        public HeartbeatSeen { condemned = List.copyOf(condemned); }
    }

    /** generation: of the metadata that says so; nothing is deleted by the word of an older one than the OSD knows. */
    record CondemnedAre(int generation, List<ShardId> shards) implements MetaResponse {
        public CondemnedAre { shards = List.copyOf(shards); }
    }

    /** Answers to {@link MetaRequest.OfRepair}. */
    sealed interface OfRepair extends MetaResponse {}

    /**
     * Work, as much as was wanted and there is, most endangered first.
     *
     * @param unknown  leases of the question that this leader does not know: another worker may have their tasks
     * @param mapEpoch of the map at that moment
     */
    record RepairLeased(Epoch mapEpoch, List<RepairTask> tasks, List<Long> unknown, RepairLimits limits) implements OfRepair {
        public RepairLeased {
            tasks = List.copyOf(tasks);
            unknown = List.copyOf(unknown);
        }
    }

    /** An operator's word. bytesPerSecond: of shards written, by all workers together; 0: as their own config says. */
    record RepairLimits(boolean paused, long bytesPerSecond) {}

    /**
     * A page of a group's blobs.
     *
     * @param group its row at the same moment as the blobs
     * @param last  the last blob looked at, also one that is not in the page: what the next page comes behind. Empty: there was none
     * @param more  are there blobs behind last?
     * @param losses how many losses the state had seen: ShardPlaced and SlotAdvanced name it, so that what is lost meanwhile is not taken for placed
     */
    record RepairBlobs(PgRow group, List<RepairBlob> blobs, Optional<BlobId> last, boolean more, long losses) implements OfRepair {
        public RepairBlobs { blobs = List.copyOf(blobs); }
    }

    /** owners: how many (blob, owner) pairs it counts as; 0: nobody's at the moment, to be repaired after the others. */
    record RepairBlob(BlobRow row, int owners) {}

    /** How many of them were news. */
    record FindingsTaken(int count) implements OfRepair {}

    /** Answers to {@link MetaRequest.OfGroup}. */
    sealed interface OfGroup extends MetaResponse {}

    /** What the node makes its folder with. group: id of the Raft group. incarnation: the life of the node that begins. */
    record Invited(ClusterId cluster, UUID group, int generation, int incarnation) implements OfGroup {}

    record Admitted() implements OfGroup {}

    /**
     * A metadata node as it sees itself.
     *
     * @param group      the Raft group that it is in
     * @param generation of the group: the higher one is the living one
     * @param peer       node and incarnation
     * @param led        it knows a leader
     * @param lastTerm   with lastIndex: the last entry of its log, by which members are compared when the group is lost
     * @param members    of the group as this one knows it, each as node and incarnation
     */
    record MemberIs(UUID group, int generation, String peer, boolean led, long term, long lastTerm, long lastIndex, List<String> members)
            implements
                OfGroup {
        public MemberIs { members = List.copyOf(members); }
    }

    /** The hash chain over all that was applied up to the index: equal on all members at the same index. */
    record DigestIs(long index, Bytes digest) implements OfGroup {}

    /** problem: for people; empty where none was found. time: by the member's own clock. */
    record DamageIs(Optional<String> problem, Instant time) implements OfGroup {}

    /** The daemons that have asked this member again and again in the last seconds, by name. */
    record CallersAre(List<MetaRequest.Caller> callers) implements OfGroup {
        public CallersAre { callers = List.copyOf(callers); }
    }

    record SparseBlobs(List<SparseBlob> blobs) implements MetaResponse {
        public SparseBlobs { blobs = List.copyOf(blobs); }
    }

    /** A blob with every extent that names it. */
    record SparseBlob(BlobRow row, List<OwnedExtent> live) {
        public SparseBlob { live = List.copyOf(live); }
    }

    /** An extent and whose it is. */
    record OwnedExtent(InstanceId instance, Extent extent) {}

    /**
     * missing: what the state has on that disk in the range and the disk did not name, at most as many as ShardsLost takes. next: compared up to
     * there, the rest is to be asked for with it as after; empty: the whole range.
     */
    record InventoryCompared(List<ShardId> missing, Optional<ShardId> next) implements MetaResponse {
        public InventoryCompared { missing = List.copyOf(missing); }
    }
}
