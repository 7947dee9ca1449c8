package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.ops.Warnings;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MemberWatchTest {
    private final List<CompletableFuture<Message>> calls = new ArrayList<>();
    private final List<String> reachedAgain = new ArrayList<>();
    private final List<Instant> times = new ArrayList<>();
    private long nanos;
    private final MemberWatch watch = new MemberWatch("meta1", () -> Optional.of("its own"), new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            assertThat(address).isEqualTo("there");
            calls.add(new CompletableFuture<>());
            return calls.getLast();
        }

        @Override
        public void close() {}
    }, () -> nanos, reachedAgain::add, (_, time) -> times.add(time));

    private CompletableFuture<Message> ask() {
        watch.ask(List.of(new GroupStatus.Member("meta1", "here", true, 1, 0), new GroupStatus.Member("meta2", "there", false, 1, 0)));
        return calls.getLast();
    }

    private void answered() { ask().complete(new MetaResponse.DamageIs(Optional.empty(), Instant.EPOCH)); }

    private void unanswered() { ask().completeExceptionally(new RpcException(RpcException.Code.UNREACHABLE, "test")); }

    @Test
    @DisplayName("R25: connections are made anew once, when an outage is over")
    void tellsOfTheEndOfAnOutage() {
        unanswered();
        unanswered();
        assertThat(reachedAgain).isEmpty();

        answered();
        answered();
        assertThat(reachedAgain).containsExactly("meta2");
    }

    @Test
    void theLeaderLogsEachOutageOnce() {
        List<String> lines = Warnings.of(MemberWatch.class, () -> {
            for (int questions : new int[]{5, 1, 2}) {
                for (int i = 0; i < questions; i++) {
                    ask().completeExceptionally(new RpcException(RpcException.Code.UNREACHABLE, "outage of " + questions));
                }
                answered();
            }
        });

        assertThat(lines).filteredOn(line -> line.contains("outage of")).containsExactly(
                "metadata member does not answer its leader node=meta2 cause=\"outage of 5\"",
                "metadata member does not answer its leader node=meta2 cause=\"outage of 2\"");
    }

    @Test
    void takesNoPauseForAnOutage() {
        for (int i = 0; i < 3; i++) {
            assertThat(ask()).as("one question at a time").isSameAs(ask());
            unanswered();
            answered();
        }

        assertThat(reachedAgain).isEmpty();
    }

    /** This process may have stood still with the answer in its socket. */
    @Test
    void takesNoTimeFromALateAnswer() {
        var _ = ask();
        nanos += Duration.ofSeconds(10).toNanos();
        answered();
        assertThat(times).isEmpty();

        answered();
        assertThat(times).hasSize(1);
    }

    @Test
    void knowsOfDamageUntilTheMemberSaysThatItIsWhole() {
        ask().complete(new MetaResponse.DamageIs(Optional.of("rot"), Instant.EPOCH));
        unanswered();
        assertThat(watch.damage("meta2")).contains("rot");

        answered();
        assertThat(watch.damage("meta2")).isEmpty();
        assertThat(watch.damage("meta1")).contains("its own");
    }
}
