package io.objectio.osd.disk;

import io.objectio.common.time.RandomSource;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Asks a disk that had failed, or had no space, whether it works: writes, syncs, reads back and removes a file. On the caller's thread, which may hang with the disk. */
public final class DiskProbe {
    public static final String FILE = "probe.tmp";
    private static final int BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4096;

    private final DiskIo io;
    private final RandomSource random;

    public DiskProbe(DiskIo io, RandomSource random) {
        this.io = io;
        this.random = random;
    }

    /** Returns if all went well. */
    public void run(Path root) throws DiskIoException {
        Path path = root.resolve(FILE);
        if (io.identify(path).isPresent()) {
            io.unlink(path);
        }
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer written = arena.allocate(BYTES, PAGE_BYTES).asByteBuffer();
            write(path, filled(written.duplicate()));
            ByteBuffer read = arena.allocate(BYTES, PAGE_BYTES).asByteBuffer();
            try (DiskFile file = io.open(path, DiskIo.Mode.READ_DIRECT)) {
                if (file.read(read, 0) < BYTES || !read.flip().equals(written)) {
                    throw new DiskIoException(DiskIoException.Kind.FAILED, "probe", path, "other bytes are read than were written");
                }
            }
        }
        io.unlink(path);
        io.syncDirectory(root);
    }

    private void write(Path path, ByteBuffer bytes) throws DiskIoException {
        DiskFile file = io.open(path, DiskIo.Mode.CREATE_NEW);
        try (file) {
            file.write(bytes, 0);
            file.sync();
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.NO_SPACE) {
                // Deletions need what it has taken.
                io.unlink(path);
            }
            throw e;
        }
    }

    /** With other bytes than the last time, which no file system can compress. They need not be secret, and a full disk is asked each second. */
    private ByteBuffer filled(ByteBuffer buffer) {
        RandomSource cheap = RandomSource.seeded(random.nextLong());
        while (buffer.hasRemaining()) {
            buffer.putLong(cheap.nextLong());
        }
        return buffer.flip();
    }
}
