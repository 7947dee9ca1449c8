package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that was not stopped cleanly may have forgotten a vote, and stays out of elections for twice their longest timeout. */
class ForgottenVoteTest {
    private final Ticker ticker = Ticker.system();

    @TempDir
    Path directory;

    /** Leaves the guard as it is while the member runs. */
    private void asAfterACrash(RaftMemberConfig config) throws Exception {
        List<String> faults = new ArrayList<>();
        try (MemberFolder folder = MemberFolder.open(config.directory())) {
            Guard guard = folder.guard(folder.identity(config, RandomSource.secure()));
            new GuardKeeper(folder.guardFile(), guard, (what, _) -> faults.add(what), ticker).started();
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void theElectionIsWaitedOut() throws Exception {
        RaftMemberConfig config = Members.group(directory, 3, TestTimeouts.HASTY).getFirst();
        Members.start(config).close();
        asAfterACrash(config);

        long began = ticker.nanos();
        try (Members.Member _ = Members.start(config)) {
            assertThat(Duration.ofNanos(ticker.nanos() - began)).isGreaterThanOrEqualTo(config.timeouts().max().multipliedBy(2));
        }
    }
}
