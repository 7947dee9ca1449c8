package io.objectio.osd.scrub;

/** Is told of each shard and of each whole blob that was checked. Threads: any; must not wait. */
public interface ScrubWatch {
    /** bad: one shard was damaged. */
    void checked(int shards, long bytes, boolean bad);

    /** A blob was compared with its commit. */
    void blobChecked(boolean wrong);
}
