package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.Caller;
import io.objectio.protocol.meta.MetaRequest.CutFromLeader;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.RpcPeer.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** R25: a leader that Raft hears and the daemons do not. This is meta1; the same daemons ask both its followers. */
class LeaderReachTest {
    private static final RpcPeer GATEWAY1 = new RpcPeer(Role.GATEWAY, "gateway1", 1);
    private static final RpcPeer GATEWAY2 = new RpcPeer(Role.GATEWAY, "gateway2", 2);
    private static final RpcPeer OSD1 = new RpcPeer(Role.OSD, "osd1", 3);
    private static final RpcPeer OSD2 = new RpcPeer(Role.OSD, "osd2", 4);
    private static final RpcPeer OSD3 = new RpcPeer(Role.OSD, "osd3", 5);
    private static final RpcPeer REPAIR = new RpcPeer(Role.REPAIR, "repair1", 6);
    private static final long COMMITTED = 50_000;

    private long seconds;
    private long term = 1;
    private String leading = "meta1";
    private GroupStatus.Member meta2 = new GroupStatus.Member("meta2", "b", false, COMMITTED, 0);
    private final Set<String> silent = new HashSet<>();
    private final Ticker ticker = () -> Duration.ofSeconds(seconds).toNanos();
    private final List<String> handedTo = new ArrayList<>();
    private final Notices notices = new Notices(ticker);
    private final Callers here = new Callers();
    private final Callers there = new Callers();
    private final LeaderReach reach = new LeaderReach(this::status, to -> {
        handedTo.add(to.name());
        return CompletableFuture.failedFuture(new IllegalStateException("it leads on"));
    }, new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            return silent.contains(address)
                    ? CompletableFuture.failedFuture(new RpcException(RpcException.Code.UNREACHABLE, "test"))
                    : CompletableFuture.completedFuture(new MetaResponse.CallersAre(there.persistent(ticker.nanos())));
        }

