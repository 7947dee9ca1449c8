package io.objectio.osd.store;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.segment.SegmentReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the bytes of a damaged shard for people to look at, after it was replaced: a small one's record is copied to quarantine/, a large one's file is moved
 * there. The store needs nothing of it: a file that stays where it was is an orphan, which the next start deals with. Any thread.
 */
final class Quarantine {
    private static final Logger log = LoggerFactory.getLogger(Quarantine.class);

    private final StoreParts parts;
    private final CachedShards cached;

    Quarantine(StoreParts parts, CachedShards cached) {
        this.parts = parts;
        this.cached = cached;
    }

    /** Made anew if somebody has emptied it too well; not at the path of a disk that is gone. */
    static Path folder(DiskIo io, DiskLayout layout) throws DiskIoException {
        if (io.identify(layout.quarantine()).isEmpty() && io.identify(layout.log()).isPresent()) {
            io.createDirectory(layout.quarantine());
            io.syncDirectory(layout.root());
        }
        return layout.quarantine();
    }

    /** Ends with whether anything was kept. */
    CompletableFuture<Boolean> keep(ShardId shard, IndexEntry damaged) {
        cached.forget(shard);
        // Not on the file threads: they may wait for the memory that this write has until it ends (SpilledShards).
        return parts.backgroundReads().submit(() -> keepNow(shard, damaged), _ -> false)
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private boolean keepNow(ShardId shard, IndexEntry damaged) {
        Path to = parts.layout().quarantine().resolve(DiskLayout.name(shard) + String.format("-%016x", damaged.sequence()));
        try {
            folder(parts.io(), parts.layout());
            boolean kept = damaged.kind() == IndexEntry.Kind.SHARD ? copyRecord(damaged, to) : moveFile(shard, damaged, to);
            if (kept) {
                parts.io().syncDirectory(parts.layout().quarantine());
            }
            log.info("damaged shard replaced shard={} kept={}", shard, kept ? to : "nothing");
            return kept;
        } catch (DiskIoException e) {
            log.warn("damaged shard replaced, and its bytes not kept shard={} path={}", shard, to, e);
            parts.health().writeFailed(e);
            return false;
        }
    }

    private boolean moveFile(ShardId shard, IndexEntry damaged, Path to) throws DiskIoException {
        Path file = parts.layout().largeFile(shard, damaged.fileNumber());
        try {
            parts.io().rename(file, to);
            return true;
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.FAILED) {
                // As a rotten inode does it. That is one file, and no shard was being written.
                parts.health().readFailed(e);
                return false;
            }
            // Asked afterwards: LargeFiles may remove it at any time.
            if (e.kind() != DiskIoException.Kind.NOT_FOUND || parts.io().identify(file).isPresent()) {
                throw e;
            }
            return false;
        }
    }

    /** False if there is nothing to keep, as on a bad sector. */
    private boolean copyRecord(IndexEntry damaged, Path to) throws DiskIoException {
        ByteBuffer bytes = ByteBuffer.allocateDirect(SegmentReader.headLength(damaged) + (int) damaged.dataLength());
        try {
            if (parts.log().reader().readRaw(damaged, 0, bytes).isEmpty()) {
                return false;
            }
        } catch (DiskIoException e) {
            parts.health().readFailed(e);
            return false;
        }
        if (parts.io().identify(to).isEmpty()) {
            try (DiskFile file = parts.io().open(to, DiskIo.Mode.CREATE_NEW)) {
                file.write(bytes.flip(), 0);
                file.sync();
            }
        }
        return true;
    }
}
