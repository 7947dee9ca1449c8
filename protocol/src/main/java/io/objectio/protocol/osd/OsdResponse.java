package io.objectio.protocol.osd;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.rpc.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Responses of an OSD. */
public sealed interface OsdResponse extends Message {
    /** The cell was taken in; not durable yet. A credit for one more. */
    record CellReceived() implements OsdResponse {}

    /** The whole shard is on stable storage, its CRCs verified before it was written. */
    record ShardDurable() implements OsdResponse {}

    /** The shard was forgotten, or was not open. */
    record Abandoned() implements OsdResponse {}

    /**
     * Bytes with the CRCs that they were written with. For a gateway the OSD has checked them, and so does the gateway. Another OSD may get them unchecked, and
     * proves them or what it makes of them.
     *
     * @param shardCrc    of the whole shard that they are from; the reader compares it with the commit's
     * @param checkedHere the OSD is in this process, and this is the very memory that it checked: no need to do it again. Never true of what came over a wire
     */
    record CellData(int shardCrc, CrcList granuleCrcs, Payload data, boolean checkedHere) implements OsdResponse {
        public CellData(int shardCrc, CrcList granuleCrcs, Payload data) { this(shardCrc, granuleCrcs, data, false); }

        @Override
        public Payload payload() { return data; }
    }

    /** Whole shards in one piece of memory, one part for each shard in the order asked. What lies between them is nobody's concern. */
    record ShardsData(List<ShardPart> parts, Payload data) implements OsdResponse {
        public ShardsData { parts = List.copyOf(parts); }

        @Override
        public Payload payload() { return data; }
    }

    /** What became of one shard in ReadShards. */
    sealed interface ShardPart {
        /** Length bytes at at, unchecked: whoever reads proves them, or what it makes of them. The manifest as in Described. */
        record Found(int at, int length, int shardCrc, CrcList granuleCrcs, Bytes manifest) implements ShardPart {}

        /** Not among the bytes, whatever the reason: a ReadCell says what is the matter with it, if anything is. */
        record NotRead() implements ShardPart {}
    }

    /** Per shard, in the order asked. */
    record Verified(List<ShardCheck> checks) implements OsdResponse {
        public Verified { checks = List.copyOf(checks); }
    }

    record ShardPage(List<ShardEntry> shards, boolean more) implements OsdResponse {
        public ShardPage { shards = List.copyOf(shards); }
    }

    /**
     * What became of a ControlDisk.
     *
     * @param disk    whose it is, or NO_DISK
     * @param done    false: refused and nothing was changed; the message says why and what to do
     */
    record DiskControlled(DiskId disk, boolean done, String message) implements OsdResponse {}

    /** One row of an inventory. */
    record ShardEntry(ShardId shard, long length, int shardCrc) {}

    /** It was not done; reason says whether another try can help. */
    record Refused(Reason reason, String message) implements OsdResponse {
        /** As operators read it within another message. */
        @Override
        public String toString() { return reason + ": " + message; }
    }

    /** A shard as its record has it; the manifest is empty on shards that carry none. */
    record Described(long length, int shardCrc, Bytes manifest) implements OsdResponse {}

    /** CRC-32C of the plain bytes and of each of the k + m shards, and the MD5 of each run. */
    record BlobSummed(int plainCrc, CrcList shardCrcs, List<Bytes> md5s) implements OsdResponse {
        public BlobSummed { md5s = List.copyOf(md5s); }
    }

    /** One for each blob, in the order asked, and how clients fare here meanwhile. */
    record Rebuilt(List<RebuildResult> results, Foreground foreground) implements OsdResponse {
        public Rebuilt { results = List.copyOf(results); }
    }

    record ScrubIs(ScrubStatus status) implements OsdResponse {}

    /** 0: it has heard of none. */
    record GenerationIs(int generation) implements OsdResponse {}

    /** wrong: of each open disk whose scrub has read its note. */
    record Glanced(OsdId osd, List<WrongBlobs> wrong) implements OsdResponse {
        public Glanced { wrong = List.copyOf(wrong); }
    }

    /** As {@link ScrubStatus#blobsWrong}. */
    record WrongBlobs(DiskId disk, long count) {}

    /**
     * The scrub of one disk.
     *
     * @param running        a pass is to go on now
     * @param open           a pass was begun and is not at its end: it goes on, or was stopped in the middle
     * @param started        when this pass, or if none is open the last one, began; empty if there was none
     * @param ended          when the last whole pass ended; empty if there was none
     * @param shardsChecked  of this pass
     * @param bytesChecked   of this pass
     * @param shardsInAll    on the disk now
     * @param bytesInAll     on the disk now
     * @param damaged        shards found damaged in this pass, each reported to be rebuilt
     * @param blobsChecked   read whole and compared with their commits in this pass
     * @param blobsWrong     blobs that are not what was committed, found in this pass or an earlier one; a hundred at most
     * @param passes         that were ended on this disk
     * @param bytesPerSecond the limit
     * @param next           when the next pass is due by schedule
     * @param note           why it stands still, if it does though it should run
     */
    record ScrubStatus(boolean running, boolean open, Optional<Instant> started, Optional<Instant> ended, long shardsChecked,
            long bytesChecked,
            long shardsInAll, long bytesInAll, long damaged, long blobsChecked, long blobsWrong, long passes, long bytesPerSecond,
            Optional<Instant> next, String note) {}

    /**
     * What clients' requests have met at this OSD of late, for whoever works in the background and is to give way.
     *
     * @param running   requests of gateways that are being answered now
     * @param samples   how many requests of gateways the two figures are made of; 0: none came of late
     * @param p50Micros and p99Micros: from the arrival of a request to its answer
     * @param seeks     a disk there does, and so takes the requests of repair one at a time
     */
    record Foreground(int running, int samples, int p50Micros, int p99Micros, boolean seeks) {}

    /** What became of one shard in VerifyShards. */
    sealed interface ShardCheck {
        ShardId shard();

        record Intact(ShardId shard, long length, int crc) implements ShardCheck {}

        record Corrupt(ShardId shard, int expectedCrc, int actualCrc) implements ShardCheck {}

        record Missing(ShardId shard) implements ShardCheck {}

        record Unreadable(ShardId shard, String why) implements ShardCheck {}
    }

    /** The byte form is the ordinal: append only. */
    enum Reason {
        /** No such disk on this OSD: fetch the map. */
        UNKNOWN_DISK,
        /** The disk is FAILED: another disk. */
        DISK_FAILED,
        /** The disk's folder is away: another disk. */
        DISK_AWAY,
        /** No room: another disk. */
        DISK_FULL,
        /** The queue is full; nothing was done: again after a pause. */
        BUSY,
        /** The write's epoch is older than known here: fetch the group's row, send again under it. */
        STALE_EPOCH,
        /** Bytes do not match their CRCs: damaged on the way, send again. */
        WRONG_CRC,
        /** The id holds other bytes already: never send again. */
        DIFFERENT_BYTES,
        /** A cell out of order, over the length, or of a shard that was abandoned. */
        BAD_SEQUENCE,
        /** No such shard here. */
        ABSENT,
        /** The shard's bytes are damaged; whoever met it tells repair. */
        CORRUPT,
        /** The OSD lost touch with meta for longer than its lease: no writes until it is back. */
        FENCED,
        /** The request itself is wrong (offset, length, count). */
        BAD_REQUEST,
        /** Fewer than k shards of the blob can be read; the faults of the sources say why. Again when more are back. */
        TOO_FEW_SOURCES
    }
}
