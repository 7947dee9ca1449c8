package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.NodeId;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.admin.AdminResponse.GroupChanged;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** meta1 hands over to meta2. */
class HandOverTest {
    private MetaResponse failure = new MetaResponse.Failed(MetaError.INDETERMINATE, "DIFFERENT_LEADER");
    private int tries;

    private Message handOver(int failures, Optional<String> leaderAfterAFailure) {
        tries = 0;
        boolean leads = leaderAfterAFailure.equals(Optional.of("meta1"));
        return new HandOver(() -> ++tries > failures ? Optional.empty() : Optional.of(failure),
                () -> new GroupStatus(leaderAfterAFailure, leads, leads, 3, 14, List.of(), List.of()), () -> {})
                .to(Optional.of(new NodeId("meta2")));
    }

    @Test
    void aLeaderThatWinsTheElectionBackTriesAgainButNotForEver() {
        assertThat(handOver(2, Optional.of("meta1"))).isEqualTo(new GroupChanged(true, "meta2 leads"));

        assertThat(handOver(9, Optional.of("meta1"))).asString().contains("false", "meta2 has not won its election, and meta1 leads");
        assertThat(tries).isEqualTo(3);
    }

    @Test
    void whoLeadsAfterwardsDecidesTheAnswer() {
        assertThat(handOver(1, Optional.of("meta2"))).isEqualTo(new GroupChanged(true, "meta2 leads"));
        assertThat(handOver(1, Optional.of("meta3"))).asString().contains("false", "meta3 leads");
        assertThat(handOver(1, Optional.empty())).asString().contains("INDETERMINATE", "has not heard who does");
    }

    @Test
    void aHandOverThatTimedOutIsNotTriedAgain() {
        failure = new MetaResponse.Failed(MetaError.INDETERMINATE, "TIMED_OUT");

        assertThat(handOver(1, Optional.of("meta1"))).asString().contains("false", "meta2 has not taken over, and meta1 leads");
        assertThat(tries).isEqualTo(1);
    }

    @Test
    void aHandOverThatTimedOutAndTookPlaceIsNoFailure() {
        failure = new MetaResponse.Failed(MetaError.INDETERMINATE, "TIMED_OUT");

        assertThat(handOver(1, Optional.of("meta2"))).isEqualTo(new GroupChanged(true, "meta2 leads"));
    }

    @Test
    void aRefusalStandsWhoeverLeads() {
        failure = new MetaResponse.Failed(MetaError.NOT_LEADER, "meta3 leads");

        assertThat(handOver(1, Optional.of("meta3"))).isEqualTo(failure);
    }
}
