package io.objectio.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** D12: whoever asks follows the leader. */
class MetaChannelTest {
    private final Map<String, CompletableFuture<Message>> answers = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final MetaChannel channel = new MetaChannel(new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            asked.add(address);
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
