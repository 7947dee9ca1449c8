package io.objectio.osd.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The only door to data files, so that tests can put a disk behind it that forgets, tears, reorders, fails and hangs.
 *
 * <p>Names are durable only after {@link #syncDirectory} of the directory that holds them; bytes only after {@link DiskFile#sync}.
 * Threads: any. None of the calls retries.
 */
public interface DiskIo {
    /** How a file is opened. */
    enum Mode {
        READ, READ_WRITE,
        /** As READ_WRITE, and {@link DiskFile#writeDurably} is one call past the page cache, where the file system can do that. */
        READ_WRITE_DIRECT,
        /** The same for large writes only; small ones stay in the page cache for their readers. */
        READ_WRITE_LARGE_DIRECT,
        /** For reading large pieces that nobody reads again soon: the page cache may be passed by. */
        READ_ONCE,
        /** For reading what the disk itself has: whole blocks into aligned memory pass the page cache by, wherever the file system can. */
        READ_DIRECT,
        /** For reading and writing; EXISTS if it is there. */
        CREATE_NEW,
        /** As CREATE_NEW, for a large file that is written once in large pieces: the page cache may be passed by. */
        CREATE_LARGE
    }

    DiskFile open(Path path, Mode mode) throws DiskIoException;

    /** For reads of what the page cache has; empty where that cannot be had, and then {@link #open} is the way. */
    default Optional<CachedFile> openCached(Path path) {
        return Optional.empty();
    }

    /** Makes the directory; its parents too if they are missing. Fine if it is there. */
    void createDirectories(Path directory) throws DiskIoException;

    /** Makes one directory; NOT_FOUND if its parent is missing, as that of a disk that went away. Fine if it is there. */
    void createDirectory(Path directory) throws DiskIoException;

    /** Names in a directory, sorted. */
    List<String> list(Path directory) throws DiskIoException;

    /** Device and inode that the path leads to now; empty if it leads nowhere. */
    Optional<FileIdentity> identify(Path path) throws DiskIoException;

    /** Replaces what is at the target. */
    void rename(Path from, Path to) throws DiskIoException;

    /** A file or an empty directory; NOT_FOUND if it is gone already. */
    void unlink(Path path) throws DiskIoException;

    void syncDirectory(Path directory) throws DiskIoException;

    /** Of the file system that holds the path. */
    DiskSpace space(Path path) throws DiskIoException;
}
