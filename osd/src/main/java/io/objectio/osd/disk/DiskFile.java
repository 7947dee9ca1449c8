package io.objectio.osd.disk;

import java.nio.ByteBuffer;

/** One open file. Positional reads from any thread; writes, sync and truncate from one thread at a time. Closing twice is fine. */
public interface DiskFile extends AutoCloseable {
    /** Fills target from offset on; returns the bytes read, fewer than asked only at the file's end. */
    int read(ByteBuffer target, long offset) throws DiskIoException;

    /** Writes all remaining bytes of all sources from offset on; their positions advance. After an exception any part may have been written. */
    void write(ByteBuffer[] sources, long offset) throws DiskIoException;

    default void write(ByteBuffer source, long offset) throws DiskIoException { write(new ByteBuffer[]{source}, offset); }

    /** Returns when what was written and the file's length are on stable storage (fdatasync). After an exception nothing is known of either. */
    void sync() throws DiskIoException;

    /**
     * Writes as {@link #write} and returns when it is on stable storage. Offset and length are whole blocks of 4096 bytes that the file has already.
     * After an exception any part may have been written.
     */
    default void writeDurably(ByteBuffer[] sources, long offset) throws DiskIoException {
        write(sources, offset);
        sync();
    }

    void truncate(long length) throws DiskIoException;

    /**
     * Makes the file at least so long, with blocks of its own that read as zeros and were not written (fallocate); durable with the next sync. False where
     * the file system cannot or will not: it may have grown by a part then, and writing says what is the matter.
     */
    boolean reserve(long length) throws DiskIoException;

    long length() throws DiskIoException;

    /** Device and inode of what is open, whatever its name is now. */
    FileIdentity identity();

    /** Takes the exclusive lock on the file, until it is closed; false if another process or another store of this one has it. Once for a handle. */
    boolean tryLock() throws DiskIoException;

    @Override
    void close() throws DiskIoException;
}