        @Override
        public void close() {}
    }, here, notices, ticker);

    private GroupStatus status() {
        boolean leads = leading.equals("meta1");
        return new GroupStatus(Optional.of(leading), leads, leads, term, COMMITTED,
                List.of(new GroupStatus.Member("meta1", "a", leads, COMMITTED, 0),
                        meta2, new GroupStatus.Member("meta3", "c", false, COMMITTED, 0)),
                List.of());
    }

    /** Each of them asks there once a second. */
    private void pass(int time, List<RpcPeer> atLeader, List<RpcPeer> atFollower) {
        for (int i = 0; i < time; i++) {
            seconds++;
            atLeader.forEach(peer -> here.asked(peer, ticker.nanos()));
            atFollower.forEach(peer -> there.asked(peer, ticker.nanos()));
            if (seconds % MetaRequest.Notice.EVERY.toSeconds() == 0) {
                reach.tick();
            }
        }
    }

    private List<String> named() {
        return notices.all(_ -> true).stream().flatMap(one -> ((CutFromLeader) one.notice()).callers().stream()).map(Caller::node).toList();
    }

    @BeforeEach
    void allIsWell() { pass(60, List.of(GATEWAY1, GATEWAY2, OSD1, OSD2, OSD3, REPAIR), List.of()); }

    @Test
    void handsOverBeforeClientsGiveUpWhenNoGatewayReachesIt() {
        pass(20, List.of(OSD1, OSD2, OSD3), List.of(GATEWAY1, GATEWAY2));

        assertThat(handedTo).containsExactly("meta2");
    }

    @Test
    void handsOverBeforeMostOsdsAreDown() {
        pass(20, List.of(GATEWAY1, GATEWAY2, OSD1), List.of(OSD2, OSD3));

        assertThat(handedTo).containsExactly("meta2");
    }

    @Test
    void namesThoseThatAreNotTheMostAndLeadsOn() {
        pass(120, List.of(GATEWAY1, OSD1, OSD2), List.of(GATEWAY2, OSD3, REPAIR));
        assertThat(named()).containsExactly("gateway2", "osd3", "repair1");

        pass(30, List.of(GATEWAY1, GATEWAY2, OSD1, OSD2, OSD3, REPAIR), List.of());
        assertThat(named()).isEmpty();
        assertThat(handedTo).isEmpty();
    }

    @Test
    void aBusyLeaderWhoseCallersTryElsewhereLeadsOn() {
        pass(120, List.of(GATEWAY1, GATEWAY2), List.of(GATEWAY1, GATEWAY2));

        assertThat(handedTo).isEmpty();
        assertThat(named()).isEmpty();
    }

    @Test
    void aGatewayThatStartsOrHasStoppedIsNotCutOff() {
        for (int start = 0; start < 5; start++) {
            pass(60, List.of(), List.of());
            pass(4, List.of(), List.of(GATEWAY1));
            pass(7, List.of(GATEWAY1), List.of(GATEWAY1));
        }
        pass(60, List.of(), List.of());

        assertThat(handedTo).isEmpty();
    }

    @Test
    void aNewLeaderIsGivenTimeToBeFound() {
        pass(14, List.of(), List.of(GATEWAY1));
        term++;
        pass(15, List.of(), List.of(GATEWAY1));
        assertThat(handedTo).isEmpty();

        pass(5, List.of(), List.of(GATEWAY1));
        assertThat(handedTo).hasSize(1);
    }

    @Test
    void triesOnceAMinuteAndAnotherMemberEachTime() {
        pass(79, List.of(), List.of(GATEWAY1));
        assertThat(handedTo).hasSize(1);

        pass(1, List.of(), List.of(GATEWAY1));
        assertThat(handedTo).containsExactly("meta2", "meta3");
    }

    @Test
    void doesNotHandBackToItsPredecessorWhileThereIsAnother() {
        leading = "meta2";
        pass(30, List.of(), List.of(GATEWAY1));
        assertThat(handedTo).as("as a follower").isEmpty();

        leading = "meta1";
        term++;
        pass(20, List.of(), List.of(GATEWAY1));
        assertThat(handedTo).containsExactly("meta3");
    }

    @Test
    void passesOverAMemberThatRaftDoesNotHear() {
        meta2 = new GroupStatus.Member("meta2", "b", false, COMMITTED, GroupStatus.SILENT_MILLIS + 1);
        pass(20, List.of(), List.of(GATEWAY1));

        assertThat(handedTo).containsExactly("meta3");
    }

    private List<MetaRequest.Notice> toldAfter(int time, String from, String unreached) {
        pass(time, List.of(), List.of());
        notices.take(Role.META, from, new MetaRequest.CannotAskVotes(List.of(unreached)));
        return notices.all(_ -> true).stream().map(one -> one.notice()).toList();
    }

    @Test
    void namesACutBetweenFollowersButNoMemberThatIsAwayOrJustBack() {
        GroupStatus.Member back = meta2;
        meta2 = new GroupStatus.Member("meta2", "b", false, COMMITTED, GroupStatus.SILENT_MILLIS + 1);
        assertThat(toldAfter(10, "meta3", "meta2")).isEmpty();

        meta2 = back;
        assertThat(toldAfter(10, "meta3", "meta2")).isEmpty();
        assertThat(toldAfter(0, "meta2", "meta3")).isEmpty();

        assertThat(toldAfter(15, "meta3", "meta2")).containsExactly(new MetaRequest.CannotAskVotes(List.of("meta2")));
    }

    @Test
    void passesOverAMemberThatIsFarBehind() {
        meta2 = new GroupStatus.Member("meta2", "b", false, COMMITTED / 2, 0);
        pass(20, List.of(), List.of(GATEWAY1));

        assertThat(handedTo).containsExactly("meta3");
    }

    @Test
    void namesAFollowerThatOnlyRaftReachesButNotOneThatStartsOrIsDown() {
        for (int start = 0; start < 3; start++) {
            silent.add("b");
            pass(10, List.of(), List.of());
            assertThat(notices.all(_ -> true)).isEmpty();
            silent.clear();
            pass(5, List.of(), List.of());
        }
        silent.add("b");
        pass(15, List.of(), List.of());
        assertThat(notices.all(_ -> true)).singleElement().extracting(one -> one.notice())
                .isEqualTo(new MetaRequest.MembersClosed(List.of("meta2")));

        meta2 = new GroupStatus.Member("meta2", "b", false, COMMITTED, GroupStatus.SILENT_MILLIS + 1);
        pass(20, List.of(), List.of());
        assertThat(notices.all(_ -> true)).isEmpty();
    }

    @Test
    void passesOverAMemberThatDoesNotAnswer() {
        silent.add("b");
        pass(20, List.of(), List.of(GATEWAY1));

        assertThat(handedTo).containsExactly("meta3");
    }
}
