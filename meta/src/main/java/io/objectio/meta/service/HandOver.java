package io.objectio.meta.service;

import io.objectio.common.id.NodeId;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code meta transfer-leader}. The successor may be too slow in its election, and the leader wins that back: then it is tried again.
 * Where Ratis does not know the outcome, whoever leads afterwards decides the answer; its reason is in the log.
 * Blocking: for virtual threads.
 *
 * @param once  one try; empty where it has worked
 * @param pause a moment, of which an election takes a few
 */
record HandOver(Supplier<Optional<MetaResponse>> once, Supplier<GroupStatus> status, Runnable pause) {
    /** Ratis' word. Any other failure may have held writes up for seconds, and is not repeated. */
    private static final String LOST_ELECTION = "DIFFERENT_LEADER";
    private static final int TRIES = 3;
    /** After a try that timed out they end before the CLI gives up. */
    private static final int PAUSES = 20;

    /** to: empty for any other member. */
    Message to(Optional<NodeId> to) {
        Message done = new AdminResponse.GroupChanged(true, to.map(node -> node + " leads").orElse("another member leads"));
        for (int tried = 1;; tried++) {
            Optional<MetaResponse> failure = once.get();
            if (failure.isEmpty()) {
                return done;
            }
            if (!(failure.get() instanceof MetaResponse.Failed failed && failed.error() == MetaError.INDETERMINATE)) {
                return failure.get();
            }
            GroupStatus after = settled();
            if (after.leader().isEmpty()) {
                return new MetaResponse.Failed(MetaError.INDETERMINATE,
                        "the node that led does not any more, and has not heard who does; ask the others: objectio-cli meta status");
            }
            if (!after.leading() && (to.isEmpty() || after.leader().equals(to.map(NodeId::name)))) {
                return done;
            }
            boolean lost = failed.message().contains(LOST_ELECTION);
            if (!lost || !after.leading() || tried == TRIES) {
                return new AdminResponse.GroupChanged(false,
                        to.map(NodeId::name).orElse("another member") + (lost ? " has not won its election" : " has not taken over")
                                + ", and " + after.leader().get() + " leads; try again, or look at the members' logs.");
            }
        }
    }

    private GroupStatus settled() {
        for (int paused = 1;; paused++) {
            pause.run();
            GroupStatus now = status.get();
            if (paused == PAUSES || (now.leading() ? now.ready() : now.leader().isPresent())) {
                return now;
            }
        }
    }
}
