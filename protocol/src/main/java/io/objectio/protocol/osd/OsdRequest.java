package io.objectio.protocol.osd;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** Requests to an OSD (port 9200). Each names the disk: an OSD has several. */
public sealed interface OsdRequest extends Message {
    DiskId disk();

    /**
     * One cell of a shard. Cells of a shard are sent in order, each starting at a multiple of the granule; several may be in flight (the
     * answer to each is a credit for one more). The one that ends at shardLength carries the seal, and its answer says whether the shard is
     * durable. A shard of one cell is the common case: first and last at once.
     *
     * <p>Retry: yes, the same bytes under the same id answer Durable again. It may have happened when no answer came.
     *
     * @param pgEpoch     checked at the first cell only; older than the OSD knows: refused with STALE_EPOCH
     * @param shardLength of the whole shard, at most 16 MiB; the OSD reserves it at the first cell
     * @param offset      of this cell in the shard
     * @param granuleCrcs of this cell's granules, seeded (Crc.granule)
     * @param seal        with the last cell
     */
    record WriteCell(DiskId disk, ShardId shard, Epoch pgEpoch, long shardLength, long offset, CrcList granuleCrcs, Optional<Seal> seal,
            Payload data) implements OsdRequest {
        @Override
        public Payload payload() { return data; }

        @Override
        public int lane() { return shard.blob().hashCode(); }
    }

    /** What the last cell adds: CRC-32C of all bytes of the shard, and the manifest (FORMATS; empty on shards that carry none). */
    record Seal(int shardCrc, Bytes manifest) {}

    /** Forgets a shard that was begun and not sealed; its reservation and file go. Nothing happens if it is not open. */
    record AbandonShard(DiskId disk, ShardId shard) implements OsdRequest {
        @Override
        public int lane() { return shard.blob().hashCode(); }
    }

    /** Reads length bytes at offset; both multiples of the granule but for the shard's end. At most {@link #MAX_READ_BYTES}. */
    record ReadCell(DiskId disk, ShardId shard, long offset, int length) implements OsdRequest {
        @Override
        public int lane() { return shard.blob().hashCode(); }
    }

    /** Reads the named shards whole and compares every CRC. At most 256 of them. */
    record VerifyShards(DiskId disk, List<ShardId> shards) implements OsdRequest {
        public VerifyShards { shards = List.copyOf(shards); }
    }

    /**
     * A page of the inventory in order of shard id, behind after.
     *
     * @param lookAtFiles leaves out large shards whose files are gone, which may take seeks for each
     */
    record ListShards(DiskId disk, Optional<ShardId> after, int limit, boolean lookAtFiles) implements OsdRequest {}

    int MAX_READ_BYTES = 2 << 20;

    /**
     * What an operator wants done with a disk or a path; only meta asks it, which has checked what it means for the data. Repeating it does no
     * harm. Answer: DiskControlled.
     *
     * @param disk        for FAIL and REMOVE; {@link #NO_DISK} otherwise
     * @param path        absolute path of the directory, for INIT and ADD
     * @param incarnation that a disk made by INIT begins with
     * @param force       INIT may wipe what a disk of this cluster and of this OSD left at the path
     * @param dryRun      only looks whether it could be done
     */
    record ControlDisk(DiskId disk, String path, DiskAction action, Incarnation incarnation, boolean force,
            boolean dryRun) implements OsdRequest {}

    /** The byte form is the ordinal: append only. */
    enum DiskAction {
        /** Take no more shards and show it as FAILED; what can be read stays a source. */
        FAIL,
        /** Make a disk of an empty directory; it waits for ADD. */
        INIT,
        /** Take a disk that INIT made into service, now and at every later start. */
        ADD,
        /** Let go of a disk that is out of the cluster: it is closed, and no later start opens it. */
        REMOVE
    }

    /**
     * The disk behaves as broken in that way for so long, then works again by itself, also if whoever asked has died; asked again, the time begins
     * anew. Only where the OSD has fault switches on. Answer: DiskControlled.
     */
    // The disk NO_DISK with VANISH: the whole OSD answers nobody and reaches nobody.
    record ArmFault(DiskId disk, DiskFault fault, long millis) implements OsdRequest {}

