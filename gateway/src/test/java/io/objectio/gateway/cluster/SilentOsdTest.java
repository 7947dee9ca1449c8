package io.objectio.gateway.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A host without power closes no connection: the gateway has to go by its silence. S3, S20. */
class SilentOsdTest {
    private static final DiskId SILENT = TestCluster.disk(1);
    private static final DiskId OTHER = TestCluster.disk(2);
    private static final DiskId NEIGHBOUR = TestCluster.disk(3);
    private static final Message ANSWER = new OsdResponse.Refused(OsdResponse.Reason.ABSENT, "no such shard");

    private final AtomicLong now = new AtomicLong(1);
    private final List<CompletableFuture<Message>> calls = new ArrayList<>();
    private final ClusterMap map = TestCluster.map(6, 1, CodingScheme.RS_4_2).withDisks(disk -> disk.id().equals(NEIGHBOUR)
            ? new DiskRow(disk.id(), new OsdId("osd1"), disk.path(), disk.incarnation(), disk.state(), disk.capacityBytes(), disk.domain())
            : disk);
    private final OsdClient osds = new OsdClient(new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            CompletableFuture<Message> answer = new CompletableFuture<>();
            calls.add(answer);
            return answer;
        }

        @Override
        public void close() {}
    }, () -> map, now::get);

    private CompletableFuture<Message> read(DiskId disk) {
        CompletableFuture<Message> _ = osds.call(
                new OsdRequest.ReadCell(disk, new ShardId(TestCluster.pg(0), new BlobId(SessionId.of(1, 1), 1), 0), 0, 10),
                Duration.ofSeconds(10));
        return calls.getLast();
    }

    private CompletableFuture<Message> write(DiskId disk) { return firstCell(disk, OsdRequest.LARGE_SHARD_BYTES); }

    private CompletableFuture<Message> firstCell(DiskId disk, int shardBytes) {
        ShardId shard = new ShardId(TestCluster.pg(0), new BlobId(SessionId.of(1, 1), 2), 0);
        CompletableFuture<Message> _ = osds.call(
                new OsdRequest.WriteCell(disk, shard, Epoch.of(1, 1), shardBytes, 0, CrcList.of(1), Optional.empty(), Payload.empty()),
                Duration.ofSeconds(15));
        return calls.getLast();
    }

    private void pass(Duration time) { now.addAndGet(time.toNanos()); }

    @Test
    @DisplayName("S20: an OSD that answers nothing is suspected well within a second, and trusted again with its first word")
    void suspectsAnOsdThatAnswersNothing() {
        CompletableFuture<Message> first = read(SILENT);
        pass(Duration.ofMillis(400));
        CompletableFuture<Message> _ = read(SILENT);
        assertThat(osds.suspect(SILENT)).as("a pause").isFalse();
        pass(Duration.ofMillis(200));
        assertThat(osds.suspect(SILENT)).as("later calls do not begin its silence anew").isTrue();
        assertThat(osds.suspect(OTHER)).isFalse();

        first.complete(ANSWER);
        assertThat(osds.suspect(SILENT)).isFalse();
    }

    @Test
    @DisplayName("S20: while it answers something it is not silent, however long one call takes; nor when nobody asks")
    void trustsAnOsdThatIsBusyWithOneCall() {
        CompletableFuture<Message> slow = read(SILENT);
        for (int i = 0; i < 10; i++) {
            pass(Duration.ofMillis(300));
            read(SILENT).complete(ANSWER);
            assertThat(osds.suspect(SILENT)).isFalse();
        }
        slow.completeExceptionally(new RpcException(RpcException.Code.DEADLINE, "too late"));
        pass(Duration.ofMinutes(1));
        assertThat(osds.suspect(SILENT)).isFalse();
    }

    @Test
    @DisplayName("S24: a disk that hangs does not make its neighbours suspects, however little is asked of them")
    void asksWhetherItIsTheDiskOrItsOsd() {
        CompletableFuture<Message> _ = write(SILENT);
        pass(Duration.ofMillis(200));
        osds.straggled(SILENT);
        assertThat(calls).hasSize(2);
        calls.getLast().complete(new OsdResponse.Abandoned());
        pass(Duration.ofSeconds(5));
        assertThat(osds.suspect(SILENT)).isTrue();
        assertThat(osds.suspect(NEIGHBOUR)).isFalse();

        CompletableFuture<Message> _ = read(NEIGHBOUR);
        assertThat(osds.suspect(NEIGHBOUR)).as("its silence begins only now").isFalse();
        pass(Duration.ofMillis(600));
        assertThat(osds.suspect(NEIGHBOUR)).isTrue();
    }

    @Test
    @DisplayName("S24: a disk whose writes hang is suspected until it takes one in, whatever else its OSD answers")
    void suspectsADiskThatTakesNoWrite() {
        CompletableFuture<Message> hung = write(SILENT);
        for (int millis = 400; millis < 10_000; millis += 400) {
            pass(Duration.ofMillis(400));
            read(SILENT).complete(ANSWER);
            write(SILENT).complete(new OsdResponse.Refused(OsdResponse.Reason.BUSY, "its queue is full"));
            firstCell(SILENT, OsdRequest.LARGE_SHARD_BYTES - 1).complete(new OsdResponse.CellReceived());
            assertThat(osds.suspect(SILENT)).as("after %d ms", millis).isEqualTo(millis > 1_000);
        }
        hung.complete(new OsdResponse.ShardDurable());

        assertThat(osds.suspect(SILENT)).isFalse();
    }

    @Test
    void trustsADiskThatIsBusyWithOneWrite() {
        CompletableFuture<Message> _ = write(SILENT);
        pass(Duration.ofSeconds(5));
        write(SILENT).complete(new OsdResponse.CellReceived());

        assertThat(osds.suspect(SILENT)).isFalse();
    }

    @Test
    @DisplayName("S3: one call without a connection tells of all disks of that OSD, for three seconds or until it answers")
    void suspectsAllDisksOfAnOsdThatIsOutOfReach() {
        RpcException refused = new RpcException(RpcException.Code.UNREACHABLE, "connection refused");
        write(SILENT).completeExceptionally(refused);
        assertThat(List.of(SILENT, NEIGHBOUR, OTHER)).filteredOn(osds::suspect).containsExactly(SILENT, NEIGHBOUR);
        pass(Duration.ofSeconds(3));
        assertThat(osds.suspect(NEIGHBOUR)).isFalse();

        write(SILENT).completeExceptionally(refused);
        read(SILENT).complete(ANSWER);
        assertThat(osds.suspect(NEIGHBOUR)).isFalse();
    }

    @Test
    void anOsdThatRefusesTheHandshakeDoesSoForAllItsDisks() {
        write(SILENT).completeExceptionally(new RpcException(RpcException.Code.REFUSED, "certificate has expired"));
        assertThat(List.of(SILENT, NEIGHBOUR, OTHER)).filteredOn(osds::suspect).containsExactly(SILENT, NEIGHBOUR);
    }
}
