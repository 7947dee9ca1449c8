package io.objectio.osd.store;

import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskLayout.LargeName;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.ShardTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the files of large shards that earlier openings of the disk have left. A file that no entry names was never completed, or its shard is deleted, and
 * nothing can name it any more. A full disk has millions, so this goes on while it serves (decision 0031).
 *
 * <p>Threads: {@link #tick} by one; the work runs on that of compaction.
 */
final class LargeFiles {
    /** About ten blocks of a directory, each a seek. On average: a directory is looked through in one go. */
    static final int FILES_PER_TICK = 500;
    private static final Logger log = LoggerFactory.getLogger(LargeFiles.class);

    private final DiskIo io;
    private final DiskLayout layout;
    private final ShardTable table;
    private final long mount;
    private final Queue<Path> directories;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final AtomicInteger allowed = new AtomicInteger();

    /** mount: how often the disk was opened, with this time. */
    LargeFiles(DiskIo io, DiskLayout layout, ShardTable table, long mount) throws DiskIoException {
        this.io = io;
        this.layout = layout;
        this.table = table;
        this.mount = mount;
        this.directories = new ConcurrentLinkedQueue<>(
                io.list(layout.large()).stream().filter(DiskLayout::isLargeDirectory).map(layout.large()::resolve).toList());
    }

    /** Of this opening's files. They need to be unique on the disk, and no opening makes 2^32 large shards. */
    long firstNumber() {
        return mount << Integer.SIZE | 1;
    }

    /** For a damaged log, where the completion may be what was lost. All at once, as the next opening does not know of the damage. */
    void quarantineUnnamed() throws DiskIoException, IndexException {
        for (Path directory : directories) {
            int _ = sweep(directory, false, () -> true);
        }
        directories.clear();
    }

    void tick(WorkPool pool, DiskHealth health, BooleanSupplier mayDelete) {
        if (!directories.isEmpty() && mayDelete.getAsBoolean() && !busy.get() && allowed.addAndGet(FILES_PER_TICK) > 0) {
            busy.set(true);
            if (pool.submit(() -> goOn(health, mayDelete), _ -> false).isEmpty()) {
                busy.set(false);
            }
        }
    }

    /** A directory that fails is left to the next opening. */
    private boolean goOn(DiskHealth health, BooleanSupplier mayDelete) {
        try {
            while (allowed.get() > 0 && !directories.isEmpty() && mayDelete.getAsBoolean()) {
                allowed.addAndGet(-sweep(directories.remove(), true, mayDelete));
            }
        } catch (DiskIoException e) {
            health.readFailed(e);
        } catch (IndexException e) {
            health.report(e.event(DiskEvent.READ_ERROR), String.valueOf(e.getMessage()));
        } finally {
            busy.set(false);
        }
        return true;
    }

    /** Returns how many files it had. */
    private int sweep(Path directory, boolean mayRemove, BooleanSupplier goOn) throws DiskIoException, IndexException {
        int removed = 0;
        int kept = 0;
        List<String> names = io.list(directory);
        for (int i = 0; i < names.size() && goOn.getAsBoolean(); i++) {
            Optional<LargeName> parsed = LargeName.parse(names.get(i));
            if (parsed.isPresent() && isNeeded(parsed.get())) {
                continue;
            }
            Path file = directory.resolve(names.get(i));
            if (mayRemove && parsed.isPresent()) {
                unlink(io, file);
                removed++;
            } else {
                io.rename(file, Quarantine.folder(io, layout).resolve(names.get(i)));
                kept++;
            }
        }
        if (removed + kept > 0) {
            log.info("large files without completion path={} removed={} quarantined={}", directory, removed, kept);
        }
        return names.size();
    }

    /** One of this opening may be on its way to its completion. */
    private boolean isNeeded(LargeName name) throws IndexException {
        return name.number() >>> Integer.SIZE == mount || table.find(name.shard())
                .filter(entry -> entry.kind() == IndexEntry.Kind.LARGE && entry.fileNumber() == name.number()).isPresent();
    }

    /** It may be gone already. */
    static void unlink(DiskIo io, Path file) throws DiskIoException {
        try {
            io.unlink(file);
        } catch (DiskIoException e) {
            if (e.kind() != DiskIoException.Kind.NOT_FOUND) {
                throw e;
            }
        }
    }
}
