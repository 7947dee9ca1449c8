package io.objectio.protocol.meta;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.List;
import java.util.Optional;

/**
 * A change of the metadata that someone outside meta may ask for. Travels inside {@link MetaRequest.Submit} and, with the time that the
 * leader adds, in the Raft log. Every check is made in apply; the answer of apply is the answer.
 */
public sealed interface Mutation {
    /** Answer: BucketCreated, or Refused BUCKET_EXISTS / BUCKET_OWNED_BY_YOU. */
    record CreateBucket(String name, AccountId account, String region) implements Mutation {}

    /** Answer: Done, or Refused NO_SUCH_BUCKET / BUCKET_NOT_EMPTY. */
    record DeleteBucket(BucketId bucket, String name) implements Mutation {}

    /** Makes a written body visible. */
    sealed interface OfBody extends Mutation {
        /** The same for another body of the same bytes. */
        OfBody with(WrittenBody written);
    }

    /** The commit of a PUT: the moment at which the object exists. Answer: Committed, or Refused (see MetaError). */
    record CommitObject(BucketId bucket, ObjectKey key, ObjectHead head, WrittenBody body, Condition condition) implements OfBody {
        @Override
        public CommitObject with(WrittenBody written) { return new CommitObject(bucket, key, head, written, condition); }
    }

    /**
     * Bodies that share a blob become visible at once. The blob's shards are judged first, for all of them; then each body as if it had come alone, so that
     * some may be refused. Their bodies name the blob in their extents only. Answer: Each, or for all of them ShardsMissing or Refused.
     *
     * @param owners at most {@value #MAX_OWNERS}
     */
    record CommitShared(WrittenBlob blob, List<OfBody> owners) implements Mutation {
        /** Each writes a dozen rows where it takes the place of another object. */
        public static final int MAX_OWNERS = 32;

        public CommitShared {
            owners = List.copyOf(owners);
            if (owners.isEmpty() || owners.size() > MAX_OWNERS) {
                throw new IllegalArgumentException(owners.size() + " owners of one blob in a command, 1 to " + MAX_OWNERS + " are allowed");
            }
        }
    }

    /**
     * A key's newest version as a copy takes it: only if that version still has this instance. Otherwise the copy is refused with SOURCE_CHANGED,
     * and the gateway looks again.
     */
    record CopySource(BucketId bucket, ObjectKey key, InstanceId instance) {}

    /**
     * A whole copy: the key's newest version becomes one more reference to the source's instance, and no byte is moved. head is the copy's, of the
     * same size. A key may be copied onto itself. Answer: Committed, or Refused SOURCE_CHANGED and as CommitObject.
     */
    record CopyObject(CopySource source, BucketId bucket, ObjectKey key, ObjectHead head, Condition condition) implements Mutation {}

    /**
     * A part made of bytes first..last (inclusive) of the source: a new instance with extents in the source's blobs, of which it becomes an owner.
     * Answer: Committed, or Refused SOURCE_CHANGED, NOT_SHAREABLE, and as
     * CommitPart.
     */
    record CopyPart(CopySource source, long first, long last, BucketId bucket, ObjectKey key, String uploadId, int part,
            InstanceId instance,
            String etag, Optional<Checksum> checksum) implements Mutation {
        /** More extents than these are not shared: each of them changes five rows and reads many. */
        public static final int MAX_EXTENTS = 32;

        public CopyPart {
            if (first < 0 || last < first) {
                throw new IllegalArgumentException("a part of bytes " + first + " to " + last);
            }
        }
    }

    /**
     * An instance's extent gets another place: the same bytes, written anew, as the blob that has them now is mostly dead. to has the instance and one
     * extent, which counts from the beginning of the moved one. Answer: Done, or Refused STALE (the extent is not what the sender saw; nothing names the
     * new blob) and as CommitObject.
     */
    record MoveExtent(Extent from, WrittenBody to) implements OfBody {
        @Override
        public MoveExtent with(WrittenBody written) { return new MoveExtent(from, written); }
    }

    /** At most 100 keys. Answer: Done; absent keys count as deleted. */
    record DeleteObjects(BucketId bucket, List<ObjectKey> keys, Condition condition) implements Mutation {
        /** So many objects of one blob are released by the command itself; of more, each further one costs a command of its own. */
        public static final int KEYS_AT_ONCE = 50;

