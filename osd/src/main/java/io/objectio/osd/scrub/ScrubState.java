package io.objectio.osd.scrub;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.id.ShardId;
import io.objectio.osd.segment.LogCursor;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import io.objectio.protocol.wire.WireException;
import java.time.Instant;
import java.util.Optional;

/**
 * Where a disk's scrub stands; noted on the disk, so that a restart goes on from there.
 *
 * <pre>format 1 (2) | wanted 1 | open 1 | started, ended: flag 1, instant 12 | cursor: flag 1, shard 25 | shards 8 | bytes 8 | damaged 8 | passes 8
 * | blobs 8 | wrong blobs 8 | from format 2 on: phase, as text | segment 8 | offset 8 | records left 4 | live bytes 8</pre>
 *
 * @param wanted  a pass is to run
 * @param open    a pass was begun and did not come to its end
 * @param started when the open pass began, or the last one
 * @param ended   when the last whole pass ended
 * @param blobs   that were read whole in this pass
 */
record ScrubState(boolean wanted, boolean open, Optional<Instant> started, Optional<Instant> ended, ScrubPlace cursor, long shards,
        long bytes, long damaged, long passes, long blobs, long wrongBlobs) {
    static final ScrubState NEVER = new ScrubState(false, false, Optional.empty(), Optional.empty(), ScrubPlace.START, 0, 0, 0, 0, 0, 0);
    private static final int FORMAT = 2;

    /** To run: on from the cursor, or from the beginning. */
    ScrubState started(Instant now) {
        return open
                ? new ScrubState(true, true, started, ended, cursor, shards, bytes, damaged, passes, blobs, wrongBlobs)
                : new ScrubState(true, true, Optional.of(now), ended, ScrubPlace.START, 0, 0, 0, passes, 0, 0);
    }

    ScrubState stopped() { return new ScrubState(false, open, started, ended, cursor, shards, bytes, damaged, passes, blobs, wrongBlobs); }

    ScrubState checked(ScrubPlace next, int count, long length, boolean bad) {
        return new ScrubState(wanted, open, started, ended, next, shards + count, bytes + length, damaged + (bad ? 1 : 0),
                passes, blobs, wrongBlobs);
    }

    ScrubState blobChecked(boolean wrong) {
        return new ScrubState(wanted, open, started, ended, cursor, shards, bytes, damaged, passes, blobs + 1,
                wrongBlobs + (wrong ? 1 : 0));
    }

    ScrubState ended(Instant now) {
        return new ScrubState(false, false, started, Optional.of(now), ScrubPlace.START, shards, bytes, damaged, passes + 1, blobs,
                wrongBlobs);
    }

    Bytes encode() {
        FieldWriter out = new FieldWriter(128);
        out.u8(FORMAT).bool(wanted).bool(open).optional(started, Fields::putInstant).optional(ended, Fields::putInstant)
                .optional(cursor.shard(), FieldWriter::shard).i64(shards).i64(bytes).i64(damaged).i64(passes).i64(blobs).i64(wrongBlobs);
        LogCursor log = cursor.log();
        out.text(cursor.phase().name()).i64(log.segment()).i64(log.offset()).i32(log.recordsLeft()).i64(log.liveBytes());
        return Bytes.of(out.toArray());
    }

    /** Empty if it is of another format. */
    static Optional<ScrubState> decode(Bytes bytes) {
        try {
            FieldReader in = new FieldReader(bytes.toArray());
            int format = in.u8();
            if (format != 1 && format != FORMAT) {
                return Optional.empty();
            }
            boolean wanted = in.bool();
            boolean open = in.bool();
            Optional<Instant> started = in.optional(Fields::getInstant);
            Optional<Instant> ended = in.optional(Fields::getInstant);
            Optional<ShardId> shard = in.optional(FieldReader::shard);
            long shards = in.i64();
            long length = in.i64();
            long damaged = in.i64();
            long passes = in.i64();
            long blobs = in.i64();
            long wrongBlobs = in.i64();
            ScrubPlace cursor = format == 1
                    ? new ScrubPlace(ScrubPlace.Phase.REST, LogCursor.START, shard)
                    : new ScrubPlace(ScrubPlace.Phase.valueOf(in.text()), new LogCursor(in.i64(), in.i64(), in.i32(), in.i64()), shard);
            in.end();
            return Optional.of(new ScrubState(wanted, open, started, ended, cursor, shards, length, damaged, passes, blobs, wrongBlobs));
        } catch (WireException e) {
            return Optional.empty();
        }
    }
}
