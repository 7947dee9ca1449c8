package io.objectio.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.wire.ClusterCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** D12: whoever asks follows the leader. */
class MetaChannelTest {
    private final Map<String, CompletableFuture<Message>> answers = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final MetaChannel channel = new MetaChannel(new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            asked.add(address);
            if (request instanceof MetaRequest.GetMap(var known, var _)) {
                return CompletableFuture.completedFuture(known.isEmpty()
                        ? new MetaResponse.MapIs(map(2, "osd1", "osd2"))
                        : new MetaResponse.MapChanged(map(2, "osd2"), ClusterCodec.crc(map(2, "osd1", "osd2"))));
            }
            return answers.getOrDefault(address, CompletableFuture.failedFuture(new AssertionError(address)));
        }

        @Override
        public void close() {}
    }, List.of("a", "b", "c"));

    private CompletableFuture<MetaResponse.SessionAlive> ask() {
        return channel.ask(new MetaRequest.GetMember(), MetaResponse.SessionAlive.class, Duration.ofSeconds(1));
    }

    private static CompletableFuture<Message> failed(MetaError error) {
        return CompletableFuture.completedFuture(new MetaResponse.Failed(error, "why"));
    }

    @Test
    void asksOnAtOnceUntilTheLeaderAnswersAndStaysWithIt() {
        answers.put("a", CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, "gone")));
        answers.put("b", failed(MetaError.NOT_LEADER));
        answers.put("c", CompletableFuture.completedFuture(new MetaResponse.SessionAlive(7)));

        assertThat(ask().join().leaseMillis()).isEqualTo(7);
        assertThat(ask().join().leaseMillis()).isEqualTo(7);
        assertThat(asked).containsExactly("a", "b", "c", "c");
    }

    private static ClusterMap map(int epoch, String... osds) {
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, epoch),
                Stream.of(osds).map(name -> new OsdRow(new OsdId(name), name, OsdState.UP)).toList(), List.of(), List.of());
    }

    @Test
    void asksForTheWholeMapOnlyWhereItsChangesDoNotFitTheKnownOne() {
        List<OsdRow> present = map(2, "osd1", "osd2").osds();

        assertThat(channel.map(Optional.of(map(1, "osd1")), Duration.ZERO, Duration.ofSeconds(1)).join().osds()).isEqualTo(present);
        assertThat(asked).hasSize(1);
        assertThat(channel.map(Optional.of(map(1, "osd3")), Duration.ZERO, Duration.ofSeconds(1)).join().osds()).isEqualTo(present);
        assertThat(asked).hasSize(3);
    }

    @Test
    void asksEachOneOnceAndThenGivesUp() {
        List.of("a", "b", "c").forEach(address -> answers.put(address, failed(MetaError.NO_QUORUM)));
        assertThatThrownBy(() -> ask().join()).hasMessageContaining("NO_QUORUM");
        assertThat(asked).containsExactly("a", "b", "c");
    }

    @Test
    void doesNotRepeatByItselfWhatMayHaveHappened() {
        answers.put("a", CompletableFuture.failedFuture(new RpcException(RpcException.Code.CONNECTION_LOST, "broke")));
        assertThatThrownBy(() -> ask().join()).hasMessageContaining("broke");
        assertThat(asked).containsExactly("a");
    }

    @Test
    void findsALeaderThatIsNotInItsList() {
        List.of("a", "b", "c").forEach(address -> answers.put(address, CompletableFuture.completedFuture(new MetaResponse.LeaderIs("d"))));
        answers.put("d", CompletableFuture.completedFuture(new MetaResponse.SessionAlive(7)));
        assertThat(ask().join().leaseMillis()).isEqualTo(7);
        assertThat(ask().join().leaseMillis()).isEqualTo(7);
        assertThat(asked).containsExactly("a", "b", "c", "d", "d");

        answers.put("d", CompletableFuture.completedFuture(new MetaResponse.LeaderIs("a")));
        answers.put("a", CompletableFuture.completedFuture(new MetaResponse.SessionAlive(8)));
        assertThat(ask().join().leaseMillis()).isEqualTo(8);
    }
}
