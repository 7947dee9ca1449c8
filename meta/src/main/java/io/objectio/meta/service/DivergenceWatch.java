package io.objectio.meta.service;

import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.GroupStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader compares the members' states, unasked (R47, decision 0056). Any difference stops all removal, as the one that is wrong would have shards erased
 * that it does not know; a leader that is outvoted hands over, as it would answer clients from its rows. Any thread; nothing waits.
 */
final class DivergenceWatch {
    static final Duration PERIOD = Duration.ofSeconds(1);
    /** In a row, before a follower that Raft hears is named in the log. */
    private static final int MISSES = 20;
    /** One that fails holds writes up for seconds. */
    static final Duration BETWEEN_HAND_OVERS = Duration.ofSeconds(15);
    private static final Logger log = LoggerFactory.getLogger(DivergenceWatch.class);

    private final Supplier<GroupStatus> group;
    private final Function<GroupStatus, CompletableFuture<DigestTally>> tally;
    private final Function<String, CompletableFuture<?>> stopRemoval;
    private final Function<NodeId, CompletableFuture<Void>> handOver;
    private final Ticker ticker;
    private final AtomicBoolean looking = new AtomicBoolean();
    // Under this object's lock, and of one term:
    private final Map<String, String> findings = new TreeMap<>();
    private final Map<String, Integer> misses = new HashMap<>();
    private long term;
    private long nextHandOver;

    /** stopRemoval: gets the reason, at each look that finds a difference. */
    DivergenceWatch(Supplier<GroupStatus> group, Function<GroupStatus, CompletableFuture<DigestTally>> tally,
            Function<String, CompletableFuture<?>> stopRemoval, Function<NodeId, CompletableFuture<Void>> handOver, Ticker ticker) {
        this.group = group;
        this.tally = tally;
        this.stopRemoval = stopRemoval;
        this.handOver = handOver;
        this.ticker = ticker;
    }

    /** {@link DigestTally#finding} of the last look that reached that node; only a leader knows any. */
    synchronized Optional<String> finding(String node) {
        return Optional.ofNullable(findings.get(node));
    }

    /** Every {@link #PERIOD}. */
    void tick() {
        GroupStatus status = group.get();
        forgetOtherTerms(status.term());
        if (status.ready() && status.members().size() > 1 && looking.compareAndSet(false, true)) {
            var _ = CompletableFuture.completedFuture(status).thenCompose(tally).thenCompose(found -> actOn(status, found))
                    .whenComplete((_, failure) -> {
                        looking.set(false);
                        if (failure != null) {
                            log.info("a comparison of the members was cut short, and is made again if this one leads cause={}",
                                    failure.getMessage());
                        }
                    });
        }
    }

    private synchronized void forgetOtherTerms(long now) {
        if (term != now) {
            term = now;
            findings.clear();
            misses.clear();
            nextHandOver = ticker.nanos();
        }
    }

    private CompletableFuture<Void> actOn(GroupStatus status, DigestTally found) {
        note(status, found);
        List<String> odd = found.digests().keySet().stream().filter(node -> found.finding(node).isPresent()).sorted().toList();
        if (odd.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return stopRemoval.apply("the metadata of " + String.join(" and ", odd) + " was found to differ from another member's")
                .thenCompose(_ -> successor(status, found).map(handOver).orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private synchronized void note(GroupStatus status, DigestTally found) {
        if (term != status.term()) {
            return;
        }
        findings.keySet().retainAll(status.members().stream().map(GroupStatus.Member::node).toList());
        for (GroupStatus.Member member : status.members()) {
            String node = member.node();
            Optional<String> finding = found.finding(node);
            if (finding.isPresent() && findings.put(node, finding.get()) == null) {
                log.error("metadata has diverged, and nothing is removed node={} finding=\"{}\"", node, finding.get());
            } else if (found.majority().contains(node) && findings.remove(node) != null) {
                log.info("metadata agrees with the majority again node={}", node);
            }
            if (found.digests().containsKey(node) || !member.healthy() || status.syncing().contains(node)) {
                misses.remove(node);
            } else if (misses.merge(node, 1, Integer::sum) == MISSES) {
                log.warn("metadata cannot be compared, so a difference would go unseen node={} tries={} cause=\"{}\"", node, MISSES,
                        found.silent().get(node));
            }
        }
    }

    /** Of a majority that the leader is not part of, the one that has most of the log. */
    private synchronized Optional<NodeId> successor(GroupStatus status, DigestTally found) {
        List<String> majority = found.majority();
        if (majority.isEmpty() || majority.contains(status.leader().orElseThrow()) || ticker.nanos() - nextHandOver < 0) {
            return Optional.empty();
        }
        nextHandOver = ticker.nanos() + BETWEEN_HAND_OVERS.toNanos();
        log.warn("this leader hands over, as its metadata differs from that of the majority majority={}", majority);
        return status.members().stream().filter(member -> majority.contains(member.node()))
                .max(Comparator.comparingLong(GroupStatus.Member::logIndex)).map(member -> new NodeId(member.node()));
    }
}
