package io.objectio.meta.state;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.SessionId;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.Fields;
import java.time.Instant;

/**
 * The row of a blob: length 8 | plain crc 4 | shard crcs | live bytes 8 | life 1 | since | mark 8 | owner 16 | owners 4. Version 2 had no owners.
 *
 * @param liveBytes bytes of it that instances name
 * @param since     when it became what it is
 * @param mark      CONDEMNED: the last session opened by then; LIVE: {@link #SPARSE} or 0
 * @param owner     the instance that owns all of it; {@link #NO_OWNER} where there is none or the `owners` rows say
 * @param owners    how many instances own a part of it; {@link #UNCOUNTED} in a row of version 2
 */
record BlobRecord(long length, int plainCrc, CrcList shardCrcs, long liveBytes, Life life, Instant since, long mark, InstanceId owner,
        int owners) {
    private static final int VERSION = 3;
    private static final int VERSION_WITHOUT_OWNERS = 2;
    static final int UNCOUNTED = -1;
    /** Less than half of it is live since owners left: it is in the index of {@link SparseCatalog}. */
    private static final long SPARSE = 1;
    static final InstanceId NO_OWNER = new InstanceId(0, 0);
    /** Since when a blob is GARBAGE whose row is made in this very command, which also gives it an owner: it never is in the index of garbage. */
    static final Instant UNBORN = Instant.EPOCH;

    /** The byte form is the ordinal: append only. */
    enum Life {
        /** Somebody owns a part of it. */
        LIVE,
        /** Nobody does; may be referenced again. */
        GARBAGE,
        /** Given up for good. */
        CONDEMNED
    }

    /** As a blob without row is at first, in the command that makes it. */
    static BlobRecord unborn(long length, int plainCrc, CrcList shardCrcs) {
        return new BlobRecord(length, plainCrc, shardCrcs, 0, Life.GARBAGE, UNBORN, 0, NO_OWNER, 0);
    }

    /** With so many live bytes. One that has not got all of its owners yet is not sparse; one that lost them is, until it is half full again. */
    BlobRecord live(long bytes, Instant when, InstanceId newOwner) {
        boolean sparse = life == Life.LIVE && 2 * bytes < length && (isSparse() || bytes < liveBytes);
        boolean same = life == Life.LIVE && sparse == isSparse();
        return new BlobRecord(length, plainCrc, shardCrcs, bytes, Life.LIVE, same ? since : when, sparse ? SPARSE : 0, newOwner, owners);
    }

    /** All its owners have come, and some may have been refused. */
    BlobRecord complete(Instant when) {
        return life != Life.LIVE || isSparse() || 2 * liveBytes >= length
                ? this
                : new BlobRecord(length, plainCrc, shardCrcs, liveBytes, life, when, SPARSE, owner, owners);
    }

    boolean isSparse() { return life == Life.LIVE && mark == SPARSE; }

    BlobRecord withOwners(int count) { return new BlobRecord(length, plainCrc, shardCrcs, liveBytes, life, since, mark, owner, count); }

    BlobRecord garbage(Instant when) { return new BlobRecord(length, plainCrc, shardCrcs, 0, Life.GARBAGE, when, 0, NO_OWNER, 0); }

    /** Given up for good by a command after which no session up to mark was opened. */
    BlobRecord condemned(Instant when, SessionId lastSession) {
        return new BlobRecord(length, plainCrc, shardCrcs, 0, Life.CONDEMNED, when, lastSession.value(), NO_OWNER, 0);
    }

    /** Same bytes as another one? */
    boolean sameBytes(long otherLength, int otherPlainCrc, CrcList otherShardCrcs) {
        return length == otherLength && plainCrc == otherPlainCrc && shardCrcs.equals(otherShardCrcs);
    }

    byte[] toBytes() {
        var out = RowFields.writer(VERSION).i64(length).i32(plainCrc).crcs(shardCrcs).i64(liveBytes);
        Fields.putEnum(out, life);
        Fields.putInstant(out, since);
        out.i64(mark);
        Fields.putInstance(out, owner);
        return out.i32(owners).toArray();
    }

    static BlobRecord of(byte[] value) {
        boolean counted = RowFields.version(value) != VERSION_WITHOUT_OWNERS;
        FieldReader in = RowFields.reader(value, counted ? VERSION : VERSION_WITHOUT_OWNERS);
        return new BlobRecord(in.i64(), in.i32(), in.crcs(), in.i64(), in.enumOf(Life.values()), Fields.getInstant(in), in.i64(),
                Fields.getInstance(in), counted ? in.i32() : UNCOUNTED);
    }
}
