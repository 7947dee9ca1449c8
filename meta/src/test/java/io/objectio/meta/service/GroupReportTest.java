package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class GroupReportTest {
    private final Map<String, AdminResponse.MetaStatus> answers = new HashMap<>();
    private final Rpc rpc = new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            AdminResponse.MetaStatus answer = answers.get(address);
            return answer == null
                    ? CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, "test"))
                    : CompletableFuture.completedFuture(answer);
        }

        @Override
        public void close() {}
    };

    private static GroupStatus follower(Optional<String> leader) {
        return new GroupStatus(leader, false, false, 7, 40,
                List.of(member("meta1", leader), member("meta2", leader), member("meta3", leader)), List.of());
    }

    private static GroupStatus.Member member(String name, Optional<String> leader) {
        return new GroupStatus.Member(name, "at-" + name, leader.filter(name::equals).isPresent(), 40, 0);
    }

    private static AdminResponse.MetaStatus says(String name, Optional<String> leader, long term, long index) {
        return new AdminResponse.MetaStatus(leader, term, index,
                List.of(new AdminResponse.Member(name, leader.filter(name::equals).isPresent(), true, index, Optional.of(0L),
                        Optional.empty())));
    }

    private AdminResponse.MetaStatus asked(Optional<String> leader) {
        return (AdminResponse.MetaStatus) new GroupReport(() -> follower(leader), _ -> Optional.empty(), _ -> Optional.empty(), rpc).asked()
                .join();
    }

    @Test
    @DisplayName("S39: without a leader, a member that does not answer is not called healthy")
    void saysWhoIsDownWithoutALeader() {
        answers.put("at-meta1", says("meta1", Optional.empty(), 8, 41));
        AdminResponse.MetaStatus status = asked(Optional.of("meta3"));
        assertThat(status.leader()).isEmpty();
        assertThat(status.term()).isEqualTo(8);
        assertThat(status.members()).extracting(AdminResponse.Member::name, AdminResponse.Member::healthy, AdminResponse.Member::logIndex)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("meta1", true, 41L),
                        org.assertj.core.groups.Tuple.tuple("meta2", false, 40L),
                        org.assertj.core.groups.Tuple.tuple("meta3", false, 40L));
    }

    @Test
    void takesTheWordOfALeaderThatItDidNotKnow() {
        answers.put("at-meta1", says("meta1", Optional.empty(), 7, 41));
        answers.put("at-meta2", says("meta2", Optional.of("meta2"), 9, 50));
        assertThat(asked(Optional.empty())).isEqualTo(answers.get("at-meta2"));
    }

    @Test
    void passesOnWhatTheLeaderSays() {
        answers.put("at-meta3", says("meta3", Optional.of("meta3"), 7, 60));
        assertThat(asked(Optional.of("meta3"))).isEqualTo(answers.get("at-meta3"));
    }
}
