package io.objectio.osd.store;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.segment.LogStretch;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.osd.OsdRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The shards of one disk.
 *
 * <p>Durability: {@link WriteResult.Stored} and {@link DeleteResult.Deleted} mean that a crash at any later moment keeps the effect. A shard
 * is written once under its id: the same bytes again are Stored, other bytes are {@link WriteResult.DifferentBytes} unless a rebuild has proven them.
 *
 * <p>Threads: any. No method waits for the disk but {@link #close}; futures complete normally with one of the listed results (never
 * exceptionally, save for a bug) on threads of the disk, where nothing may block. Payloads that are given are taken over: the store releases
 * them, also when it refuses. Payloads that are returned belong to the receiver.
 */
public interface DiskStore extends AutoCloseable {
    /** Shards below this are given whole or gathered in memory, and lie in the log; longer ones are files. */
    int LARGE_SHARD_BYTES = OsdRequest.LARGE_SHARD_BYTES;

    /** The most that one read returns, a frame's worth. */
    int MAX_READ_BYTES = 2 << 20;

    DiskIdentity identity();

    /** What the last start found and did. */
    ReplayStatus replayStatus();

    /** Writes a whole small shard, the fast path: one call, no copy. */
    CompletableFuture<WriteResult> put(ShardPut put);

    /**
     * The same for several rebuilt ones, which share a sync; one result for each, in the order given. The granules'
     * CRCs must be what the caller has just summed of these very bytes: they are compared with the shard's CRC, and the bytes are not read again.
     * Beside clients they share several short syncs, and the caller waits here for the turn of each.
     */
    List<CompletableFuture<WriteResult>> putAllInBackground(List<ShardPut> puts);

    /**
     * Begins a shard that comes cell by cell. The write belongs to owner (a connection): {@link #abandonAll} ends all of an owner's.
     *
     * <p>A shard of the id may exist already: that is found out at {@link ShardWrite#finish}, where the bytes can be compared. Here and in
     * {@link #put} it is then read: an intact one stays, a damaged one is replaced in one step, and its bytes go to quarantine/.
     */
    WriteOpening openShardWrite(Object owner, ShardHead head);

    /**
     * The same for who may wait while clients are served: on threads of its own, in turn with the reads in the background. A caller of low priority has to use this
     * one, as a thread that is started for it inherits the priority for good. Granules' CRCs are believed as by {@link #putAllInBackground}.
     * It replaces other bytes under its id, so it must be finished only with the CRC of its blob's commit.
     */
    WriteOpening openShardWriteInBackground(Object owner, ShardHead head);

    /** Gives up every unfinished write of the owner and gives its memory and space back. */
    void abandonAll(Object owner);

    /**
     * Reads part of a shard, checked granule by granule before it is handed out.
     *
     * @param offset a multiple of 64 KiB
     * @param length at least 1 and at most {@link #MAX_READ_BYTES}; what ends past the shard is cut at its end, what ends inside a granule is
     *               widened to the granule's border
     */
    CompletableFuture<ShardRead> read(ShardId shard, long offset, int length);

    /**
     * The same for who may wait while clients are served: on threads of its own, which get a processor and the device last. A piece of a large shard comes
     * {@link ShardRead.Unchecked}.
     */
    CompletableFuture<ShardRead> readInBackground(ShardId shard, long offset, int length);

    /**
     * Reads whole small shards in the background, as many of them as one answer of {@link #MAX_READ_BYTES} has room for. Their heads are checked, their bytes
     * are not. What is left out, for whatever reason, can be read alone.
     */
    CompletableFuture<ShardsRead> readSmall(List<ShardId> shards);

    /** Those of the shards that this disk knows nothing of; a look at its index alone. None if it cannot say. */
    CompletableFuture<Set<ShardId>> unknown(List<ShardId> shards);

    /** What the disk's own records say of a shard, without its bytes: length, CRCs, manifest. */
    CompletableFuture<ShardLookup> describe(ShardId shard);

    /** Reads the whole shard again and compares every CRC; scrub and repair call it. Changes nothing. */
    CompletableFuture<ShardVerification> verify(ShardId shard);

    /**
     * Checks the small shards in about so many bytes of the log (1 to {@link #MAX_READ_BYTES}) as {@link #verify} would, with one read in the background. A segment that a walk
     * from {@link LogCursor#START} has left without a doubt holds no damaged one, but for those that {@link #list} has as lost. Changes nothing.
     */
    CompletableFuture<LogStretch> checkLog(LogCursor from, int bytes);

    /**
     * One step through the superblocks and the headers of segments, which begins at 0: a copy that is damaged is written anew, and counts as an error of the disk.
     * Gives where to go on, which is the same place if the disk cannot be asked now; empty after the last.
     */
    CompletableFuture<Optional<Long>> checkHeaders(long at);

    /** Deletes; one result per shard in the order given. What is absent is Deleted: deleting any number of times is fine. Large shards may take seeks for each. */
    CompletableFuture<List<DeleteResult>> delete(List<ShardId> shards);

    /**
     * Shards by id, greater than after, at most limit (1 to 10,000): a page of the inventory, with what is lost of it. May fail with {@link NotListedException}.
     *
     * @param lookAtFiles of large shards, whether they are gone: seeks for each
     */
    CompletableFuture<List<ShardEntry>> list(Optional<ShardId> after, int limit, boolean lookAtFiles);

    /** Whether repair has found that its device seeks. */
    boolean seeks();

    /** Whether it does, and has a request of repair at this moment. */
    boolean seeksForRepair();

    /** What a service of this disk has noted under the name; empty if nothing, or nothing that can be read. */
    CompletableFuture<Optional<Bytes>> note(String name);

    /** Notes it in place of what was: at most 4 KiB, durable when true. A name has lower-case letters. */
    CompletableFuture<Boolean> keepNote(String name, Bytes value);

    /** Keeps the highest generation of metadata that was seen here, for {@link DiskIdentity#highestGeneration} of later openings; durable when true. */
    CompletableFuture<Boolean> sawGeneration(int generation);

    /** Figures for heartbeats and status; cheap. */
    DiskStats stats();

    /**
     * The once-a-second look at what happens by itself: is the directory still ours, is there space, does an I/O hang, is a checkpoint due.
     * Hands over at once.
     */
    void tick();

    /** Marks the disk FAILED by an operator or a test; it stays so until opened anew. */
    void fail(String cause);

    /** Looks now whether its path leads to the files that it has open, and is AWAY or back accordingly. Waits for the disk. */
    boolean present();

    /** How long it takes of late. */
    DiskPace pace();

    /** Whether it is slow against its peers: SUSPECT. */
    void slow(boolean now, String cause);

    /** Shows the disk as FAILED or SUSPECT until {@link #compared}; for one whose shards meta has to be asked about. Logs nothing: only the caller knows what a disk was before it was opened. */
    void hold(DiskState shown, String cause);

    /** Meta has this open disk as FAILED: shown so until {@link #compared}, and logged unless it was shown so already. */
    void failedInMeta(String cause);

    /** Its inventory was compared with what meta has, and what it lacks was reported. */
    void compared();

    /** Writes the index to disk, so that a start from here replays nothing; true when done. */
    CompletableFuture<Boolean> checkpoint();

    /** The closed segments of the log, oldest first, with what compaction would gain. */
    List<SegmentFigures> segments();

    /** Copies what lives in one closed segment to the log's end and removes the segment. */
    CompletableFuture<CompactionResult> compact(long segment);

    /** Finishes what is acknowledged, flushes, unlocks. Unfinished writes are abandoned. Waits; safe to call twice. */
    @Override
    void close();
}
