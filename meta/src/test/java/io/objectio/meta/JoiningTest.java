package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a node is told on its way into a group, and which of it is final. */
class JoiningTest {
    private static final NodeId NODE = new NodeId("meta2");
    private static final MetaResponse ALIVE = new MetaResponse.Failed(MetaError.BAD_REQUEST, "meta2 is a member of this group and alive");

    /** Answers with what is queued, the last of it for ever. */
    private record Answers(Queue<Object> left) implements Rpc {
        static Answers of(Object... answers) { return new Answers(new ArrayDeque<>(List.of(answers))); }

        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            Object answer = left.size() > 1 ? left.remove() : left.element();
            return answer instanceof Message message
                    ? CompletableFuture.completedFuture(message)
                    : CompletableFuture.failedFuture((RpcException) answer);
        }

        @Override
        public void close() { left.clear(); }
    }

    /** Each look is that much later. */
    private static Ticker steps(Duration step) {
        AtomicLong now = new AtomicLong();
        return () -> now.addAndGet(step.toNanos());
    }

    private static RpcException unreachable() { return new RpcException(RpcException.Code.UNREACHABLE, "nobody there"); }

    @Test
    @DisplayName("Two nodes with one id: the second one is refused while the first one is alive, with what to do")
    void refusesASecondNodeOfTheSameId() {
        try (Joining joining = new Joining(Answers.of(ALIVE), List.of("127.0.0.1:1"), steps(Duration.ofSeconds(5)))) {
            assertThatThrownBy(() -> joining.invitation(NODE))
                    .isInstanceOfSatisfying(StartRefused.class, refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED))
                    .hasMessage("meta2 cannot join: meta2 is a member of this group and alive");
        }
    }

    @Test
    @DisplayName("A node that comes back at once is not taken for a second one: its earlier life may still count as alive")
    void asksAgainWhereAnEarlierLifeMayStillBeBelievedAlive() throws Exception {
        MetaResponse invited = new MetaResponse.Invited(new ClusterId(1, 2), new UUID(3, 4), 1, 5);
        try (Joining joining = new Joining(Answers.of(unreachable(), ALIVE, invited), List.of("127.0.0.1:1", "127.0.0.1:2"),
                steps(Duration.ofSeconds(1)))) {
            assertThat(joining.invitation(NODE).incarnation()).isEqualTo(5);
        }
    }

    @Test
    void saysWhomItAskedWhereNobodyIs() {
        try (Joining joining = new Joining(Answers.of(unreachable()), List.of("127.0.0.1:1"), steps(Duration.ofMinutes(2)))) {
            assertThatThrownBy(() -> joining.invitation(NODE))
                    .isInstanceOfSatisfying(StartRefused.class, refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.UNREACHABLE))
                    .hasMessageContaining("[127.0.0.1:1]").hasMessageContaining("nobody there");
        }
    }

    private static MetaResponse.MemberIs member(int generation, boolean led) {
        return new MetaResponse.MemberIs(new UUID(generation, 4), generation, "meta1@1", led, 7, 7, 70, List.of("meta1@1"));
    }

    @Test
    @DisplayName("S52: a member of a group that was given up finds the one that took its place, whoever else answers")
    void findsTheGroupThatTookThePlaceOfItsOwn() throws Exception {
        List<String> two = List.of("127.0.0.1:1", "127.0.0.1:2");
        try (Joining joining = new Joining(Answers.of(member(1, false), member(2, true)), two, steps(Duration.ofSeconds(1)))) {
            assertThat(joining.laterGroup(1)).contains("127.0.0.1:2");
        }
        try (Joining joining = new Joining(Answers.of(unreachable(), member(2, true)), two, steps(Duration.ofSeconds(1)))) {
            assertThat(joining.laterGroup(2)).isEmpty();
            assertThatThrownBy(joining::refuseToGoOnWithout).isInstanceOf(StartRefused.class).hasMessageContaining("nothing to recover");
        }
        try (Joining joining = new Joining(Answers.of(unreachable()), two, steps(Duration.ofSeconds(1)))) {
            assertThat(joining.laterGroup(1)).isEmpty();
            joining.refuseToGoOnWithout();
        }
    }

    @Test
    @DisplayName("A node that was taken out while it was away learns so from a group that has a leader, and from nobody else")
    void findsThatItsGroupWentOnWithoutIt() throws Exception {
        try (Joining joining = new Joining(Answers.of(unreachable(), member(1, true)), List.of("127.0.0.1:1", "127.0.0.1:2"),
                steps(Duration.ofSeconds(1)))) {
            assertThat(joining.wentOnWithout("meta2@1", 1)).isTrue();
            assertThat(joining.wentOnWithout("meta1@1", 1)).as("a member").isFalse();
            assertThat(joining.wentOnWithout("meta2@1", 2)).as("only another group answers").isFalse();
        }
        try (Joining joining = new Joining(Answers.of(member(1, false)), List.of("127.0.0.1:1"), steps(Duration.ofSeconds(1)))) {
            assertThat(joining.wentOnWithout("meta2@1", 1)).as("who has no leader may have missed that it came").isFalse();
        }
    }

    @Test
    @DisplayName("A cluster whose metadata lives is not made a second time")
    void refusesToMakeAClusterAnewWhileSomebodyAnswers() throws Exception {
        try (Joining joining = new Joining(
                Answers.of(unreachable(), new MetaResponse.MemberIs(new UUID(3, 4), 1, "meta1@1", true, 7, 7, 70, List.of("meta1@1"))),
                List.of("127.0.0.1:1", "127.0.0.1:2"),
                steps(Duration.ofSeconds(1)))) {
            assertThatThrownBy(joining::refuseWhereSomebodyAnswers).isInstanceOf(StartRefused.class)
                    .hasMessageContaining("answers at 127.0.0.1:2").hasMessageContaining("--join 127.0.0.1:2");
        }
    }

    @Test
    void isNotDoneBeforeTheNodeItselfKnowsThatItIsAMember() throws Exception {
        Queue<Boolean> knows = new ArrayDeque<>(List.of(false, false, true));
        try (Joining joining = new Joining(Answers.of(new MetaResponse.Admitted()), List.of("127.0.0.1:1"), steps(Duration.ZERO))) {
            joining.join(new RaftMemberConfig.Peer(NODE, "127.0.0.1:2", "127.0.0.1:3"), 5, knows::remove);
        }

        assertThat(knows).isEmpty();
    }
}
