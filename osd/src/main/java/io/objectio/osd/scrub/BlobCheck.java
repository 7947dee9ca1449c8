package io.objectio.osd.scrub;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;

/** Reads a blob's data shards wherever they are and compares all of it with its commit: the plain bytes, each data shard, the parity. */
@FunctionalInterface
public interface BlobCheck {
    /** What it found. */
    sealed interface Outcome {
        record Good() implements Outcome {}

        /** Every granule has its CRC and the whole is not what was committed: no damage of a disk. Repair mends it only where single shards are not the committed ones. */
        record Wrong(String what) implements Outcome {}

        /** Not all of it can be read, or it is no blob any more. */
        record Unknown(String why) implements Outcome {}
    }

    /** Waits for the answer. */
    Outcome check(PgId pg, BlobId blob) throws InterruptedException;
}
