package io.objectio.meta.service;

import io.objectio.meta.command.Command;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.state.MetaReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader compares its followers' states with its own, unasked, and stops all removal if one differs (R47, decision 0056): whichever is wrong may lead
 * one day, and would have shards erased that it does not know. Any thread; nothing waits on the caller's.
 */
final class DivergenceWatch {
    static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(DivergenceWatch.class);

    private final MetaLog metaLog;
    private final DivergedMembers members;
    private final AtomicBoolean looking = new AtomicBoolean();

    DivergenceWatch(MetaLog metaLog, DivergedMembers members) {
        this.metaLog = metaLog;
        this.members = members;
    }

    /** Every {@link #PERIOD}. */
    void tick() {
        GroupStatus status = metaLog.member().status();
        List<GroupStatus.Member> followers = status.members().stream()
                .filter(member -> !member.leader() && member.healthy() && !status.syncing().contains(member.node())).toList();
        if (status.ready() && !followers.isEmpty() && looking.compareAndSet(false, true)) {
            // A read on a disk that hangs would hold a virtual thread's carrier.
            Thread.ofPlatform().name("meta-compare").daemon().start(() -> {
                try {
                    look(followers);
                } catch (CompletionException | IllegalStateException e) {
                    log.info("members were not compared, as this one has stopped or leads no more cause={}", e.toString());
                } finally {
                    looking.set(false);
                }
            });
        }
    }

    private void look(List<GroupStatus.Member> followers) {
        List<String> others = followers.stream().filter(one -> members.compare(one) instanceof DivergedMembers.Comparison.Differs)
                .map(GroupStatus.Member::node).toList();
        if (others.isEmpty() || removalIsStopped()) {
            return;
        }
        String reason = "the metadata of " + String.join(" and ", others) + " was found to differ from that of " + metaLog.member().node()
                + "; make the odd one anew (docs/operations.md, Metadata nodes)";
        log.error("metadata has diverged, removal is stopped nodes={}", others);
        metaLog.submit(new Command.StopRemoval(reason)).join();
    }

    private boolean removalIsStopped() {
        try (MetaReader reader = metaLog.read()) {
            return reader.removalStopped().isPresent();
        }
    }
}
