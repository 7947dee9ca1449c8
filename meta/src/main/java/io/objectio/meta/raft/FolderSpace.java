package io.objectio.meta.raft;

import java.util.OptionalLong;

/** Of the file system under a member's folder, in bytes; both 0 where that is not known. */
record FolderSpace(long free, long total) {
    static final FolderSpace UNKNOWN = new FolderSpace(0, 0);

    /** A fiftieth, up to a GiB. Well below the twentieth that shards leave free on the same disk: only a store that starts can delete objects. */
    long neededAtStart() {
        return Math.clamp(total / 50, RaftSettings.LEAST_FREE_AT_START, 1L << 30);
    }

    /** What is free, if somebody should be told. That is just below what shards leave, and the members of a group fill like disks at the same time. */
    OptionalLong runningOut() {
        long little = Math.clamp(total / 25, 2 * RaftSettings.LEAST_FREE_AT_START, 7L << 30);
        return total > 0 && free < little ? OptionalLong.of(free) : OptionalLong.empty();
    }
}
