package io.objectio.osd.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that is read past the page cache, straight into the reader's memory. Only where that does not go, as with memory or an offset that does not lie on whole
 * blocks, is it read through the cache: an error of the disk is an error, whatever the cache still has.
 */
final class OnceReadFile implements DiskFile {
    /** The file as it was opened past the cache. */
    interface Direct extends Closeable {
        int read(ByteBuffer target, long offset) throws IOException;
    }

    /** Opens the same file the usual way. */
    interface Usual {
        DiskFile open() throws DiskIoException;
    }

    private static final Logger log = LoggerFactory.getLogger(OnceReadFile.class);
    /** A page, and a multiple of every usual block size. */
    private static final int BLOCK = 4096;

    private final Path path;
    private final Direct direct;
    private final FileIdentity identity;
    private final Usual usual;

    /** direct: closed with this. */
    OnceReadFile(Path path, Direct direct, FileIdentity identity, Usual usual) {
        this.path = path;
        this.direct = direct;
        this.identity = identity;
        this.usual = usual;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws DiskIoException {
        int from = target.position();
        int wanted = target.remaining();
        int blocks = (wanted + BLOCK - 1) / BLOCK * BLOCK;
        if (offset % BLOCK == 0 && from + blocks <= target.capacity() && target.isDirect() && target.alignmentOffset(from, BLOCK) == 0) {
            try {
                int count = Math.min(wanted, readBlocks(target.limit(from + blocks), offset));
                target.limit(from + wanted).position(from + count);
                return count;
            } catch (IOException e) {
                target.limit(from + wanted).position(from);
                if (!isOfBlocks(e)) {
                    throw FileDiskIo.failure("read " + wanted + " bytes at " + offset + " of", path, e);
                }
                log.debug("not read past the page cache path={} offset={}", path, offset, e);
            }
        }
        try (DiskFile file = usual.open()) {
            return file.read(target, offset);
        }
    }

    /** Up to the file's end, which is where a read ends within a block. */
    private int readBlocks(ByteBuffer target, long offset) throws IOException {
        int total = 0;
        while (target.hasRemaining()) {
            int count = direct.read(target, offset + total);
            if (count <= 0) {
                break;
            }
            total += count;
            if (count % BLOCK != 0) {
                break;
            }
        }
        return total;
    }

    /** Larger blocks than ours: the JDK says so by itself, or the kernel by EINVAL. */
    private static boolean isOfBlocks(IOException failure) {
        String why = String.valueOf(failure.getMessage());
        return why.contains("block size") || why.contains("Invalid argument");
    }

    @Override
    public void write(ByteBuffer[] sources, long offset) { throw onlyRead(); }

    @Override
    public void sync() { throw onlyRead(); }

    @Override
    public void truncate(long length) { throw onlyRead(); }

    @Override
    public boolean reserve(long length) { throw onlyRead(); }

    @Override
    public boolean tryLock() { throw onlyRead(); }

    private static UnsupportedOperationException onlyRead() { return new UnsupportedOperationException("opened for reading once"); }

    @Override
    public long length() throws DiskIoException {
        try (DiskFile file = usual.open()) {
            return file.length();
        }
    }

    @Override
    public FileIdentity identity() { return identity; }

    @Override
    public void close() throws DiskIoException {
        try {
            direct.close();
        } catch (IOException e) {
            throw FileDiskIo.failure("close", path, e);
        }
    }
}
