package io.objectio.osd.store;

import io.objectio.common.buffer.BufferPool;
import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.segment.SegmentReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Reads all of a shard from the disk and compares it with each of its CRCs: the head's, the granules', the whole one's. It reads past the page cache, which
 * may still have what the disk has lost. Called on the disk's threads.
 */
final class WholeShardCheck {
    /** Of a large shard, read at once: beside clients each read is a seek. */
    private static final int CHECK_BYTES = DiskStore.LARGE_SHARD_BYTES;
    /** Holds the blocks of the longest record of a log. */
    private static final int BUFFER_BYTES = DiskStore.LARGE_SHARD_BYTES + (32 << 10);
    /** More than a disk has threads that check. Nobody waits for one: time that a thread waits counts as its disk's, and a disk that hangs has its own. */
    private static final int CHECKS_AT_ONCE = 8;

    private final DiskIo io;
    private final DiskLayout layout;
    private final SegmentReader segments;
    private final DiskHealth health;
    private final ErrorLog errors;
    private final BufferPool checks = new BufferPool("checks of shards", BUFFER_BYTES, CHECKS_AT_ONCE);

    WholeShardCheck(StoreParts parts) {
        this.io = parts.io();
        this.layout = parts.layout();
        this.segments = parts.log().reader();
        this.health = parts.health();
        this.errors = parts.errors();
    }

    /** Present or Corrupt, or Busy for want of memory; empty if the place is gone. */
    Optional<ShardLookup> at(ShardId shard, IndexEntry entry) throws DiskIoException {
        Optional<ByteBuffer> buffer = checks.takeNow();
        if (buffer.isEmpty()) {
            return Optional.of(new ShardLookup.Busy(shard));
        }
        try {
            return read(shard, entry, buffer.get());
        } catch (DiskIoException e) {
            if (!health.isBadSector(e)) {
                throw e;
            }
            return Optional.of(errors.corrupt(shard, entry, 0, "cannot be read: " + e.getMessage()));
        } finally {
            checks.give(buffer.get());
        }
    }

    private Optional<ShardLookup> read(ShardId shard, IndexEntry entry, ByteBuffer buffer) throws DiskIoException {
        SegmentReader.Head head;
        // Straight from the disk, never from the cache of heads: this is what is to be proven.
        switch (segments.readOnce(shard, entry, buffer)) {
            case SegmentReader.Result.Good(SegmentReader.Head good) -> head = good;
            case SegmentReader.Result.Bad(String what) -> {
                return Optional.of(errors.corrupt(shard, entry, 0, what));
            }
            case SegmentReader.Result.Gone _ -> {
                return Optional.empty();
            }
        }
        CRC32C whole = new CRC32C();
        String bad = "";
        for (long at = 0; at < entry.dataLength(); at += CHECK_BYTES) {
            int wanted = (int) Math.min(CHECK_BYTES, entry.dataLength() - at);
            Optional<ByteBuffer> piece = piece(shard, entry, at, wanted, buffer);
            if (piece.isEmpty()) {
                return Optional.empty();
            }
            whole.update(piece.get().duplicate());
            if (piece.get().remaining() < wanted) {
                bad = "ends at " + (at + piece.get().remaining()) + " of " + entry.dataLength();
                break;
            }
            int[] crcs = Crc.granules(shard, at, piece.get());
            int first = (int) (at / Crc.GRANULE_BYTES);
            for (int i = 0; i < crcs.length && bad.isEmpty(); i++) {
                if (crcs[i] != head.granuleCrcs().get(first + i)) {
                    bad = String.format("granule %d has CRC %08x and should have %08x", first + i, crcs[i],
                            head.granuleCrcs().get(first + i));
                }
            }
        }
        int actual = (int) whole.getValue();
        if (!bad.isEmpty() || actual != entry.shardCrc()) {
            return Optional.of(errors.corrupt(shard, entry, actual, bad.isEmpty() ? "the whole shard's CRC" : bad));
        }
        return Optional.of(new ShardLookup.Present(new ShardHead(shard, head.header().scheme(), entry.dataLength(), head.manifest()),
                head.granuleCrcs(), actual));
    }

    /** Bytes of the shard's data as they are, or empty if its file is gone. buffer: has the blocks of a small shard already. */
    private Optional<ByteBuffer> piece(ShardId shard, IndexEntry entry, long offset, int length, ByteBuffer buffer) throws DiskIoException {
        if (entry.kind() == IndexEntry.Kind.SHARD) {
            long dataAt = entry.offset() - SegmentReader.blocksFrom(entry) + SegmentReader.headLength(entry);
            return Optional.of(buffer.slice((int) (dataAt + offset), length));
        }
        try (DiskFile file = io.open(layout.largeFile(shard, entry.fileNumber()), DiskIo.Mode.READ_DIRECT)) {
            file.read(buffer.clear().limit(length), offset);
            return Optional.of(buffer.flip());
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
