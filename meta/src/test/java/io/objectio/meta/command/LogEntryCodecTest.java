package io.objectio.meta.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.placement.SlotMove;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.wire.WireException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bytes of a Raft entry, as FORMATS draws them. */
class LogEntryCodecTest {
    private static final PgId PG = new PgId(0, 1, 4);
    private static final LogEntry ENTRY = LogEntry.of(List.of(
            new LogCommand(SessionId.of(1, 2), 7, 5, Instant.ofEpochMilli(0x1122334455L),
                    new Command.Outside(new Mutation.CloseSession(SessionId.of(1, 9)))),
            LogCommand.of(Instant.ofEpochMilli(1), new Command.InitCluster(new ClusterId(0xaa, 0xbb), 3)),
            LogCommand.of(Instant.ofEpochMilli(2), new Command.SetOsdState(new OsdId("osd1"), OsdState.UP, OsdState.DOWN)),
            LogCommand.of(Instant.ofEpochMilli(3), new Command.EndSession(SessionId.of(1, 2))),
            LogCommand.of(Instant.ofEpochMilli(4), new Command.ContinueTask(Bytes.of(new byte[]{1, 2}), Bytes.of(new byte[]{3}))),
            LogCommand.of(Instant.ofEpochMilli(5), new Command.BeginMove(PG, 3, new DiskId(1, 2), new DiskId(3, 4), Epoch.of(1, 6))),
            LogCommand.of(Instant.ofEpochMilli(6), new Command.RetargetMove(PG, 3, new DiskId(1, 2), new DiskId(3, 4), Epoch.of(1, 6))),
            LogCommand.of(Instant.ofEpochMilli(7), new Command.EndMove(PG, 3, new DiskId(1, 2), new DiskId(3, 4), Epoch.of(1, 6))),
            LogCommand.of(Instant.ofEpochMilli(8), new Command.CancelMove(PG, 3, new DiskId(1, 2), new DiskId(3, 4), Epoch.of(1, 6))),
            LogCommand.of(Instant.ofEpochMilli(9), new Command.KeepDamaged(
                    List.of(new Command.DamagedShard(new ShardId(PG, new BlobId(SessionId.of(1, 2), 9), 4), Optional.of(new DiskId(7, 1)),
                            "no")),
                    List.of(new ShardId(PG, new BlobId(SessionId.of(1, 2), 10), 5)))),
            LogCommand.of(Instant.ofEpochMilli(9), new Command.KeepFindings(
                    List.of(new Finding(new ShardId(PG, new BlobId(SessionId.of(1, 2), 9), 4), new DiskId(7, 1), Finding.Kind.MISSING)),
                    List.of(new ShardId(PG, new BlobId(SessionId.of(1, 2), 10), 5)))),
            LogCommand.of(Instant.ofEpochMilli(5), new Command.CondemnBlobs(Duration.ofHours(1), List.of(new Command.GarbageBlob(
                    new PgId(0, 1, 7), new BlobId(SessionId.of(1, 2), 9), Instant.ofEpochMilli(0x77))))),
            LogCommand.of(Instant.ofEpochMilli(6), new Command.ExpireUploads(Duration.ofDays(7), List.of(new Command.DoneUpload(
                    BucketId.of(1, 3), new ObjectKey("k"), "up", Instant.ofEpochMilli(0x88))))),
            LogCommand.of(Instant.ofEpochMilli(7), new Command.MarkFull(true, List.of(PG))),
            LogCommand.of(Instant.ofEpochMilli(7), new Command.ResumeRemoval(2)),
            LogCommand.of(Instant.ofEpochMilli(7), new Command.StopRemoval("no")),
            LogCommand.of(Instant.ofEpochMilli(7), new Command.CondemnOrphans(new DiskId(7, 1), Incarnation.of(1, 2), 1L << 30,
                    List.of(new Command.Orphan(new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 2), 3), 4), 4096)))),
            LogCommand.of(Instant.ofEpochMilli(8), new Command.DrainDisk(new DiskId(7, 1), Incarnation.of(1, 2), true, 9)),
            LogCommand.of(Instant.ofEpochMilli(8), new Command.RemoveDisk(new DiskId(7, 1), Incarnation.of(1, 2))),
            LogCommand.of(Instant.ofEpochMilli(8), new Command.RemoveOsd(new OsdId("osd1"))),
            LogCommand.of(Instant.ofEpochMilli(8),
                    new Command.SetRebalance(new RebalancePlan(3, List.of(new SlotMove(PG, 3, new DiskId(1, 2), new DiskId(3, 4))))))));

    @Test
    void writesTheBytesThatAreDrawn() {
        String move = "0000000100000004" + "03" + "00000000000000010000000000000002" + "00000000000000030000000000000004"
                + "0001000000000006";
        String none = "0000000000000000" + "0000000000000000" + "0000000000000000";
        assertThat(HexFormat.of().formatHex(LogEntryCodec.encode(ENTRY))).isEqualTo("0002" + "0015"
                + "000c" + "00000008" + "0001000000000002" + "0000000000000007" + "0000000000000005" + "0000001122334455"
                + "0001000000000009"
                + "1000" + "00000012" + none + "0000000000000001" + "00000000000000aa00000000000000bb" + "0003"
                + "1001" + "0000000a" + none + "0000000000000002" + "000000046f736431" + "00" + "01"
                + "1003" + "00000008" + none + "0000000000000003" + "0001000000000002"
                + "1004" + "0000000b" + none + "0000000000000004" + "000000020102" + "0000000103"
                + "1005" + "00000031" + none + "0000000000000005" + move
                + "1006" + "00000031" + none + "0000000000000006" + move
                + "1007" + "00000031" + none + "0000000000000007" + move
                + "1008" + "00000031" + none + "0000000000000008" + move
                + "1016" + "00000051" + none + "0000000000000009" + "00000001" + "0000000100000004" + "00010000000000020000000000000009"
                + "04"
                + "01" + "00000000000000070000000000000001" + "000000026e6f" + "00000001" + "0000000100000004"
                + "0001000000000002000000000000000a" + "05"
                + "1017" + "0000004b" + none + "0000000000000009" + "00000001" + "0000000100000004" + "00010000000000020000000000000009"
                + "04" + "00000000000000070000000000000001" + "01" + "00000001" + "0000000100000004"
                + "0001000000000002000000000000000a" + "05"
                + "1020" + "0000002c" + none + "0000000000000005" + "000000000036ee80" + "00000001"
                + "0000000100000007" + "0001000000000002" + "0000000000000009" + "0000000000000077"
                + "1021" + "00000027" + none + "0000000000000006" + "0000000024" + "0c8400" + "00000001"
                + "0001000000000003" + "000000016b" + "000000027570" + "0000000000000088"
                + "100b" + "0000000d" + none + "0000000000000007" + "01" + "00000001" + "0000000100000004"
                + "1022" + "00000002" + none + "0000000000000007" + "0002"
                + "1024" + "00000006" + none + "0000000000000007" + "000000026e6f"
                + "1023" + "00000045" + none + "0000000000000007" + "00000000000000070000000000000001" + "0001000000000002"
                + "0000000040000000" + "00000001" + "0000000100000001" + "00010000000000020000000000000003" + "04" + "0000000000001000"
                + "1030" + "00000021" + none + "0000000000000008" + "00000000000000070000000000000001" + "0001000000000002" + "01"
                + "0000000000000009"
                + "1031" + "00000018" + none + "0000000000000008" + "00000000000000070000000000000001" + "0001000000000002"
                + "1032" + "00000008" + none + "0000000000000008" + "000000046f736431"
                + "1033" + "00000035" + none + "0000000000000008" + "0000000000000003" + "00000001" + "0000000100000004" + "03"
                + "00000000000000010000000000000002" + "00000000000000030000000000000004");
    }

    @Test
    void readsWhatItWrote() {
        LogEntry groups = LogEntry.of(LogCommand.of(Instant.ofEpochMilli(9), new Command.CreatePgs(4, List.of(new PgRow(new PgId(0, 1, 4),
                CodingScheme.RS_4_2, Epoch.of(1, 1), IntStream.range(0, 6).mapToObj(i -> Slot.of(new DiskId(1, i))).toList())))));
        LogEntry adopted = LogEntry.of(LogCommand.of(Instant.ofEpochMilli(9),
                new Command.AdoptObjects(((Command.CreatePgs) groups.commands().getFirst().command()).pgs(),
                        List.of(new Mutation.CommitObject(
                                BucketId.of(1, 3), new ObjectKey("k"),
                                new ObjectHead(0, "e", Map.of(), Map.of(), Optional.empty(), "STANDARD", 0),
                                new WrittenBody(new InstanceId(1, 2), List.of(), List.of()), Condition.NONE)),
                        List.of(Instant.ofEpochMilli(8)))));
        for (LogEntry entry : List.of(ENTRY, groups, adopted, LogEntry.of(List.of()))) {
            assertThat(LogEntryCodec.decode(LogEntryCodec.encode(entry))).isEqualTo(entry);
        }
        assertThat(LogEntryCodec.join(ENTRY.commands().stream().map(LogEntryCodec::encode).toList()))
                .isEqualTo(LogEntryCodec.encode(ENTRY));
    }

    @Test
    void stopsAtAnUnknownLevelOrCommand() {
        byte[] level = LogEntryCodec.encode(ENTRY);
        level[1] = 3;
        assertThatThrownBy(() -> LogEntryCodec.decode(level)).isInstanceOf(WireException.class).hasMessageContaining("level 3");
        byte[] type = LogEntryCodec.encode(ENTRY);
        type[4] = 0x20;
        assertThatThrownBy(() -> LogEntryCodec.decode(type)).isInstanceOf(WireException.class).hasMessageContaining("not known");
    }

    @Test
    void refusesBytesThatAreCutAnywhere() {
        byte[] bytes = LogEntryCodec.encode(ENTRY);
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> LogEntryCodec.decode(cut)).isInstanceOf(WireException.class);
        }
        assertThatThrownBy(() -> LogEntryCodec.decode(Arrays.copyOf(bytes, bytes.length + 1))).isInstanceOf(WireException.class);
        byte[] wrongLength = bytes.clone();
        wrongLength[9] = 7;
        assertThatThrownBy(() -> LogEntryCodec.decode(wrongLength)).isInstanceOf(WireException.class);
    }
}
