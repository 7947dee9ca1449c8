package io.objectio.osd.segment;

import io.objectio.common.buffer.HugePages;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A segment while its file is filled with zeros, so that later syncs have no metadata to write. It has another name until it is finished. Where space or descriptors end
 * it gives back what it took; after any other error the file is left to the next start, as this disk's writes are over. One thread at a time.
 */
final class SegmentDraft {
    private static final int ZEROS_BYTES = 1 << 20;
    private static final ByteBuffer ZEROS = HugePages.reserve(ZEROS_BYTES).asByteBuffer().asReadOnlyBuffer();

    private interface Work {
        void run() throws DiskIoException;
    }

    private final DiskIo io;
    private final DiskLayout layout;
    private final SegmentHeader header;
    private final long bytes;
    private final DiskFile file;
    private long written;

    private SegmentDraft(DiskIo io, DiskLayout layout, SegmentHeader header, long bytes, DiskFile file) {
        this.io = io;
        this.layout = layout;
        this.header = header;
        this.bytes = bytes;
        this.file = file;
    }

    static SegmentDraft begin(DiskIo io, DiskLayout layout, SegmentHeader header, long bytes) throws DiskIoException {
        DiskFile file = io.open(layout.segmentInTheMaking(header.segment()), DiskIo.Mode.CREATE_LARGE);
        SegmentDraft draft = new SegmentDraft(io, layout, header, bytes, file);
        draft.orClose(draft.inTheMaking(), () -> {
            file.write(header.encode(), 0);
            draft.written = SegmentHeader.GROUPS_AT;
        });
        return draft;
    }

    private Path inTheMaking() { return layout.segmentInTheMaking(header.segment()); }

    /** Bytes that it has so far, written or reserved. */
    long written() { return written; }

    /** Writes further zeros up to that place, and syncs: the device has nothing left to do for them afterwards. */
    void fill(long upTo) throws DiskIoException {
        orClose(inTheMaking(), () -> {
            while (written < Math.min(upTo, bytes)) {
                int length = (int) Math.min(ZEROS_BYTES, Math.min(upTo, bytes) - written);
                file.write(ZEROS.slice(0, length), written);
                written += length;
            }
            file.sync();
        });
    }

    /** As {@link #fill}, but where the file system can set blocks aside that read as zeros, none are written, and only the last step syncs. */
    void reserve(long upTo) throws DiskIoException {
        long length = Math.min(upTo, bytes);
        orClose(inTheMaking(), () -> written = file.reserve(length) ? length : written);
        if (written < length || length == bytes) {
            fill(length);
        }
    }

    /** Gives the segment its name, durably, and opens it as groups are to be written. All of it has to be filled. */
    Segment finish(DiskIo.Mode mode) throws DiskIoException {
        Path named = layout.segment(header.segment());
        file.close();
        orClose(inTheMaking(), () -> io.rename(inTheMaking(), named));
        orClose(named, () -> io.syncDirectory(layout.log()));
        try {
            return new Segment(header.seed(), io.open(named, mode), bytes, () -> io.open(named, DiskIo.Mode.READ_DIRECT));
        } catch (DiskIoException e) {
            throw givenUp(named, e);
        }
    }

    /** Nobody needs it any more. */
    void discard() throws DiskIoException {
        file.close();
        io.unlink(inTheMaking());
    }

    private void orClose(Path now, Work work) throws DiskIoException {
        try {
            work.run();
        } catch (DiskIoException e) {
            throw givenUp(now, e);
        }
    }

    private DiskIoException givenUp(Path now, DiskIoException failure) throws DiskIoException {
        file.close();
        if (failure.kind() == DiskIoException.Kind.NO_SPACE || failure.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
            io.unlink(now);
        }
        return failure;
    }
}