        public DeleteObjects { keys = List.copyOf(keys); }
    }

    /** head: what will be the object's headers, metadata, storage class and (algorithm, type) of its checksum; size and ETag are not known yet. */
    record CreateUpload(BucketId bucket, ObjectKey key, String uploadId, AccountId account, ObjectHead head) implements Mutation {}

    /** A part: replaces the part of the same number. Answer: Committed. */
    record CommitPart(BucketId bucket, ObjectKey key, String uploadId, int part, long size, String etag, Optional<Checksum> checksum,
            WrittenBody body) implements OfBody {
        @Override
        public CommitPart with(WrittenBody written) { return new CommitPart(bucket, key, uploadId, part, size, etag, checksum, written); }
    }

    /**
     * head is what the gateway made of the parts as it listed them; apply checks that each named part still is that instance and refuses with
     * INVALID_PART otherwise. Repeating a completed one is answered with the same Committed. instance is the new object's.
     */
    record CompleteUpload(BucketId bucket, ObjectKey key, String uploadId, InstanceId instance, List<PartRef> parts, ObjectHead head,
            Condition condition) implements Mutation {
        public CompleteUpload { parts = List.copyOf(parts); }
    }

    record PartRef(int part, InstanceId instance, long size) {}

    /** Answer: Done, or Refused NO_SUCH_UPLOAD. */
    record AbortUpload(BucketId bucket, ObjectKey key, String uploadId) implements Mutation {}

    /** The writer gives these blobs up: condemned, unless a row names them. Answer: Done. */
    record GiveUpBlobs(List<BlobRef> blobs) implements Mutation {
        public GiveUpBlobs { blobs = List.copyOf(blobs); }
    }

    /** A blob that never got a row: disks are those that may hold a shard, by index. */
    record BlobRef(PgId pg, BlobId blob, List<DiskId> disks) {
        public BlobRef { disks = List.copyOf(disks); }
    }

    /**
     * The shard's proven bytes are durable on that disk (a straggler that landed after its commit, a rebuilt or moved shard): closes the exception
     * row of the shard, or points it there, where that is an improvement. A copy that is not needed any more is condemned. Does nothing where the
     * disk may not have it (it holds another shard of the blob, is FAILED or of another incarnation, or the shard was lost or deleted there since the
     * sender looked). Answer: Done, or Refused STALE while an older copy there is about to be deleted: the bytes go with it. STALE also where the disk
     * is away and the copy that it would replace is not.
     *
     * @param lossesSeen RepairBlobs.losses of a look-up before the bytes were seen on the disk; {@link #WITH_ITS_BLOB} for a straggler
     */
    record ShardPlaced(ShardId shard, DiskId disk, Incarnation incarnation, long lossesSeen) implements Mutation {
        /** The shard was written as its blob was: nothing was lost before. */
        public static final long WITH_ITS_BLOB = 0;

        public ShardPlaced {
            if (lossesSeen < 0) {
                throw new IllegalArgumentException("losses seen: " + lossesSeen);
            }
        }
    }

    /**
     * A shard was made anew on another disk than the state names, as the copy there is damaged or gone. Compare and set: only while the state has it on
     * {@code from}, and on the terms of {@link ShardPlaced}. May be repeated. Answer: Done if the state names the new disk afterwards, else Refused STALE.
     */
    record ShardReplaced(ShardPlaced placed, DiskId from) implements Mutation {}

    /** Answer: SessionOpened. */
    record OpenSession(NodeId owner, RpcPeer.Role role) implements Mutation {}

    /** A clean end: nothing of this session is in flight any more. Answer: Done. */
    record CloseSession(SessionId session) implements Mutation {}

    /** Adds or replaces an account. Answer: Done, or Refused ACCESS_KEY_IN_USE / NAME_IN_USE. */
    record PutAccount(Account account) implements Mutation {}

    /** An OSD and its disks, at its start and when they change. Disks that are new are added; an other cluster's never get here. Answer: Done, or Refused NAME_IN_USE. */
    record RegisterOsd(OsdId osd, String address, FailureDomain domain, List<DiskReport> disks) implements Mutation {
        public RegisterOsd { disks = List.copyOf(disks); }
    }

