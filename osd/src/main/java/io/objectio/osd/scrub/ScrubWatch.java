package io.objectio.osd.scrub;

import java.nio.file.Path;
import java.time.Instant;

/** Is told of each shard and of each whole blob that was checked. Threads: any; must not wait. */
public interface ScrubWatch {
    /** bad: one shard was damaged. */
    void checked(int shards, long bytes, boolean bad);

    /** A blob was compared with its commit. */
    void blobChecked(boolean wrong);

    /** Once a second for each open disk: when its last whole pass ended, or it was made. */
    void lastPass(Path disk, Instant ended);

    /** The disk is not open any more. */
    void closed(Path disk);
}
