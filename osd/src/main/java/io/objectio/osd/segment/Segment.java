package io.objectio.osd.segment;

import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIoException;
import java.util.Optional;

/**
 * One open segment file. Holders are counted: the file is closed when the last one lets go after it was retired, so that a compacted segment
 * stays readable to those who found their shard in it.
 */
final class Segment {
    private final PlaceSeed seed;
    private final DiskFile file;
    private final long fileBytes;
    private final Opener onceOpener;
    private int holders = 1;
    private Optional<DiskFile> once = Optional.empty();

    /** Opens the same file again. */
    interface Opener {
        DiskFile open() throws DiskIoException;
    }

    /** onceOpener: for {@link #once}. */
    Segment(PlaceSeed seed, DiskFile file, long fileBytes, Opener onceOpener) {
        this.seed = seed;
        this.file = file;
        this.fileBytes = fileBytes;
        this.onceOpener = onceOpener;
    }

    long sequence() { return seed.segment(); }

    PlaceSeed seed() { return seed; }

    DiskFile file() { return file; }

    /**
     * The file for reads past the page cache; the usual one while its name leads nowhere or elsewhere, as after compaction or with another disk in this one's
     * place. For holders; opened by the first, without the lock, as the disk may hang.
     */
    DiskFile once() throws DiskIoException {
        Optional<DiskFile> known = knownOnce();
        if (known.isPresent()) {
            return known.get();
        }
        DiskFile opened;
        try {
            opened = onceOpener.open();
        } catch (DiskIoException e) {
            if (e.kind() != DiskIoException.Kind.NOT_FOUND) {
                throw e;
            }
            return file;
        }
        if (!opened.identity().equals(file.identity())) {
            opened.close();
            return file;
        }
        synchronized (this) {
            if (once.isEmpty()) {
                once = Optional.of(opened);
                return opened;
            }
            known = once;
        }
        opened.close();
        return known.get();
    }

    private synchronized Optional<DiskFile> knownOnce() { return once; }

    long fileBytes() { return fileBytes; }

    /** One holder more; false if it is closed already. */
    synchronized boolean hold() {
        if (holders == 0) {
            return false;
        }
        holders++;
        return true;
    }

    void letGo() throws DiskIoException {
        synchronized (this) {
            holders--;
            if (holders > 0) {
                return;
            }
        }
        try (DiskFile _ = file) {
            Optional<DiskFile> second = knownOnce();
            if (second.isPresent()) {
                second.get().close();
            }
        }
    }

    /** Whether nobody but the set holds it. */
    synchronized boolean idle() { return holders <= 1; }
}
