package io.objectio.osd.rebuild;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.protocol.osd.RebuildBlob;

/** Where one rebuilt shard goes. Called by the blob's thread, which waits here. */
interface ShardTarget {
    /** What is there under the shard's id before anything is written. */
    enum Found {
        /** Intact, with the CRC of the commit. */
        GOOD, NOTHING,
        /** To be replaced when the good bytes are at hand. */
        DAMAGED
    }

    RebuildBlob.Place place();

    /** Reads what is there. */
    Found look() throws RebuildFailed, InterruptedException;

    /** Begins, or begins anew: what was appended before is given up. */
    void begin() throws RebuildFailed, InterruptedException;

    /** Takes the next bytes over; returns when the ones before them are off our hands. */
    void append(long offset, CrcList granuleCrcs, Payload piece) throws RebuildFailed, InterruptedException;

    /**
     * The bytes are proven: makes them durable, in the place of damaged ones if there are such.
     *
     * @throws RebuildFailed it is not known to be there
     */
    void finish(int shardCrc, Bytes manifest) throws RebuildFailed, InterruptedException;

    /** Gives up what was begun. Nothing after a finish. */
    void abandon();
}