    /** A disk changed its state, as its OSD saw it. Answer: Done. */
    record DiskChanged(DiskId disk, Incarnation incarnation, DiskState state, String cause) implements Mutation {}

    /**
     * Condemned shards that are gone from the disk: their marks on this disk may go too. Answer: Done.
     *
     * @param shards at most {@value #MAX_SHARDS}
     */
    record ShardsDeleted(DiskId disk, Incarnation incarnation, List<ShardId> shards) implements Mutation {
        /** Each writes up to four rows. */
        public static final int MAX_SHARDS = 200;

        public ShardsDeleted {
            shards = List.copyOf(shards);
            if (shards.size() > MAX_SHARDS) {
                throw new IllegalArgumentException(shards.size() + " deleted shards in one command, at most " + MAX_SHARDS);
            }
        }
    }

    /**
     * An operator gives the disk up: FAILED, and in this life it never comes back by itself, whatever its OSD finds. Answer: Done, or Refused
     * NO_SUCH_DISK where the incarnation is another.
     */
    record FailDisk(DiskId disk, Incarnation incarnation) implements Mutation {}

    /**
     * The next blobs of a moving slot, in order of id, are on the disk that it moves to. Those of (from, to] that are not in placed could not be
     * brought there: they stay where they are, as exceptions. Compared with the group's row as a whole: done only if the slot still is in that move
     * (epoch, target and its incarnation) and its cursor is from. Nothing may be sent before the bytes are durable on the target. What the target
     * lost since the sender looked counts as not placed.
     * Answer: Done, or Refused STALE (look the group up again) or BAD_REQUEST (more than {@value #MAX_BLOBS_WALKED} blobs are in the range: cut it).
     *
     * @param from   where the last one ended; empty: from the beginning
     * @param to     greater than from
     * @param placed at most {@value #MAX_BLOBS_PLACED}
     * @param lossesSeen RepairBlobs.losses of a look-up before the bytes were seen on the target
     */
    record SlotAdvanced(PgId pg, int slot, Epoch pgEpoch, DiskId target, Incarnation incarnation, Optional<BlobId> from, BlobId to,
            List<BlobId> placed, long lossesSeen) implements Mutation {
        public static final int MAX_BLOBS_PLACED = 500;
        /** More, as others may have been committed in the range since it was listed. */
        public static final int MAX_BLOBS_WALKED = 900;

        public SlotAdvanced {
            placed = List.copyOf(placed);
            if (placed.size() > MAX_BLOBS_PLACED || slot < 0 || slot > 0xff || lossesSeen < 0
                    || from.filter(last -> to.compareTo(last) <= 0).isPresent()) {
                throw new IllegalArgumentException(
                        "an advance of slot " + slot + " from " + from + " to " + to + " with " + placed.size() + " blobs");
            }
        }
    }

    /**
     * What that disk was believed to have cannot be read there: it is absent or was quarantined. Each one becomes an exception that names the place
     * that is left, or MISSING. It is remembered for a time, so that a word of before, that the shard is there, is not believed when it comes late.
     * Answer: Done; those that the state has elsewhere stay as they are.
     *
     * @param shards at most {@value #MAX_SHARDS}
     */
    record ShardsLost(DiskId disk, Incarnation incarnation, List<ShardId> shards) implements Mutation {
        /** Each writes up to four rows. */
        public static final int MAX_SHARDS = 240;

        public ShardsLost {
            shards = List.copyOf(shards);
            if (shards.size() > MAX_SHARDS) {
                throw new IllegalArgumentException(shards.size() + " lost shards in one command, at most " + MAX_SHARDS);
            }
        }
    }

    /**
     * The whole inventory of a disk was compared and what it lacks is reported: FAILED by its I/O, or as an older copy, ends here. Answer: Done, or
     * Refused NO_SUCH_DISK (another life) or DISK_GIVEN_UP (an operator's word, which only a new life of the disk ends).
     *
     * @param mount the opening that was compared, under a count that no other copy of the disk has
     */
    record DiskCompared(DiskId disk, Incarnation incarnation, DiskMount mount) implements Mutation {}
}
