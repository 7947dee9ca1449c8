package io.objectio.standalone;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileErrors;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.osd.OsdNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DIR, made if it is missing and locked against a second process for as long as this is open. */
final class DataDirectory implements OsdNode.PathKeeper, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DataDirectory.class);

    private final Path data;
    private final FileChannel lockFile;

    private DataDirectory(Path data, FileChannel lockFile) {
        this.data = data;
        this.lockFile = lockFile;
    }

    static DataDirectory open(StandaloneConfig config) throws StartRefused {
        try {
            Files.createDirectories(config.data());
            FileChannel lockFile = FileChannel.open(config.data().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(lockFile).isEmpty()) {
                lockFile.close();
                throw new StartRefused(ExitCode.REFUSED,
                        config.data() + " is in use by another process. Stop that one first, or name another"
                                + " directory with --data.");
            }
            return new DataDirectory(config.data(), lockFile);
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, config.data() + " cannot be used: " + FileErrors.reason(e)
                    + ". Give this user the right to write there, or name another directory with --data.", e);
        }
    }

    /** What the first start wrote; empty if there was none. */
    Optional<StoreFile> store() throws StartRefused {
        try {
            return StoreFile.read(data);
        } catch (IOException e) {
            throw new StartRefused(ExitCode.REFUSED, StoreFile.in(data) + " cannot be used: " + FileErrors.reason(e)
                    + ". Put its copy from a disk, DISK/metadata/store, in its place; nothing was changed.", e);
        }
    }

    void write(StoreFile store) throws StartRefused {
        try {
            store.write(data);
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, StoreFile.in(data) + " cannot be written: " + FileErrors.reason(e), e);
        }
    }

    /** Beside a copy of the metadata: without it a store whose whole directory is lost would not know its disks. One thread for each copy, as it may hang. */
    void copyTo(Path copy) throws IOException {
        StoreFile known = known();
        try {
            if (StoreFile.read(copy, data).equals(Optional.of(known))) {
                return;
            }
        } catch (IOException e) {
            log.warn("a copy of the store file is written anew folder={} cause=\"{}\"", copy, FileErrors.reason(e));
        }
        known.write(copy, data);
    }

    synchronized void moved(NodeId member, Path folder) throws IOException {
        StoreFile before = known();
        StoreFile after = before.withMoved(member, folder);
        if (!after.equals(before)) {
            after.write(data);
        }
    }

    @Override
    public synchronized void added(OsdId osd, Path path) throws IOException {
        known().withAdded(new StoreFile.Entry(osd, path)).write(data);
    }

    @Override
    public synchronized void removed(OsdId osd, Path path) throws IOException { known().without(path).write(data); }

    private synchronized StoreFile known() throws IOException {
        return StoreFile.read(data).orElseThrow(() -> new IOException(StoreFile.in(data) + " is gone"));
    }

    @Override
    public void close() throws IOException { lockFile.close(); }

    private static Optional<FileLock> tryLock(FileChannel file) throws IOException {
        try {
            return Optional.ofNullable(file.tryLock());
        } catch (OverlappingFileLockException e) {
            return Optional.empty();
        }
    }
}
