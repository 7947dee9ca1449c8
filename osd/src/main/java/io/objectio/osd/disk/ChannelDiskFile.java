package io.objectio.osd.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** A file of the real disk. */
class ChannelDiskFile implements DiskFile {
    private final Path path;
    private final FileChannel channel;
    private final FileIdentity identity;
    /** The descriptor that holds the lock; negative: none. */
    private final AtomicInteger locking = new AtomicInteger(-1);

    ChannelDiskFile(Path path, FileChannel channel, FileIdentity identity) {
        this.path = path;
        this.channel = channel;
        this.identity = identity;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws DiskIoException {
        int total = 0;
        try {
            while (target.hasRemaining()) {
                int count = channel.read(target, offset + total);
                if (count < 0) {
                    break;
                }
                total += count;
            }
            return total;
        } catch (IOException e) {
            throw FileDiskIo.failure("read " + target.remaining() + " bytes at " + (offset + total) + " of", path, e);
        }
    }

    @Override
    public void write(ByteBuffer[] sources, long offset) throws DiskIoException {
        try {
            if (sources.length == 1) {
                long at = offset;
                while (sources[0].hasRemaining()) {
                    at += channel.write(sources[0], at);
                }
                return;
            }
            // A gathering write has no positional form; the one writer of a file may move its position.
            channel.position(offset);
            int first = 0;
            while (first < sources.length) {
                if (sources[first].hasRemaining()) {
                    channel.write(sources, first, sources.length - first);
                } else {
                    first++;
                }
            }
        } catch (IOException e) {
            throw FileDiskIo.failure("write at " + offset + " of", path, e);
        }
    }

    @Override
    public void sync() throws DiskIoException {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw FileDiskIo.failure("sync", path, e);
        }
    }

    @Override
    public void truncate(long length) throws DiskIoException {
        try {
            channel.truncate(length);
        } catch (IOException e) {
            throw FileDiskIo.failure("truncate to " + length, path, e);
        }
    }

    @Override
    public boolean reserve(long length) throws DiskIoException {
        // The JDK keeps its descriptor to itself, so this goes by name, which must still be this file's.
        try {
            return FileDiskIo.identityOf(path).equals(identity)
                    && LinuxFiles.CALLS.filter(calls -> calls.allocate(path, length)).isPresent() && channel.size() >= length;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw FileDiskIo.failure("reserve " + length + " bytes for", path, e);
        }
    }

    @Override
    public long length() throws DiskIoException {
        try {
            return channel.size();
        } catch (IOException e) {
            throw FileDiskIo.failure("ask the length of", path, e);
        }
    }

    @Override
    public FileIdentity identity() { return identity; }

    @Override
    public boolean tryLock() throws DiskIoException {
        try {
            LinuxFiles.CALLS.ifPresent(calls -> locking.set(calls.lock(path)));
            // That went by name, which must still be this file's. The two kinds of lock exclude each other.
            return locking.get() >= 0 ? FileDiskIo.identityOf(path).equals(identity) : channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            throw FileDiskIo.failure("lock", path, e);
        }
    }

    @Override
    public void close() throws DiskIoException {
        try {
            channel.close();
        } catch (IOException e) {
            throw FileDiskIo.failure("close", path, e);
        } finally {
            int descriptor = locking.getAndSet(-1);
            if (descriptor >= 0) {
                LinuxFiles.CALLS.orElseThrow().unlock(descriptor);
            }
        }
    }
}
