package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DiskCallsTest {
    private final ClusterMap map = new StateDriver().reading(MetaReader::map);
    private final OsdRequest request = new OsdRequest.ListShards(StateDriver.disk(1), Optional.empty(), 1, false);
    private final CompletableFuture<Message> silence = new CompletableFuture<>();
    private final DiskCalls calls = new DiskCalls(new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) { return silence; }

        @Override
        public void close() {}
    }, Duration.ofMinutes(1));

    @Test
    @DisplayName("S81: a host that is known to be DOWN does not cost a minute for each page of a verification")
    void waitsForNoOsdThatIsDown() {
        List<OsdRow> down = map.osds().stream().map(osd -> new OsdRow(osd.id(), osd.address(), OsdState.DOWN)).toList();

        CompletableFuture<Message> answer = calls.ask(new ClusterMap(map.cluster(), map.epoch(), down, map.disks(), map.pgs()), request);

        assertThat(answer.thenApply(DiskCalls::why)).isCompletedWithValue("its OSD is DOWN");
    }

    @Test
    void asksADiskOfAnyStateAndTellsWhyItGaveNoAnswer() {
        CompletableFuture<Message> answer = calls.ask(map.withDisks(disk -> disk.withState(DiskState.AWAY)), request);
        silence.completeExceptionally(new RpcException(RpcException.Code.CONNECTION_LOST, "it hung up"));

        assertThat(DiskCalls.why(answer.join())).startsWith("it hung up");
    }
}
