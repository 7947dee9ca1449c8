package io.objectio.osd.disk;

import io.objectio.osd.disk.CachedNode.Change;
import io.objectio.osd.disk.CachedNode.Directory;
import io.objectio.osd.disk.CachedNode.File;
import io.objectio.osd.disk.DiskIoException.Kind;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that knows what is only in its cache. A power cut keeps, loses, tears or reorders what was not synced, bytes in sectors of
 * 512 and names one by one; calls fail, hang or run out of space when told to. Strict: whoever leaves a handle open is found by {@link
 * #assertNothingOpen}. Threads: any; one call at a time.
 */
public final class FaultyDisk implements DiskIo {
    /** What becomes of unsynced things in a power cut. */
    public enum Loss {
        KEPT, LOST, TORN, REORDERED
    }

    /** A call that changes something, a read or a look, for faults to choose from. */
    public enum Call {
        READ, WRITE, SYNC, TRUNCATE, OPEN_NEW, RENAME, UNLINK, SYNC_DIRECTORY, MAKE_DIRECTORY, STAT
    }

    private Directory root = new Directory(1);
    private long nextInode = 2;
    private long totalBytes = 1L << 40;
    private long freeBytes = 1L << 40;
    private DiskSpace.Inodes inodes = DiskSpace.Inodes.UNLIMITED;
    private long longestFile = Long.MAX_VALUE;
    private int generation;
    private long reads;
    private boolean skipFileSyncs;
    private boolean reserves = true;
    private final PlannedFaults faults = new PlannedFaults();
    private final Set<Handle> handles = new HashSet<>();
    private final HangingCalls hanging = new HangingCalls();

    /** Cuts the power at the n-th change from now (1 is the next): it is half done and all later calls fail, until {@link #powerOn}. */
    public synchronized void cutPowerAt(long nth) {
        faults.cutPowerAt(nth);
    }

    /** Changes so far: writes, syncs, truncates, renames and so on. */
    public synchronized long changes() { return faults.changes(); }

    /** Reads that touch this byte of a file fail from now on. */
    public synchronized void spoil(Path path, long offset) {
        faults.spoil(path, offset);
    }

    /** They succeed again, as after a cable was mended. */
    public synchronized void mend() { faults.mend(); }

    /** Reads of files so far. */
    public synchronized long reads() { return reads; }

    public synchronized boolean powerIsCut() { return faults.powerIsCut(); }

    /** From now on the call fails where the path fits, after skip good ones. */
    public synchronized void failOn(Call call, Predicate<Path> where, int skip, Kind kind, boolean once) {
        faults.failOn(call, where, skip, kind, once);
    }

    public synchronized void noFault() { faults.noFault(); }

    /** Planted bug: file syncs do nothing and say that they did. */
    public synchronized void skipFileSyncs() { skipFileSyncs = true; }

    /** As a file system without fallocate. */
    public synchronized void reserveNothing() { reserves = false; }

    /** The path leads nowhere from now on, as after an unmount; what is open stays open. */
    public synchronized void hide(Path path) {
        faults.hide(path);
    }

    public synchronized void show(Path path) { faults.show(path); }

    /** No file grows beyond so many bytes, whatever {@link #space} says. */
    public synchronized void noSpaceBeyond(long length) {
        longestFile = length;
    }

    public synchronized void space(long total, long free) {
        totalBytes = total;
        freeBytes = free;
    }

    public synchronized void inodes(long total, long free) { inodes = new DiskSpace.Inodes(total, free); }

    /** Writes and syncs stand still until {@link #resume}. */
    public void hang() { hanging.hang(false, true); }

    /** Reads stand still, too. */
    public void hangReads() { hanging.hang(true, true); }

    /** Reads stand still, and writes and syncs go on. */
    public void hangOnlyReads() { hanging.hang(true, false); }

    public void resume() { hanging.resume(); }

    /** Whether a thread whose name begins like this stands still in a call. */
    public boolean hangs(String threadName) {
        return hanging.hangs(threadName);
    }

    /** New calls pass; those that stand still do so until the answer is run. */
    public Runnable hangNoMore() {
        return hanging.letNewOnesPass();
    }

    /** After a power cut, or instead of one: handles are dead, and unsynced things are lost as told, by a seed. */
    public synchronized void powerOn(Loss loss, long seed) {
        root.settle(loss, new Random(seed));
        onlyKilled();
    }

    /** The cut was of the process alone: handles are dead, and unsynced things can be read and are still not durable. */
    public synchronized void onlyKilled() {
        faults.powerOn();
        generation++;
        handles.clear();
    }

    /** A disk with the same durable content and nothing else. */
    public synchronized FaultyDisk copy() {
        FaultyDisk copy = new FaultyDisk();
        copy.root = root.copy();
        copy.nextInode = nextInode;
        copy.totalBytes = totalBytes;
        copy.freeBytes = freeBytes;
        return copy;
    }

    /** Content of a file as a reader sees it. */
    public synchronized byte[] content(Path path) throws DiskIoException {
        return file(path, "look at").content().clone();
    }

    /** Names in a directory, also while the power is off. */
    public synchronized List<String> names(Path path) throws DiskIoException {
        return List.copyOf(directory(path, "look at").names().keySet());
    }

    /** Puts content in place, durably: for planting damage. */
    public synchronized void plant(Path path, byte[] content) throws DiskIoException {
        file(path, "plant").plant(content);
    }

    /** Flips a bit of a synced file on the disk, while the cache keeps the good one. */
    public synchronized void rotBeneathTheCache(Path path, int offset) throws DiskIoException {
        file(path, "rot").rot(offset);
    }

    public synchronized void assertNothingOpen() {
        if (!handles.isEmpty()) {
            throw new AssertionError("left open: " + handles.stream().map(handle -> handle.path.toString()).sorted().toList());
        }
    }

    private CachedNode node(Path path, String operation) throws DiskIoException {
        faults.needPath(operation, path);
        CachedNode node = root;
        for (Path name : path) {
            CachedNode next = node instanceof Directory directory ? directory.names().get(name.toString()) : null;
            if (next == null) {
                throw new DiskIoException(Kind.NOT_FOUND, operation, path, "no such file or directory");
            }
            node = next;
        }
        return node;
    }

    private File file(Path path, String operation) throws DiskIoException {
        if (node(path, operation) instanceof File file) {
            return file;
        }
        throw new DiskIoException(Kind.FAILED, operation, path, "is a directory");
    }

    private Directory directory(@Nullable Path path, String operation) throws DiskIoException {
        if (path == null) {
            return root;
        }
        if (node(path, operation) instanceof Directory directory) {
            return directory;
        }
        throw new DiskIoException(Kind.FAILED, operation, path, "is no directory");
    }

    private static String nameOf(Path path) { return String.valueOf(path.getFileName()); }

    @Override
    public synchronized DiskFile open(Path path, Mode mode) throws DiskIoException {
        File file;
        if (mode == Mode.CREATE_NEW || mode == Mode.CREATE_LARGE) {
            Directory parent = directory(path.getParent(), "open");
            if (parent.names().containsKey(nameOf(path))) {
                throw new DiskIoException(Kind.EXISTS, "open", path, "exists");
            }
            boolean cutHere = faults.enter(Call.OPEN_NEW, path);
            file = new File(nextInode++);
            parent.change(Map.of(nameOf(path), Optional.of(file)));
            faults.end(cutHere, Call.OPEN_NEW, path);
        } else {
            faults.enter(Call.READ, path);
            file = file(path, "open");
        }
        Handle handle = new Handle(path, file, generation, mode == Mode.READ_DIRECT);
        handles.add(handle);
        return handle;
    }

    @Override
    public synchronized void createDirectories(Path path) throws DiskIoException {
        Directory at = root;
        Path so = path.getRoot() == null ? Path.of("") : path.getRoot();
        for (Path name : path) {
            so = so.resolve(name);
            CachedNode next = at.names().get(name.toString());
            if (next == null) {
                boolean cutHere = faults.enter(Call.MAKE_DIRECTORY, so);
                next = new Directory(nextInode++);
                at.change(Map.of(name.toString(), Optional.of(next)));
                faults.end(cutHere, Call.MAKE_DIRECTORY, so);
            }
            if (!(next instanceof Directory below)) {
                throw new DiskIoException(Kind.EXISTS, "make directory", so, "is a file");
            }
            at = below;
        }
    }

    @Override
    public synchronized void createDirectory(Path path) throws DiskIoException {
        directory(path.getParent(), "make directory");
        createDirectories(path);
    }

    @Override
    public synchronized List<String> list(Path path) throws DiskIoException {
        faults.enter(Call.READ, path);
        return List.copyOf(directory(path, "list").names().keySet());
    }

    @Override
    public synchronized Optional<FileIdentity> identify(Path path) throws DiskIoException {
        try {
            faults.enter(Call.STAT, path);
            CachedNode node = node(path, "stat");
            return Optional.of(new FileIdentity(1, node.inode));
        } catch (DiskIoException e) {
            if (e.kind() == Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public synchronized void rename(Path from, Path to) throws DiskIoException {
        CachedNode node = node(from, "rename");
        Directory source = directory(from.getParent(), "rename");
        Directory target = directory(to.getParent(), "rename");
        boolean cutHere = faults.enter(Call.RENAME, from);
        if (source == target) {
            Map<String, Optional<CachedNode>> change = new HashMap<>();
            change.put(nameOf(from), Optional.empty());
            change.put(nameOf(to), Optional.of(node));
            source.change(change);
        } else {
            target.change(Map.of(nameOf(to), Optional.of(node)));
            source.change(Map.of(nameOf(from), Optional.empty()));
        }
        faults.end(cutHere, Call.RENAME, from);
    }

    @Override
    public synchronized void unlink(Path path) throws DiskIoException {
        if (node(path, "unlink") instanceof Directory directory && !directory.names().isEmpty()) {
            throw new DiskIoException(Kind.FAILED, "unlink", path, "is not empty");
        }
        boolean cutHere = faults.enter(Call.UNLINK, path);
        directory(path.getParent(), "unlink").change(Map.of(nameOf(path), Optional.empty()));
        faults.end(cutHere, Call.UNLINK, path);
    }

    @Override
    public synchronized void syncDirectory(Path path) throws DiskIoException {
        Directory directory = directory(path, "sync directory");
        faults.end(faults.enter(Call.SYNC_DIRECTORY, path), Call.SYNC_DIRECTORY, path);
        directory.sync();
    }

    @Override
    public synchronized DiskSpace space(Path path) throws DiskIoException {
        node(path, "ask the space of");
        return new DiskSpace(totalBytes, freeBytes, inodes);
    }

    private final class Handle implements DiskFile {
        private final Path path;
        private final File file;
        private final int born;
        private final boolean direct;
        private boolean holdsLock;

        Handle(Path path, File file, int born, boolean direct) {
            this.path = path;
            this.file = file;
            this.born = born;
            this.direct = direct;
        }

        private void alive(String operation) throws DiskIoException {
            if (born != generation) {
                throw new DiskIoException(Kind.FAILED, operation, path, "the handle is from before the power cut");
            }
            if (!handles.contains(this)) {
                throw new DiskIoException(Kind.FAILED, operation, path, "the handle is closed");
            }
        }

        @Override
        public int read(ByteBuffer target, long offset) throws DiskIoException {
            hanging.read();
            synchronized (FaultyDisk.this) {
                alive("read");
                reads++;
                faults.enter(Call.READ, path);
                boolean pastTheCache = direct && offset % 4096 == 0 && target.alignmentOffset(target.position(), 4096) == 0;
                byte[] content = pastTheCache ? file.onDisk() : file.content();
                int count = Math.clamp(content.length - offset, 0, target.remaining());
                faults.needGoodSectors(path, offset, count);
                target.put(content, (int) Math.min(offset, content.length), count);
                return count;
            }
        }

        @Override
        public void write(ByteBuffer[] sources, long offset) throws DiskIoException {
            hanging.write();
            synchronized (FaultyDisk.this) {
                alive("write");
                int total = 0;
                for (ByteBuffer source : sources) {
                    total += source.remaining();
                }
                needSpace(offset + total);
                byte[] bytes = new byte[total];
                int at = 0;
                for (ByteBuffer source : sources) {
                    int length = source.remaining();
                    source.get(bytes, at, length);
                    at += length;
                }
                boolean cutHere;
                try {
                    cutHere = faults.enter(Call.WRITE, path);
                } catch (DiskIoException e) {
                    // A failed write may have written a part.
                    file.change(new Change(offset, Arrays.copyOf(bytes, total / 2), 0));
                    throw e;
                }
                file.change(new Change(offset, bytes, 0));
                faults.end(cutHere, Call.WRITE, path);
            }
        }

        private void needSpace(long length) throws DiskIoException {
            if (length > longestFile && length > file.content().length) {
                throw new DiskIoException(Kind.NO_SPACE, "write", path, "no space left on device");
            }
        }

        @Override
        public void sync() throws DiskIoException {
            hanging.write();
            synchronized (FaultyDisk.this) {
                alive("sync");
                boolean cutHere;
                try {
                    cutHere = faults.enter(Call.SYNC, path);
                } catch (DiskIoException e) {
                    // As Linux does: what could not be written is dropped, and the next sync would say that all is well.
                    if (e.kind() == Kind.FAILED && !faults.powerIsCut()) {
                        file.dropUnsynced();
                    }
                    throw e;
                }
                faults.end(cutHere, Call.SYNC, path);
                if (!skipFileSyncs) {
                    file.sync();
                }
            }
        }

        @Override
        public void truncate(long length) throws DiskIoException {
            synchronized (FaultyDisk.this) {
                alive("truncate");
                boolean cutHere = faults.enter(Call.TRUNCATE, path);
                file.change(new Change(0, null, length));
                faults.end(cutHere, Call.TRUNCATE, path);
            }
        }

        @Override
        public boolean reserve(long length) throws DiskIoException {
            synchronized (FaultyDisk.this) {
                alive("reserve");
                needSpace(length);
                if (reserves && length > file.content().length) {
                    file.change(new Change(length - 1, new byte[1], 0));
                }
                return reserves;
            }
        }

        @Override
        public long length() throws DiskIoException {
            synchronized (FaultyDisk.this) {
                alive("length");
                return file.content().length;
            }
        }

        @Override
        public FileIdentity identity() { return new FileIdentity(1, file.inode); }

        @Override
        public boolean tryLock() throws DiskIoException {
            synchronized (FaultyDisk.this) {
                alive("lock");
                if (file.locked) {
                    return false;
                }
                file.locked = true;
                holdsLock = true;
                return true;
            }
        }

        @Override
        public void close() {
            synchronized (FaultyDisk.this) {
                if (handles.remove(this) && holdsLock && born == generation) {
                    file.locked = false;
                }
            }
        }
    }
}
