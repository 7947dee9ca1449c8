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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every member compares the members' states, unasked, and so knows who is odd when it comes to lead (R47, decision 0056). A leader stops all removal at any
 * difference, as the one that is wrong would have shards erased that it does not know; if it is outvoted it is fenced, and hands over.
 * Any thread; nothing waits.
 */
final class DivergenceWatch {
    static final Duration PERIOD = Duration.ofSeconds(1);
    /** In a row, before a follower that Raft hears is named in the log. */
    private static final int MISSES = 20;
    /** One that fails holds writes up for seconds. */
    static final Duration BETWEEN_HAND_OVERS = Duration.ofSeconds(15);
    private static final Logger log = LoggerFactory.getLogger(DivergenceWatch.class);

    private final String self;
    private final Supplier<GroupStatus> group;
    private final Function<GroupStatus, CompletableFuture<DigestTally>> tally;
    private final Function<String, CompletableFuture<?>> stopRemoval;
    private final Function<NodeId, CompletableFuture<Void>> handOver;
    private final Ticker ticker;
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile boolean fenced;
    // Under this object's lock:
    /** Findings that a majority stood behind. They hold until that node is part of one, as a digest never heals. */
    private final Map<String, String> outvoted = new HashMap<>();
    /** Of the last look, if that had no majority. */
    private final Map<String, String> inDoubt = new HashMap<>();
    private final Map<String, Integer> misses = new HashMap<>();
    private long handedOverIn = -1;
    private long nextHandOver;

    /** stopRemoval: gets the reason, at each look that finds a difference. */
    DivergenceWatch(String self, Supplier<GroupStatus> group, Function<GroupStatus, CompletableFuture<DigestTally>> tally,
            Function<String, CompletableFuture<?>> stopRemoval, Function<NodeId, CompletableFuture<Void>> handOver, Ticker ticker) {
        this.self = self;
        this.group = group;
        this.tally = tally;
        this.stopRemoval = stopRemoval;
        this.handOver = handOver;
        this.ticker = ticker;
    }

    /** See {@link DigestTally#finding}. */
    synchronized Optional<String> finding(String node) {
        return Optional.ofNullable(outvoted.getOrDefault(node, inDoubt.get(node)));
    }

    /** Is this member outvoted, so that its rows are no answer to anybody? Cheap. */
    boolean fenced() { return fenced; }

    /** Every {@link #PERIOD}. */
    void tick() {
        GroupStatus status = group.get();
        if (looking.compareAndSet(false, true)) {
            var _ = CompletableFuture.completedFuture(status).thenCompose(tally).thenCompose(found -> actOn(status, found))
                    .whenComplete((_, failure) -> {
                        looking.set(false);
                        if (failure != null) {
                            log.info("a comparison of the members was cut short, and is made again cause={}", failure.getMessage());
                        }
                    });
        }
    }

    private CompletableFuture<Void> actOn(GroupStatus status, DigestTally found) {
        note(status, found);
        countMisses(status, found);
        List<String> odd = found.digests().keySet().stream().filter(node -> finding(node).isPresent()).sorted().toList();
        if (odd.isEmpty() || !status.ready()) {
            return CompletableFuture.completedFuture(null);
        }
        return stopRemoval.apply("the metadata of " + String.join(" and ", odd) + " was found to differ from another member's")
                .thenCompose(_ -> successor(status, found).map(handOver).orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private synchronized void note(GroupStatus status, DigestTally found) {
        List<String> majority = found.majority();
        outvoted.keySet().retainAll(status.members().stream().map(GroupStatus.Member::node).toList());
        DigestTally counted = majority.isEmpty() ? found.without(outvoted.keySet()) : found;
        Map<String, String> now = new HashMap<>();
        for (String node : counted.digests().keySet()) {
            counted.finding(node).ifPresent(finding -> now.put(node, finding));
            if (now.containsKey(node) && finding(node).isEmpty()) {
                log.error("metadata has diverged node={} finding=\"{}\"", node, now.get(node));
            } else if (majority.contains(node) && outvoted.remove(node) != null) {
                log.info("metadata agrees with the majority again node={}", node);
            }
        }
        inDoubt.clear();
        (majority.isEmpty() ? inDoubt : outvoted).putAll(now);
        fenced = outvoted.containsKey(self);
    }

    private synchronized void countMisses(GroupStatus status, DigestTally found) {
        for (GroupStatus.Member member : status.members()) {
            String node = member.node();
            if (!status.leading() || found.digests().containsKey(node) || DivergedMembers.isAway(status, member)) {
                misses.remove(node);
            } else if (misses.merge(node, 1, Integer::sum) == MISSES) {
                log.warn("metadata cannot be compared, so a difference would go unseen node={} tries={} cause=\"{}\"", node, MISSES,
                        found.silent().get(node));
            }
        }
    }

    /** For a leader that is outvoted: of those that answered and are not, the one that has most of the log. */
    private synchronized Optional<NodeId> successor(GroupStatus status, DigestTally found) {
        if (!fenced
                || (handedOverIn == status.term() && ticker.nanos() - nextHandOver < 0)) {
            return Optional.empty();
        }
        Optional<NodeId> next = status.members().stream()
                .filter(member -> found.digests().containsKey(member.node()) && !outvoted.containsKey(member.node()))
                .max(Comparator.comparingLong(GroupStatus.Member::logIndex)).map(member -> new NodeId(member.node()));
        next.ifPresent(node -> {
            handedOverIn = status.term();
            nextHandOver = ticker.nanos() + BETWEEN_HAND_OVERS.toNanos();
            log.warn("this leader hands over, as its metadata differs from that of the majority to={}", node);
        });
        return next;
    }
}
