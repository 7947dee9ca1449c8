package io.objectio.osd.disk;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks blocks that are read once and then known by heart: superblocks, and the headers of segments. Their rot shows in no read, and would cost a disk or
 * a segment at the next start. They are read and written past the page cache, so no page is dirtied beside those that the log writes. Threads: any; waits for the disk.
 */
public final class BlockMender {
    private static final Logger log = LoggerFactory.getLogger(BlockMender.class);
    private static final int BYTES = 4096;

    private final DiskIo io;
    private final DiskHealth health;
    private final BooleanSupplier present;
    private final Consumer<String> errors;

    /**
     * @param present looks whether the path still leads to the disk
     * @param errors  is told of each block that was mended
     */
    public BlockMender(DiskIo io, DiskHealth health, BooleanSupplier present, Consumer<String> errors) {
        this.io = io;
        this.health = health;
        this.present = present;
        this.errors = errors;
    }

    /**
     * Writes content over the 4096 bytes at offset, durably, unless they can be read and are good.
     *
     * @throws DiskIoException NOT_FOUND if the file or the disk is gone, and nothing was written; NO_DESCRIPTOR: ask again; else the block is still bad
     */
    public void check(Path path, long offset, Predicate<ByteBuffer> good, Supplier<ByteBuffer> content) throws DiskIoException {
        try {
            if (reads(path, offset, good)) {
                return;
            }
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.NOT_FOUND || e.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
                throw e;
            }
            // A device replaces a bad sector when it is written.
            health.readFailed(e);
        }
        try (DiskFile file = io.open(path, DiskIo.Mode.READ_WRITE_DIRECT)) {
            if (!present.getAsBoolean()) {
                throw new DiskIoException(DiskIoException.Kind.NOT_FOUND, "mend", path, "the disk's directory is gone or is another one");
            }
            file.writeDurably(new ByteBuffer[]{content.get()}, offset);
        }
        if (!reads(path, offset, good)) {
            throw new DiskIoException(DiskIoException.Kind.FAILED, "mend", path, "what was written at " + offset + " does not read back");
        }
        log.warn("scrub found a damaged header and wrote it anew path={} offset={}", path, offset);
        errors.accept("header of " + path.getFileName() + " was corrupt, and is mended");
    }

    private boolean reads(Path path, long offset, Predicate<ByteBuffer> good) throws DiskIoException {
        try (Arena arena = Arena.ofConfined(); DiskFile file = io.open(path, DiskIo.Mode.READ_DIRECT)) {
            ByteBuffer block = arena.allocate(BYTES, BYTES).asByteBuffer();
            file.read(block, offset);
            return good.test(block.flip());
        }
    }
}
