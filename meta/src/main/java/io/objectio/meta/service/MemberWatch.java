package io.objectio.meta.service;

import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other members once a second for what Raft does not tell: whether their files are damaged, what their clocks say, and when they can be reached again after an outage
 * (decision 0029). Any thread; nothing waits.
 */
final class MemberWatch {
    static final Duration PERIOD = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(MemberWatch.class);
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    /** Unanswered questions in a row; one may be a pause of either process. */
    private static final int OUTAGE = 2;

    private final String self;
    private final Supplier<Optional<String>> ownDamage;
    private final Rpc rpc;
    private final Ticker ticker;
    private final Consumer<String> reachedAgain;
    private final BiConsumer<String, Instant> timeHeard;
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> unanswered = new ConcurrentHashMap<>();
    /** Whose present outage is in the log. */
    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private final Map<String, Optional<String>> damage = new ConcurrentHashMap<>();

    /** reachedAgain: gets the node's name, once after each outage. timeHeard: and its time, if the answer came soon. Neither may wait. */
    MemberWatch(String self, Supplier<Optional<String>> ownDamage, Rpc rpc, Ticker ticker, Consumer<String> reachedAgain,
            BiConsumer<String, Instant> timeHeard) {
        this.self = self;
        this.ownDamage = ownDamage;
        this.rpc = rpc;
        this.ticker = ticker;
        this.reachedAgain = reachedAgain;
        this.timeHeard = timeHeard;
    }

    /** What that member, or this one, said last of its files, for people. */
    Optional<String> damage(String node) {
        return node.equals(self) ? ownDamage.get() : damage.getOrDefault(node, Optional.empty());
    }

    void ask(List<GroupStatus.Member> members) {
        boolean leads = members.stream().anyMatch(member -> member.leader() && member.node().equals(self));
        for (GroupStatus.Member member : members) {
            String node = member.node();
            if (!node.equals(self) && asked.add(node)) {
                long sent = ticker.nanos();
                var _ = rpc.call(member.rpcAddress(), new MetaRequest.GetDamage(), DEADLINE).whenComplete((answer, failure) -> {
                    asked.remove(node);
                    if (answer instanceof MetaResponse.DamageIs(var problem, var time)) {
                        answered(node, problem);
                        if (ticker.nanos() - sent <= DEADLINE.toNanos()) {
                            timeHeard.accept(node, time);
                        }
                    } else if (unanswered.merge(node, 1, Integer::sum) >= OUTAGE && leads && told.add(node)) {
                        log.warn("metadata member does not answer its leader node={} cause=\"{}\"", node,
                                failure == null ? answer : failure.getMessage());
                    }
                });
            }
        }
    }

    private void answered(String node, Optional<String> problem) {
        damage.put(node, problem);
        told.remove(node);
        Integer missed = unanswered.remove(node);
        if (missed != null && missed >= OUTAGE) {
            log.info("metadata member answers again node={} unanswered={}", node, missed);
            reachedAgain.accept(node);
        }
    }
}
