package io.objectio.osd.service;

import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.ShardLookup;
import io.objectio.osd.store.ShardRead;
import io.objectio.osd.store.ShardVerification;
import io.objectio.osd.store.ShardsRead;
import io.objectio.osd.store.WriteResult;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.OsdResponse.Refused;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.osd.OsdResponse.ShardPart;

/** Outcomes of a disk in the words of the wire. The one place where they are translated. */
public final class Reasons {
    private Reasons() {}

    public static OsdResponse of(WriteResult result) {
        return switch (result) {
            case WriteResult.Stored _ -> new OsdResponse.ShardDurable();
            case WriteResult.Taken _ -> new OsdResponse.CellReceived();
            case WriteResult.DifferentBytes(var shard, var stored, var given) -> new Refused(Reason.DIFFERENT_BYTES,
                    String.format("%s is stored with crc %08x, these bytes have %08x", shard, stored, given));
            case WriteResult.BadCrc(var shard, var granule, var expected, var actual) -> new Refused(Reason.WRONG_CRC,
                    String.format("%s %s: crc should be %08x, the bytes that came have %08x", shard,
                            granule < 0 ? "as a whole" : "granule " + granule, expected, actual));
            case WriteResult.BadLength(var shard, var what) -> new Refused(Reason.BAD_SEQUENCE, shard + ": " + what);
            case WriteResult.Full(var shard, var free, var needed) ->
                new Refused(Reason.DISK_FULL, "no room for the " + needed + " bytes of " + shard + "; " + free
                        + " are free, with the reserve and what other writes were promised");
            case WriteResult.Busy(var shard, var what) -> new Refused(Reason.BUSY, shard + ": " + what);
            case WriteResult.Abandoned(var shard) -> new Refused(Reason.BAD_SEQUENCE, shard + " was abandoned");
            case WriteResult.Unavailable(_, var state, var cause) -> unavailable(state, cause);
            case WriteResult.Indeterminate(var shard, var state, var cause) ->
                unavailable(state, shard + " may or may not be stored: " + cause);
        };
    }

    /** Why a disk in that state does not do what was asked. */
    public static Refused unavailable(DiskState state, String cause) {
        Reason reason = switch (state) {
            case AWAY -> Reason.DISK_AWAY;
            case FULL, DRAINING -> Reason.DISK_FULL;
            case FAILED, HEALTHY, SUSPECT -> Reason.DISK_FAILED;
        };
        return new Refused(reason, "disk is " + state + ": " + cause);
    }

    /** A read of at most length bytes; what is longer was asked for across a granule's border, and is given back. */
    static OsdResponse of(ShardRead read, int length) {
        return switch (read) {
            case ShardRead.Found found when found.bytes().length() > length -> {
                found.bytes().release();
                yield new Refused(Reason.BAD_REQUEST,
                        "a read of " + length + " bytes at " + found.offset() + " of " + found.shard() + " ends inside a granule");
            }
            case ShardRead.Intact intact -> new OsdResponse.CellData(intact.shardCrc(), intact.granuleCrcs(), intact.bytes(), true);
            case ShardRead.Unchecked unchecked ->
                new OsdResponse.CellData(unchecked.shardCrc(), unchecked.granuleCrcs(), unchecked.bytes(), false);
            case ShardRead.Absent(var shard) -> new Refused(Reason.ABSENT, shard + " is not on this disk");
            case ShardRead.OutOfRange(var shard, var shardLength) ->
                new Refused(Reason.BAD_REQUEST, shard + " has " + shardLength + " bytes, the read begins behind them");
            case ShardRead.Corrupt(var shard, var expected, var actual, var what) ->
                new Refused(Reason.CORRUPT, String.format("%s: crc should be %08x and is %08x: %s", shard, expected, actual, what));
            case ShardRead.Unavailable(_, var state, var cause) -> unavailable(state, cause);
            case ShardRead.Busy(var shard) -> new Refused(Reason.BUSY, "the read queue is full, " + shard + " was not read");
        };
    }

    static OsdResponse of(ShardsRead read) {
        return new OsdResponse.ShardsData(read.parts().stream().map(part -> part
                .<ShardPart>map(
                        found -> new ShardPart.Found(found.at(), found.length(), found.shardCrc(), found.granuleCrcs(), found.manifest()))
                .orElseGet(ShardPart.NotRead::new)).toList(), read.bytes());
    }

    static OsdResponse of(ShardLookup lookup) {
        return switch (lookup) {
            case ShardLookup.Present present -> new OsdResponse.Described(present.head().length(), present.shardCrc(), present.manifest());
            case ShardLookup.Absent(var shard) -> new Refused(Reason.ABSENT, shard + " is not on this disk");
            case ShardLookup.Corrupt(var shard, var expected, var actual, var what) ->
                new Refused(Reason.CORRUPT, String.format("%s: crc should be %08x and is %08x: %s", shard, expected, actual, what));
            case ShardLookup.Unavailable(_, var state, var cause) -> unavailable(state, cause);
            case ShardLookup.Busy(var shard) -> new Refused(Reason.BUSY, "the read queue is full, " + shard + " was not read");
        };
    }

    static ShardCheck of(ShardVerification verification) {
        return switch (verification) {
            case ShardVerification.Intact(var shard, var length, var crc) -> new ShardCheck.Intact(shard, length, crc);
            case ShardVerification.Absent(var shard) -> new ShardCheck.Missing(shard);
            case ShardVerification.Corrupt(var shard, var expected, var actual, _) -> new ShardCheck.Corrupt(shard, expected, actual);
            case ShardVerification.Unavailable(var shard, var state, var cause) ->
                new ShardCheck.Unreadable(shard, "disk is " + state + ": " + cause);
            case ShardVerification.Busy(var shard) -> new ShardCheck.Unreadable(shard, "the read queue is full");
        };
    }
}
