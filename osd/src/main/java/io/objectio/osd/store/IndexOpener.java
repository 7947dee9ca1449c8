package io.objectio.osd.store;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.Clock;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskRefused.Reason;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.index.ShardIndex;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the indexes of disks. One that cannot be opened, is another disk's, or showed damage when it was last open is moved aside, and the replay makes it
 * again from the log, which has everything. One that only lacks space or a descriptor waits for it. Threads: one at a time for a disk.
 */
final class IndexOpener {
    private static final Logger log = LoggerFactory.getLogger(IndexOpener.class);

    private final DiskIo io;
    private final ShardIndex.Opener indexes;
    private final Clock clock;
    /** A damaged block shows only when it is read, which an opening need not do. */
    private final Map<DiskId, ShardIndex> lastOpened = new ConcurrentHashMap<>();

    IndexOpener(DiskIo io, ShardIndex.Opener indexes, Clock clock) {
        this.io = io;
        this.indexes = indexes;
        this.clock = clock;
    }

    /** The caller closes it. */
    ShardIndex open(DiskLayout layout, DiskId disk, boolean readOnly) throws DiskRefused, DiskIoException {
        Optional<IndexException> damage = Optional.ofNullable(lastOpened.get(disk)).flatMap(ShardIndex::damage);
        if (damage.isPresent() && !readOnly) {
            return anew(layout, disk, damage.get());
        }
        try {
            return claimed(layout, disk);
        } catch (IndexException e) {
            if (readOnly || e.noSpace() || e.noDescriptor()) {
                throw new DiskRefused(Reason.IO_ERROR,
                        "disk " + layout.root() + (readOnly ? " is read-only and" : e.noSpace() ? " is full and" : ":")
                                + " its index does not open: "
                                + e.getMessage(),
                        e);
            }
            return anew(layout, disk, e);
        }
    }

    private ShardIndex anew(DiskLayout layout, DiskId disk, IndexException why) throws DiskRefused, DiskIoException {
        removeOlderOnes(Quarantine.folder(io, layout));
        Path aside = layout.quarantine().resolve(DiskLayout.INDEX_ASIDE + clock.millis());
        log.error("index unusable, made again from the log path={} movedTo={}", layout.root(), aside, why);
        lastOpened.remove(disk);
        io.rename(layout.index(), aside);
        io.createDirectories(layout.index());
        io.syncDirectory(layout.quarantine());
        io.syncDirectory(layout.root());
        try {
            return claimed(layout, disk);
        } catch (IndexException e) {
            throw new DiskRefused(Reason.IO_ERROR, "disk " + layout.root() + ": " + e.getMessage(), e);
        }
    }

    /** Each may have gigabytes, which the new one needs; the last is enough to look at. */
    private void removeOlderOnes(Path quarantine) {
        try {
            for (String name : io.list(quarantine)) {
                Path index = quarantine.resolve(name);
                if (name.matches(DiskLayout.INDEX_ASIDE + "\\d+") && !Files.isSymbolicLink(index)) {
                    for (String file : io.list(index)) {
                        io.unlink(index.resolve(file));
                    }
                    io.unlink(index);
                }
            }
        } catch (DiskIoException e) {
            log.warn("an older index is not removed path={} cause=\"{}\"", quarantine, e.getMessage());
        }
    }

    private ShardIndex claimed(DiskLayout layout, DiskId disk) throws IndexException {
        ShardIndex index = indexes.open(layout.index());
        try {
            index.claim(disk);
        } catch (IndexException e) {
            index.close();
            throw e;
        }
        lastOpened.put(disk, index);
        return index;
    }
}
