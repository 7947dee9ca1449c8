package io.objectio.it.jmh;

import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.transport.Frames;
import io.objectio.protocol.wire.FrameHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Nanoseconds from a message to the bytes before its payload, and back. Payloads of 256 KiB go along by reference and cost nothing here. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class FrameBenchmark {
    private static final int CELL_BYTES = 256 << 10;
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final DiskId DISK = new DiskId(1, 2);
    private static final ShardId SHARD = new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 1), 1), 0);

    /** What travels most. */
    public enum Kind {
        WRITE_CELL, READ_CELL, CELL_DATA
    }

    @Param
    public Kind kind;

    private Message message;
    private ByteBuffer head;

    @Setup
    public void make() throws RpcException {
        Payload cell = CountedPayload.unpooled(ByteBuffer.allocateDirect(CELL_BYTES));
        CrcList crcs = CrcList.of(Crc.granules(SHARD, 0, cell.bytes()));
        message = switch (kind) {
            case WRITE_CELL -> new OsdRequest.WriteCell(DISK, SHARD, Epoch.of(1, 1), 16 << 20, 0, crcs, Optional.empty(), cell);
            case READ_CELL -> new OsdRequest.ReadCell(DISK, SHARD, 0, CELL_BYTES);
            case CELL_DATA -> new OsdResponse.CellData(0, crcs, cell);
        };
        head = ByteBuffer.wrap(encode().head());
    }

    @Benchmark
    public Frames.Encoded encode() throws RpcException {
        return kind == Kind.CELL_DATA ? Frames.response(message, 1) : Frames.request(message, 1, DEADLINE);
    }

    /** With the checks of head and fields, as a connection makes them. */
    @Benchmark
    public Message decode() throws RpcException {
        FrameHeader header = FrameHeader.read(head.clear());
        header.checkFields(head);
        return Frames.decode(header, head, message.payload());
    }
}
