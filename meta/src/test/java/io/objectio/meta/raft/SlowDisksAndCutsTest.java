package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Scheduler;
import io.objectio.common.time.SystemScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
/** Three real members under load, whose syncs stall for longer than an election takes, while they are cut off, restarted and told to hand over. */
@Tag("long")
class SlowDisksAndCutsTest {
    private static final int ROUNDS = Integer.getInteger("objectio.raft.rounds", 150);
    private static final Logger log = LoggerFactory.getLogger(SlowDisksAndCutsTest.class);

    private final List<Members.Member> members = new CopyOnWriteArrayList<>();
    /** Each command that was acknowledged, with its place among all, from 1. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private final Random random = new Random(Long.getLong("objectio.raft.seed", 1));
    private final SystemScheduler timer = new SystemScheduler("faults");

    @AfterEach
    void close() throws IOException {
        for (Members.Member member : members) {
            member.close();
        }
        timer.close();
    }

    @Test
    @Timeout(1200)
    void allMembersEndWithAllThatWasAcknowledgedInOneOrder(@TempDir Path directory) throws Exception {
        List<RaftMemberConfig> configs = Members.group(directory, 3, TestTimeouts.HASTY);
        for (RaftMemberConfig config : configs) {
            members.add(Members.start(config));
        }
        for (int round = 0; round < ROUNDS; round++) {
            int leader = members.indexOf(Members.leader(members));
            int any = random.nextInt(3);
            Scheduler.Cancellable load = timer.repeat(Duration.ofMillis(5), this::write);
            CompletableFuture<Void> stalled = after(random.nextInt(3_000));
            var _ = members.get(any).stallSyncsUntil(stalled);
            after(random.nextInt(100)).join();
            switch (random.nextInt(4)) {
                case 0 -> cutOff(configs.get(any));
                case 1 -> members.get(leader).raft().transferLeadership(Optional.empty()).handle((_, _) -> null).join();
                default -> {
                    // One that lacks the last entries may win the election that follows.
                    cutOff(configs.get(random.nextInt(3)));
                    after(random.nextInt(50)).join();
                    cutOff(configs.get(leader));
                }
            }
            stalled.join();
            load.cancel();
            after(0).join();
            members.forEach(member -> assertThat(member.faults()).isEmpty());
            if (random.nextInt(10) == 0) {
                members.get(any).close();
                members.set(any, Members.start(configs.get(any)));
            }
        }
        Members.await("all have one last command", () -> {
            String last = "last " + sent.incrementAndGet();
            var _ = Members.leader(members).put(last);
            after(1_000).join();
            return members.stream().allMatch(member -> member.state().commands().contains(last));
        });

        List<String> order = members.getFirst().state().commands();
        log.info("sent={} acknowledged={} applied={}", sent, acknowledged.size(), order.size());
        assertThat(acknowledged.size()).isGreaterThan(ROUNDS);
        for (Members.Member member : members) {
            assertThat(Arrays.mismatch(member.state().commands().toArray(), order.toArray())).as("where two members differ").isEqualTo(-1);
        }
        acknowledged.forEach((command, place) -> assertThat(order.get(place.intValue() - 1)).isEqualTo(command));
    }

    /** To each that takes itself for the leader. What fails may have happened or not. */
    private void write() {
        for (Members.Member member : members.stream().filter(one -> one.raft().leading()).toList()) {
            String command = "command " + sent.incrementAndGet();
            var _ = member.put(command).thenAccept(place -> acknowledged.put(command, place));
        }
    }

    private void cutOff(RaftMemberConfig one) {
        Duration duration = Duration.ofMillis(random.nextInt(2_500));
        members.forEach(member -> member.raft().partition().begin(List.of(one.node()), duration, timer));
    }

    private CompletableFuture<Void> after(int millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        timer.schedule(Duration.ofMillis(millis), () -> over.complete(null));
        return over;
    }
}