    /** How a disk can be made to behave. The byte form is the ordinal: append only. */
    enum DiskFault {
        /** As if its directory were gone. */
        VANISH,
        /** Each call is an I/O error. */
        EIO,
        /** Whatever takes space is told that there is none. */
        ENOSPC,
        /** Calls do not come back until the time is over. */
        HANG,
        /** Reads and syncs take a quarter of a second longer. */
        SLOW,
        /** It has failed for good, as far as anyone can see. */
        DEAD;

        /** Whether the disk as a whole is closed, and not single calls to it fail. */
        public boolean closes() {
            return this == VANISH || this == DEAD;
        }
    }

    /** The highest generation of metadata that this OSD or one of its disks has heard of. Answer: GenerationIs. */
    record GetGeneration() implements OsdRequest {
        @Override
        public DiskId disk() { return NO_DISK; }
    }

    /** Who answers at this address, and what its scrubs have found; out of memory. Answer: Glanced. */
    record Glance() implements OsdRequest {
        @Override
        public DiskId disk() { return NO_DISK; }
    }

    /** In place of a disk where there is none yet. */
    DiskId NO_DISK = new DiskId(0, 0);

    /** What the disk's records say of a shard, without its bytes. Answer: Described, or Refused ABSENT / CORRUPT and why. */
    record DescribeShard(DiskId disk, ShardId shard) implements OsdRequest {}

    /**
     * Makes shards anew: the OSD reads what it needs (a copy, or exactly k others), proves it by the CRCs of the commit, writes it durably and
     * answers after that. Answer: Rebuilt, one result for each blob in the order asked; Refused only if nothing was begun.
     *
     * <p>Retry: yes, in any order and any number of times; a shard that is there by then is AlreadyThere. It may have happened when no answer
     * came. Allow for the time that the bytes take: the disks' speed bounds it.
     *
     * @param disk  one of the OSD that is asked; fastest if it is the first target of each blob
     * @param blobs 1 to {@link #MAX_REBUILD_BLOBS}, and at most {@link #MAX_REBUILD_BYTES} of shards to write
     */
    record RebuildShards(DiskId disk, List<RebuildBlob> blobs) implements OsdRequest {
        public RebuildShards { blobs = List.copyOf(blobs); }
    }

    /** Starts, stops or looks at the disk's scrub. A start of a running one and a stop of a stopped one change nothing. Answer: ScrubIs. */
    record ControlScrub(DiskId disk, ScrubOrder order) implements OsdRequest {}

    /** The byte form is the ordinal: append only. */
    enum ScrubOrder {
        /** Goes on where it was stopped, or begins a new pass. */
        START,
        /** Stops, and does not go on by itself; the place is kept. */
        STOP, STATUS
    }

    /**
     * Reads several small shards whole, in one go of the disk: what repair needs of it for many blobs. Answer: ShardsData.
     *
     * @param shards 1 to {@link #MAX_READ_SHARDS}, each below 1 MiB; as many of them are read as the answer has room for
     */
    record ReadShards(DiskId disk, List<ShardId> shards) implements OsdRequest {
        public ReadShards { shards = List.copyOf(shards); }
    }

    /**
     * Reads a blob that no row names, from any k of its shards, and says what its commit has to name. Answer: BlobSummed, or Refused TOO_FEW_SOURCES. Retry:
     * yes, nothing is changed.
     *
     * @param disk       any of the OSD that is asked
     * @param blobLength bytes of the blob, 1 to 64 MiB
     * @param sources    where its shards are, one for each index
     * @param runs       parts of the blob to hash, in order and apart from each other
     */
    record SumBlob(DiskId disk, PgId pg, BlobId blob, CodingScheme scheme, long blobLength, List<RebuildBlob.Place> sources,
            List<Run> runs) implements OsdRequest {
        public SumBlob {
            sources = List.copyOf(sources);
            runs = List.copyOf(runs);
        }

        /** Bytes of a blob. */
        public record Run(long offset, long length) {}
    }

    int MAX_READ_SHARDS = 64;

    /** Shards below this are small: they lie in their disk's log in the order of their coming, and {@link ReadShards} gives them. */
    int LARGE_SHARD_BYTES = 1 << 20;

    int MAX_REBUILD_BLOBS = 256;
    long MAX_REBUILD_BYTES = 64L << 20;
}
