package io.objectio.meta.state;

import io.objectio.meta.command.CommandLimits;
import io.objectio.meta.store.RowBatch;
import java.time.Instant;

/**
 * What one command is applied to: its own batch, its time (never before that of the command before it) and the generation of the ids that it gives
 * out.
 *
 * @param before rows that the same command has written in other batches
 */
record Step(RowBatch rows, Instant time, int generation, long before) {
    /**
     * Rows after which effects that may go on later (release of a replaced object's blobs) are left to a task: the bound of a command less what a
     * DeleteObjects of 100 keys writes besides.
     */
    private static final long ROWS_BEFORE_TASK = 500;

    /** To let go of a shared blob reads all extents of its instance, up to some three thousand; and an upload may have read ten thousand parts before. */
    private static final long READ_BEFORE_TASK = CommandLimits.MAX_ROWS_READ - 3_500;

    boolean hasRoomToRelease() { return hasRoom() && rows.rowsRead() < READ_BEFORE_TASK; }

    boolean hasRoom() { return before + rows.rowsWritten() < ROWS_BEFORE_TASK; }
}
