package io.objectio.meta.service;

import io.objectio.common.id.NodeId;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code meta transfer-leader}. The successor may be too slow in its election, and the leader wins that back: then it is tried again.
 * Blocking: for virtual threads.
 *
 * @param once  one try; empty where it has worked
 * @param pause a moment, of which an election takes a few
 */
record HandOver(Supplier<Optional<MetaResponse>> once, Supplier<GroupStatus> status, Runnable pause) {
    /** Ratis' word. Any other failure may have held writes up for seconds, and is not repeated. */
    private static final String LOST_ELECTION = "DIFFERENT_LEADER";
    private static final int TRIES = 3;
    private static final int PAUSES = 25;

    /** to: empty for any other member. */
    Message to(Optional<NodeId> to) {
        Message done = new AdminResponse.GroupChanged(true, to.map(node -> node + " leads").orElse("another member leads"));
        for (int tried = 1;; tried++) {
            Optional<MetaResponse> failure = once.get();
            if (failure.isEmpty()) {
                return done;
            }
            if (!(failure.get() instanceof MetaResponse.Failed failed && failed.message().contains(LOST_ELECTION))) {
                return failure.get();
            }
            GroupStatus after = settled();
            if (after.leader().isEmpty()) {
                return failed;
            }
            if (!after.leading() && (to.isEmpty() || after.leader().equals(to.map(NodeId::name)))) {
                return done;
            }
            if (!after.leading() || tried == TRIES) {
                return new AdminResponse.GroupChanged(false,
                        to.map(NodeId::name).orElse("another member") + " has not won its election, and "
                                + after.leader().get() + " leads; try again, or look at the members' logs.");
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
