package io.objectio.osd.disk;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Removes and replaces files, and says that a new one is durable, only while the path still leads to the disk that was opened. The segments of all disks have the same names, and a disk can
 * be put in another one's place sooner than that is noticed. What is refused fails as NOT_FOUND, as it does where nothing is at the path. Threads: any.
 */
public final class OwnDiskIo extends ForwardingDiskIo {
    private final BooleanSupplier present;

    /** present: looks now, on the caller's thread. */
    public OwnDiskIo(DiskIo io, BooleanSupplier present) {
        super(io);
        this.present = present;
    }

    @Override
    long before(Call call, Path path) throws DiskIoException {
        if ((call == Call.UNLINK || call == Call.RENAME || call == Call.SYNC_DIRECTORY) && !present.getAsBoolean()) {
            throw new DiskIoException(DiskIoException.Kind.NOT_FOUND, call.words(), path,
                    "the disk's directory is gone or is another one");
        }
        return 0;
    }

    @Override
    void after(Call call, long before) {
        // Nothing is measured.
    }
}
