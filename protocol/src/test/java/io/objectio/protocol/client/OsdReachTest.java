package io.objectio.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.CannotCall;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Three OSDs, whose addresses are their names. */
class OsdReachTest {
    private final Map<String, String> answering = new HashMap<>(Map.of("osd1", "osd1", "osd2", "osd2", "osd3", "osd3"));
    private final List<List<String>> told = new ArrayList<>();
    private Set<String> down = Set.of();
    private List<String> names = List.of("osd1", "osd2", "osd3");
    private RpcException.Code failure = RpcException.Code.UNREACHABLE;
    private final Rpc rpc = new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            if (request instanceof CannotCall(var osds)) {
                told.add(osds.stream().map(OsdId::name).toList());
                return CompletableFuture.completedFuture(new MetaResponse.Noted());
            }
            if (request instanceof MetaRequest.GetMap asked) {
                return CompletableFuture
                        .completedFuture(asked.known().isEmpty() ? new MetaResponse.MapIs(map()) : new MetaResponse.MapUnchanged());
            }
            String there = answering.get(address);
            return there == null
                    ? CompletableFuture.failedFuture(new RpcException(failure, "no answer"))
                    : CompletableFuture.completedFuture(new OsdResponse.Glanced(new OsdId(there), List.of()));
        }

        @Override
        public void close() {}
    };
    private OsdReach reach = OsdReach.ofGateway(rpc, this::map, List.of("meta1"));

    private ClusterMap map() {
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 1), names.stream()
                .map(name -> new OsdRow(new OsdId(name), name, down.contains(name) ? OsdState.DOWN : OsdState.UP)).toList(), List.of(),
                List.of());
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            reach.round();
        }
    }

    @Test
    void anOsdThatRestartsIsNoNews() {
        for (int restart = 0; restart < 3; restart++) {
            answering.remove("osd2");
            rounds(2);
            answering.put("osd2", "osd2");
            rounds(1);
        }
        assertThat(told).isEmpty();
    }

    @Test
    void aLinkThatIsFullIsNotCut() {
        answering.clear();
        failure = RpcException.Code.DEADLINE;
        rounds(5);

        assertThat(reach.halfAreCutOff()).isFalse();
        assertThat(told).isEmpty();
    }

    @Test
    void theLeaderIsToldInEveryRoundAndOnceWhenItIsOver() {
        answering.remove("osd2");
        rounds(4);
        assertThat(reach.halfAreCutOff()).isFalse();
        answering.put("osd2", "osd2");
        rounds(4);

        assertThat(told).containsExactly(List.of("osd2"), List.of("osd2"), List.of());
    }

    @Test
    @DisplayName("S55: a gateway that cannot call half of the OSDs cannot serve, unless they are DOWN for all")
    void halfAreCutOff() {
        assertThat(reach.halfAreCutOff()).as("before it knows any").isFalse();
        names = List.of("osd1", "osd3");
        answering.put("osd3", "osd1");
        rounds(3);
        assertThat(reach.halfAreCutOff()).isTrue();

        down = Set.of("osd2", "osd3");
        rounds(1);
        assertThat(reach.halfAreCutOff()).isFalse();
        assertThat(told).isEmpty();
    }

    @Test
    void anOsdCallsTheNextFourThatAreUp() {
        names = List.of("osd1", "osd2", "osd3", "osd4", "osd5", "osd6", "osd7");
        down = Set.of("osd1");
        answering.clear();
        reach = OsdReach.ofOsd(new OsdId("osd5"), rpc, () -> Optional.of(map()), List.of("meta1"));
        rounds(4);

        assertThat(told).containsExactly(List.of("osd6", "osd7", "osd2", "osd3"));
    }

    @Test
    void aRepairManagerWithoutWorkFetchesTheMapItself() {
        answering.remove("osd3");
        reach = OsdReach.ofRepairManager(rpc, List.of("meta1"));
        rounds(4);

        assertThat(told).containsExactly(List.of("osd3"));
    }
}
