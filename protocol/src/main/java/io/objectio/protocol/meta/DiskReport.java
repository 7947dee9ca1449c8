package io.objectio.protocol.meta;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import java.util.Optional;

/**
 * A disk as its OSD sees it now.
 *
 * @param shards    how many shards its index has
 * @param errors    how many errors since the start
 * @param errorText the last one for people ("I/O error"), empty if none
 * @param mount     how it was opened; empty if it is not open
 * @param pace      how long it takes
 */
public record DiskReport(DiskId disk, String path, Incarnation incarnation, DiskState state, long capacityBytes, long usedBytes,
        long freeBytes, long shards, long errors, String errorText, Optional<DiskMount> mount, DiskPace pace) {
    /** The errorText of a disk that is {@link #comparing}. Part of the protocol: the leader decides by it. */
    public static final String COMPARING = "comparing";
    /** The errorText of a disk that is not open because its OSD may not write there. */
    public static final String READ_ONLY = "read-only";
    /** The errorText of a disk that is there and takes long to open. */
    public static final String OPENING = "opening";
    /** The errorText of a disk that is SUSPECT because it takes far longer than the others. */
    public static final String SLOW = "slow";
    /** The errorText of a disk that is FULL with bytes to spare. */
    public static final String NO_INODES = "no inodes";
    /** The errorText of a disk that a drill has taken away for a time. */
    public static final String BY_TEST = "failed by test";

    /** Of one that is not open. */
    public DiskReport(DiskId disk, String path, Incarnation incarnation, DiskState state, long capacityBytes, long usedBytes,
            long freeBytes, long shards, long errors, String errorText) {
        this(disk, path, incarnation, state, capacityBytes, usedBytes, freeBytes, shards, errors, errorText, Optional.empty(),
                DiskPace.UNKNOWN);
    }

    /** Is its inventory being compared? Then it may lack shards that meta has there. */
    public boolean comparing() {
        return errorText.equals(COMPARING);
    }

    /** Not where it is away or could not be opened. */
    public boolean knowsItsSpace() { return state.readable() && mount.isPresent(); }

    /** Has its file system grown or shrunk since it had that size? By more than a twentieth, as the size of some drifts. */
    public boolean wasResized(long bytesBefore) {
        return knowsItsSpace() && capacityBytes > 0 && Math.abs(capacityBytes - bytesBefore) > bytesBefore / 20;
    }
}
