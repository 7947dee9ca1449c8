package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.SystemScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A few mishaps within a second, and then quiet: whatever majority runs takes a write by itself, and all that run get it. There is no load, as
 * that hides a member that waits for a message which only the next write would bring. Decision 0048.
 */
@Tag("long")
class NeverStuckTest {
    private static final int ROUNDS = Integer.getInteger("objectio.raft.rounds", 100);
    private static final int PATIENCE_SECONDS = 60;
    private static final Logger log = LoggerFactory.getLogger(NeverStuckTest.class);

    @TempDir
    Path directory;

    private final Map<RaftMemberConfig, Members.Member> running = new LinkedHashMap<>();
    private final Random random = new Random(Long.getLong("objectio.raft.seed", 1));
    private final SystemScheduler timer = new SystemScheduler("faults");
    private final List<String> story = new ArrayList<>();
    private int named = 3;

    @AfterEach
    void close() throws IOException {
        for (Members.Member member : running.values()) {
            member.close();
        }
        timer.close();
    }

    @Test
    @Timeout(3600)
    void aMajorityGoesOnByItself() throws Exception {
        for (RaftMemberConfig config : Members.group(directory, 3, TestTimeouts.HASTY)) {
            running.put(config, Members.start(config));
        }
        Members.firstLeader(List.copyOf(running.values()));
        for (int round = 0; round < ROUNDS; round++) {
            story.clear();
            Members.Member leader = Members.leader(List.copyOf(running.values()));
            Optional<RaftMemberConfig> down = Optional.empty();
            CompletableFuture<?> change = CompletableFuture.completedFuture(null);
            if (random.nextInt(3) == 0) {
                change = changeMembers(leader);
            } else if (running.size() > 2 && random.nextInt(8) == 0) {
                leaveBehind(any());
            } else if (running.size() > 2 && random.nextBoolean()) {
                down = Optional.of(any());
                tell("down: " + down.get().node());
                stop(down.get());
            }
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                after(random.nextInt(1 << random.nextInt(10))).join();
                mishap(any());
            }
            change.handle((_, _) -> null).join();
            awaitWrite("round " + round);
            if (down.isPresent()) {
                running.put(down.get(), Members.start(down.get()));
                awaitWrite("all in round " + round);
            }
        }
    }

    private CompletableFuture<?> changeMembers(Members.Member leader) throws Exception {
        // Never from two to one, which does not bear every mishap.
        if (running.size() > 2 + random.nextInt(3)) {
            RaftMemberConfig leaving = any();
            tell("take out " + leaving.node());
            return leader.raft().remove(leaving.node());
        }
        RaftMemberConfig.Peer peer = Members.peer("meta" + ++named);
        tell("take in " + peer.node());
        Invitation invitation = leader.raft().invite(peer.node()).get();
        RaftMemberConfig config = Members.config(directory, peer, new RaftMemberConfig.Begin.AsNewcomer(invitation), any().timeouts());
        running.put(config, Members.start(config));
        return leader.raft().admit(peer, invitation.incarnation());
    }

    /** It starts when the others have no log of what it lacks any more. */
    private void leaveBehind(RaftMemberConfig config) throws Exception {
        tell("leave behind " + config.node());
        stop(config);
        for (int i = 0; i < RaftSettings.KEPT_ENTRIES + 100; i++) {
            Members.leader(List.copyOf(running.values())).put("x".repeat(1_200)).handle((_, _) -> null).join();
        }
        for (Members.Member member : running.values()) {
            member.raft().checkpoint().handle((_, _) -> null).join();
        }
        running.put(config, Members.start(config));
    }

    private void mishap(RaftMemberConfig config) throws Exception {
        Members.Member member = running.get(config);
        switch (random.nextInt(7)) {
            case 0 -> {
                tell("restart " + config.node());
                stop(config);
                running.put(config, Members.start(config));
            }
            case 1 -> {
                tell("hand over to " + config.node());
                running.values().stream().filter(one -> one.raft().leading())
                        .forEach(one -> {
                            var _ = one.raft().transferLeadership(Optional.of(config.node()));
                        });
            }
            case 2 -> {
                tell("break the connections of " + config.node());
                running.values().forEach(member::breakConnectionTo);
            }
            case 3 -> {
                tell("stall the disk of " + config.node());
                var _ = member.stallSyncsUntil(after(random.nextInt(1_500)));
            }
            case 4 -> {
                tell("cut off " + config.node());
                Duration duration = Duration.ofMillis(random.nextInt(2_000));
                running.values().forEach(one -> one.raft().partition().begin(List.of(config.node()), duration, timer));
            }
            case 5 -> {
                tell("checkpoint at " + config.node());
                var _ = member.raft().checkpoint();
            }
            default -> {
                tell("write");
                running.values().forEach(one -> {
                    var _ = one.put("x".repeat(20_000));
                });
            }
        }
    }

    /** Those that are no members by then are stopped. */
    private void awaitWrite(String command) throws Exception {
        CompletableFuture<Void> patience = after(PATIENCE_SECONDS * 1_000);
        while (!patience.isDone()) {
            for (Members.Member leader : running.values().stream().filter(one -> one.raft().leading()).toList()) {
                if (leader.put(command).handle((_, failure) -> failure == null).get(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    List<String> peers = leader.raft().status().members().stream().map(GroupStatus.Member::node).toList();
                    for (RaftMemberConfig config : List.copyOf(running.keySet())) {
                        if (!peers.contains(config.node().name())) {
                            stop(config);
                        }
                    }
                    while (!patience.isDone() && !running.values().stream().allMatch(one -> one.state().commands().contains(command))) {
                        after(10).join();
                    }
                    assertThat(patience).as("%s reaches all after %s: %s", command, story, statuses()).isNotDone();
                    return;
                }
            }
            after(10).join();
        }
        throw new AssertionError(command + " is not taken after " + story + ": " + statuses());
    }

    private List<GroupStatus> statuses() { return running.values().stream().map(one -> one.raft().status()).toList(); }

    private void stop(RaftMemberConfig config) throws IOException {
        Members.Member member = running.remove(config);
        member.close();
        assertThat(member.faults()).as("after %s", story).isEmpty();
    }

    private RaftMemberConfig any() { return List.copyOf(running.keySet()).get(random.nextInt(running.size())); }

    private void tell(String what) {
        story.add(what);
        log.info(what);
    }

    private CompletableFuture<Void> after(int millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        timer.schedule(Duration.ofMillis(millis), () -> over.complete(null));
        return over;
    }
}
