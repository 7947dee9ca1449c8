package io.objectio.osd.store;

import io.objectio.common.buffer.Bytes;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.ReplayPosition;
import io.objectio.osd.segment.ShardLog;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a disk held when it was closed in order. A log that has lost its end looks like one that was never longer, so a disk is taken for whole only
 * where its last opening has left this note and it is still true (docs/decisions/0019). Waits for the disk.
 *
 * <pre>close.note:  0 8 mount counter | 8 8 shards | 16 8 next sequence of a record | 24 4 segments up to the log's end</pre>
 */
final class CloseNote {
    private static final Logger log = LoggerFactory.getLogger(CloseNote.class);
    private static final String NAME = "close";
    private static final int BYTES = 28;

    private CloseNote() {}

    /** After the last checkpoint, and only of a disk that owes no comparison. */
    static void write(StoreParts parts) {
        try {
            new DiskNotes(parts.io(), parts.layout().root()).write(NAME, content(parts.superblock().current().mountCount(), parts.log()));
        } catch (DiskIoException e) {
            log.warn("close not noted, the next start compares the disk path={} cause=\"{}\"", parts.layout().root(), e.getMessage());
        }
    }

    /** Whether the opening before this one left the log as it is after its replay; true of a disk's first. */
    static boolean matches(DiskNotes notes, long mountCount, ShardLog replayed) {
        try {
            return mountCount == 1 || notes.read(NAME).filter(content(mountCount - 1, replayed)::equals).isPresent();
        } catch (DiskIoException e) {
            log.warn("note of the last close not read, the disk is compared cause=\"{}\"", e.getMessage());
            return false;
        }
    }

    private static Bytes content(long mountCount, ShardLog of) {
        ReplayPosition end = of.table().position();
        return Bytes.of(ByteBuffer.allocate(BYTES).putLong(mountCount).putLong(of.table().totals().shardCount()).putLong(end.nextSequence())
                .putInt(of.segmentBytes().headMap(end.segment(), true).size()).array());
    }
}
