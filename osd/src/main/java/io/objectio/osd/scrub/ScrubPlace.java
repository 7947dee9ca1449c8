package io.objectio.osd.scrub;

import io.objectio.common.id.ShardId;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import java.util.Optional;

/**
 * Where a pass stands. It has checked the small shards of all segments before that of log.
 *
 * <pre>
 * phase    goes through                                                 then
 * LOG      the log, as it lies on the disk                              SEGMENT at a doubt, REST at its end
 * SEGMENT  the inventory, for the small shards of the segment of log    LOG, with the next segment
 * REST     the inventory, for all that is not checked                   the headers, and the end
 * </pre>
 *
 * @param shard the last one of the inventory that this phase has passed
 */
record ScrubPlace(Phase phase, LogCursor log, Optional<ShardId> shard) {
    /** The names are on disk. */
    enum Phase {
        LOG, SEGMENT, REST
    }

    static final ScrubPlace START = inLog(LogCursor.START);

    static ScrubPlace inLog(LogCursor log) { return new ScrubPlace(Phase.LOG, log, Optional.empty()); }

    ScrubPlace turnTo(Phase next) { return new ScrubPlace(next, log, Optional.empty()); }

    ScrubPlace behind(ShardId passed) { return new ScrubPlace(phase, log, Optional.of(passed)); }

    /** Whether this phase has to check it by itself. */
    boolean wants(ShardEntry entry) {
        return phase == Phase.SEGMENT
                ? liesInLog(entry) && entry.segment() == log.segment()
                : !liesInLog(entry) || entry.segment() >= log.segment();
    }

    /** Whether one that it wants was counted before the doubt came. */
    boolean hasCounted(ShardEntry entry) {
        return liesInLog(entry) && entry.segment() == log.segment() && entry.offset() < log.offset();
    }

    private static boolean liesInLog(ShardEntry entry) { return !entry.lost() && entry.length() < DiskStore.LARGE_SHARD_BYTES; }
}
