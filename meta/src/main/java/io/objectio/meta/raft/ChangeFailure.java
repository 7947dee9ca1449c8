package io.objectio.meta.raft;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;

/** What an operator is told of a change of the group that Ratis did not confirm. A later leader may still complete it. */
final class ChangeFailure {
    private static final String LOOK = "; see objectio-cli meta status, and try again if it is not done";

    private ChangeFailure() {}

    /** Any other failure keeps Ratis' words, by which those of a hand-over are told apart. */
    static ProposalFailed of(String what, Throwable failure) {
        String why = switch (failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure) {
            case NotLeaderException _,LeaderSteppingDownException _ -> "the leader has changed meanwhile" + LOOK;
            case LeaderNotReadyException _ -> "the leader has only just been elected" + LOOK;
            case ReconfigurationInProgressException _,SetConfigurationException _ -> "another change of the group came first" + LOOK;
            case ReconfigurationTimeoutException _ -> "the new member did not catch up in time" + LOOK;
            case TimeoutException _ -> "the members have not confirmed it in time" + LOOK;
            default -> failure.toString();
        };
        return new ProposalFailed(ProposalFailed.Code.INDETERMINATE, "could not " + what + ": " + why, Optional.empty());
    }
}
