package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.junit.jupiter.api.Test;

class ChangeFailureTest {
    @Test
    void anOperatorReadsWhatHappenedAndWhatToDo() {
        ProposalFailed failed = ChangeFailure.of("take out meta2", new CompletionException(new ReconfigurationInProgressException("conf")));

        assertThat(failed.code()).isEqualTo(ProposalFailed.Code.INDETERMINATE);
        assertThat(failed).hasMessageContainingAll("could not take out meta2: another change", "meta status")
                .hasMessageNotContaining("Exception");
    }

    @Test
    void aHandOverKeepsTheWordsByWhichItsFailuresAreKnown() {
        assertThat(ChangeFailure.of("hand leadership over", new TransferLeadershipException("DIFFERENT_LEADER")))
                .hasMessageContaining("DIFFERENT_LEADER");
    }
}
